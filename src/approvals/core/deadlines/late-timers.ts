import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../../base/shared/durations';
import { CATCH_UP_MS, type Pause } from '../../../base/shared/pause';
import type { Approval, Step, StepClock } from '../model';
import { nextReminderAt } from './last-call';
import { silenceClockOf } from './overdue';
import { withGap } from './time-to-object';

/**
 * The "timers" of a step that approves at its deadline are its reminders and that deadline. They need the same services
 * as an approver does. So a timer that runs late shows an outage in which people couldn't object, even one that Baton
 * didn't see. This file measures that, and `outage.ts` gives the time back.
 */

/** Three runs of the sweep. */
const TOLERANCE_MS = 15 * MINUTE_MS;
const NEVER = Number.POSITIVE_INFINITY;

/** How much time a late timer leaves: a day, or the step's own time if that is shorter. */
export const extensionMsOf = ({ deadline }: Step): number =>
  Math.min(DAY_MS, (deadline?.dueInMinutes ?? NEVER) * MINUTE_MS);

/** Reminders wait while the subject is closed. */
function nextTimerAt({ subjectClosedAt }: Approval, step: Step): Instant {
  const clock = silenceClockOf(step);
  if (clock === undefined) return NEVER;
  const reminderAt = subjectClosedAt === undefined ? nextReminderAt(step) : undefined;
  return Math.min(clock.dueAt, reminderAt ?? NEVER);
}

export const isTimerDue = (approval: Approval, step: Step, at: Instant): boolean => at >= nextTimerAt(approval, step);

export const hasTimerDue = (approval: Approval, at: Instant): boolean =>
  approval.steps.some((step) => isTimerDue(approval, step, at));

/** When the step's next timer can first run. */
const firstChanceOf = (approval: Approval, step: Step): Instant =>
  Math.max(nextTimerAt(approval, step), silenceClockOf(step)?.resumedAt ?? 0);

/** Since when the step's next timer has been waiting, if it is late. */
export function timerLateSince(approval: Approval, step: Step, at: Instant): Instant | undefined {
  const since = firstChanceOf(approval, step);
  return at - since > TOLERANCE_MS ? since : undefined;
}

/** When the last call should have gone out, if `sentAt` is too long after that. */
export function lastCallLateSince({ lastCall, resumedAt = 0 }: StepClock, sentAt: Instant): Instant | undefined {
  const since = Math.max(lastCall?.madeAt ?? NEVER, resumedAt);
  return sentAt - since > TOLERANCE_MS ? since : undefined;
}

/** Notes that the approvers are owed time, and that they couldn't object while the timer was late. */
export function withLateTime(clock: StepClock, from: Instant | undefined, until: Instant): StepClock {
  if (from === undefined) return clock;
  return { ...clock, gaps: withGap(clock, { from, until, isStop: true })?.gaps, owesTime: true, ranLateAt: until };
}

/** Runs after each command, so that no command makes a timer late, or hides that it was. */
export function trackTimers(before: Approval, after: Approval, at: Instant): Approval {
  const steps = after.steps.map((step, index) => {
    const former = before.steps[index];
    if (former === undefined || !('clock' in step) || step.clock?.onExpiry !== 'approve') return step;
    if (step.status !== 'open') {
      // A decision has stopped the step before its late timer could run. An undo may still resume it.
      const lateSince = timerLateSince(before, former, at);
      return lateSince === undefined ? step : { ...step, clock: withLateTime(step.clock, lateSince, at) };
    }
    // An undo, a reopened subject, or the end of an absence brings back a reminder whose time has passed.
    const resumedAt = Math.min(at, firstChanceOf(before, former));
    return firstChanceOf(after, step) < resumedAt ? { ...step, clock: { ...step.clock, resumedAt } } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

/** A quota pause gives back time by its own rule, so it makes no timer late. One that was late before it stays so. */
export function withPauseExcused(approval: Approval, step: Step, pause: Pause): StepClock | undefined {
  const clock = silenceClockOf(step);
  const resumedAt = pause.until + CATCH_UP_MS;
  if (clock === undefined || (clock.resumedAt ?? 0) >= resumedAt) return clock;
  const mayHaveWaited = Math.min(nextTimerAt(approval, step), clock.lastCall?.at ?? NEVER) < resumedAt;
  if (!mayHaveWaited) return clock;
  return { ...withLateTime(clock, timerLateSince(approval, step, pause.since), pause.since), resumedAt };
}
