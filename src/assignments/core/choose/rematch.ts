import type { AccountId, Instant } from '../../../base/shared/brand';
import { nameKey } from '../../../base/shared/names';
import type { Assignment, AssignmentChange, Demand, Routing } from '../../schema/assignment-schema';
import { isAwaited, nomineeOf } from '../assignment';
import { changeOf, isFormerRule, type MatchContext, markMatched, markUnmatched } from '../jira/change';
import { type AssignmentTransition, emit, set, setSearch } from '../transition';
import { deferUntilReady, overridesNotYet } from '../waiting/defer';
import type { Match } from './match';
import { isPassedOn, termsOf } from './resolve';

/** A search started by Baton follows the current facts: it uses whichever rule matches the work item now. */

/** `skillsOf` returns a member's skills, normalized with `nameKey`. */
export type RematchContext = MatchContext & {
  skillsOf(pool: string, person: AccountId): ReadonlySet<string> | undefined;
};

/** Ends an offer or suggestion if the current facts no longer support it, and updates it otherwise. */
export function rematch(t: AssignmentTransition, today: RematchContext): AssignmentTransition {
  const { search, routing } = t.next;
  const { item, match } = today;
  if (match !== undefined && routing === undefined) return resumeRound(t, today, match);
  // A search without a demand has no rule yet.
  if (item === undefined || match === undefined || routing === undefined || search?.demand === undefined) return t;
  // A switch can change the rule too, but it leaves open offers alone and doesn't begin a new round.
  const change = changeOf(t, today);
  if (change === undefined) return t;
  if (isPassedOn(search)) return updateDemand(t, { ...search.demand, brief: item.brief }, change);
  if (!keepsRule(t.next, routing, today, match)) return beginRound(withdrawAsks(t, change), routing, match, change);
  return applyDemandChange(t, routing, { ...today, match }, change);
}

/** After a wait, people who had passed are skipped only if their round continues. */
function resumeRound(t: AssignmentTransition, today: RematchContext, match: Match): AssignmentTransition {
  const { search, asked } = t.next;
  if (search?.askedIn === undefined || asked.length === 0 || isPassedOn(search)) return t;
  const change = changeOf(t, today);
  if (change === undefined || hasSameTarget(search.askedIn, match.rule)) return t;
  return setSearch(beginRound(t, search.askedIn, match, change), { askedIn: undefined });
}

type RoutingTarget = Pick<Routing, 'pool' | 'isOnCall'>;

const hasSameTarget = (former: RoutingTarget, rule: Match['rule']): boolean =>
  rule.pool === former.pool && (rule.strategy === 'on-call') === (former.isOnCall === true);

function applyDemandChange(
  t: AssignmentTransition,
  routing: Routing,
  today: RematchContext & { match: Match },
  change: AssignmentChange,
): AssignmentTransition {
  const { rules, match, skillsOf } = today;
  const nominee = nomineeOf(t.next);
  const isNewDemand = !isSame(essentialsOf(t.next.search?.demand), essentialsOf(match.demand));
  if (nominee === undefined) return isNewDemand ? setSearch(t, { change }) : t;
  if (isNewDemand && !meetsDemand(nominee, skillsOf(routing.pool, nominee), match.demand))
    return setSearch(withdrawAsks(t, change), { change });

  if (routing.table === rules.version) return updateDemand(t, match.demand, change);
  const kept = set(t, { routing: { ...routing, ...termsOf(rules.version, match) } });
  return emit(setSearch(kept, { demand: match.demand }), { type: 'assignment.rechecked', change, isNewTable: true });
}

/**
 * Runs before checking a decision made at `decidedAt`. If the offer no longer fit the work item by then, it ends first.
 * A later change doesn't void the decision, and is left to the router.
 */
export function rematchBeforeDecision(
  t: AssignmentTransition,
  today: RematchContext,
  decidedAt: Instant,
): AssignmentTransition {
  const { rules, item } = today;
  const change = changeOf(t, today);
  if (change === undefined || item === undefined) return t;
  const what = change.what === 'approval' ? change.what : undefined;
  const marked = markUnmatched(t, { at: what ? change.at : t.next.item.updatedAt, what });
  // Only an edit has a time that can be compared with the decision's.
  if (change.at > decidedAt && change.what !== 'rules' && change.what !== 'approval') return marked;

  const notYet = overridesNotYet(t.next) ? undefined : rules.switched.notYet(item);
  if (notYet !== undefined) return deferUntilReady(marked, rules.version, notYet);
  const rematched = rematch(t, today);
  return nomineeOf(rematched.next) === undefined ? rematch(marked, today) : markMatched(rematched, today);
}

/** Whether the applied rule is still the one that matches, and still asks the same people. */
function keepsRule({ matched }: Assignment, routing: Routing, { rules }: MatchContext, match: Match): boolean {
  const { pool, fallbackPool, strategy } = match.rule;
  if (!isFormerRule(rules, routing, match) || (strategy === 'on-call') !== (routing.isOnCall === true)) return false;
  if (routing.table === rules.version || pool === routing.pool) return true;
  return fallbackPool === routing.pool && pool === (matched?.pool ?? pool);
}

const essentialsOf = ({ urgency, skills, excluded }: Partial<Demand> = {}): unknown => [urgency, skills, excluded];

/** A person who has left the pool is dealt with by `reviewNomineeAndHolder`. */
const meetsDemand = (
  person: AccountId,
  has: ReadonlySet<string> | undefined,
  { skills = [], excluded }: Demand,
): boolean => person !== excluded && (has === undefined || skills.every((skill) => has.has(nameKey(skill))));

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** The event updates the open message, so it is needed only if a fact in that message has changed. */
function updateDemand(t: AssignmentTransition, demand: Demand, change: AssignmentChange): AssignmentTransition {
  const isShown = nomineeOf(t.next) !== undefined && !isSame(t.next.search?.demand?.brief, demand.brief);
  const updated = setSearch(t, { demand });
  return isShown ? emit(updated, { type: 'assignment.rechecked', change }) : updated;
}

/** Ends the open offer, suggestion or escalation. It isn't a miss, so the person may be asked again. */
function withdrawAsks(t: AssignmentTransition, change: AssignmentChange): AssignmentTransition {
  const { next } = t;
  const asks = next.asks.map((ask) => (isAwaited(next, ask) ? { ...ask, endedBy: change } : ask));
  const ended = setSearch(set(t, { asks, escalation: undefined }), { phase: { type: 'due' }, paging: undefined });
  return nomineeOf(next) === undefined ? ended : emit(ended, { type: 'assignment.withdrawn', because: 'changed' });
}

/** People who have already passed are skipped only if the new rule asks the same pool in the same way. */
function beginRound(
  t: AssignmentTransition,
  former: RoutingTarget,
  { rule }: Match,
  change: AssignmentChange,
): AssignmentTransition {
  const { asked, holder, search, item } = t.next;
  const isSameAsk = hasSameTarget(former, rule);
  const left = asked.filter((id) => isSameAsk || id === holder?.id || id === search?.gone?.who);
  const fresh = { demand: undefined, pool: undefined, unconfirmed: undefined, newRounds: undefined, change };
  const interrupted = isSameAsk ? search?.interrupted : undefined;
  return emit(setSearch(set(t, { asked: left }), { ...fresh, interrupted }), {
    type: 'assignment.requested',
    cause: 'changed',
    key: item.key,
    change,
  });
}
