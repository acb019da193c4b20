import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import type { Definition } from '../core/definition';

/** Allows for the lag in the products' search results. */
const OVERLAP_MS = 10 * MINUTE_MS;
const LONGEST_GAP_MS = 7 * DAY_MS;
/** The least that the first search covers. */
const FIRST_GAP_MS = 120 * MINUTE_MS;

/**
 * Searches for events lost since the last completed search, whose time is stored under `key`. A pause can delay the
 * first search, so that one reaches back to when `definitions` began to start approvals.
 */
export async function searchSinceLast(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  key: string,
  definitions: readonly Definition[],
  search: (since: Instant) => Promise<unknown>,
): Promise<void> {
  const at = clock.now();
  const firstFrom = Math.min(at - FIRST_GAP_MS, ...definitions.flatMap(({ startsSince }) => startsSince ?? []));
  const searchedAt = Number((await store.getMany([{ key }])).get(key) ?? firstFrom);
  await search(Math.max(searchedAt, at - LONGEST_GAP_MS) - OVERLAP_MS);
  await store.setMany([{ key, value: at }], (2 * LONGEST_GAP_MS) / 1_000);
}
