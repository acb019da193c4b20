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

/**
 * Work that someone holds is misplaced once a change makes the rule of another pool match it. Ana got a request from
 * the pool Support (`holder.pool`), and a new component makes it match Billing. Either she is told, and Billing is
 * noted in `holder.belongsTo`, or a search with the cause `changed` hands the request over.
 */

type PlacementContext = MatchContext & Pick<Roster, 'teams'>;
/** `team` is the pool of the rule that matches now. */
type HeldWork = Readonly<{ holder: Holder; routing: Routing; match: Match; team: Team; change: AssignmentChange }>;

/** Notifies the holder that their work is misplaced, or hands it over if their rule is set to do that. */
export function reviewPlacement(transition: AssignmentTransition, context: PlacementContext): AssignmentTransition {
  const { holder, routing, search } = transition.next;
  const { rules, item, match, teams } = context;
  const team = match && teams.get(match.rule.pool);
  if (!holder || !routing || !item || !match || !team) return transition;
  // An automatic hand-over ends if another change brings the work item back to its holder's pool.
  if (search?.cause === 'changed' && holder.pool === team.id)
    return endSearchKeepingHolder(set(transition, { routing: routingOf(rules.version, match, team) }));
  // A switch can make a later rule match, which says nothing about where the work item belongs.
  if (search !== undefined || rules.published.match(item)?.index !== match.index) return transition;
  const change = changeOf(transition, context);
  return change === undefined
    ? transition
    : updatePlacement(transition, { holder, routing, match, team, change }, context);
}

function updatePlacement(
  transition: AssignmentTransition,
  held: HeldWork,
  context: PlacementContext,
): AssignmentTransition {
  const { holder, routing, match, team, change } = held;
  if (isInPlace(held, context))
    return holder.belongsTo === undefined ? transition : clearMisplacement(transition, holder, change);
  const lastMatchedPool = transition.next.matched?.pool ?? routing.pool;
  if (team.id === lastMatchedPool || match.rule.mode === 'shadow') return transition;
  return handsOverAutomatically(transition.next, held, context)
    ? handOver(transition, holder, change)
    : notifyHolder(transition, held);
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
function handOver(transition: AssignmentTransition, holder: Holder, change: AssignmentChange): AssignmentTransition {
  const started = startSearch(set(transition, { holder: { ...holder, belongsTo: undefined } }), {
    cause: 'changed',
    change,
  });
  return setSearch(started, { formerHolder: holder.id });
}

/** A holder gets one message about each pool. If the work item comes back to that pool, the message is updated. */
function notifyHolder(
  transition: AssignmentTransition,
  { holder, team, change, match: { rule } }: HeldWork,
): AssignmentTransition {
  const { id: pool, name: poolName } = team;
  const isOnCall = rule.strategy === 'on-call' || undefined;
  const inPoolHours = isOnCall ? NEVER : addDutyMinutes(poolTimetable(team), transition.at, rule.acceptMinutes);
  // The time to accept counts the pool's hours, or clock time for on-call work and a pool that is never at work.
  const dueAt = inPoolHours < NEVER ? inPoolHours : transition.at + rule.acceptMinutes * MINUTE_MS;
  const earlierMessage = transition.next.asks.findLast((message) => message.to === holder.id && message.pool === pool);
  const asked = earlierMessage === undefined ? ask(transition, 'misplaced', holder.id) : transition;
  const round = earlierMessage?.round ?? transition.sequence;
  const marked = set(asked, {
    asks: asked.next.asks.map((message) => (message.round === round ? { ...message, pool } : message)),
    holder: { ...holder, belongsTo: { pool, poolName, round, change, isOnCall, dueAt } },
  });
  return emit(marked, { type: 'assignment.misplaced', to: holder.id, pool, poolName, change });
}

const clearMisplacement = (
  transition: AssignmentTransition,
  holder: Holder,
  change: AssignmentChange,
): AssignmentTransition =>
  emit(set(transition, { holder: { ...holder, belongsTo: undefined } }), { type: 'assignment.rechecked', change });
