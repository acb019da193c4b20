import { describe, expect, it } from 'vitest';
import type { ApprovalRefusal } from '../../../../src/approvals/core/command';
import type { Approval } from '../../../../src/approvals/core/model';
import { type ClickContext, refused } from '../../../../src/approvals/notify/slack/answers';
import { doneText } from '../../../../src/approvals/notify/slack/confirmations';
import { sentenceIn } from '../../../../src/messaging/blocks/elements';
import { namedIn, type Sentence } from '../../../../src/messaging/core/inbox';
import { BEN, CLEO, deadline, definition, RITA, step, terms, userStep } from '../../../support/builders';
import { stepClock } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { approvalAfter, approvalOf, later, peopleOf } from '../../../support/running-approvals';

const HOUR_MS = 3_600_000;
const DATE = expect.stringMatching(/<!date\^\d+\^/);
const words = (sentence: Sentence) => sentenceIn(peopleOf([RITA, BEN, CLEO]), sentence);
const refusalFor = (refusal: ApprovalRefusal, approval: Approval, more: Partial<ClickContext> = {}) =>
  words(refused(refusal, { approval, step: 0, by: BEN, ...more }).text);
const staffing = (people: { id: typeof BEN; delegates: { id: typeof BEN; until: number }[] }[]) =>
  ({ type: 'staff', step: 0, staffing: { people, excluded: [] } }) as const;

describe('the answer to a late decision', () => {
  const dueAt = START + 4 * HOUR_MS;
  const clocked = { ...staffing([{ id: BEN, delegates: [] }]), clock: stepClock({ dueAt }) };
  const steps = [step({ asks: { type: 'group', groups: [{ id: 'g', name: 'reviewers' }] }, deadline: deadline() })];

  it('reports when the approval expired', () => {
    const overdue = approvalAfter(steps, clocked, later(5 * HOUR_MS, { type: 'tick' }));

    expect(overdue.status).toBe('expired');
    expect(refusalFor('approval-closed', overdue)).toMatch(/^Too late: the approval expired \(<!date\^/);
  });

  it('names the deadline that was missed', () => {
    const text = refusalFor('step-expired', approvalAfter(steps, clocked));

    expect(text).toContain(`deadline was <!date^${dueAt / 1_000}^`);
  });

  it('names the delegate who already decided', () => {
    const until = START + 24 * HOUR_MS;
    const decided = approvalAfter(
      [userStep([BEN, CLEO])],
      staffing([
        { id: BEN, delegates: [{ id: RITA, until }] },
        { id: CLEO, delegates: [] },
      ]),
      { type: 'decide', by: RITA, kind: 'approve', via: 'slack' },
    );

    const text = refusalFor('already-decided', decided);

    expect(text).toContain('<@U-rita> already decided for you');
    expect(text).toEqual(DATE);
  });
});

describe('the answer to a former approver', () => {
  it('says when they stopped being an approver', () => {
    const before = approvalAfter([userStep([BEN, CLEO])], staffing([{ id: CLEO, delegates: [] }]));
    const text = refusalFor('no-longer-asked', before);

    expect(text).toMatch(/^You’re no longer an approver here \(since <!date\^/);
  });

  it('says only that they are no longer asked if the date is unknown', () => {
    expect(refusalFor('no-longer-asked', approvalOf())).toContain('You’re no longer an approver here.');
  });
});

describe('the answer to a decision', () => {
  const doneIn = (approval: Approval, by = BEN) =>
    words(doneText({ type: 'decide', kind: 'approve' }, { approval, step: 0, by }));

  it('includes the undo time after the last decision', () => {
    const ended = approvalAfter(definition({ steps: [userStep([BEN])], terms: terms({ undoMinutes: 10 }) }), {
      type: 'decide',
      by: BEN,
      kind: 'approve',
      via: 'slack',
    });

    expect(doneIn(ended)).toContain(`It’s final at <!date^${(START + 600_000) / 1_000}^`);
  });

  it.each([
    ['has passed', { type: 'all-responded' }],
    ['is stuck', { type: 'number', pass: 2, fail: 2 }],
  ] as const)('promises no other approvals after a rejection in a step that %s', (_state, quorum) => {
    const approval = approvalAfter(
      [userStep([BEN, CLEO], { quorum }), userStep([CLEO])],
      { type: 'decide', by: CLEO, kind: 'approve', via: 'slack' },
      { type: 'decide', by: BEN, kind: 'reject', via: 'slack' },
    );

    expect(words(doneText({ type: 'decide', kind: 'reject' }, { approval, step: 0, by: BEN }))).toMatch(
      /^You rejected OPS-1\. Your rejection doesn’t end the approval\./,
    );
  });

  it('names the next step while its approvers are looked up', () => {
    const next = approvalAfter(
      [userStep([BEN]), step({ name: 'The <board>', asks: { type: 'group', groups: [{ id: 'g', name: 'board' }] } })],
      { type: 'decide', by: BEN, kind: 'approve', via: 'slack' },
    );

    expect(doneIn(next)).toBe('You approved OPS-1. Next step: The &lt;board&gt;.');
  });

  it('says that the requester has to make the changes', () => {
    const returned = approvalAfter([userStep([BEN, CLEO])], {
      type: 'decide',
      by: BEN,
      kind: 'request-changes',
      via: 'slack',
      comment: 'Which day?',
    });
    const about = { approval: returned, step: 0, by: BEN };

    expect(words(doneText({ type: 'decide', kind: 'request-changes' }, about))).toBe(
      'You requested changes to OPS-1. You’ll be asked again when the requester submits them.',
    );
  });
});

it('lists the people named in an answer', () => {
  expect(namedIn([refused('not-allowed').text])).toEqual([]);
  expect(namedIn([refused('approval-closed', { approval: approvalOf(), step: 0, by: BEN }).text])).toEqual([]);
  expect(namedIn([refused('not-an-approver', { approval: approvalOf(), step: 0, by: RITA }).text])).toEqual([
    BEN,
    CLEO,
  ]);
});
