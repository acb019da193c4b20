import { MINUTE_MS } from '../../../base/shared/durations';
import type { Assignment } from '../../schema/assignment-schema';
import { hasBegun } from '../assignment';
import { hasPool, type ItemFacts, type Match, type RulesInForce } from '../choose/match';
import { routingOf } from '../choose/resolve';
import { changeOf, markMatched } from '../jira/change';
import { type Roster, reviewNomineeAndHolder } from '../review';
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

/**
 * If an edit has taken stranded work to another pool, returns the most general rule of the pool that it came from.
 * On-call work that had no pool before comes from the last rule's.
 */
export function homeRuleOf(t: AssignmentTransition, { rules, item }: Facts, match: Match): Match | undefined {
  const { matched, unmatched, attention } = t.next;
  // An earlier version didn't follow these edits, and an upgrade wakes no one.
  if (!rules || !item || (unmatched ?? attention) === undefined) return undefined;
  const change = changeOf(t, { rules, item, match });
  if (!change || change.what === 'rules' || rules.published.match(item)?.index !== match.index) return undefined;
  const all = rules.switched.rules;
  const home = matched?.pool ?? (match.rule.strategy === 'on-call' ? all.at(-1)?.pool : undefined);
  const index = all.findLastIndex(({ pool, mode }) => pool === home && mode !== 'off' && mode !== 'shadow');
  const rule = all[index];
  return hasPool(rule) && home !== match.rule.pool ? { ...match, index, rule } : undefined;
}

export function adoptStranded(t: AssignmentTransition, facts: Facts, roster: Roster): AssignmentTransition {
  const { rules, item } = facts;
  if (!rules || t.next.postponed || !isHeldOutsideRules(t.next, rules.since)) return t;
  const match = standbyRuleOf(t.next, facts);
  const home = match && homeRuleOf(t, facts, match);
  const adopted = match
    ? adoptUnderRule(t, { ...(home ?? match), table: rules.version, isMisplaced: home !== undefined }, roster)
    : t;
  return adopted.next.routing === undefined ? markMatched(t, { rules, item, match }) : adopted;
}

/** A time to start applies only to newly assigned work, so adding one to a rule doesn't remind existing holders. */
const JUST_ASSIGNED_MS = 60 * MINUTE_MS;

/**
 * Applies the rule to stranded work if the holder has left, has an absence of a day or more, or has a time to start or
 * an SLA ahead, or if the work now belongs to another pool.
 */
export function adoptUnderRule(
  t: AssignmentTransition,
  match: Match & { table: number; isMisplaced?: boolean },
  roster: Roster,
): AssignmentTransition {
  const { holder } = t.next;
  const team = roster.teams.get(match.rule.pool);
  if (!holder || !team || !isHeldOutsideRules(t.next, 0) || match.rule.mode === 'shadow') return t;
  const isTimed = !match.isMisplaced && !hasBegun(t.next) && t.at - holder.since < JUST_ASSIGNED_MS;
  const startMinutes = isTimed ? match.rule.startMinutes : undefined;
  const routed = set(t, { routing: { ...routingOf(match.table, match, team), startMinutes } });
  const reviewed = reviewNomineeAndHolder(routed, roster);
  if (reviewed.events.length > t.events.length) return reviewed;
  const { sla } = match.demand.brief ?? {};
  const hasDueTime = match.isMisplaced || startMinutes !== undefined || (sla !== undefined && sla.dueAt > t.at);
  if (!hasDueTime && roster.leaves?.get(holder.id) === undefined) return t;
  const event = { type: 'assignment.adopted', to: holder.id, ruleName: match.rule.name, poolName: team.name } as const;
  const adopted = watchAbsentHolder(emit(setAttention(routed, { sla }), event), roster);
  // The first read of a new work item doesn't check its assignee's access.
  return t.next.item.security === undefined ? adopted : recheckHolder(adopted);
}
