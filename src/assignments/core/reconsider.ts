import type { AccountId } from '../../base/shared/brand';
import type { Pause } from '../../base/shared/pause';
import { dueAfterPause } from '../../base/shared/pause';
import type { Assignment } from '../schema/assignment-schema';
import { deferralOf, isOfferedOffDuty, isPaused, nomineeOf, offerOf, pagesIn } from './assignment';
import { syncLeads } from './choose/lead';
import { hasPool, type ItemFacts, type Match, type NotYet, type RulesInForce } from './choose/match';
import { rematch } from './choose/rematch';
import { dropNamedPerson, isPassedOn, type Resolution, resolve, wasNamedPersonAsked } from './choose/resolve';
import { passOnAfterShift } from './choose/shift';
import type { Workers } from './choose/team';
import { changeOf, markMatched } from './jira/change';
import { applySpaceSwitch, type Roster, resumeIfRulesAllow, reviewNomineeAndHolder } from './review';
import { poolPosition } from './switches';
import { type AssignmentTransition, emit, recheckHolder, restoreRule, set, setSearch, withdraw } from './transition';
import { watchAbsentHolder } from './waiting/absent-holder';
import { endRelief, syncUrgency, watchDueTimes } from './waiting/attend';
import { applyDeferral, overridesNotYet, poolToNotify } from './waiting/defer';
import { reviewPlacement } from './waiting/misplaced';
import { repeatEscalationIfResumed } from './waiting/resumed';
import { watchStart } from './waiting/start-clock';
import { adoptStranded, adoptUnderRule, homeRuleOf, standbyRuleOf } from './waiting/stranded';

/** The current facts about one work item. */
export type RoutingFacts = {
  /** Undefined if routing is off in the space, or was never set up. */
  readonly rules?: RulesInForce;
  readonly isLicensed: boolean;
  /** Set if the work item was just read from Jira. */
  readonly item?: ItemFacts;
  /** Baton's latest pause, if it may have cost the nominee time. */
  readonly pause?: Pause;
};

/** The current facts and people, and the rule that applies. Passed to every step of the pipeline. */
export type RoutingContext = RoutingFacts &
  Roster & { readonly rules: RulesInForce; readonly match: Match | undefined; readonly notYet?: NotYet };

/** A work item in a run of the router. `match` is set if a person has to be found for it. */
export type RoutingJob = {
  readonly transition: AssignmentTransition;
  readonly roster: Roster;
  readonly match?: Match & { readonly table: number };
};

export const NO_ROSTER: Roster = { teams: new Map(), inactive: new Set(), away: new Set(), hiddenFrom: [] };

/** These steps run in order on open work that Baton routes. Each returns the transition unchanged if it doesn't apply. */
const STEPS: readonly ((t: AssignmentTransition, today: RoutingContext) => AssignmentTransition)[] = [
  syncUrgency,
  endRelief,
  rematchWithSkills,
  reviewPlacement,
  syncLeads,
  reviewNomineeAndHolder,
  applyDeferral,
  watchStart,
  watchDueTimes,
  watchAbsentHolder,
  repeatEscalationIfResumed,
  beginNewRound,
  leaveSwitchedPool,
  stopWithoutRule,
  markMatched,
];

/**
 * Decides what should happen to an assignment now, whatever the cause: switches, rules, match, review, and resolve.
 * The last step depends on the choices for more urgent work, so the router sorts the jobs and then calls `conclude` for
 * each. `dueAt` of the result says when to look again.
 */
export function reconsider(before: AssignmentTransition, facts: RoutingFacts, roster: Roster): RoutingJob {
  const switched = adoptStranded(applySettings(before, facts), facts, roster);
  const { rules } = facts;
  if (rules === undefined || !isRouted(switched.next, facts)) return { transition: switched, roster: NO_ROSTER };
  const offer = offerOf(switched.next);
  // A person may have started the work before going away, so Jira is read before their offer moves on.
  if (offer !== undefined && roster.away.has(offer.to) && facts.item === undefined)
    return { transition: set(switched, { unread: switched.next.unread ?? { isFound: true } }), roster: NO_ROSTER };

  const match = matchOf(switched.next, facts);
  const today = { ...facts, ...roster, rules, match, notYet: notYetIn(facts) };
  const stepped = STEPS.reduce((t, step) => step(t, today), switched);
  const transition = updateEscalation(stepped, switched, today);
  if (wasNamedPersonAsked(transition.next)) return reconsider(dropNamedPerson(transition), facts, roster);
  // Without a match, the search stays due, so that the router's next pass reads the work item.
  if (match === undefined || !needsPerson(transition.next))
    return { transition, roster: transition.next.search?.paging ? roster : NO_ROSTER };
  return { transition, roster, match: { ...match, table: rules.version } };
}

/** The last step of `reconsider`: finds a person, given everyone's current load. */
export function conclude({ transition: t, roster, match }: RoutingJob, workers: Workers): Resolution {
  if (match === undefined) return t;
  const situation = { ...roster, ...match, workers };
  const resolved: Resolution = isOfferedOffDuty(t.next)
    ? passOnAfterShift(t, situation, (ended) => resolve(ended, situation))
    : resolve(t, situation);
  return { ...resolved, ...adoptUnderRule(resolved, match, roster) };
}

type RosterRequest = { pools: readonly string[]; people: readonly AccountId[]; parent?: string };

/** The pools, the people and the parent work item that `reconsider` needs in its roster. */
export function rosterRequestFor(t: AssignmentTransition, facts: RoutingFacts): RosterRequest {
  const state = applySettings(t, facts).next;
  const standby = standbyRuleOf(state, facts);
  if (standby !== undefined) {
    const home = homeRuleOf(t, facts, standby);
    const pools = uniqueDefined([standby.rule.pool, home?.rule.pool, home && standby.rule.fallbackPool]);
    return { pools, people: uniqueDefined([state.holder?.id]) };
  }
  if (!isRouted(state, facts)) return { pools: [], people: [] };
  const { routing, holder, search } = state;
  const match = matchOf(state, facts);
  const rule = match?.rule;
  const afterName = (search?.to && facts.item && facts.rules?.switched.match(facts.item)?.rule) || undefined;
  return {
    pools: uniqueDefined([
      routing?.pool,
      holder?.pool,
      holder?.belongsTo?.pool,
      holder?.heldUnder?.routing.pool,
      search?.paging?.routing.pool,
      ...pagesIn(state).map(({ pool }) => pool),
      search?.pool,
      rule?.pool,
      rule?.fallbackPool,
      afterName?.pool,
      afterName?.fallbackPool,
      poolToNotify(state, notYetIn(facts)),
    ]),
    people: uniqueDefined([holder?.id, nomineeOf(state), search?.to]),
    parent: search && match?.demand.parent,
  };
}

export function needsPerson(assignment: Assignment): boolean {
  const { search, postponed } = assignment;
  const isUnplaced = search?.phase.type === 'due' || search?.phase.type === 'waiting' || isOfferedOffDuty(assignment);
  return postponed === undefined && isUnplaced;
}

/** Applies any pause, the space's switch, the license, and the rules' modes. None of these depends on people. */
function applySettings(before: AssignmentTransition, facts: RoutingFacts): AssignmentTransition {
  const { rules, isLicensed, pause } = facts;
  const t = applySpaceSwitch(extendAfterPause(restoreRule(before), pause), rules !== undefined);
  if (rules === undefined || !isRouted(t.next, facts)) return t;
  if (t.next.routing === undefined && !isLicensed) return withdraw(t, 'not-licensed');
  return isPaused(t.next) ? resumeIfRulesAllow(t, rules, facts.item) : t;
}

const isRouted = ({ closed, postponed, routing, search }: Assignment, { rules }: RoutingFacts): boolean =>
  rules !== undefined && closed === undefined && postponed === undefined && (routing ?? search) !== undefined;

/**
 * The rule that matches now or, if the work item wasn't read, the one that matched last. Work that a person passes on
 * keeps its rule for the round, and is offered regardless of the switches.
 */
function matchOf(state: Assignment, { rules, item }: RoutingFacts): Match | undefined {
  const { search, routing } = state;
  if (rules === undefined) return undefined;
  const isPersonal = search !== undefined && isPassedOn(search);
  const table = isPersonal ? rules.published : rules.switched;
  const rule = routing?.table === rules.version ? table.rules[routing.rule] : undefined;
  const kept =
    routing && hasPool(rule) && rule.mode !== 'off' && search?.demand
      ? { index: routing.rule, rule, demand: search.demand }
      : undefined;
  if (item === undefined || (isPersonal && kept !== undefined && search.phase.type !== 'waiting')) return kept;
  return table.match(item) ?? (overridesNotYet(state) ? table.notYet(item)?.next : undefined);
}

const notYetIn = ({ rules, item }: RoutingFacts): NotYet | undefined => item && rules?.switched.notYet(item);

function rematchWithSkills(t: AssignmentTransition, today: RoutingContext): AssignmentTransition {
  const skillsOf = (pool: string, person: AccountId) =>
    today.teams.get(pool)?.members.find(({ id }) => id === person)?.skills;
  return rematch(t, { ...today, skillsOf });
}

/** An open question to the lead shows the work item's facts, and only an event updates its message. */
function updateEscalation(
  t: AssignmentTransition,
  before: AssignmentTransition,
  today: RoutingContext,
): AssignmentTransition {
  if (t.next.escalation === undefined) return t;
  // Until now, Baton had no reason to follow the facts of held work.
  const isUnread = today.item === undefined && t.next.search === undefined;
  if (isUnread && before.next.escalation === undefined) return recheckHolder(t);
  if (t.events.length > 0) return t;
  const change = shownFactsOf(before.next) === shownFactsOf(t.next) ? undefined : changeOf(before, today);
  return change === undefined ? t : emit(t, { type: 'assignment.rechecked', change });
}

const shownFactsOf = ({ attention }: Assignment): string =>
  JSON.stringify([attention?.priority, attention?.type, attention?.reporter?.account, attention?.sla?.dueAt]);

/** Drops the search's fallback pool if that pool is no longer switched on. */
function leaveSwitchedPool(t: AssignmentTransition, { rules, match }: RoutingContext): AssignmentTransition {
  const { search } = t.next;
  if (search === undefined || match === undefined || !needsPerson(t.next) || isPassedOn(search)) return t;
  return poolPosition(rules.pools, search.pool) === 'on' ? t : setSearch(t, { pool: undefined });
}

function stopWithoutRule(t: AssignmentTransition, { item, match, notYet }: RoutingContext): AssignmentTransition {
  const needsRule = needsPerson(t.next) || (deferralOf(t.next) !== undefined && notYet === undefined);
  return item !== undefined && match === undefined && needsRule ? withdraw(t, 'no-rule') : t;
}

const uniqueDefined = <T>(all: readonly (T | undefined)[]): readonly T[] =>
  [...new Set(all)].filter((each) => each !== undefined);

/** After a pause, gives an offer or suggestion back the time it had left when the pause began, up to an hour. */
export function extendAfterPause(t: AssignmentTransition, pause: Pause | undefined): AssignmentTransition {
  const phase = t.next.search?.phase;
  if (pause === undefined || phase === undefined || !('to' in phase)) return t;
  const { at: askedAt = 0, until: dueAt, extendedFor } = phase;
  const until = dueAfterPause({ askedAt, dueAt, extendedFor }, pause);
  if (until === undefined || dueAt <= Math.max(pause.since, askedAt)) return t;
  const extended = setSearch(t, { phase: { ...phase, until, extendedFor: pause.until } });
  return emit(extended, { type: 'assignment.extended', until });
}

/** If no one accepts and no one decides, the people who missed their offer are asked again. */
function beginNewRound(t: AssignmentTransition): AssignmentTransition {
  const { search, asked, item } = t.next;
  if (search?.phase.type !== 'waiting' || t.at < (search.phase.newRoundAt ?? Number.POSITIVE_INFINITY)) return t;
  const { missed = [], newRounds = 0 } = search;
  const renewed = setSearch(set(t, { asked: asked.filter((id) => !missed.includes(id)) }), {
    phase: { type: 'due' },
    missed: undefined,
    interrupted: undefined,
    newRounds: newRounds + 1,
    // The round starts in the rule's first pool again, unless a person chose the pool.
    pool: isPassedOn(search) ? search.pool : undefined,
  });
  return emit(renewed, { type: 'assignment.requested', cause: 'new-round', key: item.key });
}
