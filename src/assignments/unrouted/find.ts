import { isTimeUp } from '../../base/runtime/time-left';
import { PermanentError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { FoundWorkItems, WorkItemSearch } from '../../clients/atlassian/jira/routing';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { withApprovals } from '../../site/subjects/core/approval-fact';
import { assignmentId, queueRankOf } from '../core/assignment';
import { approvalsTestedBy, compileMatcher, compileTable, type Match } from '../core/choose/match';
import { applySwitches, positionOf } from '../core/switches';
import { unroutedState } from '../core/unrouted';
import { fieldsFor, toItemFacts, toReportedItem } from '../events/item';
import type { RoutedSpace, RoutingRule } from '../schema/table-schema';
import type { SettingsDeps } from '../settings/deps';
import type { AssignmentQueries } from '../store/store';

export type FindDeps = Pick<SettingsDeps, 'clock' | 'jira' | 'tables' | 'pools' | 'approvalFacts'> & {
  queries: Pick<AssignmentQueries, 'loadMany'>;
};

export type UnroutedWorkItem = {
  readonly workItem: WorkItem;
  /** A rule would route it, a person has removed its assignee or ended its search, or no matching rule is turned on. */
  readonly reason: 'routable' | 'released' | 'withoutRule';
  /** Omitted if no rule matches, or if the rule says "not yet". */
  readonly match?: Match;
  /** The work item's position in the router's queue, lowest first. */
  readonly place: number;
};

type UnroutedQuery = {
  /** Excludes work that the rules route to other pools. */
  readonly pool?: string;
  /** Excludes all work items but those with these IDs. */
  readonly only?: readonly string[];
  /** The limit of each search. Every result costs a REST point. */
  readonly limit: number;
  /** For a count in the background, where there is no viewer. */
  readonly isForApp?: boolean;
};

/**
 * `batonWork` is the state in Baton's property on the work item. These are separate searches, so that a long line of
 * waiting work can't hide the work that Baton has never routed.
 */
const SEARCHES = ['batonWork is EMPTY', 'batonWork = unassigned'];

/** Finds open, unassigned work that Baton isn't routing. Includes only what the viewer can open. */
export async function findUnrouted(
  deps: FindDeps,
  space: RoutedSpace,
  { pool, only, limit, isForApp }: UnroutedQuery,
): Promise<{ readonly found: readonly UnroutedWorkItem[]; readonly isCut: boolean }> {
  const [published, pools] = await Promise.all([deps.tables.loadRules(space), deps.pools.list()]);
  const rules = applySwitches(published, { space: positionOf(space), pools });
  const matchingIndexesOf = compileMatcher(rules);
  const matchOf = compileTable(rules, space);
  const testedApprovals = approvalsTestedBy(rules);

  const fields = fieldsFor(space, rules);
  const page = { fields, limit, as: isForApp ? undefined : ('asUser' as const) };
  const pages = await Promise.all(SEARCHES.map((clause) => search(deps, space, clause, page)));
  const results = [...new Map(pages.flatMap(({ items }) => items.map((item) => [item.id, item]))).values()];
  const workItems = results.filter(({ id }) => only === undefined || only.includes(id));
  const stored = await deps.queries.loadMany(workItems.map(({ id }) => assignmentId(id)));
  const assignmentsByItem = new Map(stored.map(({ state }) => [state.item.id, state]));

  /** Returns nothing for work that Baton is already handling, that is closed, or that belongs to another pool. */
  async function classify(workItem: WorkItem): Promise<readonly UnroutedWorkItem[]> {
    const state = unroutedState(assignmentsByItem.get(workItem.id));
    const reported = toReportedItem(workItem, space);
    if (state === undefined || reported.progress === 'closed') return [];
    const item = toItemFacts(workItem);
    const approvals = testedApprovals.length === 0 ? [] : await deps.approvalFacts.on(workItem.id, testedApprovals);
    const facts = withApprovals(item.facts, approvals);
    const matchingRules = matchingIndexesOf(facts).flatMap((index) => rules[index] ?? []);
    // A "not yet" rule has no pool, so the work counts for the pool of the next rule that matches.
    const targetPool = matchingRules.find((rule) => rule.pool !== undefined)?.pool;
    const isForOtherPool = pool !== undefined && targetPool !== undefined && targetPool !== pool;
    if (isForOtherPool) return [];
    const match = matchOf({ ...item, facts });
    return [
      { workItem, match, reason: reasonOf(state, matchingRules[0]), place: queueRankOf(reported, match?.demand) },
    ];
  }

  // Approvals take calls for each work item, so the less urgent ones are left out if the time is up.
  const classified = await inParallelUpTo(MANY_AT_ONCE, workItems, async (workItem) =>
    testedApprovals.length > 0 && isTimeUp(deps.clock) ? undefined : classify(workItem),
  );

  return {
    found: classified
      .flatMap((each) => each ?? [])
      .sort((a, b) => a.place - b.place || Number(a.workItem.id) - Number(b.workItem.id)),
    isCut: classified.includes(undefined) || pages.some(({ cursor }) => cursor !== undefined),
  };
}

function reasonOf(state: ReturnType<typeof unroutedState>, rule: RoutingRule | undefined): UnroutedWorkItem['reason'] {
  if (state === 'released') return 'released';
  return state === 'paused' || rule === undefined || rule.mode === 'shadow' ? 'withoutRule' : 'routable';
}

/** Jira rejects the query if the viewer can't browse the space. */
async function search(
  { jira }: FindDeps,
  { id }: RoutedSpace,
  clause: string,
  page: Pick<WorkItemSearch, 'fields' | 'limit' | 'as'>,
): Promise<FoundWorkItems> {
  const jql = `project = ${id} AND assignee is EMPTY AND statusCategory != Done AND ${clause} ORDER BY priority DESC, created ASC`;
  try {
    return await jira.searchWorkItems({ ...page, jql });
  } catch (error) {
    if (error instanceof PermanentError && error.code === 'jira-400') return { items: [] };
    throw error;
  }
}
