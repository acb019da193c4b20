import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { DAY_MS } from '../../base/shared/durations';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { SearchPart } from '../../site/subjects/events/lost-event-search';

type Deps = Pick<Ports, 'store' | 'clock'> & { jira: Pick<Jira, 'countProjects'> };

const KEY = 'events:spaces-seen';
/** A space that has been missing for longer than this has usually been deleted. */
const LONGEST_GAP_MS = 90 * DAY_MS;

/**
 * Baton saw `count` spaces at the time `at`. Each entry of `losses` is the last check before the count dropped. `back` is
 * the search that the latest increase called for.
 */
const seenSchema = z.object({
  count: z.number(),
  at: z.number(),
  losses: z.array(z.number()),
  back: z.optional(z.object({ key: z.string(), firstFrom: z.number(), until: z.number() })),
});

const load = async (store: Deps['store']) => seenSchema.safeParse((await store.getMany([{ key: KEY }])).get(KEY)).data;

/** What is left to search since a space came back. */
export const loadRegainedSearch = async ({ store }: Deps): Promise<SearchPart | undefined> => (await load(store))?.back;

/**
 * Jira sends no events for a space that is hidden from Baton, and none when it is back. So Baton counts the spaces. A
 * count can't tell a new space from a returning one, so every increase calls for a search back to the oldest loss.
 */
export async function detectRegainedSpaces({ store, clock, jira }: Deps): Promise<SearchPart | undefined> {
  const at = clock.now();
  const stored = await load(store);
  const count = await jira.countProjects();
  const previous = stored ?? { count, at, losses: [] };
  const isRecent = (time: number): boolean => time > at - LONGEST_GAP_MS;

  const newLosses = count < previous.count ? [previous.at] : [];
  const losses = [...previous.losses, ...newLosses].filter(isRecent);
  const mayHaveReturned = count > previous.count && losses.length > 0;
  const earlierSearch = previous.back !== undefined && isRecent(previous.back.until) ? previous.back : undefined;
  const back = mayHaveReturned ? { key: `${KEY}:${at}`, firstFrom: Math.min(...losses), until: at } : earlierSearch;
  await store.setMany([{ key: KEY, value: { count, at, losses, back } }], LONGEST_GAP_MS / 1_000);
  return back;
}
