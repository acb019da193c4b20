import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import type { Topic } from '../../../src/approvals/notify/topics';
import { inMail, inMention, inSlack, noticeTo, type Shown } from '../../support/approval-messages';
import {
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  EVE,
  fingerprint,
  groupStep,
  RITA,
  terms,
  userStep,
} from '../../support/builders';
import { observation, staffing, stepClock, TICK, withdrawal } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approvalOf, closedApproval, type Dated, played } from '../../support/running-approvals';
import { buttonsOf, wordsOf } from '../../support/slack-reading';

const pair = definition({ name: 'Release', steps: [userStep([BEN, CLEO])] });
const watching = (onChange: 'tell' | 'mark' | 'ask-again') =>
  definition({ ...pair, terms: terms({ changes: changePolicy({ onChange }), undoMinutes: 10 }) });
const made = (what: Parameters<typeof played>[0], ...commands: readonly Dated[]): Approval =>
  played(what, ...commands).next;
const notRenewed = closedApproval({ notRenewed: 'definition-archived' });
const NEW = observation(fingerprint({ summary: 'Close it', description: 'On Monday.' }));

/** These notices are never updated, so they must not describe a state that can change. */
const PRESENT_STATE = /\b(now|still (count|can)|can’t|are|is (open|waiting)|has no)\b/;

/** With a name, the step is the first of two. */
const stuck = (problem: 'nobody-to-ask' | 'nobody-active' | 'too-many-people', name?: string) =>
  made(name === undefined ? [groupStep()] : [groupStep({ name }), userStep([BEN])], staffing([], { problem }));
const toRequester = staffing([BEN, CLEO], { clock: stepClock({ escalations: [{ at: 0, to: RITA }] }) });
const commented = (kind: 'reject' | 'request-changes') => approvalOf({ decisions: [[BEN, kind, 'Add a map.']] });

const REOPENED = made(watching('tell'), decision(BEN), decision(CLEO), withdrawal(CLEO));
const STOPPED = 'A decision stopped counting, so Baton reopened the approval.';

it.each<[Topic, string, string, Approval, Shown?]>([
  ['outcome', 'Approved', 'Approved by Ben.', made([userStep([BEN])], decision(BEN))],
  ['outcome', 'Approved', 'Can be undone until', made(watching('tell'), decision(BEN), decision(CLEO))],
  [
    'outcome',
    'Approved',
    'Fine.',
    approvalOf({
      decisions: [
        [BEN, 'approve', 'Fine.'],
        [CLEO, 'approve'],
      ],
    }),
    { comment: 'Fine.' },
  ],
  ['outcome', 'Rejected', 'Rejected by Ben. “Add a map.”', commented('reject'), { comment: 'Add a map.' }],
  ['outcome', 'Cancelled', 'The work item was deleted.', approvalOf({ cancelled: 'subject-deleted' })],
  ['outcome', 'Approval reopened', 'Cleo undid their decision', REOPENED, { round: REOPENED.reopenedIn }],
  // Earlier versions didn't store who undid a decision, and also reopened an approval for other causes.
  ['outcome', 'Approval reopened', STOPPED, { ...REOPENED, reopenedBy: undefined }, { round: REOPENED.reopenedIn }],
  ['outcome', 'Approval reopened', STOPPED, made(pair, decision(BEN))],
  ['changes-requested', 'Changes requested', 'Ben requested changes.', made(pair, decision(BEN, 'request-changes'))],
  [
    'changes-requested',
    'Changes requested',
    'Ben: “Add a map.”',
    commented('request-changes'),
    { comment: 'Add a map.' },
  ],
  ['content-changed', 'Content changed', 'The summary changed. That didn’t reset', made(watching('tell'), NEW)],
  ['content-changed', 'Content changed', 'after you were asked', made(watching('tell'), NEW), { recipient: BEN }],
  ['outdated', 'Approval outdated', 'so nobody can decide', made(watching('mark'), NEW)],
  [
    'outdated',
    'Approval outdated',
    'changed after the approval',
    made(watching('mark'), decision(BEN), decision(CLEO), NEW),
  ],
  [
    'asked-again',
    'Content changed',
    'who had already decided were asked again',
    made(watching('ask-again'), decision(BEN), NEW),
  ],
  ['renewing', 'Renewal started', 'A new one has started.', closedApproval()],
  ['renewing', 'Renewal needed', 'because the definition was archived.', notRenewed],
  ['lapsed', 'No longer valid', 'was valid until', closedApproval({ validUntil: START })],
  ['deadlock', 'Approval stuck', 'The request had no approvers.', stuck('nobody-to-ask')],
  ['deadlock', 'Approval stuck', 'Step Leads had no approvers.', stuck('nobody-to-ask', 'Leads')],
  ['deadlock', 'Approval stuck', 'Step 1 had no approvers.', stuck('nobody-to-ask', 'Step 1')],
  ['deadlock', 'Approval stuck', 'Leads were deactivated.', stuck('nobody-active', 'Leads')],
  ['deadlock', 'Approval stuck', 'more than 100 approvers', stuck('too-many-people')],
  [
    'deadlock',
    'Escalation failed',
    'couldn’t escalate to Rita because they requested this approval.',
    made([groupStep({ exclude: ['requester'] })], toRequester, TICK),
  ],
  ['deadlock', 'No longer stuck', 'nothing for you to do', made(pair)],
  ['no-access', 'Access needed', 'Baton couldn’t open this work item', made(pair)],
  ['approver-no-access', 'Access needed', 'Ben couldn’t open this work item', made(pair), { round: 1 }],
  ['address-ignored', 'Delegate not asked', 'an admin has named that address', made(pair)],
  ['delegate-named', 'Delegate named for you', 'An admin named a delegate to decide for you', made(pair)],
  ['still-open', 'Outdated request still open', 'This request is no longer needed', made(pair)],
  ['loop-stopped', 'Automatic start stopped', '“Release” kept restarting', made(pair)],
])(
  'sends the notice "%s" in Slack and by email, with the headline "%s" and the text: %s',
  async (topic, label, words, approval, more) => {
    const message = inSlack(approval, noticeTo(topic, more));
    const mail = await inMail(approval, noticeTo(topic, more));

    expect(mail.subject).toBe(`${label}: OPS-1 Open the new bridge`);
    expect(wordsOf(message).split('\n')[0]).toBe(mail.subject);
    expect(message.text).toContain(words);
    expect(mail.text).toContain(words);
    expect(message.text).not.toMatch(PRESENT_STATE);
    expect(message.text).not.toMatch(/step:? step/i);
    expect(buttonsOf(message).slice(-2)).toMatchObject([{ action_id: 'open' }, { action_id: 'view' }]);
  },
);

it('leaves comments out of messages to readers without access, emails to external approvers, and mentions', async () => {
  const approval = commented('reject');
  const shown = noticeTo('outcome', { comment: 'Add a map.' });
  const all = [
    inSlack(approval, { ...shown, hidden: true }),
    await inMail(approval, { ...shown, recipient: EVE }),
    inMention(approval, shown),
  ];

  expect(JSON.stringify(all)).not.toContain('Add a map');
});

it.each<[Topic, Approval]>([
  ['outdated', made(watching('mark'), NEW)],
  ['lapsed', closedApproval({ validUntil: START, validity: 'lapsed' })],
])('offers the requester a way to request again in the notice "%s"', async (topic, approval) => {
  const first = (more?: Shown) => buttonsOf(inSlack(approval, noticeTo(topic, more)))[0]?.action_id;

  expect([first(), first({ recipient: BEN }), first({ hidden: true })]).toEqual(['request-again', 'open', 'open']);
  expect((await inMail(approval, noticeTo(topic))).text).toContain('select Request again in the Approvals panel');
});
