import * as z from 'zod/mini';
import type { EntityQuery, Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { StaleCursorError } from '../../../base/shared/errors';
import { parseJson } from '../../../base/shared/http-answer';
import { NEVER } from '../../../base/time/instant';
import { type Notification, STATUSES, type Status } from '../../core/model';
import type { NotificationStore } from '../store';

export type NotificationSearch = {
  /** The records of one work item or page, oldest first. */
  readonly records?: readonly string[];
  readonly person?: string;
  readonly status?: Status;
  /** Finds the rows that have any of these. Use it instead of `status`. */
  readonly statuses?: readonly Status[];
  readonly from?: Instant;
  readonly to?: Instant;
  readonly isOldestFirst?: boolean;
  /** An additional filter for criteria that no index covers. */
  readonly narrow?: (row: Notification) => boolean;
  readonly cursor?: string;
  /** Lowers the limit of a search by time. */
  readonly maxPages?: number;
};

export type SearchResult = {
  readonly rows: readonly Notification[];
  readonly cursor?: string;
  /** The time of the last row read, if a chronological search stopped at the page limit. */
  readonly searchedTo?: Instant;
};

type Deps = { store: Pick<Store, 'query'>; notifications: Pick<NotificationStore, 'parse'> };

const MAX_STORE_PAGES = 10;
const ENOUGH_ROWS = 50;
const PAGE = { entity: 'notification', limit: 100 } as const;

/** Reads at most ten pages of the narrowest index that fits. */
export function searchRows(deps: Deps, search: NotificationSearch): Promise<SearchResult> {
  const { records, statuses, person } = search;
  if (records !== undefined) return searchByRecords(deps, records, search);
  return statuses === undefined || person !== undefined
    ? searchByTime(deps, search)
    : searchByStatuses(deps, statuses, search);
}

export async function hasRowsFor({ store }: Pick<Deps, 'store'>, person: string): Promise<boolean> {
  const { rows } = await store.query({ ...PAGE, ...indexFor({ person }), limit: 1 });
  return rows.length > 0;
}

/** Where each unfinished status continues. Its rows up to the rank `after` have been returned. */
const positions = z
  .array(z.object({ status: z.enum(STATUSES), cursor: z.optional(z.string()), after: z.number() }))
  .check(z.maxLength(STATUSES.length));

/** Merges the lists of several statuses. A page ends at the time that every list has reached, so it has no gaps. */
async function searchByStatuses(
  deps: Deps,
  statuses: readonly Status[],
  search: NotificationSearch,
): Promise<SearchResult> {
  const rankOf = (at: Instant): number => (search.isOldestFirst ? at : -at);
  const given = positions.safeParse(parseJson(search.cursor ?? '')).data;
  if (search.cursor && given === undefined) throw new StaleCursorError();
  const starts: z.output<typeof positions> = given ?? statuses.map((status) => ({ status, after: -NEVER }));
  const lists = await Promise.all(
    starts.map(async (start) => {
      const narrow = (row: Notification): boolean =>
        rankOf(row.createdAt) > start.after && search.narrow?.(row) !== false;
      const found = await searchByTime(deps, { ...search, status: start.status, cursor: start.cursor, narrow });
      const lastAt = found.searchedTo ?? found.rows.at(-1)?.createdAt;
      const lastRank = lastAt === undefined ? start.after : rankOf(lastAt);
      return { ...found, start, reached: found.cursor === undefined ? NEVER : lastRank };
    }),
  );
  const end = Math.min(...lists.map(({ reached }) => reached));
  const isOnPage = ({ createdAt }: Notification): boolean => rankOf(createdAt) <= end;
  const next = lists.flatMap(({ start, rows, cursor }) => {
    if (!rows.every(isOnPage)) return [{ ...start, after: Math.max(start.after, end) }];
    return cursor === undefined ? [] : [{ ...start, cursor }];
  });
  return {
    rows: lists
      .flatMap(({ rows }) => rows.filter(isOnPage))
      .sort((one, other) => rankOf(one.createdAt - other.createdAt)),
    cursor: next.length === 0 ? undefined : JSON.stringify(next),
    searchedTo: lists.find(({ reached }) => reached === end)?.searchedTo,
  };
}

async function searchByTime(deps: Deps, search: NotificationSearch): Promise<SearchResult> {
  const { from = 0, to = NEVER, isOldestFirst, maxPages = MAX_STORE_PAGES } = search;
  const query = { ...PAGE, ...indexFor(search), range: { from, to }, descending: !isOldestFirst };
  const rows: Notification[] = [];
  let { cursor } = search;
  let searchedTo: Instant | undefined;
  for (let pages = 0; pages < maxPages; pages += 1) {
    const page = await read(deps, { ...query, cursor });
    rows.push(...page.rows.filter((row) => matches(row, search)));
    cursor = page.cursor;
    if (cursor === undefined || rows.length >= ENOUGH_ROWS) return { rows, cursor };
    searchedTo = page.rows.at(-1)?.createdAt ?? searchedTo;
  }
  return { rows, cursor, searchedTo };
}

function indexFor({ person, status }: NotificationSearch): Pick<EntityQuery, 'index' | 'partition'> {
  if (person !== undefined) return { index: 'by-recipient', partition: [person] };
  return status === undefined ? { index: 'by-time' } : { index: 'by-status', partition: [status] };
}

/**
 * A row's key starts with its record ID, so the key index finds rows written by any version, even after a work item has
 * moved. That index isn't ordered by time, so up to ten pages are read and then sorted. The cursor holds a record ID
 * and a position within its rows.
 */
async function searchByRecords(
  deps: Deps,
  records: readonly string[],
  search: NotificationSearch,
): Promise<SearchResult> {
  const ordered = search.isOldestFirst ? [...records] : [...records].reverse();
  const [, first = '', place] = /^(\S+) (.+)?$/.exec(search.cursor ?? '') ?? [];
  if (search.cursor && first === '') throw new StaleCursorError();
  const left = ordered.slice(Math.max(0, ordered.indexOf(first)));
  const rows: Notification[] = [];
  let cursor = left[0] === first ? place : undefined;
  for (let pages = 0; pages < MAX_STORE_PAGES && left.length > 0; pages += 1) {
    const page = await read(deps, { ...PAGE, index: 'by-key', prefix: `${left[0]}:`, cursor });
    rows.push(...page.rows.filter((row) => matches(row, search)));
    cursor = page.cursor;
    if (cursor === undefined) left.shift();
  }
  rows.sort((one, other) => (one.createdAt - other.createdAt) * (search.isOldestFirst ? 1 : -1));
  return { rows, cursor: left.length === 0 ? undefined : `${left[0]} ${cursor ?? ''}` };
}

async function read({ store, notifications }: Deps, query: EntityQuery): Promise<SearchResult> {
  const page = await store.query(query);
  return { rows: page.rows.map(({ key, value }) => notifications.parse(key, value)), cursor: page.cursor };
}

const matches = (
  row: Notification,
  { person, status, statuses, from = 0, to = NEVER, narrow }: NotificationSearch,
): boolean =>
  (person === undefined || row.recipient === person) &&
  (status === undefined || row.progress.status === status) &&
  statuses?.includes(row.progress.status) !== false &&
  row.createdAt >= from &&
  row.createdAt <= to &&
  narrow?.(row) !== false;
