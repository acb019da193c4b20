import type { AccountId } from '../../base/shared/brand';
import type { Pause } from '../../base/shared/pause';
import { dueAfterPause } from '../../base/shared/pause';
import type { Assignment } from '../schema/assignment-schema';
import type { ArchiveStop } from './archive';
import { deferralOf, isFromPool, isOfferedOffDuty, isPaused, nomineeOf, offerOf, pagesIn } from './assignment';
import type { AppliedRule } from './choose/attempt';
import { syncLeads } from './choose/lead';
import { hasPool, type ItemFacts, type Match, type NotYet, type RulesInForce, type Table } from './choose/match';
import { rematch } from './choose/rematch';
import { dropNamedPerson, isPassedOn, type Resolution, resolve, wasNamedPersonAsked } from './choose/resolve';
import { passOnAfterShift } from './choose/shift';
import type { Workers } from './choose/team';
import { changeOf, markMatched } from './jira/change';
import { applyStop, resumeIfRulesAllow } from './resume';
import { type Roster, reviewNomineeAndHolder } from './review';
import { canGetNewWork } from './switches';
import { type AssignmentTransition, emit, recheckHolder, restoreRule, set, setSearch, withdraw } from './transition';
import { pageIfUnanswered } from './urgent/ask';
import { asksPersonOnCall } from './urgent/news';
import { isQuiet, isUnanswered, urgentStateOf } from './urgent/state';
import { trackUrgent } from './urgent/track';
import { watchAbsentHolder } from './waiting/absent-holder';
import { endRelief, syncUrgency, watchDueTimes } from './waiting/attend';
import { applyDeferral, overridesNotYet, poolToNotify } from './waiting/defer';
import { watchEmptied } from './waiting/emptied';
import { reviewPlacement } from './waiting/misplaced';
import { adoptOutsideRules, adoptUnderRule, homeRuleOf, standbyRuleOf } from './waiting/outside-rules';
import { repeatEscalationIfResumed } from './waiting/resumed';
import { watchStart } from './waiting/start-clock';

/**
 * Decides what happens next to one assignment, whatever made it due. The router calls `rosterRequestFor` to learn whom
 * to look up, `reconsider` to run the `STEPS`, and `conclude` to choose a person. All three are pure: they return a
 * result, such as a transition with the new assignment (`next`) and its events, and store nothing.
 */

/** The current facts about one work item. */
export type RoutingFacts = {
  /** Undefined if routing is off in the space, or was never set up, and for archived work. */
  readonly rules?: RulesInForce;
  readonly archive?: ArchiveStop;
  readonly isLicensed: boolean;
  /** Set if the work item was just read from Jira. */
  readonly item?: ItemFacts;
  /** The latest time that Atlassian's quota was used up, if that may have shortened an offer or a suggestion. */
  readonly pause?: Pause;
};

/** The current facts and people, and the rule that applies. Passed to every step of the pipeline. */
export type RoutingContext = RoutingFacts &
  Roster & { readonly rules: RulesInForce; readonly match: Match | undefined; readonly notYet?: NotYet };

/** A work item in a run of the router. `match` is set if a person has to be found for it. */
export type RoutingJob = {
  readonly transition: AssignmentTransition;
  readonly roster: Roster;
  readonly match?: AppliedRule;
};

/** The roster of a job for which no one is chosen or paged. `decideJobs` recognizes it by identity. */
export const NO_ROSTER: Roster = { teams: new Map(), inactive: new Set(), away: new Set(), hiddenFrom: [] };

/** These steps run in order on open work that Baton routes. Each returns the transition unchanged if it doesn't apply. */
const STEPS: readonly ((transition: AssignmentTransition, context: RoutingContext) => AssignmentTransition)[] = [
  syncUrgency, // Copies the priority and the SLA from Jira, so it precedes the steps that check due times.
  endRelief, // Stops looking for cover for an off-duty holder, such as when they are back.
  rematchWithSkills, // Ends an offer or suggestion that no longer fits the work item or the rules.
  reviewPlacement, // Applies a new rule to held work, and may tell the holder or hand it over.
  syncLeads, // Copies the pool's lead and stand-ins, so it precedes the steps that ask them.
  watchEmptied, // Asks the lead or the person on call about work whose assignee was removed in Jira.
  reviewNomineeAndHolder, // Ends an expired offer or suggestion, and takes work from people who can't keep it.
  applyDeferral, // Holds the search back while a rule says to wait, such as for an approval.
  watchStart, // Runs the holder's time to start, and sends its reminders.
  watchDueTimes, // Acts on due times that the holder will miss.
  watchAbsentHolder, // Asks the lead if the holder is away for a day or more.
  repeatEscalationIfResumed, // Repeats an open question to the lead when the work item comes back from waiting.
  beginNewRound,
  leaveSwitchedPool,
  stopWithoutRule,
  readWithoutRule,
  pageIfUnanswered, // Starts a search if the steps above have left urgent work to rest without a yes.
  markMatched, // Comes last, because it overwrites the facts that earlier steps compare with to find a change.
];

/** Does everything but choose a person. That depends on more urgent work, so the router sorts the jobs first. */
export function reconsider(before: AssignmentTransition, facts: RoutingFacts, roster: Roster): RoutingJob {
  const prepared = prepare(before, facts, roster);
  const { rules } = facts;
  if (rules === undefined || !isRouted(prepared.next, facts)) return { transition: prepared, roster: NO_ROSTER };
  if (facts.item === undefined && hasPersonGoneAway(prepared.next, roster)) {
    // `unread` requests the read, and `isFound` says that no event from Jira prompted it.
    const withReadRequested = set(prepared, { unread: prepared.next.unread ?? { isFound: true } });
    return { transition: withReadRequested, roster: NO_ROSTER };
  }

  const match = withSwitchedFallback(matchOf(prepared.next, facts), rules);
  const context = { ...facts, ...roster, rules, match, notYet: notYetIn(facts) };
  const afterSteps = STEPS.reduce((current, step) => step(current, context), prepared);
  const transition = updateEscalation(afterSteps, prepared, context);
  if (wasNamedPersonAsked(transition.next)) return reconsider(dropNamedPerson(transition), facts, roster);
  if (isPassedToSwitchedPool(transition.next, context)) return reconsider(dropChosenPool(transition), facts, roster);
  // Without a match, the search stays due, so that the router's next pass reads the work item.
  if (match === undefined || !needsPerson(transition.next)) {
    const repeatsOnCallOffers = transition.next.search?.paging !== undefined;
    return { transition, roster: repeatsOnCallOffers ? roster : NO_ROSTER };
  }
  const teams = isPassedOnUnderStoppedRule(transition.next, match, rules) ? inDaytime(roster) : roster.teams;
  const isFirstPoolStopped = !canGetNewWork(rules.pools, match.rule.pool);
  return { transition, roster: { ...roster, teams }, match: { ...match, table: rules.version, isFirstPoolStopped } };
}

/** Settles whether the work is urgent, and gives work without a rule one if it needs that. */
function prepare(before: AssignmentTransition, facts: RoutingFacts, roster: Roster): AssignmentTransition {
  const prepared = adoptOutsideRules(trackUrgent(applySettings(before, facts), facts, roster), facts, roster);
  const { rules, item, isLicensed } = facts;
  if (isRouted(prepared.next, facts) || rules === undefined || item === undefined) return prepared;
  const match = isLicensed ? rules.switched.match(item) : undefined;
  const paged = pageIfUnanswered(prepared, { ...roster, item, match });
  const isEditSettled = paged.next.search === undefined && paged.next.unmatched !== undefined;
  return isEditSettled ? markMatched(paged, { rules, item, match }) : paged;
}

/** They may have started or resolved the work before they left, so Jira is read before anyone else is asked. */
function hasPersonGoneAway(assignment: Assignment, { away }: Roster): boolean {
  const offer = offerOf(assignment);
  const hasLostYes = urgentStateOf(assignment) === 'answered' && assignment.holder?.yes === undefined;
  return hasLostYes || (offer !== undefined && away.has(offer.to));
}

/** The last step of `reconsider`: finds a person, given everyone's current load. */
export function conclude({ transition, roster, match }: RoutingJob, workers: Workers): Resolution {
  if (match === undefined) return transition;
  const teams = isQuiet(transition.next) ? inDaytime(roster) : roster.teams;
  const situation = { ...roster, ...match, teams, workers };
  const resolved: Resolution = isOfferedOffDuty(transition.next)
    ? passOnAfterShift(transition, situation, (ended) => resolve(ended, situation))
    : resolve(transition, situation);
  return { ...resolved, ...adoptUnderRule(resolved, match, roster) };
}

/** Work that a person passes on keeps an on-call rule that is off or in shadow mode, but such a rule wakes no one. */
function isPassedOnUnderStoppedRule({ search }: Assignment, { rule, index }: Match, rules: RulesInForce): boolean {
  const isStopped = rule.strategy === 'on-call' && !asksPersonOnCall(rules.switched.rules[index]);
  return isStopped && search !== undefined && isPassedOn(search);
}

const inDaytime = ({ teams }: Roster): Roster['teams'] =>
  new Map([...teams].map(([id, team]) => [id, team.inDaytime()]));

type RosterRequest = { pools: readonly string[]; people: readonly AccountId[]; parent?: string };

/** The pools, the people and the parent work item that `reconsider` needs in its roster. */
export function rosterRequestFor(transition: AssignmentTransition, facts: RoutingFacts): RosterRequest {
  const request = rosterForSearch(transition, facts);
  const { closed, holder, urgent } = transition.next;
  const rule = facts.item && facts.rules?.switched.match(facts.item)?.rule;
  if (closed !== undefined || !(asksPersonOnCall(rule) || urgent?.state === 'answered')) return request;
  // Urgent work may be about to be paged, whether or not it has been routed so far.
  const outsiders = pagesIn(transition.next).flatMap(({ to, why }) => (isFromPool(why) ? [] : [to]));
  return {
    ...request,
    pools: uniqueDefined([...request.pools, rule?.pool, rule?.fallbackPool]),
    people: uniqueDefined([...request.people, holder?.id, ...outsiders]),
  };
}

function rosterForSearch(transition: AssignmentTransition, facts: RoutingFacts): RosterRequest {
  const assignment = applySettings(transition, facts).next;
  // Work outside the rules has no pool yet, and its assignee may be gone. It needs the pools that may adopt it.
  const standby = standbyRuleOf(assignment, facts);
  if (standby !== undefined) {
    const home = homeRuleOf(transition, facts, standby);
    const pools = uniqueDefined([standby.rule.pool, home?.rule.pool, home && standby.rule.fallbackPool]);
    return { pools, people: uniqueDefined([assignment.holder?.id]) };
  }
  if (!isRouted(assignment, facts)) return { pools: [], people: [] };
  const { routing, holder, search } = assignment;
  const match = matchOf(assignment, facts);
  const rule = match?.rule;
  // If a person or pool that was chosen by name doesn't take the work, the rules choose again in the same run.
  const ruleAfterChoice =
    ((search?.to ?? search?.pool) && facts.item && facts.rules?.switched.match(facts.item)?.rule) || undefined;
  return {
    pools: uniqueDefined([
      routing?.pool,
      holder?.pool,
      holder?.belongsTo?.pool,
      holder?.heldUnder?.routing.pool,
      search?.paging?.routing.pool,
      ...pagesIn(assignment).map(({ pool }) => pool),
      search?.pool,
      rule?.pool,
      rule?.fallbackPool,
      ruleAfterChoice?.pool,
      ruleAfterChoice?.fallbackPool,
      poolToNotify(assignment, notYetIn(facts)),
    ]),
    people: uniqueDefined([holder?.id, nomineeOf(assignment), search?.to]),
    parent: search && match?.demand.parent,
  };
}

export function needsPerson(assignment: Assignment): boolean {
  const { search, postponed } = assignment;
  const isUnplaced = search?.phase.type === 'due' || search?.phase.type === 'waiting' || isOfferedOffDuty(assignment);
  return postponed === undefined && isUnplaced;
}

/** Applies what decides which rule and pools count: any pause, the switches, and the license. */
function applySettings(before: AssignmentTransition, facts: RoutingFacts): AssignmentTransition {
  const { rules, archive, isLicensed, pause } = facts;
  const stop = rules === undefined ? (archive ?? 'turned-off') : undefined;
  const transition = applyStop(extendAfterPause(restoreRule(before), pause), stop);
  if (rules === undefined || !isRouted(transition.next, facts)) return transition;
  if (transition.next.routing === undefined && !isLicensed) return withdraw(transition, 'not-licensed');
  return isPaused(transition.next) ? resumeIfRulesAllow(transition, rules, facts.item) : transition;
}

/** Whether the `STEPS` apply. Work is `postponed` if Jira fails or hides it, or while it waits for the site's share. */
const isRouted = ({ closed, postponed, routing, search }: Assignment, { rules }: RoutingFacts): boolean =>
  rules !== undefined && closed === undefined && postponed === undefined && (routing ?? search) !== undefined;

/**
 * The rule that matches now or, if the work item wasn't read, the one that matched last. It normally comes from
 * `switched`: the rules under the switches (off, shadow, or on) of the space and its pools. If Ben passes his work on,
 * it keeps its rule for the round even if a switch has stopped that rule, so it uses `published`: the saved rules.
 * Work that is or was urgent always follows its current rule.
 */
function matchOf(assignment: Assignment, { rules, item }: RoutingFacts): Match | undefined {
  const { search } = assignment;
  if (rules === undefined) return undefined;
  const isPassedOnByPerson = search !== undefined && isPassedOn(search) && !isUnanswered(assignment);
  const table = isPassedOnByPerson ? rules.published : rules.switched;
  const lastMatch = lastMatchOf(assignment, table, rules.version);
  if (item === undefined) return lastMatch;
  const keepsRule = isPassedOnByPerson && search.phase.type !== 'waiting' && assignment.urgent === undefined;
  if (keepsRule && lastMatch !== undefined) return lastMatch;

  const match = table.match(item);
  if (match !== undefined) return match;
  // A hand-over goes ahead despite a "not yet" rule, under the rule that would apply after the wait.
  return overridesNotYet(assignment) ? table.notYet(item)?.next : undefined;
}

/** A published rule can name a fallback pool that gets no new work. */
const withSwitchedFallback = (match: Match | undefined, { pools }: RulesInForce): Match | undefined =>
  match === undefined || canGetNewWork(pools, match.rule.fallbackPool)
    ? match
    : { ...match, rule: { ...match.rule, fallbackPool: undefined } };

/** The match that the search has stored, unless the rules have changed since, or its rule is off. */
function lastMatchOf({ search, routing }: Assignment, table: Table, version: number): Match | undefined {
  if (routing === undefined || routing.table !== version || search?.demand === undefined) return undefined;
  const rule = table.rules[routing.rule];
  return hasPool(rule) && rule.mode !== 'off' ? { index: routing.rule, rule, demand: search.demand } : undefined;
}

const notYetIn = ({ rules, item }: RoutingFacts): NotYet | undefined => item && rules?.switched.notYet(item);

function rematchWithSkills(transition: AssignmentTransition, context: RoutingContext): AssignmentTransition {
  const skillsOf = (pool: string, person: AccountId) =>
    context.teams.get(pool)?.members.find(({ id }) => id === person)?.skills;
  return rematch(transition, { ...context, skillsOf });
}

/** An open question to the lead shows the work item's facts, and only an event updates its message. */
function updateEscalation(
  transition: AssignmentTransition,
  before: AssignmentTransition,
  context: RoutingContext,
): AssignmentTransition {
  if (transition.next.escalation === undefined) return transition;
  // The stored facts of held work may be old, so a new question about it has the work item read again.
  const mayBeStale = context.item === undefined && transition.next.search === undefined;
  if (mayBeStale && before.next.escalation === undefined) return recheckHolder(transition);
  if (transition.events.length > 0) return transition;
  const change = shownFactsOf(before.next) === shownFactsOf(transition.next) ? undefined : changeOf(before, context);
  return change === undefined ? transition : emit(transition, { type: 'assignment.rechecked', change });
}

const shownFactsOf = ({ attention }: Assignment): string =>
  JSON.stringify([attention?.priority, attention?.type, attention?.reporter?.account, attention?.sla?.dueAt]);

/** Drops the search's fallback pool if that pool is no longer switched on. */
function leaveSwitchedPool(transition: AssignmentTransition, { rules, match }: RoutingContext): AssignmentTransition {
  const { search } = transition.next;
  if (search === undefined || match === undefined || !needsPerson(transition.next) || isPassedOn(search))
    return transition;
  return canGetNewWork(rules.pools, search.pool) ? transition : setSearch(transition, { pool: undefined });
}

/** Whether work that a person passed on is about to be offered in a pool that doesn't hold it, and gets no new work. */
function isPassedToSwitchedPool(assignment: Assignment, { rules, match, teams }: RoutingContext): boolean {
  const { search, holder } = assignment;
  if (search === undefined || search.to !== undefined || !isPassedOn(search) || !needsPerson(assignment)) return false;
  const pool = search.pool !== undefined && teams.has(search.pool) ? search.pool : match?.rule.pool;
  const isHoldersPool = pool === holder?.pool || pool === holder?.heldUnder?.routing.pool;
  return !isHoldersPool && !canGetNewWork(rules.pools, pool);
}

/** A hand-over ends, and its holder is told. Other work goes back to the rules. */
function dropChosenPool(transition: AssignmentTransition): AssignmentTransition {
  if (transition.next.search?.cause === 'hand-over' && !isUnanswered(transition.next))
    return withdraw(transition, 'not-accepted');
  return setSearch(transition, { pool: undefined });
}

function stopWithoutRule(
  transition: AssignmentTransition,
  { item, match, notYet }: RoutingContext,
): AssignmentTransition {
  const needsRule = needsPerson(transition.next) || (deferralOf(transition.next) !== undefined && notYet === undefined);
  return item !== undefined && match === undefined && needsRule ? withdraw(transition, 'no-rule') : transition;
}

/** Work that waits in a fallback pool can lose its rule to the first pool's switch. Only a read finds the next rule. */
function readWithoutRule(transition: AssignmentTransition, { item, match }: RoutingContext): AssignmentTransition {
  const { search, unread = {} } = transition.next;
  const isStuck = (item ?? match) === undefined && needsPerson(transition.next) && search?.phase.type !== 'due';
  return isStuck ? set(transition, { unread }) : transition;
}

const uniqueDefined = <T>(all: readonly (T | undefined)[]): readonly T[] =>
  [...new Set(all)].filter((value) => value !== undefined);

/** After a pause, gives an offer or suggestion back the time it had left when the pause began, up to an hour. */
export function extendAfterPause(transition: AssignmentTransition, pause: Pause | undefined): AssignmentTransition {
  const phase = transition.next.search?.phase;
  if (pause === undefined || phase === undefined || !('to' in phase)) return transition;
  const { at: askedAt, until: dueAt, extendedFor } = phase;
  const until = dueAfterPause({ askedAt, dueAt, extendedFor }, pause);
  if (until === undefined || dueAt <= Math.max(pause.since, askedAt)) return transition;
  const extended = setSearch(transition, { phase: { ...phase, until, extendedFor: pause.until } });
  return emit(extended, { type: 'assignment.extended', until });
}

/** If no one accepts and no one decides, the people who missed their offer are asked again. */
function beginNewRound(transition: AssignmentTransition): AssignmentTransition {
  const { search, asked, item } = transition.next;
  if (search?.phase.type !== 'waiting' || transition.at < (search.phase.newRoundAt ?? Number.POSITIVE_INFINITY))
    return transition;
  const { missed = [], newRounds = 0 } = search;
  const renewed = setSearch(set(transition, { asked: asked.filter((id) => !missed.includes(id)) }), {
    phase: { type: 'due' },
    missed: undefined,
    interrupted: undefined,
    newRounds: newRounds + 1,
    // The round starts in the rule's first pool again, unless a person chose the pool.
    pool: isPassedOn(search) ? search.pool : undefined,
  });
  return emit(renewed, { type: 'assignment.requested', cause: 'new-round', key: item.key });
}
