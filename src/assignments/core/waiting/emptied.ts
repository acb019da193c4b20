import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Routing } from '../../schema/assignment-schema';
import { isEmptied } from '../assignment';
import { formerRuleIn, type MatchContext } from '../jira/change';
import type { Roster } from '../review';
import { type AssignmentTransition, escalate, set } from '../transition';
import { isQuiet, isUnanswered, mayWakePeople } from '../urgent/state';

/**
 * Routed work is "emptied" if a person has removed its assignee in Jira. That choice stands, so Baton assigns no one.
 * It asks the lead after the rule's time to accept, unless the work is urgent, and so is paged.
 */

type EmptiedContext = MatchContext & Pick<Roster, 'teams'>;

export function watchEmptied(transition: AssignmentTransition, context: EmptiedContext): AssignmentTransition {
  const { released, routing, escalation } = transition.next;
  // Someone may have taken the work without an event, so no one is asked without a read.
  if (!released || !routing || !isEmptied(transition.next) || context.item === undefined) return transition;

  if (escalation !== undefined || isUnanswered(transition.next)) return transition;

  const escalateAt = released.escalateAt ?? escalationTime(transition, routing, context);
  const timed = set(transition, { released: { ...released, escalateAt, wasForOnCall: undefined } });
  return transition.at < escalateAt ? timed : escalate(timed, { because: 'emptied' });
}

/** The time to accept counts the lead's working hours, or clock time for on-call work. */
function escalationTime({ next, at }: AssignmentTransition, routing: Routing, context: EmptiedContext): Instant {
  const minutes = (formerRuleIn(context.rules, routing) ?? context.match?.rule)?.acceptMinutes ?? 0;
  const team = context.teams.get(routing.pool);
  if (team === undefined || (routing.isOnCall && mayWakePeople(next))) return at + minutes * MINUTE_MS;
  return (isQuiet(next) ? team.inDaytime() : team).after(team.lead, minutes);
}
