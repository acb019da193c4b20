import type { Calendar } from './calendar';
import { endsNextDay } from './dates';

const OFFICE_DAY = { from: '09:00', to: '17:00' };
const WHOLE_DAY = { from: '00:00', to: '24:00' };

/** Monday to Friday, 9:00 to 17:00. */
export const officeHoursIn = (timeZone: string): Calendar => ({
  timeZone,
  hours: [1, 2, 3, 4, 5].map((day) => ({ day, ...OFFICE_DAY })),
  holidays: [],
});

/** The same working days, each 24 hours long. They change at midnight, or when the latest night shift ends. */
export function withWholeDays(calendar: Calendar): Calendar {
  const change = calendar.hours
    .filter(endsNextDay)
    .map(({ to }) => to)
    .sort()
    .at(-1);
  const whole = change === undefined ? WHOLE_DAY : { from: change, to: change };
  return { ...calendar, hours: calendar.hours.map(({ day }) => ({ day, ...whole })) };
}

/** A day with 24 working hours doesn't say when people are awake, so it gets office hours instead. */
export const withoutWholeDays = (calendar: Calendar): Calendar => ({
  ...calendar,
  hours: calendar.hours.map((span) =>
    span.from === WHOLE_DAY.from && span.to === WHOLE_DAY.to ? { ...span, ...OFFICE_DAY } : span,
  ),
});
