import { DAY_MS } from '../../../base/shared/durations';
import type { Assignment, AssignmentChange } from '../../schema/assignment-schema';
import type { RoutingRule } from '../../schema/table-schema';
import { deferralOf, isStarted } from '../assignment';
import type { ItemFacts, Match, RulesInForce } from '../choose/match';
import { changeOf, editOfConditions } from '../jira/change';
import type { Roster } from '../review';
import type { AssignmentTransition } from '../transition';

/**
 * Tells what has happened to a work item from what has happened to its rules. If the work item is raised, arrives, or is
 * passed on, someone is paged. Publishing, a switch, and the first read of unchanged work wake no one.
 */

/** The rule that matches now asks the person on call. */
export type OnCallMatch = { readonly rules: RulesInForce; readonly item: ItemFacts; readonly match: Match };

export const asksPersonOnCall = (rule: RoutingRule | undefined): boolean =>
  rule?.strategy === 'on-call' && rule.notYet !== true && rule.mode !== 'off' && rule.mode !== 'shadow';

/** The edit that has brought the work item under this rule, if there was one. */
export function raiseOf(transition: AssignmentTransition, context: OnCallMatch): AssignmentChange | undefined {
  const { rules, match } = context;
  const { unmatched, routing, search } = transition.next;
  // The stored facts of work that isn't routed may be long outdated, so only a reported edit is new.
  if ((routing ?? search ?? unmatched) === undefined) return undefined;
  const hadOtherRule = hadOtherRuleIn(transition.next, context);
  if (hadOtherRule === undefined)
    return editOfConditions(transition, context, rules.published.rules.slice(0, match.index + 1));
  return hadOtherRule ? (changeOf(transition, context) ?? { what: 'other', at: transition.at }) : undefined;
}

/** Whether the same rules gave another result at the last read. Undefined if the assignment doesn't show that. */
function hadOtherRuleIn(assignment: Assignment, { rules, item, match }: OnCallMatch): boolean | undefined {
  const { urgent, matched } = assignment;
  const deferral = deferralOf(assignment);
  const wasHeldBack = deferral?.table === rules.version && deferral.until === undefined;
  if (wasHeldBack || urgent?.table === rules.version) return true;
  // `matched` has the first rule as it was published, even if a switch has turned that one off.
  const isComparable = matched?.table === rules.version && rules.published.match(item)?.index === match.index;
  return isComparable && matched.rule !== undefined ? matched.rule !== match.index : undefined;
}

/** Whether something has happened that calls for a new yes, should the work be urgent. */
export function callsForYes({ next, at }: AssignmentTransition, roster: Roster): boolean {
  if (next.mayNeedYes) return !arrivesTakenCareOf(next, at);
  // Without a state, the work is yet to be read under this rule, or is only urgent because of its rules.
  return next.urgent === undefined && (next.released?.wasForOnCall ?? hasJustGoneAway(next, roster));
}

/** An import or a move can bring hundreds of work items that people have long been working on. */
function arrivesTakenCareOf(assignment: Assignment, at: number): boolean {
  const { urgent, routing, matched, search, item } = assignment;
  const isArrival =
    (urgent ?? routing ?? matched?.pool) === undefined &&
    (search === undefined || search.cause === 'created' || search.cause === 'moved');
  return isArrival && item.assignee !== undefined && (isStarted(assignment) || at - item.createdAt > DAY_MS);
}

/** `absenceCheckAt` is the end of an absence that the router has already seen. */
function hasJustGoneAway({ holder, escalation }: Assignment, { away, leaves }: Roster): boolean {
  if (holder === undefined || !away.has(holder.id) || escalation?.because === 'holder-away') return false;
  const leave = leaves?.get(holder.id);
  return leave !== undefined && holder.absenceCheckAt !== leave.until;
}
