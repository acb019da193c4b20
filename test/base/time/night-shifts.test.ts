import { expect, it } from 'vitest';
import { type Calendar, loadWorkingTime } from '../../../src/base/time/calendar';
import { checkCalendar } from '../../../src/base/time/check-calendar';
import { withWholeDays } from '../../../src/base/time/office-hours';

const time = await loadWorkingTime();
/** March 1, 2027 is a Monday. */
const march = (text: string): number => Date.parse(`2027-03-${text}Z`);
const NIGHTS: Calendar = {
  timeZone: 'UTC',
  hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '21:00', to: '02:00' })),
  holidays: ['2027-03-10'],
};

it.each([
  ['past midnight', '01T23:00', 120, '02T01:00'],
  ['into Saturday, but not on Monday morning', '06T01:00', 120, '08T22:00'],
  ['into a holiday, but not the shift that begins on it', '10T01:00', 120, '11T22:00'],
  ['backward', '08T22:00', -240, '05T23:00'],
])('counts working time %s', (_, from, minutes, until) => {
  const ends = [march(from), march(until)];

  expect(time.after(NIGHTS, march(from), minutes)).toBe(march(until));
  expect(time.between(NIGHTS, Math.min(...ends), Math.max(...ends))).toBe(Math.abs(minutes) * 60_000);
});

it.each(['01T22:00', '02T00:00', '02T01:00'])('treats March %s as Monday’s working day', (at) => {
  expect(time.stopsAt(NIGHTS, march(at))).toBe(march('02T02:00'));
  expect(time.nextDay(NIGHTS, march(at))).toBe(march('02T21:00'));
  expect(time.dayContaining(NIGHTS, march(at))).toEqual({ start: march('01T00:00'), end: march('02T02:00') });
});

it.each([
  ['2027-03-27T21:00Z', 7],
  ['2027-10-30T20:00Z', 9],
])('follows the clock change in the night from %s, which has %i hours', (start, hours) => {
  const saturdays = { timeZone: 'Europe/Berlin', hours: [{ day: 6, from: '22:00', to: '06:00' }], holidays: [] };

  expect(time.stopsAt(saturdays, Date.parse(start))).toBe(Date.parse(start) + hours * 3_600_000);
});

it.each([
  ['05T01:00', '06T01:00'],
  ['05T22:00', '08T22:00'],
  ['06T01:00', '09T01:00'],
])('ends a deadline of one working day from March %s in the next shift', (from, due) => {
  expect(time.after(withWholeDays(NIGHTS), march(from), 1_440)).toBe(march(due));
});

it.each([
  [1, '02:00', '09:00', false],
  [7, '01:00', '21:00', false],
  [6, '16:00', '00:00', false],
  [1, '01:00', '09:00', true],
  [7, '22:00', '23:00', true],
  [6, '23:00', '22:00', true],
])('checks whether day %i from %s to %s overlaps Sunday night: %s', (day, from, to, overlaps) => {
  const hours = [
    { day: 7, from: '21:00', to: '02:00' },
    { day, from, to },
  ];

  expect(checkCalendar('c', { ...NIGHTS, hours }, time.isTimeZone).map(({ field }) => field)).toEqual(
    overlaps ? ['c.hours[1]'] : [],
  );
});

it.each([
  ['25:00', '02:00'],
  ['24:00', '02:00'],
  ['21:00', '02:0'],
  ['21:00', '21:00'],
])('blames only Sunday for its invalid hours from %s to %s, and not Monday too', (from, to) => {
  const hours = [
    { day: 7, from, to },
    { day: 1, from: '01:00', to: '09:00' },
  ];

  expect(checkCalendar('c', { ...NIGHTS, hours }, time.isTimeZone).map(({ field }) => field)).toEqual([
    expect.stringContaining('c.hours[0]'),
  ]);
});
