import type { AccountId } from '../../../base/shared/brand';
import { isSameJson } from '../../../base/shared/same-json';
import type { Assignment, AssignmentChange, Demand, Routing } from '../../schema/assignment-schema';
import { isAwaited, nomineeOf } from '../assignment';
import { changeOf, isFormerRule, type MatchContext } from '../jira/change';
import { type AssignmentTransition, emit, leadDueAtOf, set, setSearch } from '../transition';
import type { Match } from './match';
import { isPassedOn, termsOf } from './resolve';
import { hasSkill } from './skills';

/**
 * Matches a work item against the rules again when it or the rules change during a search. Another rule begins a new
 * round of asking. Under the same rule, the offer stays unless its person no longer meets the "demand" (the rule's
 * requirements, such as skills). If someone chose the person or pool by hand, only the message's facts are updated.
 *
 * `match` is the rule that fits now. `routing` is the rule that was applied, and `routing.table` the version of the
 * rules that it came from. A work item has no `routing` while a rule defers it, for example until it is approved.
 */

/** `skillsOf` returns a member's skills, normalized with `textKey`. */
export type RematchContext = MatchContext & {
  skillsOf(pool: string, person: AccountId): ReadonlySet<string> | undefined;
};

/** Ends an offer or suggestion if the current facts no longer support it, and updates it otherwise. */
export function rematch(transition: AssignmentTransition, context: RematchContext): AssignmentTransition {
  const { search, routing } = transition.next;
  const { item, match } = context;
  if (match !== undefined && routing === undefined) return resumeRound(transition, context, match);
  // A search without a demand has no rule yet.
  if (item === undefined || match === undefined || routing === undefined || search?.demand === undefined)
    return transition;
  // A switch can change the rule too, but it leaves open offers alone and doesn't begin a new round.
  const change = changeOf(transition, context);
  if (change === undefined) return transition;
  if (isPassedOn(search)) return updateDemand(transition, { ...search.demand, brief: item.brief }, change);
  if (!keepsRule(transition.next, routing, context, match))
    return beginRound(withdrawAsks(transition, change), routing, match, change);
  return applyDemandChange(transition, routing, { ...context, match }, change);
}

/** After a deferral, the round goes on only if the rule asks the same pool in the same way as before (`askedIn`). */
function resumeRound(transition: AssignmentTransition, context: RematchContext, match: Match): AssignmentTransition {
  const { search, asked } = transition.next;
  if (search?.askedIn === undefined || asked.length === 0 || isPassedOn(search)) return transition;
  const change = changeOf(transition, context);
  if (change === undefined || hasSameTarget(search.askedIn, match.rule)) return transition;
  return setSearch(beginRound(transition, search.askedIn, match, change), { askedIn: undefined });
}

type RoutingTarget = Pick<Routing, 'pool' | 'isOnCall'>;

const hasSameTarget = (former: RoutingTarget, rule: Match['rule']): boolean =>
  rule.pool === former.pool && (rule.strategy === 'on-call') === (former.isOnCall === true);

function applyDemandChange(
  transition: AssignmentTransition,
  routing: Routing,
  context: RematchContext & { match: Match },
  change: AssignmentChange,
): AssignmentTransition {
  const { rules, match, skillsOf } = context;
  const nominee = nomineeOf(transition.next);
  const isNewDemand = !isSameJson(requirementsOf(transition.next.search?.demand), requirementsOf(match.demand));
  if (nominee === undefined) return isNewDemand ? setSearch(transition, { change }) : transition;
  if (isNewDemand && !meetsDemand(nominee, skillsOf(routing.pool, nominee), match.demand))
    return setSearch(withdrawAsks(transition, change), { change });

  if (routing.table === rules.version) return updateDemand(transition, match.demand, change);
  const kept = set(transition, { routing: { ...routing, ...termsOf(rules.version, match) } });
  return emit(setSearch(kept, { demand: match.demand }), { type: 'assignment.rechecked', change, isNewTable: true });
}

/** Whether the applied rule is still the one that matches, and still asks the same people. */
function keepsRule({ matched }: Assignment, routing: Routing, { rules }: MatchContext, match: Match): boolean {
  const { pool, fallbackPool, strategy } = match.rule;
  if (!isFormerRule(rules, routing, match) || (strategy === 'on-call') !== (routing.isOnCall === true)) return false;
  if (routing.table === rules.version || pool === routing.pool) return true;
  // The rules were edited while the fallback pool is being asked, so both pools must be unchanged. `routing.pool` is
  // the one being asked, and `matched.pool` was the rule's first pool at the last match.
  return fallbackPool === routing.pool && pool === (matched?.pool ?? pool);
}

const requirementsOf = ({ urgency, skills, excluded }: Partial<Demand> = {}): unknown => [urgency, skills, excluded];

/** A person who has left the pool is dealt with by `reviewNomineeAndHolder`. */
const meetsDemand = (
  person: AccountId,
  personSkills: ReadonlySet<string> | undefined,
  { skills = [], formerSkills, excluded }: Demand,
): boolean =>
  person !== excluded &&
  (personSkills === undefined || skills.every((skill) => hasSkill(personSkills, skill, formerSkills)));

/** The event updates the open message, so it is needed only if a fact in that message has changed. */
function updateDemand(
  transition: AssignmentTransition,
  demand: Demand,
  change: AssignmentChange,
): AssignmentTransition {
  const isShown =
    nomineeOf(transition.next) !== undefined && !isSameJson(transition.next.search?.demand?.brief, demand.brief);
  const updated = setSearch(transition, { demand });
  return isShown ? emit(updated, { type: 'assignment.rechecked', change }) : updated;
}

/** Ends the open offer, suggestion or escalation. The search doesn't skip its person, so they may be asked again. */
export function withdrawAsks(
  transition: AssignmentTransition,
  change: AssignmentChange | undefined,
): AssignmentTransition {
  const { next } = transition;
  const asks = next.asks.map((ask) => (isAwaited(next, ask) ? { ...ask, endedBy: change } : ask));
  const ended = setSearch(set(transition, { asks, escalation: undefined }), {
    phase: { type: 'due' },
    paging: undefined,
    leadDueAt: leadDueAtOf(next),
  });
  return nomineeOf(next) === undefined ? ended : emit(ended, { type: 'assignment.withdrawn', because: 'changed' });
}

/**
 * People who declined or missed an offer (`asked`) stay skipped only if the new rule asks the same pool in the same
 * way. Only then do people whose offer was `interrupted` keep the time they had left to accept. The holder, and a
 * holder who has left (`gone`), stay skipped under any rule.
 */
export function beginRound(
  transition: AssignmentTransition,
  former: RoutingTarget,
  { rule }: Match,
  change: AssignmentChange,
): AssignmentTransition {
  const { asked, holder, search, item } = transition.next;
  const isSameTarget = hasSameTarget(former, rule);
  const stillSkipped = asked.filter((id) => isSameTarget || id === holder?.id || id === search?.gone?.who);
  const reset = { demand: undefined, pool: undefined, unconfirmed: undefined, newRounds: undefined, change };
  const interrupted = isSameTarget ? search?.interrupted : undefined;
  return emit(setSearch(set(transition, { asked: stillSkipped }), { ...reset, interrupted }), {
    type: 'assignment.requested',
    cause: 'changed',
    key: item.key,
    change,
  });
}
