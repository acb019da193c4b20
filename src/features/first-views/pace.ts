import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { MINUTE_MS } from '../../base/shared/durations';

/** A page's waits between polls are multiplied by `slowdown`. `countedAt` is when the page was last counted as open. */
export const pace = z.object({ slowdown: z.number(), countedAt: z.number() });
export type Pace = Readonly<z.output<typeof pace>>;

/**
 * An open page reads about 40 of the 4,000 units that Forge's store allows a site each minute. Above this number of
 * pages, all of them poll more slowly, which leaves units for decisions.
 */
export const FULL_SPEED_PAGES = 25;
const MAX_SLOWDOWN = 20;
const MAX_COUNTED_MINUTES = 2;

const KEY = 'open-pages';
const TTL_SECONDS = 600;
const stored = z.object({ v: z.literal(1), count: z.number(), at: z.number() });

/**
 * Returns the pace for a page's next polls. Each page adds itself once a minute to a count that fades at the same rate.
 * A page counts from its first poll, because even a short visit reads about as much as a minute of polling.
 * The count is an estimate, so a write that loses a race isn't repeated.
 */
export async function nextPace(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  last: Pace | undefined,
): Promise<Pace> {
  const at = clock.now();
  if (last !== undefined && at - last.countedAt < MINUTE_MS) return last;
  const { data } = stored.safeParse((await store.getMany([{ key: KEY }])).get(KEY));
  const count = data === undefined ? 0 : data.count * Math.exp(Math.min(0, data.at - at) / MINUTE_MS);
  // A slowed page reports less often, so each report weighs more. The caps leave out the time that a page was hidden.
  const minutes =
    last === undefined ? 1 : Math.min((at - last.countedAt) / MINUTE_MS, last.slowdown, MAX_COUNTED_MINUTES);
  await store.setMany([{ key: KEY, value: { v: 1, count: count + minutes, at } }], TTL_SECONDS);
  return { slowdown: Math.min(MAX_SLOWDOWN, Math.max(1, count / FULL_SPEED_PAGES)), countedAt: at };
}
