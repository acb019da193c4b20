import { describe, expect, it } from 'vitest';
import type { ScheduleNotice } from '../../../../src/assignments/schema/schedule-schema';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { HOUR_MS } from '../../../../src/base/shared/durations';
import { type Calendar, loadWorkingTime } from '../../../../src/base/time/calendar';
import { NEVER } from '../../../../src/base/time/instant';
import { officeHoursIn } from '../../../../src/base/time/office-hours';
import { GivenSchedule, IDA, JON, KIM, type LayerInput, LEAD, LEO, layer, span, time } from './given-schedule';

const workingTime = await loadWorkingTime();
const OFFICE = officeHoursIn('UTC');
const WEEKDAYS = { handOver: '09:00', end: '17:00', days: [1, 2, 3, 4, 5] };

/** It is noon on Tuesday, February 2. */
function given(layers: readonly LayerInput[] = [layer()], calendar: Calendar = OFFICE): GivenSchedule {
  const schedule = new GivenSchedule(layers);
  schedule.hours = { time: workingTime, of: () => calendar };
  schedule.run({ type: 'review' });
  return schedule;
}

/** The day of February and the hour. */
const short = (at: number): string => new Date(at).toISOString().slice(8, 13);

const textOf = (notice: ScheduleNotice): string =>
  notice.topic === 'shift-ahead'
    ? notice.shifts
        .map(({ from, until, isBackup }) => `${isBackup ? 'backup ' : ''}${short(from)}-${until ? short(until) : ''}`)
        .join(', ')
    : '';

/** Reviews every three hours, and returns the notices of one topic. */
function play(schedule: GivenSchedule, until: string, topic = 'shift-ahead'): readonly string[] {
  const sent: string[] = [];
  while (schedule.now < time(`2027-02-${until}:00`)) {
    schedule.now += 3 * HOUR_MS;
    schedule.run({ type: 'review' });
    const notices = schedule.notices.filter((each) => each.topic === topic);
    sent.push(...notices.map((each) => `${short(schedule.now)} ${each.to} ${textOf(each)}`.trim()));
  }
  return sent;
}

const standing = ({ state }: GivenSchedule): readonly string[] => state.notices.map(textOf).filter(Boolean);

const daily = (person: AccountId, days: readonly number[], from: string, until: string) =>
  days.map((day) => {
    const date = `2027-02-${String(day).padStart(2, '0')}`;
    return { ...span(`${date}T${from}`, `${date}T${until}`), person };
  });

describe('a reminder', () => {
  it.each<[string, readonly LayerInput[], Calendar, readonly string[]]>([
    ['a weekly turn', [layer()], OFFICE, ['05T09 jon 08T00-15T00']],
    ['a turn after a holiday', [layer()], { ...OFFICE, holidays: ['2027-02-05'] }, ['04T09 jon 08T00-15T00']],
    ['a person in another time zone', [layer()], officeHoursIn('Asia/Tokyo'), ['05T00 jon 08T00-15T00']],
    ['a backup', [layer({ people: [IDA] }), layer({ people: [KIM, LEO] })], OFFICE, ['05T09 leo backup 08T00-15T00']],
    ['a turn without an end', [layer({ people: [JON], start: '2027-02-08' })], OFFICE, ['05T09 jon 08T00-']],
    [
      'two weeks of weekday hours',
      [layer({ ...WEEKDAYS, people: [JON, KIM], start: '2027-02-04', every: 2 })],
      OFFICE,
      ['03T09 jon 04T09-04T17, 05T09-05T17, 08T09-08T17, 09T09-09T17, 10T09-10T17'],
    ],
    ['a regular daily shift', [layer({ ...WEEKDAYS, people: [IDA], unit: 'day' })], OFFICE, []],
    [
      'a daily rotation',
      [layer({ people: [JON, KIM], start: '2027-02-05', unit: 'day' })],
      OFFICE,
      [
        '04T09 jon 05T00-06T00',
        '05T09 kim 06T00-07T00, 08T00-09T00',
        '05T09 jon 07T00-08T00',
        '08T09 jon 09T00-10T00',
        '09T09 kim 10T00-11T00',
      ],
    ],
  ])('comes once per turn, on the working day before: %s', (_, layers, calendar, expected) => {
    expect(play(given(layers, calendar), '09T18')).toEqual(expected);
  });

  it('comes on Friday for a Saturday that was swapped 19 days earlier', () => {
    const schedule = given([layer({ people: [IDA] })]);
    schedule.now = time('2027-02-01T12:00');
    schedule.run({ type: 'request-swap', by: IDA, to: LEO, span: span('2027-02-20', '2027-02-21') });
    schedule.run({ type: 'answer-swap', by: LEO, id: schedule.sequence, answer: 'accepted' });

    expect(play(schedule, '21T00')).toEqual(['19T09 leo 20T00-21T00']);
  });

  it('comes once for imported shifts or overrides that repeat daily', () => {
    const schedule = given([]);
    const shifts = [...daily(IDA, [4, 5, 8], '06:00', '14:00'), ...daily(JON, [4, 5, 8], '14:00', '22:00')];
    schedule.run({ type: 'import', by: LEAD, shifts });
    for (const shift of daily(LEO, [9, 10, 11], '18:00', '23:00')) schedule.run({ type: 'override', by: LEAD, shift });

    expect(play(schedule, '12T00')).toEqual([
      '03T09 ida 04T06-04T14, 05T06-05T14, 08T06-08T14',
      '03T09 jon 04T14-04T22, 05T14-05T22, 08T14-08T22',
      '08T09 leo 09T18-09T23, 10T18-10T23, 11T18-11T23',
    ]);
  });

  it('is skipped if another message has just named the shift', () => {
    const schedule = given();
    schedule.override(LEO, '2027-02-03', '2027-02-04');
    schedule.run({ type: 'request-swap', by: IDA, to: KIM, span: span('2027-02-02T20:00', '2027-02-03') });
    schedule.run({ type: 'answer-swap', by: KIM, id: schedule.sequence, answer: 'accepted' });

    expect(play(schedule, '04T18')).toEqual([]);
  });

  it('comes at once for a backup who is added late', () => {
    const schedule = given();
    schedule.save([layer(), layer({ people: [LEO, KIM], start: '2027-02-03' })]);

    expect(play(schedule, '02T15')).toEqual(['02T15 leo backup 03T00-10T00']);
  });

  it.each([
    ['09:00', '06T15 jon 08T09-15T09'],
    ['18:00', '08T09 jon 08T18-15T18'],
  ])('waits for working hours after a missed day, if there are some before %s', (handOver, expected) => {
    const schedule = given([layer({ handOver })]);
    schedule.now = time('2027-02-06T12:00');

    expect(play(schedule, '09T00')).toEqual([expected]);
  });

  it('goes only to those whose turn is near, in a schedule from before there were reminders', () => {
    const schedule = new GivenSchedule([layer(), layer({ people: [LEO] })]);
    schedule.review('2027-02-05T09:00');
    schedule.state = { ...schedule.state, knownTurns: undefined };
    schedule.hours = { time: workingTime, of: () => OFFICE };

    expect(play(schedule, '08T12')).toEqual(['05T12 jon 08T00-15T00']);
  });

  it.each([
    ['before an absence that ends as the turn begins', '04', '08', ['03T09 jon 08T00-15T00']],
    ['for the part of the turn after an absence', '08', '10', ['05T09 jon 10T00-15T00']],
    ['not at all for a turn within an absence', '08', '15', []],
  ])('comes %s', (_, from, until, expected) => {
    const schedule = given();
    schedule.absences.set(JON, [span(`2027-02-${from}`, `2027-02-${until}`)]);

    expect(play(schedule, '11T00')).toEqual(expected);
  });

  it('comes before an endless absence that begins after the shift', () => {
    const schedule = given([]);
    schedule.override(LEO, '2027-02-06', '2027-02-07');
    schedule.absences.set(LEO, [{ from: time('2027-02-08'), until: NEVER }]);

    expect(play(schedule, '06T00')).toEqual(['05T09 leo 06T00-07T00']);
  });

  it('doesn’t go to a person who has left', () => {
    const schedule = given();
    schedule.members.delete(JON);

    expect(play(schedule, '09T00')).toEqual([]);
  });

  it('is corrected when its shift changes, and withdrawn when none is left', () => {
    const schedule = given();
    play(schedule, '05T12');

    schedule.override(LEO, '2027-02-10', '2027-02-11');
    expect([play(schedule, '05T15'), standing(schedule)]).toEqual([[], ['08T00-10T00, 11T00-15T00']]);

    expect([play(schedule, '09T00'), standing(schedule)]).toEqual([[], ['08T00-10T00, 11T00-15T00']]);

    schedule.save([layer({ people: [IDA, KIM] })]);
    expect([play(schedule, '09T03'), standing(schedule)]).toEqual([[], []]);
  });
});

describe('the start of a shift', () => {
  it('is announced only on the first day of a regular daily shift', () => {
    const schedule = given([layer({ ...WEEKDAYS, start: '2027-02-08' })]);

    expect(play(schedule, '16T12', 'shift-started')).toEqual(['08T09 ida', '15T09 jon']);
  });

  it('is announced every day to a backup who steps in', () => {
    const schedule = given([layer(WEEKDAYS), layer({ ...WEEKDAYS, people: [LEO] })]);
    schedule.absences.set(IDA, [span('2027-02-03', '2027-02-05')]);

    expect(play(schedule, '05T12', 'shift-started')).toEqual(['03T09 leo', '04T09 leo', '05T09 ida']);
  });
});

/** What an action and the next day's reviews tell people. A changed shift is shown with the person who has it now. */
function toldOf(schedule: GivenSchedule, act: (schedule: GivenSchedule) => unknown): readonly string[] {
  const { sequence } = schedule;
  act(schedule);
  schedule.run({ type: 'review' });
  play(schedule, '03T12');
  const added = schedule.state.notices.filter(({ id }) => id > sequence);
  return added.map((notice) => {
    if (notice.topic !== 'shifts-changed') return `${notice.to}: ${textOf(notice) || notice.topic}`;
    const changes = notice.changes.map(
      ({ person = 'not', isBackup, from, until }) =>
        `${person} ${isBackup ? 'backup ' : ''}${short(from)}-${short(until)}`,
    );
    return `${notice.to}: ${changes.join(', ')}`;
  });
}

describe('a running turn', () => {
  const FIRST = layer({ people: [IDA] });
  const backups = (...people: readonly AccountId[]): LayerInput => layer({ people });
  const LAYERS = [FIRST, backups(KIM, JON)];
  const REST = span('2027-02-02T12:00', '2027-02-08');
  const LEOS = { ...REST, person: LEO };
  const LEO_BACKS_UP = 'leo: backup 02T12-08T00';
  const KIM_IS_FREE = 'kim: not backup 02T12-08T00';
  const LEO_RELIEVES_IDA = ['ida: leo 02T12-08T00', 'leo: shift-started'];

  function swap(schedule: GivenSchedule): void {
    schedule.run({ type: 'request-swap', by: KIM, to: LEO, span: REST });
    schedule.run({ type: 'answer-swap', by: LEO, id: schedule.sequence, answer: 'accepted' });
  }

  it.each<[string, (schedule: GivenSchedule) => unknown, readonly string[]]>([
    ['a save that changes nothing', (schedule) => schedule.save(LAYERS), []],
    [
      'a new backup',
      (schedule) => schedule.save([FIRST, { ...backups(LEO, JON), current: LEO }]),
      [KIM_IS_FREE, LEO_BACKS_UP],
    ],
    ['a new layer', (schedule) => schedule.save([...LAYERS, backups(LEO, LEAD)]), [LEO_BACKS_UP]],
    ['a removed layer', (schedule) => schedule.save([FIRST]), [KIM_IS_FREE]],
    [
      'a longer turn',
      (schedule) => schedule.save([FIRST, { ...backups(KIM, JON), every: 2 }]),
      ['kim: kim backup 08T00-15T00'],
    ],
    [
      'a replacement',
      (schedule) => schedule.run({ type: 'replace-person', by: LEAD, from: KIM, to: LEO, reason: 'Left' }),
      [KIM_IS_FREE, LEO_BACKS_UP],
    ],
    ['an override', (schedule) => schedule.run({ type: 'override', by: LEAD, shift: LEOS }), LEO_RELIEVES_IDA],
    [
      'an imported swap',
      (schedule) => schedule.run({ type: 'import-overrides', by: LEAD, overrides: [{ ...LEOS, replaces: KIM }] }),
      [KIM_IS_FREE, LEO_BACKS_UP],
    ],
    [
      'an imported shift',
      (schedule) => schedule.run({ type: 'import', by: LEAD, shifts: [LEOS] }),
      ['ida: ida backup 02T12-08T00', 'leo: shift-started'],
    ],
    ['a swap, which has its own messages', swap, []],
    ['a colleague’s absence', (schedule) => schedule.absences.set(IDA, [REST]), ['kim: shift-started']],
    ['a colleague’s departure', (schedule) => schedule.members.delete(IDA), ['kim: shift-started']],
  ])('is named once to each person who gets or loses it by %s', (_, act, expected) => {
    expect(toldOf(given(LAYERS), act)).toEqual(expected);
  });

  it.each<[string, (schedule: GivenSchedule) => unknown, (schedule: GivenSchedule) => unknown]>([
    ['returns early', (schedule) => schedule.absences.set(KIM, [REST]), (schedule) => schedule.absences.clear()],
    ['is a member again', (schedule) => schedule.members.delete(KIM), (schedule) => schedule.members.add(KIM)],
    [
      'has a swap undone',
      swap,
      (schedule) => schedule.run({ type: 'remove-override', by: LEO, id: schedule.state.swaps[0]?.id ?? 0 }),
    ],
  ])('is named again to a backup who %s', (_, lose, regain) => {
    const schedule = given(LAYERS);
    lose(schedule);
    schedule.run({ type: 'review' });

    expect(toldOf(schedule, regain)).toEqual(['kim: backup 02T12-08T00']);
  });

  it('is named to the backup of a new schedule', () => {
    expect(standing(given(LAYERS))).toEqual(['backup 02T12-08T00']);
  });

  it('is named in full to a new backup who begins by stepping in', () => {
    const schedule = given([FIRST]);
    schedule.absences.set(IDA, [span('2027-02-02', '2027-02-04')]);

    expect(toldOf(schedule, (schedule) => schedule.save(LAYERS))).toContain('kim: 02T12-04T00, backup 04T00-08T00');
  });

  it('isn’t named if an earlier version stored it as known', () => {
    const schedule = given(LAYERS);
    schedule.state = { ...schedule.state, notices: [] };

    expect(play(schedule, '04T12')).toEqual([]);
  });
});

describe('a notice about changed shifts', () => {
  it.each([
    [5, {}],
    [5, WEEKDAYS],
    [12, {}],
  ])('names the next turn of each of %i people, with the hours %j', (count, hours) => {
    const others = Array.from({ length: count - 1 }, (_, index) => toAccountId(`member-${index}`));
    const schedule = given([layer({ ...hours, people: [IDA, ...others] })]);
    for (const person of others) schedule.members.add(person);

    schedule.save([layer({ ...hours, people: [IDA, LEO, ...others] })]);

    const changes = schedule.notices.filter((notice) => notice.topic === 'shifts-changed');
    const weeks = [LEO, ...others, IDA].map((reader) => {
      const own = changes.find(({ to }) => to === reader)?.changes.find(({ person }) => person === reader);
      return own && Math.floor((own.from - time('2027-02-08')) / (7 * 24 * HOUR_MS));
    });
    expect(weeks).toEqual(changes.map((_, index) => index));
  });

  it('doesn’t go to a person whose next turn stays', () => {
    const schedule = given([layer({ people: [IDA, JON, KIM, LEO] })]);

    schedule.save([layer({ people: [IDA, JON, KIM, LEO, LEAD] })]);

    expect(schedule.notices.map(({ to }) => to)).toEqual([IDA]);
  });
});
