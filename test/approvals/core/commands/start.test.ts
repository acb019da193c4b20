import { describe, expect, it } from 'vitest';
import { start } from '../../../../src/approvals/core/commands/start';
import type { Definition, StepDefinition } from '../../../../src/approvals/core/definition';
import { toApprovalId } from '../../../../src/base/shared/brand';
import {
  ADA,
  BEN,
  CLEO,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  OLGA,
  RITA,
  step,
  userStep,
  workItem,
} from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { beginning, startedApproval, statusesOf } from '../../../support/running-approvals';

const never = { op: 'is', fact: 'project', values: ['HR'] } as const;
const always = { op: 'is', fact: 'project', values: ['OPS'] } as const;

describe('start', () => {
  it('opens the first step and records the requester', () => {
    const { next, events } = startedApproval([userStep([ADA]), userStep([BEN])]);

    expect(next).toMatchObject({ status: 'pending', requester: RITA, startedAt: START, subject: workItem() });
    expect(next.steps).toMatchObject([
      { status: 'open', openedAt: START, staffedAt: 0, approvers: [{ id: ADA, round: 0, delegates: [] }] },
      { status: 'waiting' },
    ]);
    expect(events).toEqual([
      { type: 'approval.started', by: RITA, automatic: false },
      { type: 'step.opened', step: 0, asked: [ADA] },
    ]);
  });

  it('stores the definition’s version, terms and owner', () => {
    const { next } = startedApproval(definition({ version: 7 }));

    expect(next.definition).toEqual({ id: 'def-1', version: 7, name: 'Change approval', owner: OLGA });
    expect(next.terms).toEqual(definition().terms);
  });

  it('stores the content and the approval that it follows', () => {
    const follows = toApprovalId('apr-0');
    const { next } = startedApproval([step()], { follows, basis: fingerprint({ body: 'One.' }) });

    expect(next).toMatchObject({ follows, basis: fingerprint({ body: 'One.' }) });
  });

  it('records whether the start was automatic', () => {
    expect(startedApproval([step()], { automatic: true }).events[0]).toMatchObject({ automatic: true });
  });
});

describe('the steps of a new approval', () => {
  it.each<[string, readonly StepDefinition[], readonly string[]]>([
    ['open one at a time by default', [userStep([ADA]), userStep([BEN])], ['pending', 'open', 'waiting']],
    [
      'open together if they are in the first group',
      [userStep([ADA]), step({ together: true }), userStep([CLEO])],
      ['pending', 'open', 'open', 'waiting'],
    ],
    ['wait for a lookup if they ask a user group', [groupStep()], ['pending', 'resolving']],
    [
      'wait for a lookup if listed approvers may be excluded',
      [step({ exclude: ['requester'] })],
      ['pending', 'resolving'],
    ],
    ['open at once if they ask external approvers', [externalStep(['eve@partner.example'])], ['pending', 'open']],
    ['are left out if their condition is false', [step({ when: never }), step()], ['pending', 'left-out', 'open']],
    ['are included if their condition is true', [step({ when: always }), step()], ['pending', 'open', 'waiting']],
    [
      'are left out as a whole group if all its conditions are false',
      [step({ when: never }), step({ when: never, together: true }), step()],
      ['pending', 'left-out', 'left-out', 'open'],
    ],
    [
      'still open if a parallel step is left out',
      [step(), step({ when: never, together: true }), step()],
      ['pending', 'open', 'left-out', 'waiting'],
    ],
  ])('%s', (_name, steps, expected) => {
    expect(statusesOf(startedApproval(steps))).toEqual(expected);
  });

  it('list each email address once, in lowercase', () => {
    const { next } = startedApproval([externalStep(['Eve@Partner.example', 'eve@partner.example'])]);

    expect(next.steps[0]?.approvers).toEqual([{ id: EVE, round: 0, delegates: [] }]);
  });

  it('keep their conditions', () => {
    expect(startedApproval([step({ when: always })]).next.steps[0]?.when).toEqual(always);
  });
});

describe('a start that cannot succeed', () => {
  it.each<[string, Definition]>([
    ['no step applies', definition({ steps: [step({ when: never }), step({ when: never })] })],
    ['there are no steps', definition({ steps: [] })],
  ])('is refused if %s', (_name, what) => {
    expect(start(what, beginning(), START)).toEqual({ ok: false, error: 'no-step-applies' });
  });

  it.each<[string, StepDefinition, string]>([
    ['there are no approvers', userStep([]), 'nobody-to-ask'],
    ['the quorum needs more approvers', userStep([ADA, BEN], { type: 'number', pass: 3 }), 'quorum-out-of-reach'],
    ['a required person is not an approver', userStep([ADA], { type: 'named', people: [BEN] }), 'quorum-out-of-reach'],
  ])('reports a deadlock at once if %s', (_name, first, reason) => {
    const { next, events } = startedApproval([first]);

    expect(next.steps[0]).toMatchObject({ status: 'open', deadlock: { reason, since: START } });
    expect(events.at(-1)).toEqual({ type: 'step.deadlocked', step: 0, reason });
  });
});
