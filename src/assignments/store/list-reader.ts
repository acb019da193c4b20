import * as z from 'zod/mini';
import type { EntityQuery, Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import { optionalText } from '../../base/runtime/schema-parts';
import { StaleCursorError } from '../../base/shared/errors';
import { asRecord } from '../../base/shared/parse';
import { OPEN_LISTS, queryOf, RESTING, type ReviewScope } from './store';

/**
 * Reads the IDs in index lists of any length, one page at a time. The position in a list is plain data, so that it can
 * be stored and a later task can continue there, even if Forge's cursor has expired by then.
 */

/** A list of open assignments, or the part of it that is still to be read. */
export const listToRead = z.object({
  /** `resting` is the part of `offered` whose people are off duty. */
  name: z.enum([...OPEN_LISTS, 'resting']),
  scope: z.object({ pool: optionalText, space: optionalText, person: optionalText }),
  /** Whether the review reads the work items from Jira. */
  reads: z.optional(z.boolean()),
  position: z.optional(
    z.object({
      /** The sort key at which the cursor's query begins. Unset for the start of the list. */
      from: z.optional(z.number()),
      /** The sort key of the last row that was read. */
      reached: z.optional(z.number()),
      cursor: optionalText,
    }),
  ),
});
export type ListToRead = z.output<typeof listToRead>;

/** The result of one query. It has no `position` at the end of the list. */
type Portion = { keys: readonly string[]; position?: ListToRead['position'] };

export const REVIEW_PAGE = 100;
/** A cursor works only with the limit that it came from, so a page is filled from several small queries. */
const ROWS_PER_QUERY = 25;
const MAX_QUERIES = 30;
const LAST_SORT_KEY = 1e18;

export const openListsOf = (scope: ReviewScope): readonly ListToRead[] => OPEN_LISTS.map((name) => ({ name, scope }));

/** Reads at most a page of IDs from the front of the lists. `rest` is where the next page begins. */
export async function readPage(
  store: Pick<Store, 'query'>,
  lists: readonly ListToRead[],
): Promise<{ ids: string[]; reads?: boolean; rest: ListToRead[] }> {
  const ids = new Set<string>();
  const rest = [...lists];
  let reads: boolean | undefined;
  for (let queries = 0; queries < MAX_QUERIES && ids.size + ROWS_PER_QUERY <= REVIEW_PAGE; queries += 1) {
    const list = rest.shift();
    if (list === undefined) break;
    const { keys, position } = await readNextPortion(store, list);
    for (const key of keys) ids.add(key);
    reads ||= list.reads;
    if (position !== undefined) rest.unshift({ ...list, position });
  }
  return { ids: [...ids], reads, rest };
}

/**
 * Any number of rows can share a sort key, so only a cursor marks an exact place. If Forge no longer takes the cursor,
 * the list goes on at the sort key that it had reached.
 */
async function readNextPortion(
  store: Pick<Store, 'query'>,
  { name, scope, position: { from, reached, cursor } = {} }: ListToRead,
): Promise<Portion> {
  const listQuery = name === 'resting' ? { ...queryOf('offered', scope), range: RESTING } : queryOf(name, scope);
  const to = name === 'resting' ? RESTING.to : LAST_SORT_KEY;
  const range = from === undefined ? listQuery.range : { from, to };
  try {
    const page = await store.query({ ...listQuery, range, cursor, limit: ROWS_PER_QUERY });
    const keys = page.rows.map(({ key }) => key);
    if (page.cursor === undefined) return { keys };
    const lastRow = page.rows.at(-1);
    return {
      keys,
      position: { from, reached: lastRow ? sortKeyIn(lastRow.value) : reached, cursor: page.cursor },
    };
  } catch (error) {
    if (!(error instanceof StaleCursorError)) throw error;
    // If the query hasn't got past its first sort key, restarting there would return the same rows forever.
    const isStuck = reached !== undefined && reached === from;
    if (isStuck) return readPast(store, { ...listQuery, range }, reached);
    return { keys: [], position: { from: reached, reached } };
  }
}

/** Reads all rows with one sort key at once. Without a lasting cursor, that is the only way to get past them. */
async function readPast(
  store: Pick<Store, 'query'>,
  query: Omit<EntityQuery, 'limit'>,
  sortKey: number,
): Promise<Portion> {
  const keys: string[] = [];
  for await (const rows of queryPages(store, query)) {
    for (const { key, value } of rows) {
      if (sortKeyIn(value) > sortKey) return { keys, position: { from: sortKeyIn(value), reached: sortKeyIn(value) } };
      keys.push(key);
    }
  }
  return { keys };
}

/** The indexes sort by the attribute `since`. See `sortKeyOf` in `store.ts`. */
const sortKeyIn = (row: unknown): number => Number(asRecord(row).since);
