import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import { APPROVER_LOOKUP_INTERVAL_MS } from '../../../../src/approvals/core/model';
import { seatOf } from '../../../../src/approvals/core/steps/seat';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  decision,
  EVE,
  groupStep,
  HOUR_MS,
  MINUTE_MS,
  RITA,
  step,
  userStep,
  vote,
} from '../../../support/builders';
import {
  addition,
  delegate,
  inactive,
  reassignment,
  staffing,
  stepClock,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { type Dated, DEV, lastAnswer, later, played, statusesOf } from '../../../support/running-approvals';

/** The approvers of the first step, such as `ada`, `ada #1` in a later round, or `ada: inactive`. */
const who = (steps: readonly StepDefinition[], ...commands: readonly Dated[]) =>
  played(steps, ...commands).next.steps[0]?.approvers.map(({ id, round, left, ineligible }) => {
    const problem = left?.reason ?? (ineligible === undefined ? undefined : `ineligible as ${ineligible}`);
    return `${id}${round === 0 ? '' : ` #${round}`}${problem === undefined ? '' : `: ${problem}`}`;
  });

describe('the first approver lookup for a step', () => {
  it('opens the step with its approvers, delegates, deadline and excluded people', () => {
    const excluded = [{ id: RITA, because: 'requester' } as const];
    const clock = stepClock();
    const { next, events } = played(
      [groupStep()],
      later(7, staffing([[ADA, delegate(DEV)], EVE], { excluded, clock })),
    );

    expect(next.steps[0]).toMatchObject({
      status: 'open',
      openedAt: START + 7,
      staffedAt: START + 7,
      clock,
      excluded,
      approvers: [
        { id: ADA, round: 0, delegates: [delegate(DEV)] },
        { id: EVE, round: 0, delegates: [] },
      ],
    });
    expect(events.slice(1)).toEqual([
      { type: 'step.reached', step: 0 },
      { type: 'step.opened', step: 0 },
      { type: 'step.staffed', step: 0, asked: [ADA, EVE], left: [], excluded, dueAt: clock.dueAt },
    ]);
  });

  it.each(['nobody-to-ask', 'nobody-active', 'too-many-people', 'group-hidden'] as const)(
    'reports a deadlock if there are no approvers: %s',
    (problem) => {
      const { next, events } = played([groupStep(), step()], staffing([], { problem }));

      expect(statusesOf({ next, events })).toEqual(['pending', 'open', 'waiting']);
      expect(next.steps[0]).toMatchObject({ deadlock: { reason: problem } });
      expect(events.at(-1)).toEqual({ type: 'step.deadlocked', step: 0, reason: problem });
    },
  );

  it('lists each person once', () => {
    expect(who([groupStep()], staffing([ADA, BEN, ADA]))).toEqual(['ada', 'ben']);
  });
});

describe('a later lookup', () => {
  const first = staffing([ADA, BEN]);

  it.each<[string, readonly Dated[], readonly string[]]>([
    ['adds new approvers', [first, staffing([ADA, BEN, CLEO])], ['ada', 'ben', 'cleo']],
    ['removes approvers who are no longer found', [first, staffing([BEN])], ['ada: no-longer-named', 'ben']],
    [
      'records that an approver is inactive',
      [first, staffing([BEN], { excluded: [inactive(ADA)] })],
      ['ada: inactive', 'ben'],
    ],
    [
      'starts a new round for an approver who returns',
      [first, staffing([BEN]), staffing([ADA, BEN])],
      ['ada #1', 'ben'],
    ],
    ['keeps approvers who have decided', [first, decision(ADA), staffing([BEN, CLEO])], ['ada', 'ben', 'cleo']],
    [
      'keeps approvers added by hand',
      [first, addition(CLEO), staffing([ADA, BEN, DEV])],
      ['ada', 'ben', 'cleo', 'dev'],
    ],
    [
      'marks as ineligible an approver added by hand who is inactive',
      [first, addition(CLEO), staffing([ADA, BEN], { excluded: [inactive(CLEO)] })],
      ['ada', 'ben', 'cleo: ineligible as inactive'],
    ],
    [
      'marks as ineligible an approver added by hand who is excluded',
      [first, addition(CLEO), staffing([ADA, BEN], { excluded: [{ id: CLEO, because: 'last-editor' }] })],
      ['ada', 'ben', 'cleo: ineligible as last-editor'],
    ],
    [
      'does not bring back an approver who reassigned the step',
      [first, reassignment(ADA, CLEO), staffing([ADA, BEN, CLEO])],
      ['ada: reassigned', 'ben', 'cleo'],
    ],
    [
      'does not add a delegate who has decided',
      [staffing([[ADA, delegate(DEV)], BEN]), decision(DEV), staffing([ADA, BEN, DEV])],
      ['ada', 'ben'],
    ],
  ])('%s', (_name, commands, expected) => {
    expect(who([groupStep()], ...commands)).toEqual(expected);
  });

  it('reports added and removed approvers', () => {
    const { events } = played([groupStep()], first, staffing([BEN, CLEO]));

    expect(events.at(-1)).toEqual({ type: 'step.staffed', step: 0, asked: [BEN, CLEO], left: [ADA], excluded: [] });
  });

  it('adds new delegates and ends old delegations', () => {
    const { next } = played([userStep([ADA])], staffing([[ADA, delegate(DEV)]]), staffing([[ADA, delegate(CLEO)]]));

    expect(next.steps[0]?.approvers[0]?.delegates).toEqual([delegate(CLEO), { id: DEV, until: expect.any(Number) }]);
    expect(seatOf(next, DEV).ok).toBe(true);
  });

  it('sets the deadline once', () => {
    const { next } = played(
      [userStep([ADA])],
      staffing([ADA], { clock: stepClock() }),
      staffing([ADA, BEN], { clock: stepClock({ dueAt: START }) }),
    );

    expect(next.steps[0]).toMatchObject({ clock: stepClock() });
  });

  it.each<[string, readonly Dated[], string]>([
    ['is ignored if nothing changed', [first, later(APPROVER_LOOKUP_INTERVAL_MS - 1, first)], 'unchanged'],
    [
      'is stored after the lookup interval even if nothing changed',
      [first, later(APPROVER_LOOKUP_INTERVAL_MS, first)],
      'accepted',
    ],
    ['is ignored for a returned step', [first, decision(ADA, 'request-changes'), staffing([BEN])], 'unchanged'],
    ['is ignored for a missing step', [staffing([ADA], { step: 3 })], 'unchanged'],
  ])('%s', (_name, commands, answer) => {
    expect(lastAnswer([groupStep()], ...commands)).toBe(answer);
  });

  it('removes an approver after the deadline, but leaves the step for the deadline to close', () => {
    const opening = staffing([ADA], { clock: stepClock({ dueAt: START + MINUTE_MS }) });
    const { next } = played(
      [groupStep()],
      opening,
      staffing([ADA, BEN]),
      decision(ADA),
      later(MINUTE_MS, staffing([ADA])),
    );

    expect(next.steps[0]).toMatchObject({ status: 'open', approvers: [{}, { left: { reason: 'no-longer-named' } }] });
  });

  it('emits no event if nothing changed', () => {
    const { events } = played([groupStep()], first, later(APPROVER_LOOKUP_INTERVAL_MS, first));

    expect(events.at(-1)?.type).toBe('step.staffed');
    expect(events.filter(({ type }) => type === 'step.staffed')).toHaveLength(1);
  });
});

describe('the result of a lookup', () => {
  it('never lowers the number of required approvals, and reports the missing approver', () => {
    const left = [staffing([ADA, BEN]), decision(ADA), staffing([ADA])];
    const { next, events } = played([groupStep({ quorum: ALL })], ...left);

    expect(next.steps[0]).toMatchObject({ status: 'open', deadlock: { reason: 'quorum-out-of-reach' } });
    expect(events.at(-1)).toMatchObject({ type: 'step.deadlocked' });
    const replaced = played([groupStep({ quorum: ALL })], ...left, staffing([ADA, CLEO]), decision(CLEO));
    expect(replaced.next.status).toBe('approved');
  });

  it.each([
    ['a named person', step({ exclude: ['requester'] }), 'open'],
    ['a member of a group', groupStep({ quorum: ALL }), 'approved'],
  ] as const)(
    'requires an approver who was inactive from the start only if the step lists them by name: %s',
    (_who, first, status) => {
      const { next } = played([first], staffing([ADA], { excluded: [inactive(BEN)] }), decision(ADA));
      expect(next.steps[0]?.status).toBe(status);
    },
  );

  it.each(['nobody-to-ask', 'nobody-active', 'too-many-people'] as const)(
    'never approves the step based on earlier decisions if no approvers were found: %s',
    (problem) => {
      const before = [staffing([ADA, BEN, CLEO]), decision(ADA), staffing([], { problem })];
      const { next } = played([groupStep()], ...before);

      expect(next.steps[0]).toMatchObject({ status: 'open', deadlock: { reason: problem } });
      expect(played([groupStep()], ...before, staffing([ADA, BEN, CLEO])).next.steps[0]).not.toHaveProperty('deadlock');
    },
  );

  it.each(['group-hidden', 'role-hidden'] as const)(
    'keeps the current approvers while Jira refuses the lookup: %s',
    (problem) => {
      const { next, events } = played(
        [groupStep()],
        staffing([ADA, BEN]),
        later(APPROVER_LOOKUP_INTERVAL_MS, staffing([], { problem })),
      );

      expect(next.steps[0]).not.toHaveProperty('deadlock');
      expect(next.steps[0]?.approvers.map(({ id, left }) => [id, left])).toEqual([
        [ADA, undefined],
        [BEN, undefined],
      ]);
      expect(events.filter(({ type }) => type === 'step.staffed')).toHaveLength(1);
    },
  );

  it('reports each deadlock reason once', () => {
    const steps = [groupStep(), { ...userStep([ADA, BEN]), together: true }];
    const noApprovers = staffing([], { problem: 'nobody-active' });
    const { events } = played(
      steps,
      noApprovers,
      decision(ADA),
      decision(BEN),
      later(APPROVER_LOOKUP_INTERVAL_MS, noApprovers),
    );

    expect(events.filter(({ type }) => type === 'step.deadlocked')).toEqual([
      { type: 'step.deadlocked', step: 0, reason: 'nobody-active' },
    ]);
  });

  it('reports a deadlock if too few approvers remain', () => {
    const two = groupStep({ quorum: { type: 'number', pass: 2 } });
    const { next } = played([two], staffing([ADA, BEN]), staffing([ADA]));

    expect(next.steps[0]).toMatchObject({ status: 'open', deadlock: { reason: 'quorum-out-of-reach' } });
  });

  it('resolves the deadlock if enough approvers are found again', () => {
    const two = groupStep({ quorum: { type: 'number', pass: 2 } });
    const { next } = played([two], staffing([ADA]), staffing([ADA, BEN]));

    expect(next.steps[0]).not.toHaveProperty('deadlock');
  });

  it('resolves a tie if an approver is added', () => {
    const tie = groupStep({ vote: vote() });
    const { next } = played(
      [tie],
      staffing([ADA, BEN]),
      voteFor(ADA, 0),
      voteFor(BEN, 1),
      staffing([ADA, BEN, CLEO]),
      voteFor(CLEO, 0),
    );

    expect(next).toMatchObject({ status: 'approved', steps: [{ winner: 0 }] });
  });

  it('lets a delegate decide again after withdrawing their decision', () => {
    const lent = staffing([[ADA, delegate(DEV)], BEN]);
    const { next } = played(
      [groupStep({ quorum: ANY })],
      staffing([ADA, BEN]),
      later(HOUR_MS, lent),
      decision(DEV, 'abstain'),
      withdrawal(DEV),
      decision(DEV),
    );

    expect(next.status).toBe('approved');
  });
});
