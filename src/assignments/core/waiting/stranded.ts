import { MINUTE_MS } from '../../../base/shared/durations';
import type { Assignment } from '../../schema/assignment-schema';
import { hasBegun } from '../assignment';
import type { ItemFacts, Match, RulesInForce } from '../choose/match';
import { routingOf } from '../choose/resolve';
import { type Roster, review } from '../review';
import { type AssignmentTransition, emit, recheckHolder, set, setAttention } from '../transition';
import { watchAbsentHolder } from './absent-holder';

/**
 * Work that arrived with an assignee has no pool and no lead. It gets them only once there is something to watch,
 * because that costs a write to Jira.
 */

type Facts = { readonly rules?: RulesInForce; readonly isLicensed: boolean; readonly item?: ItemFacts };

/** Whether the work item arrived with its holder while routing was on. Older work is routed only on request. */
export const isHeldOutsideRules = ({ holder, routing, search, closed, item }: Assignment, since: number): boolean =>
  holder !== undefined && (routing ?? search ?? closed) === undefined && item.createdAt >= since;

/** The rule whose pool would take over stranded work. Undefined unless the work item was just read. */
export function standbyRuleOf(state: Assignment, { rules, isLicensed, item }: Facts): Match | undefined {
  if (!rules || !item || !isLicensed || state.postponed || !isHeldOutsideRules(state, rules.since)) return undefined;
  const match = rules.switched.match(item);
  return match?.rule.mode === 'shadow' ? undefined : match;
}

export function adoptStranded(t: AssignmentTransition, facts: Facts, roster: Roster): AssignmentTransition {
  const match = standbyRuleOf(t.next, facts);
  return match && facts.rules ? adoptUnderRule(t, { ...match, table: facts.rules.version }, roster) : t;
}

/** A time to start applies only to newly assigned work, so adding one to a rule doesn't remind existing holders. */
const JUST_ASSIGNED_MS = 60 * MINUTE_MS;

/**
 * Applies the matching rule to stranded work if the holder has left, has an absence of a day or more, or has a time to
 * start or an SLA ahead.
 */
export function adoptUnderRule(
  t: AssignmentTransition,
  match: Match & { table: number },
  roster: Roster,
): AssignmentTransition {
  const { holder } = t.next;
  const team = roster.teams.get(match.rule.pool);
  if (!holder || !team || !isHeldOutsideRules(t.next, 0) || match.rule.mode === 'shadow') return t;
  const isTimed = !hasBegun(t.next) && t.at - holder.since < JUST_ASSIGNED_MS;
  const startMinutes = isTimed ? match.rule.startMinutes : undefined;
  const routed = set(t, { routing: { ...routingOf(match.table, match, team), startMinutes } });
  const reviewed = review(routed, roster);
  if (reviewed.events.length > t.events.length) return reviewed;
  const { sla } = match.demand.brief ?? {};
  const hasSla = sla !== undefined && sla.dueAt > t.at;
  if (startMinutes === undefined && !hasSla && roster.leaves?.get(holder.id) === undefined) return t;
  const event = { type: 'assignment.adopted', to: holder.id, ruleName: match.rule.name, poolName: team.name } as const;
  const adopted = watchAbsentHolder(emit(setAttention(routed, { sla }), event), roster);
  // The first read of a new work item doesn't check its assignee's access.
  return t.next.item.security === undefined ? adopted : recheckHolder(adopted);
}
