/** Loops nest, and all of them share the rate limits of Forge, Jira, and Slack. */
const DEFAULT_AT_ONCE = 4;

/** For a long list of quick calls, which wouldn't end in time at the default. */
export const MANY_AT_ONCE = 10;

export const inParallel = <T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<readonly R[]> =>
  inParallelUpTo(DEFAULT_AT_ONCE, items, work);

export const inSequence = <T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<readonly R[]> =>
  inParallelUpTo(1, items, work);

/**
 * Runs `work` on at most `limit` items at a time and returns the results in order. If an item fails, this still waits
 * for the work in progress, which would otherwise continue in a later invocation.
 */
export async function inParallelUpTo<T, R>(
  limit: number,
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const worker = async () => {
    for (const [index, item] of queue) results[index] = await work(item);
  };
  const ended = await Promise.allSettled(Array.from({ length: Math.min(limit, items.length) }, worker));
  const failed = ended.find((each) => each.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
  return results;
}

/**
 * Returns the result of `needed` once `early` has ended too. `early` is work that was begun before it was known to be
 * needed, so its failure is left to the code that awaits it.
 */
export async function alongside<T>(needed: Promise<T>, early: Promise<unknown> | undefined): Promise<T> {
  await Promise.allSettled([needed, early]);
  return needed;
}

export function inChunks<T>(size: number, items: readonly T[]): readonly (readonly T[])[] {
  const chunks: T[][] = [];
  for (let start = 0; start < items.length; start += size) chunks.push(items.slice(start, start + size));
  return chunks;
}
