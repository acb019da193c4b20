import type { Store } from '../../base/ports';
import type { Versioned } from '../../base/runtime/define-document';
import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import { hourOf } from '../../base/shared/durations';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inParallel } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import { formatterFor } from '../../base/time/instant';
import { loadWallClock } from '../../base/time/wall-clock';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import { RUN_STATE } from '../definition/definition-codec';
import type { ApprovalServices } from '../services';
import { existingTask } from '../store/tasks';
import { startOrSkip } from './pages';
import { notifyOfEnd } from './report';
import { createSpaceRun } from './runs';
import { type ExistingRun, isUnderWay, lastTurn, runDocumentOf, runIn } from './stored-run';

/**
 * The background work of a run, which starts approvals on a space's existing pages. A portion is the `perDay` pages of
 * one weekday. The hourly job queues a portion that is due, and each task queues the next until the portion is done.
 */

/** A portion takes several tasks, so that each stays well within its time limit. */
const PAGES_PER_TASK = 10;
/** The REST points of one start: in all, and those that later tasks spend on its message and properties. */
const POINTS_PER_START = { all: 30, later: 20 };
const WEEKDAYS = [1, 2, 3, 4, 5];

const isDue = (run: ExistingRun | undefined, at: Instant): run is ExistingRun =>
  run?.nextAt !== undefined && run.nextAt <= at;

/** Does the next piece of a space's run. Safe to repeat, because the run gives each page's approval a fixed ID. */
export async function continueRun(services: ApprovalServices, spaceId: string): Promise<void> {
  const run = await createSpaceRun(services, spaceId).load();
  if (!isDue(run, services.clock.now())) return;
  if (isUnderWay(run)) await startNextPages(services, spaceId, run);
  else await reportEnd(services, spaceId, run);
}

async function startNextPages(services: ApprovalServices, spaceId: string, run: ExistingRun): Promise<void> {
  const { clock, quota, spaces } = services;
  const { checkOrStop, changeAndContinue } = createSpaceRun(services, spaceId);
  const doneInPortion = (run.started + run.skipped) % run.perDay;
  const restOfPortion = run.left.slice(0, run.perDay - doneInPortion);
  // Wait until the REST points cover the whole portion, so that an approver gets its requests in one message.
  const quotaError = await quota.admitBulk({ needed: restOfPortion.length * POINTS_PER_START.all });
  if (quotaError !== undefined) throw quotaError;
  const definition = await checkOrStop(run, await spaces.fetchById({ product: 'confluence', id: spaceId }));
  if (definition === undefined) return;

  const ids = restOfPortion.slice(0, PAGES_PER_TASK);
  const portion = { spaceId, run, definition, isBulk: doneInPortion + restOfPortion.length > MAX_SINGLE_MESSAGES };
  const outcomes = await inParallel(ids, async (id) => {
    const outcome = await startOrSkip(services, portion, id);
    return outcome === 'started' ? [] : [{ id, reason: outcome }];
  });
  const skipped = outcomes.flat();
  const started = ids.length - skipped.length;
  await quota.spend({ points: started * POINTS_PER_START.later });

  const left = run.left.slice(ids.length);
  const skippedPages = [...(run.skippedPages ?? []), ...skipped];
  const counts = { left, started: run.started + started, skipped: run.skipped + skipped.length, skippedPages };
  const waitsForNextPortion = ids.length === restOfPortion.length && left.length > 0;
  const nextAt = waitsForNextPortion ? await findNextPortionTime(run, clock.now()) : clock.now();
  await changeAndContinue('system', (current) => {
    const isSameRun = current?.startedAt === run.startedAt;
    if (!isSameRun) return undefined;
    const isCountedByOtherTask = current.left.length !== run.left.length;
    if (isCountedByOtherTask) return undefined;
    // A run that was stopped in the meantime keeps its `nextAt`, which now belongs to the message about its end.
    return current.isStopped ? { ...current, ...counts } : { ...current, ...counts, nextAt };
  });
}

/**
 * The next weekday at the hour when the run began. Minutes are dropped, because the hourly job can run at any minute.
 */
async function findNextPortionTime({ startedAt, timeZone }: ExistingRun, after: Instant): Promise<Instant> {
  const hour = formatterFor('en-US', { timeZone, hour: '2-digit', hourCycle: 'h23' }).format(startedAt);
  return (await loadWallClock()).nextAfter({ at: `${hour}:00`, days: WEEKDAYS }, timeZone, after);
}

async function reportEnd(services: ApprovalServices, spaceId: string, run: ExistingRun): Promise<void> {
  await notifyOfEnd(services, spaceId, run);
  await createSpaceRun(services, spaceId).change('system', (current) =>
    current?.startedAt === run.startedAt ? { ...current, nextAt: undefined } : undefined,
  );
}

/** Queues one portion an hour, and the unsent end messages. Spaces take turns, so that none holds up the others. */
export async function queueDueRuns(
  { store, clock, queue }: ApprovalServices,
  { version, data: last }: Versioned<{ hour: Instant; spaceId: string }>,
): Promise<void> {
  const hour = hourOf(clock.now());
  if (last.hour === hour) return;
  const dueRuns = await loadDueRuns(store, clock.now());
  const runningSpaceIds = dueRuns.flatMap(({ spaceId, run }) => (isUnderWay(run) ? [spaceId] : []));
  const nextSpaceId = runningSpaceIds.find((spaceId) => spaceId > last.spaceId) ?? runningSpaceIds[0];
  for (const { spaceId, run } of dueRuns) {
    const needsEndMessage = !isUnderWay(run);
    if (spaceId === nextSpaceId || needsEndMessage)
      await queue.push('commands', existingTask.of({ type: 'existing-pages', spaceId }));
  }
  if (nextSpaceId !== undefined) await lastTurn.save(store, { version, data: { v: 1, hour, spaceId: nextSpaceId } });
}

/** Sorted by space ID. */
async function loadDueRuns(store: Store, at: Instant): Promise<readonly { spaceId: string; run: ExistingRun }[]> {
  const found = new Map<string, unknown>();
  for await (const rows of queryPages(store, { entity: 'definition', index: 'by-state', partition: [RUN_STATE] }))
    for (const { key, value } of rows) found.set(key, value);
  const runs = withoutNewer([...found.values()], (value) => {
    const spaceId = String(asRecord(value).name);
    return { spaceId, run: runIn(runDocumentOf(spaceId).from(found).data) };
  });
  return runs.flatMap(({ spaceId, run }) => (isDue(run, at) ? [{ spaceId, run }] : []));
}
