import type { Instant } from '../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { FoundPage } from '../../clients/atlassian/confluence/search';
import { hasOtherFiles } from '../../site/subjects/content/fingerprint';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { isInSpace } from '../../site/subjects/core/spaces';
import type { SearchPage, SearchWindow } from '../../site/subjects/events/lost-event-search';
import { pageFacts, pageHistory } from '../../site/subjects/reading/confluence-page';
import { awaitsUnarchiving, lastComparedVersion } from '../core/approval';
import { syncConditions } from '../core/commands/sync-conditions';
import { isConcernedBy } from '../core/content/concern';
import { type Jql, join, startCql } from '../core/content/condition-jql';
import { firstStartsSince } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import type { Definitions } from '../definition/definitions';
import { AUTOMATIC_LIST } from '../definition/scope-lists';
import { notePagesInUse, PAGES_IN_USE, type PageProperties } from '../notify/subject/page-properties';
import { toSearchProperty } from '../notify/subject/state-property';
import type { ApprovalQueries } from '../store/store';
import { entryRef, parseEntry, type SubjectEntry } from '../store/subject-index';
import { mayBeDue } from './automatic-start';
import type { EventBacklog } from './event-backlog';
import { type Clause, createClauseSearch, type SearchDeps, type SearchTask } from './search-clauses';

type Deps = SearchDeps & {
  confluence: Pick<Confluence, 'searchPages' | 'fetchPageAttachments'>;
  definitions: Pick<Definitions, 'listAutomatic'>;
  queries: Pick<ApprovalQueries, 'loadMany'>;
  pageProperties: Pick<PageProperties, 'correctIfCopy'>;
  backlog: Pick<EventBacklog, 'addAll'>;
};

type KnownPage = FoundPage & { readonly entry: SubjectEntry; readonly approvals: readonly Approval[] };

/** Earlier versions kept one mark for all definitions. */
const SHARED_MARK = { key: 'events:pages-searched' } as const;
/** Earlier versions looked for copies and compared all pages in one daily search. */
const COMBINED_MARK = { key: `${SHARED_MARK.key}:compared` } as const;
/** The rows that tell whether there is anything to search for. */
export const PAGE_SEARCH_REFS = [AUTOMATIC_LIST, PAGES_IN_USE, SHARED_MARK];
/** Keeps the URL short enough, because Confluence takes a query only in a GET request. */
const CLAUSES_PER_SEARCH = 20;
/** Labeling or moving a page doesn't count as modifying it, so new pages are searched this long without an edit. */
const NEW_PAGE_MS = DAY_MS;
/** Slightly under a day, so that every 24th hourly job begins a round even if it comes a little early. */
const ROUND_MS = DAY_MS - HOUR_MS / 2;
const LIMIT = 50;
const MAX_CONCURRENT = 4;

const LIVE_STATES = ['approved', 'pending'];
const ALL_STATES = [...LIVE_STATES, 'outdated', 'lapsed', 'rejected', 'expired', 'cancelled'];
const inState = (states: readonly string[]): Jql =>
  join(
    'OR',
    states.map((each) => `batonPageState = ${each}`),
  );

/** Confluence reads an absolute time in the caller's time zone. */
const since = (field: 'created' | 'lastmodified', at: Instant, { ago }: SearchWindow) => `${field} >= now(${ago(at)})`;

/** Any state can have a series that holds. */
const EDITED: Clause = {
  key: `${SHARED_MARK.key}:edited`,
  forms: [(window) => join('AND', [inState(ALL_STATES), since('lastmodified', window.from, window)])],
};

/** Confluence doesn't record when a page was labeled or moved, or when it became visible, so these have no window. */
const LIVE: Clause = { key: `${SHARED_MARK.key}:live`, forms: [() => inState(LIVE_STATES)] };

/** A copy is a new page that has inherited a state. One that was hidden while someone worked on it has a recent edit. */
const COPIED: Clause = {
  key: `${SHARED_MARK.key}:copied`,
  call: 'page-comparison',
  forms: [
    (window) =>
      join('AND', [
        inState(ALL_STATES),
        join('OR', [since('created', window.from, window), since('lastmodified', window.from, window)]),
      ]),
  ],
};

/** Only a page that is newer than the definition is known to have come to meet its condition since. */
const toClause = (definition: Definition, firstFrom?: Instant): Clause => ({
  key: `${SHARED_MARK.key}:${definition.id}`,
  since: firstStartsSince(definition),
  firstFrom,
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

/**
 * Finds the pages whose events were lost, and adds them to the backlog. Search results can be stale, so they only select
 * the pages to read again.
 */
export function createMissedPageSearch(deps: Deps) {
  const { store, clock, confluence, definitions, queries, pageProperties, backlog } = deps;

  async function find(wanted: Jql, window: SearchWindow) {
    const { createdFrom, cursor } = window;
    const isUnread = createdFrom === undefined || since('created', createdFrom, window);
    const cql = `${join('AND', [isUnread, wanted])} ORDER BY created ASC`;
    const found = await confluence.searchPages({ cql, limit: LIMIT, cursor });
    if (found === undefined) return undefined;
    const refOf = ({ id }: FoundPage) => entryRef({ kind: 'page', id });
    const rows = await store.getMany(found.pages.map(refOf));
    const stored = await queries.loadMany([...rows.values()].flatMap((each) => parseEntry(each).approvals));
    const pages = found.pages.map((page) => ({
      ...page,
      entry: parseEntry(rows.get(refOf(page).key)),
      approvals: stored.map(({ state }) => state).filter(({ subject }) => subject.id === page.id),
    }));
    return { pages, cursor: found.cursor, createdAt: pages.at(-1)?.createdAt };
  }

  async function readRecent(wanted: Jql, automatic: readonly Definition[], window: SearchWindow) {
    const found = await find(wanted, window);
    const events = found?.pages.flatMap((page) => {
      const facts = pageFacts(page);
      const state = { subject: { kind: 'page' }, facts } as const;
      const history = { state, past: pageHistory(page, facts, undefined) };
      const about = { history, entry: page.entry, lookedAt: clock.now(), missedSince: 0 };
      if (automatic.some((each) => mayBeDue(each, about))) return [eventOf(page, false)];
      return isBehind(page, clock.now()) ? [eventOf(page, true)] : [];
    });
    await backlog.addAll(events ?? []);
    return found;
  }

  async function readLive(wanted: Jql, _: unknown, window: SearchWindow): Promise<SearchPage | undefined> {
    const found = await find(wanted, window);
    if (found === undefined) return undefined;
    const events = await inParallel(MAX_CONCURRENT, found.pages, async (page) =>
      isBehind(page, clock.now()) || (await hasNewFiles(page)) ? [eventOf(page, true)] : [],
    );
    await backlog.addAll(events.flat());
    return { ...found, hasShrunk: await correctCopies(found.pages) };
  }

  async function readNew(wanted: Jql, _: unknown, window: SearchWindow): Promise<SearchPage | undefined> {
    const found = await find(wanted, window);
    if (found === undefined) return undefined;
    await backlog.addAll(found.pages.filter((page) => isBehind(page, clock.now())).map((page) => eventOf(page, true)));
    return { ...found, hasShrunk: await correctCopies(found.pages) };
  }

  /** Returns whether any of the pages was a copy. */
  async function correctCopies(pages: readonly KnownPage[]): Promise<boolean> {
    const unfounded = pages.filter(({ approvals }) => !LIVE_STATES.includes(toSearchProperty(approvals).state));
    const corrected = await inParallel(MAX_CONCURRENT, unfounded, ({ id }) =>
      pageProperties.correctIfCopy({ kind: 'page', id }),
    );
    return corrected.includes(true);
  }

  /** An upload creates no version of the page. An open approval reads its page daily anyway. */
  async function hasNewFiles({ id, approvals }: KnownPage): Promise<boolean> {
    const embedding = approvals
      .filter((each) => each.status === 'approved' && isWatching(each))
      .map(({ basis, changed }) => changed?.content ?? basis)
      .filter(({ files }) => files !== undefined);
    if (embedding.length === 0) return false;
    const attachments = await confluence.fetchPageAttachments('app', id).catch((error: unknown) => {
      // The page may have been trashed or hidden since it was indexed.
      if (!(error instanceof PermanentError)) throw error;
    });
    return attachments !== undefined && embedding.some((each) => hasOtherFiles(each, attachments));
  }

  const searchOf = (readPage: typeof readRecent | typeof readLive, { isSlow = false } = {}) =>
    createClauseSearch(deps, { kind: 'page', perQuery: CLAUSES_PER_SEARCH, isSlow, readPage });

  /** Finds lost starts and edits. */
  async function searchRecent(rows: ReadonlyMap<string, unknown>, task?: SearchTask): Promise<void> {
    const automatic = await definitions.listAutomatic({ kind: 'page' }, rows);
    const mark = rows.get(SHARED_MARK.key);
    const starts = automatic
      .filter((each) => startCql(each) !== false)
      .map((each) => toClause(each, typeof mark === 'number' ? mark : undefined));
    await searchOf(readRecent)([...(rows.has(PAGES_IN_USE.key) ? [EDITED] : []), ...starts], task);
  }

  /** Corrects new copies. They don't wait for the round, because they show an approval that they never had. */
  async function daily(): Promise<void> {
    const rows = await store.getMany([PAGES_IN_USE, COMBINED_MARK]);
    if (!rows.has(PAGES_IN_USE.key)) return;
    await notePagesInUse(store);
    const mark = rows.get(COMBINED_MARK.key);
    await searchOf(readNew)([{ ...COPIED, firstFrom: typeof mark === 'number' ? mark : undefined }]);
  }

  return {
    /**
     * Also compares the next few approved and pending pages with their approvals. A round through all of them begins at
     * most once a day. `rows` must have been read with `PAGE_SEARCH_REFS`.
     */
    async hourly(rows: ReadonlyMap<string, unknown>): Promise<void> {
      await searchRecent(rows);
      if (rows.has(PAGES_IN_USE.key))
        await searchOf(readLive, { isSlow: true })([{ ...LIVE, until: clock.now() - ROUND_MS }]);
    },

    daily,

    async resume(task: SearchTask): Promise<void> {
      if (task.keys.includes(COMBINED_MARK.key)) return daily();
      await searchOf(readNew)([COPIED], task);
      await searchRecent(await store.getMany(PAGE_SEARCH_REFS), task);
    },
  };
}

/** The lost change can be of any age. */
const eventOf = ({ id, spaceKey, spaceId }: FoundPage, startsNothing: boolean): KnownSubjectEvent => ({
  type: 'subject-changed',
  subject: { kind: 'page', id },
  container: spaceKey,
  containerId: spaceId,
  missedSince: 0,
  startsNothing,
});

const isWatching = (approval: Approval): boolean =>
  isConcernedBy(approval, {}) && approval.terms.changes.onChange !== 'ignore';

/** Whether the search result shows an edit, a move, or labels that an approval hasn't taken into account. */
function isBehind(page: KnownPage, at: Instant): boolean {
  const { title, version = 0, spaceKey: container, spaceId: containerId } = page;
  const conditions = { type: 'sync-conditions', facts: pageFacts(page), content: { parts: {} } } as const;
  return page.approvals
    .filter((each) => isConcernedBy(each, {}))
    .some(
      (each) =>
        // A search finds no archived pages.
        awaitsUnarchiving(each) ||
        title !== each.subject.title ||
        (isWatching(each) && version !== lastComparedVersion(each)) ||
        !isInSpace(each.subject, { kind: 'page', container, containerId }) ||
        syncConditions(each, conditions, { at, sequence: 0 }).ok,
    );
}
