import type { EntityPage, EntityQuery, Store } from '../ports';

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

/** The values of the plain keys with a prefix. A longer list is cut off. */
export async function listPlainValues(
  store: Pick<Store, 'listPlain'>,
  prefix: string,
  maxPages: number,
): Promise<readonly unknown[]> {
  const values: unknown[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < maxPages; pages += 1) {
    const page = await store.listPlain(prefix, cursor);
    values.push(...page.rows.map(({ value }) => value));
    cursor = page.cursor;
    if (cursor === undefined) break;
  }
  return values;
}

/** A quarter of the store's read limit, which is 40 MB per minute per site. */
const CHARS_PER_MS = 10_000_000 / 60_000;

/** How long a browser must wait before it asks for more of a long list, so that it doesn't block people's clicks. */
export const pauseMsAfter = (chars: number): number => chars / CHARS_PER_MS;
