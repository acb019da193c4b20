import { describe, expect, it } from 'vitest';
import type { TimerFacts } from '../../../../src/approvals/core/command';
import { nextTickAt, stepClockOf } from '../../../../src/approvals/core/deadlines/clock';
import { extendDeadlines } from '../../../../src/approvals/core/deadlines/extend';
import { noteObjection } from '../../../../src/approvals/core/deadlines/silence';
import { giveUpWaiting } from '../../../../src/approvals/core/deadlines/tick';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import { startRun } from '../../../../src/approvals/core/run';
import type { ApprovalTransition } from '../../../../src/approvals/core/transition';
import { MINUTE_MS } from '../../../../src/base/shared/durations';
import { ADA, ALL, BEN, decision, definition, userStep, vote } from '../../../support/builders';
import { delegate, reachedInTime, staffing, voteFor } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, later, played, replayed } from '../../../support/running-approvals';

/** All times are minutes since the request. Unless a test says otherwise, the last call is at 180, and the deadline at 240. */
const DAY = 1_440;
const timeOf = (minutes: number) => START + minutes * MINUTE_MS;
const at = (minutes: number, command: Parameters<typeof later>[1]) => later(minutes * MINUTE_MS, command);
const tick = (minutes: number, facts: TimerFacts = {}) =>
  at(minutes, { type: 'tick', reached: reachedInTime([ADA, BEN]), timers: new Map([[0, facts]]) });

type Setup = { due?: number; remind?: number[]; isOld?: boolean; more?: Partial<StepDefinition> };

function play({ due = 240, remind = [], isOld, more }: Setup, ...commands: readonly Dated[]) {
  const deadline = { dueInMinutes: due, remindBeforeMinutes: remind, escalate: [], onExpiry: 'approve' } as const;
  const { lastCall, ...clock } = stepClockOf(deadline, timeOf, (minutes) => timeOf(due - minutes));
  const defined = definition({ steps: [{ ...userStep([ADA, BEN]), quorum: ALL, deadline, ...more }] });
  const asked = staffing([ADA, [BEN, delegate(DEV)]], { clock: isOld ? clock : { ...clock, lastCall } });
  return replayed(played({ ...defined, terms: { ...defined.terms, undoMinutes: 10 } }, asked), commands);
}

function summaryOf({ next, events }: ApprovalTransition) {
  const [step] = next.steps;
  const clock = step && 'clock' in step ? step.clock : undefined;
  return {
    ...step,
    due: ((clock?.dueAt ?? 0) - START) / MINUTE_MS,
    reminders: events.filter(({ type }) => type === 'step.reminded').length,
  };
}

const APPROVED = { status: 'approved' };
const GIVEN_UP = { status: 'expired', noConsent: 'outage' };
const openUntil = (due: number, reminders: number) => ({ status: 'open', due, reminders });
const SLACK_DOWN = { isSlackDown: true };
const UNSENT = { lastCallSentAt: Number.POSITIVE_INFINITY };
const UNDO = { type: 'withdraw', by: BEN } as const;

describe('the last call', () => {
  it.each<[Setup, number]>([
    [{}, 180],
    [{ due: 90 }, 45],
    [{ remind: [121] }, 180],
    [{ remind: [120] }, 120],
    [{ remind: [100, 20] }, 220],
  ])('of %j is at minute %i', (setup, minute) => {
    expect(play(setup).next.steps[0]).toMatchObject({ clock: { lastCall: { at: timeOf(minute) } } });
  });

  it('is planned for a step of an earlier version only if it is still ahead', () => {
    expect(nextTickAt(play({ isOld: true }, tick(170)).next)).toBe(timeOf(180));
    expect(summaryOf(play({ isOld: true }, tick(220), tick(240)))).toMatchObject({ ...APPROVED, reminders: 0 });
  });
});

describe('a step that approves at its deadline', () => {
  const thriceLate = [tick(300), tick(600), tick(900)];
  const closed = (minutes: number, isClosed: boolean) => at(minutes, { type: 'note-closed', isClosed });
  const lookup = staffing([ADA, BEN]);
  const away = [{ id: BEN, until: timeOf(220) }];
  const benIsAway = lookup.type === 'staff' ? { ...lookup, staffing: { ...lookup.staffing, away } } : lookup;

  it.each<[string, Setup, readonly Dated[], object]>([
    ['approves if its timers are at most 15 minutes late', {}, [tick(195), tick(255)], { ...APPROVED, reminders: 1 }],
    [
      'reminds once if its own reminder is the last call',
      { remind: [90] },
      [tick(150), tick(180), tick(240)],
      { ...APPROVED, reminders: 1 },
    ],
    ['gives its own time again after a late last call', {}, [tick(196)], openUntil(436, 1)],
    ['gives its own time again after a late deadline', {}, [tick(180), tick(256)], openUntil(496, 2)],
    ['gives a day at most', { due: 3 * DAY }, [tick(3 * DAY)], openUntil(4 * DAY, 1)],
    [
      'then repeats only the last call',
      { remind: [200, 150] },
      [tick(60), tick(90), tick(150), tick(240), tick(300)],
      { ...APPROVED, reminders: 2 },
    ],
    [
      'only discounts the late time if a day is left',
      { due: 3 * DAY, remind: [2 * DAY] },
      [tick(DAY + 60), tick(3 * DAY - 60), tick(3 * DAY)],
      { ...APPROVED, clock: { gaps: [{ from: timeOf(DAY), until: timeOf(DAY + 60) }] } },
    ],
    ['waits while Slack is down', {}, [tick(180), tick(300, SLACK_DOWN)], openUntil(240, 1)],
    [
      'waits for a last call that has just been made',
      { remind: [10] },
      [tick(230), tick(240, UNSENT)],
      openUntil(240, 1),
    ],
    ['gives time if the last call is still unsent', {}, [tick(180), tick(240, UNSENT)], openUntil(480, 2)],
    [
      'gives time if the last call was sent late',
      {},
      [tick(180), tick(240, { lastCallSentAt: timeOf(196) })],
      openUntil(480, 2),
    ],
    ['takes a rejection while it waits', {}, [at(DAY, decision(BEN, 'reject'))], { status: 'rejected' }],
    ['takes a delegate’s rejection while it waits', {}, [at(300, decision(DEV, 'reject'))], { status: 'rejected' }],
    [
      'gives time if someone asks a question while it waits',
      {},
      [at(300, { type: 'ask', by: BEN, step: 0, comment: 'Why?' }), tick(300)],
      { status: 'open', due: 540 },
    ],
    [
      'gives time to those who haven’t voted',
      { more: { vote: vote() } },
      [at(300, voteFor(ADA, 0)), tick(300)],
      openUntil(540, 1),
    ],
    ['gives no time if it would expire anyway', {}, [at(300, { type: 'tick' })], { noConsent: 'not-reached' }],
    ['can approve after three extensions', {}, [...thriceLate, tick(1_080), tick(1_140)], APPROVED],
    ['expires at a fourth late deadline', {}, [...thriceLate, tick(1_080), tick(1_200)], GIVEN_UP],
    [
      'expires at its deadline after a fourth late last call',
      {},
      [...thriceLate, tick(1_130), tick(1_140)],
      { ...GIVEN_UP, closedAt: timeOf(1_140) },
    ],
    ['expires after waiting for three days', {}, [tick(240 + 3 * DAY, SLACK_DOWN)], GIVEN_UP],
    [
      'isn’t late after its subject is reopened',
      {},
      [closed(170, true), closed(220, false), tick(220), tick(240)],
      { ...APPROVED, reminders: 1 },
    ],
    [
      'isn’t late after an absence, and repeats the last call',
      {},
      [at(170, benIsAway), tick(180), at(220, lookup), tick(220), tick(240)],
      { ...APPROVED, reminders: 2 },
    ],
    [
      'isn’t late after an undo, and moves its last call',
      { remind: [200] },
      [at(30, decision(BEN, 'request-changes')), at(130, UNDO), tick(130), tick(280), tick(340)],
      { ...APPROVED, reminders: 2 },
    ],
    [
      'still owes time after an undo',
      {},
      [at(300, decision(BEN, 'reject')), at(301, UNDO), tick(301)],
      openUntil(541, 1),
    ],
  ])('%s', (_name, setup, commands, expected) => {
    expect(summaryOf(play(setup, ...commands))).toMatchObject(expected);
  });

  it.each([200, 300])('needs no more time after an objection has failed at minute %i', (minute) => {
    const next = noteObjection(play({}).next, { by: BEN, kind: 'reject' }, timeOf(minute));

    const ended = replayed({ next, events: [] }, [tick(minute), tick(300)]);

    expect(summaryOf(ended)).toMatchObject({ noConsent: 'objection', due: 240 });
  });

  it.each([
    [170, openUntil(305, 1)],
    [200, openUntil(480, 1)],
  ])('is late after a quota pause from minute %i only if it was late before', (since, expected) => {
    const run = startRun({ state: play({ remind: [60] }).next, sequence: 9 }, timeOf(240));
    const { approval: next } = extendDeadlines(run, { since: timeOf(since), until: timeOf(230) });

    expect(summaryOf(replayed({ next, events: [] }, [tick(240)]))).toMatchObject(expected);
  });

  it('gives up without facts only after three days', () => {
    const { next } = play({});

    expect(giveUpWaiting(next, timeOf(239 + 3 * DAY)).next).toBe(next);
    expect(summaryOf(giveUpWaiting(next, timeOf(240 + 3 * DAY)))).toMatchObject(GIVEN_UP);
  });
});
