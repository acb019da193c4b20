import type { StoreRef } from '../base/ports';
import { clickedRowKey } from '../base/runtime/submission';
import type { BulkKind, TaskHandler } from '../base/runtime/task';
import { toAccountId } from '../base/shared/brand';
import type { ProductListener } from '../features/module';
import { mayChange } from '../site/subjects/core/edit';
import { assignmentId } from './core/assignment';
import { parseRoutingEvent, refsOf } from './events/event';
import { FAILED_PROPERTY_WRITE } from './notify/keys';
import type { AssignmentServices } from './services';
import { batchTask, metricsTask, type RoutingTask, routingTask } from './store/tasks';

/**
 * Connects the assignment engine to queued tasks and to Jira's events. Most events concern no routed work. They end
 * here, before the engine is loaded, and cost no REST points.
 */

export function handleTasks(services: AssignmentServices): readonly TaskHandler[] {
  return [
    routingTask.handledBy((task) => runRoutingTask(services, task), bulkKindOf),
    batchTask.handledBy(({ space }) => services.batches.advance(space)),
    metricsTask.handledBy(() => services.metrics.update()),
  ];
}

/** `upkeep` does the routing itself. This adds what a task means for on-call schedules and Slack messages. */
async function runRoutingTask(services: AssignmentServices, task: RoutingTask): Promise<void> {
  const { upkeep, changes: scheduleChanges, goingAway, workspaceMaintenance, answers } = services;
  if (task.type === 'refresh-schedules') return scheduleChanges.refreshAll(task.pools);
  if (task.type === 'reconcile') await workspaceMaintenance.repairMessages();
  // The router has the clicked message redrawn after its run, so the answer to the click needn't queue a redraw.
  if (task.type === 'route' && task.clicked !== undefined) await answers.expectRedraw(clickedRowKey(task.clicked));

  await upkeep.run(task);

  // A person is reviewed when their absences change. That affects their shifts, and they may have work to hand over.
  if (task.type === 'review-routing' && task.scope.person !== undefined) {
    await scheduleChanges.refreshForPerson(task.scope.person);
    await goingAway.announce(toAccountId(task.scope.person));
  }
}

/**
 * Bulk tasks wait while the site's share of REST points is used up. `routine` ones look for changes that Baton may have
 * missed, and `one-off` ones follow a change of settings. Returns undefined for a task that doesn't wait.
 */
function bulkKindOf(task: RoutingTask): BulkKind | undefined {
  switch (task.type) {
    case 'reconcile':
    case 'refresh-routing':
    case 'refresh-schedules':
    case 'search-moved':
      return 'routine';
    case 'search-space':
      // Work that is already assigned is imported once, when routing is turned on.
      return task.what === 'assigned' ? 'one-off' : 'routine';
    case 'review-lane':
      if (task.lane === 'check') return 'routine';
      return task.lane === 'bulk' ? 'one-off' : undefined;
    case 'route':
    case 'review-routing':
    case 'review-assignments':
      return undefined;
  }
}

/** Loads the engine only for an event in a routed space, or about a work item that has an assignment. */
export const listenToJira =
  (openEngine: () => Promise<AssignmentServices>): ProductListener =>
  async (change, payload) => {
    const event = parseRoutingEvent(payload);
    // An empty edit counts as a change of every field.
    const edit = change.type === 'subject-changed' ? (change.edit ?? {}) : {};
    const refs = event === undefined ? [] : refsOf(event);
    const mayHaveNewStatus = event?.eventType === 'avi:jira:updated:issue' && mayChange(edit, ['status']);
    const failedWrite = mayHaveNewStatus ? await failedPropertyRef(event.issue.id) : undefined;
    return {
      refs: failedWrite === undefined ? refs : [...refs, failedWrite],
      async handle(rows) {
        const concernsRouting = event !== undefined && refs.some(({ key }) => rows.has(key));
        if (!concernsRouting) return;
        const engine = await openEngine();
        await engine.intake.handleEvent(event, rows, edit);
        if (failedWrite !== undefined && rows.has(failedWrite.key)) await retryProperty(engine, failedWrite, rows);
      },
    };
  };

/** The row of a work item's refused property. It is read along with the event's other rows, and so costs no call. */
async function failedPropertyRef(workItemId: string): Promise<StoreRef> {
  const { notificationKey } = await import('../messaging/delivery/store');
  return { entity: 'notification', key: notificationKey(assignmentId(workItemId), FAILED_PROPERTY_WRITE) };
}

/** A new status may allow the write. */
async function retryProperty(
  engine: AssignmentServices,
  { key }: StoreRef,
  rows: ReadonlyMap<string, unknown>,
): Promise<void> {
  const { tryEarly } = await import('../messaging/delivery/failures/recovery');
  await tryEarly(engine, [engine.notifications.parse(key, rows.get(key))]);
}
