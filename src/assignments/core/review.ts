import type { AccountId, Instant } from '../../base/shared/brand';
import type { Absence } from '../../site/people/core/absence';
import type { Assignment, Holder, WriteRefusal } from '../schema/assignment-schema';
import { deferralOf, hasPendingWrite, isPaused, isStarted, type Offer, outlastsDeadline } from './assignment';
import type { ItemFacts, RulesInForce } from './choose/match';
import { interrupt, watchShift } from './choose/shift';
import type { Team } from './choose/team';
import type { Departure } from './codes';
import { poolPosition } from './switches';
import {
  type AssignmentTransition,
  adoptJiraAssignee,
  emit,
  escalate,
  recheckHolder,
  reject,
  set,
  setSearch,
  startSearch,
  withdraw,
} from './transition';
import { keepAsking } from './waiting/paging';

/** Whether the holder can still work in the space, by what Jira has answered since `since`. */
export type HolderCheck = { readonly who: AccountId; readonly since: Instant; readonly departure?: Departure };
/** By the ID of the work item. */
export type HolderChecks = ReadonlyMap<string, HolderCheck>;

/** The router's facts about the people involved in one work item. */
export type Roster = {
  /** By pool id. */
  readonly teams: ReadonlyMap<string, Team>;
  /** Covers the holder, the nominee and a person who was named for the work item. */
  readonly inactive: ReadonlySet<AccountId>;
  readonly away: ReadonlySet<AccountId>;
  /** Each person's current or next absence of a day or more. */
  readonly leaves?: ReadonlyMap<AccountId, Absence | undefined>;
  /** People who may not see the work item, according to a fresh answer from Jira. */
  readonly hiddenFrom: readonly AccountId[];
  /** Set in the daily comparison, and for work that has just resumed. */
  readonly holderCheck?: HolderCheck;
  /**
   * Set if the rule prefers this person. A parent that is waiting for a customer doesn't count toward anyone's load.
   */
  readonly parentHolder?: AccountId;
};

/** A cached profile can be this old, so a more recent manual assignment is trusted over it. */
const PROFILE_AGE_MS = 86_400_000;

/** Ends an expired offer or suggestion, and takes work away from people who cannot keep it. */
export const reviewNomineeAndHolder = (t: AssignmentTransition, roster: Roster): AssignmentTransition =>
  reviewHolder(reviewNominee(t, roster), roster);

/** Where routing is off, offers are withdrawn and work does not count as load. */
export function applySpaceSwitch(t: AssignmentTransition, isOn: boolean): AssignmentTransition {
  const { withdrawn, search, closed, holder, escalation } = t.next;
  if (closed !== undefined || isOn !== (withdrawn === 'turned-off')) return t;
  if (isOn) return resume(t);
  const hasButtons = search !== undefined || escalation !== undefined || holder?.round !== undefined;
  const wasDeferred = deferralOf(t.next) && true;
  return hasButtons ? withdraw(set(t, { wasDeferred }), 'turned-off') : set(t, { withdrawn: 'turned-off' });
}

/** Resumes paused work if the current rules allow routing it now. */
export function resumeIfRulesAllow(
  t: AssignmentTransition,
  { version, switched, pools }: RulesInForce,
  item?: ItemFacts,
): AssignmentTransition {
  const { routing, withdrawn, matched } = t.next;
  const { rules } = switched;
  // An edit can take the work item out of the rule that paused it.
  const match = withdrawn === 'shadow' && item ? switched.match(item) : undefined;
  if (match !== undefined && match.rule.mode !== 'shadow') return resume(t);
  const pausedBy = withdrawn === 'shadow' && routing?.table === version ? rules[routing.rule] : undefined;
  const staysPaused = withdrawn === 'shadow' ? pausedBy?.mode === 'shadow' : rules.at(-1)?.mode === 'off';
  // The work item's own rule was skipped while its pool was switched off.
  const own = matched?.table === version ? matched.pool : undefined;
  const isBackOn = own !== undefined && own !== pausedBy?.pool && poolPosition(pools, own) !== 'off';
  return staysPaused && !isBackOn ? t : resume(t);
}

function resume(paused: AssignmentTransition): AssignmentTransition {
  const { routing, wasDeferred, holder, released } = paused.next;
  const t = set(paused, { wasDeferred: undefined });
  const wasInterrupted = (routing ?? wasDeferred) !== undefined && holder === undefined && released === undefined;
  return wasInterrupted ? startSearch(t, { cause: 'asked' }) : recheckHolder(set(t, { withdrawn: undefined }));
}

/** Returns why the person cannot keep the work item, if they can't. `pool` is the pool that Baton chose them from. */
export function departureOf(person: AccountId, pool: string | undefined, roster: Roster): Departure | undefined {
  if (roster.inactive.has(person)) return 'inactive';
  if (roster.hiddenFrom.includes(person)) return 'cannot-see';
  const team = pool === undefined ? undefined : roster.teams.get(pool);
  if (team === undefined) return undefined;
  const member = team.members.find(({ id }) => id === person);
  if (member === undefined) return 'left-pool';
  return member.isAssignable ? undefined : 'not-assignable';
}

function reviewNominee(t: AssignmentTransition, roster: Roster): AssignmentTransition {
  const { search, routing } = t.next;
  if (search === undefined || !('to' in search.phase)) return t;
  const { phase } = search;
  const who = phase.to;
  const departure = departureOf(who, phase.why === 'named' ? undefined : routing?.pool, roster);
  if (departure !== undefined) return reject(t, { who, because: departure });
  if (roster.away.has(who)) {
    const absence = { who, because: 'away' } as const;
    return phase.why === 'named' ? reject(t, absence) : interrupt(t, roster, absence);
  }
  if (t.at < phase.until) return watchShift(t, routing && roster.teams.get(routing.pool), roster.teams);
  if (phase.type === 'offered') return timeOut(t, phase);
  const lapsed = setSearch(t, { phase: { type: 'due' }, unconfirmed: who });
  return emit(lapsed, { type: 'assignment.withdrawn', because: 'unconfirmed' });
}

function timeOut(t: AssignmentTransition, offer: Offer): AssignmentTransition {
  const missed = reject(t, { who: offer.to, because: 'timed-out' });
  return outlastsDeadline(t.next) ? keepAsking(missed, offer) : missed;
}

/** `watchAbsentHolder` ends its own escalation, and a departure replaces it. */
const escalationForDeparture = ({ escalation }: Assignment): Assignment['escalation'] =>
  escalation?.because === 'holder-away' ? undefined : escalation;

/** An answer from before the person got the work is outdated. */
const checkOf = ({ id, since }: Holder, { holderCheck: check }: Roster): HolderCheck | undefined =>
  check?.who === id && since <= check.since ? check : undefined;

/**
 * Ends the question to the lead once the holder can work again. Access, and the permissions of a holder who didn't come
 * from a pool, aren't looked up in every run.
 */
function endDeparture(t: AssignmentTransition, holder: Holder, roster: Roster): AssignmentTransition {
  const { escalation, item } = t.next;
  if (escalation?.because !== 'holder-gone') return t;
  const isUnchecked = checkOf(holder, roster) === undefined;
  if (escalation.departure === 'cannot-see' && (isUnchecked || item.security !== undefined)) return t;
  if (escalation.departure === 'not-assignable' && holder.pool === undefined && isUnchecked) return t;
  return emit(set(t, { escalation: undefined }), { type: 'assignment.withdrawn', because: 'started' });
}

const mayBeOutdated = (departure: Departure, { pool, since }: Holder, at: Instant): boolean =>
  pool === undefined && departure === 'inactive' && at - since < PROFILE_AGE_MS;

function reviewHolder(t: AssignmentTransition, roster: Roster): AssignmentTransition {
  const { holder, routing, search } = t.next;
  const escalation = escalationForDeparture(t.next);
  if (holder === undefined || routing === undefined || search !== undefined || hasPendingWrite(t.next)) return t;
  const found = checkOf(holder, roster)?.departure;
  const departure = found ?? departureOf(holder.id, holder.pool, roster);
  if (departure === undefined) return endDeparture(t, holder, roster);
  if (found === undefined && mayBeOutdated(departure, holder, t.at)) return t;
  if (isStarted(t.next)) {
    return escalation === undefined ? escalate(t, { because: 'holder-gone', departure }) : t;
  }
  // Don't search while routing is paused: each search would end immediately with the same holder, in an endless loop.
  if (isPaused(t.next)) return t;
  const gone = { who: holder.id, because: departure };
  const left = set(reject(t, gone), { holder: undefined, write: undefined });
  return setSearch(startSearch(left, { cause: 'holder-gone' }, [holder.id]), { gone });
}

/**
 * Handles Jira's refusal to assign the holder, or to leave the work item unassigned. The search resumes where it left
 * off.
 */
export function refuseHolder(
  t: AssignmentTransition,
  because: Departure,
  refusal?: WriteRefusal,
): AssignmentTransition {
  const { holder, search, asked: before, item, released } = t.next;
  if (holder === undefined) {
    const kept = set(adoptJiraAssignee(t), { released: undefined });
    return emit(kept, { type: 'assignment.written', to: item.assignee, refusal, releasedBy: released?.by });
  }
  const gone = { who: holder.id, because };
  const asked = [...new Set([...before, holder.id])];
  const reverted = adoptJiraAssignee(
    emit(set(t, { asked }), { type: 'assignment.rejected', ...gone, by: holder.by, refusal }),
  );
  const isHeld = reverted.next.holder !== undefined;
  if (search !== undefined || (isHeld && holder.pool === undefined)) return reverted;
  const cause = isStarted(reverted.next) ? 'hand-over' : 'holder-gone';
  return setSearch(startSearch(reverted, { cause, pool: holder.pool }, asked), { gone });
}
