import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Assignment, HolderSearch, Routing } from '../../schema/assignment-schema';
import type { AssignmentEvent } from '../../schema/event-schema';
import { canMoveWithoutConsent, isStarted } from '../assignment';
import { OCCASIONS, type SearchOccasion } from '../codes';
import { departureOf, type Roster } from '../review';
import {
  type AssignmentTransition,
  ask,
  askLeads,
  assignHolder,
  emit,
  endSearchKeepingHolder,
  escalate,
  reject,
  set,
  setSearch,
  withdraw,
} from '../transition';
import { obstacleOf, waitingPhase } from '../waiting/waiting';
import { type AssigneeRequest, asFallback, chooseIn, coveringTeamFor } from './choose';
import { haveSameLeads, leadsIn } from './lead';
import type { Match } from './match';
import type { RoutingChoice, RoutingRequest } from './route';
import { watchShift } from './shift';
import { memberWith, type Team, type Turn, type Workers, withoutPrivateAbsences } from './team';

/** Everything that the choice for one work item depends on. `table` is the version of the rules. */
export type ChoiceContext = Roster & Match & { readonly table: number; readonly workers: Workers };

export type Resolution = AssignmentTransition & { readonly turn?: Turn };

/** `formerPool` is the pool that had the work item before this attempt. */
type Attempt = ChoiceContext & { readonly search: HolderSearch; readonly team: Team; readonly formerPool?: string };
type ChosenCandidate = NonNullable<RoutingChoice['chosen']>;
type RejectedEvent = Extract<AssignmentEvent, { type: 'assignment.rejected' }>;
type ResolvedEvent = Extract<AssignmentEvent, { type: 'assignment.resolved' }>;

/** A lead has one working day to decide on a suggestion. On-call work can't wait that long. */
const CONFIRM_MINUTES = 8 * 60;

/** Advances a search by one step: to an offer, a holder, a suggestion, or waiting. */
export function resolve(t: AssignmentTransition, situation: ChoiceContext): Resolution {
  const { search } = t.next;
  if (search === undefined) return t;
  if (hasOutdatedPool(t, situation)) return resolve(setSearch(t, { pool: undefined }), situation);
  const team = teamFor(search, situation);
  if (team === undefined) return withdraw(t, 'no-rule');
  const attempt = { ...situation, search, team, formerPool: t.next.routing?.pool };

  if (modeOf(attempt) === 'shadow') return shadow(t, attempt);
  if (keepsAssignee(t, attempt)) return set(endSearchKeepingHolder(t), { released: search.release });
  const routed = adopt(t, attempt);
  return search.to === undefined ? askPool(routed, attempt) : askNamed(routed, attempt, search.to);
}

function teamFor(search: HolderSearch, { teams, rule }: ChoiceContext): Team | undefined {
  const team = teams.get(search.pool ?? rule.pool) ?? teams.get(rule.pool);
  const isPersonsChoice = isPassedOn(search) && !search.isFallback;
  return team !== undefined && team.id === rule.fallbackPool && !isPersonsChoice ? asFallback(team, rule) : team;
}

/** When a person passes work on, they expect an offer, whatever the rule's mode. */
export const isPassedOn = ({ cause, to, pool, by }: HolderSearch): boolean =>
  cause === 'hand-over' ||
  to !== undefined ||
  ((cause === 'asked' || cause === 'unattended') && pool !== undefined && by !== undefined);

/** Whether the person who was chosen by name has passed. Unless that ends a hand-over, the rules choose again. */
export const wasNamedPersonAsked = ({ search, asked }: Assignment): boolean =>
  search?.to !== undefined && search.cause !== 'hand-over' && asked.includes(search.to);

export const dropNamedPerson = (t: AssignmentTransition): AssignmentTransition =>
  setSearch(t, { to: undefined, reason: undefined, writtenBy: undefined });

/** A fallback pool applies only to the rule that named it, so it is outdated once the rule or table version changes. */
function hasOutdatedPool(
  { next: { search, routing } }: AssignmentTransition,
  { table, index }: ChoiceContext,
): boolean {
  return search?.pool !== undefined && !isPassedOn(search) && (routing?.table !== table || routing.rule !== index);
}

const modeOf = ({ rule, search }: Attempt): Match['rule']['mode'] => (isPassedOn(search) ? 'automatic' : rule.mode);

/** Whether Jira's assignee keeps the work item, whatever the rule would choose. */
function keepsAssignee({ next }: AssignmentTransition, attempt: Attempt): boolean {
  const { search, rule, team, away } = attempt;
  const { holder } = next;
  if (search.cause === 'take-back') return !rule.takesBack && (holder ?? search.release) !== undefined;
  if (holder === undefined) return false;
  if (search.cause === 'created') return !rule.takesBack || isStarted(next);
  if (search.cause !== 'reopened') return false;
  if (search.by === holder.id) return true;
  if (!isStarted(next) && team.members.some(({ id }) => id === holder.id)) return false;
  return !away.has(holder.id) && departureOf(holder.id, holder.pool, attempt) === undefined;
}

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

function adopt(t: AssignmentTransition, attempt: Attempt): AssignmentTransition {
  const { table, index, team, demand, search, hiddenFrom } = attempt;
  const routing = routingOf(table, attempt, team);
  const { routing: former, holder, escalation } = t.next;
  const isSameRule = former?.table === table && former.rule === index && former.pool === team.id;
  const hidden = [...new Set([...(search.hiddenFrom ?? []), ...hiddenFrom])];
  return setSearch(set(t, { routing, escalation: haveSameLeads(former, team) ? escalation : undefined }), {
    demand,
    release: undefined,
    hiddenFrom: hidden.length === 0 ? undefined : hidden,
    cause: search.cause === 'created' && holder !== undefined ? 'take-back' : search.cause,
    phase: isSameRule ? search.phase : { type: 'due' },
  });
}

function shadow(t: AssignmentTransition, attempt: Attempt): Resolution {
  const { choice, turn } = chooseIn(attempt.team, assigneeRequestOf(t, attempt), `shadow:${attempt.team.id}`);
  const explained = emitResolved(pause(t, attempt), attempt, choice, { outcome: 'shadow' });
  return { ...explained, turn: turn && { ...turn, topics: undefined } };
}

/** For work that was already being routed, stores the rule that paused it. For new work, just ends the search. */
function pause(t: AssignmentTransition, { table, index, rule }: Attempt): AssignmentTransition {
  const { routing, holder } = t.next;
  if (routing === undefined || holder !== undefined) return endSearchKeepingHolder(t);
  return withdraw(set(t, { routing: { ...routing, table, rule: index, ruleName: rule.name } }), 'shadow');
}

function askNamed(t: AssignmentTransition, attempt: Attempt, id: AccountId): Resolution {
  const { search, away } = attempt;
  if (t.next.asked.includes(id)) {
    if (search.cause === 'hand-over') return withdraw(t, 'not-accepted');
    return resolve(dropNamedPerson(t), attempt);
  }
  const because = departureOf(id, undefined, attempt) ?? (away.has(id) ? 'away' : undefined);
  if (because !== undefined) return resolve(reject(t, { who: id, because, by: search.by }), attempt);
  const chosen = { id, why: 'named' } as const;
  return offer(t, attempt, { chosen, candidates: [] }, chosen);
}

function askPool(t: AssignmentTransition, attempt: Attempt): Resolution {
  const { choice, turn } = chooseIn(attempt.team, assigneeRequestOf(t, attempt));
  const { chosen } = choice;
  if (chosen === undefined) return wait(t, attempt, choice);
  if (chosen.why === 'before') return assign(t, attempt, choice, chosen);
  if (chosen.id === t.next.holder?.id) return { ...assign(t, attempt, choice, chosen), turn };
  // Work that someone has accepted, started or been chosen for stays with them until a colleague agrees.
  const needsConsent = attempt.search.cause === 'unattended' && !canMoveWithoutConsent(t.next);
  if (needsConsent || attempt.search.unconfirmed !== undefined) return { ...offer(t, attempt, choice, chosen), turn };
  if (modeOf(attempt) === 'suggest') return { ...suggest(t, attempt, choice, chosen), turn };
  const needsAcceptance = attempt.rule.needsAcceptance || isPassedOn(attempt.search);
  return { ...(needsAcceptance ? offer : assign)(t, attempt, choice, chosen), turn };
}

/** The rule's skills don't apply to a different pool that a person chose. */
const skillsOf = ({ team, rule, demand }: Attempt): RoutingRequest['skills'] =>
  team.id === rule.pool || team.id === rule.fallbackPool ? demand.skills : undefined;

function assigneeRequestOf(t: AssignmentTransition, attempt: Attempt): AssigneeRequest {
  const { next, at } = t;
  const { team, workers, rule, demand, search } = attempt;
  const request = {
    ...demand,
    skills: skillsOf(attempt),
    // A person whose shift has just ended may still be on duty for another reason, but can't take over from themselves.
    asked: [...next.asked, ...shiftEndsIn(t).map(({ who }) => who)],
    hiddenFrom: next.search?.hiddenFrom,
    parentHolder: memberWith(team, workers, demand.parent) ?? attempt.parentHolder,
    formerHolder: search.formerHolder,
    keepsTurn: search.unconfirmed,
  };
  return { itemId: next.item.id, at, rule, workers, request, isHandOver: search.cause === 'hand-over' };
}

function offer(
  t: AssignmentTransition,
  attempt: Attempt,
  choice: RoutingChoice,
  { id: to, why }: ChosenCandidate,
): AssignmentTransition {
  const { rule, team, search } = attempt;
  // A person who was chosen by name may be asleep, unless they are on call.
  const isInRota = team.members.some(({ id, layer }) => id === to && layer !== undefined);
  const isOnCall = rule.strategy === 'on-call' && (isInRota || why !== 'named');
  const { minutesLeft = rule.acceptMinutes } = search.interrupted?.find(({ who }) => who === to) ?? {};
  const minutes = Math.min(minutesLeft, rule.acceptMinutes);
  const until = isOnCall ? t.at + minutes * 60_000 : team.after(to, minutes);
  const phase = {
    type: 'offered',
    round: t.sequence,
    to,
    why,
    at: t.at,
    until,
    isByRota: (isOnCall && isInRota) || undefined,
  } as const;
  const offered = setSearch(set(ask(t, 'offer', to), { escalation: undefined }), { phase, gone: undefined });
  return emitResolved(watchShift(offered, team, attempt.teams), attempt, choice, {
    outcome: 'offered',
    until,
    gone: attempt.search.gone,
  });
}

function suggest(
  t: AssignmentTransition,
  attempt: Attempt,
  choice: RoutingChoice,
  { id: to, why }: ChosenCandidate,
): AssignmentTransition {
  const { rule, team } = attempt;
  const until =
    rule.strategy === 'on-call' ? t.at + rule.acceptMinutes * 60_000 : team.after(team.lead, CONFIRM_MINUTES);
  const asked = set(askLeads(t, 'suggestion'), { escalation: undefined });
  const suggested = setSearch(asked, { phase: { type: 'suggested', round: t.sequence, to, why, at: t.at, until } });
  return emitResolved(watchShift(suggested, team, attempt.teams), attempt, choice, { outcome: 'suggested', until });
}

function assign(
  t: AssignmentTransition,
  attempt: Attempt,
  choice: RoutingChoice,
  { id, why }: ChosenCandidate,
): AssignmentTransition {
  const how = t.next.search?.cause === 'take-back' ? 'taken-back' : 'automatic';
  const told = emitResolved(ask(t, 'assigned', id), attempt, choice, {
    outcome: 'assigned',
    gone: attempt.search.gone,
  });
  const isReopened = attempt.search.cause === 'reopened' || undefined;
  return assignHolder(told, { id, how, why, pool: attempt.team.id, round: t.sequence, isReopened });
}

function wait(t: AssignmentTransition, attempt: Attempt, choice: RoutingChoice): Resolution {
  const { rule, team, teams, search } = attempt;
  const spared = team.members.filter(({ isSpared }) => isSpared).map(({ id }) => id);
  const askable = choice.candidates.filter(([id]) => !spared.includes(id));
  const obstacle = obstacleOf(t.next, askable, rule.strategy);
  const fallback = teams.get(rule.fallbackPool ?? team.id);
  // The end of a shift isn't a refusal, so the fallback pool can only provide temporary cover.
  if (obstacle === 'not-accepted' && !endsShift(t) && canFallBackTo(fallback, attempt)) {
    return resolve(setSearch(t, { pool: rule.fallbackPool, isFallback: true }), attempt);
  }
  if (obstacle === 'not-accepted' && search.cause === 'hand-over') return withdraw(t, 'not-accepted');
  // The search doesn't stay in a pool that is only covering, so the first pool is asked as soon as it can take the
  // work.
  const cover = coveringTeamFor(team, fallback, assigneeRequestOf(t, attempt), {
    isCovering: endsCoveringShift(t, attempt),
  });
  if (cover !== undefined) return askPool(adopt(t, { ...attempt, team: cover }), { ...attempt, team: cover });

  const before = t.next.search?.phase;
  const known = before?.type === 'waiting' && before.obstacle === obstacle ? before : undefined;
  const phase = waitingPhase({
    obstacle,
    known,
    leadDueAt: leadDueAt(t, attempt),
    rule,
    team,
    fallback,
    asked: t.next.asked,
    missed: search.missed,
    paging: search.paging,
    newRounds: search.newRounds,
    skills: skillsOf(attempt),
    candidates: choice.candidates,
    at: t.at,
  });
  const { escalation } = t.next;
  const waiting = set(setSearch(t, { phase }), { escalation: escalation && { ...escalation, because: obstacle } });
  const explained = known === undefined ? emitResolved(waiting, attempt, choice, { outcome: 'waiting' }) : waiting;
  const isDue = escalation === undefined && phase.escalateAt <= t.at && search.paging?.widenAt === undefined;
  return isDue ? escalate(explained, { because: obstacle }) : explained;
}

/** Undefined once the lead has been asked. A new round begins only after the lead was due to be asked. */
function leadDueAt(t: AssignmentTransition, { search: before, team }: Attempt): Instant | undefined {
  const { search, escalation } = t.next;
  if (escalation !== undefined) return undefined;
  if (beginsNewRound(t) || search?.cause === 'unattended') return t.at;
  if (search?.phase.type === 'waiting') return search.phase.escalateAt;
  // The wait goes on in the fallback pool, whose lead may have other hours.
  const formerWait = before.isFallback && before.phase.type === 'waiting' ? before.phase : undefined;
  return formerWait && Math.max(formerWait.escalateAt, team.after(team.lead, 0));
}

const beginsNewRound = ({ events }: AssignmentTransition): boolean =>
  events.some((event) => event.type === 'assignment.requested' && event.cause === 'new-round');

const canFallBackTo = (fallback: Team | undefined, { team, rule }: Attempt): boolean =>
  fallback !== undefined &&
  fallback.id !== team.id &&
  asFallback(fallback, rule).members.some(({ isSpared }) => !isSpared);

const shiftEndsIn = ({ events }: AssignmentTransition): readonly RejectedEvent[] =>
  events.filter((event) => event.type === 'assignment.rejected').filter(({ because }) => because === 'off-shift');

const endsShift = (t: AssignmentTransition): boolean => shiftEndsIn(t).length > 0;

const endsCoveringShift = (t: AssignmentTransition, { formerPool, rule }: Attempt): boolean =>
  endsShift(t) && formerPool === rule.fallbackPool;

function occasionsOf(t: AssignmentTransition, { team, rule, search }: Attempt): ResolvedEvent['occasions'] {
  const applies: Record<SearchOccasion, boolean> = {
    'shift-end': endsShift(t),
    'new-round': beginsNewRound(t),
    cover: team.id !== rule.pool && search.pool === undefined,
    fallback:
      team.id !== rule.pool && search.pool === rule.fallbackPool && team.id === search.pool && !isPassedOn(search),
  };
  const occasions = OCCASIONS.filter((each) => applies[each]);
  return occasions.length === 0 ? undefined : occasions;
}

function endedShiftIn(t: AssignmentTransition): ResolvedEvent['endedShift'] {
  const ended = shiftEndsIn(t).at(-1);
  return ended?.shiftEndedAt === undefined ? undefined : { who: ended.who, at: ended.shiftEndedAt };
}

function emitResolved(
  t: AssignmentTransition,
  attempt: Attempt,
  { chosen, candidates, declines }: RoutingChoice,
  result: Pick<ResolvedEvent, 'outcome' | 'until' | 'gone'>,
): AssignmentTransition {
  const { table, index, rule, team, demand } = attempt;
  const layer = team.members.find(({ id }) => id === chosen?.id)?.layer ?? 0;
  const isBackup = (chosen?.why === 'on-call' && layer > 0) || undefined;
  const asks = t.next.asks.map((each) => (each.round === t.sequence ? { ...each, isBackup } : each));
  return emit(set(t, { explainedAt: t.sequence, asks }), {
    type: 'assignment.resolved',
    ...result,
    to: chosen?.id,
    why: chosen?.why,
    isBackup,
    occasions: occasionsOf(t, attempt),
    endedShift: endedShiftIn(t),
    table,
    rule: index,
    ruleName: rule.name,
    pool: team.id,
    poolName: team.name,
    change: attempt.search.change,
    alsoMatched: demand.alsoMatched,
    waited: attempt.search.waited,
    skills: skillsOf(attempt),
    candidates: withoutPrivateAbsences(candidates, team),
    declines,
  });
}
