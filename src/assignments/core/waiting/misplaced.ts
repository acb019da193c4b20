import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Assignment, AssignmentChange, Holder, Routing } from '../../schema/assignment-schema';
import { isStarted } from '../assignment';
import type { Match } from '../choose/match';
import { routingOf } from '../choose/resolve';
import type { Team } from '../choose/team';
import { changeOf, formerRuleIn, isFormerRule, type MatchContext } from '../jira/change';
import type { Roster } from '../review';
import {
  type AssignmentTransition,
  ask,
  emit,
  endSearchKeepingHolder,
  set,
  setSearch,
  startSearch,
} from '../transition';
import { addDutyMinutes, poolTimetable } from './duty';

/** Work that someone holds is misplaced once a change makes the rule of another pool match it. */

type PlacementContext = MatchContext & Pick<Roster, 'teams'>;
/** `team` is the pool of the rule that matches now. */
type HeldWork = Readonly<{ holder: Holder; routing: Routing; match: Match; team: Team; change: AssignmentChange }>;

/** Notifies the holder that their work is misplaced, or hands it over if their rule is set to do that. */
export function reviewPlacement(t: AssignmentTransition, today: PlacementContext): AssignmentTransition {
  const { holder, routing, search } = t.next;
  const { rules, item, match, teams } = today;
  const team = match && teams.get(match.rule.pool);
  if (!holder || !routing || !item || !match || !team) return t;
  if (search?.cause === 'changed' && holder.pool === team.id)
    return endSearchKeepingHolder(set(t, { routing: routingOf(rules.version, match, team) }));
  // A switch can make a later rule match, which says nothing about where the work item belongs.
  if (search !== undefined || rules.published.match(item)?.index !== match.index) return t;
  const change = changeOf(t, today);
  return change === undefined ? t : updatePlacement(t, { holder, routing, match, team, change }, today);
}

function updatePlacement(t: AssignmentTransition, held: HeldWork, today: PlacementContext): AssignmentTransition {
  const { holder, routing, match, team, change } = held;
  if (isInPlace(held, today)) return holder.belongsTo === undefined ? t : putBack(t, holder, change);
  if (team.id === (t.next.matched?.pool ?? routing.pool) || match.rule.mode === 'shadow') return t;
  return handsOverAutomatically(t.next, held, today) ? handOver(t, holder, change) : notifyHolder(t, held);
}

function isInPlace({ holder, routing, match }: HeldWork, { rules }: PlacementContext): boolean {
  const home = holder.pool ?? routing.pool;
  if (match.rule.pool === home) return true;
  return match.rule.fallbackPool === home && isFormerRule(rules, routing, match);
}

/** Work stays put if it is in progress, or if a person chose the assignee or the pool. */
function handsOverAutomatically(
  assignment: Assignment,
  { holder, routing }: HeldWork,
  { rules }: PlacementContext,
): boolean {
  const former = formerRuleIn(rules, routing);
  if (!former?.handsOver || isStarted(assignment) || holder.pool === undefined || holder.isPassedOn) return false;
  return holder.how === 'accepted' || holder.how === 'automatic' || holder.how === 'taken-back';
}

/** The holder keeps the work item if they can take it under the new rule too. */
function handOver(t: AssignmentTransition, holder: Holder, change: AssignmentChange): AssignmentTransition {
  const started = startSearch(set(t, { holder: { ...holder, belongsTo: undefined } }), { cause: 'changed', change });
  return setSearch(started, { formerHolder: holder.id });
}

/** A holder gets one message about each pool. If the work item comes back to that pool, the message is updated. */
function notifyHolder(
  t: AssignmentTransition,
  { holder, team, change, match: { rule } }: HeldWork,
): AssignmentTransition {
  const { id: pool, name: poolName } = team;
  const isOnCall = rule.strategy === 'on-call' || undefined;
  const inPoolHours = isOnCall ? NEVER : addDutyMinutes(poolTimetable(team), t.at, rule.acceptMinutes);
  // Clock time also applies if no one in the pool will ever be at work.
  const dueAt = inPoolHours < NEVER ? inPoolHours : t.at + rule.acceptMinutes * MINUTE_MS;
  const earlier = t.next.asks.findLast((each) => each.to === holder.id && each.pool === pool);
  const asked = earlier === undefined ? ask(t, 'misplaced', holder.id) : t;
  const round = earlier?.round ?? t.sequence;
  const told = set(asked, {
    asks: asked.next.asks.map((each) => (each.round === round ? { ...each, pool } : each)),
    holder: { ...holder, belongsTo: { pool, poolName, round, change, isOnCall, dueAt } },
  });
  return emit(told, { type: 'assignment.misplaced', to: holder.id, pool, poolName, change });
}

const putBack = (t: AssignmentTransition, holder: Holder, change: AssignmentChange): AssignmentTransition =>
  emit(set(t, { holder: { ...holder, belongsTo: undefined } }), { type: 'assignment.rechecked', change });
