import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Holder } from '../../schema/assignment-schema';
import { hasBegun, isOnCallWork, leadsOf, waitsForOthers } from '../assignment';
import type { ItemFacts, NotYet } from '../choose/match';
import { isShiftRunning, nextAtWork, type Team } from '../choose/team';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, set, setAttention } from '../transition';
import { hasTimeToStart, START_KEY } from './due';
import { addDutyMinutes, anyOf, minutesOnDuty, poolTimetable, workingHoursOf } from './duty';
import { recheckTimeOf } from './not-yet';

/**
 * A rule can give the holder a time to start the work. Its clock runs twice: first until the holder is reminded, and
 * then, marked as `isOverdue`, until the lead is told. It stops while the work waits for others or a "not yet" rule.
 */

type StartClock = NonNullable<Holder['startClock']>;

type StartClockContext = Roster & { readonly item?: ItemFacts; readonly notYet?: NotYet };

/** Runs while the holder or anyone in the pool is at work, or around the clock for work that someone is on call for. */
type Timer = {
  after(minutes: number): Instant;
  minutesUntil(at: Instant): number;
  /** The earliest time, at or after `at`, when the lead may be notified. */
  whenLeadIsIn(at: Instant): Instant;
};

/** Starts, stops, or ends the clock, and sends the reminder that is due. */
export function watchStart(transition: AssignmentTransition, context: StartClockContext): AssignmentTransition {
  const { teams, away } = context;
  const { holder, routing } = transition.next;
  if (holder === undefined || routing?.startMinutes === undefined || !hasTimeToStart(transition.next))
    return transition;
  const team = teams.get(routing.pool);
  if (team === undefined || hasBegun(transition.next)) return withClock(transition, { type: 'ended' });

  const { id: who, startClock: clock } = holder;
  const timer = timerOf(transition, holder, team, context);
  const isOverdue = clock?.isOverdue;
  const notYet = notYetOn(clock, context);
  const isStopped = notYet !== undefined || waitsForOthers(transition.next);
  if (!isStopped && clock?.type === 'running' && transition.at < clock.dueAt) return transition;
  const minutesLeft = minutesLeftOn(clock, timer) ?? routing.startMinutes;
  if (isStopped) return withClock(transition, { type: 'stopped', minutesLeft, isOverdue, notYet });
  if (clock?.type !== 'running') return runClock(transition, timer, timer.after(minutesLeft), isOverdue);

  // The clock has run out.
  if (isOverdue) return notifyLeads(transition, who, leadsOf(team));
  // A holder who is away can't act on the reminder, so the lead doesn't wait for them.
  const overdue = runClock(transition, timer, away.has(who) ? transition.at : timer.after(routing.startMinutes), true);
  return emit(overdue, { type: 'assignment.reminded', who, to: who });
}

/** Gives unstarted work its whole time to start again, counted from the edit that made another rule match. */
export function restartClock(
  transition: AssignmentTransition,
  editedAt: Instant,
  roster: Pick<Roster, 'teams'>,
): AssignmentTransition {
  const { holder, routing, attention } = transition.next;
  if (holder === undefined || routing === undefined || hasBegun(transition.next)) return transition;
  const handled = attention?.handled?.filter((key) => key !== START_KEY);
  const reset = setAttention(withClock(transition, undefined), { handled });
  const team = roster.teams.get(routing.pool);
  if (team === undefined || routing.startMinutes === undefined || waitsForOthers(transition.next)) return reset;
  const timer = timerOf({ ...transition, at: Math.max(editedAt, holder.since) }, holder, team, roster);
  return withClock(reset, { type: 'running', dueAt: timer.after(routing.startMinutes) });
}

/** Work that a rule holds back gets no start reminders. Reuses the last result unless the work item was just read. */
function notYetOn(
  clock: StartClock | undefined,
  { item, notYet }: StartClockContext,
): { recheckAt?: Instant } | undefined {
  if (item === undefined) return clock?.type === 'stopped' ? clock.notYet : undefined;
  return notYet && { recheckAt: recheckTimeOf(notYet) };
}

const withClock = (transition: AssignmentTransition, startClock: StartClock | undefined): AssignmentTransition =>
  set(transition, { holder: transition.next.holder && { ...transition.next.holder, startClock } });

const runClock = (
  transition: AssignmentTransition,
  timer: Timer,
  endsAt: Instant,
  isOverdue: true | undefined,
): AssignmentTransition =>
  withClock(transition, { type: 'running', dueAt: isOverdue ? timer.whenLeadIsIn(endsAt) : endsAt, isOverdue });

function notifyLeads(
  transition: AssignmentTransition,
  who: AccountId,
  leads: readonly AccountId[],
): AssignmentTransition {
  const ended = withClock(transition, { type: 'ended', isOverdue: true });
  return leads
    .filter((to) => to !== who)
    .reduce((notified, to) => emit(notified, { type: 'assignment.reminded', who, to }), ended);
}

function minutesLeftOn(clock: StartClock | undefined, timer: Timer): number | undefined {
  if (clock?.type === 'running') return Math.ceil(timer.minutesUntil(clock.dueAt));
  return clock?.type === 'stopped' ? clock.minutesLeft : undefined;
}

function timerOf(
  { next, at }: AssignmentTransition,
  { id, why, belongsTo }: Holder,
  team: Team,
  { teams }: Pick<Roster, 'teams'>,
): Timer {
  const onCallTeam = (belongsTo && teams.get(belongsTo.pool)) ?? team;
  const isSomeoneOnCall = why === 'on-call' || isShiftRunning(onCallTeam);
  if (isOnCallWork(next) && isSomeoneOnCall) {
    return {
      whenLeadIsIn: (then) => then,
      after: (minutes) => at + minutes * MINUTE_MS,
      minutesUntil: (then) => Math.max(0, then - at) / MINUTE_MS,
    };
  }
  // The holder's absence doesn't stop the time.
  const hours = anyOf([workingHoursOf(team, id), poolTimetable(team)]);
  return {
    whenLeadIsIn: (then) => nextAtWork(team.later(then), team.lead),
    after: (minutes) => addDutyMinutes(hours, at, minutes),
    minutesUntil: (then) => minutesOnDuty(hours, at, then),
  };
}
