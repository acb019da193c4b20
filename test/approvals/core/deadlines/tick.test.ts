import { describe, expect, it } from 'vitest';
import { decide } from '../../../../src/approvals/core/decide';
import type { Definition, Vote } from '../../../../src/approvals/core/definition';
import type { Approval, StepClock } from '../../../../src/approvals/core/model';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  changePolicy,
  DAY_MS,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  MINUTE_MS,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  asker,
  observation,
  reachedInTime,
  reminder,
  shelving,
  staffing,
  stepClock,
  TICK,
  voteFor,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import {
  type Dated,
  DEV,
  lastAnswer,
  later,
  played,
  replayed,
  startedApproval,
  statusesOf,
} from '../../../support/running-approvals';

const clocked = (more: Partial<StepClock>) => staffing([ADA, BEN], { clock: stepClock(more) });
const reached = reachedInTime([ADA, BEN, CLEO], [0, 1]);
const tickAt = (ms: number): Dated => later(ms, { type: 'tick', reached });
const eventTypes = (what: Parameters<typeof startedApproval>[0], ...commands: readonly Dated[]) =>
  replayed(startedApproval(what), commands).events.map(({ type }) => type);
const again = (approval: Approval, at: number) => decide(approval, TICK, { at, sequence: 99 });

describe('a reminder', () => {
  const remindAt = [START + HOUR_MS, START + 2 * HOUR_MS, START + 3 * HOUR_MS];

  it('is sent when it is due, and not before', () => {
    expect(lastAnswer([step()], clocked({ remindAt }), tickAt(HOUR_MS - 1))).toBe('unchanged');

    const { events } = played([step()], clocked({ remindAt }), tickAt(HOUR_MS));
    expect(events.at(-1)).toEqual({ type: 'step.reminded', step: 0, number: 1, by: { type: 'system' } });
  });

  it('is sent only once if several are overdue', () => {
    const { next, events } = played([step()], clocked({ remindAt }), tickAt(3.5 * HOUR_MS));

    expect(events.filter(({ type }) => type === 'step.reminded')).toHaveLength(1);
    expect(next.steps[0]).toMatchObject({ reminders: 1, clock: { reminded: 3 } });
    expect(again(next, START + 3.6 * HOUR_MS)).toEqual({ ok: false, error: 'unchanged' });
  });

  it('shares its numbering with reminders sent by hand', () => {
    const { events } = played([step()], clocked({ remindAt }), reminder(asker(RITA)), tickAt(HOUR_MS));

    expect(events.at(-1)).toMatchObject({ number: 2 });
  });

  it('is not sent for an outdated approval', () => {
    const what = definition({ terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
    const outdated = [clocked({ remindAt }), observation(fingerprint({ summary: 'New' })), tickAt(HOUR_MS)];

    expect(eventTypes(what, ...outdated)).not.toContain('step.reminded');
    expect(again(played(what, ...outdated).next, START + HOUR_MS)).toEqual({ ok: false, error: 'unchanged' });
  });
});

describe('expiry', () => {
  const due = 4 * HOUR_MS;

  it.each<[StepClock['onExpiry'], readonly string[]]>([
    ['expire', ['expired', 'expired', 'skipped']],
    ['reject', ['rejected', 'rejected', 'skipped']],
    ['approve', ['pending', 'approved', 'open']],
  ])('applies the policy "%s"', (onExpiry, expected) => {
    const replay = played([userStep([ADA, BEN]), step()], clocked({ onExpiry }), tickAt(due));

    expect(statusesOf(replay)).toEqual(expected);
    expect(replay.events).toContainEqual(expect.objectContaining({ type: 'step.closed', step: 0, because: 'expiry' }));
  });

  it('happens at the due time, not a millisecond earlier', () => {
    expect(lastAnswer([step()], clocked({}), tickAt(due - 1))).toBe('unchanged');
    expect(lastAnswer([step()], clocked({}), tickAt(due))).toBe('accepted');
  });

  it('takes precedence over a decision at the same time', () => {
    const only = [userStep([ADA])];
    const clock = staffing([ADA], { clock: stepClock() });

    expect(replayed(startedApproval(only), [clock, later(due, decision(ADA)), tickAt(due)]).next.status).toBe(
      'expired',
    );
    expect(replayed(startedApproval(only), [clock, tickAt(due), later(due, decision(ADA))]).answers.at(-1)).toBe(
      'approval-closed',
    );
    expect(replayed(startedApproval(only), [clock, later(due - 1, decision(ADA)), tickAt(due)]).next.status).toBe(
      'approved',
    );
  });

  it('cannot be undone', () => {
    const what = definition({ terms: terms({ undoMinutes: 30 }) });
    const { next } = played(what, clocked({ onExpiry: 'reject' }), decision(ADA), tickAt(due));

    expect(next).toMatchObject({ status: 'rejected', settled: true, finalAt: START + due });
  });

  it('never approves a deadlocked step', () => {
    const stuck = [userStep([ADA, BEN], { type: 'number', pass: 3 })];

    expect(played(stuck, clocked({ onExpiry: 'approve' }), tickAt(due)).next.status).toBe('expired');
  });

  it('never approves a step whose content has changed', () => {
    const what = definition({ terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
    const changed = observation(fingerprint({ summary: 'New' }));

    expect(played(what, clocked({ onExpiry: 'approve' }), changed, tickAt(due)).next.status).toBe('expired');
  });

  it.each<[string, StepClock['onExpiry'], Partial<Vote>, readonly Dated[], unknown]>([
    ['closes a vote by the votes cast if the policy is "approve"', 'approve', {}, [voteFor(ADA, 1)], ['rejected', 1]],
    ['approves a vote in which no one voted if the policy is "approve"', 'approve', {}, [], ['approved', undefined]],
    ['marks a tied vote as expired', 'approve', {}, [voteFor(ADA, 1), voteFor(BEN, 0)], ['expired', undefined]],
    [
      'rejects a vote below its quorum if the policy is "reject"',
      'reject',
      {},
      [voteFor(ADA, 0)],
      ['rejected', undefined],
    ],
    [
      'closes a vote by the votes cast if it was only waiting for the moderator',
      'reject',
      { moderator: DEV },
      [voteFor(ADA, 0), voteFor(BEN, 0), voteFor(CLEO, 1)],
      ['approved', 0],
    ],
  ])('%s', (_name, onExpiry, more, votes, expected) => {
    const three = staffing([ADA, BEN, CLEO], { clock: stepClock({ onExpiry }) });
    const { next } = played([step({ quorum: ALL, vote: vote(more) })], three, ...votes, tickAt(due));

    const [only] = next.steps;
    expect([only?.status, only !== undefined && 'winner' in only ? only.winner : undefined]).toEqual(expected);
    expect(only).toMatchObject({ because: 'expiry' });
  });

  it('does not happen while the step is returned', () => {
    expect(lastAnswer([step()], clocked({}), decision(ADA, 'request-changes'), tickAt(due))).toBe('unchanged');
  });

  it('closes each of two parallel steps', () => {
    const steps = [step(), { ...step(), together: true }, step()];
    const clock = stepClock({ onExpiry: 'approve' });
    const replay = played(
      steps,
      staffing([ADA, BEN], { clock }),
      staffing([ADA, BEN], { clock, step: 1 }),
      tickAt(due),
    );

    expect(statusesOf(replay)).toEqual(['pending', 'approved', 'approved', 'open']);
  });
});

describe('an outcome', () => {
  const what = definition({ steps: [userStep([ADA])], terms: terms({ undoMinutes: 10 }) });

  it('is settled once, after the undo time', () => {
    expect(lastAnswer(what, decision(ADA), tickAt(10 * MINUTE_MS - 1))).toBe('unchanged');

    const { next, events } = played(what, decision(ADA), tickAt(10 * MINUTE_MS));
    expect(next).toMatchObject({ status: 'approved', settled: true });
    expect(events.at(-1)).toEqual({ type: 'approval.settled', outcome: 'approved' });
    expect(again(next, START + DAY_MS)).toEqual({ ok: false, error: 'unchanged' });
  });
});

describe('the validity period', () => {
  const yearly: Definition = definition({
    steps: [userStep([ADA])],
    terms: terms({ validity: { days: 365, renewDaysBefore: 14 } }),
  });

  const renewalDay = 351 * DAY_MS - (START % DAY_MS);

  it('starts when the approval is approved', () => {
    expect(played(yearly, decision(ADA)).next).toMatchObject({ validity: 'valid', validUntil: START + 365 * DAY_MS });
  });

  it('applies to approved approvals only', () => {
    expect(played(yearly, decision(ADA, 'reject')).next).not.toHaveProperty('validUntil');
  });

  it('triggers a renewal before it ends, and then lapses', () => {
    const { next, events } = played(yearly, decision(ADA), tickAt(renewalDay), tickAt(365 * DAY_MS));

    expect(events.slice(-2).map(({ type }) => type)).toEqual(['approval.renewing', 'approval.lapsed']);
    expect(next).toMatchObject({ status: 'approved', validity: 'lapsed' });
    expect(again(next, START + 1_000 * DAY_MS)).toEqual({ ok: false, error: 'unchanged' });
  });

  it.each([
    ['does not trigger the renewal a millisecond early', renewalDay - 1],
    ['triggers the renewal only once', 352 * DAY_MS],
  ])('%s', (_name, ms) => {
    const before = ms < renewalDay ? [] : [tickAt(renewalDay)];

    expect(lastAnswer(yearly, decision(ADA), ...before, tickAt(ms))).toBe('unchanged');
  });

  it('still triggers an overdue renewal if the period is already over', () => {
    expect(eventTypes(yearly, decision(ADA), tickAt(400 * DAY_MS)).slice(-2)).toEqual([
      'approval.renewing',
      'approval.lapsed',
    ]);
  });

  it('is ignored for a deleted approval', () => {
    expect(lastAnswer(yearly, decision(ADA), shelving(ADMIN, 'deleted'), tickAt(360 * DAY_MS))).toBe('unchanged');
  });

  it('is removed when the outcome is undone', () => {
    const undone = definition({ ...yearly, terms: { ...yearly.terms, undoMinutes: 10 } });
    const { next } = played(undone, decision(ADA), { type: 'withdraw', by: ADA });

    expect(next).not.toHaveProperty('validUntil');
    expect(next).not.toHaveProperty('validity');
  });
});
