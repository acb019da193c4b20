import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import type { StepDefinition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import { timelineOf } from '../../../src/approvals/slack/timeline';
import { toApprovalView } from '../../../src/approvals/views/approval-view';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import type { AccountId, PersonId } from '../../../src/base/shared/brand';
import { ADA, ALL, ANY, BEN, CLEO, decision, notification, RITA, userStep } from '../../support/builders';
import { staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { peopleOf, replayed, startedApproval } from '../../support/running-approvals';

const review = (people: readonly AccountId[], more: Partial<StepDefinition> = {}): StepDefinition => ({
  ...userStep(people, ANY),
  exclude: ['requester'],
  ...more,
});

/** Rita has requested the approval of a work item that Ben reported. */
const play = (steps: readonly StepDefinition[], ...commands: readonly ApprovalCommand[]): Approval =>
  replayed(startedApproval(steps, { involved: { reporter: BEN } }), commands).next;

const lastStepOf = (approval: Approval, withRequest: readonly PersonId[] = []) =>
  toApprovalView(approval, {
    at: START,
    may: allowedActionsOf(approval, { id: RITA }, START),
    words: { reason: String },
    noticeOf: (_step, id) =>
      notification({
        progress: withRequest.includes(id)
          ? { status: 'sent' }
          : { status: 'suppressed', reason: 'excluded-requester' },
      }),
    commentOf: () => undefined,
  }).steps.at(-1);

const inSlack = (approval: Approval): string =>
  timelineOf(approval, { people: peopleOf([RITA, ADA, BEN, CLEO]), comments: new Map(), at: START }, 9).join('\n');

describe('a step that hasn’t opened', () => {
  const first = userStep([ADA]);

  it.each<[string, StepDefinition, { notAsked?: string; reserveReason?: string }]>([
    ['won’t ask the requester', review([RITA, CLEO]), { notAsked: 'asked for this approval' }],
    ['asks the requester if it allows that', review([RITA, CLEO], { exclude: [] }), {}],
    ['holds the author in reserve', review([BEN, CLEO]), { reserveReason: 'reported the work item' }],
    ['asks the author whom it needs', review([BEN, RITA]), {}],
    ['asks the author who has a veto', review([BEN, CLEO], { quorum: ALL }), {}],
    [
      'won’t ask an excluded reporter',
      review([BEN, CLEO], { exclude: ['requester', 'reporter'] }),
      { notAsked: 'is the reporter' },
    ],
  ])('%s', (_, later, expected) => {
    const { notAsked, reserveReason } = lastStepOf(play([first, later]))?.approvers[0] ?? {};
    expect({ notAsked, reserveReason }).toEqual(expected);
  });

  it('won’t ask an editor', () => {
    const edited = { ...play([first, review([CLEO, ADA], { exclude: ['last-editor'] })]), earlierEditors: [CLEO] };
    expect(lastStepOf(edited)?.approvers[0]?.notAsked).toBe('edited the work item');
  });

  it('holds an earlier approver in reserve, or won’t ask them', () => {
    const seatOfAda = (later: StepDefinition) =>
      lastStepOf(play([first, userStep([CLEO]), later], decision(ADA)))?.approvers[0];
    expect(seatOfAda(review([ADA, CLEO]))?.reserveReason).toBe('decided another step');
    expect(seatOfAda(review([ADA, CLEO], { exclude: ['earlier-deciders'] }))?.notAsked).toBe('decided another step');
  });

  it('counts only the people whom it may ask, and says the same in Slack', () => {
    const approval = play([first, review([RITA, BEN, CLEO])]);
    expect(lastStepOf(approval)?.asks).toBe('2 people');
    expect(inSlack(approval)).toContain('<@U-rita> is left out: asked for this approval');
    expect(inSlack(approval)).toContain(
      '<@U-ben> will be asked only if colleagues can’t decide: reported the work item',
    );
  });
});

describe('an open step', () => {
  const opened = play(
    [review([RITA, BEN, CLEO])],
    staffing([BEN, CLEO], { excluded: [{ id: RITA, because: 'requester' }] }),
  );

  it('calls the people who never got a request “Not asked”', () => {
    expect(lastStepOf(opened)?.approvers.map(({ left, notAsked }) => [left, notAsked])).toEqual([
      ['Not asked: this person asked for this approval.', 'asked for this approval'],
      ['Not asked: this person reported the work item.', 'reported the work item'],
      [undefined, undefined],
    ]);
    expect(inSlack(opened)).not.toContain('no longer asked');
  });

  it('calls a person who got one “No longer asked”', () => {
    expect(lastStepOf(opened, [BEN])?.approvers[1]).toMatchObject({
      left: 'No longer asked in this step: this person reported the work item.',
      notAsked: undefined,
    });
  });
});
