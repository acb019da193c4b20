import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inChunks, inParallel } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { FoundWorkItem } from '../../clients/atlassian/jira/routing';
import type { Quota } from '../../clients/atlassian/quota';
import { changedFields } from '../../site/subjects/core/changelog';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { toWorkItemState } from '../../site/subjects/reading/work-item';
import { workItemHistory } from '../../site/subjects/reading/work-item-history';
import { isConcernedBy } from '../core/content/concern';
import { type Jql, join, type Precision, startJql } from '../core/content/condition-jql';
import { factsReadAtStart } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import type { Definitions } from '../definition/definitions';
import type { ApprovalQueries } from '../store/store';
import { entryRef, parseEntry } from '../store/subject-index';
import { mayBeDue } from './automatic-start';
import type { EventBacklog } from './event-backlog';
import { searchIfSpaceIsBack } from './regained-spaces';
import { searchSinceLast } from './search-window';

type Deps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  quota: Pick<Quota, 'yieldIfLow'>;
  jira: Pick<Jira, 'searchWorkItems' | 'countProjects'>;
  definitions: Pick<Definitions, 'automaticFor'>;
  queries: Pick<ApprovalQueries, 'byIds' | 'hasAny'>;
  backlog: Pick<EventBacklog, 'addAll'>;
};

/** The work items that one definition may apply to, or those that have an approval. */
type Clause = Readonly<Record<Precision, Jql>> & { readonly definition?: string };
type Search = { readonly definitions: readonly Definition[]; readonly since: Instant };

const SEARCHED_KEY = 'events:searched';
/** Keeps a query short enough for Jira. */
const CLAUSES_PER_SEARCH = 50;
const PAGE = 100;
/** Limits the points that one run can spend after a bulk change. */
const MAX_RESULTS = 1_000;

const INVALID_QUERY = 'jira-400';
const WITH_APPROVAL = 'batonStates in (pending, approved)';

/**
 * Finds the changes to work items whose events were lost, and adds them to the backlog. Each result costs a REST point,
 * so the search asks only for recently edited work items that have an approval or meet a start condition.
 */
export function createMissedEventSearch({ store, clock, log, quota, jira, definitions, queries, backlog }: Deps) {
  return async function searchForMissedEvents(): Promise<void> {
    // Skipping isn't enough: the job runs at the same minute of each hour, when the quota may always be low.
    await quota.yieldIfLow();
    const automatic = await definitions.automaticFor({ kind: 'work-item' });
    const withApproval = (await queries.hasAny()) ? [{ strict: WITH_APPROVAL, lenient: WITH_APPROVAL }] : [];
    const clauses = [...withApproval, ...automatic.map(toClause).filter(({ strict }) => strict !== false)];
    if (clauses.length === 0) return;

    await searchSinceLast({ store, clock }, SEARCHED_KEY, automatic, (since) =>
      inParallel(1, inChunks(CLAUSES_PER_SEARCH, clauses), (some) =>
        searchAll(some, { definitions: automatic, since }),
      ),
    );
    if (withApproval.length === 0) return;
    await searchIfSpaceIsBack({ store, clock, jira }, (since) => searchAll(withApproval, { definitions: [], since }));
  };

  /** Splits a search that Jira refuses, so that one faulty definition doesn't stop the search for the others. */
  async function searchAll(clauses: readonly Clause[], search: Search): Promise<void> {
    if (await isAccepted(clauses, 'strict', search)) return;
    if (clauses.length > 1) {
      await inParallel(1, inChunks(Math.ceil(clauses.length / 2), clauses), (half) => searchAll(half, search));
    } else if (!(await isAccepted(clauses, 'lenient', search))) {
      log.warn('missed-events-not-searched', { definition: clauses[0]?.definition, code: INVALID_QUERY });
    }
  }

  async function isAccepted(clauses: readonly Clause[], precision: Precision, search: Search): Promise<boolean> {
    const wanted = clauses.map((each) => each[precision]);
    try {
      await searchPages(join('OR', wanted), search);
      return true;
    } catch (error) {
      if (error instanceof PermanentError && error.code === INVALID_QUERY) return false;
      throw error;
    }
  }

  async function searchPages(wanted: Jql, search: Search): Promise<void> {
    const minutes = Math.ceil((clock.now() - search.since) / MINUTE_MS);
    const jql = `${join('AND', [`updated >= "-${minutes}m"`, wanted])} ORDER BY created DESC`;
    const read = search.definitions.flatMap(factsReadAtStart);
    const fields = [...new Set(['created', 'creator', 'project', ...read.flatMap((fact) => fieldOf(fact) ?? [])])];
    let cursor: string | undefined;
    for (let found = 0; found < MAX_RESULTS; found += PAGE) {
      const page = await jira.searchWorkItems({ jql, fields, changelog: true, limit: PAGE, cursor });
      await backlog.addAll(await eventsFor(page.items, search));
      cursor = page.cursor;
      if (cursor === undefined) return;
      await quota.yieldIfLow(MAX_RESULTS);
    }
    log.warn('missed-events-not-searched', { code: 'too-many-results' });
  }

  /** Search results can be stale, so they only select the work items to read again. */
  async function eventsFor(items: readonly FoundWorkItem[], search: Search): Promise<readonly KnownSubjectEvent[]> {
    const { since: missedSince } = search;
    const refOf = ({ id }: FoundWorkItem) => entryRef({ kind: 'work-item', id });
    const rows = await store.getMany(items.map(refOf));
    const entryOf = (item: FoundWorkItem) => parseEntry(rows.get(refOf(item).key));
    const stored = await queries.byIds(items.flatMap((item) => entryOf(item).approvals));

    return items.flatMap((item): readonly KnownSubjectEvent[] => {
      const { history = { isComplete: false, changes: [] } } = item;
      const state = toWorkItemState(item, '');
      const story = { state, past: workItemHistory({ ...item, history }, state.facts), owners: [] };
      const about = { story, entry: entryOf(item), lookedAt: clock.now(), missedSince };
      const isDue = search.definitions.some((definition) => mayBeDue(definition, about));
      const isEdited = stored.some(
        ({ state: approval }) =>
          approval.subject.id === item.id &&
          history.changes.some(
            ({ at, items: entries }) =>
              at >= Math.max(missedSince, approval.startedAt) &&
              isConcernedBy(approval, { fields: changedFields(entries.map(({ logged }) => logged)) }),
          ),
      );
      const { kind, id, container, containerId } = state.subject;
      return isDue || isEdited
        ? [{ type: 'subject-changed', subject: { kind, id }, container, containerId, missedSince }]
        : [];
    });
  }
}

const toClause = (definition: Definition): Clause => ({
  definition: definition.id,
  strict: startJql(definition, 'strict'),
  lenient: startJql(definition, 'lenient'),
});
