import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { approvalTrail } from '../../../src/approvals/history/trail';
import { rowsOf } from '../../../src/approvals/macro/rows';
import { renderDetails } from '../../../src/approvals/slack/details';
import { inChannel, inComment, inMail, inSlack, noticeTo } from '../../support/approval-messages';
import { BEN, CLEO, decision, userStep } from '../../support/builders';
import { delegate, staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { type Dated, DEV, inFull, played, replayed } from '../../support/running-approvals';
import { wordsOf } from '../../support/slack-reading';

/** Ben, whose delegate is Dev, has edited. He and Cleo must both approve. */
function after(...commands: readonly Dated[]): Approval {
  const { next } = played([userStep([BEN, CLEO])], staffing([[BEN, delegate(DEV)], CLEO]));
  const steps = next.steps.map((step) => ({
    ...step,
    approvers: step.approvers.map((seat) => (seat.id === BEN ? { ...seat, isEditor: true as const } : seat)),
  }));
  return replayed({ next: { ...next, steps }, events: [] }, commands).next;
}

it.each<[string, (approval: Approval) => unknown]>([
  ['the requester’s message', (approval) => inSlack(approval, noticeTo('outcome'))],
  ['the requester’s email', (approval) => inMail(approval, noticeTo('outcome'))],
  ['a colleague’s request', (approval) => inSlack(approval, { recipient: CLEO })],
  ['the comment', (approval) => inComment(approval)],
  ['the details', (approval) => renderDetails(inFull(approval), { people: new Map(), comments: new Map(), at: START })],
  ['the macro', (approval) => rowsOf(approval, approval.basis.digest)],
])('says in %s that an approver had edited', async (_, render) => {
  const own = JSON.stringify(await render(after(decision(BEN), decision(CLEO))));
  expect(own).toMatch(/approved, and had edited the work item/i);
  expect(own).not.toMatch(/abstain/i);
  expect(JSON.stringify(await render(after(decision(DEV), decision(CLEO))))).toContain(
    ', who had edited the work item',
  );
});

it('tells neither a channel nor a reader without access who edited', () => {
  const approval = after(decision(BEN), decision(CLEO));
  const messages = [inChannel(approval), inSlack(approval, noticeTo('outcome', { hidden: true }))];
  expect(messages.map(wordsOf).join()).not.toContain('edited');
});

it.each([BEN, CLEO])('counts one more approval to come after that of %s', (first) => {
  expect(wordsOf(inChannel(after(decision(first))))).toContain('1 of 2 approvals');
});

it('doesn’t tell History that the editor can’t decide', () => {
  const { next } = played([{ ...userStep([BEN, CLEO]), exclude: ['requester'] }], staffing([BEN, CLEO]));
  const approval = { ...next, formerRequesters: [BEN], formerEditors: [BEN] };
  expect(approvalTrail(approval.subject, [approval], BEN).notes).toEqual([]);
});
