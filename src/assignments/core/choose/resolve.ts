import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Assignment, HolderSearch, Routing } from '../../schema/assignment-schema';
import { canMoveWithoutConsent, declinersOf, isStarted } from '../assignment';
import type { RoutingObstacle } from '../codes';
import { departureOf } from '../review';
import {
  type AssignmentTransition,
  ask,
  askLeads,
  assignHolder,
  endSearchKeepingHolder,
  escalate,
  leadDueAtOf,
  reject,
  set,
  setSearch,
  withdraw,
} from '../transition';
import { assigneeToAsk, hasChoiceHadItsTurn } from '../urgent/first';
import { isPaged, isQuiet, isUnanswered, urgentStateOf } from '../urgent/state';
import { nextDutyAt, workingHoursOf } from '../waiting/duty';
import { isOnlyLeadPaged, latestDeadlineOf, noteFirstQuestion } from '../waiting/paging';
import { obstacleOf, waitingPhase } from '../waiting/waiting';
import {
  beginsNewRound,
  type ChoiceContext,
  emitResolved,
  endsShift,
  requiredSkillsOf,
  type SearchAttempt,
  shiftEndsIn,
  wasSentTo,
} from './attempt';
import { type AssigneeRequest, asFallback, chooseIn, coveringTeamFor, type Selection } from './choose';
import { firstPoolBehind } from './either-pool';
import { haveSameLeads, leadsIn } from './lead';
import type { Match } from './match';
import type { RoutingChoice } from './route';
import { resolveInShadow } from './shadow';
import type { ShadowPlacement } from './shadow-load';
import { watchShift } from './shift';
import { memberWith, type Team, type Turn } from './team';

/**
 * Takes the search for an assignee one step further: picks the pool and the person, and then offers, suggests, or
 * assigns the work item, or lets it wait. Each outcome is explained in an `assignment.resolved` event.
 *
 * A rule's fallback pool is asked in two cases. If no one in the first pool accepted, the search moves there
 * (`search.pool`). If the first pool is only unavailable, the fallback pool "covers" for one choice at a time. The
 * first pool covers in the same way for a fallback pool in which no one can take the work.
 */

export type Resolution = AssignmentTransition & { readonly turn?: Turn; readonly shadowChoice?: ShadowPlacement };

type ChosenCandidate = NonNullable<RoutingChoice['chosen']>;

/** A lead has one working day to decide on a suggestion. On-call work can't wait that long. */
const CONFIRM_MINUTES = 8 * 60;

/** Advances a search by one step: to an offer, a holder, a suggestion, or waiting. */
export function resolve(transition: AssignmentTransition, context: ChoiceContext): Resolution {
  const { search } = transition.next;
  if (search === undefined) return transition;
  if (hasChoiceHadItsTurn(transition.next))
    return resolve(setSearch(transition, { to: undefined, pool: undefined }), context);
  if (hasOutdatedPool(transition, context)) return resolve(setSearch(transition, { pool: undefined }), context);
  const team = teamFor(search, context);
  if (team === undefined) return withdraw(transition, 'no-rule');
  const attempt = {
    ...context,
    search,
    team,
    formerPool: transition.next.routing?.pool,
    isPassedOn: isPassedOn(search),
  };

  if (modeOf(attempt) === 'shadow') return resolveInShadow(transition, attempt, resolve);
  if (keepsAssignee(transition, attempt)) return leaveAssignee(transition, context);
  const routed = storeRouting(transition, attempt);
  if (search.to !== undefined) return askNamed(routed, attempt, search.to);
  const assignee = assigneeToAsk(routed, attempt);
  return assignee === undefined
    ? askPool(routed, attempt)
    : offer(routed, attempt, { chosen: assignee, candidates: [] }, assignee);
}

/** The search ends, unless the work is urgent. Then it goes on until the assignee or someone else has said yes. */
function leaveAssignee(transition: AssignmentTransition, context: ChoiceContext): Resolution {
  const { search, holder } = transition.next;
  if (!isUnanswered(transition.next)) return set(endSearchKeepingHolder(transition), { released: search?.release });
  return resolve(
    setSearch(transition, { cause: holder === undefined ? 'emptied' : 'urgent', release: undefined }),
    context,
  );
}

export function teamFor(search: HolderSearch, { teams, rule }: ChoiceContext): Team | undefined {
  const team = teams.get(search.pool ?? rule.pool) ?? teams.get(rule.pool);
  const isPersonsChoice = isPassedOn(search) && !search.isFallback;
  return team !== undefined && team.id === rule.fallbackPool && !isPersonsChoice ? asFallback(team, rule) : team;
}

/**
 * Whether a person (`by`) passed the work on, to a colleague (`to`) or a pool. They expect an offer, whatever the
 * rule's mode. An `asked` search was requested, and an `unattended` one replaces an off-duty holder.
 */
export function isPassedOn({ cause, to, pool, by }: HolderSearch): boolean {
  if (cause === 'hand-over' || to !== undefined) return true;
  const isPoolChosenByPerson = pool !== undefined && by !== undefined;
  return (cause === 'asked' || cause === 'unattended') && isPoolChosenByPerson;
}

/** Whether the person chosen by name didn't take the work, so that the rules choose again. A hand-over ends instead. */
export const wasNamedPersonAsked = ({ search, asked }: Assignment): boolean =>
  search?.to !== undefined && search.cause !== 'hand-over' && asked.includes(search.to);

export const dropNamedPerson = (transition: AssignmentTransition): AssignmentTransition =>
  setSearch(transition, { to: undefined, reason: undefined, writtenBy: undefined });

/** A fallback pool applies only to the rule that named it, so it is outdated once the rule or table version changes. */
function hasOutdatedPool(
  { next: { search, routing } }: AssignmentTransition,
  { table, index }: ChoiceContext,
): boolean {
  return search?.pool !== undefined && !isPassedOn(search) && (routing?.table !== table || routing.rule !== index);
}

const modeOf = (attempt: SearchAttempt): Match['rule']['mode'] =>
  attempt.isPassedOn ? 'automatic' : attempt.rule.mode;

/**
 * Whether the choice that was made in Jira stands. A rule that `takesBack` replaces it before the work starts. A
 * `take-back` search follows such a choice: a person has set the assignee, or removed them (`search.release`).
 */
function keepsAssignee({ next }: AssignmentTransition, attempt: SearchAttempt): boolean {
  const { search, rule, team, away } = attempt;
  const { holder } = next;
  const takesBack = mayTakeBack(next, rule);
  if (search.cause === 'take-back') return !takesBack && (holder ?? search.release) !== undefined;
  if (holder === undefined) return false;
  if (search.cause === 'created') return !takesBack || isStarted(next);
  if (search.cause !== 'reopened' || isUnanswered(next)) return false;
  // Reopened work stays with a holder who reopened it. A member's unstarted work goes through the usual choice, which
  // prefers them. Any other holder keeps it unless they are away or gone.
  if (search.by === holder.id) return true;
  if (!isStarted(next) && team.members.some(({ id }) => id === holder.id)) return false;
  return !away.has(holder.id) && departureOf(holder.id, holder.pool, attempt) === undefined;
}

/** Urgent work isn't taken from a person who has said yes. */
const mayTakeBack = (assignment: Assignment, rule: Match['rule']): boolean =>
  rule.takesBack && urgentStateOf(assignment) !== 'answered';

/** The parts of a rule that are stored with the work item. */
export const termsOf = (table: number, { index, rule }: Match): Omit<Routing, 'pool' | 'poolName' | 'lead'> => ({
  table,
  rule: index,
  ruleName: rule.name,
  isOnCall: rule.strategy === 'on-call' || undefined,
  takesBack: rule.takesBack || undefined,
  comments: rule.comments || undefined,
  startMinutes: rule.startMinutes,
  acceptMinutes: rule.strategy === 'on-call' ? rule.acceptMinutes : undefined,
});

export const routingOf = (table: number, match: Match, team: Team): Routing => ({
  ...termsOf(table, match),
  pool: team.id,
  poolName: team.name,
  ...leadsIn(team),
});

function storeRouting(transition: AssignmentTransition, attempt: SearchAttempt): AssignmentTransition {
  const { table, index, team, demand, search, hiddenFrom } = attempt;
  const routing = routingOf(table, attempt, team);
  const { routing: former, holder, escalation } = transition.next;
  const isSameRule = former?.table === table && former.rule === index && former.pool === team.id;
  // Paging widens in the rule's own pool, whichever pool was asked first.
  const ownTeam = attempt.teams.get(attempt.rule.pool);
  const hidden = [...new Set([...(search.hiddenFrom ?? []), ...hiddenFrom])];
  return setSearch(set(transition, { routing, escalation: haveSameLeads(former, team) ? escalation : undefined }), {
    demand,
    release: undefined,
    leadDueAt: undefined,
    hiddenFrom: hidden.length === 0 ? undefined : hidden,
    paging:
      search.paging && ownTeam ? { ...search.paging, routing: routingOf(table, attempt, ownTeam) } : search.paging,
    cause: search.cause === 'created' && holder !== undefined ? 'take-back' : search.cause,
    phase: isSameRule ? search.phase : { type: 'due' },
  });
}

function askNamed(transition: AssignmentTransition, attempt: SearchAttempt, id: AccountId): Resolution {
  const { search, away } = attempt;
  if (transition.next.asked.includes(id)) {
    if (search.cause === 'hand-over' && !isUnanswered(transition.next)) return withdraw(transition, 'not-accepted');
    return resolve(dropNamedPerson(transition), attempt);
  }
  const because = departureOf(id, undefined, attempt) ?? (away.has(id) ? 'away' : undefined);
  if (because !== undefined) return resolve(reject(transition, { who: id, because, by: search.by }), attempt);
  const chosen = { id, why: 'named' } as const;
  return offer(transition, attempt, { chosen, candidates: [] }, chosen);
}

function askPool(transition: AssignmentTransition, attempt: SearchAttempt): Resolution {
  const { choice, turn } = chooseIn(attempt.team, assigneeRequestOf(transition, attempt));
  const { chosen } = choice;
  if (chosen === undefined || isTooLateToAsk(transition, chosen))
    return fallBackOrWait(transition, attempt, { ...choice, chosen: undefined });
  if (isUnanswered(transition.next)) {
    const isSuggested = modeOf(attempt) === 'suggest' && attempt.search.unconfirmed === undefined;
    return { ...(isSuggested ? suggest : offer)(transition, attempt, choice, chosen), turn };
  }
  return askChosen(transition, attempt, { choice, turn }, chosen);
}

/** After two hours of paging, only those on call and the lead are asked. */
const isTooLateToAsk = (transition: AssignmentTransition, { why }: ChosenCandidate): boolean =>
  isPaged(transition.next) && isOnlyLeadPaged(transition) && why !== 'on-call';

/** Moving work to another pool ends the question to the lead, so someone there has to be asked in their place. */
function canAskSomeoneNow(transition: AssignmentTransition, attempt: SearchAttempt): boolean {
  const { chosen } = chooseIn(attempt.team, assigneeRequestOf(transition, attempt)).choice;
  return chosen !== undefined && !isTooLateToAsk(transition, chosen);
}

function askChosen(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  { choice, turn }: Selection,
  chosen: ChosenCandidate,
): Resolution {
  // The former or current holder needs no offer, and getting work back uses up no turn.
  if (chosen.why === 'before') return assign(transition, attempt, choice, chosen);
  if (chosen.id === transition.next.holder?.id) return { ...assign(transition, attempt, choice, chosen), turn };
  // If the holder is off duty, work that they accepted, started, or were chosen for stays until a colleague agrees.
  // So does an assignee field that a person emptied.
  const { cause } = attempt.search;
  const needsConsent = cause === 'emptied' || (cause === 'unattended' && !canMoveWithoutConsent(transition.next));
  const hasSuggestionLapsed = attempt.search.unconfirmed !== undefined;
  if (needsConsent || hasSuggestionLapsed) return { ...offer(transition, attempt, choice, chosen), turn };
  if (modeOf(attempt) === 'suggest') return { ...suggest(transition, attempt, choice, chosen), turn };
  const needsAcceptance = attempt.rule.needsAcceptance || attempt.isPassedOn;
  return { ...(needsAcceptance ? offer : assign)(transition, attempt, choice, chosen), turn };
}

export function assigneeRequestOf(transition: AssignmentTransition, attempt: SearchAttempt): AssigneeRequest {
  const { next, at } = transition;
  const { team, workers, rule, demand, search } = attempt;
  const declined = declinersOf(next);
  // Work comes back from the fallback pool only to those who haven't declined it.
  const isComingBack = search.pool !== undefined && search.pool === rule.fallbackPool && team.id === rule.pool;
  const request = {
    ...demand,
    skills: requiredSkillsOf(attempt),
    // A person whose shift has just ended may still be on duty for another reason, but can't take over from themselves.
    asked: [...next.asked, ...shiftEndsIn(transition).map(({ who }) => who), ...(isComingBack ? declined : [])],
    declined,
    hiddenFrom: next.search?.hiddenFrom,
    parentHolder: memberWith(team, workers, demand.parent) ?? attempt.parentHolder,
    formerHolder: search.formerHolder,
    keepsTurn: search.unconfirmed,
  };
  return { itemId: next.item.id, at, rule, workers, request, isHandOver: search.cause === 'hand-over' };
}

function offer(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  choice: RoutingChoice,
  { id: to, why }: ChosenCandidate,
): AssignmentTransition {
  const { rule, team, search } = attempt;
  // On-call offers count clock time, others working time. A person chosen by name may sleep on, unless paged or on call.
  const isInRota = team.members.some(({ id, layer }) => id === to && layer !== undefined);
  const isOnCall = rule.strategy === 'on-call' && (isInRota || why !== 'named' || isUnanswered(transition.next));
  const { minutesLeft = rule.acceptMinutes } = search.interrupted?.find(({ who }) => who === to) ?? {};
  const minutes = Math.min(minutesLeft, rule.acceptMinutes);
  const until = isOnCall
    ? Math.min(transition.at + minutes * 60_000, latestDeadlineOf(transition))
    : team.after(to, minutes);
  const phase = {
    type: 'offered',
    round: transition.sequence,
    to,
    why,
    at: transition.at,
    until,
    isByRota: (isOnCall && isInRota) || undefined,
  } as const;
  const asked = ask(noteFirstQuestion(transition), 'offer', to);
  const offered = setSearch(set(asked, { escalation: undefined }), { phase, gone: undefined });
  return emitResolved(watchShift(offered, team, attempt.teams), attempt, choice, {
    outcome: 'offered',
    until,
    gone: attempt.search.gone,
  });
}

function suggest(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  choice: RoutingChoice,
  { id: to, why }: ChosenCandidate,
): AssignmentTransition {
  const { rule, team } = attempt;
  const until =
    rule.strategy === 'on-call' ? transition.at + rule.acceptMinutes * 60_000 : team.after(team.lead, CONFIRM_MINUTES);
  const asked = set(askLeads(transition, 'suggestion'), { escalation: undefined });
  const suggested = setSearch(asked, {
    phase: { type: 'suggested', round: transition.sequence, to, why, at: transition.at, until },
  });
  return emitResolved(watchShift(suggested, team, attempt.teams), attempt, choice, { outcome: 'suggested', until });
}

function assign(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  choice: RoutingChoice,
  { id, why }: ChosenCandidate,
): AssignmentTransition {
  const how = transition.next.search?.cause === 'take-back' ? 'taken-back' : 'automatic';
  const explained = emitResolved(ask(transition, 'assigned', id), attempt, choice, {
    outcome: 'assigned',
    gone: attempt.search.gone,
  });
  const isReopened = attempt.search.cause === 'reopened' || undefined;
  return assignHolder(explained, { id, how, why, pool: attempt.team.id, round: transition.sequence, isReopened });
}

function fallBackOrWait(transition: AssignmentTransition, attempt: SearchAttempt, choice: RoutingChoice): Resolution {
  const { rule, team, teams, search } = attempt;
  const neverAsked = team.members.filter(({ isNeverAsked }) => isNeverAsked).map(({ id }) => id);
  const askable = choice.candidates.filter(([id]) => !neverAsked.includes(id));
  const obstacle = obstacleOf(transition.next, askable, rule.strategy);
  const fallback = teams.get(rule.fallbackPool ?? team.id);
  // Paged work waits for no pool but its rule's.
  const isDeadEnd =
    search.pool !== undefined && team.id !== rule.pool && (!search.isFallback || obstacle !== 'not-accepted');
  if (isDeadEnd && isUnanswered(transition.next)) return resolve(setSearch(transition, { pool: undefined }), attempt);
  const first = firstPoolBehind(attempt);
  const atHome = first && { ...attempt, team: first };
  if (atHome !== undefined && canAskSomeoneNow(transition, atHome))
    return askPool(storeRouting(transition, atHome), atHome);
  // The end of a shift isn't a refusal, so the fallback pool can only provide temporary cover.
  if (obstacle === 'not-accepted' && !endsShift(transition) && canFallBackTo(fallback, transition, attempt)) {
    return resolve(
      setSearch(transition, { pool: rule.fallbackPool, isFallback: true, isPoolChosen: undefined }),
      attempt,
    );
  }
  const endsHandOver = obstacle === 'not-accepted' && search.cause === 'hand-over' && !isUnanswered(transition.next);
  return endsHandOver ? withdraw(transition, 'not-accepted') : coverOrWait(transition, attempt, choice, obstacle);
}

/** Covering leaves `search.pool` alone, so the next choice tries the first pool again. */
function coverOrWait(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  choice: RoutingChoice,
  obstacle: RoutingObstacle,
): Resolution {
  const { rule, team, teams, search } = attempt;
  // Urgent work can't wait for the pool that a person chose.
  if (wasSentTo(search, team.id) && !isUnanswered(transition.next)) return wait(transition, attempt, choice, obstacle);
  const cover = coveringTeamFor(team, teams.get(rule.fallbackPool ?? team.id), assigneeRequestOf(transition, attempt), {
    isCovering: endsCoveringShift(transition, attempt),
  });
  const coverAttempt = cover && { ...attempt, team: cover };
  if (coverAttempt === undefined || !canAskSomeoneNow(transition, coverAttempt))
    return wait(transition, attempt, choice, obstacle);
  return askPool(storeRouting(transition, coverAttempt), coverAttempt);
}

/** Lets the work item wait, and asks the lead once that is due. Only a new obstacle is explained in an event. */
function wait(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  choice: RoutingChoice,
  obstacle: RoutingObstacle,
): Resolution {
  const { rule, team, teams, search } = attempt;
  const fallback = teams.get(rule.fallbackPool ?? team.id);
  const before = transition.next.search?.phase;
  const ongoingWait = before?.type === 'waiting' && before.obstacle === obstacle ? before : undefined;
  const phase = waitingPhase({
    obstacle,
    ongoingWait,
    leadDueAt: leadDueAt(transition, attempt),
    rule,
    team,
    fallback,
    firstPool: firstPoolBehind(attempt),
    asked: transition.next.asked,
    missed: search.missed,
    paging: search.paging,
    newRounds: search.newRounds,
    skills: requiredSkillsOf(attempt),
    formerSkills: attempt.demand.formerSkills,
    candidates: choice.candidates,
    isQuiet: isQuiet(transition.next),
    isHandOver: search.cause === 'hand-over',
    at: transition.at,
  });
  const { escalation } = transition.next;
  const waiting = set(setSearch(transition, { phase }), {
    escalation: escalation && { ...escalation, because: obstacle },
  });
  const explained =
    ongoingWait === undefined ? emitResolved(waiting, attempt, choice, { outcome: 'waiting' }) : waiting;
  // While `widenAt` is set, more people of the on-call rotation are asked before the lead.
  const isLeadDue =
    escalation === undefined && phase.escalateAt <= transition.at && search.paging?.widenAt === undefined;
  return isLeadDue ? escalate(explained, { because: obstacle }) : explained;
}

/** The time for asking the lead, if one is already fixed. In a new round, or for an off-duty holder, it is now. */
function leadDueAt(transition: AssignmentTransition, { search: before, team }: SearchAttempt): Instant | undefined {
  const { search, escalation } = transition.next;
  if (escalation !== undefined) return undefined;
  if (beginsNewRound(transition) || search?.cause === 'unattended') return transition.at;
  if (search?.phase.type === 'waiting') return search.phase.escalateAt;
  // The wait goes on in a new search, or under another rule or pool, whose lead may have other hours.
  // If the former lead has heard already, that time is past, and the new lead hears as soon as they are at work.
  const formerTime = leadDueAtOf({ search: before });
  return formerTime && nextDutyAt(workingHoursOf(team, team.lead), Math.max(formerTime, transition.at));
}

function canFallBackTo(fallback: Team | undefined, transition: AssignmentTransition, attempt: SearchAttempt): boolean {
  if (fallback === undefined || fallback.id === attempt.team.id) return false;
  const team = asFallback(fallback, attempt.rule);
  if (isUnanswered(transition.next))
    return !isOnlyLeadPaged(transition) && canAskSomeoneNow(transition, { ...attempt, team });
  if (transition.next.escalation !== undefined) return canAskSomeoneNow(transition, { ...attempt, team });
  // Other work can wait there for the next shift.
  return team.members.some(({ isNeverAsked }) => !isNeverAsked);
}

const endsCoveringShift = (transition: AssignmentTransition, { formerPool, rule }: SearchAttempt): boolean =>
  endsShift(transition) && formerPool === rule.fallbackPool;
