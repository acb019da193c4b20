import { DAY_MS } from '../../../base/shared/durations';
import type { Assignment, AssignmentChange } from '../../schema/assignment-schema';
import { waitsForOthers } from '../assignment';
import type { ItemFacts, RulesInForce } from '../choose/match';
import { changeOf, editToNewRule, type MatchContext } from '../jira/change';
import type { Roster } from '../review';
import { type AssignmentTransition, set, startSearch } from '../transition';
import { askAnew, resumeOrdinaryWork, stopPaging } from './ask';
import { asksPersonOnCall, callsForYes, type OnCallMatch, raiseOf } from './news';
import { type UrgentState, urgentStateOf } from './state';
import { reviewYes, setYes } from './yes';

/**
 * Urgent work is paged until someone says yes. This file keeps `urgent` in line with the work item, the rules, and the
 * holder's yes, before the router does anything else. `ask.ts` then sees to it that `unanswered` work has a question out.
 */

type Facts = { readonly rules?: RulesInForce; readonly item?: ItemFacts };

export function trackUrgent(
  transition: AssignmentTransition,
  { rules, item }: Facts,
  roster: Roster,
): AssignmentTransition {
  const { closed, postponed } = transition.next;
  if (closed !== undefined || postponed !== undefined) return transition;
  if (rules === undefined) return endUrgency(transition, undefined);
  if (item === undefined) return trackWithoutRead(transition, rules, roster);

  const match = rules.switched.match(item);
  if (match !== undefined && asksPersonOnCall(match.rule))
    return trackOnCallWork(transition, { rules, item, match }, roster);
  return trackOrdinaryWork(transition, { rules, item, match });
}

/** The work item was just read, and no rule asks the person on call about it. */
export function trackOrdinaryWork(transition: AssignmentTransition, context: MatchContext): AssignmentTransition {
  const { rules, item } = context;
  const ended = endUrgency(transition, rules, item);
  return urgentStateOf(transition.next) === 'over' || ended.next.urgent === undefined
    ? ended
    : resumeOrdinaryWork(ended, rules, changeOf(transition, context));
}

function setState(transition: AssignmentTransition, urgent: Assignment['urgent']): AssignmentTransition {
  const { urgent: former, mayNeedYes } = transition.next;
  const isSame =
    former?.state === urgent?.state && former?.askedAt === urgent?.askedAt && former?.table === urgent?.table;
  return isSame && !mayNeedYes ? transition : set(transition, { urgent, mayNeedYes: undefined });
}

/** Ordinary work stores no state. Without `rules`, routing has stopped. */
function endUrgency(transition: AssignmentTransition, rules?: RulesInForce, item?: ItemFacts): AssignmentTransition {
  const { urgent, routing } = transition.next;
  const wasForOnCall =
    urgent !== undefined || routing?.isOnCall || (rules && lastRuleAsksOnCall(transition.next, rules));
  if (!wasForOnCall) return setState(transition, undefined);
  const isSwitchedOff = item === undefined || asksPersonOnCall(rules?.published.match(item)?.rule);
  return setState(transition, { state: 'over', table: isSwitchedOff ? undefined : rules?.version });
}

const lastRuleAsksOnCall = ({ matched }: Assignment, { version, switched }: RulesInForce): boolean =>
  matched?.table === version && asksPersonOnCall(switched.rules[matched.rule ?? -1]);

/** Only a read starts or ends paging. Work that can't be urgent under its last match needs none. */
function trackWithoutRead(before: AssignmentTransition, rules: RulesInForce, roster: Roster): AssignmentTransition {
  const state = urgentStateOf(before.next);
  const transition = state === 'answered' ? reviewYes(before, roster) : before;
  const { holder, unread = {}, mayNeedYes } = transition.next;
  const hasLostYes = state === 'answered' && holder?.yes === undefined;
  // A holder of on-call work without a state counts as having said yes. That has to be stored before it can end.
  const lacksState = state === undefined && holder !== undefined && lastRuleAsksOnCall(transition.next, rules);
  if (hasLostYes || lacksState || (callsForYes(transition, roster) && mayBeUrgent(transition.next, rules)))
    return set(transition, { unread });
  const mustRest = hasRunDown(transition) || waitsForOthers(transition.next);
  if (state === 'unanswered' && mustRest) return stopPaging(setState(transition, { state: 'quiet' }));
  return mayNeedYes ? set(transition, { mayNeedYes: undefined }) : transition;
}

function mayBeUrgent(assignment: Assignment, rules: RulesInForce): boolean {
  const { matched, unread } = assignment;
  if (!rules.switched.rules.some(asksPersonOnCall)) return false;
  const state = urgentStateOf(assignment);
  if ((state !== undefined && state !== 'over') || unread !== undefined || matched?.table !== rules.version)
    return true;
  // The rule that applies instead of one that is off isn't stored.
  return lastRuleAsksOnCall(assignment, rules) || rules.switched.rules[matched.rule ?? -1]?.mode === 'off';
}

/** A repeat that an outage has held up still goes out after the day has ended. */
function hasRunDown({ next: { urgent, search }, at }: AssignmentTransition): boolean {
  const askedAt = urgent?.askedAt ?? search?.paging?.since;
  return askedAt !== undefined && at >= askedAt + DAY_MS && search?.paging?.leadAt === undefined;
}

const NEEDING_YES: readonly (UrgentState | undefined)[] = ['unanswered', 'answered', 'quiet'];

function trackOnCallWork(before: AssignmentTransition, context: OnCallMatch, roster: Roster): AssignmentTransition {
  const former = urgentStateOf(before.next);
  if (!context.match.rule.needsAcceptance) return trackAutomaticWork(before, context);

  const isNew = !NEEDING_YES.includes(former);
  const raise = isNew ? raiseOf(before, context) : editToOtherRule(before, context);
  const isCalledFor = callsForYes(before, roster);
  const transition = reviewYes(isNew ? judgeFormerActs(before, raise, isCalledFor) : before, roster);
  const beginsAnew = raise !== undefined || isCalledFor || former === 'answered';
  return enter(transition, { former, beginsAnew, raise }, context);
}

/** Such work isn't paged, but the person on call still gets it at once if an edit has made it theirs. */
function trackAutomaticWork(before: AssignmentTransition, context: OnCallMatch): AssignmentTransition {
  const former = urgentStateOf(before.next);
  const transition = setState(before, { state: 'automatic' });
  if (NEEDING_YES.includes(former)) return stopPaging(transition);
  const raise = former === 'automatic' ? undefined : raiseOf(before, context);
  if (raise !== undefined) return askAnew(transition, context, raise);
  return before.next.released?.wasForOnCall ? startSearch(transition, { cause: 'emptied' }) : transition;
}

function editToOtherRule(transition: AssignmentTransition, context: OnCallMatch): AssignmentChange | undefined {
  const { routing } = transition.next;
  const isApplied = routing?.table === context.rules.version && routing.rule === context.match.index;
  return isApplied ? undefined : editToNewRule(transition, context);
}

/** What the holder did before the work was raised is no yes. If nothing has happened to the work, they count as having said it. */
function judgeFormerActs(
  transition: AssignmentTransition,
  raise: AssignmentChange | undefined,
  isCalledFor: boolean,
): AssignmentTransition {
  const { holder, mayNeedYes } = transition.next;
  if (raise === undefined && !isCalledFor) return setYes(transition, { at: transition.at });
  const isStale = raise === undefined ? !mayNeedYes : (holder?.yes?.at ?? 0) < raise.at;
  return isStale ? setYes(transition, undefined) : transition;
}

type Development = {
  readonly former: UrgentState | undefined;
  /** The work has become urgent, has lost its yes, or was passed on, so paging's time begins again. */
  readonly beginsAnew: boolean;
  readonly raise: AssignmentChange | undefined;
};

function enter(transition: AssignmentTransition, development: Development, context: OnCallMatch): AssignmentTransition {
  const { former, beginsAnew, raise } = development;
  const state = stateOfOnCallWork(transition, development);
  if (state !== 'unanswered') {
    const entered = setState(transition, { state });
    return former === 'unanswered' ? stopPaging(entered) : entered;
  }
  if (beginsAnew) return askAnew(setState(transition, { state }), context, raise);
  const { urgent, search } = transition.next;
  return setState(transition, { state, askedAt: urgent?.askedAt ?? search?.paging?.since });
}

function stateOfOnCallWork(transition: AssignmentTransition, { former, beginsAnew }: Development): UrgentState {
  const { holder, released } = transition.next;
  if (holder?.yes !== undefined) return 'answered';
  const isReleasedInBaton = released !== undefined && !released.isInJira;
  if (waitsForOthers(transition.next) || isReleasedInBaton) return 'quiet';
  return beginsAnew || (former === 'unanswered' && !hasRunDown(transition)) ? 'unanswered' : 'quiet';
}
