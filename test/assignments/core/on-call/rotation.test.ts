import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { toRota } from '../../../../src/assignments/core/on-call/rotation';
import { daysFrom } from '../../../../src/assignments/core/on-call/spans';
import { NEVER, timeOfDay } from '../../../../src/base/time/instant';
import { GivenSchedule, IDA, JON, KIM, LEAD, LEO, layer, span, time, zones } from './given-schedule';

const WEEKDAYS = [1, 2, 3, 4, 5];

describe('situations from real teams', () => {
  it('keeps the duty hours when the clocks go back', () => {
    const office = layer({ people: [IDA], start: '2027-06-07', handOver: '08:15', end: '16:45', days: WEEKDAYS });
    const given = new GivenSchedule([office], { timeZone: 'America/Toronto' });

    expect(given.onCall('2027-11-05T12:14', '2027-11-05T12:15')).toEqual(['', IDA]);
    expect(given.onCall('2027-11-08T12:30', '2027-11-08T13:15', '2027-11-08T21:44')).toEqual(['', IDA, IDA]);
    expect(given.onCall('2028-03-13T12:15', '2028-03-13T20:45')).toEqual([IDA, '']);
  });

  it('starts and ends an evening override at the exact second', () => {
    const given = new GivenSchedule([layer({ unit: 'day', start: '2027-02-03', handOver: '02:00' })], {
      timeZone: 'Pacific/Auckland',
    });
    given.override(LEO, '2027-02-03T20:00+13:00', '2027-02-04T02:00+13:00');

    expect(given.onCall('2027-02-03T06:59:59', '2027-02-03T07:00', '2027-02-03T12:59:59', '2027-02-03T13:00')).toEqual([
      IDA,
      LEO,
      LEO,
      JON,
    ]);
    given.review('2027-02-03T02:00+13:00');
    expect(given.state.onCall).toMatchObject({ person: IDA, until: time('2027-02-03T07:00'), next: LEO });
  });

  it('does not put Friday’s person on duty again on Monday', () => {
    const given = new GivenSchedule([layer({ unit: 'day', handOver: '08:00', end: '18:00', days: WEEKDAYS })], {
      timeZone: 'Europe/Madrid',
    });

    expect(given.onCall('2027-02-05T10:00', '2027-02-06T10:00', '2027-02-08T10:00', '2027-02-09T10:00')).toEqual([
      JON,
      '',
      KIM,
      IDA,
    ]);
  });
});

describe('a rota', () => {
  it('returns the people on call in layer order, without duplicates, and the time of the next change', () => {
    const { rota } = new GivenSchedule([layer(), layer({ people: [JON] })]);

    expect(rota.at(time('2027-02-03'))).toEqual({ people: [IDA, JON], until: time('2027-02-08') });
    expect(rota.at(time('2027-02-08')).people).toEqual([JON]);
  });

  it('attributes a night shift to the day on which it begins', () => {
    const { rota } = new GivenSchedule([layer({ handOver: '22:00', end: '06:00', days: [5] })]);

    expect(rota.gaps(time('2027-02-04'), time('2027-02-08'))).toEqual([
      span('2027-02-04', '2027-02-05T22:00'),
      span('2027-02-06T06:00', '2027-02-08'),
    ]);
  });

  it('does not use up a turn on a holiday, and keeps other layers on duty', () => {
    const given = new GivenSchedule([layer({ unit: 'day', skipsHolidays: true }), layer({ people: [LEO] })], {
      holidays: ['2027-02-03'],
    });

    expect(given.onCall('2027-02-02', '2027-02-03', '2027-02-04')).toEqual(['jon,leo', 'leo', 'kim,leo']);
  });

  it('does not use up a turn in a week whose duty days are all holidays', () => {
    const holidays = ['2027-02-01', '2027-02-08', '2027-02-09'];
    const given = new GivenSchedule([layer({ days: [1, 2], skipsHolidays: true })], { holidays });

    expect(given.onCall('2027-02-02', '2027-02-09', '2027-02-15')).toEqual([IDA, '', JON]);
  });

  it('still hands over when the clocks skip the hand-over time', () => {
    const { rota } = new GivenSchedule([layer({ unit: 'day', handOver: '02:30' })], { timeZone: 'Europe/Oslo' });

    expect(rota.at(time('2027-03-27T12:00')).until).toBe(time('2027-03-28T01:00'));
  });

  it('never changes after the last imported shift', () => {
    const given = new GivenSchedule([]);
    given.run({ type: 'import', by: LEAD, shifts: [{ ...span('2027-06-01', '2027-06-02'), person: LEO }] });

    expect(given.rota.at(given.now)).toEqual({ people: [], until: time('2027-06-01') });
    expect(given.rota.at(time('2027-06-02'))).toEqual({ people: [], until: NEVER });
  });

  it('needs no more time zone lookups after 25 years than after a week', () => {
    const lookUps = ['2027-01-25', '2002-01-28'].map((start) => {
      const zone = zones('UTC');
      const spy = vi.spyOn(zone, 'instantOf');
      toRota(new GivenSchedule([layer({ start })]).state, zone).at(time('2027-02-03'));
      return spy.mock.calls.length;
    });

    expect(lookUps[1]).toBe(lookUps[0]);
  });
});

describe('around a daylight saving time change', () => {
  /** Clock changes by an hour, by half an hour, at midnight, and by two hours. */
  const change = fc.constantFrom(
    ...[
      ['Europe/Oslo', '2027-03-28', '2027-10-31'],
      ['Australia/Lord_Howe', '2027-04-04', '2027-10-03'],
      ['America/Santiago', '2027-04-04', '2027-09-05'],
      ['Antarctica/Troll', '2027-03-28', '2027-10-31'],
    ].flatMap(([timeZone = '', ...dates]) => dates.map((date) => ({ timeZone, at: time(date) }))),
  );
  const clock = fc.constantFrom('00:00', '00:30', '02:00', '02:15', '09:00', '23:30');
  const anyLayer = fc.record({
    handOver: clock,
    end: fc.option(clock, { nil: undefined }),
    unit: fc.constantFrom('day' as const, 'week' as const),
    every: fc.integer({ min: 1, max: 4 }),
    days: fc.subarray([1, 2, 3, 4, 5, 6, 7], { minLength: 1 }),
  });

  it('keeps exactly one person on call, in rotation order, and hands over at the local time', async () => {
    await fc.assert(
      fc.property(change, clock, ({ timeZone, at }, handOver) => {
        const { rota } = new GivenSchedule([layer({ unit: 'day', handOver })], { timeZone });
        const duties = rota.duties(daysFrom(at - 3 * 86_400_000, 7)).slice(1);

        expect('ida jon kim '.repeat(4)).toContain(duties.map(({ people }) => people.join()).join(' '));
        const moved = duties.filter(({ from }) => timeOfDay(timeZone, from) !== handOver);
        expect(moved.length).toBeLessThanOrEqual(handOver === '09:00' ? 0 : 1);
      }),
      { numRuns: 40 },
    );
  });

  it('keeps the person on call when others are added, removed or reordered', async () => {
    const others = fc.shuffledSubarray([IDA, JON, KIM, LEO, LEAD]);
    await fc.assert(
      fc.property(
        change,
        anyLayer,
        fc.integer({ min: -48, max: 48 }),
        others,
        ({ timeZone, at }, some, hours, people) => {
          const given = new GivenSchedule([layer(some)], { timeZone });
          given.now = at + hours * 3_600_000;
          const firstDuty = (): unknown[] =>
            given.rota
              .duties(daysFrom(given.now, 15))
              .flatMap((each) => each.people.map((person) => [person, each.from]))[0] ?? [];
          const before = firstDuty();

          given.save([layer({ ...some, people: [...new Set([...people, String(before[0])])] })], { timeZone });

          expect(firstDuty()).toEqual(before);
        },
      ),
      { numRuns: 40 },
    );
  });
});
