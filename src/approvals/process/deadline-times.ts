import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { type Calendar, loadWorkingTime, type WorkingTime } from '../../base/time/calendar';
import { officeHoursIn, withWholeDays } from '../../base/time/office-hours';
import { directClockOf, stepClockOf } from '../core/deadlines/clock';
import { nextOverdueReminderAt, type Workday } from '../core/deadlines/overdue';
import type { Approval, OpenStep, Step, StepClock } from '../core/model';
import { reminderHoursOf, stepHoursOf } from '../notify/step-hours';

/**
 * Turns a step's deadline, such as "two working days", into its "clock": the times at which it is due, reminds, and
 * escalates. This isn't in the core because time zones are loaded on demand.
 */

/** `at` itself during working hours, and otherwise the time when work next begins. */
const firstWorkingMoment = (time: WorkingTime, hours: Calendar | undefined, at: Instant): Instant =>
  time.after(hours, at, 0);

export async function computeClock(approval: Approval, step: Step, now: Instant): Promise<StepClock | undefined> {
  const running = runningClockOf(step);
  if (running !== undefined) return running;
  if (step.deadline === undefined && approval.due === undefined) return undefined;
  return newClockOf(await loadWorkingTime(), approval, step, now);
}

/** An open step asks its approvers, except while its requests are delayed after an edit (`nextRequest`). */
const isAsked = (step: Step): step is OpenStep => step.status === 'open' && step.nextRequest === undefined;

/** Whether a step asks its approvers, but has no clock yet. A step without a deadline never gets one. */
export const lacksClock = (step: Step): boolean => isAsked(step) && step.clock === undefined;

export const runningClockOf = (step: Step): StepClock | undefined => (isAsked(step) ? step.clock : undefined);

type DueDate = NonNullable<Approval['due']>;

const OFFICE_DAY_MINUTES = 8 * 60;

/**
 * A due date has no time, so a direct request reminds when work begins on that day, or on the Friday before a weekend.
 * It doesn't if no working time has passed since the request, which is then that day's reminder.
 */
function dueDayReminders(time: WorkingTime, due: DueDate, askedAt: Instant): readonly Instant[] {
  const hours = officeHoursIn(due.timeZone);
  const remindAt = time.after(hours, due.at, -OFFICE_DAY_MINUTES);
  return remindAt > firstWorkingMoment(time, hours, askedAt) ? [remindAt] : [];
}

/** When a direct request reminds after its due date has been moved to `due`. */
export const computeMovedReminders = async (
  { startedAt }: Approval,
  due: DueDate,
  now: Instant,
): Promise<readonly Instant[]> => dueDayReminders(await loadWorkingTime(), due, startedAt).filter((at) => at > now);

/** Counts from when the requests went out, or from now if they are still to go out. */
export function newClockOf(time: WorkingTime, approval: Approval, step: Step, now: Instant): StepClock | undefined {
  const { deadline } = step;
  const { due } = approval;
  const openedAt = isAsked(step) ? step.openedAt : now;
  if (due !== undefined) return directClockOf(due.at, dueDayReminders(time, due, openedAt));
  if (deadline === undefined) return undefined;
  const hours = stepHoursOf(approval, step);
  // Working days start counting when work begins, so that the deadline and its reminders don't fall at night.
  const from = deadline.inWorkingDays ? firstWorkingMoment(time, hours, openedAt) : openedAt;
  // A working day counts as 24 hours. Other deadlines count the calendar's hours, or all hours if there is none.
  const countedHours = deadline.inWorkingDays ? withWholeDays(hours) : approval.terms.calendar;
  const afterStart = (minutes: number) => time.after(countedHours, from, minutes);
  const dueAt = afterStart(deadline.dueInMinutes);
  function beforeDue(minutes: number): Instant {
    const at = time.after(countedHours, dueAt, -minutes);
    return deadline?.inWorkingDays ? movedBackIntoHours(time, reminderHoursOf(approval, step), { at, from }) : at;
  }
  return stepClockOf(deadline, afterStart, beforeDue);
}

/** A reminder outside working hours moves back to their last hour, unless that precedes the request (`from`). */
function movedBackIntoHours(time: WorkingTime, hours: Calendar, { at, from }: { at: Instant; from: Instant }): Instant {
  const isInHours = time.stopsAt(hours, at) > at;
  if (isInHours) return at;
  const lastHour = time.after(hours, at, -60);
  return lastHour > from ? lastHour : at;
}

/** One working day from now, or the step's own time if that is shorter. Undefined if the step counts all hours. */
export async function computeExtendedDueAt(approval: Approval, step: Step, at: Instant): Promise<Instant | undefined> {
  const { deadline } = step;
  if (deadline === undefined || (!deadline.inWorkingDays && approval.terms.calendar === undefined)) return undefined;
  const time = await loadWorkingTime();
  const hours = stepHoursOf(approval, step);
  const from = firstWorkingMoment(time, hours, Math.floor(at));
  const afterOwnTime = time.after(deadline.inWorkingDays ? withWholeDays(hours) : hours, from, deadline.dueInMinutes);
  return Math.min(afterOwnTime, await addWorkday(approval, step, from));
}

/** The current day, for each step whose overdue reminder is due. Time zones are loaded only if there is such a step. */
export async function computeWorkdays(approval: Approval, at: Instant): Promise<ReadonlyMap<number, Workday>> {
  const due = [...approval.steps.entries()].filter(
    ([, step]) => at >= (nextOverdueReminderAt(approval, step) ?? Number.POSITIVE_INFINITY),
  );
  if (due.length === 0) return new Map();
  const time = await loadWorkingTime();
  const workdayIn = (hours: Calendar): Workday => ({
    startsAt: time.dayContaining(hours, at).start,
    workFrom: firstWorkingMoment(time, hours, at),
    nextDayFrom: time.nextDay(hours, at),
  });
  return new Map(due.map(([index, step]) => [index, workdayIn(reminderHoursOf(approval, step))]));
}

export async function addWorkday(approval: Approval, step: Step, at: Instant): Promise<Instant> {
  const time = await loadWorkingTime();
  return time.after(withWholeDays(stepHoursOf(approval, step)), Math.floor(at), DAY_MS / MINUTE_MS);
}
