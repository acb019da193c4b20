import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { describeError, PermanentError, UnreadableError } from '../../base/shared/errors';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inParallel, inSequence } from '../../base/shared/parallel';
import type { Quota } from '../../clients/atlassian/quota';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import { subjectRef } from '../../site/subjects/core/model';
import { OVERLAP_MS } from '../../site/subjects/events/lost-event-search';
import type { Subjects } from '../../site/subjects/subjects';
import { assumesSubjectIsReadable } from '../core/commands/sync-subject';
import { isConcernedBy } from '../core/content/concern';
import { AS_RECORDED, decidingApprovalsPerSeries } from '../core/verdict/verdict';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { ApprovalQueries, StoredApproval } from '../store/store';
import { parseEntry, type SubjectEntry } from '../store/subject-index';

/**
 * Confluence's search leaves out the pages that Baton can't read, so a page that it doesn't return may have been
 * restricted and rewritten. Each round through the approved pages therefore notes which ones it got. Once it is
 * complete, Baton walks through its own list of pages, and reads those that are approved and have no such note.
 */

export type UnreturnedPageDeps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  quota: Pick<Quota, 'admitBulk'>;
  queries: Pick<ApprovalQueries, 'loadMany' | 'loadListed'>;
  subjects: Pick<Subjects, 'read'>;
  upkeep: Pick<ApprovalUpkeep, 'refresh' | 'noteUnreadable'>;
};

type ListedPage = { readonly key: string; readonly id: string; readonly entry: SubjectEntry };

const PAGES_PER_HOUR = 100;
const READS_PER_HOUR = 50;
/** Keeps a repeated job from reading more. It is under an hour, because the next job may come a little early. */
const REST_MS = 50 * MINUTE_MS;
/** No search returns an archived page. It is still read now and then, because it can be restored while it is hidden. */
const ARCHIVED_MS = 30 * DAY_MS;
const KEPT_SECONDS = (300 * DAY_MS) / 1_000;
const PAGE_PREFIX = subjectRef({ kind: 'page', id: '' });

export const WALK_REF = { key: 'page-checks' } as const;
const storedWalk = z.object({
  /** Rounds that began earlier have left no notes. */
  notedSince: z.number(),
  /** When the round began that the latest walk is about. */
  round: z.optional(z.number()),
  /** The key at which that walk has stopped, unless it has ended. */
  after: z.optional(z.string()),
  /** When it last moved. */
  movedAt: z.optional(z.number()),
});
type Walk = z.output<typeof storedWalk>;

/** A page's note is a time. The page needs no read for a round that began by then. */
const noteKey = (pageId: string): string => `page-check:${pageId}`;

export function createUnreturnedPages({ store, clock, log, quota, queries, subjects, upkeep }: UnreturnedPageDeps) {
  const saveWalk = (walk: Walk) => store.setMany([{ ...WALK_REF, value: walk }], KEPT_SECONDS);

  async function saveNotes(pageIds: readonly string[], at: Instant): Promise<void> {
    const notes = pageIds.map((id) => ({ key: noteKey(id), value: at }));
    if (notes.length > 0) await store.setMany(notes, KEPT_SECONDS);
  }

  /** Call this before a round can begin. `rows` must have been read with `WALK_REF`. */
  async function loadWalk(rows: ReadonlyMap<string, unknown>): Promise<Walk> {
    const stored = storedWalk.safeParse(rows.get(WALK_REF.key)).data;
    if (stored !== undefined) return stored;
    const first = { notedSince: clock.now() };
    await saveWalk(first);
    return first;
  }

  /** Does an hour's part of the walk. `lastRound` is when the latest completed round began. */
  async function continueWalk({ notedSince, round = 0, after, movedAt = 0 }: Walk, lastRound: Instant): Promise<void> {
    const now = clock.now();
    if (now - movedAt < REST_MS) return;
    const hasNewRound = lastRound >= notedSince && lastRound > round;
    if (after === undefined && !hasNewRound) return;
    const from = after === undefined ? { round: lastRound, after: PAGE_PREFIX } : { round, after };
    await saveWalk({ notedSince, round: from.round, after: await checkPages(from.after, from.round), movedAt: now });
  }

  /** Checks the pages after a key. Returns the key of the last one, unless no more follow. */
  async function checkPages(after: string, round: Instant): Promise<string | undefined> {
    const { pages, next } = await listPages(after);
    const unreturned = await findUnreturned(pages, round);
    const due = unreturned.slice(0, READS_PER_HOUR);
    await readAll(due);
    if (unreturned.length > due.length) return due.at(-1)?.key;
    return next;
  }

  /** `next` is the key to go on after, if more pages follow. */
  async function listPages(after: string): Promise<{ pages: readonly ListedPage[]; next: string | undefined }> {
    const { rows, cursor } = await store.query({ entity: 'subject', index: 'by-key', after, limit: PAGES_PER_HOUR });
    const pageRows = rows.filter(({ key }) => key.startsWith(PAGE_PREFIX));
    const pages = withoutNewer(pageRows, ({ key, value }) => ({
      key,
      id: key.slice(PAGE_PREFIX.length),
      entry: parseEntry(value),
    }));
    const hasMore = cursor !== undefined && pageRows.length === rows.length;
    return { pages, next: hasMore ? (pageRows.at(-1)?.key ?? after) : undefined };
  }

  async function findUnreturned(pages: readonly ListedPage[], round: Instant): Promise<readonly ListedPage[]> {
    const notes = await store.getMany(pages.map(({ id }) => ({ key: noteKey(id) })));
    const withoutNote = pages.filter(({ id }) => Number(notes.get(noteKey(id)) ?? 0) < round);
    const stored = await queries.loadListed(withoutNote.flatMap(({ entry }) => entry.approvals));
    return withoutNote.filter(({ id }) =>
      wasApprovedBefore(
        round,
        stored.filter(({ state }) => state.subject.id === id),
      ),
    );
  }

  async function readAll(pages: readonly ListedPage[]): Promise<void> {
    if (pages.length === 0) return;
    const quotaError = await quota.admitBulk();
    if (quotaError !== undefined) throw quotaError;
    const isBulk = pages.length > MAX_SINGLE_MESSAGES;
    await inParallel(pages, (page) =>
      readPage(page, isBulk).catch((error: unknown) => {
        // A retry wouldn't help, and one page must not hold up the others.
        if (!(error instanceof PermanentError || error instanceof UnreadableError)) throw error;
        log.warn('page-not-checked', { page: page.id, ...describeError(error) });
      }),
    );
  }

  async function readPage({ id, entry }: ListedPage, isBulk: boolean): Promise<void> {
    const concerned = (await queries.loadMany(entry.approvals)).filter(({ state }) => isConcernedBy(state, {}));
    const page = await subjects.read({ kind: 'page', id });
    if (page === undefined) await upkeep.noteUnreadable(concerned, isBulk);
    else await inSequence(concerned, (stored) => upkeep.refresh(stored, page));
    await saveNotes([id], clock.now() + (page?.archive === 'page' ? ARCHIVED_MS : 0));
  }

  return { loadWalk, continueWalk, noteReturned: (pageIds: readonly string[]) => saveNotes(pageIds, clock.now()) };
}

/** Whether the round should have returned the page, and an approval that counts still takes it for readable. */
function wasApprovedBefore(round: Instant, onPage: readonly StoredApproval[]): boolean {
  const approvals = onPage.map(({ state }) => state);
  return decidingApprovalsPerSeries(approvals, AS_RECORDED).some(
    ({ approval }) => assumesSubjectIsReadable(approval) && approval.startedAt < round - OVERLAP_MS,
  );
}
