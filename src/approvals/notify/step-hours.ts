import type { Calendar } from '../../base/time/calendar';
import { officeHoursIn, withoutWholeDays } from '../../base/time/office-hours';
import type { Approval, Step } from '../core/model';

/** The definition's working hours, or else office hours in the deadline's time zone. */
export const stepHoursOf = ({ terms, due }: Approval, { deadline }: Step): Calendar =>
  terms.calendar ?? officeHoursIn(due?.timeZone ?? deadline?.timeZone ?? 'UTC');

/** The hours in which a step reminds people. */
export const reminderHoursOf = (approval: Approval, step: Step): Calendar =>
  withoutWholeDays(stepHoursOf(approval, step));
