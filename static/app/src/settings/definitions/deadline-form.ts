import { localZone, type NamedUnit, toMinutes, WHOLE_DAY_MINUTES } from '../../form/calendar-hours';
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
  return withLocalZone({
    ...changed,
    dueInMinutes: toMinutes({ amount, unit: unit === 'workingDays' ? 'days' : unit }, after),
    remindBeforeMinutes: deadline.remindBeforeMinutes.map(convert),
    escalate: deadline.escalate.map((level) => ({ ...level, afterMinutes: convert(level.afterMinutes) })),
  });
}
