import type { Instant } from '../../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import type { Approval, Step, StepClock } from '../model';
import { silenceClockOf } from './overdue';

/** A step that approves at its deadline always reminds shortly before it. That reminder is its "last call". */

const LEAD_MS = HOUR_MS;
/** A reminder of the definition that is this close to the deadline serves as the last call. */
const LONGEST_LEAD_MS = 2 * HOUR_MS;

/** Plans the last call for the clock's present deadline, unless its time has passed. */
export function withLastCall(clock: StepClock, dueInMinutes: number, now: Instant): StepClock {
  const { onExpiry, dueAt, remindAt, lastCall } = clock;
  if (onExpiry !== 'approve') return clock;
  const ownReminderAt = remindAt.findLast((time) => dueAt - LONGEST_LEAD_MS <= time && time < dueAt);
  const at = ownReminderAt ?? dueAt - Math.min(LEAD_MS, (dueInMinutes * MINUTE_MS) / 2);
  return at <= now || at === lastCall?.at ? clock : { ...clock, lastCall: { at } };
}

/**
 * For deadlines that have moved. Returns the same approval if there are none. Only in format 2 and earlier, an open
 * step can also lack its last call.
 */
export function planLastCalls<T extends Approval>(approval: T, now: Instant): T {
  const steps = approval.steps.map((step) => {
    const clock = silenceClockOf(step);
    if (clock === undefined || step.deadline === undefined) return step;
    const planned = withLastCall(clock, step.deadline.dueInMinutes, now);
    return planned === clock ? step : { ...step, clock: planned };
  });
  return steps.every((step, index) => step === approval.steps[index]) ? approval : { ...approval, steps };
}

/** Undefined if the step has no last call, or has made it. */
function nextLastCallAt(step: Step): Instant | undefined {
  const lastCall = silenceClockOf(step)?.lastCall;
  return lastCall?.madeAt === undefined ? lastCall?.at : undefined;
}

/** The next reminder before an open step's deadline: one of the definition, or the last call. */
export function nextReminderAt(step: Step): Instant | undefined {
  if (step.status !== 'open' || step.clock === undefined) return undefined;
  const times = [step.clock.remindAt[step.clock.reminded], nextLastCallAt(step)].filter((at) => at !== undefined);
  return times.length === 0 ? undefined : Math.min(...times);
}
