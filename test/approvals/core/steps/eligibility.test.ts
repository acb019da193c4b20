import { describe, expect, it } from 'vitest';
import { decide } from '../../../../src/approvals/core/decide';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  deadline,
  decision,
  EVE,
  externalStep,
  HOUR_MS,
  step,
  userStep,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  delegate,
  inStep,
  reassignment,
  staffing,
  stepClock,
  TICK,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { approver, DEV, lastAnswer, later, pendingApproval, played } from '../../../support/running-approvals';

const benIn = (index: number) => inStep(index, decision(BEN));

describe('a delegate', () => {
  const forCleo = (index: number) => staffing([[CLEO, delegate(BEN)]], { step: index });
  const beside = { ...userStep([CLEO]), together: true };

  it('can also decide a later step that has no other approver', () => {
    expect(played([userStep([CLEO]), userStep([BEN])], forCleo(0), benIn(0), benIn(1)).next.status).toBe('approved');
  });

  it('decides only one of two parallel steps', () => {
    expect(lastAnswer([userStep([CLEO]), beside], forCleo(0), forCleo(1), benIn(1), benIn(0))).toBe(
      'delegate-in-other-step',
    );
  });

  it('can’t decide while they are still asked in a parallel step', () => {
    expect(lastAnswer([userStep([BEN]), beside], forCleo(1), benIn(1))).toBe('not-an-approver');
  });

  it('is asked once their own parallel step has passed without them', () => {
    expect(lastAnswer([userStep([ADA, BEN], ANY), beside], forCleo(1), decision(ADA), forCleo(1), benIn(1))).toBe(
      'accepted',
    );
  });

  it('can’t decide for an approver who is excluded', () => {
    const excluded = staffing([ADA], { excluded: [{ id: CLEO, because: 'assignee' }] });
    const asked = [addition(CLEO), staffing([ADA, [CLEO, delegate(BEN)]])];

    expect(lastAnswer([userStep([ADA])], ...asked, excluded, benIn(0))).toBe('not-an-approver');
  });

  it.each([
    ['can decide if the definition names their address', ['eve@partner.example'], true],
    ['can’t decide if the definition doesn’t name their address', ['other@partner.example'], false],
  ])('who is stored as an email address %s', (_name, emails, isAccepted) => {
    const approval = pendingApproval([userStep([BEN]), externalStep(emails)]);
    const approvers = [approver(BEN, { delegates: [delegate(EVE)] })];
    const steps = approval.steps.map((each, index) => (index === 0 ? { ...each, approvers } : each));

    expect(decide({ ...approval, steps }, decision(EVE), { at: START, sequence: 9 }).ok).toBe(isAccepted);
  });
});

describe('a step that excludes earlier deciders', () => {
  const second = step({ quorum: ANY, exclude: ['earlier-deciders'] });
  const lookUp = staffing([ADA, BEN], { step: 1 });
  const inTurn = [userStep([BEN]), second];
  const parallel = [userStep([BEN, CLEO]), { ...second, together: true }];

  it.each([
    ['deciding', benIn(1)],
    ['being added', addition(BEN, ADMIN, 1)],
    ['receiving a reassignment', reassignment(ADA, BEN, ADMIN, 1)],
  ])('prevents an earlier decider from %s', (_name, command) => {
    expect(lastAnswer(inTurn, benIn(0), lookUp, command)).toBe('decided-other-step');
  });

  it('also excludes a person who decided as a delegate', () => {
    const first = [staffing([[BEN, delegate(DEV)]]), decision(DEV), lookUp];

    expect(lastAnswer(inTurn, ...first, addition(DEV, ADMIN, 1))).toBe('decided-other-step');
  });

  it('doesn’t escalate to an earlier decider', () => {
    const steps = [userStep([DEV]), { ...second, deadline: deadline({ escalate: [{ afterMinutes: 60, to: DEV }] }) }];
    const clock = stepClock({ escalations: [{ at: START + HOUR_MS, to: DEV }] });
    const { next } = played(steps, decision(DEV), staffing([ADA, BEN], { step: 1, clock }), later(HOUR_MS, TICK));

    expect(next.steps[1]?.approvers.map(({ id }) => id)).toEqual([ADA, BEN]);
  });

  it('is stuck if no other approver is left', () => {
    const { next } = played(inTurn, benIn(0), staffing([BEN], { step: 1 }));

    expect(next.steps[1]).toMatchObject({ deadlock: { reason: 'nobody-active' } });
  });

  it.each([
    [0, 1],
    [1, 0],
  ])('keeps a person who decided parallel step %i from deciding step %i', (first, other) => {
    expect(lastAnswer(parallel, lookUp, benIn(first), benIn(other))).toBe('decided-other-step');
  });

  it('asks a person again after they undo their other decision', () => {
    expect(lastAnswer(parallel, lookUp, benIn(0), withdrawal(BEN), lookUp, benIn(1))).toBe('accepted');
  });
});
