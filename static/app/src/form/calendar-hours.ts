import { HOUR_MINUTES, isNightShift } from '../../../../src/base/shared/steps/working-day';
import type { Calendar } from '../../../../src/base/time/calendar';
import { formTexts } from '../texts/form';

const texts = formTexts.calendar;

export const DAYS = texts.days.map((name, index) => ({ day: index + 1, name }));
const WEEKDAYS = DAYS.slice(0, 5);

export const newCalendar = (timeZone: string): Calendar => ({
  timeZone,
  hours: WEEKDAYS.map(({ day }) => ({ day, from: '09:00', to: '17:00' })),
  holidays: [],
});

/** Adds a working period to a day, starting where the day's last period ends, unless that is on the next day. */
export function withPeriod(calendar: Calendar, day: number): Calendar {
  const last = calendar.hours.findLast((period) => period.day === day);
  const added =
    last === undefined || isNightShift(last)
      ? { day, from: '09:00', to: '17:00' }
      : { day, from: last.to, to: '24:00' };
  return { ...calendar, hours: [...calendar.hours, added].sort((a, b) => a.day - b.day) };
}

/** Copies Monday's hours to the other weekdays. */
export function withMondayHours(calendar: Calendar): Calendar {
  const monday = calendar.hours.filter(({ day }) => day === 1);
  const weekend = calendar.hours.filter(({ day }) => day > WEEKDAYS.length);
  const week = WEEKDAYS.flatMap(({ day }) => monday.map((period) => ({ ...period, day })));
  return { ...calendar, hours: [...week, ...weekend] };
}

export type Unit = 'minutes' | 'hours' | 'days';
/** `workingDays` is another name for `days`, used where weekends and holidays don't count. */
export type NamedUnit = Unit | 'workingDays';
export type Duration = { amount: number; unit: Unit };

const minutesPerUnit = (unit: Unit, dayMinutes: number): number =>
  ({ minutes: 1, hours: HOUR_MINUTES, days: dayMinutes })[unit];

export const toMinutes = ({ amount, unit }: Duration, dayMinutes: number): number =>
  Math.round(amount * minutesPerUnit(unit, dayMinutes));

/** Uses the preferred unit if it gives a whole number, and otherwise the largest unit that does. */
export function toDuration(minutes: number, dayMinutes: number, preferred?: Unit): Duration {
  const fits = (unit: Unit) => minutes % minutesPerUnit(unit, dayMinutes) === 0;
  const largest = (['days', 'hours'] as const).find((each) => minutes > 0 && fits(each)) ?? 'minutes';
  const unit = preferred !== undefined && fits(preferred) ? preferred : largest;
  return { amount: minutes / minutesPerUnit(unit, dayMinutes), unit };
}

export function formatMinutes(minutes: number, dayMinutes: number, dayUnit: NamedUnit = 'days'): string {
  const { amount, unit } = toDuration(minutes, dayMinutes);
  return formTexts.duration[unit === 'days' ? dayUnit : unit](amount);
}

/** Returns a summary such as `Mon to Fri, 09:00 to 17:00, Berlin time`. Omits the hours if they vary by day. */
export function describeHours({ timeZone, hours }: Calendar): string {
  const days = DAYS.filter(({ day }) => hours.some((period) => period.day === day));
  const names = days.map(({ name }) => name.slice(0, 3));
  const isRange = days.length > 2 && days.every(({ day }, index) => day - index === days[0]?.day);
  const periods = new Set(hours.map(({ from, to }) => texts.range(from, to)));
  return [
    ...(isRange ? [texts.range(names[0], names.at(-1))] : names),
    ...(periods.size === 1 ? periods : []),
    describeZone(timeZone),
  ].join(', ');
}

export const describeZone = (timeZone: string): string =>
  timeZone === 'UTC' ? timeZone : texts.zone(timeZone.split('/').at(-1)?.replaceAll('_', ' '));

export const localZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

export const localHours = (): Calendar => newCalendar(localZone());
