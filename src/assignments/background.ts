import { rowOf } from '../base/ledger/submission';
import type { TaskHandler } from '../base/ledger/task';
import { toAccountId } from '../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../base/shared/durations';
import type { ProductListener } from '../features/module';
import { parseRoutingEvent, refsOf } from './events/event';
import type { AssignmentServices } from './services';
import { batchTask, metricsTask, type RoutingTask, routingTask } from './store/tasks';

/** Whether the task only looks for changes that Baton may have missed, so that no one is waiting for it. */
function isRoutine(task: RoutingTask): boolean {
  switch (task.type) {
    case 'reconcile':
    case 'refresh-routing':
    case 'search-moved':
      return true;
    case 'search-space':
      return task.what !== 'assigned';
    case 'review-assignments':
      return task.page !== undefined;
    case 'route':
    case 'review-routing':
      return false;
  }
}

/** Whether the task follows a change of settings, and can wait for the site's share. Nothing would repeat it. */
const isBulk = (task: RoutingTask): boolean =>
  task.type === 'search-space' ? task.what === 'assigned' : task.type === 'review-assignments' && task.isBulk === true;

/** Throws if a routine task has to wait, and returns false if a bulk task has to. */
async function admit(quota: AssignmentServices['quota'], task: RoutingTask): Promise<boolean> {
  if (isRoutine(task)) await quota.yieldIfLow();
  return !isBulk(task) || (await quota.admitBulk()) === undefined;
}

export const handleTasks = ({
  upkeep,
  metrics,
  batches,
  changes,
  goingAway,
  quota,
  queue,
  workspaceMaintenance,
  answers,
}: AssignmentServices): readonly TaskHandler[] => [
  routingTask.handledBy(async (task) => {
    // Queued anew, because Forge gives up on a task after a day of retries.
    if (!(await admit(quota, task))) return queue.push('commands', routingTask.of(task), MAX_DELAY_SECONDS);
    if (task.type === 'reconcile') {
      await workspaceMaintenance.repairMessages();
      await changes.refreshAll();
    }
    if (task.type === 'route' && task.clicked !== undefined) await answers.expectRedraw(rowOf(task.clicked));
    await upkeep.run(task);
    if (task.type !== 'review-routing' || task.scope.person === undefined) return;
    await changes.refreshFor(task.scope.person);
    await goingAway.announce(toAccountId(task.scope.person));
  }),
  batchTask.handledBy(({ space }) => batches.advance(space)),
  metricsTask.handledBy(() => metrics.update()),
];

/** Loads the engine only for an event in a routed space, or about a work item that has an assignment. */
export const listenToJira =
  (open: () => Promise<AssignmentServices>): ProductListener =>
  async (change, payload) => {
    const event = parseRoutingEvent(payload);
    const edit = (change.type === 'subject-changed' && change.edit) || {};
    const refs = event === undefined ? [] : refsOf(event);
    return {
      refs,
      async handle(rows) {
        if (event && refs.some(({ key }) => rows.has(key))) await (await open()).intake.event(event, rows, edit);
      },
    };
  };
