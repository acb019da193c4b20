import { describe, expect, it } from 'vitest';
import { nextTickAt, stepClockOf } from '../../../../src/approvals/core/deadlines/clock';
import type { ClosedApproval, OpenStep, PendingApproval, Step } from '../../../../src/approvals/core/model';
import { BEN, CLEO, DAY_MS, deadline, groupStep, HOUR_MS, MINUTE_MS, terms, userStep } from '../../../support/builders';
import { stepClock } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { closedApproval, pendingApproval } from '../../../support/running-approvals';

const minutesOn = (minutes: number) => START + minutes * MINUTE_MS;
const DUE = minutesOn(240);
const minutesBefore = (minutes: number) => DUE - minutes * MINUTE_MS;

describe('stepClockOf', () => {
  it('sorts reminders and escalations by due time', () => {
    const given = deadline({
      remindBeforeMinutes: [30, 120],
      escalate: [
        { afterMinutes: 200, to: CLEO },
        { afterMinutes: 60, to: BEN },
      ],
      onExpiry: 'reject',
    });

    expect(stepClockOf(given, minutesOn, minutesBefore)).toEqual({
      dueAt: DUE,
      onExpiry: 'reject',
      remindAt: [DUE - 2 * HOUR_MS, DUE - HOUR_MS / 2],
      reminded: 0,
      escalations: [
        { at: minutesOn(60), to: BEN },
        { at: minutesOn(200), to: CLEO },
      ],
      escalated: 0,
    });
  });

  it('drops duplicate reminders and those due before the step opens', () => {
    const given = deadline({ remindBeforeMinutes: [239, 240, 300, 239] });

    expect(stepClockOf(given, minutesOn, minutesBefore).remindAt).toEqual([minutesOn(1)]);
  });
});

const STAFFED_AGAIN = START + 24 * HOUR_MS;

function withFirst(step: (first: OpenStep) => Step): PendingApproval {
  const approval = pendingApproval([userStep([BEN])]);
  const [first] = approval.steps;
  if (first?.status !== 'open') throw new Error('it is not open');
  return { ...approval, steps: [step({ ...first, staffedAt: START })] };
}

describe('nextTickAt for a pending approval', () => {
  it.each([
    ['the next approver lookup', undefined, STAFFED_AGAIN],
    ['the due time', stepClock(), START + 4 * HOUR_MS],
    ['the first reminder', stepClock({ remindAt: [minutesOn(10), minutesOn(20)] }), minutesOn(10)],
    ['the next unsent reminder', stepClock({ remindAt: [minutesOn(10), minutesOn(20)], reminded: 1 }), minutesOn(20)],
    ['the due time after all reminders', stepClock({ remindAt: [minutesOn(10)], reminded: 1 }), START + 4 * HOUR_MS],
    ['the next escalation', stepClock({ escalations: [{ at: minutesOn(5), to: CLEO }] }), minutesOn(5)],
    [
      'the due time after the last escalation',
      stepClock({ escalations: [{ at: minutesOn(5), to: CLEO }], escalated: 1 }),
      START + 4 * HOUR_MS,
    ],
    [
      'the next approver lookup if it comes before the due time',
      stepClock({ dueAt: START + 25 * HOUR_MS }),
      STAFFED_AGAIN,
    ],
  ])('returns %s', (_name, clock, at) => {
    const approval = withFirst((first) => ({ ...first, ...(clock === undefined ? {} : { clock }) }));

    expect(nextTickAt(approval)).toBe(at);
  });

  it('returns the end of a delegation, when the delegate’s buttons are removed', () => {
    const until = minutesOn(30);
    const approval = withFirst((first) => ({
      ...first,
      approvers: first.approvers.map((each) => ({ ...each, delegates: [{ id: CLEO, until }] })),
    }));

    expect(nextTickAt(approval)).toBe(until);
  });

  it('returns the start of a delegation, when the delegate is asked', () => {
    expect(nextTickAt(withFirst((first) => ({ ...first, delegatingFrom: minutesOn(30) })))).toBe(minutesOn(30));
  });

  it('returns a time in the past before the first lookup', () => {
    expect(nextTickAt(withFirst((first) => ({ ...first, staffedAt: 0 })))).toBeLessThan(START);
  });

  it('returns the current time for a step whose approvers are being looked up', () => {
    expect(nextTickAt(pendingApproval([groupStep()]))).toBe(START);
  });

  it('returns the earliest time of all open steps', () => {
    const approval = pendingApproval([userStep([BEN]), { ...userStep([CLEO]), together: true }]);
    const steps = approval.steps.map((each, index) =>
      each.status === 'open' ? { ...each, staffedAt: START + 1 - index } : each,
    );

    expect(nextTickAt({ ...approval, steps })).toBe(STAFFED_AGAIN);
  });

  it('returns the next reminder to the requester of a returned step', () => {
    const returned = withFirst((first) => ({ ...first, clock: stepClock(), status: 'returned', returnedAt: START }));

    expect(nextTickAt({ ...returned, requesterCheck: { at: START } })).toBe(START + DAY_MS);
  });

  it('ignores closed and waiting steps', () => {
    const approval = pendingApproval([userStep([BEN]), userStep([CLEO])]);
    const closed = approval.steps.map((each): Step => ({ ...each, status: 'approved', closedAt: START }));

    expect(nextTickAt({ ...approval, steps: closed })).toBeUndefined();
    expect(nextTickAt({ ...approval, steps: approval.steps.slice(1) })).toBeUndefined();
  });
});

describe('nextTickAt for a closed approval', () => {
  const validUntil = START + 90 * DAY_MS;
  const valid = { validUntil, terms: terms({ validity: { days: 90, renewDaysBefore: 10 } }) };

  it.each<[string, Partial<ClosedApproval>, number | undefined]>([
    ['the end of the undo time', { settled: false, finalAt: START + HOUR_MS }, START + HOUR_MS],
    [
      'the end of the undo time even if the approval has a validity period',
      { ...valid, validity: 'valid', settled: false, finalAt: START + HOUR_MS },
      START + HOUR_MS,
    ],
    ['undefined once the outcome is settled', {}, undefined],
    [
      'the beginning of the renewal’s day in UTC',
      { ...valid, validity: 'valid' },
      validUntil - 10 * DAY_MS - (START % DAY_MS),
    ],
    ['the end of the validity period once the renewal has started', { ...valid, validity: 'renewing' }, validUntil],
    [
      'the end of the validity period if there is no renewal',
      { ...valid, terms: terms(), validity: 'valid' },
      validUntil,
    ],
    ['undefined after the approval has lapsed', { ...valid, validity: 'lapsed' }, undefined],
    ['undefined after a settled cancellation', { status: 'cancelled', cancelled: 'by-admin' }, undefined],
    ['the time of an unsettled cancellation', { status: 'cancelled', settled: false, finalAt: START }, START],
    [
      'the start of the renewal even if the approval is archived',
      { ...valid, validity: 'valid', shelved: { as: 'archived', at: START } },
      validUntil - 10 * DAY_MS - (START % DAY_MS),
    ],
    ['undefined after deletion', { ...valid, validity: 'valid', shelved: { as: 'deleted', at: START } }, undefined],
  ])('returns %s', (_name, more, at) => {
    expect(nextTickAt(closedApproval(more))).toBe(at);
  });
});
