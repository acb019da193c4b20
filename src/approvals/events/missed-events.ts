import type { Instant } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { FoundWorkItem } from '../../clients/atlassian/jira/routing';
import { changedFields } from '../../site/subjects/core/changelog';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { OVERLAP_MS, type SearchPage, type SearchWindow } from '../../site/subjects/events/lost-event-search';
import { toWorkItemState } from '../../site/subjects/reading/work-item';
import { workItemHistory } from '../../site/subjects/reading/work-item-history';
import { isConcernedBy } from '../core/content/concern';
import { type Jql, join, startJql } from '../core/content/condition-jql';
import { factsReadAtStart, firstStartsSince, withEachStart } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import type { Definitions } from '../definition/definitions';
import { LIVE_STATES } from '../notify/subject/state-property';
import type { ApprovalQueries } from '../store/store';
import { mayBeDue } from './automatic-start';
import type { EventBacklog } from './event-backlog';
import { loadFoundSubjects } from './found-subjects';
import { detectRegainedSpaces, loadRegainedSearch } from './regained-spaces';
import { type Clause, createClauseSearch, type SearchDeps, type SearchTask } from './search-clauses';

type Deps = SearchDeps & {
  jira: Pick<Jira, 'searchWorkItems' | 'countProjects'>;
  definitions: Pick<Definitions, 'listAutomatic'>;
  queries: Pick<ApprovalQueries, 'loadMany' | 'hasAny'>;
  backlog: Pick<EventBacklog, 'addAll'>;
};

/** Begins the key of each clause's mark. */
const MARK_PREFIX = 'events:searched';
/** Keeps a query short enough for Jira. */
const CLAUSES_PER_SEARCH = 50;
const PAGE = 100;

const WITH_APPROVAL = [() => `batonStates in (${LIVE_STATES.join(', ')})`];

/**
 * Finds the changes to work items whose events were lost, and adds them to the backlog. Each result costs a REST point,
 * so the search asks only for recently edited work items that have an approval or meet a start condition.
 */
export function createMissedEventSearch(deps: Deps) {
  const { clock, jira, definitions, queries, backlog } = deps;
  const search = createClauseSearch(deps, {
    kind: 'work-item',
    perQuery: CLAUSES_PER_SEARCH,
    pagePoints: PAGE,
    readPage,
  });

  /** The hourly job passes no `task`. A task continues a search that has more pages. */
  return async function searchForMissedEvents(task?: SearchTask): Promise<void> {
    const automatic = await definitions.listAutomatic({ kind: 'work-item' });
    const hasApprovals = await queries.hasAny();
    const approvalClauses = hasApprovals ? [{ key: `${MARK_PREFIX}:approvals`, forms: WITH_APPROVAL }] : [];
    const canMatch = (definition: Definition) => startJql(definition, 'strict') !== false;
    const clauses = [...approvalClauses, ...automatic.filter(canMatch).map(toClause)];
    if (clauses.length === 0) return;

    await search(clauses, task);
    if (!hasApprovals) return;
    // A space that was hidden from Baton sent no events, so the time of its absence is searched too.
    const regained = await (task === undefined ? detectRegainedSpaces(deps) : loadRegainedSearch(deps));
    if (regained !== undefined) await search([{ ...regained, forms: WITH_APPROVAL }], task);
  };

  async function readPage(filter: Jql, automatic: readonly Definition[], window: SearchWindow): Promise<SearchPage> {
    const { from, createdFrom, ago } = window;
    // To `join`, `true` means no restriction. JQL reads a number without quotes as milliseconds since 1970.
    const unreadFilter = createdFrom === undefined || `created >= ${createdFrom}`;
    const jql = `${join('AND', [`updated >= ${ago(from)}`, unreadFilter, filter])} ORDER BY created ASC`;
    const testedFacts = automatic.flatMap(withEachStart).flatMap(factsReadAtStart);
    const fields = [
      ...new Set(['created', 'creator', 'project', ...testedFacts.flatMap((fact) => fieldOf(fact) ?? [])]),
    ];
    const { items, cursor } = await jira.searchWorkItems({
      jql,
      fields,
      changelog: true,
      limit: PAGE,
      cursor: window.cursor,
    });
    await backlog.addAll(await findMissedEvents(items, automatic, from - OVERLAP_MS));
    const last = items.at(-1);
    return { cursor, createdAt: last && Date.parse(String(last.fields.created)) };
  }

  /** Search results can be stale, so they only select the work items to read again. */
  async function findMissedEvents(
    items: readonly FoundWorkItem[],
    automatic: readonly Definition[],
    missedSince: Instant,
  ): Promise<readonly KnownSubjectEvent[]> {
    const known = await loadFoundSubjects(
      deps,
      items.map(({ id }) => ({ kind: 'work-item', id })),
    );

    return items.flatMap((item): readonly KnownSubjectEvent[] => {
      const changelog = item.history ?? { isComplete: false, changes: [] };
      const state = toWorkItemState(item, '');
      const { kind, id, container, containerId } = state.subject;
      const event = { type: 'subject-changed', subject: { kind, id }, container, containerId, missedSince } as const;
      const stored = known.get(item.id);
      // The event waits in the backlog until Baton can read the work item's rows.
      if (stored === undefined) return [event];

      const { entry, approvals } = stored;
      const history = { state, past: workItemHistory({ ...item, history: changelog }, state.facts), owners: [] };
      const context = { history, entry, lookedAt: clock.now(), missedSince };
      const isDue = automatic.some((definition) => mayBeDue(definition, context));
      const wasEditedSinceStart = (approval: Approval): boolean =>
        changelog.changes.some((change) => {
          const isRecent = change.at >= Math.max(missedSince, approval.startedAt);
          return (
            isRecent && isConcernedBy(approval, { fields: changedFields(change.items.map(({ logged }) => logged)) })
          );
        });
      const isEdited = changelog.hasGaps ? approvals.length > 0 : approvals.some(wasEditedSinceStart);
      return isDue || isEdited ? [event] : [];
    });
  }
}

/** Finds the work items that meet the start condition. The lenient form is tried if Jira refuses the strict one. */
const toClause = (definition: Definition): Clause => ({
  key: `${MARK_PREFIX}:${definition.id}`,
  since: firstStartsSince(definition),
  definition,
  forms: [() => startJql(definition, 'strict'), () => startJql(definition, 'lenient')],
});
