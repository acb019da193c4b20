import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../../src/approvals/core/definition';
import { messageButtons } from '../../../../src/approvals/notify/slack/buttons';
import { page, step, vote, workItem } from '../../../support/builders';
import { pendingApproval } from '../../../support/running-approvals';

const stepOf = (more: Partial<StepDefinition>) => {
  const [only] = pendingApproval([step(more)]).steps;
  if (only === undefined) throw new Error('there is one step');
  return only;
};
const buttons = (more: Partial<StepDefinition>) => messageButtons(workItem(), 'apr-1:token', { decide: stepOf(more) });
const namesOf = (found: ReturnType<typeof buttons>): string[] =>
  found.flatMap((each) => {
    if (each.type === 'overflow') return each.options.map(({ value, text }) => `${value?.split(' ')[0]}: ${text.text}`);
    return each.type === 'button' ? [`${each.action_id}: ${each.text.text}`] : [];
  });
const NEITHER = { requestChanges: false, abstain: false };

describe('the row of buttons', () => {
  const shownOf = (more: Partial<StepDefinition>, actWithoutLogin = true) =>
    messageButtons(
      workItem(),
      't',
      { decide: stepOf(more), reassign: true },
      { actWithoutLogin, actionButtons: true },
    ).map((each) =>
      each.type === 'overflow' ? each.options.map(({ value }) => value) : 'action_id' in each && each.action_id,
    );

  it('has the allowed decisions, Open and a menu, in that order', () => {
    expect(shownOf({ allow: NEITHER })).toEqual([
      'approve',
      'reject',
      'open',
      ['approve-with-comment t', 'reject-with-comment t', 'reassign-approval t', 'view t'],
    ]);
    expect(shownOf({})).toEqual([
      'approve',
      'request-changes-form',
      'reject',
      'abstain',
      'open',
      ['approve-with-comment t', 'reject-with-comment t', 'reassign-approval t', 'view t'],
    ]);
  });

  it('has links and no menu if deciding requires a login', () => {
    expect(shownOf({}, false)).toEqual([
      'approve-link',
      'request-changes-link',
      'reject-link',
      'abstain-link',
      'open',
      'view',
    ]);
  });

  it.each([workItem(), page()])('is one link to the $kind if action buttons are off', (subject) => {
    const off = { actWithoutLogin: true, actionButtons: false };

    const shown = messageButtons(subject, 't', { decide: stepOf({}), undo: true }, off);

    expect(shown).toMatchObject([{ text: { text: 'View approval' }, url: subject.url }]);
    expect(shown[0]).not.toHaveProperty('value');
  });
});

describe('the buttons of a step', () => {
  it.each<[string, Partial<StepDefinition>, readonly string[]]>([
    [
      'Approve and Reject for a simple step',
      { allow: NEITHER },
      [
        'approve: Approve',
        'reject: Reject',
        'approve-with-comment: Approve with a comment…',
        'reject-with-comment: Reject with a comment…',
      ],
    ],
    [
      'all four decisions if the step allows them',
      {},
      [
        'approve: Approve',
        'request-changes-form: Request changes…',
        'reject: Reject',
        'abstain: Abstain',
        'approve-with-comment: Approve with a comment…',
        'reject-with-comment: Reject with a comment…',
      ],
    ],
    ['only the voting form for a simple vote', { vote: vote(), allow: NEITHER }, ['vote-form: Vote…']],
    [
      'Request changes and Abstain in a vote that allows them',
      { vote: vote() },
      ['vote-form: Vote…', 'request-changes-form: Request changes…', 'abstain: Abstain'],
    ],
    [
      'forms for rejecting and requesting changes if those require a comment',
      { comment: 'on-reject' },
      [
        'approve: Approve',
        'request-changes-form: Request changes…',
        'reject-form: Reject…',
        'abstain: Abstain',
        'approve-with-comment: Approve with a comment…',
      ],
    ],
    [
      'a form for every decision if all require a comment',
      { comment: 'always' },
      [
        'approve-form: Approve…',
        'request-changes-form: Request changes…',
        'reject-form: Reject…',
        'abstain-form: Abstain…',
      ],
    ],
  ])('offer %s', (_how, more, expected) => {
    expect(namesOf(buttons(more)).filter((name) => !/^(open|view):/.test(name))).toEqual(expected);
  });

  it('ask for confirmation before a rejection, unless it opens a form', () => {
    const rejects = [buttons({}), buttons({ comment: 'always' })].map((all) =>
      all.some((each) => each.type === 'button' && each.confirm !== undefined),
    );

    expect(rejects).toEqual([true, false]);
  });

  it('link only to the subject and the details if there is no step', () => {
    expect(messageButtons(page(), 'apr-1:token', {})).toMatchObject([
      { action_id: 'open', url: page().url, text: { text: 'Open in Confluence' } },
      { action_id: 'view' },
    ]);
  });
});
