import { expect, it } from 'vitest';
import { readTypedPeriod, suggestPeriods } from '../../../src/base/time/typed-period';

/** Wednesday, October 21, in Berlin. The clocks go back on the 25th. */
const NOW = Date.parse('2026-10-21T10:00+02:00');
const read = (text: string, zone = 'Europe/Berlin') => readTypedPeriod(text, zone, NOW);
const berlin = (time: string): number => Date.parse(`2026-10-${time}${time < '25T03' ? '+02:00' : '+01:00'}`);

it.each([
  ['for 1 hour', '21T11:00'],
  ['for an hour', '21T11:00'],
  ['for half an hour', '21T10:30'],
  ['for 1.5 hours', '21T11:30'],
  ['for 1h30m', '21T11:30'],
  ['for 2 hours and 15 minutes', '21T12:15'],
  ['45 min', '21T10:45'],
  ['for two days', '23T10:00'],
  ['for a week', '28T10:00'],
  ['until 14:00', '21T14:00'],
  ['until 14:00.', '21T14:00'],
  ['till 2pm', '21T14:00'],
  ['until 2:30 p.m.', '21T14:30'],
  ['until noon', '21T12:00'],
  ['until midnight', '22T00:00'],
  ['21 oct', '22T00:00'],
  ['until wednesday 9:00', '28T09:00'],
  ['until tomorrow 02:30', '22T02:30'],
  ['today', '22T00:00'],
  ['for the rest of the day', '22T00:00'],
  ['until tomorrow 9:00', '22T09:00'],
  ['until 9am tomorrow', '22T09:00'],
  ['until monday at 12am', '26T00:00'],
  ['until oct 23 at 8:30', '23T08:30'],
  ['until friday', '23T00:00'],
  ['through friday', '24T00:00'],
  ['from today until friday', '23T00:00'],
  ['from now until 11:00', '21T11:00'],
])('reads “%s” as a period from now until %s', (text, until) => {
  const endsMidDay = until.endsWith('T00:00') ? undefined : true;

  expect(read(text)).toEqual({ ok: true, value: { until: berlin(until), endsMidDay } });
});

it.each([
  ['from monday until friday', '26T00:00', '30T00:00'],
  ['tomorrow', '22T00:00', '23T00:00'],
  ['on friday', '23T00:00', '24T00:00'],
  ['fri', '23T00:00', '24T00:00'],
  ['on 25 oct', '25T00:00', '26T00:00'],
  ['from mon through thu', '26T00:00', '30T00:00'],
  ['from 24 oct for 2 days', '24T00:00', '26T00:00'],
  ['from 2026-10-22 until 2026-10-27', '22T00:00', '27T00:00'],
  ['from friday for 1 day', '23T00:00', '24T00:00'],
  ['from 13:00 until 15:00', '21T13:00', '21T15:00'],
  ['13:00-15:00', '21T13:00', '21T15:00'],
  ['tomorrow from 9am to 11am', '22T09:00', '22T11:00'],
  ['from friday 14:00 for 2 hours', '23T14:00', '23T16:00'],
])('reads “%s” as a period from %s until %s', (text, from, until) => {
  expect(read(text)).toMatchObject({ value: { from: berlin(from), until: berlin(until) } });
});

it.each([
  ['14:00', 'start-or-end'],
  ['friday 14:00', 'start-or-end'],
  ['until next friday', 'unclear-day'],
  ['until 10/11', 'unclear-day'],
  ['until 2', 'unclear-time'],
  ['until friday at 9', 'unclear-time'],
  ['midnight', 'start-or-end'],
  ['on wednesday', 'which-week'],
  ['from wednesday until friday', 'which-week'],
  ['through wednesday', 'which-week'],
  ['until wednesday 14:00', 'which-week'],
  ['wednesday from 2pm to 4pm', 'which-week'],
  ['monday to friday', 'last-day-or-back'],
  ['26 oct - 30 oct', 'last-day-or-back'],
  ['until tomorrow 2:30', 'am-or-pm'],
  ['until sunday 02:30', 'repeated-time'],
  ['from monday', 'no-end'],
  ['until 2:30', 'time-passed'],
  ['from 22:00 until 6:00', 'time-passed'],
  ['until 25:00', 'unreadable'],
  ['until 13pm', 'unreadable'],
  ['for 0 hours', 'unreadable'],
  ['for 2 months', 'unreadable'],
  ['for -1 hour', 'unreadable'],
  ['', 'unreadable'],
])('refuses “%s” as %s', (text, error) => {
  expect(read(text)).toEqual({ ok: false, error });
});

it.each([
  ['tomorrow', '22T00:00'],
  ['wednesday', '28T00:00'],
  ...['friday', 'fri', '23 oct', '23. oct', '23rd october 2026', 'oct 23', 'october 23rd, 2026', '2026-10-23'].map(
    (day) => [day, '23T00:00'],
  ),
])('reads “%s” as the first day back after until or till', (day, until) => {
  for (const word of ['until ', 'till '])
    expect(read(word + day)).toEqual({ ok: true, value: { until: berlin(until) } });
});

it('reads a time in the person’s time zone', () => {
  expect(read('until 14:00', 'America/New_York')).toMatchObject({ value: { until: Date.parse('2026-10-21T18:00Z') } });
});

const noonOn = (date: string): number => Date.parse(`${date}T12:00Z`);

it.each([
  ['2026-12-16', 'from dec 14 until dec 18', undefined, '2026-12-18'],
  ['2026-12-16', 'from 14 dec through friday', undefined, '2026-12-19'],
  ['2026-12-16', 'from dec 14 for 5 days', undefined, '2026-12-19'],
  ['2026-12-16', 'from nov 2 until jan 4', undefined, '2027-01-04'],
  ['2026-12-16', 'until jan 4', undefined, '2027-01-04'],
  ['2026-12-16', 'until dec 14 2027', undefined, '2027-12-14'],
  ['2026-12-16', 'from dec 28 until jan 4', '2026-12-28', '2027-01-04'],
  ['2026-12-16', 'from aug 2 until aug 16', '2027-08-02', '2027-08-16'],
  ['2026-12-16', 'from dec 1 until dec 10 2027', '2027-12-01', '2027-12-10'],
  ['2027-01-02', 'from dec 28 until jan 4', undefined, '2027-01-04'],
])('on %s, reads “%s” as a period from %s until %s', (today, text, from, until) => {
  expect(readTypedPeriod(text, 'UTC', noonOn(today))).toEqual({
    ok: true,
    value: { from: from && Date.parse(from), until: Date.parse(until) },
  });
});

it.each([
  ['2026-12-16', 'until dec 14', 'day-passed', ['until dec 14 2027']],
  ['2026-12-16', 'through 15th december', 'day-passed', ['through 15th december 2027']],
  ['2026-12-16', 'on dec 14', 'day-passed', ['on dec 14 2027']],
  ['2026-12-16', 'until 14 dec 9:00', 'day-passed', ['until 14 dec 2027 9:00']],
  ['2026-12-16', 'from dec 7 until dec 11', 'day-passed', ['from dec 7 2027 until dec 11 2027']],
  ['2027-01-02', 'until dec 30', 'day-passed', ['until dec 30 2027']],
  ['2026-12-16', 'until 3/4', 'unclear-day', ['until mar 4', 'until apr 3']],
  ['2026-12-16', 'until 03/04/2027', 'unclear-day', ['until mar 4 2027', 'until apr 3 2027']],
  ['2026-12-16', 'until 3-4-27', 'unclear-day', ['until mar 4 2027', 'until apr 3 2027']],
  ['2026-12-16', 'from 21.12. until 4.1.', 'unclear-day', ['from dec 21 until jan 4']],
  ['2026-12-16', 'until next friday', 'unclear-day', ['until dec 18', 'until dec 25']],
  ['2026-12-16', 'until next week', 'unclear-day', []],
])('on %s, refuses “%s” as %s, and proposes %j', (today, text, error, proposed) => {
  expect(readTypedPeriod(text, 'UTC', noonOn(today))).toEqual({ ok: false, error });
  expect(suggestPeriods(text, 'UTC', noonOn(today))).toEqual(proposed);
});

const readOnNewYearsEve = (text: string) => readTypedPeriod(text, 'UTC', Date.parse('2026-12-31T10:00Z'));

it.each([
  'until monday, jan 4',
  'until jan. 4',
  'until mon. 4 jan.',
  'until monday the 4th of january',
  'until next monday, january 4th, 2027',
  'until mon 2027-01-04',
  'until jan4',
  'through sun., jan. 3',
  'until monday, jan 4 at 12am',
])('reads “%s” as January 4', (text) => {
  expect(readOnNewYearsEve(text)).toEqual({ ok: true, value: { until: Date.parse('2027-01-04T00:00Z') } });
});

it.each([
  ['until tuesday, jan 4', 'wrong-weekday'],
  ['from fri jan 4 until jan 9', 'wrong-weekday'],
  ['until monday 1/4', 'unclear-day'],
  ['until dec. 20', 'day-passed'],
  ['until the 20th of december', 'day-passed'],
])('asks what “%s” means', (text, error) => {
  expect(readOnNewYearsEve(text)).toEqual({ ok: false, error });
});
