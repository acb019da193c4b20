import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import { nextTickAt } from '../../../../src/approvals/core/deadlines/clock';
import { noteObjection } from '../../../../src/approvals/core/deadlines/silence';
import type { Quorum } from '../../../../src/approvals/core/definition';
import type { PersonId } from '../../../../src/base/shared/brand';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  DAY_MS,
  decision,
  fingerprint,
  HOUR_MS,
  RITA,
  step,
  userStep,
  vote,
} from '../../../support/builders';
import {
  asker,
  delegate,
  reachedInTime,
  resubmission,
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
} from '../../../support/running-approvals';

const THREE = [ADA, BEN, CLEO];
const TWO: Quorum = { type: 'number', pass: 2 };
const CLOSED = { type: 'note-closed', isClosed: true } as const;
const REOPENED = { type: 'note-closed', isClosed: false } as const;
const ARCHIVED = { type: 'note-closed', archive: 'work-item-space' } as const;
const APPROVED = { status: 'approved' };
const expired = (noConsent: string) => ({ status: 'expired', noConsent });
const asked = staffing([ADA, [BEN, delegate(DEV)], CLEO], { clock: stepClock({ onExpiry: 'approve' }) });
const deadline = (reached: readonly PersonId[], hasChanged = false): Dated =>
  later(4 * HOUR_MS, { type: 'tick', reached: reachedInTime(reached), hasChanged });

describe('a step that is approved automatically at its deadline', () => {
  it.each<[string, Quorum, readonly Dated[], object]>([
    ['passes if all approvers were reached', ALL, [deadline(THREE)], APPROVED],
    [
      'expires if all must approve and one approver was not reached',
      ALL,
      [deadline([ADA, BEN])],
      expired('not-reached'),
    ],
    ['passes if enough approvers were reached', TWO, [deadline([ADA, BEN])], APPROVED],
    ['adds silent approvers to the explicit approvals', TWO, [decision(ADA), deadline([BEN])], APPROVED],
    [
      'does not turn a rejection into an approval',
      TWO,
      [decision(ADA, 'reject'), deadline([ADA, BEN])],
      expired('rejection'),
    ],
    [
      'expires if the person named in the quorum was not reached',
      { type: 'named', people: [CLEO] },
      [deadline([ADA, BEN])],
      expired('not-reached'),
    ],
    ['treats no approver as reached by default', { type: 'any' }, [later(4 * HOUR_MS, TICK)], expired('not-reached')],
    ['expires if the content has just changed', ALL, [deadline(THREE, true)], expired('outdated')],
    ['expires if the subject is closed', ALL, [CLOSED, deadline(THREE)], expired('subject-closed')],
    ['passes if the subject was reopened', ALL, [CLOSED, REOPENED, deadline(THREE)], APPROVED],
  ])('%s', (_name, quorum, commands, expected) => {
    expect(played([userStep(THREE, quorum)], asked, ...commands).next.steps[0]).toMatchObject(expected);
  });

  it.each<[string, readonly Dated[], object]>([
    ['is decided by the votes cast if it is a vote', [voteFor(ADA, 0), deadline(THREE)], { ...APPROVED, winner: 0 }],
    ['expires if it is a vote that reached no one', [deadline([])], expired('not-reached')],
    [
      'expires if a vote for it would pass a voter who wasn’t reached',
      [voteFor(ADA, 0), deadline([BEN])],
      expired('not-reached'),
    ],
    ['ignores votes on changed content', [voteFor(ADA, 0), deadline(THREE, true)], expired('outdated')],
  ])('%s', (_name, commands, expected) => {
    expect(played([step({ quorum: ALL, vote: vote() })], asked, ...commands).next.steps[0]).toMatchObject(expected);
  });

  const resubmitted = [decision(ADA, 'request-changes'), resubmission(asker(RITA), fingerprint()), asked];
  it.each<[string, PersonId, readonly Dated[], object]>([
    ['expires after an approver’s rejection was refused', BEN, [], expired('objection')],
    ['expires after a delegate’s rejection was refused', DEV, [], expired('objection')],
    ['ignores an objection from a person who is not an approver', RITA, [], APPROVED],
    ['passes if the objector has approved since', BEN, [decision(BEN)], APPROVED],
    ['ignores an objection from an earlier round', BEN, [...resubmitted, decision(ADA)], APPROVED],
  ])('%s', (_name, by, commands, expected) => {
    const { next, events } = played([userStep(THREE, ALL)], asked);

    const after = replayed({ next: noteObjection(next, { by, kind: 'reject', step: 0 }, next.startedAt), events }, [
      ...commands,
      deadline(THREE),
    ]);

    expect(after.next.steps[0]).toMatchObject(expected);
  });
});

describe('a closed subject', () => {
  const clock = stepClock({ remindAt: [START + HOUR_MS], escalations: [{ at: START + HOUR_MS, to: DEV }] });

  it('schedules a tick only for the deadline', () => {
    expect(nextTickAt(played([step()], staffing(THREE, { clock }), CLOSED).next)).toBe(clock.dueAt);
  });

  it('pauses reminders to the requester', () => {
    expect(lastAnswer([step()], decision(ADA, 'request-changes'), CLOSED, later(2 * DAY_MS, TICK))).toBe('unchanged');
  });

  it.each<[string, boolean | undefined, readonly ApprovalCommand[], boolean]>([
    ['is ignored if it was already closed when the approval started', true, [CLOSED], false],
    ['is recorded once it has been reopened and closed again', true, [REOPENED, CLOSED], true],
    [
      'is ignored in an older record if it closed before the approval started',
      undefined,
      [{ ...CLOSED, closedSince: START - 1 }],
      false,
    ],
    ['is recorded in an older record if its closing date is unknown', undefined, [CLOSED], true],
    ['is recorded in an archive, even if it was done at the start', true, [ARCHIVED], true],
    ['is ignored after the archive if it was done at the start', true, [ARCHIVED, CLOSED], false],
    ['is still recorded after the archive if it was done after the start', undefined, [CLOSED, ARCHIVED, CLOSED], true],
    ['is forgotten once it has left the archive', undefined, [ARCHIVED, REOPENED], false],
  ])('%s', (_name, isClosed, commands, counts) => {
    const { next } = replayed(startedApproval([step()], { isClosed }), commands);

    expect(next.subjectClosedAt !== undefined).toBe(counts);
  });
});
