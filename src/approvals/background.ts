import { taskDelaySeconds } from '../base/ledger/judge';
import { runEach } from '../base/ledger/run-each';
import type { TaskHandler } from '../base/ledger/task';
import type { ApprovalId } from '../base/shared/brand';
import { describeError, PausedError } from '../base/shared/errors';
import { inParallel } from '../base/shared/parallel';
import type { ProductListener } from '../features/module';
import type { KnownSubjectEvent, SubjectKey } from '../site/subjects/core/model';
import { subjectTask } from '../site/subjects/events/product-event';
import { PACE_REF } from './events/event-backlog';
import type { ApprovalServices } from './services';
import { fillRequestTask, submitRequestTask } from './slack/request/tasks';
import {
  approversTask,
  backfillTask,
  backlogTask,
  existingTask,
  readTask,
  upkeepTask,
  urgentStartsTask,
  waitingStartsTask,
} from './store/tasks';
import { waitingRef } from './store/waiting-start';

/** The time budget for handling an event, well within Forge's 25-second limit. */
const EVENT_MS = 8_000;
/** Long enough for the per-minute rate limits to reset. */
const POSTPONED_SECONDS = 60;

export function handleTasks(services: ApprovalServices): readonly TaskHandler[] {
  const { log, upkeep, changes, backlog, waitingStarts } = services;
  const openRequestForm = async () => (await import('./slack/request/form')).createRequestForm(services);
  return [
    subjectTask.handledBy(async (event) => {
      await handleEvent(changes, event);
      await waitingStarts.flush();
    }),
    backlogTask.handledBy(() => backlog.run((event) => handleWaiting(services, event)).finally(waitingStarts.flush)),
    waitingStartsTask.handledBy((task) => waitingStarts.run(task, changes.startWaiting)),
    urgentStartsTask.handledBy(({ ids }) => waitingStarts.runUrgent(ids, changes.startWaiting)),
    upkeepTask.handledBy((task) => runEach(log, 'upkeep', [task.upkeep].flat(), upkeep.run)),
    readTask.handledBy(({ approvals }) => readSubjectOf(services, approvals)),
    backfillTask.handledBy(({ version }) => services.backfill.runStep(version)),
    existingTask.handledBy(async ({ spaceId }) => (await import('./existing/portions')).continueRun(services, spaceId)),
    fillRequestTask.handledBy(async (task) => (await openRequestForm()).runFill(task)),
    submitRequestTask.handledBy(async (task) => (await openRequestForm()).runSubmit(task)),
    approversTask.handledBy(({ approvers }) => upkeep.refreshApprovers(approvers)),
  ];
}

/** All of the approvals have the same subject. */
async function readSubjectOf(
  { queries, subjects, upkeep }: ApprovalServices,
  ids: readonly ApprovalId[],
): Promise<void> {
  const stored = await queries.byIds(ids);
  const state = stored[0] && (await subjects.read(stored[0].state.subject));
  if (state !== undefined) await inParallel(1, stored, (each) => upkeep.refresh(each, state));
}

/**
 * Handles an event inline, because queuing every event of a bulk change would fill the queue and block people's
 * decisions. An event that fails or takes too long is queued, since Forge gives tasks more time than events.
 */
export const listenToProducts =
  (services: ApprovalServices): ProductListener =>
  async (event) => ({
    refs: [...(await services.changes.refsOf(event)), PACE_REF, ...reprioritized(event).map(waitingRef)],
    async handle(rows) {
      const { clock, queue, changes, backlog, waitingStarts } = services;
      await recheckUrgency(services, event, rows);
      if (!(await changes.isConcerned(event, rows))) return;
      if (event.type === 'project-deleted') return queue.push('commands', subjectTask.of(event));
      try {
        if (await backlog.admit(event, rows)) await handleEvent(changes, event, clock.now() + EVENT_MS);
        await waitingStarts.flush();
      } catch (error) {
        await postpone(services, event, error);
      }
    },
  });

/** The event's subject, if its priority has changed. A start that is waiting there may have become urgent. */
const reprioritized = (event: KnownSubjectEvent): readonly SubjectKey[] =>
  event.type === 'subject-changed' && event.edit?.fields?.includes('priority') ? [event.subject] : [];

async function recheckUrgency(
  { waitingStarts }: ApprovalServices,
  event: KnownSubjectEvent,
  rows: ReadonlyMap<string, unknown>,
): Promise<void> {
  const [subject] = reprioritized(event);
  if (subject && rows.has(waitingRef(subject).key)) await waitingStarts.queueUrgent([subject.id]);
}

/** An event that fails gets a task of its own, so that it can't hold up the backlog. A pause holds up all events. */
async function handleWaiting(services: ApprovalServices, event: KnownSubjectEvent): Promise<boolean> {
  try {
    return await handleEvent(services.changes, event, services.clock.now() + EVENT_MS);
  } catch (error) {
    if (error instanceof PausedError) throw error;
    await postpone(services, event, error);
    return true;
  }
}

async function postpone({ log, queue }: ApprovalServices, event: KnownSubjectEvent, error: unknown): Promise<void> {
  log.warn('event-postponed', { eventType: event.type, ...describeError(error) });
  const delaySeconds = taskDelaySeconds(error, POSTPONED_SECONDS, { isBackground: true });
  await queue.push('commands', subjectTask.of(event), delaySeconds);
}

/** Makes up for product events and backlog tasks that were lost. */
export async function catchUp(services: ApprovalServices): Promise<void> {
  await services.backlog.resume();
  await services.waitingStarts.resume();
  await (await import('./events/missed-events')).createMissedEventSearch(services)();
}

/** Starts pages whose turn has come, or whose event was lost. On most sites, one read shows that there are none. */
export async function startDuePages(services: ApprovalServices): Promise<void> {
  const { lastTurn } = await import('./existing/stored-run');
  const { AUTOMATIC_LIST } = await import('./definition/scope-lists');
  const rows = await services.store.getMany([lastTurn.ref, AUTOMATIC_LIST]);
  if (rows.has(lastTurn.ref.key))
    await (await import('./existing/portions')).queueDueRuns(services, lastTurn.from(rows));
  await (await import('./events/missed-page-events')).createMissedPageSearch(services)(rows);
}

/** Returns false if the event turned out to be irrelevant. */
async function handleEvent(
  changes: ApprovalServices['changes'],
  event: KnownSubjectEvent,
  until?: number,
): Promise<boolean> {
  switch (event.type) {
    case 'subject-changed':
      return changes.onSubjectChanged(event, until);
    case 'subject-deleted':
      await changes.onSubjectDeleted(event.subject, event.dedupeKey);
      return true;
    case 'project-deleted':
      await changes.onProjectDeleted(event.project, event.projectId);
      return true;
  }
}
