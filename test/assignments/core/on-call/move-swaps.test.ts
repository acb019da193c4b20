import { expect, it } from 'vitest';
import type { TimeSpan } from '../../../../src/assignments/schema/schedule-schema';
import { GivenSchedule, IDA, JON, KIM, LEAD, LEO, layer, span, time } from './given-schedule';

const february = (from: string, until: string): TimeSpan => span(`2027-02-${from}:00`, `2027-02-${until}:00`);
const JONS_WEEK = february('08T10', '15T10');
const AT_TEN = layer({ handOver: '10:00' });
const AT_NINE = layer({ handOver: '09:00' });

function swap(schedule: GivenSchedule, request: object = {}): GivenSchedule {
  const command = { type: 'request-swap', by: JON, to: LEO, span: JONS_WEEK, ...request } as const;
  expect(schedule.run(command)).toBeUndefined();
  schedule.run({ type: 'answer-swap', by: command.to, id: schedule.sequence, answer: 'accepted' });
  return schedule;
}

it.each([
  ['an earlier hand-over', AT_NINE, 'UTC', february('08T09', '15T09')],
  ['a later hand-over', layer({ handOver: '12:00' }), 'UTC', february('08T12', '15T12')],
  ['another weekday', { ...AT_TEN, start: '2027-02-02' }, 'UTC', february('09T10', '16T10')],
  ['another time zone', AT_TEN, 'Europe/Helsinki', february('08T08', '15T08')],
])('moves a swapped week to %s, and tells the person who took it', (_, changed, timeZone, moved) => {
  const schedule = swap(new GivenSchedule([AT_TEN]));

  schedule.save([changed], { timeZone });

  expect(schedule.state.overrides).toMatchObject([moved]);
  expect(schedule.notices.map(({ to }) => to)).toContain(LEO);
});

it.each([
  ['some hours', february('08T10', '08T18'), AT_NINE],
  ['a shift that goes to someone else', JONS_WEEK, { ...AT_TEN, people: [IDA, KIM, JON] }],
  ['a shift that becomes much longer', JONS_WEEK, { ...AT_TEN, people: [JON] }],
])('keeps the times of a swap of %s', (_, given, changed) => {
  const schedule = swap(new GivenSchedule([AT_TEN]), { span: given });

  schedule.save([changed]);

  expect(schedule.state.overrides).toMatchObject([given]);
});

it('moves the shift in return and a shift that was passed on, but not an override', () => {
  const schedule = swap(new GivenSchedule([AT_TEN]), { to: KIM, inReturn: february('15T10', '22T10') });
  swap(schedule, { by: KIM });
  schedule.override(LEAD, '2027-02-22T10:00', '2027-03-01T10:00');

  schedule.save([AT_NINE]);

  expect(schedule.onCall('2027-02-08T09:30', '2027-02-15T09:30', '2027-02-22T09:30')).toEqual([LEO, JON, IDA]);

  schedule.save([layer({ handOver: '12:00' })]);

  expect(schedule.onCall('2027-02-08T11:00', '2027-02-15T11:00', '2027-02-15T12:00')).toEqual([IDA, LEO, JON]);
});

it('moves only the end of a shift that has begun', () => {
  const schedule = swap(new GivenSchedule([AT_TEN]));
  schedule.now = time('2027-02-10T12:00');

  schedule.save([layer({ handOver: '11:00' })]);

  expect(schedule.state.overrides).toMatchObject([february('08T10', '15T11')]);
});

it('follows a shift in a calendar that is imported again', () => {
  const schedule = new GivenSchedule([]);
  const importShift = (shift: TimeSpan) =>
    schedule.run({ type: 'import', by: LEAD, shifts: [{ ...shift, person: JON }] });
  importShift(JONS_WEEK);
  swap(schedule);

  importShift(february('08T09', '15T09'));

  expect(schedule.onCall('2027-02-08T09:30')).toEqual([LEO]);
});
