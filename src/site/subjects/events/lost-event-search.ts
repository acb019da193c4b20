import * as z from 'zod/mini';
import { keyPart } from '../../../base/ledger/document';
import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { PermanentError } from '../../../base/shared/errors';

/** Something to search for. Its mark, which is stored under `key`, is the time up to which all its changes were read. */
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
  readonly readAt?: Instant;
  /** The search has no window, and its pages are read an hour apart. */
  readonly isSlow?: boolean;
};

/** Allows for the lag in the products' search results. */
export const OVERLAP_MS = 10 * MINUTE_MS;
const FIRST_GAP_MS = 7 * DAY_MS;
/** Long enough for a slow search to read 1,440 pages with one cursor. */
const SLOW_CURSOR_MS = 60 * DAY_MS;
const KEPT_SECONDS = (300 * DAY_MS) / 1_000;

/** A cursor fits only the same query. Its relative times move with the clock, so they are early by `slackMs`. */
const query = z.object({
  askedAt: z.number(),
  slackMs: z.number(),
  from: z.number(),
  createdFrom: z.optional(z.number()),
  cursor: z.optional(z.string()),
});
/** When the search began, when it read its last page, and when the newest subject so far was created. */
const unfinished = z.object({ at: z.number(), readAt: z.number(), createdAt: z.number(), query: z.optional(query) });

function nextQuery(
  now: Instant,
  from: Instant,
  left?: z.output<typeof unfinished>,
  isSlow = false,
): z.output<typeof query> {
  const last = left?.query;
  if (last !== undefined && now < last.askedAt + last.slackMs + OVERLAP_MS / 2) return last;
  // An import can create more subjects at one time than a site's share covers. Only a cursor that lasts gets past them.
  const isStuck = last !== undefined && last.createdFrom === left?.createdAt;
  const hasNoTimes = isSlow && left === undefined;
  const lastingMs = isSlow ? SLOW_CURSOR_MS : DAY_MS;
  return { askedAt: now, slackMs: isStuck || hasNoTimes ? lastingMs : 0, from, createdFrom: left?.createdAt };
}

/**
 * Reads one page of a search for lost events. The marks move only once the last page has been read, and until then any
 * task continues where the search stopped. If more pages follow, this returns a time that the next task passes as
 * `readAt`. `read` returns undefined if the product couldn't be searched.
 */
export async function searchNextPage(
  { store, clock }: Pick<Ports, 'store' | 'clock'>,
  { parts, readAt = 0, isSlow }: NextPage,
  read: (window: SearchWindow) => Promise<SearchPage | undefined>,
): Promise<Instant | undefined> {
  const now = clock.now();
  const unfinishedKey = `${keyPart(parts.map(({ key }) => key).join())}:unfinished`;
  const rows = await store.getMany([...parts.map(({ key }) => ({ key })), { key: unfinishedKey }]);
  const marks = parts.map(({ key, since = 0, firstFrom = now - FIRST_GAP_MS, until }) => ({
    key,
    until,
    at: Math.max(Number(rows.get(key) ?? firstFrom), since),
  }));
  if (marks.every(({ at, until }) => until !== undefined && at >= until)) return undefined;
  // Stored before the first read, or a product that keeps refusing it would make the default begin later each time.
  const unstored = marks.filter(({ key }) => !rows.has(key)).map(({ key, at }) => ({ key, value: at }));
  if (unstored.length > 0) await store.setMany(unstored, KEPT_SECONDS);

  const from = Math.min(...marks.map(({ at }) => at));
  const stored = unfinished.safeParse(rows.get(unfinishedKey)).data;
  const left = stored !== undefined && stored.at > from ? stored : undefined;
  const isOtherTaskAtWork = left !== undefined && readAt < left.readAt && now - left.readAt < MINUTE_MS;
  if (isOtherTaskAtWork) return undefined;

  const asked = nextQuery(now, from, left, isSlow);
  const ago = (at: Instant) => `"-${Math.ceil((asked.askedAt - at + asked.slackMs + OVERLAP_MS) / MINUTE_MS)}m"`;
  const page = await read({ ...asked, ago }).catch(async (error: unknown) => {
    // The cursor may have expired, so the next attempt continues from the last subject's creation time.
    if (error instanceof PermanentError && asked.cursor !== undefined)
      await store.setMany([{ key: unfinishedKey, value: { ...left, query: undefined } }], KEPT_SECONDS);
    throw error;
  });
  if (page === undefined) return undefined;

  const { cursor, hasShrunk } = page;
  const at = left?.at ?? now;
  if (cursor === undefined)
    return void (await store.setMany(
      parts.map(({ key }) => ({ key, value: at })),
      KEPT_SECONDS,
    ));
  const createdAt = Math.max(page.createdAt ?? 0, left?.createdAt ?? 0);
  const next = { at, readAt: clock.now(), createdAt, query: hasShrunk ? undefined : { ...asked, cursor } };
  await store.setMany([{ key: unfinishedKey, value: next }], KEPT_SECONDS);
  return next.readAt;
}
