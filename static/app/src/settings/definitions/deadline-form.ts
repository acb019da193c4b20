import { DUE_DAY_REMINDER_MINUTES, isDueDayReminder } from '../../../../../src/base/shared/steps/due-day-reminder';
import { WHOLE_DAY_MINUTES } from '../../../../../src/base/shared/steps/working-day';
import { localZone, type NamedUnit, toMinutes } from '../../form/calendar-hours';
import type { DeadlineForm, Form } from './form';

/** Whether Baton has to know the working days for this deadline. */
const usesWorkingDays = ({ onExpiry, inWorkingDays }: DeadlineForm): boolean =>
  onExpiry === 'wait' || inWorkingDays === true;

/** Without a calendar, working days are counted in the admin's time zone. */
export const withLocalZone = (deadline: DeadlineForm): DeadlineForm =>
  usesWorkingDays(deadline) ? { ...deadline, timeZone: deadline.timeZone ?? localZone() } : deadline;

/** An example from the gallery has no time zone until an admin uses it. */
export const withLocalZones = (form: Form): Form => ({
  ...form,
  steps: form.steps.map((step) => (step.deadline ? { ...step, deadline: withLocalZone(step.deadline) } : step)),
});

/** The length and name of a day in this deadline. `hoursMinutes` is the length of a day in the definition's calendar. */
export function dayOf(
  { inWorkingDays }: DeadlineForm,
  hoursMinutes: number,
): { dayMinutes: number; dayUnit: NamedUnit } {
  if (inWorkingDays) return { dayMinutes: WHOLE_DAY_MINUTES, dayUnit: 'workingDays' };
  return { dayMinutes: hoursMinutes, dayUnit: hoursMinutes < WHOLE_DAY_MINUTES ? 'workingDays' : 'days' };
}

/**
 * The unit determines how the entire deadline is counted. Reminders and escalations set in whole days keep their number
 * of days.
 */
export function withDueIn(deadline: DeadlineForm, amount: number, unit: NamedUnit, hoursMinutes: number): DeadlineForm {
  const changed = { ...deadline, inWorkingDays: unit === 'workingDays' || undefined };
  const before = dayOf(deadline, hoursMinutes).dayMinutes;
  const after = dayOf(changed, hoursMinutes).dayMinutes;
  const convert = (minutes: number): number => (minutes % before === 0 ? (minutes / before) * after : minutes);
  const dueInMinutes = toMinutes({ amount, unit: unit === 'workingDays' ? 'days' : unit }, after);
  // The admin didn't add the suggested reminder, so it must not keep them from saving a short deadline.
  const dropsReminder =
    isDueDayReminder(deadline.remindBeforeMinutes) && dueInMinutes > 0 && dueInMinutes <= DUE_DAY_REMINDER_MINUTES;
  return withLocalZone({
    ...changed,
    dueInMinutes,
    remindBeforeMinutes: dropsReminder ? [] : deadline.remindBeforeMinutes.map(convert),
    escalate: deadline.escalate.map((level) => ({ ...level, afterMinutes: convert(level.afterMinutes) })),
  });
}

export const half = (minutes: number): number => Math.max(1, Math.floor(minutes / 2));

/** Halfway between the deadline and the last reminder that the admin added, or else the start. */
export function newReminder({ dueInMinutes, remindBeforeMinutes }: DeadlineForm): number {
  const added = remindBeforeMinutes.filter((minutes) => minutes !== DUE_DAY_REMINDER_MINUTES);
  const halfway = half(Math.min(dueInMinutes, ...added));
  return remindBeforeMinutes.includes(halfway) ? half(halfway) : halfway;
}
