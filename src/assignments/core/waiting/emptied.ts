import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { AssignmentChange, Routing } from '../../schema/assignment-schema';
import { isEmptied } from '../assignment';
import { editToNewRule, formerRuleIn, type MatchContext } from '../jira/change';
import type { Roster } from '../review';
import { type AssignmentTransition, escalate, set, startSearch } from '../transition';

/**
 * Routed work is "emptied" if a person has removed its assignee in Jira. That choice stands, so Baton assigns no one.
 * It asks the lead after the rule's time to accept, or the person on call once an edit has made the work theirs.
 */

type EmptiedContext = MatchContext & Pick<Roster, 'teams'>;

export function watchEmptied(transition: AssignmentTransition, context: EmptiedContext): AssignmentTransition {
  const { released, routing, escalation } = transition.next;
  // Someone may have taken the work without an event, so no one is asked without a read.
  if (!released || !routing || !isEmptied(transition.next) || context.item === undefined) return transition;

  if (matchesOnCallRule(context)) {
    const change = recentEditToNewRule(transition, context);
    if (change !== undefined || released.wasForOnCall) return startSearch(transition, { cause: 'emptied', change });
  }
  if (escalation !== undefined) return transition;

  const escalateAt = released.escalateAt ?? escalationTime(transition, routing, context);
  const timed = set(transition, { released: { ...released, escalateAt, wasForOnCall: undefined } });
  return transition.at < escalateAt ? timed : escalate(timed, { because: 'emptied' });
}

/** A rule doesn't count if it is a dry run, or matches only because an earlier one is switched off. */
function matchesOnCallRule({ rules, item, match }: MatchContext): boolean {
  if (item === undefined || match?.rule.strategy !== 'on-call' || match.rule.mode === 'shadow') return false;
  return rules.published.match(item)?.index === match.index;
}

/** An earlier version didn't follow edits of emptied work. At the first look, only an event shows that one is new. */
function recentEditToNewRule(transition: AssignmentTransition, context: MatchContext): AssignmentChange | undefined {
  const { released, unmatched } = transition.next;
  const wasWatched = released?.isInJira || released?.escalateAt !== undefined;
  return wasWatched || unmatched?.fields?.length ? editToNewRule(transition, context) : undefined;
}

/** The time to accept counts the lead's working hours, or clock time for on-call work. */
function escalationTime({ next, at }: AssignmentTransition, routing: Routing, context: EmptiedContext): Instant {
  const isFromEarlierVersion = !next.released?.isInJira;
  if (isFromEarlierVersion) return at;
  const minutes = (formerRuleIn(context.rules, routing) ?? context.match?.rule)?.acceptMinutes ?? 0;
  const team = context.teams.get(routing.pool);
  return team === undefined || routing.isOnCall ? at + minutes * MINUTE_MS : team.after(team.lead, minutes);
}
