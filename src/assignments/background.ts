import { clickedRowKey } from '../base/ledger/submission';
import type { BulkKind, TaskHandler } from '../base/ledger/task';
import { toAccountId } from '../base/shared/brand';
import type { ProductListener } from '../features/module';
import { parseRoutingEvent, refsOf } from './events/event';
import type { AssignmentServices } from './services';
import { batchTask, metricsTask, type RoutingTask, routingTask } from './store/tasks';

/** Routine tasks look for changes that Baton may have missed. One-off tasks follow a change of settings. */
function bulkOf(task: RoutingTask): BulkKind | undefined {
  switch (task.type) {
    case 'reconcile':
    case 'refresh-routing':
    case 'refresh-schedules':
    case 'search-moved':
      return 'routine';
    case 'search-space':
      return task.what === 'assigned' ? 'one-off' : 'routine';
    case 'review-assignments':
      if (task.page !== undefined) return 'routine';
      return task.isBulk ? 'one-off' : undefined;
    case 'review-lane':
      if (task.lane === 'check') return 'routine';
      return task.lane === 'bulk' ? 'one-off' : undefined;
    case 'route':
    case 'review-routing':
      return undefined;
  }
}

export const handleTasks = ({
  upkeep,
  metrics,
  batches,
  changes,
  goingAway,
  workspaceMaintenance,
  answers,
}: AssignmentServices): readonly TaskHandler[] => [
  routingTask.handledBy(async (task) => {
    if (task.type === 'refresh-schedules') return changes.refreshAll(task.pools);
    if (task.type === 'reconcile') await workspaceMaintenance.repairMessages();
    if (task.type === 'route' && task.clicked !== undefined) await answers.expectRedraw(clickedRowKey(task.clicked));
    await upkeep.run(task);
    if (task.type !== 'review-routing' || task.scope.person === undefined) return;
    await changes.refreshForPerson(task.scope.person);
    await goingAway.announce(toAccountId(task.scope.person));
  }, bulkOf),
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
        if (event && refs.some(({ key }) => rows.has(key))) await (await open()).intake.handleEvent(event, rows, edit);
      },
    };
  };
