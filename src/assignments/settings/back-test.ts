import { isAboutToEnd, isTimeUp } from '../../base/runtime/time-left';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { type AccountId, type Instant, toAccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { FoundWorkItem, Project } from '../../clients/atlassian/jira/routing';
import { type Absence, KEEP_ENDED_MS } from '../../site/people/core/absence';
import { withApprovals } from '../../site/subjects/core/approval-fact';
import { idOf } from '../../site/subjects/reading/field-value';
import { workItemHistory } from '../../site/subjects/reading/work-item-history';
import { type PastItem, poolsIn, replay } from '../core/back-test';
import { approvalsTestedBy, compileMatcher, compileTable, type ItemFacts } from '../core/choose/match';
import type { RoutingObstacle } from '../core/codes';
import type { Rota } from '../core/on-call/rotation';
import { buildPreviewTeams, type StoredFacts } from '../definition/teams';
import { fieldsFor, toItemFacts, toReportedItem } from '../events/item';
import type { Pool } from '../schema/pool-schema';
import type { RoutedSpace, RoutingRule, TableDraft } from '../schema/table-schema';
import type { BackTestItem, BackTestView } from './contract';
import type { SettingsDeps } from './deps';

const MAX_TESTED = 200;
const WEEK_MS = 7 * 86_400_000;

const TOO_SLOW = refused('The test took too long. Try again, or turn off some rules in the draft.');
const OBSTACLES: Partial<Record<RoutingObstacle, string>> = {
  unavailable: 'Everyone is busy or not available for a week',
  'lacks-skill': 'Nobody has the required skills',
  'not-assignable': 'Nobody can be assigned in this space',
};

type Space = Pick<RoutedSpace, 'id' | 'key' | 'siteUrl' | 'statusMap'>;
type Table = {
  readonly rules: readonly RoutingRule[];
  /** Returns the indexes of the rules that match, in order. */
  readonly matches: ReturnType<typeof compileMatcher>;
  /** Returns the match that the router would act on, if there is one. */
  readonly matchOf: ReturnType<typeof compileTable>;
};
/** `isHeld` means that a rule says "not yet" to the work item, so that no one would get it. */
type TestedItem = PastItem & { readonly shown: BackTestItem; readonly isHeld: boolean };

/** Simulates how the draft rules would route the latest work items of a space. */
export async function runBackTest(
  deps: SettingsDeps,
  project: Project,
  { rules, statusMap }: TableDraft,
  viewer: AccountId,
): Promise<Answer<BackTestView>> {
  const { clock } = deps;
  const [space, found] = await Promise.all([
    deps.tables.fetchSpaceFacts(project),
    fetchLatestItems(deps, project, rules),
  ]);
  if (found === undefined)
    return refused(`To test rules, you need the “Browse projects” permission in ${project.key}.`);
  const table = { rules, matches: compileMatcher(rules), matchOf: compileTable(rules, space) };
  const tested = approvalsTestedBy(rules);
  const matched = await inParallelUpTo(MANY_AT_ONCE, found, async (item) => {
    // Approvals take calls for each work item, so the older ones are left out if the time is up.
    if (tested.length > 0 && isTimeUp(clock)) return [];
    const approvals = tested.length === 0 ? [] : await deps.approvalFacts.on(item.id, tested);
    return [matchAtRoutingTime(item, approvals, { ...space, statusMap }, table)];
  });
  const items = matched.flat();
  if (items.length === 0 && found.length > 0) return TOO_SLOW;
  const usedPools = [...new Set(items.flatMap(({ match }) => (match ? poolsIn(match) : [])))];
  const now = clock.now();
  const shiftMs = shiftToWeekBefore(items, now);
  const stored = await inParallelUpTo(MANY_AT_ONCE, await deps.pools.loadMany(usedPools), (pool) =>
    loadTestFacts(deps, pool, viewer, shiftMs),
  );
  const { teams, isIncomplete } = await buildPreviewTeams(deps, stored, space.key);

  // If the function is about to end, the replay gets no more teams, so that it ends quickly.
  const outcomes = replay(inWeekBefore(items, now), (pool, at) =>
    isAboutToEnd(clock) ? undefined : teams.get(pool)?.(at),
  );
  if (isAboutToEnd(clock)) return TOO_SLOW;
  const results = items.map(({ id, match, isHeld, shown }): BackTestItem => {
    const { to, obstacle } = outcomes.get(id) ?? {};
    const keepsAssignee = !match && !isHeld;
    return {
      ...shown,
      after: keepsAssignee ? shown.before : to,
      obstacle: obstacle && (OBSTACLES[obstacle] ?? 'Nobody can take it'),
    };
  });
  const hasOldWork = items.some(({ match, createdAt }) => match !== undefined && createdAt < now - KEEP_ENDED_MS);
  const unknownAbsences = [
    ...(stored.some(({ hidesAbsences }) => hidesAbsences) ? (['private'] as const) : []),
    ...(hasOldWork ? (['forgotten'] as const) : []),
  ];
  return answered({ ...summarize(results, rules), unknownAbsences, isIncomplete });
}

/**
 * The pool's facts, with its absences moved by `shiftMs` as the work items are. The result of a test reveals who was
 * away, so it gets only the absences that the viewer may see.
 */
async function loadTestFacts(
  { schedules, delegations, routingRights }: SettingsDeps,
  pool: Pool,
  viewer: AccountId,
  shiftMs: number,
): Promise<StoredFacts & { readonly hidesAbsences: boolean }> {
  const members = pool.members.map(({ id }) => id);
  const [rota, allAbsences, visible] = await Promise.all([
    schedules.loadRota(pool.id),
    delegations.loadAbsences(members, pool.id),
    routingRights.listMembersWithVisibleAbsences(viewer, pool),
  ]);
  const moved = ({ from, until }: Absence): Absence => ({
    from: from + shiftMs,
    until: Math.min(NEVER, until + shiftMs),
  });
  const absences = [...allAbsences].filter(([id]) => visible.has(id)).map(([id, own]) => [id, own.map(moved)] as const);
  return {
    ...toTestFacts(pool, rota),
    absences: new Map(absences),
    hidesAbsences: members.some((id) => !visible.has(id)),
  };
}

/**
 * Today's schedules say little about the past, so this moves all work items forward by whole weeks, until the oldest
 * falls in the week before `end`. Returns them oldest first.
 */
export function inWeekBefore(newestFirst: readonly PastItem[], end: Instant): readonly PastItem[] {
  const shiftMs = shiftToWeekBefore(newestFirst, end);
  return newestFirst.toReversed().map((item) => ({ ...item, createdAt: item.createdAt + shiftMs }));
}

function shiftToWeekBefore(items: readonly PastItem[], end: Instant): number {
  const ageMs = end - Math.min(...items.map(({ createdAt }) => createdAt));
  return Math.floor(ageMs / WEEK_MS) * WEEK_MS;
}

/** Searches as the viewer, so that Jira leaves out what they may not see. Undefined if they can't browse the space. */
export async function fetchLatestItems(
  { jira }: Pick<SettingsDeps, 'jira'>,
  { id }: Pick<Project, 'id'>,
  rules: readonly RoutingRule[],
  limit = MAX_TESTED,
): Promise<readonly FoundWorkItem[] | undefined> {
  const fields = [...fieldsFor(undefined, rules), 'resolutiondate'];
  const jql = `project = ${id} ORDER BY created DESC, key DESC`;
  try {
    return (await jira.searchWorkItems({ jql, fields, limit, changelog: true, as: 'asUser' })).items;
  } catch (error) {
    if (error instanceof PermanentError && error.code === 'jira-400') return undefined;
    throw error;
  }
}

/**
 * Matches a work item as it was created or, if its rule waits or says "not yet", as it was when the wait ended.
 * Approvals count as they are today.
 */
function matchAtRoutingTime(
  item: FoundWorkItem,
  approvals: NonNullable<ItemFacts['approvals']>,
  space: Space,
  { rules, matches, matchOf }: Table,
): TestedItem {
  const { id, key, fields, history = { isComplete: true, changes: [] } } = item;
  const url = new URL(`/browse/${key}`, space.siteUrl).href;
  const today = toItemFacts(item);
  // The work item's earlier states, the newest first. Each lasted `until` the change that ended it.
  const pastStates = workItemHistory({ fields, history }, today.facts).flatMap((change) =>
    change.facts ? [{ facts: change.facts, until: change.at }] : [],
  );
  const { title, assignee, progress, createdAt, updatedAt } = toReportedItem(item, space);
  const withSpaceAndApprovals = (state: ItemFacts['facts']) =>
    withApprovals({ ...state, project: [space.key], 'id:project': [space.id] }, approvals);
  const ruleAt = (index: number | undefined): RoutingRule | undefined =>
    index === undefined ? undefined : rules[index];
  function isRoutable(state: (typeof pastStates)[number]): boolean {
    const [firstMatch] = matches(withSpaceAndApprovals(state.facts));
    const { notYet, waitSeconds = 0 } = ruleAt(firstMatch) ?? {};
    return !notYet && state.until >= createdAt + waitSeconds * 1_000;
  }

  const earliestRoutable = pastStates.findLast(isRoutable);
  const facts = withSpaceAndApprovals(earliestRoutable?.facts ?? today.facts);
  const [reporter] = (facts['field:reporter'] ?? []).map(toAccountId);
  const match = matchOf({ facts, reporter });
  const atCreation = pastStates.at(-1)?.facts ?? today.facts;
  // Work that was created with an assignee isn't routed, unless its rule replaces assignees (`takesBack`).
  const isChosenByHand = Boolean(atCreation['field:assignee']?.length) && !match?.rule.takesBack;
  const [rule] = matches(facts);
  const isHeld = !isChosenByHand && ruleAt(rule)?.notYet === true;
  const closedAt = Date.parse(String(fields.resolutiondate)) || updatedAt;
  return {
    id,
    parent: idOf(fields.parent),
    createdAt,
    openMs: progress === 'closed' ? closedAt - createdAt : Number.POSITIVE_INFINITY,
    match: isChosenByHand ? undefined : match,
    isHeld,
    assignee: isHeld ? undefined : assignee,
    shown: { key, title, url, before: assignee, rule },
  };
}

/** The pool as if its members had always been in it, and were never away. */
export function toTestFacts(stored: Pool, rota: Rota | undefined): StoredFacts {
  // Working time is computed once per calendar object, so let people with the same hours share one object.
  const calendars = new Map(stored.people.map(({ hours }) => [JSON.stringify(hours), hours]));
  const people = stored.people.map((each) => ({ ...each, hours: calendars.get(JSON.stringify(each.hours)) }));
  const members = stored.members.map(({ id }) => ({ id, joinedAt: 0 }));
  return { pool: { ...stored, people, members }, rota, absences: new Map() };
}

function summarize(
  results: readonly BackTestItem[],
  rules: readonly RoutingRule[],
): Omit<BackTestView, 'unknownAbsences'> {
  const count = (property: keyof BackTestItem, value: string | number): number =>
    results.filter((each) => each[property] === value).length;
  const ids = new Set(results.flatMap(({ before, after }) => [before ?? [], after ?? []].flat()));
  const people = [...ids].map((id) => ({ id, before: count('before', id), after: count('after', id) }));
  return {
    tested: results.length,
    people: people.sort((a, b) => b.after - a.after || b.before - a.before),
    changes: [
      ...results.filter(({ obstacle }) => obstacle !== undefined),
      ...results.filter(
        ({ obstacle, before, after }) => obstacle === undefined && after !== undefined && before !== after,
      ),
    ],
    matches: rules.map((_, index) => count('rule', index)),
  };
}
