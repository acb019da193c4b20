import { entryOf } from '../../../base/shared/parse';
import type { Assignment, AssignmentChange, Routing } from '../../schema/assignment-schema';
import type { RoutingRule } from '../../schema/table-schema';
import type { ItemFacts, Match, RulesInForce } from '../choose/match';
import { isPassedOn } from '../choose/resolve';
import {
  APPROVALS,
  approvalChecksumOf,
  type Checksums,
  changedAmong,
  checksumsOf,
  fieldsTestedBy,
} from '../choose/tested-fields';
import { type AssignmentTransition, set } from '../transition';

/** The rules, the work item if it was just read, and the matching rule that has a pool. */
export type MatchContext = {
  readonly rules: RulesInForce;
  readonly item?: ItemFacts;
  readonly match: Match | undefined;
};

const NAMED: Readonly<Record<string, AssignmentChange['what']>> = {
  priority: 'priority',
  status: 'status',
  issuetype: 'type',
  labels: 'labels',
  components: 'components',
  [APPROVALS]: 'approval',
};

/** Whether a change of the work item's facts can affect the assignment. */
export const dependsOnFacts = ({ closed, withdrawn, routing, search, holder }: Assignment): boolean =>
  closed === undefined &&
  withdrawn !== 'turned-off' &&
  (withdrawn === 'shadow' || (search ?? (routing && holder)) !== undefined);

/** Makes the router read the work item and match it again. */
export function markUnmatched(
  t: AssignmentTransition,
  change: NonNullable<Assignment['unmatched']>,
): AssignmentTransition {
  const { unread = {}, unmatched } = t.next;
  return set(t, {
    unread,
    unmatched: { at: Math.max(change.at, unmatched?.at ?? 0), what: change.what ?? unmatched?.what },
  });
}

/** Stores the facts that were matched, so that the next change can be recognized. */
export function markMatched(t: AssignmentTransition, { rules, item }: MatchContext): AssignmentTransition {
  if (item === undefined) return t;
  const { search, matched } = t.next;
  // While a person's choice stands, changes aren't evaluated until the offer has been answered.
  if (matched && search && isPassedOn(search)) return set(t, { unmatched: undefined });
  const pool = rules.published.match(item)?.rule.pool ?? (rules.published.notYet(item) && matched?.pool);
  return set(t, { matched: { table: rules.version, pool, checksums: checksumsIn(rules, item) }, unmatched: undefined });
}

function checksumsIn({ testedFields, testsApprovals }: RulesInForce, { facts }: ItemFacts): Checksums {
  return { ...checksumsOf(facts, testedFields), ...(testsApprovals && approvalChecksumOf(facts)) };
}

/**
 * What has changed since the last match. If there are several changes, returns one that the old or the new rule tests.
 */
export function changeOf(t: AssignmentTransition, { rules, item, match }: MatchContext): AssignmentChange | undefined {
  if (item === undefined) return undefined;
  const { matched, unmatched, routing } = t.next;
  const changed = changedAmong(matched?.checksums, checksumsIn(rules, item));
  const involved = [match?.rule, routing && formerRuleIn(rules, routing)].filter((rule) => rule !== undefined);
  const tested = [...fieldsTestedBy(involved), APPROVALS];
  const decisive = changed.find((each) => tested.includes(each));
  if (decisive === undefined && (matched ?? routing)?.table !== rules.version) return { what: 'rules', at: t.at };
  const field = decisive ?? changed[0];
  if (field !== undefined) return changeIn(field, t, item);
  return unmatched && { what: unmatched.what ?? 'other', at: unmatched.at };
}

function changeIn(field: string, { next, at }: AssignmentTransition, { brief }: ItemFacts): AssignmentChange {
  const what = entryOf(NAMED, field) ?? 'other';
  return {
    what,
    at: next.unmatched?.at ?? (what === 'approval' ? at : next.item.updatedAt),
    priority: what === 'priority' ? brief?.priority : undefined,
  };
}

/** The current version of the applied rule. Rules have no IDs, so a new table is searched by name, then by position. */
export function formerRuleIn(
  { version, published: { rules } }: RulesInForce,
  routing: Routing,
): RoutingRule | undefined {
  const inPlace = rules[routing.rule];
  if (routing.table === version || inPlace?.name === routing.ruleName) return inPlace;
  const isRenamed = inPlace !== undefined && [inPlace.pool, inPlace.fallbackPool].includes(routing.pool);
  return rules.find(({ name }) => name === routing.ruleName) ?? (isRenamed ? inPlace : undefined);
}

export const isFormerRule = (rules: RulesInForce, routing: Routing, { index }: Match): boolean =>
  formerRuleIn(rules, routing) === rules.published.rules[index];
