import type { CommandTask, EntityPage, EntityQuery, Ports, Store } from '../ports';
import type { Instant } from '../shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../shared/durations';

const PAGE_SIZE = 100;

/** Yields all results of a query, page by page. A page can be empty even though more follow. */
export async function* queryPages(
  store: Pick<Store, 'query'>,
  query: Omit<EntityQuery, 'limit' | 'cursor'>,
  pageSize = PAGE_SIZE,
): AsyncGenerator<EntityPage['rows']> {
  let cursor: string | undefined;
  do {
    const page = await store.query({ ...query, limit: Math.min(pageSize, PAGE_SIZE), cursor });
    yield page.rows;
    cursor = page.cursor;
  } while (cursor !== undefined);
}

/** A quarter of the store's read limit, which is 40 MB per minute per site. */
const CHARS_PER_MS = 10_000_000 / 60_000;

/** How long a browser must wait before it asks for more of a long list, so that it doesn't block people's clicks. */
export const pauseMsAfter = (chars: number): number => chars / CHARS_PER_MS;

type ChainStep = {
  readonly kind: string;
  /** Tells the chains of one kind apart. */
  readonly id?: string;
  /** When the previous step queued this one. A step without it begins the chain again. */
  readonly queuedAt?: Instant;
};

type NextStep = { readonly task: (queuedAt: Instant) => CommandTask; readonly pauseSeconds: number };

/** Longer than Forge retries a task. */
const TTL_SECONDS = (7 * DAY_MS) / 1_000;

/**
 * Runs one step of a chain of tasks that carry their own position, and queues the step that `work` returns, if any.
 * Only the latest task of a chain runs, so a duplicate doesn't fork it. Chains of one kind take turns: a step's pause
 * begins when the last queued step of that kind is due. So ten chains put no more load on the store than one.
 */
export async function runChainStep(
  { store, clock, queue }: Pick<Ports, 'store' | 'clock' | 'queue'>,
  { kind, id = '', queuedAt }: ChainStep,
  work: () => Promise<NextStep | undefined>,
): Promise<void> {
  const lastQueuedKey = `chain:${kind}:${id}`;
  const lastTurnKey = `chain-turn:${kind}`;
  const loadTime = async (key: string): Promise<Instant> => Number((await store.getMany([{ key }])).get(key) ?? 0);

  const isSuperseded = queuedAt !== undefined && queuedAt < (await loadTime(lastQueuedKey));
  if (isSuperseded) return;

  const next = await work();
  if (next === undefined) return;

  const now = clock.now();
  const lastTurnAt = await loadTime(lastTurnKey);
  const waitSeconds = Math.max(0, Math.ceil((lastTurnAt - now) / 1_000));
  const delaySeconds = Math.min(waitSeconds + next.pauseSeconds, MAX_DELAY_SECONDS);
  // The task is queued first. Otherwise, the retry of a failed push would count as a duplicate.
  await queue.push('commands', next.task(now), delaySeconds);
  await store.setMany(
    [
      { key: lastQueuedKey, value: now },
      { key: lastTurnKey, value: now + delaySeconds * 1_000 },
    ],
    TTL_SECONDS,
  );
}
