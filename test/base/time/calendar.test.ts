import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Calendar } from '../../../src/base/time/calendar';
import { loadWorkingTime, type WorkingTime } from '../../../src/base/time/calendar';
import { DAY_MS, MINUTE_MS } from '../../support/builders';

const WORKDAYS = [1, 2, 3, 4, 5];
const EVERY_DAY = [...WORKDAYS, 6, 7];

const calendar = (
  timeZone: string,
  spans: readonly (readonly [from: string, to: string])[] = [['09:00', '17:00']],
  { days = WORKDAYS, holidays = [] }: { days?: readonly number[]; holidays?: readonly string[] } = {},
): Calendar => ({
  timeZone,
  hours: days.flatMap((day) => spans.map(([from, to]) => ({ day, from, to }))),
  holidays,
});

const BERLIN = calendar('Europe/Berlin');
const NEW_YORK = calendar('America/New_York');
const AUCKLAND = calendar('Pacific/Auckland');
const LUNCH = calendar('Europe/Berlin', [
  ['13:00', '17:00'],
  ['09:00', '12:00'],
]);
const KOLKATA = calendar('Asia/Kolkata', [['10:00', '18:30']], { days: [...WORKDAYS, 6] });
const EASTER = calendar('Europe/Berlin', undefined, { holidays: ['2026-04-03', '2026-04-06'] });
const THANKSGIVING = calendar('America/New_York', undefined, { holidays: ['2026-11-26'] });
const sundays = (timeZone: string, from: string, to: string) => calendar(timeZone, [[from, to]], { days: [7] });

let time: WorkingTime;

beforeAll(async () => {
  time = await loadWorkingTime();
});

const isoAfter = (given: Calendar | undefined, from: string, minutes: number) =>
  new Date(time.after(given, Date.parse(from), minutes)).toISOString().replace(':00.000Z', 'Z');

describe('working time', () => {
  it.each<[string, Calendar | undefined, string, number, string]>([
    ['counts every minute without a calendar', undefined, '2026-03-28T23:00Z', 2_880, '2026-03-30T23:00Z'],
    ['is added within working hours', BERLIN, '2026-03-02T08:00Z', 90, '2026-03-02T09:30Z'],
    ['can end exactly at the end of the day', BERLIN, '2026-03-27T08:00Z', 480, '2026-03-27T16:00Z'],
    ['continues the next morning', BERLIN, '2026-03-02T08:00Z', 481, '2026-03-03T08:01Z'],
    [
      'starts at opening time if the start is before working hours',
      BERLIN,
      '2026-03-02T04:00Z',
      60,
      '2026-03-02T09:00Z',
    ],
    ['starts the next day if the start is after working hours', BERLIN, '2026-03-02T19:00Z', 60, '2026-03-03T09:00Z'],
    ['starts on Monday if the start is on a Saturday', BERLIN, '2026-03-28T11:00Z', 60, '2026-03-30T08:00Z'],
    [
      'moves from a weekend to the next working day when adding zero minutes',
      BERLIN,
      '2026-03-28T11:00Z',
      0,
      '2026-03-30T07:00Z',
    ],
    [
      'stays at the end of the working day when adding zero minutes',
      BERLIN,
      '2026-03-27T16:00Z',
      0,
      '2026-03-27T16:00Z',
    ],
    ['handles the start of daylight saving time in Berlin', BERLIN, '2026-03-27T15:00Z', 120, '2026-03-30T08:00Z'],
    ['handles the end of daylight saving time in Berlin', BERLIN, '2026-10-23T14:00Z', 120, '2026-10-26T09:00Z'],
    ['handles the start of daylight saving time in New York', NEW_YORK, '2026-03-06T21:00Z', 120, '2026-03-09T14:00Z'],
    ['handles the end of daylight saving time in New York', NEW_YORK, '2026-10-30T20:00Z', 120, '2026-11-02T15:00Z'],
    ['handles the end of daylight saving time in Auckland', AUCKLAND, '2026-04-03T03:00Z', 120, '2026-04-05T22:00Z'],
    ['handles the start of daylight saving time in Auckland', AUCKLAND, '2026-09-25T04:00Z', 120, '2026-09-27T21:00Z'],
    ['handles half-hour offsets and Saturdays in Kolkata', KOLKATA, '2026-03-07T12:30Z', 60, '2026-03-09T05:00Z'],
    ['skips holidays', EASTER, '2026-04-02T14:30Z', 60, '2026-04-07T07:30Z'],
    ['skips a holiday within the week', THANKSGIVING, '2026-11-25T21:59Z', 2, '2026-11-27T14:01Z'],
    ['skips the lunch break', LUNCH, '2026-03-02T10:30Z', 60, '2026-03-02T12:30Z'],
    ['starts after lunch if the start is in the break', LUNCH, '2026-03-02T11:20Z', 10, '2026-03-02T12:10Z'],
    [
      'counts 23 hours on the day the clocks go forward',
      sundays('Europe/Berlin', '00:00', '24:00'),
      '2026-03-28T12:00Z',
      1_440,
      '2026-04-04T23:00Z',
    ],
    [
      'counts 25 hours on the day the clocks go back',
      sundays('Europe/Berlin', '00:00', '24:00'),
      '2026-10-24T12:00Z',
      1_500,
      '2026-10-25T23:00Z',
    ],
    [
      'counts a repeated hour twice',
      sundays('America/New_York', '01:00', '03:00'),
      '2026-10-31T12:00Z',
      180,
      '2026-11-01T08:00Z',
    ],
    [
      'starts at the clock change if the change skips the opening time',
      sundays('Europe/Berlin', '02:30', '04:00'),
      '2026-03-28T12:00Z',
      30,
      '2026-03-29T01:30Z',
    ],
    [
      'leaves out hours skipped by the clock change',
      sundays('Europe/Berlin', '02:00', '03:00'),
      '2026-03-28T12:00Z',
      30,
      '2026-04-05T00:30Z',
    ],
    [
      'can end at midnight',
      calendar('Asia/Kolkata', [['00:00', '24:00']], { days: [5] }),
      '2026-03-06T18:30Z',
      0,
      '2026-03-06T18:30Z',
    ],
    [
      'continues past midnight',
      calendar('Asia/Kolkata', [['00:00', '24:00']], { days: EVERY_DAY }),
      '2026-03-06T18:00Z',
      60,
      '2026-03-06T19:00Z',
    ],
    [
      'counts overlapping hours once',
      calendar('Europe/Berlin', [
        ['09:00', '15:00'],
        ['10:00', '17:00'],
      ]),
      '2026-03-27T08:00Z',
      481,
      '2026-03-30T07:01Z',
    ],
    ['counts backward across a weekend', BERLIN, '2026-03-30T08:00Z', -120, '2026-03-27T15:00Z'],
    ['counts backward from outside working hours', BERLIN, '2026-03-29T10:00Z', -60, '2026-03-27T15:00Z'],
    ['counts backward to the start of the working day', BERLIN, '2026-03-30T08:00Z', -60, '2026-03-30T07:00Z'],
    ['counts backward across the lunch break', LUNCH, '2026-03-02T12:30Z', -60, '2026-03-02T10:30Z'],
    ['counts backward without a calendar', undefined, '2026-03-02T12:30Z', -60, '2026-03-02T11:30Z'],
  ])('%s', (_name, given, from, minutes, expected) => {
    expect(isoAfter(given, from, minutes)).toBe(expected);
  });

  it('counts every minute if the calendar has no hours', () => {
    expect(isoAfter(calendar('Europe/Berlin', []), '2026-03-28T23:00Z', 60)).toBe('2026-03-29T00:00Z');
  });

  it.each([1, -1])('stops after 4,000 days if the calendar has almost no hours (direction %i)', (direction) => {
    const from = Date.parse('2026-03-28T23:00Z');
    const reached = time.after(sundays('Europe/Berlin', '00:00', '00:01'), from, direction * 500_000);

    expect(Math.abs(reached - from)).toBe(4_000 * DAY_MS);
  });
});

describe('a time zone', () => {
  it.each(['Europe/Berlin', 'America/Argentina/Buenos_Aires', 'UTC', 'Etc/GMT+5'])('named %s is accepted', (name) => {
    expect(time.isTimeZone(name)).toBe(true);
  });

  it.each(['', 'Berlin', 'Europe/Berlin ', '+05:30', '2026-03-02T00:00Z[Europe/Berlin]'])(
    'named %j is rejected',
    (name) => {
      expect(time.isTimeZone(name)).toBe(false);
    },
  );
});

/** Checks working hours without the library under test. */
function worksAt(given: Calendar) {
  const format = new Intl.DateTimeFormat('sv-SE', {
    timeZone: given.timeZone,
    dateStyle: 'short',
    timeStyle: 'short',
  });
  return (at: number) => {
    const [date = '', clock = ''] = format.format(at).split(' ');
    const day = new Date(`${date}T00:00Z`).getUTCDay() || 7;
    const open = given.hours.some((each) => each.day === day && each.from <= clock && clock < each.to);
    return open && !given.holidays.includes(date);
  };
}

describe('working time for any calendar and start', () => {
  const CLOCK = ['00:00', '04:00', '06:30', '09:00', '12:15', '17:00', '22:00', '24:00'];
  const someSpan = fc
    .tuple(fc.nat(CLOCK.length - 2), fc.integer({ min: 1, max: 7 }))
    .map(([first, more]) => [CLOCK[first] ?? '', CLOCK[Math.min(first + more, CLOCK.length - 1)] ?? ''] as const);
  const someCalendar = fc
    .record({
      zone: fc.constantFrom('Europe/Berlin', 'America/New_York', 'Asia/Kolkata', 'Pacific/Auckland'),
      spans: fc.array(someSpan, { minLength: 1, maxLength: 3 }),
      days: fc.subarray(EVERY_DAY, { minLength: 2 }),
      holidays: fc.subarray(['2026-03-09', '2026-03-29', '2026-04-06', '2026-10-26', '2026-11-02']),
    })
    .map(({ zone, spans, days, holidays }) => calendar(zone, spans, { days, holidays }));
  /** Whole minutes in the weeks around clock changes. */
  const someStart = fc
    .tuple(fc.constantFrom('2026-03-05', '2026-09-22', '2026-10-20'), fc.nat(20 * 1_440))
    .map(([date, minutes]) => Date.parse(`${date}T00:00Z`) + minutes * MINUTE_MS);
  const someMinutes = fc.nat(4_000);

  it('contains the given number of working minutes', async () => {
    await fc.assert(
      fc.property(someCalendar, someStart, fc.integer({ min: 1, max: 1_200 }), (given, from, minutes) => {
        const works = worksAt(given);
        let at = from;
        for (let counted = 0; counted < minutes; at += MINUTE_MS) if (works(at)) counted += 1;

        expect(time.after(given, from, minutes)).toBe(at);
      }),
      { numRuns: 30 },
    );
  });

  it('contains the given number of working minutes when counting backward', async () => {
    await fc.assert(
      fc.property(someCalendar, someStart, fc.integer({ min: 1, max: 1_200 }), (given, from, minutes) => {
        const works = worksAt(given);
        let at = from;
        for (let counted = 0; counted < minutes; at -= MINUTE_MS) if (works(at - MINUTE_MS)) counted += 1;

        expect(time.after(given, from, -minutes)).toBe(at);
      }),
      { numRuns: 30 },
    );
  });

  it('is additive and never moves backward when minutes are added', async () => {
    await fc.assert(
      fc.property(someCalendar, someStart, someMinutes, someMinutes, (given, from, one, more) => {
        const first = time.after(given, from, one);

        expect(time.after(given, from, one + more)).toBe(time.after(given, first, more));
        expect(time.after(given, from, one + more)).toBeGreaterThanOrEqual(first);
        expect(first).toBeGreaterThanOrEqual(from);
      }),
    );
  });

  it('ends within working hours or at their end', async () => {
    await fc.assert(
      fc.property(someCalendar, someStart, someMinutes, (given, from, minutes) => {
        const works = worksAt(given);
        const end = time.after(given, from, minutes);

        expect(works(end) || works(end - 1)).toBe(true);
      }),
    );
  });
});

it.each([
  ['skips a weekend and a holiday', '2026-12-24T16:00+01:00', '2026-12-28T09:30+01:00', 90],
  ['accounts for a clock change', '2026-03-27T16:00+01:00', '2026-03-30T10:00+02:00', 120],
  ['is zero if the end is before the start', '2026-12-22T12:00+01:00', '2026-12-22T10:00+01:00', 0],
])('the working time between two instants %s', async (_title, from, until, minutes) => {
  const hours = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' }));
  const { between } = await loadWorkingTime();

  expect(
    between({ timeZone: 'Europe/Berlin', hours, holidays: ['2026-12-25'] }, Date.parse(from), Date.parse(until)),
  ).toBe(minutes * 60_000);
});
