import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { keyPart } from '../../../base/runtime/document';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { PermanentError } from '../../../base/shared/errors';

/**
 * Product events can be lost, so Baton regularly searches Jira and Confluence for what has changed. This file keeps the
 * position of such a search, and the caller runs the query. A mark moves only after the last page has been read, so a
 * failure delays a search, but makes it skip nothing.
 */

/**
 * Something to search for, such as a routed space or a definition. Its mark, which is stored under `key`, is the time
 * up to which all its changes were read.
 */
export type SearchPart = {
  readonly key: string;
  /** Earlier changes don't matter. */
  readonly since?: Instant;
  /** Where the first search begins. The default is a week ago. */
  readonly firstFrom?: Instant;
  /** Later changes don't matter, so the part is searched only until its mark gets here. */
  readonly until?: Instant;
};

/** The query must ask for the changes since `from` among the subjects created since `createdFrom`, oldest subject first. */
export type SearchWindow = {
  readonly from: Instant;
  readonly createdFrom?: Instant;
  readonly cursor?: string;
  /** A relative time for JQL or CQL, such as `"-70m"`. It is early enough for as long as the cursor is used. */
  ago(at: Instant): string;
};

export type SearchPage = {
  /** Set if more pages follow. */
  readonly cursor?: string;
  /** When the page's last subject was created. */
  readonly createdAt?: Instant;
  /** Handling the page has taken subjects out of the results, so the cursor may skip others. */
  readonly hasShrunk?: boolean;
};

type NextPage = {
  readonly parts: readonly SearchPart[];
  /** What `searchNextPage` returned for the previous page, if this task continues from there. */
  readonly readAt?: Instant;
  /** The query doesn't filter by the time of the change, and its pages are read an hour apart. */
  readonly isSlow?: boolean;
};

/** Allows for the lag in the products' search results. */
export const OVERLAP_MS = 10 * MINUTE_MS;
const FIRST_GAP_MS = 7 * DAY_MS;
/** Long enough for a slow search to read 1,440 pages with one cursor. */
const SLOW_CURSOR_MS = 60 * DAY_MS;
const KEPT_SECONDS = (300 * DAY_MS) / 1_000;

/**
 * A cursor is valid only for the same query text, which has relative times such as "-70m". These move with the clock,
 * so a query that has to last reaches further back, by `slackMs`.
 */
const storedQuery = z.object({
  askedAt: z.number(),
  slackMs: z.number(),
  from: z.number(),
  createdFrom: z.optional(z.number()),
  cursor: z.optional(z.string()),
});
type Query = z.output<typeof storedQuery>;

/** Where an unfinished search has stopped. */
const storedProgress = z.object({
  /** When the search began. The marks move here once it ends. */
  at: z.number(),
  /** When it last read a page. */
  readAt: z.number(),
  /** When the newest subject so far was created. Without a usable cursor, the search continues from here. */
  createdAt: z.number(),
  query: z.optional(storedQuery),
});
type Progress = z.output<typeof storedProgress>;

/**
 * Reads one page of a search, from where the last task stopped. If more pages follow, this returns a time that the next
 * task passes as `readAt`. `read` returns undefined if the product couldn't be searched.
 */
export async function searchNextPage(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  { parts, readAt = 0, isSlow }: NextPage,
  read: (window: SearchWindow) => Promise<SearchPage | undefined>,
): Promise<Instant | undefined> {
  const now = clock.now();
  const progressKey = `${keyPart(parts.map(({ key }) => key).join())}:unfinished`;
  const rows = await store.getMany([...parts.map(({ key }) => ({ key })), { key: progressKey }]);
  const marks = parts.map(({ key, since = 0, firstFrom = now - FIRST_GAP_MS, until }) => ({
    key,
    until,
    at: Math.max(Number(rows.get(key) ?? firstFrom), since),
  }));
  const haveAllPartsEnded = marks.every(({ at, until }) => until !== undefined && at >= until);
  if (haveAllPartsEnded) return undefined;
  // New marks are stored right away. Otherwise "a week ago" would move on while the product keeps refusing the search.
  const newMarks = marks.filter(({ key }) => !rows.has(key)).map(({ key, at }) => ({ key, value: at }));
  if (newMarks.length > 0) await store.setMany(newMarks, KEPT_SECONDS);

  const oldestMark = Math.min(...marks.map(({ at }) => at));
  const progress = parseProgress(rows.get(progressKey), oldestMark);
  const isOtherTaskAtWork = progress !== undefined && readAt < progress.readAt && now - progress.readAt < MINUTE_MS;
  if (isOtherTaskAtWork) return undefined;

  const query = chooseQuery(now, oldestMark, progress, isSlow);
  const page = await read({ ...query, ago: (at) => toRelativeTime(query, at) }).catch(async (error: unknown) => {
    // The cursor may have expired, so the next attempt continues from the last subject's creation time.
    if (error instanceof PermanentError && query.cursor !== undefined)
      await store.setMany([{ key: progressKey, value: { ...progress, query: undefined } }], KEPT_SECONDS);
    throw error;
  });
  if (page === undefined) return undefined;

  const { cursor, hasShrunk } = page;
  const beganAt = progress?.at ?? now;
  const isLastPage = cursor === undefined;
  if (isLastPage) {
    const movedMarks = parts.map(({ key }) => ({ key, value: beganAt }));
    await store.setMany(movedMarks, KEPT_SECONDS);
    return undefined;
  }

  const nextProgress: Progress = {
    at: beganAt,
    readAt: clock.now(),
    createdAt: Math.max(page.createdAt ?? 0, progress?.createdAt ?? 0),
    query: hasShrunk ? undefined : { ...query, cursor },
  };
  await store.setMany([{ key: progressKey, value: nextProgress }], KEPT_SECONDS);
  return nextProgress.readAt;
}

/** A finished search leaves its progress in the store. That is ignored, because the marks have reached its start. */
function parseProgress(value: unknown, oldestMark: Instant): Progress | undefined {
  const progress = storedProgress.safeParse(value).data;
  return progress !== undefined && progress.at > oldestMark ? progress : undefined;
}

/** Keeps the last query and its cursor while possible. A new one begins at the last subject's creation time. */
function chooseQuery(now: Instant, from: Instant, progress: Progress | undefined, isSlow = false): Query {
  const lastQuery = progress?.query;
  if (lastQuery !== undefined && stillReachesBack(lastQuery, now)) return lastQuery;

  // An import can give many pages of subjects the same creation time. Each new query would read them from the start,
  // so only one that lasts gets past them.
  const isStuck = lastQuery !== undefined && lastQuery.createdFrom === progress?.createdAt;
  // The first query of a slow search contains no times, so it can last without finding more.
  const hasNoTimes = isSlow && progress === undefined;
  const lastingMs = isSlow ? SLOW_CURSOR_MS : DAY_MS;
  return { askedAt: now, slackMs: isStuck || hasNoTimes ? lastingMs : 0, from, createdFrom: progress?.createdAt };
}

/** A query's relative times may drift by its slack and half of the overlap. */
const stillReachesBack = ({ askedAt, slackMs }: Query, now: Instant): boolean =>
  now < askedAt + slackMs + OVERLAP_MS / 2;

const toRelativeTime = ({ askedAt, slackMs }: Query, at: Instant): string =>
  `"-${Math.ceil((askedAt - at + slackMs + OVERLAP_MS) / MINUTE_MS)}m"`;
