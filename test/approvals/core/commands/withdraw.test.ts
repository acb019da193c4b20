import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  decision,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  MINUTE_MS,
  RITA,
  step,
  terms,
  userStep,
} from '../../../support/builders';
import {
  asker,
  delegate,
  inStep,
  observation,
  resubmission,
  staffing,
  stepClock,
  TICK,
  withdrawal,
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

const beside = (one: StepDefinition) => ({ ...one, together: true });
const undoable = (...steps: readonly StepDefinition[]) => definition({ steps, terms: terms({ undoMinutes: 10 }) });
const afterMinutes = (n: number, command: Parameters<typeof later>[1]) => later(n * MINUTE_MS, command);

describe('withdrawing a decision in an open step', () => {
  const pair = [userStep([ADA, BEN])];

  it('allows a new decision', () => {
    const { next, events } = played(pair, decision(ADA, 'abstain'), afterMinutes(90, withdrawal(ADA)));

    expect(next.steps[0]?.approvers[0]).toEqual({ id: ADA, round: 0, delegates: [] });
    expect(events.at(-1)).toEqual({ type: 'decision.withdrawn', step: 0, by: ADA });
    expect(played(pair, decision(ADA), withdrawal(ADA), decision(ADA, 'reject')).next.status).toBe('rejected');
  });

  it('is allowed only for the delegate if the delegate made the decision', () => {
    const found = staffing([[ADA, delegate(DEV)], BEN]);

    expect(played(pair, found, decision(DEV), withdrawal(DEV)).events.at(-1)).toMatchObject({
      by: DEV,
      inPlaceOf: ADA,
    });
    expect(lastAnswer(pair, found, decision(DEV), withdrawal(ADA))).toBe('nothing-to-withdraw');
  });

  it('marks as ineligible an approver who is now excluded, and reports the deadlock', () => {
    const excluding = staffing([BEN], { excluded: [{ id: ADA, because: 'assignee' }] });
    const { next } = played(
      [userStep([ADA, BEN], { type: 'number', pass: 2 })],
      decision(ADA),
      excluding,
      withdrawal(ADA),
    );

    expect(next.steps[0]).toMatchObject({
      approvers: [{ id: ADA, left: { reason: 'no-longer-named' } }, { id: BEN }],
      deadlock: { reason: 'quorum-out-of-reach' },
    });
  });

  it('resolves a deadlock caused by the decision', () => {
    const { next } = played(pair, decision(ADA, 'abstain'), decision(BEN, 'abstain'), withdrawal(BEN));

    expect(next.steps[0]).not.toHaveProperty('deadlock');
  });

  it.each<[string, readonly Dated[], string]>([
    ['refuses an approver who has not decided', [withdrawal(ADA)], 'nothing-to-withdraw'],
    ['refuses a person who is not involved', [decision(ADA), withdrawal(CLEO)], 'nothing-to-withdraw'],
    ['refuses a second withdrawal', [decision(ADA), withdrawal(ADA), withdrawal(ADA)], 'nothing-to-withdraw'],
    [
      'refuses a step in which the person has not decided',
      [decision(ADA), inStep(1, withdrawal(ADA))],
      'nothing-to-withdraw',
    ],
    [
      'refuses a step past its deadline',
      [
        staffing([ADA, BEN], { clock: stepClock({ dueAt: START + MINUTE_MS }) }),
        decision(ADA),
        afterMinutes(1, withdrawal(ADA)),
      ],
      'step-expired',
    ],
  ])('%s', (_name, commands, answer) => {
    expect(lastAnswer(pair, ...commands)).toBe(answer);
  });
});

describe('withdrawing within the undo time', () => {
  it('keeps the approval marked as started automatically', () => {
    const started = startedApproval(undoable(userStep([ADA])), { automatic: true });

    expect(replayed(started, [decision(ADA), withdrawal(ADA)]).next).toMatchObject({
      status: 'pending',
      automatic: true,
    });
  });

  it('reopens the closed step and resets the next one', () => {
    const { next, events } = played(undoable(userStep([ADA]), step()), decision(ADA), afterMinutes(5, withdrawal(ADA)));

    expect(statusesOf({ next, events })).toEqual(['pending', 'open', 'waiting']);
    expect(events.slice(-2)).toEqual([
      { type: 'decision.withdrawn', step: 0, by: ADA },
      { type: 'step.reopened', step: 0 },
    ]);
    expect(next.steps[1]?.approvers.map(({ round }) => round)).toEqual([1, 1]);
  });

  it.each(['approve', 'reject'] as const)('reopens the closed approval: %s', (kind) => {
    const { next, events } = played(undoable(userStep([ADA])), decision(ADA, kind), afterMinutes(5, withdrawal(ADA)));

    expect(statusesOf({ next, events })).toEqual(['pending', 'open']);
    expect(events.slice(-3).map(({ type }) => type)).toEqual([
      'approval.reopened',
      'decision.withdrawn',
      'step.reopened',
    ]);
    expect(next).not.toHaveProperty('closedAt');
    expect(next.steps[0]).toMatchObject({ openedAt: START, staffedAt: 0 });
  });

  it('is allowed for external approvers', () => {
    const only = undoable(externalStep(['eve@partner.example']));

    expect(statusesOf(played(only, decision(EVE), afterMinutes(5, withdrawal(EVE))))).toEqual(['pending', 'open']);
  });

  it('restores a parallel step that was cut short', () => {
    const what = undoable(userStep([ADA]), beside(step()), beside(groupStep()), userStep([CLEO]));
    const { next, events } = played(
      what,
      decision(BEN),
      inStep(0, decision(ADA, 'reject')),
      afterMinutes(1, withdrawal(ADA)),
    );

    expect(statusesOf({ next, events })).toEqual(['pending', 'open', 'open', 'resolving', 'waiting']);
    expect(next.steps[1]?.approvers[1]?.decision?.kind).toBe('approve');
    expect(events.slice(-3)).toEqual([
      { type: 'step.reopened', step: 0 },
      { type: 'step.reopened', step: 1 },
      { type: 'step.reached', step: 2 },
    ]);
  });

  it('restores a parallel step that had been returned to the requester', () => {
    const what = undoable(userStep([ADA]), beside(userStep([BEN])));
    const rejected = [decision(BEN, 'request-changes'), decision(ADA, 'reject'), afterMinutes(1, withdrawal(ADA))];
    const { next, events } = played(what, ...rejected);

    expect(statusesOf({ next, events })).toEqual(['pending', 'open', 'returned']);
    expect(next.steps[1]).toMatchObject({ returnedAt: START });
    expect(statusesOf(played(what, ...rejected, resubmission(asker(RITA), fingerprint(), 1)))[2]).toBe('open');
  });

  it('reports the deadlock of a parallel step again', () => {
    const what = undoable(userStep([ADA]), beside(userStep([])));
    const { next, events } = played(what, decision(ADA, 'reject'), withdrawal(ADA));

    expect(next.steps[1]).toMatchObject({ status: 'open', deadlock: { reason: 'nobody-to-ask' } });
    expect(events.at(-1)).toEqual({ type: 'step.deadlocked', step: 1, reason: 'nobody-to-ask' });
  });

  it.each<[string, number, number]>([
    ['the time that was left before its deadline', 30, 35],
    ['at least the undo time, even after the deadline', 2, 15],
  ])('gives the reopened step %s', (_what, dueIn, expected) => {
    const clock = stepClock({ dueAt: START + dueIn * MINUTE_MS });
    const { next } = played(
      undoable(userStep([ADA])),
      staffing([ADA], { clock }),
      decision(ADA),
      afterMinutes(5, withdrawal(ADA)),
    );

    expect(next.steps[0]).toMatchObject({ status: 'open', clock: { dueAt: START + expected * MINUTE_MS } });
  });

  it('does not move the deadline of an open step', () => {
    const clock = stepClock();
    const { next } = played(undoable(userStep([ADA])), staffing([ADA], { clock }), decision(ADA), withdrawal(ADA));

    expect(next.steps[0]).toMatchObject({ status: 'open', clock });
  });
});

describe('withdrawing a decision in a closed step', () => {
  it.each<[string, readonly StepDefinition[], readonly Dated[]]>([
    ['after the undo time', [userStep([ADA])], [decision(ADA), afterMinutes(10, withdrawal(ADA))]],
    [
      'after the outcome settled',
      [userStep([ADA])],
      [decision(ADA), afterMinutes(10, TICK), afterMinutes(10, withdrawal(ADA))],
    ],
    ['after another decision', [userStep([ADA]), step()], [decision(ADA), decision(BEN), withdrawal(ADA)]],
    ['by an approver whose decision did not close the step', [step()], [decision(ADA), decision(BEN), withdrawal(ADA)]],
    ['after the requester canceled', [userStep([ADA]), step()], [decision(ADA), cancelBy(RITA), withdrawal(ADA)]],
    [
      'by an approver whose open step was skipped',
      [step(), beside(userStep([CLEO]))],
      [decision(ADA), decision(CLEO, 'reject'), withdrawal(ADA)],
    ],
  ])('is refused %s', (_name, steps, commands) => {
    expect(lastAnswer(undoable(...steps), ...commands)).toBe('too-late-to-withdraw');
  });

  it('is allowed one millisecond before the undo time ends', () => {
    const commands = [decision(ADA), later(10 * MINUTE_MS - 1, withdrawal(ADA))];

    expect(lastAnswer(undoable(userStep([ADA])), ...commands)).toBe('accepted');
  });

  it('is impossible without an undo time', () => {
    const { events } = played([userStep([ADA])], decision(ADA));

    expect(events.at(-1)).toEqual({ type: 'approval.settled', outcome: 'approved' });
    expect(lastAnswer([userStep([ADA])], decision(ADA), withdrawal(ADA))).toBe('too-late-to-withdraw');
  });

  it('is allowed only for the second of two simultaneous decisions', () => {
    const both = [decision(ADA), decision(BEN)];

    expect(lastAnswer(undoable(step()), ...both, withdrawal(ADA))).toBe('too-late-to-withdraw');
    expect(lastAnswer(undoable(step()), ...both, withdrawal(BEN), withdrawal(ADA))).toBe('accepted');
  });
});

describe('withdrawing a request for changes', () => {
  const what = (onChange: 'mark' | 'ask-again') =>
    definition({ steps: [userStep([ADA, BEN], ANY)], terms: terms({ changes: changePolicy({ onChange }) }) });

  it('is allowed until the requester has changed the content', () => {
    const { next, events } = played(what('mark'), decision(ADA, 'request-changes'), afterMinutes(600, withdrawal(ADA)));

    expect(next.steps[0]).toMatchObject({ status: 'open', approvers: [{ id: ADA }, { id: BEN }] });
    expect(events.slice(-2).map(({ type }) => type)).toEqual(['decision.withdrawn', 'step.reopened']);
  });

  it.each(['mark', 'ask-again'] as const)(
    'is refused after a content change, which would otherwise go unnoticed: %s',
    (onChange) => {
      const changed = afterMinutes(5, observation(fingerprint({ summary: 'Another bridge' })));

      expect(
        lastAnswer(what(onChange), decision(ADA, 'request-changes'), changed, afterMinutes(6, withdrawal(ADA))),
      ).toBe('too-late-to-withdraw');
    },
  );

  it('does not extend to the step’s earlier decisions, which cannot be withdrawn while it is returned', () => {
    const three = [userStep([ADA, BEN, CLEO])];

    expect(lastAnswer(three, decision(ADA), decision(BEN, 'request-changes'), withdrawal(ADA))).toBe(
      'too-late-to-withdraw',
    );
  });
});
