import { describe, expect, it } from 'vitest';
import type { Approval, Approver, OpenStep } from '../../../src/approvals/core/model';
import { toSignOff } from '../../../src/approvals/macro/sign-off';
import { cardOfTask } from '../../../src/approvals/notify/inbox';
import { listEntryIn } from '../../../src/approvals/notify/planning/list-entry';
import { renderDetails } from '../../../src/approvals/slack/details';
import { toTask } from '../../../src/approvals/slack/inbox';
import { cardParagraphs } from '../../../src/approvals/slack/reading/paragraphs';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { taskText } from '../../../src/messaging/digest/words';
import { inChannel, inMail, inMention, inSlack } from '../../support/approval-messages';
import { BEN, CLEO, userStep, vote } from '../../support/builders';
import { delegate, question, staffing, stepClock } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approver, awaitedOf, DEV, inFull, played, replayed } from '../../support/running-approvals';
import { wordsOf } from '../../support/slack-reading';

/** Ben, whose delegate is Dev, and Cleo are asked in a step whose silence approves. */
function asking(ben: Partial<Approver> = {}, more: Partial<OpenStep> = {}): Approval {
  const clock = stepClock({ onExpiry: 'approve' });
  const { next } = played([userStep([BEN, CLEO])], staffing([[BEN, delegate(DEV)], CLEO], { clock }));
  const step = next.steps[0] as OpenStep;
  const approvers = step.approvers.map((seat) => (seat.id === BEN ? { ...seat, ...ben } : seat));
  return { ...next, steps: [{ ...step, approvers, ...more }] };
}

const cardIn = (approval: Approval) => cardOfTask(awaitedOf(approval), BEN) ?? expect.unreachable();
const taskIn = (approval: Approval) => toTask(awaitedOf(approval), BEN);
const REMINDER = { kind: 'reminder', step: 0, round: 1, recipient: BEN } as const;

describe.each<[string, (approval: Approval) => unknown]>([
  ['a direct message', (approval) => inSlack(approval)],
  ['a delegate’s message', (approval) => inSlack(approval, { recipient: DEV })],
  ['a reminder', (approval) => inSlack(approval, REMINDER)],
  ['a channel', (approval) => inChannel(approval)],
  ['an email', (approval) => inMail(approval)],
  ['a comment in place of an email', (approval) => inMention(approval)],
  ['a list of reminders', (approval) => listEntryIn(approval, REMINDER)],
  ['App Home', (approval) => taskIn(approval).lines.map((line) => line(String, String))],
  ['a digest', (approval) => taskText(taskIn(approval), BEN, { text: String, person: String, time: String })],
  [
    'the details',
    (approval) =>
      renderDetails(inFull(approval), { people: new Map(), comments: new Map(), at: START }, cardIn(approval)),
  ],
  ['the reading dialog', (approval) => cardParagraphs(cardIn(approval), undefined, 'UTC', undefined)],
  ['the panel', (approval) => allowedActionsOf(approval, { id: BEN }, START)],
  ['the macro', (approval) => toSignOff({ approval, version: 1, digest: '' }, { at: START, viewer: BEN })],
])('%s', (_, render) => {
  const read = async (approval: Approval) => JSON.stringify(await render(approval));

  it('says that silence approves, only where it does', async () => {
    expect(await read(asking())).toContain('that counts as approval');
    for (const onExpiry of ['expire', 'reject', 'wait'] as const)
      expect(await read(asking({}, { clock: stepClock({ onExpiry }) }))).not.toContain('as approval');
  });

  it('says what an editor’s answer counts for', async () => {
    expect(await read(asking({ isEditor: true }))).toMatch(
      /edited this .*work item.+needs a colleague’s approval.+the others/,
    );
  });
});

const DUE = 'by Mon, Mar 2, 1:00 PM UTC';

it.each([
  ['an approver', asking(), {}, `If you don’t answer ${DUE}, that counts as approval.`],
  ['a delegate', asking(), { recipient: DEV }, `If neither you nor Ben answers ${DUE}, that counts as approval.`],
  ['an editor', asking({ isEditor: true }), {}, `If you don’t answer ${DUE}, the others decide without you.`],
  [
    'an editor who is asked alone',
    asking({}, { approvers: [approver(BEN, { isEditor: true })] }),
    {},
    `${DUE}, the approval expires.`,
  ],
  [
    'an editor’s delegate',
    asking({ isEditor: true }),
    { recipient: DEV },
    'Ben edited this work item, so it also needs',
  ],
  [
    'a voter',
    asking({}, { vote: vote() }),
    {},
    `vote ${DUE}, the votes cast by then decide. If nobody votes, that counts`,
  ],
  ['a voter who edited', asking({ isEditor: true }, { vote: vote() }), {}, 'counts only for an option that rejects.'],
  ['an escalation’s approver', asking({ added: 'escalation' }), {}, 'the others’ silence can count as approval.'],
  ['a person who was added later', asking({ added: 'by-hand' }), {}, 'that can count as approval.'],
  ['a reader without access', asking(), { hidden: true }, 'that can count as approval.'],
] as const)('says what is true for %s', async (_, approval, reader, sentence) => {
  expect((await inMail(approval, reader)).text).toContain(sentence);
});

it('promises no approval while a question is open, or after a failed objection', () => {
  const { next } = replayed({ next: asking(), events: [] }, [question(CLEO)]);
  expect(wordsOf(inSlack(next))).toContain('that can count as approval.');
  expect(wordsOf(inSlack(asking({ objectedIn: 0 })))).not.toContain('as approval');
});

it('doesn’t tell a delegate without access who edited', () => {
  expect(wordsOf(inSlack(asking({ isEditor: true }), { recipient: DEV, hidden: true }))).not.toContain('edited');
});
