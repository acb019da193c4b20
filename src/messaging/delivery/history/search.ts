import * as z from 'zod/mini';
import type { EntityQuery, Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { StaleCursorError } from '../../../base/shared/errors';
import { parseJson } from '../../../base/shared/http-answer';
import { NEVER } from '../../../base/time/instant';
import { type Notification, STATUSES, type Status } from '../../core/model';
import { NO_RECIPIENT, type NotificationStore } from '../store';

export type NotificationSearch = {
  /** The records of one work item or page, oldest first. */
  readonly records?: readonly string[];
  readonly person?: string;
  /** `narrow` accepts only rows without a recipient, such as a channel's, so the others needn't be read. */
  readonly hasNoRecipient?: boolean;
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

type Deps = { store: Pick<Store, 'query'>; notifications: Pick<NotificationStore, 'parseListed'> };

const MAX_STORE_PAGES = 10;
const ENOUGH_ROWS = 50;
const PAGE = { entity: 'notification', limit: 100 } as const;

/** Reads at most ten pages of the narrowest index that fits. */
export function searchRows(deps: Deps, search: NotificationSearch): Promise<SearchResult> {
  const { records, statuses, person } = search;
  if (records !== undefined) return searchByRecords(deps, records, search);
  if (statuses !== undefined && person === undefined) return searchByStatuses(deps, statuses, search);
  return searchByTime(deps, search);
}

export async function hasRowsFor({ store }: Pick<Deps, 'store'>, person: string): Promise<boolean> {
  const { rows } = await store.query({ ...PAGE, ...indexFor({ person }), limit: 1 });
  return rows.length > 0;
}

/** Turns a time into a number that grows in the order of the results, whichever way they are sorted. */
const rankOf = (at: Instant, { isOldestFirst }: NotificationSearch): number => (isOldestFirst ? at : -at);

const inResultOrder = (rows: readonly Notification[], search: NotificationSearch): readonly Notification[] =>
  rows.toSorted((first, second) => rankOf(first.createdAt, search) - rankOf(second.createdAt, search));

/** Where the search of one status continues. Its rows up to the rank `after` have been returned. */
const position = z.object({ status: z.enum(STATUSES), cursor: z.optional(z.string()), after: z.number() });
const positions = z.array(position).check(z.maxLength(STATUSES.length));
type Position = z.output<typeof position>;

/** `reachedRank` is how far the status has been read, or `NEVER` if it has no more rows. */
type StatusResult = SearchResult & { readonly start: Position; readonly reachedRank: number };

/**
 * Searches each status separately, and merges the results. To have no gaps, a page ends at the time that every search
 * has reached: if one has read back to Monday and another only to Thursday, the page ends on Thursday.
 */
async function searchByStatuses(
  deps: Deps,
  statuses: readonly Status[],
  search: NotificationSearch,
): Promise<SearchResult> {
  const savedPositions = positions.safeParse(parseJson(search.cursor ?? '')).data;
  if (search.cursor && savedPositions === undefined) throw new StaleCursorError();
  const starts: readonly Position[] = savedPositions ?? statuses.map((status) => ({ status, after: -NEVER }));
  const results = await Promise.all(starts.map((start) => searchOneStatus(deps, start, search)));

  const endRank = Math.min(...results.map(({ reachedRank }) => reachedRank));
  const isOnPage = ({ createdAt }: Notification): boolean => rankOf(createdAt, search) <= endRank;
  const pageRows = results.flatMap(({ rows }) => rows.filter(isOnPage));
  const nextPositions = results.flatMap(({ start, rows, cursor }) => {
    // A status with rows left over is read again from its old cursor, skipping the rows of this page.
    if (!rows.every(isOnPage)) return [{ ...start, after: Math.max(start.after, endRank) }];
    return cursor === undefined ? [] : [{ ...start, cursor }];
  });
  return {
    rows: inResultOrder(pageRows, search),
    cursor: nextPositions.length === 0 ? undefined : JSON.stringify(nextPositions),
    searchedTo: results.find(({ reachedRank }) => reachedRank === endRank)?.searchedTo,
  };
}

async function searchOneStatus(deps: Deps, start: Position, search: NotificationSearch): Promise<StatusResult> {
  const narrow = (row: Notification): boolean =>
    rankOf(row.createdAt, search) > start.after && search.narrow?.(row) !== false;
  const result = await searchByTime(deps, { ...search, status: start.status, cursor: start.cursor, narrow });
  if (result.cursor === undefined) return { ...result, start, reachedRank: NEVER };
  const lastReadAt = result.searchedTo ?? result.rows.at(-1)?.createdAt;
  return { ...result, start, reachedRank: lastReadAt === undefined ? start.after : rankOf(lastReadAt, search) };
}

async function searchByTime(deps: Deps, search: NotificationSearch): Promise<SearchResult> {
  const { from = 0, to = NEVER, isOldestFirst, maxPages = MAX_STORE_PAGES } = search;
  const query = { ...PAGE, ...indexFor(search), range: { from, to }, descending: !isOldestFirst };
  const rows: Notification[] = [];
  let { cursor } = search;
  let searchedTo: Instant | undefined;
  for (let pages = 0; pages < maxPages; pages += 1) {
    const page = await loadPage(deps, { ...query, cursor });
    rows.push(...page.rows.filter((row) => matches(row, search)));
    cursor = page.cursor;
    if (cursor === undefined || rows.length >= ENOUGH_ROWS) return { rows, cursor };
    searchedTo = page.rows.at(-1)?.createdAt ?? searchedTo;
  }
  return { rows, cursor, searchedTo };
}

function indexFor({ person, status, hasNoRecipient }: NotificationSearch): Pick<EntityQuery, 'index' | 'partition'> {
  if (person !== undefined) return { index: 'by-recipient', partition: [person] };
  if (status !== undefined) return { index: 'by-status', partition: [status] };
  return hasNoRecipient ? { index: 'by-recipient', partition: [NO_RECIPIENT] } : { index: 'by-time' };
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
  const [, cursorRecord = '', cursorInRecord] = /^(\S+) (.+)?$/.exec(search.cursor ?? '') ?? [];
  if (search.cursor && cursorRecord === '') throw new StaleCursorError();
  const recordsLeft = ordered.slice(Math.max(0, ordered.indexOf(cursorRecord)));
  const rows: Notification[] = [];
  let cursor = recordsLeft[0] === cursorRecord ? cursorInRecord : undefined;
  for (let pages = 0; pages < MAX_STORE_PAGES && recordsLeft.length > 0; pages += 1) {
    const page = await loadPage(deps, { ...PAGE, index: 'by-key', prefix: `${recordsLeft[0]}:`, cursor });
    rows.push(...page.rows.filter((row) => matches(row, search)));
    cursor = page.cursor;
    if (cursor === undefined) recordsLeft.shift();
  }
  return {
    rows: inResultOrder(rows, search),
    cursor: recordsLeft.length === 0 ? undefined : `${recordsLeft[0]} ${cursor ?? ''}`,
  };
}

async function loadPage({ store, notifications }: Deps, query: EntityQuery): Promise<SearchResult> {
  const page = await store.query(query);
  return { rows: notifications.parseListed(page.rows), cursor: page.cursor };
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
