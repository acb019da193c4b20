import type { Ports } from '../../../base/ports';
import { runChainStep } from '../../../base/runtime/background/chain';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import type { MessageCounts } from '../contract';
import { countHistoryTask } from '../tasks';
import {
  COUNT_FILTERS,
  EXACT_UP_TO,
  MAX_PAGES,
  PAGE_SIZE,
  type RowDeps,
  type RowReading,
  readNewestRows,
} from './rows';
import { COUNT_IDS, type StoredCount, storedCounts } from './stored-counts';
import { loadUnsettled } from './unsettled';

type Deps = RowDeps & Pick<Ports, 'store' | 'clock' | 'queue' | 'log'>;
type CountId = keyof MessageCounts;
type SoFar = { readonly count: StoredCount; readonly pagesRead: number };
type Position = { readonly id: CountId; readonly soFar?: SoFar; readonly queuedAt?: Instant };

/** Covers the last 7 days in every time zone. */
const COUNTED_MS = 8 * DAY_MS;
/** The index may not list newer rows yet. */
const LAG_MS = MINUTE_MS;
const PAGES_PER_STEP = 4;
const PAUSE_SECONDS = 20;

/** Counts History's rows again, one count after the other, in a chain of tasks. Safe to run twice. */
export function recount(deps: Deps, position: Position = { id: COUNT_IDS[0] }): Promise<void> {
  return runChainStep(deps, { kind: 'history-counts', queuedAt: position.queuedAt }, async () => {
    const next = await runStep(deps, position);
    if (next === undefined) return undefined;
    const task = (queuedAt: Instant) => countHistoryTask.of({ type: 'count-history', ...next, queuedAt });
    return { task, pauseSeconds: PAUSE_SECONDS };
  });
}

/** Returns where the next step goes on. Small counts share a step, so a quiet site queues no task. */
async function runStep(deps: Deps, { id, soFar }: Position): Promise<Position | undefined> {
  const now = deps.clock.now();
  const { from, until } = soFar?.count ?? { from: now - COUNTED_MS, until: now - LAG_MS };
  const to = soFar?.count.rows.cutAt ?? until;
  // A step reads past its first instant, or the next one would begin there again.
  const isEnough = ({ pagesRead, cutAt = 0 }: RowReading): boolean => pagesRead >= PAGES_PER_STEP && cutAt < to;
  const read = await readNewestRows(deps, COUNT_FILTERS[id], { from, to }, isEnough);
  const nextId = COUNT_IDS[COUNT_IDS.indexOf(id) + 1];

  const fitsOnePage = soFar === undefined && read.cutAt === undefined && read.rowsRead < PAGE_SIZE;
  if (fitsOnePage) return nextId && runStep(deps, { id: nextId });

  const unsettled = soFar?.count.unsettled ?? (await loadUnsettled(deps, { from, to: until }));
  const rows = { times: [...(soFar?.count.rows.times ?? []), ...read.times], cutAt: read.cutAt };
  const count = { from, until, rows, unsettled };
  const pagesRead = (soFar?.pagesRead ?? 0) + read.pagesRead;
  const isFinished = rows.cutAt === undefined || rows.times.length > EXACT_UP_TO || pagesRead >= MAX_PAGES;
  if (!isFinished) return { id, soFar: { count, pagesRead } };

  const { version, data } = await storedCounts.load(deps.store);
  await storedCounts.save(deps.store, { version, data: { ...data, [id]: count } });
  return nextId && { id: nextId };
}
