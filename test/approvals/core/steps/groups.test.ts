import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import { ADA, ANY, BEN, CLEO, cancelBy, decision, groupStep, RITA, step, userStep } from '../../../support/builders';
import { inStep, staffing } from '../../../support/commands';
import { type Dated, played, statusesOf } from '../../../support/running-approvals';

const beside = (steps: StepDefinition) => ({ ...steps, together: true });
const line = [userStep([ADA]), userStep([BEN]), userStep([CLEO])];
const pairThenOne = [userStep([ADA]), beside(userStep([BEN])), userStep([CLEO])];

describe('steps in sequence', () => {
  it.each<[string, readonly Dated[], readonly string[]]>([
    ['open after the previous step has passed', [decision(ADA)], ['pending', 'approved', 'open', 'waiting']],
    [
      'complete the approval when the last one passes',
      [decision(ADA), decision(BEN), decision(CLEO)],
      ['approved', 'approved', 'approved', 'approved'],
    ],
    [
      'stop after a rejection',
      [decision(ADA), decision(BEN, 'reject')],
      ['rejected', 'approved', 'rejected', 'skipped'],
    ],
    ['stop after a cancellation', [decision(ADA), cancelBy(RITA)], ['cancelled', 'approved', 'skipped', 'skipped']],
  ])('%s', (_name, commands, expected) => {
    expect(statusesOf(played(line, ...commands))).toEqual(expected);
  });

  it('ask the same person once in each step', () => {
    const twice = [userStep([ADA]), userStep([ADA, BEN])];

    expect(played(twice, decision(ADA), decision(ADA), decision(BEN)).next.status).toBe('approved');
  });

  it('have no opening time if they never opened', () => {
    const { next } = played(line, decision(ADA, 'reject'));

    expect(next.steps.map((each) => 'openedAt' in each)).toEqual([true, false, false]);
  });

  it('look up their approvers when they are reached', () => {
    const { next, events } = played([userStep([ADA]), groupStep()], decision(ADA));

    expect(next.steps[1]?.status).toBe('resolving');
    expect(events.at(-1)).toEqual({ type: 'step.reached', step: 1 });
  });

  it('report an unreachable quorum when they open', () => {
    const { events } = played([userStep([ADA]), userStep([BEN], { type: 'number', pass: 2 })], decision(ADA));

    expect(events.slice(-2)).toEqual([
      { type: 'step.opened', step: 1, asked: [BEN] },
      { type: 'step.deadlocked', step: 1, reason: 'quorum-out-of-reach' },
    ]);
  });
});

describe('steps in parallel', () => {
  it.each<[string, readonly StepDefinition[], readonly Dated[], readonly string[]]>([
    ['must pass before the next group opens', pairThenOne, [decision(BEN)], ['pending', 'open', 'approved', 'waiting']],
    [
      'open the next group after all have passed',
      pairThenOne,
      [decision(BEN), decision(ADA)],
      ['pending', 'approved', 'approved', 'open'],
    ],
    [
      'all end when one of them is rejected',
      pairThenOne,
      [decision(ADA, 'reject')],
      ['rejected', 'rejected', 'skipped', 'skipped'],
    ],
    [
      'are skipped after one rejection even during the approver lookup',
      [userStep([ADA]), beside(groupStep())],
      [decision(ADA, 'reject')],
      ['rejected', 'rejected', 'skipped'],
    ],
    [
      'continue when one of them is returned',
      pairThenOne,
      [decision(ADA, 'request-changes'), decision(BEN)],
      ['pending', 'returned', 'approved', 'waiting'],
    ],
    [
      'complete the approval when the whole last group has passed',
      [userStep([ADA]), userStep([BEN], ANY), beside(userStep([CLEO]))],
      [decision(ADA), decision(CLEO), decision(BEN)],
      ['approved', 'approved', 'approved', 'approved'],
    ],
    [
      'open without waiting for each other’s approver lookup',
      [groupStep(), beside(groupStep())],
      [staffing([ADA], { step: 1 }), decision(ADA)],
      ['pending', 'resolving', 'approved'],
    ],
  ])('%s', (_name, steps, commands, expected) => {
    expect(statusesOf(played(steps, ...commands))).toEqual(expected);
  });

  it('each require their own decision from a person who is asked in both', () => {
    const both = [userStep([ADA]), beside(userStep([ADA]))];

    expect(statusesOf(played(both, inStep(1, decision(ADA))))).toEqual(['pending', 'open', 'approved']);
  });

  it('do not open before the previous group has passed', () => {
    const steps = [step(), beside(step()), step(), beside(step())];

    expect(statusesOf(played(steps))).toEqual(['pending', 'open', 'open', 'waiting', 'waiting']);
  });
});
