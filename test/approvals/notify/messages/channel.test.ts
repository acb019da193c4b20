import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { type PersonId, toExternalId } from '../../../../src/base/shared/brand';
import { inChannel, inThread, type Shown } from '../../../support/approval-messages';
import {
  BEN,
  CLEO,
  changePolicy,
  crowd,
  decision,
  definition,
  EVE,
  fingerprint,
  RITA,
  terms,
  userStep,
} from '../../../support/builders';
import { asker, delegate, observation, resubmission, staffing, stepClock } from '../../../support/commands';
import { approvalAfter, approvalOf, peopleOf } from '../../../support/running-approvals';
import { actionsOf, buttonsOf, choicesOf, wordsOf } from '../../../support/slack-reading';

const FRED = toExternalId('fred@partner.example');
const CROWD = crowd(100);
const people = peopleOf([RITA, BEN, CLEO, ...CROWD], { [BEN]: 'Ben Castle' });
const shown = (approval: Approval, more: Shown = {}) => inChannel(approval, { people, ...more });
const returned = [
  { type: 'decide', by: BEN, kind: 'request-changes', via: 'slack' } as const,
  resubmission(asker(RITA), fingerprint()),
];

describe('a request in a channel', () => {
  it('mentions undecided approvers and offers the decisions that the step allows', () => {
    const message = shown(approvalOf({ decisions: [[CLEO, 'approve']] }));

    expect(wordsOf(message)).toContain('Waiting for <@U-ben>');
    expect(wordsOf(message)).toContain('<@U-cleo> approved');
    expect(wordsOf(message)).toContain('1 of 2 approvals');
    expect(actionsOf(message)).toEqual([
      'read',
      'approve',
      'request-changes-form',
      'reject',
      'abstain',
      'open',
      'approve-with-comment',
      'reject-with-comment',
      'ask-question',
      'view',
    ]);
  });

  it.each([14, 100])('mentions all %i approvers', (count) => {
    const message = shown(approvalOf({ steps: [userStep(CROWD.slice(0, count))] }));

    expect(wordsOf(message).match(/<@U-person-\d+>/g)).toHaveLength(count);
  });

  it('mentions every member, and shows most approvers outside the channel only as a count', () => {
    const audience = { members: CROWD.slice(86), others: CROWD.slice(0, 86) };

    const message = shown(approvalOf({ steps: [userStep(CROWD)] }), { audience });

    expect(wordsOf(message).match(/<@U-person-\d+>/g)).toHaveLength(14);
    expect(wordsOf(message)).toContain('and 76 others');
  });

  it('names approvers outside the channel without a mention', () => {
    const alone = shown(approvalOf(), { audience: { members: [CLEO], others: [] } });
    const unknown = shown(approvalOf(), { audience: undefined });

    expect(wordsOf(alone)).toContain('Waiting for Ben Castle and <@U-cleo>');
    expect(wordsOf(unknown)).toContain('Waiting for Ben Castle and cleo');
  });

  describe('with external approvers', () => {
    const decidedBy = (by: PersonId) =>
      approvalAfter([userStep([BEN])], staffing([BEN, EVE, FRED]), decision(by, 'approve'));

    it('offers no decision once only external approvers are left, and shows no email address', () => {
      const message = shown(decidedBy(BEN));

      expect(choicesOf(message)).toEqual([]);
      expect(wordsOf(message)).toContain('Waiting for 2 external approvers');
      expect(`${message.text} ${wordsOf(message)}`).not.toContain('@partner.example');
    });

    it('still offers decisions to approvers with an account', () => {
      const message = shown(decidedBy(EVE));

      expect(choicesOf(message)).toContain('approve');
      expect(wordsOf(message)).toContain('An external approver approved');
      expect(wordsOf(message)).toContain('Waiting for <@U-ben> and an external approver');
      expect(`${message.text} ${wordsOf(message)}`).not.toContain('@partner.example');
    });
  });

  it('shows delegates and the due date', () => {
    const looked = staffing([[BEN, delegate(CLEO)]], { clock: stepClock() });
    const message = shown(approvalAfter([userStep([BEN])], looked));

    expect(wordsOf(message)).toContain('delegates: <@U-cleo>');
    expect(wordsOf(message)).toContain('by <!date^');
  });

  it('does not address the reader as "you" or offer an undo', () => {
    const message = shown(approvalOf({ decisions: [[BEN, 'approve']] }));

    expect(`${message.text} ${wordsOf(message)}`).not.toMatch(/\byou\b/i);
    expect(buttonsOf(message).map(({ action_id }) => action_id)).not.toContain('withdraw');
  });

  it.each<[string, Approval, Shown, string]>([
    [
      'approved',
      approvalOf({
        decisions: [
          [BEN, 'approve'],
          [CLEO, 'approve'],
        ],
      }),
      {},
      'Approved: OPS-1',
    ],
    ['rejected', approvalOf({ decisions: [[BEN, 'reject']] }), {}, 'Rejected: OPS-1'],
    ['canceled', approvalOf({ cancelled: 'by-requester' }), {}, 'Cancelled: OPS-1'],
    [
      'returned to the requester',
      approvalOf({ decisions: [[BEN, 'request-changes']] }),
      {},
      'Changes requested: OPS-1',
    ],
    ['outdated', { ...approvalOf(), outdatedAt: 1 }, {}, 'Approval outdated: OPS-1'],
    ['replaced by a newer request', approvalAfter([userStep([BEN, CLEO])], ...returned), {}, 'Replaced: OPS-1'],
    [
      'for a closed step',
      approvalOf({ steps: [userStep([BEN]), userStep([CLEO])], decisions: [[BEN, 'approve']] }),
      {},
      'Step closed: OPS-1',
    ],
  ])('offers no decision when it is %s', (_what, approval, more, headline) => {
    const message = shown(approval, more);

    expect(wordsOf(message)).toContain(headline);
    expect(choicesOf(message)).toEqual([]);
    expect(wordsOf(message)).not.toContain('Waiting for');
  });

  it('offers decisions in the latest round', () => {
    expect(choicesOf(shown(approvalAfter([userStep([BEN, CLEO])], ...returned), { round: 1 }))).toContain('approve');
  });

  it('links to the subject if deciding requires a login', () => {
    const message = shown(approvalOf(), { behavior: { actWithoutLogin: false, actionButtons: true } });

    expect(choicesOf(message)).toEqual([]);
    expect(buttonsOf(message).map(({ action_id }) => action_id)).toContain('approve-link');
  });

  it('shows changes since the request', () => {
    const watching = definition({
      steps: [userStep([BEN])],
      terms: terms({ changes: changePolicy({ onChange: 'tell' }) }),
    });

    expect(wordsOf(shown(approvalAfter(watching, observation(fingerprint({ summary: 'Close it' })))))).toContain(
      'Changed since the request',
    );
  });
});

it('keeps the description and comments out of channel messages', () => {
  const rejected = approvalOf({ decisions: [[BEN, 'reject', 'Too dear.']] });

  expect(shown(approvalOf()).text).not.toContain('On Monday');
  expect(JSON.stringify(shown(rejected, { comment: 'Too dear.' }))).not.toContain('Too dear');
  expect(wordsOf(inThread(rejected, { comment: 'Too dear.' }))).toBe('Rejected by Ben.');
});

it('says "2 approvals" if a step that can’t close yet needs only one', () => {
  const approval = approvalOf({
    steps: [userStep([BEN, CLEO, EVE])],
    decisions: [
      [BEN, 'approve'],
      [CLEO, 'approve'],
    ],
  });
  const steps = approval.steps.map((step) => ({ ...step, quorum: { type: 'any' } }));

  expect(wordsOf(inChannel({ ...approval, steps }))).toMatch(/(?<!of )2 approvals/);
});
