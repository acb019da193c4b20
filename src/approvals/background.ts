import { runEach } from '../base/runtime/background/run-each';
import type { TaskHandler } from '../base/runtime/task';
import type { ApprovalId } from '../base/shared/brand';
import { inSequence } from '../base/shared/parallel';
import type { ProductListener } from '../features/module';
import type { RecordNotifier } from '../messaging/delivery/services';
import type { KnownSubjectEvent } from '../site/subjects/core/model';
import { subjectTask } from '../site/subjects/events/product-event';
import { backlogRefsOf } from './events/event-backlog';
import type { ApprovalServices } from './services';
import { fillRequestTask, submitRequestTask } from './slack/request/tasks';
import {
  accessCheckTask,
  approversTask,
  archivedSpaceTask,
  archivedTask,
  backfillTask,
  backlogTask,
  deletedProjectTask,
  existingTask,
  readTask,
  searchTask,
  subjectSyncTask,
  upkeepTask,
  urgentStartsTask,
  waitingStartsTask,
} from './store/tasks';
import { waitingRef } from './store/waiting-row';

/**
 * The engine's work that no person waits for: queued tasks (described in `store/tasks.ts`), events from Jira and
 * Confluence, and the scheduled searches for lost events.
 */

export function handleTasks(
  services: ApprovalServices,
  openNotifier: () => Promise<RecordNotifier>,
): readonly TaskHandler[] {
  const { log, upkeep, backlog, waitingStarts } = services;
  const openRequestForm = async () => (await import('./slack/request/form')).createRequestForm(services);
  return [
    // Handling an event can defer automatic starts. `flush` queues their tasks, also after a failure.
    subjectTask.handledBy((event) => backlog.runPostponed(event).finally(waitingStarts.flush)),
    backlogTask.handledBy(({ after }) => backlog.run(after).finally(waitingStarts.flush)),
    waitingStartsTask.handledBy(waitingStarts.run),
    urgentStartsTask.handledBy(({ ids }) => waitingStarts.runUrgent(ids)),
    upkeepTask.handledBy((task) => runEach(log, 'upkeep', [task.upkeep].flat(), upkeep.run)),
    readTask.handledBy(({ approvals }) => refreshFromSubject(services, approvals)),
    subjectSyncTask.handledBy(async ({ subject }) =>
      (await import('./busy-subject/subject-sync')).syncSubject(services, await openNotifier(), subject),
    ),
    searchTask.handledBy(async (task) =>
      task.kind === 'page' ? (await openPageSearch(services)).resume(task) : (await openWorkItemSearch(services))(task),
    ),
    backfillTask.handledBy(
      ({ version }) => services.backfill.runStep(version),
      ({ isBulk }) => (isBulk ? 'routine' : undefined),
    ),
    archivedTask.handledBy(async (task) =>
      (await import('./settings/archiving/archived-definition')).syncArchiving(services, task),
    ),
    archivedSpaceTask.handledBy(
      async (task) => (await import('./events/archived-space')).syncArchivedSpace(services, task),
      ({ isBulk }) => (isBulk ? 'one-off' : undefined),
    ),
    deletedProjectTask.handledBy(async (task) =>
      (await import('./events/deleted-project')).cancelInDeletedProject(services, task),
    ),
    existingTask.handledBy(async ({ spaceId }) => (await import('./existing/portions')).continueRun(services, spaceId)),
    fillRequestTask.handledBy(async (task) => (await openRequestForm()).runFill(task)),
    submitRequestTask.handledBy(async (task) => (await openRequestForm()).runSubmit(task)),
    accessCheckTask.handledBy(
      async (task) => (await import('./people/access-checks')).checkApproversAccess(services, task),
      ({ isOnlyForLost }) => (isOnlyForLost ? 'routine' : 'one-off'),
    ),
    approversTask.handledBy(({ approvers }) => upkeep.refreshApprovers(approvers)),
  ];
}

/** All of the approvals have the same subject. */
async function refreshFromSubject(
  { queries, subjects, upkeep }: ApprovalServices,
  ids: readonly ApprovalId[],
): Promise<void> {
  const stored = await queries.loadMany(ids);
  const state = stored[0] && (await subjects.read(stored[0].state.subject));
  if (state === undefined) await upkeep.noteUnreadable(stored);
  else await inSequence(stored, (approval) => upkeep.refresh(approval, state));
}

/**
 * Handles an event inline, because queuing every event of a bulk change would fill the queue and block people's
 * decisions. An event that fails or takes too long is queued, since Forge gives tasks more time than events.
 */
export const listenToProducts =
  (services: ApprovalServices): ProductListener =>
  async (event) => ({
    refs: [...(await services.changes.listRefs(event)), ...backlogRefsOf(event)],
    async handle(rows) {
      const { changes, backlog, waitingStarts } = services;
      await recheckUrgency(services, event, rows);
      if (!(await changes.isConcerned(event, rows))) return;
      if (event.type === 'project-deleted') return changes.onProjectDeleted(event.project, event.projectId);
      await backlog.receive(event, rows);
      await waitingStarts.flush();
    },
  });

/** Deferred starts go ahead on work items of the highest priority, so a change of priority has them checked again. */
async function recheckUrgency(
  { waitingStarts }: ApprovalServices,
  event: KnownSubjectEvent,
  rows: ReadonlyMap<string, unknown>,
): Promise<void> {
  if (event.type !== 'subject-changed' || !event.edit?.fields?.includes('priority')) return;
  if (rows.has(waitingRef(event.subject).key)) await waitingStarts.queueUrgent([event.subject.id]);
}

const openWorkItemSearch = async (services: ApprovalServices) =>
  (await import('./events/missed-events')).createMissedEventSearch(services);
export const openPageSearch = async (services: ApprovalServices) =>
  (await import('./events/missed-page-events')).createMissedPageSearch(services);

/** Makes up for product events and backlog tasks that were lost. */
export async function recoverLostEvents(services: ApprovalServices): Promise<void> {
  const waiting = await services.waitingRows.review();
  await services.backlog.resume(waiting.events);
  if (waiting.starts) await services.waitingStarts.ensureRun();
  await (await openWorkItemSearch(services))();
}

/**
 * Continues the runs that start approvals on a space's existing pages, and searches for pages whose event was lost. On
 * most sites, one read shows that there is nothing to do.
 */
export async function startDuePages(services: ApprovalServices): Promise<void> {
  const { lastTurn } = await import('./existing/stored-run');
  const { PAGE_SEARCH_REFS } = await import('./events/missed-page-events');
  const rows = await services.store.getMany([lastTurn.ref, ...PAGE_SEARCH_REFS]);
  if (rows.has(lastTurn.ref.key))
    await (await import('./existing/portions')).queueDueRuns(services, lastTurn.from(rows));
  await (await openPageSearch(services)).hourly(rows);
}
