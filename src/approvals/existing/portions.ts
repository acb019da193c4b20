import type { Versioned } from '../../base/ledger/define-document';
import { queryPages } from '../../base/ledger/paging';
import type { Store } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { hourOf } from '../../base/shared/durations';
import { inParallel } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import { loadWallClock } from '../../base/time/wall-clock';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import { RUN_STATE } from '../definition/definition-codec';
import type { ApprovalServices } from '../services';
import { existingTask } from '../store/tasks';
import { startOrSkip } from './pages';
import { notifyOfEnd } from './report';
import { createSpaceRun } from './runs';
import { type ExistingRun, isUnderWay, lastTurn, runDocumentOf, runIn } from './stored-run';

/** A portion takes several tasks, so that each stays well within its time limit. */
const PER_TASK = 10;
const MAX_CONCURRENT = 4;
/** The REST points of one start: in all, and those that later tasks spend on its message and properties. */
const POINTS = { all: 30, later: 20 };
const WEEKDAYS = [1, 2, 3, 4, 5];

const isDue = (run: ExistingRun | undefined, at: Instant): run is ExistingRun =>
  run?.nextAt !== undefined && run.nextAt <= at;

/** Does the next piece of a space's run. Safe to repeat, because the run gives each page's approval a fixed ID. */
export async function continueRun(services: ApprovalServices, spaceId: string): Promise<void> {
  const run = await createSpaceRun(services, spaceId).load();
  if (isDue(run, services.clock.now())) await (isUnderWay(run) ? startNextPages : reportEnd)(services, spaceId, run);
}

async function startNextPages(services: ApprovalServices, spaceId: string, run: ExistingRun): Promise<void> {
  const { clock, quota, spaces } = services;
  const { checkOrStop, changeAndContinue } = createSpaceRun(services, spaceId);
  const handled = (run.started + run.skipped) % run.perDay;
  const portion = run.left.slice(0, run.perDay - handled);
  // Waiting for room for the whole portion keeps its requests in one list.
  const wait = await quota.admitBulk({ needed: portion.length * POINTS.all });
  if (wait !== undefined) throw wait;
  const definition = await checkOrStop(run, await spaces.fetchById({ product: 'confluence', id: spaceId }));
  if (definition === undefined) return;

  const ids = portion.slice(0, PER_TASK);
  const about = { spaceId, run, definition, isBulk: handled + portion.length > MAX_SINGLE_MESSAGES };
  const started = (await inParallel(MAX_CONCURRENT, ids, (id) => startOrSkip(services, about, id))).filter(
    Boolean,
  ).length;
  await quota.spend({ points: started * POINTS.later });

  const left = run.left.slice(ids.length);
  const counts = { left, started: run.started + started, skipped: run.skipped + ids.length - started };
  const nextAt =
    ids.length === portion.length && left.length > 0 ? await findNextPortionTime(run, clock.now()) : clock.now();
  await changeAndContinue('system', (present) => {
    if (present?.startedAt !== run.startedAt || present.left.length !== run.left.length) return undefined;
    return present.isStopped ? { ...present, ...counts } : { ...present, ...counts, nextAt };
  });
}

/** On the hour, because the hourly job can run at any minute. */
async function findNextPortionTime({ startedAt, timeZone }: ExistingRun, after: Instant): Promise<Instant> {
  const hour = new Intl.DateTimeFormat('en-US', { timeZone, hour: '2-digit', hourCycle: 'h23' }).format(startedAt);
  return (await loadWallClock()).nextAfter({ at: `${hour}:00`, days: WEEKDAYS }, timeZone, after);
}

async function reportEnd(services: ApprovalServices, spaceId: string, run: ExistingRun): Promise<void> {
  await notifyOfEnd(services, spaceId, run);
  await createSpaceRun(services, spaceId).change('system', (present) =>
    present?.startedAt === run.startedAt ? { ...present, nextAt: undefined } : undefined,
  );
}

/** Queues one portion an hour, and the unsent end messages. Spaces take turns, so that none holds up the others. */
export async function queueDueRuns(
  { store, clock, queue }: ApprovalServices,
  { version, data: last }: Versioned<{ hour: Instant; spaceId: string }>,
): Promise<void> {
  const hour = hourOf(clock.now());
  if (last.hour === hour) return;
  const due = await loadDueRuns(store, clock.now());
  const running = due.flatMap(({ spaceId, run }) => (isUnderWay(run) ? [spaceId] : []));
  const next = running.find((each) => each > last.spaceId) ?? running[0];
  for (const { spaceId } of due.filter((each) => each.spaceId === next || !isUnderWay(each.run)))
    await queue.push('commands', existingTask.of({ type: 'existing-pages', spaceId }));
  if (next !== undefined) await lastTurn.save(store, { version, data: { v: 1, hour, spaceId: next } });
}

/** Sorted by space ID. */
async function loadDueRuns(store: Store, at: Instant): Promise<readonly { spaceId: string; run: ExistingRun }[]> {
  const found = new Map<string, unknown>();
  for await (const rows of queryPages(store, { entity: 'definition', index: 'by-state', partition: [RUN_STATE] }))
    for (const { key, value } of rows) found.set(key, value);
  return [...found.values()].flatMap((value) => {
    const spaceId = String(asRecord(value).name);
    const run = runIn(runDocumentOf(spaceId).from(found).data);
    return isDue(run, at) ? [{ spaceId, run }] : [];
  });
}
