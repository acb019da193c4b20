import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { nextTickAt } from '../../../src/approvals/core/deadlines/clock';
import { extendDeadlines } from '../../../src/approvals/core/deadlines/extend';
import { nextOverdueReminderAt, overdueSince } from '../../../src/approvals/core/deadlines/overdue';
import type { Deadline, StepDefinition, Terms } from '../../../src/approvals/core/definition';
import { DIRECT } from '../../../src/approvals/core/direct';
import type { Approval } from '../../../src/approvals/core/model';
import { applyAll, startRun } from '../../../src/approvals/core/run';
import { obsoleteReason } from '../../../src/approvals/notify/planning/obsolete';
import { computeClock, computeMovedReminders, computeWorkdays } from '../../../src/approvals/process/deadline-times';
import { officeHoursIn, withWholeDays } from '../../../src/base/time/office-hours';
import { newDeadline } from '../../../static/app/src/settings/definitions/form';
import {
  ADA,
  BEN,
  CLEO,
  changePolicy,
  DAY_MS,
  deadline,
  decision,
  definition,
  fingerprint,
  RITA,
  step,
  terms,
  vote,
} from '../../support/builders';
import {
  asker,
  observation,
  reassignment,
  reminder,
  resubmission,
  staffing,
  voteFor,
  withdrawal,
} from '../../support/commands';
import { startedApproval } from '../../support/running-approvals';

/** A day of October 2026 and a time in UTC. The 12th is a Monday. */
const on = (time: string): number => Date.parse(`2026-10-${time.replace(' ', 'T')}Z`);
const timeOf = (at: number | undefined): string => new Date(at ?? 0).toISOString().slice(8, 16).replace('T', ' ');

const BERLIN = { ...officeHoursIn('Europe/Berlin'), holidays: ['2026-10-14'] };
const CLOSE: ApprovalCommand = { type: 'note-closed', isClosed: true };
const REOPEN: ApprovalCommand = { type: 'note-closed', isClosed: false };
const EDIT = observation(fingerprint({ summary: 'Close the old bridge' }));

type Given = {
  readonly from?: string;
  readonly deadline?: Partial<Deadline>;
  readonly step?: Partial<StepDefinition>;
  readonly terms?: Partial<Terms>;
  readonly due?: Approval['due'];
};

/** By default, Ada and Ben are asked on Monday at 10:00, and the step keeps waiting after 14:00. */
async function waiting({ from = '12 10:00', due, ...given }: Given = {}) {
  const steps = [
    step({ deadline: due ? undefined : deadline({ onExpiry: 'wait', ...given.deadline }), ...given.step }),
  ];
  const first = startedApproval(definition({ ...(due && { id: DIRECT }), steps, terms: terms(given.terms) }), {
    at: on(from),
    due,
  });
  let run = startRun({ state: first.next, sequence: 2 }, on(from));
  const log: { type: string; at: number }[] = [];

  /** Runs the commands, and then does what is due, as Baton does. */
  async function runAt(at: number, commands: readonly ApprovalCommand[] = []): Promise<void> {
    const before = run.transitions.length;
    run = applyAll(run, commands, at);
    const [open] = run.approval.steps;
    if (open?.status === 'open' && (open.clock === undefined || open.nextRequest))
      run = applyAll(run, [staffing([ADA, BEN], { clock: await computeClock(run.approval, open, at) })], at);
    run = applyAll(run, [{ type: 'tick', workdays: await computeWorkdays(run.approval, at) }], at);
    log.push(...run.transitions.slice(before).flatMap(({ events }) => events.map(({ type }) => ({ type, at }))));
  }

  /** Lookups of approvers and of the requester are left out. */
  function nextAt(): number {
    const lookedUp = run.approval.steps.map((each) => ({ ...each, staffedAt: on('31 23:59') }));
    return (
      nextTickAt({ ...run.approval, steps: lookedUp, requesterCheck: { at: on('31 23:59') } }) ??
      Number.POSITIVE_INFINITY
    );
  }

  /** Wakes up whenever the record says that something is due. */
  async function until(time: string): Promise<void> {
    for (let runs = 0; nextAt() <= on(time); runs += 1) {
      if (runs === 50) throw new Error('the approval stays due');
      await runAt(nextAt());
    }
  }

  await runAt(on(from));
  return {
    until,
    nextAt,
    approval: () => run.approval,
    /** Skips ahead as after an outage. */
    wakeAt: (time: string) => runAt(on(time)),
    async at(time: string, ...commands: readonly ApprovalCommand[]) {
      await until(time);
      await runAt(on(time), commands);
    },
    times: (type = 'step.reminded') => log.flatMap((each) => (each.type === type ? [timeOf(each.at)] : [])),
  };
}

const clockIn = ({ steps: [first] }: Approval) => (first !== undefined && 'clock' in first ? first.clock : undefined);

describe('a deadline in working days', () => {
  it.each<[string, string, string, Given]>([
    ['keeps the time of day', '12 10:00', '14 10:00', {}],
    ['skips the weekend without a calendar', '15 15:00', '19 15:00', {}],
    ['counts from Monday morning if the step opens on Saturday', '17 12:00', '21 09:00', {}],
    ['counts from the next morning if the step opens at night', '12 23:00', '15 09:00', {}],
    ['uses its own time zone', '16 22:00', '20 22:00', { deadline: { timeZone: 'America/Los_Angeles' } }],
    ['skips the holidays of a calendar', '12 10:00', '15 10:00', { terms: { calendar: BERLIN } }],
    ['keeps the local time when the clocks change', '22 10:00', '26 11:00', { terms: { calendar: BERLIN } }],
  ])('%s', async (_, from, due, given) => {
    const days = { dueInMinutes: 2_880, inWorkingDays: true, ...given.deadline };
    expect(timeOf(clockIn((await waiting({ ...given, from, deadline: days })).approval())?.dueAt)).toBe(due);
  });

  it('counts its reminders in working days too', async () => {
    const days = { dueInMinutes: 2_880, inWorkingDays: true, remindBeforeMinutes: [1_440] };
    const { approval } = await waiting({ from: '15 15:00', deadline: days });
    expect(clockIn(approval())?.remindAt.map(timeOf)).toEqual(['16 15:00']);
  });

  it.each<[string, string, number, string, Given]>([
    ['moves a reminder at night back to the last working hour', '12 09:30', 60, '13 16:00', {}],
    ['moves a reminder back over a weekend', '14 18:00', 60, '16 16:00', {}],
    ['moves a reminder back over a holiday', '12 07:30', 60, '13 14:00', { terms: { calendar: BERLIN } }],
    ['leaves a reminder at the start of work', '12 10:00', 60, '14 09:00', {}],
    ['leaves a reminder whose last working hour precedes the request', '12 16:30', 2_700, '12 19:30', {}],
  ])('%s', async (_, from, minutes, expected, given) => {
    const days = { dueInMinutes: 2_880, inWorkingDays: true, remindBeforeMinutes: [minutes] };
    const { approval } = await waiting({ ...given, from, deadline: days });
    expect(clockIn(approval())?.remindAt.map(timeOf)).toEqual([expected]);
  });
});

describe('a step that keeps waiting', () => {
  it('becomes overdue at its deadline and still accepts decisions', async () => {
    const story = await waiting();
    await story.until('12 13:59');
    expect(overdueSince(story.approval())).toBeUndefined();
    await story.until('12 14:00');
    expect(overdueSince(story.approval())).toBe(on('12 14:00'));

    await story.at('30 10:00', decision(ADA), decision(BEN));
    expect([story.approval().status, overdueSince(story.approval())]).toEqual(['approved', undefined]);
  });

  it('sends reminders on five working days, notifies the requester once, and then schedules nothing more', async () => {
    const story = await waiting();
    await story.until('31 00:00');

    expect(story.times()).toEqual(['12 14:00', '13 09:00', '14 09:00', '15 09:00', '16 09:00']);
    expect(story.times('step.reminders-ended')).toEqual(['19 09:00']);
    expect(story.times('step.overdue')).toEqual(['12 14:00']);
    expect(story.nextAt()).toBe(on('31 23:59') + DAY_MS);
  });

  it.each<[string, Given, string[]]>([
    ['waits for the morning after a deadline at night', { from: '12 19:00' }, ['13 09:00', '14 09:00', '15 09:00']],
    ['follows the calendar', { terms: { calendar: BERLIN } }, ['12 14:00', '13 07:00', '15 07:00']],
    [
      'follows the deadline’s time zone',
      { deadline: { timeZone: 'Asia/Tokyo' } },
      ['13 00:00', '14 00:00', '15 00:00'],
    ],
    [
      'avoids midnight in a calendar of whole days',
      { terms: { calendar: withWholeDays(officeHoursIn('UTC')) } },
      ['12 14:00', '13 09:00', '14 09:00', '15 09:00'],
    ],
    [
      'skips a day that had a reminder before the deadline',
      { deadline: { remindBeforeMinutes: [60] } },
      ['12 13:00', '13 09:00', '14 09:00', '15 09:00'],
    ],
  ])('%s', async (_, given, times) => {
    const story = await waiting(given);
    await story.until('15 12:00');
    expect(story.times()).toEqual(times);
  });

  it('skips a day on which a manual reminder was sent', async () => {
    const story = await waiting();
    await story.at('13 08:00', reminder(asker(RITA)));
    await story.until('14 12:00');
    expect(story.times()).toEqual(['12 14:00', '13 08:00', '14 09:00']);
  });

  it('sends neither missed reminders nor nighttime reminders after an outage', async () => {
    const story = await waiting({ deadline: { remindBeforeMinutes: [60] } });
    await story.wakeAt('21 02:00');
    await story.until('31 00:00');
    expect(story.times()).toEqual(['21 09:00', '22 09:00', '23 09:00', '26 09:00', '27 09:00']);
  });

  it('drops an undelivered reminder once there is a newer one', async () => {
    const story = await waiting();
    await story.until('13 12:00');
    const reasonOf = (round: number) =>
      obsoleteReason(story.approval(), { kind: 'reminder', step: 0, recipient: ADA, round });
    expect([1, 2].map(reasonOf)).toEqual(['asked-anew-before-sent', undefined]);
  });

  it.each<[string, ApprovalCommand, ApprovalCommand]>([
    ['closed', CLOSE, REOPEN],
    ['outdated', EDIT, observation(fingerprint())],
  ])('uses up no reminder while its subject is %s', async (_, pause, resume) => {
    const story = await waiting({ terms: { changes: changePolicy({ onChange: 'mark' }) } });
    await story.at('12 11:00', pause);
    await story.at('20 22:00', resume);
    await story.until('31 00:00');

    expect(story.times('step.overdue')).toEqual(['12 14:00']);
    expect(story.times()).toEqual(['21 09:00', '22 09:00', '23 09:00', '26 09:00', '27 09:00']);
  });

  it('has no reminder due while no one is left to decide', async () => {
    const story = await waiting();
    await story.at('12 11:00', decision(ADA, 'abstain'), decision(BEN, 'abstain'));
    await story.until('20 00:00');
    const [stuck] = story.approval().steps;
    expect([stuck?.status, stuck && nextOverdueReminderAt(story.approval(), stuck)]).toEqual(['open', undefined]);
  });

  it('leaves a vote open and reminds its moderator', async () => {
    const story = await waiting({ step: { vote: vote({ moderator: CLEO }) } });
    await story.at('12 11:00', voteFor(ADA, 0), voteFor(BEN, 0));
    await story.until('13 12:00');
    expect([story.approval().status, story.times()]).toEqual(['pending', ['12 14:00', '13 09:00']]);
  });

  it('escalates after its deadline', async () => {
    const story = await waiting({ deadline: { escalate: [{ afterMinutes: 1_440, to: CLEO }] } });
    await story.at('14 10:00', decision(CLEO));
    expect([story.times('step.escalated'), story.approval().status]).toEqual([['13 10:00'], 'approved']);
  });

  it.each<[string, readonly ApprovalCommand[]]>([
    ['an undo', [decision(ADA), decision(BEN), withdrawal(BEN)]],
    ['a reassignment', [reassignment(ADA, CLEO)]],
  ])('keeps its deadline and reminder count after %s', async (_, commands) => {
    const story = await waiting({ terms: { undoMinutes: 5 } });
    await story.at('13 10:00', ...commands);
    await story.until('31 00:00');
    expect([overdueSince(story.approval()), story.times().length]).toEqual([on('12 14:00'), 5]);
  });

  const NEW_ROUNDS: [string, readonly ApprovalCommand[], string][] = [
    ['a change', [decision(ADA), EDIT], '13 14:05'],
    [
      'a resubmission',
      [decision(ADA, 'request-changes', 'Add a plan.'), resubmission(asker(RITA), fingerprint())],
      '13 14:00',
    ],
  ];
  const asksAgain = { changes: changePolicy({ onChange: 'ask-again' }) };

  it.each(NEW_ROUNDS)('gets a new deadline after %s, but no second reminder that day', async (_, commands, dueAt) => {
    const story = await waiting({ terms: asksAgain });
    await story.at('13 10:00', ...commands);
    expect(overdueSince(story.approval())).toBeUndefined();
    await story.until('14 12:00');

    expect(overdueSince(story.approval())).toBe(on(dueAt));
    expect(story.times()).toEqual(['12 14:00', '13 09:00', '14 09:00']);
  });

  it.each(NEW_ROUNDS)('keeps a chosen due date after %s, and reminds from the next day', async (_, commands) => {
    const due = { on: '2026-10-12', timeZone: 'Europe/Berlin', at: on('12 21:59') };
    const story = await waiting({ due, terms: asksAgain });
    await story.at('13 05:00', ...commands);
    await story.until('14 12:00');
    expect([overdueSince(story.approval()), story.times()]).toEqual([due.at, ['14 07:00']]);
  });

  it('keeps its deadline after a quota pause', async () => {
    const run = startRun({ state: (await waiting()).approval(), sequence: 9 }, on('12 14:30'));
    expect(extendDeadlines(run, { since: on('12 13:30'), until: on('12 14:30') })).toBe(run);
  });
});

describe('the reminder on the due day', () => {
  const endOf = (day: string, timeZone = 'UTC') => ({ at: on(`${day}:59`), timeZone });
  const FRIDAY = endOf('16 23');
  const NEW_STEP = { ...newDeadline(), escalate: [], timeZone: 'UTC' };

  it.each<[string, string, Given]>([
    ['a direct request', '16 09:00', { due: FRIDAY }],
    ['one in the requester’s time zone', '16 07:00', { due: endOf('16 21', 'Europe/Berlin') }],
    ['one from the afternoon before', '16 09:00', { from: '15 16:00', due: FRIDAY }],
    ['one that is due on Sunday', '16 09:00', { due: endOf('18 23') }],
    ['one from the night before, which waits for that morning', '19 09:00', { from: '15 22:00', due: FRIDAY }],
    ['one that is made on its due day', '19 09:00', { from: '16 08:00', due: FRIDAY }],
    ['one that is made minutes before its deadline', '19 09:00', { from: '16 23:55', due: FRIDAY }],
    ['a new step of the editor', '14 09:00', { deadline: NEW_STEP }],
    ['one that opens at night', '14 16:00', { from: '12 23:00', deadline: NEW_STEP }],
    ['one with working hours', '15 09:00', { deadline: NEW_STEP, terms: { calendar: BERLIN } }],
  ])('%s first reminds on the %s, and on five days in all', async (_, first, given) => {
    const story = await waiting(given);
    await story.until('30 12:00');

    expect(story.times()[0]).toBe(first);
    expect(story.times()).toHaveLength(5);
    expect(new Set(story.times().map((time) => time.slice(0, 2))).size).toBe(5);
    expect(story.times('step.reminders-ended')).toHaveLength(1);
  });

  it.each([
    [[], 5],
    [[30], 6],
    [[1_440, 60], 7],
  ])('leaves a definition with the reminders %j its %i', async (remindBeforeMinutes, count) => {
    const story = await waiting({ deadline: { ...NEW_STEP, remindBeforeMinutes } });
    await story.until('30 12:00');
    expect(story.times()).toHaveLength(count);
  });

  it.each([
    ['13 10:00', '20 23', ['20 09:00']],
    ['13 18:00', '14 23', ['14 09:00']],
    ['13 10:00', '13 23', []],
    ['16 10:00', '17 23', ['16 09:00']],
    ['16 10:00', '20 23', ['16 09:00', '20 09:00']],
  ])('follows a due date that is moved on the %s to the %s:59', async (time, day, expected) => {
    const story = await waiting({ due: FRIDAY });
    const due = endOf(day);
    const remindAt = await computeMovedReminders(story.approval(), due, on(time));
    await story.at(time, { type: 'move-due-date', by: asker(RITA), due, remindAt });
    await story.until(`${day}:58`);
    expect(story.times()).toEqual(expected);
  });

  it.each<Given>([{ due: FRIDAY }, { deadline: NEW_STEP }])('leaves the requester daily reminders', async (given) => {
    const story = await waiting({ ...given, step: { allow: { requestChanges: true, abstain: false } } });
    await story.at('12 11:00', decision(BEN, 'request-changes'));
    await story.until('30 12:00');
    expect(story.times('requester.reminded')).toHaveLength(5);
  });
});
