import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inChunks, inParallel } from '../../base/shared/parallel';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { FoundPage } from '../../clients/atlassian/confluence/search';
import type { Quota } from '../../clients/atlassian/quota';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { pageFacts, pageHistory } from '../../site/subjects/reading/confluence-page';
import { join, startCql } from '../core/content/condition-jql';
import type { Definition } from '../core/definition';
import type { Definitions } from '../definition/definitions';
import { entryRef, parseEntry } from '../store/subject-index';
import { mayBeDue } from './automatic-start';
import type { EventBacklog } from './event-backlog';
import { searchSinceLast } from './search-window';

type Deps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  quota: Pick<Quota, 'yieldIfLow'>;
  confluence: Pick<Confluence, 'searchPages'>;
  definitions: Pick<Definitions, 'automaticFor'>;
  backlog: Pick<EventBacklog, 'addAll'>;
};

const SEARCHED_KEY = 'events:pages-searched';
/** Keeps the URL short enough, because Confluence takes a query only in a GET request. */
const DEFINITIONS_PER_SEARCH = 20;
/** Labeling or moving a page doesn't count as modifying it, so new pages are searched this long without an edit. */
const NEW_PAGE_MS = DAY_MS;
const LIMIT = 50;
/** Limits the points that one search can spend after an import. */
const MAX_RESULTS = 500;

/**
 * Finds the pages whose automatic start was lost, and adds them to the backlog. Confluence doesn't record when a page was
 * labeled or moved, so only a page that is newer than the definition is known to have met its condition since.
 */
export function createMissedPageSearch({ store, clock, log, quota, confluence, definitions, backlog }: Deps) {
  return async function searchForMissedStarts(rows?: ReadonlyMap<string, unknown>): Promise<void> {
    const automatic = (await definitions.automaticFor({ kind: 'page' }, rows)).filter(
      (each) => startCql(each) !== false,
    );
    if (automatic.length === 0) return;
    await quota.yieldIfLow();
    await searchSinceLast({ store, clock }, SEARCHED_KEY, automatic, (since) =>
      inParallel(1, inChunks(DEFINITIONS_PER_SEARCH, automatic), (some) => searchOrSplit(some, since)),
    );
  };

  /** Splits a query that Confluence refuses, so that one faulty definition doesn't stop the search for the others. */
  async function searchOrSplit(wanted: readonly Definition[], since: Instant): Promise<void> {
    const error = await search(wanted, since).catch((thrown: unknown) => {
      if (thrown instanceof PermanentError) return thrown;
      throw thrown;
    });
    if (error === undefined) return;
    const isInvalid = error.code === 'confluence-400';
    if (isInvalid && wanted.length > 1) {
      await inParallel(1, inChunks(Math.ceil(wanted.length / 2), wanted), (half) => searchOrSplit(half, since));
    } else {
      const definition = isInvalid ? wanted[0]?.id : undefined;
      log.warn('missed-events-not-searched', { definition, ...describeError(error) });
    }
  }

  async function search(wanted: readonly Definition[], since: Instant): Promise<void> {
    const now = clock.now();
    // Confluence reads an absolute time in the caller's time zone.
    const from = (field: string, at: Instant) => `${field} >= now("-${Math.ceil((now - at) / MINUTE_MS)}m")`;
    const isRecent = join('OR', [from('lastmodified', since), from('created', since - NEW_PAGE_MS)]);
    const clauses = wanted.map((each) =>
      join('AND', [from('created', each.startsSince ?? now - DAY_MS), startCql(each)]),
    );
    const cql = `${join('AND', [isRecent, join('OR', clauses)])} ORDER BY created DESC`;
    let cursor: string | undefined;
    for (let asked = 0; asked < MAX_RESULTS; asked += LIMIT) {
      const found = await confluence.searchPages({ cql, limit: LIMIT, cursor });
      await backlog.addAll(await eventsFor(found.pages, wanted));
      cursor = found.cursor;
      if (cursor === undefined) return;
      await quota.yieldIfLow(MAX_RESULTS);
    }
    log.warn('missed-events-not-searched', { code: 'too-many-results' });
  }

  /** Search results can be stale, so they only select the pages to read again. */
  async function eventsFor(pages: readonly FoundPage[], wanted: readonly Definition[]): Promise<KnownSubjectEvent[]> {
    if (pages.length === 0) return [];
    const rows = await store.getMany(pages.map(({ id }) => entryRef({ kind: 'page', id })));
    return pages.flatMap((page): KnownSubjectEvent[] => {
      const subject = { kind: 'page', id: page.id } as const;
      const facts = pageFacts(page);
      const story = { state: { subject, facts }, past: pageHistory(page, facts, undefined) };
      // The lost change can be of any age.
      const missedSince = 0;
      const about = { story, entry: parseEntry(rows.get(entryRef(subject).key)), lookedAt: clock.now(), missedSince };
      const isDue = wanted.some((definition) => mayBeDue(definition, about));
      return isDue
        ? [{ type: 'subject-changed', subject, container: page.spaceKey, containerId: page.spaceId, missedSince }]
        : [];
    });
  }
}
