import type { Instant } from '../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { FoundPage } from '../../clients/atlassian/confluence/search';
import { hasOtherFiles } from '../../site/subjects/content/fingerprint';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { isInSpace } from '../../site/subjects/core/spaces';
import type { SearchPage, SearchWindow } from '../../site/subjects/events/lost-event-search';
import { pageFacts, pageHistory } from '../../site/subjects/reading/confluence-page';
import { isSubjectGone, lastComparedVersion } from '../core/approval';
import { syncConditions } from '../core/commands/conditions/sync-conditions';
import { isConcernedBy } from '../core/content/concern';
import { type Jql, join, startCql } from '../core/content/condition-jql';
import { firstStartsSince } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import type { Definitions } from '../definition/definitions';
import { AUTOMATIC_LIST } from '../definition/scope-lists';
import type { Copies } from '../notify/copies/copies';
import { notePagesInUse, PAGES_IN_USE } from '../notify/subject/page-properties';
import { LIVE_STATES, SEARCH_STATES, toSearchProperty } from '../notify/subject/state-property';
import type { SubjectEntry } from '../store/subject-index';
import { mayBeDue } from './automatic-start';
import type { EventBacklog } from './event-backlog';
import { loadFoundSubjects } from './found-subjects';
import { type Clause, createClauseSearch, type SearchDeps, type SearchTask } from './search-clauses';
import { createUnreturnedPages, type UnreturnedPageDeps, WALK_REF } from './unreturned-pages';

/**
 * Finds the pages whose events were lost, and adds them to the backlog. There are three searches:
 * - Recent, every hour: edited pages that have an approval, and pages that meet a start condition.
 * - Live, 50 pages an hour: all approved and pending pages, for labels, moves, and uploads. What a whole round
 *   doesn't return is left to `unreturned-pages.ts`.
 * - Copies, every day: pages that have inherited Baton's properties from their original.
 */

type Deps = SearchDeps &
  UnreturnedPageDeps & {
    confluence: Pick<Confluence, 'searchPages' | 'fetchPageAttachments'>;
    definitions: Pick<Definitions, 'listAutomatic'>;
    copies: Pick<Copies, 'correctIfCopy' | 'listUnread'>;
    backlog: Pick<EventBacklog, 'addAll'>;
  };

type KnownPage = FoundPage & { readonly entry: SubjectEntry; readonly approvals: readonly Approval[] };

/** Begins the key of each clause's mark. */
const MARK_PREFIX = 'events:pages-searched';
/** The rows that tell whether there is anything to search for. */
export const PAGE_SEARCH_REFS = [AUTOMATIC_LIST, PAGES_IN_USE, WALK_REF];
/** Keeps the URL short enough, because Confluence takes a query only in a GET request. */
const CLAUSES_PER_SEARCH = 20;
/** Labeling or moving a page doesn't count as modifying it, so new pages are searched this long without an edit. */
const NEW_PAGE_MS = DAY_MS;
/** Slightly under a day, so that every 24th hourly job begins a round even if it comes a little early. */
const ROUND_MS = DAY_MS - HOUR_MS / 2;
const LIMIT = 50;

const inState = (states: readonly string[]): Jql =>
  join(
    'OR',
    states.map((each) => `batonPageState = ${each}`),
  );

/** Confluence reads an absolute time in the caller's time zone. */
const since = (field: 'created' | 'lastmodified', at: Instant, { ago }: SearchWindow) => `${field} >= now(${ago(at)})`;

/** Includes all states, because a page whose state is "rejected" can still be approved under another definition. */
const EDITED: Clause = {
  key: `${MARK_PREFIX}:edited`,
  forms: [(window) => join('AND', [inState(SEARCH_STATES), since('lastmodified', window.from, window)])],
};

/** Confluence doesn't record when a page was labeled or moved, or when it became visible, so these have no window. */
const LIVE: Clause = { key: `${MARK_PREFIX}:live`, forms: [() => inState(LIVE_STATES)] };

/** A copy is a new page that has inherited a state. One that was hidden while someone worked on it has a recent edit. */
const COPIED: Clause = {
  key: `${MARK_PREFIX}:copied`,
  call: 'page-comparison',
  forms: [
    (window) =>
      join('AND', [
        inState(SEARCH_STATES),
        join('OR', [since('created', window.from, window), since('lastmodified', window.from, window)]),
      ]),
  ],
};

/** Finds pages that meet the start condition. It skips pages older than the condition, which may always have met it. */
const toClause = (definition: Definition): Clause => ({
  key: `${MARK_PREFIX}:${definition.id}`,
  since: firstStartsSince(definition),
  definition,
  forms: [
    (window) =>
      join('AND', [
        join('OR', [since('lastmodified', window.from, window), since('created', window.from - NEW_PAGE_MS, window)]),
        since('created', firstStartsSince(definition) ?? window.from - DAY_MS, window),
        startCql(definition),
      ]),
  ],
});

/** Search results can be stale, so they only select the pages to read again. */
export function createMissedPageSearch(deps: Deps) {
  const { store, clock, confluence, definitions, copies, backlog } = deps;
  const unreturned = createUnreturnedPages(deps);

  async function fetchPages(filter: Jql, window: SearchWindow, { startsNothing = true } = {}) {
    const { createdFrom, cursor } = window;
    // To `join`, `true` means no restriction.
    const unreadFilter = createdFrom === undefined || since('created', createdFrom, window);
    const cql = `${join('AND', [unreadFilter, filter])} ORDER BY created ASC`;
    const found = await confluence.searchPages({ cql, limit: LIMIT, cursor });
    if (found === undefined) return undefined;
    const known = await loadFoundSubjects(
      deps,
      found.pages.map(({ id }) => ({ kind: 'page', id })),
    );
    const unreadIds = found.pages.map(({ id }) => id).filter((id) => !known.has(id));
    // Nothing shows that these pages are unchanged, or that no start is due.
    await backlog.addAll([...found.oddIds, ...unreadIds].map((id) => eventOf({ id }, { startsNothing })));
    const pages = found.pages.flatMap((page): readonly KnownPage[] => {
      const stored = known.get(page.id);
      return stored === undefined ? [] : [{ ...page, ...stored }];
    });
    return { pages, cursor: found.cursor, createdAt: found.pages.at(-1)?.createdAt };
  }

  async function readRecent(filter: Jql, automatic: readonly Definition[], window: SearchWindow) {
    const found = await fetchPages(filter, window, { startsNothing: automatic.length === 0 });
    const events = found?.pages.flatMap((page) => {
      const facts = pageFacts(page);
      const state = { subject: { kind: 'page' }, facts } as const;
      const history = { state, past: pageHistory(page, facts, undefined) };
      const context = { history, entry: page.entry, lookedAt: clock.now(), missedSince: 0 };
      if (automatic.some((definition) => mayBeDue(definition, context))) return [startEventOf(page)];
      return hasUnseenChange(page, clock.now()) ? [editEventOf(page)] : [];
    });
    await backlog.addAll(events ?? []);
    return found;
  }

  async function readLive(filter: Jql, _: unknown, window: SearchWindow): Promise<SearchPage | undefined> {
    const found = await fetchPages(filter, window);
    if (found === undefined) return undefined;
    const events = await inParallel(found.pages, async (page) =>
      hasUnseenChange(page, clock.now()) || (await mayHaveNewFiles(page)) ? [editEventOf(page)] : [],
    );
    await backlog.addAll(events.flat());
    await unreturned.noteReturned(found.pages.map(({ id }) => id));
    return { ...found, hasShrunk: await correctCopies(found.pages) };
  }

  async function readCopies(filter: Jql, _: unknown, window: SearchWindow): Promise<SearchPage | undefined> {
    const found = await fetchPages(filter, window);
    if (found === undefined) return undefined;
    await backlog.addAll(found.pages.filter((page) => hasUnseenChange(page, clock.now())).map(editEventOf));
    return { ...found, hasShrunk: await correctCopies(found.pages) };
  }

  /**
   * A result without a live approval of its own may be a copy. Returns whether any was, and so has left the results.
   */
  async function correctCopies(pages: readonly KnownPage[]): Promise<boolean> {
    const suspects = pages.filter(({ approvals }) => !LIVE_STATES.includes(toSearchProperty(approvals).state));
    const corrected = await inParallel(suspects, ({ id }) => copies.correctIfCopy({ kind: 'page', id }));
    return corrected.includes(true);
  }

  /** Compares an approved page's files, because an upload creates no version. A pending approval does that daily. */
  async function mayHaveNewFiles({ id, approvals }: KnownPage): Promise<boolean> {
    const contentsWithFiles = approvals
      .filter((each) => each.status === 'approved' && isWatching(each))
      .map(({ basis, changed }) => changed?.content ?? basis)
      .filter(({ files }) => files !== undefined);
    if (contentsWithFiles.length === 0) return false;
    const attachments = await unlessRefused(confluence.fetchPageAttachments('app', id));
    // The page was trashed or hidden since it was indexed, or its list of files is incomplete. A read records that.
    if (attachments === undefined) return true;
    return contentsWithFiles.some((each) => hasOtherFiles(each, attachments));
  }

  const searchOf = (readPage: typeof readRecent | typeof readLive, { isSlow = false } = {}) =>
    createClauseSearch(deps, { kind: 'page', perQuery: CLAUSES_PER_SEARCH, isSlow, readPage });

  /** Finds lost starts and edits. */
  async function searchRecent(rows: ReadonlyMap<string, unknown>, task?: SearchTask): Promise<void> {
    const automatic = await definitions.listAutomatic({ kind: 'page' }, rows);
    const starts = automatic.filter((each) => startCql(each) !== false).map(toClause);
    await searchOf(readRecent)([...(rows.has(PAGES_IN_USE.key) ? [EDITED] : []), ...starts], task);
  }

  /** Corrects new copies. They don't wait for the round, because they show an approval that they never had. */
  async function daily(): Promise<void> {
    const rows = await store.getMany([PAGES_IN_USE]);
    if (!rows.has(PAGES_IN_USE.key)) return;
    await notePagesInUse(store);
    // No search finds a published draft that has inherited only labels.
    await backlog.addAll((await copies.listUnread()).map((page) => eventOf(page, { startsNothing: true })));
    await searchOf(readCopies)([COPIED]);
  }

  return {
    /**
     * Also compares the next few approved and pending pages with their approvals. A round through all of them begins at
     * most once a day. `rows` must have been read with `PAGE_SEARCH_REFS`.
     */
    async hourly(rows: ReadonlyMap<string, unknown>): Promise<void> {
      await searchRecent(rows);
      if (!rows.has(PAGES_IN_USE.key)) return;
      const walk = await unreturned.loadWalk(rows);
      await searchOf(readLive, { isSlow: true })([{ ...LIVE, until: clock.now() - ROUND_MS }]);
      // The mark moves only when a round is complete, to the time at which it began.
      const lastRound = (await store.getMany([{ key: LIVE.key }])).get(LIVE.key);
      await unreturned.continueWalk(walk, Number(lastRound ?? 0));
    },

    daily,

    /** Reads the next results. Each search does nothing unless the task names one of its clauses. */
    async resume(task: SearchTask): Promise<void> {
      await searchOf(readCopies)([COPIED], task);
      await searchRecent(await store.getMany(PAGE_SEARCH_REFS), task);
    },
  };
}

const startEventOf = (page: FoundPage): KnownSubjectEvent => eventOf(page, { startsNothing: false });
const editEventOf = (page: FoundPage): KnownSubjectEvent => eventOf(page, { startsNothing: true });

/** Stands in for the lost event. `missedSince` is 0, because the change can be of any age. */
const eventOf = (
  { id, spaceKey, spaceId }: Pick<FoundPage, 'id'> & Partial<FoundPage>,
  { startsNothing }: { startsNothing: boolean },
): KnownSubjectEvent => ({
  type: 'subject-changed',
  subject: { kind: 'page', id },
  container: spaceKey,
  containerId: spaceId,
  missedSince: 0,
  startsNothing,
});

/** An edit that names no fields counts as a change of all. */
const ANY_EDIT = {};

const isWatching = (approval: Approval): boolean =>
  isConcernedBy(approval, ANY_EDIT) && approval.terms.changes.onChange !== 'ignore';

/** Whether the search result shows an edit, a move, or labels that an approval hasn't taken into account. */
function hasUnseenChange(page: KnownPage, at: Instant): boolean {
  const { title, version = 0, spaceKey: container, spaceId: containerId } = page;
  const conditions = { type: 'sync-conditions', facts: pageFacts(page), content: { parts: {} } } as const;
  const approvals = page.approvals.filter((approval) => isConcernedBy(approval, ANY_EDIT));
  return approvals.some((approval) => {
    // A search finds no archived or trashed pages, so this one has been restored.
    const wasArchived = approval.status === 'approved' && approval.notRenewed === 'page-archived';
    if (wasArchived || isSubjectGone(approval)) return true;
    if (title !== approval.subject.title) return true;
    if (isWatching(approval) && version !== lastComparedVersion(approval)) return true;
    if (!isInSpace(approval.subject, { kind: 'page', container, containerId })) return true;
    // A dry run: the command succeeds only if the page's facts, such as its labels, would change the approval.
    return syncConditions(approval, conditions, { at, sequence: 0 }).ok;
  });
}
