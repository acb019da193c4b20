import { describe, expect, it } from 'vitest';
import { minutesPerDay } from '../../src/base/shared/steps/working-day';
import {
  formatMinutes,
  newCalendar,
  toDuration,
  toMinutes,
  withMondayHours,
  withPeriod,
} from '../../static/app/src/form/calendar-hours';

const WEEK = newCalendar('Europe/Berlin');
const WORKING_DAY = 8 * 60;
const period = (day: number, from: string, to: string) => ({ day, from, to });

describe('a working day', () => {
  it.each([
    ['24 hours if there is no calendar', undefined, 24],
    ['24 hours if the calendar has no working hours', [], 24],
    ['eight hours in a new calendar', WEEK.hours, 8],
    ['five hours from 21:00 to 02:00', [period(1, '21:00', '02:00')], 5],
    [
      'as long as all periods of the longest day combined',
      [period(1, '08:00', '12:00'), period(1, '13:00', '19:30')],
      10.5,
    ],
  ])('lasts %s', (_title, hours, expected) => {
    expect(minutesPerDay(hours && { ...WEEK, hours })).toBe(expected * 60);
  });

  it('gets a second period that starts when the first one ends', () => {
    const tuesday = withPeriod(WEEK, 2).hours.filter(({ day }) => day === 2);

    expect(tuesday).toEqual([period(2, '09:00', '17:00'), period(2, '17:00', '24:00')]);
  });

  it('gets Monday’s hours when they are copied, unless it falls on the weekend', () => {
    const hours = [period(1, '07:00', '15:00'), period(3, '10:00', '11:00'), period(6, '09:00', '10:00')];

    const starts = withMondayHours({ ...WEEK, hours }).hours.map(({ day, from }) => `${day} ${from}`);

    expect(starts).toEqual(['1 07:00', '2 07:00', '3 07:00', '4 07:00', '5 07:00', '6 09:00']);
  });
});

describe('a duration', () => {
  it.each([
    [0, { amount: 0, unit: 'minutes' }],
    [45, { amount: 45, unit: 'minutes' }],
    [120, { amount: 2, unit: 'hours' }],
    [960, { amount: 2, unit: 'days' }],
    [1440, { amount: 3, unit: 'days' }],
  ])('of %i minutes is shown in the largest unit that gives a whole number', (minutes, duration) => {
    expect(toDuration(minutes, WORKING_DAY)).toEqual(duration);
    expect(toMinutes(toDuration(minutes, WORKING_DAY), WORKING_DAY)).toBe(minutes);
  });

  it('keeps the preferred unit as long as the amount is a whole number', () => {
    expect(toDuration(WORKING_DAY, WORKING_DAY, 'hours')).toEqual({ amount: 8, unit: 'hours' });
    expect(toDuration(90, WORKING_DAY, 'hours')).toEqual({ amount: 90, unit: 'minutes' });
  });

  it('uses the singular for an amount of one', () => {
    expect([formatMinutes(480, WORKING_DAY), formatMinutes(960, WORKING_DAY)]).toEqual(['1 day', '2 days']);
  });
});
