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

/**
 * Finds out what has changed since a work item was last matched against the rules. An assignment's `matched` holds the
 * rules version and the fields' checksums of that time. `unmatched` notes a reported change until the next match.
 */

/** The rules, the work item if it was just read, and the matching rule that has a pool. */
export type MatchContext = {
  readonly rules: RulesInForce;
  readonly item?: ItemFacts;
  readonly match: Match | undefined;
};

const CHANGE_BY_FIELD: Readonly<Record<string, AssignmentChange['what']>> = {
  priority: 'priority',
  status: 'status',
  issuetype: 'type',
  labels: 'labels',
  components: 'components',
  [APPROVALS]: 'approval',
};

/** Whether a change of the work item's facts can affect the assignment. */
export function dependsOnFacts({ closed, withdrawn, routing, search, holder }: Assignment): boolean {
  if (closed !== undefined || withdrawn === 'turned-off') return false;
  const isHeldUnderRule = routing !== undefined && holder !== undefined;
  return withdrawn === 'shadow' || search !== undefined || isHeldUnderRule;
}

/** Makes the router read the work item and match it again. */
export function markUnmatched(
  transition: AssignmentTransition,
  change: NonNullable<Assignment['unmatched']>,
): AssignmentTransition {
  const { unread = {}, unmatched } = transition.next;
  return set(transition, {
    unread,
    unmatched: { at: Math.max(change.at, unmatched?.at ?? 0), what: change.what ?? unmatched?.what },
  });
}

/** Stores the facts that were matched, so that the next change can be recognized. */
export function markMatched(transition: AssignmentTransition, { rules, item }: MatchContext): AssignmentTransition {
  if (item === undefined) return transition;
  const { search, matched } = transition.next;
  // While a person's choice stands, changes aren't evaluated until the offer has been answered.
  if (matched && search && isPassedOn(search)) return set(transition, { unmatched: undefined });
  // A "not yet" rule has no pool, so the last one is remembered.
  const pool = rules.published.match(item)?.rule.pool ?? (rules.published.notYet(item) && matched?.pool);
  return set(transition, {
    matched: { table: rules.version, pool, checksums: checksumsIn(rules, item) },
    unmatched: undefined,
  });
}

function checksumsIn({ testedFields, testsApprovals }: RulesInForce, { facts }: ItemFacts): Checksums {
  return { ...checksumsOf(facts, testedFields), ...(testsApprovals && approvalChecksumOf(facts)) };
}

/**
 * What has changed since the last match. Of several changes, it returns the first in this order: a field that the old
 * or the new rule tests, the rules themselves, another field, and a reported change that no checksum shows.
 */
export function changeOf(
  transition: AssignmentTransition,
  { rules, item, match }: MatchContext,
): AssignmentChange | undefined {
  if (item === undefined) return undefined;
  const { matched, unmatched, routing } = transition.next;
  const changedFields = changedAmong(matched?.checksums, checksumsIn(rules, item));
  const oldAndNewRule = [match?.rule, routing && formerRuleIn(rules, routing)].filter((rule) => rule !== undefined);
  const testedFields = [...fieldsTestedBy(oldAndNewRule), APPROVALS];
  const decisiveField = changedFields.find((name) => testedFields.includes(name));
  if (decisiveField === undefined && (matched ?? routing)?.table !== rules.version)
    return { what: 'rules', at: transition.at };
  const field = decisiveField ?? changedFields[0];
  if (field !== undefined) return describeFieldChange(field, transition, item);
  return unmatched && { what: unmatched.what ?? 'other', at: unmatched.at };
}

function describeFieldChange(
  field: string,
  { next, at }: AssignmentTransition,
  { brief }: ItemFacts,
): AssignmentChange {
  const what = entryOf(CHANGE_BY_FIELD, field) ?? 'other';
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
