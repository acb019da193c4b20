import { entryOf } from '../../../base/shared/parse';
import type { Assignment, AssignmentChange, Routing } from '../../schema/assignment-schema';
import type { RoutingRule } from '../../schema/table-schema';
import { isEmptied, isStopped } from '../assignment';
import { approvalsTestedBy, type ItemFacts, type Match, type RulesInForce } from '../choose/match';
import { isPassedOn } from '../choose/resolve';
import {
  APPROVALS,
  approvalChecksumOf,
  type Checksums,
  changedAmong,
  checksumsOf,
  conditionFieldsOf,
  fieldsTestedBy,
} from '../choose/tested-fields';
import { type AssignmentTransition, set } from '../transition';
import { isUnanswered } from '../urgent/state';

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
export function dependsOnFacts(assignment: Assignment): boolean {
  const { closed, withdrawn, routing, search, holder, urgent } = assignment;
  if (closed !== undefined || isStopped({ withdrawn })) return false;
  const isHeldUnderRule = routing !== undefined && holder !== undefined;
  const isUrgent = urgent !== undefined && urgent.state !== 'over';
  return withdrawn === 'shadow' || search !== undefined || isUrgent || isHeldUnderRule || isEmptied(assignment);
}

/** Makes the router read the work item and match it again. */
export function markUnmatched(
  transition: AssignmentTransition,
  change: NonNullable<Assignment['unmatched']>,
): AssignmentTransition {
  const { unread = {}, unmatched } = transition.next;
  const fields = change.fields ? [...new Set([...(unmatched?.fields ?? []), ...change.fields])] : unmatched?.fields;
  return set(transition, {
    unread,
    unmatched: { at: Math.max(change.at, unmatched?.at ?? 0), what: change.what ?? unmatched?.what, fields },
  });
}

/** Stores the facts that were matched, so that the next change can be recognized. */
export function markMatched(transition: AssignmentTransition, { rules, item }: MatchContext): AssignmentTransition {
  if (item === undefined) return transition;
  const { search, matched } = transition.next;
  // While a person's choice stands, changes aren't evaluated until the offer has been answered.
  // Urgent work follows its rule at once, and the edit that raised it must not count again later.
  if (matched && search && isPassedOn(search) && !isUnanswered(transition.next))
    return set(transition, { unmatched: undefined });
  // A "not yet" rule has no pool, so the last one is remembered.
  const match = rules.published.match(item);
  const remembered = match === undefined && rules.published.notYet(item) ? matched : undefined;
  const pool = match?.rule.pool ?? remembered?.pool;
  const rule = match?.index ?? (remembered?.table === rules.version ? remembered.rule : undefined);
  return set(transition, {
    matched: { table: rules.version, rule, pool, checksums: checksumsIn(rules, item) },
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
  const testedFields = [...fieldsTestedBy(newAndFormerRule(rules, match, routing)), APPROVALS];
  const decisiveField = changedFields.find((name) => testedFields.includes(name));
  if (decisiveField === undefined && (matched ?? routing)?.table !== rules.version)
    return { what: 'rules', at: transition.at };
  const field = decisiveField ?? changedFields[0];
  if (field !== undefined) return describeFieldChange(field, transition, item);
  return unmatched && { what: unmatched.what ?? 'other', at: unmatched.at };
}

/** Whether the rules or an approval have changed since the last match. Unlike an edit, neither says when it did. */
export function hasUntimedChange({ matched, routing }: Assignment, rules: RulesInForce, item: ItemFacts): boolean {
  if ((matched ?? routing)?.table !== rules.version) return true;
  return changedAmong(matched?.checksums, checksumsIn(rules, item)).includes(APPROVALS);
}

/**
 * The edit that has brought the work item under the rule that matches now. Undefined if the rule is the same as before,
 * or matches only because it was published, so that neither publishing nor a read of unchanged work wakes anyone.
 */
export function editToNewRule(transition: AssignmentTransition, context: MatchContext): AssignmentChange | undefined {
  const { rules, item } = context;
  const { matched, routing, holder } = transition.next;
  const match = item && rules.published.match(item);
  if (item === undefined || match === undefined) return undefined;
  const lastRule = matched?.table === rules.version ? matched.rule : undefined;
  if (lastRule !== undefined && lastRule !== match.index) return changeOf(transition, context);

  const isMisplaced = holder?.belongsTo !== undefined;
  if (!isMisplaced && routing !== undefined && isAppliedRule(rules, routing, match)) return undefined;
  const edit = editOfConditions(transition, { rules, item }, newAndFormerRule(rules, match, routing));
  if (lastRule === undefined) return edit;
  // A rule that has matched since it was published takes over with the next priority.
  return !isMisplaced && edit?.what === 'priority' ? edit : undefined;
}

const newAndFormerRule = (
  rules: RulesInForce,
  match: Match | undefined,
  routing: Routing | undefined,
): readonly RoutingRule[] =>
  [match?.rule, routing && formerRuleIn(rules, routing)].filter((rule) => rule !== undefined);

/** An edit of a field that one of the `deciding` rules tests, or of the one that made the work misplaced. */
export function editOfConditions(
  transition: AssignmentTransition,
  { rules, item }: { rules: RulesInForce; item: ItemFacts },
  deciding: readonly RoutingRule[],
): AssignmentChange | undefined {
  const { matched, holder } = transition.next;
  const tested = [
    ...deciding.flatMap(conditionFieldsOf),
    ...(approvalsTestedBy(deciding).length > 0 ? [APPROVALS] : []),
  ];
  const changed = changedAmong(matched?.checksums, checksumsIn(rules, item));
  const edited = matched?.table === rules.version ? changed : editedSincePublishing(transition.next, rules, changed);
  const field = edited.find((name) => tested.includes(name) || kindOfChange(name) === holder?.belongsTo?.change.what);
  return field === undefined ? undefined : describeFieldChange(field, transition, item);
}

/**
 * Baton skips edits that its rules don't test. So under new rules, a checksum can be missing or long outdated. An event
 * shows that the edit came after publishing. In case it was lost, a field also counts if the rules have always tested
 * it, and the work item was updated after publishing.
 */
function editedSincePublishing(
  { matched, unmatched, item }: Assignment,
  { version, savedAt, testedSince }: RulesInForce,
  changed: readonly string[],
): readonly string[] {
  const reported = [...(unmatched?.fields ?? []), ...(unmatched?.what === 'approval' ? [APPROVALS] : [])];
  const mayHaveChanged = (name: string): boolean => changed.includes(name) || matched?.checksums[name] === undefined;
  const wasAlwaysTested = (name: string): boolean => (testedSince?.[name] ?? version) <= (matched?.table ?? 0);
  const mayHaveLostEvent = reported.length === 0 && savedAt !== undefined && item.updatedAt > savedAt;
  return mayHaveLostEvent ? changed.filter(wasAlwaysTested) : reported.filter(mayHaveChanged);
}

const kindOfChange = (field: string): AssignmentChange['what'] => entryOf(CHANGE_BY_FIELD, field) ?? 'other';

function describeFieldChange(
  field: string,
  { next, at }: AssignmentTransition,
  { brief }: ItemFacts,
): AssignmentChange {
  const what = kindOfChange(field);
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

/** A new rule can look like the former one under a new name, so their terms have to agree too. */
const isAppliedRule = (rules: RulesInForce, routing: Routing, match: Match): boolean =>
  isFormerRule(rules, routing, match) &&
  (match.rule.strategy === 'on-call') === (routing.isOnCall === true) &&
  match.rule.startMinutes === routing.startMinutes;
