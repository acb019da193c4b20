import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadWallClock } from '../../../src/base/time/wall-clock';

const wallClock = await loadWallClock();
const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
const WEEKDAYS = [1, 2, 3, 4, 5];
const next = (at: string, days: readonly number[], zone: string, after: string) =>
  new Date(wallClock.nextAfter({ at, days }, zone, Date.parse(after))).toISOString();

describe('the next planned time', () => {
  it.each([
    [
      'is today if the time has not passed yet',
      '08:00',
      EVERY_DAY,
      'UTC',
      '2026-03-02T07:59:59Z',
      '2026-03-02T08:00:00.000Z',
    ],
    [
      'is tomorrow if it is exactly the planned time now',
      '08:00',
      EVERY_DAY,
      'UTC',
      '2026-03-02T08:00:00Z',
      '2026-03-03T08:00:00.000Z',
    ],
    ['skips days that are not chosen', '08:00', WEEKDAYS, 'UTC', '2026-03-06T09:00:00Z', '2026-03-09T08:00:00.000Z'],
    [
      'is a week later if only one weekday is chosen',
      '08:00',
      [1],
      'UTC',
      '2026-03-02T08:00:00Z',
      '2026-03-09T08:00:00.000Z',
    ],
    [
      'uses the local time in the given time zone',
      '08:00',
      EVERY_DAY,
      'Asia/Kolkata',
      '2026-03-02T00:00:00Z',
      '2026-03-02T02:30:00.000Z',
    ],
    [
      'uses the weekday of a zone ahead of UTC',
      '08:00',
      [2],
      'Pacific/Auckland',
      '2026-03-02T10:00:00Z',
      '2026-03-02T19:00:00.000Z',
    ],
    [
      'uses the weekday of a zone behind UTC',
      '20:00',
      [1],
      'America/Los_Angeles',
      '2026-03-03T00:00:00Z',
      '2026-03-03T04:00:00.000Z',
    ],
    [
      'accounts for the start of daylight saving time',
      '08:00',
      EVERY_DAY,
      'Europe/Berlin',
      '2026-03-28T08:00:00Z',
      '2026-03-29T06:00:00.000Z',
    ],
    [
      'accounts for the end of daylight saving time',
      '08:00',
      EVERY_DAY,
      'Europe/Berlin',
      '2026-10-24T07:00:00Z',
      '2026-10-25T07:00:00.000Z',
    ],
    [
      'is the moment of the clock change for a skipped time',
      '02:30',
      EVERY_DAY,
      'Europe/Berlin',
      '2026-03-28T12:00:00Z',
      '2026-03-29T01:00:00.000Z',
    ],
    [
      'is the first occurrence of a repeated time',
      '02:30',
      EVERY_DAY,
      'Europe/Berlin',
      '2026-10-24T12:00:00Z',
      '2026-10-25T00:30:00.000Z',
    ],
    [
      'is not the second occurrence of a repeated time',
      '02:30',
      EVERY_DAY,
      'Europe/Berlin',
      '2026-10-25T00:30:00Z',
      '2026-10-26T01:30:00.000Z',
    ],
    [
      'handles a skipped midnight',
      '00:00',
      EVERY_DAY,
      'America/Asuncion',
      '2023-09-30T12:00:00Z',
      '2023-10-01T04:00:00.000Z',
    ],
    [
      'handles a clock change of half an hour',
      '02:15',
      EVERY_DAY,
      'Australia/Lord_Howe',
      '2026-10-03T12:00:00Z',
      '2026-10-03T15:30:00.000Z',
    ],
  ])('%s', (_what, at, days, zone, after, expected) => {
    expect(next(at, days, zone, after)).toBe(expected);
  });

  it('is always in the future and at most eight days away', async () => {
    const time = fc
      .tuple(fc.nat(23), fc.nat(59))
      .map((parts) => parts.map((n) => String(n).padStart(2, '0')).join(':'));
    const zone = fc.constantFrom(
      'UTC',
      'Europe/Berlin',
      'America/Los_Angeles',
      'Pacific/Auckland',
      'Australia/Lord_Howe',
    );
    const days = fc.uniqueArray(fc.integer({ min: 1, max: 7 }), { minLength: 1 });
    const instant = fc.integer({ min: Date.UTC(2026, 0), max: Date.UTC(2027, 0) });
    await fc.assert(
      fc.property(time, days, zone, instant, (at, chosen, timeZone, after) => {
        const found = wallClock.nextAfter({ at, days: chosen }, timeZone, after);

        expect(found).toBeGreaterThan(after);
        expect(found - after).toBeLessThanOrEqual(8 * 86_400_000);
        expect(wallClock.nextAfter({ at, days: chosen }, timeZone, found - 1)).toBe(found);
      }),
    );
  });
});

it.each([
  ['an ordinary day', 'Europe/Berlin', '2026-03-02T09:00:00Z', '2026-03-02T23:00:00.000Z'],
  ['a 23-hour day', 'Europe/Berlin', '2026-03-29T00:00:00Z', '2026-03-29T22:00:00.000Z'],
  ['a 25-hour day', 'Europe/Berlin', '2026-10-25T00:00:00Z', '2026-10-25T23:00:00.000Z'],
  ['a day far ahead of UTC', 'Pacific/Kiritimati', '2026-03-02T10:00:00Z', '2026-03-03T10:00:00.000Z'],
])('ends %s at midnight in its time zone', (_what, zone, at, expected) => {
  expect(new Date(wallClock.endOfDay(zone, Date.parse(at))).toISOString()).toBe(expected);
});

it.each([
  ['Europe/Berlin', true],
  ['UTC', true],
  ['Nowhere/Land', false],
  ['+02:00', false],
  ['', false],
  ['2026-01-01T00:00[Europe/Berlin]', false],
])('accepts only names from the time zone database: %j', (name, expected) => {
  expect(wallClock.isTimeZone(name)).toBe(expected);
});

it.each([
  ['2026-10-20', 'Europe/Berlin', '2026-10-20T22:00:00.000Z'],
  ['2026-10-25', 'Europe/Berlin', '2026-10-25T23:00:00.000Z'],
  ['2026-03-29', 'Europe/Berlin', '2026-03-29T22:00:00.000Z'],
  ['2026-04-04', 'Pacific/Auckland', '2026-04-04T11:00:00.000Z'],
  ['2026-10-20', 'America/Los_Angeles', '2026-10-21T07:00:00.000Z'],
  ['2026-10-20', 'Pacific/Kiritimati', '2026-10-20T10:00:00.000Z'],
])('ends the date %s at midnight in %s', (date, zone, expected) => {
  expect(new Date(wallClock.endOfDate(zone, date)).toISOString()).toBe(expected);
});

it('tells apart zones, days, and times of day that it has seen before', () => {
  const after = '2026-03-02T00:00:00Z';

  expect([
    next('08:00', [1], 'UTC', after),
    next('08:00', [1], 'Europe/Berlin', after),
    next('08:00', [2], 'UTC', after),
    next('09:00', [1], 'UTC', after),
  ]).toEqual(['03-02T08', '03-02T07', '03-03T08', '03-02T09'].map((each) => `2026-${each}:00:00.000Z`));
});
