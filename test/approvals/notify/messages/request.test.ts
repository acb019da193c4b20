import { describe, expect, it } from 'vitest';
import type { Definition, StepDefinition } from '../../../../src/approvals/core/definition';
import type { Approval } from '../../../../src/approvals/core/model';
import { snapshotOf } from '../../../../src/approvals/notify/snapshot';
import { hasComments } from '../../../../src/approvals/notify/texts';
import type { Message } from '../../../../src/clients/slack/client';
import type { Texts } from '../../../../src/messaging/core/notifier';
import { inSlack, type Shown } from '../../../support/approval-messages';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  decision,
  definition,
  EVE,
  fingerprint,
  HOUR_MS,
  page,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import {
  addition,
  asker,
  delegate,
  observation,
  reassignment,
  resubmission,
  staffing,
  stepClock,
  TICK,
  voteFor,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { approvalOf, type Dated, DEV, later, played, type Terms } from '../../../support/running-approvals';
import { buttonsOf, choicesOf, wordsOf } from '../../../support/slack-reading';

const TITLE = 'OPS-1 Open the new bridge';
const headlineOf = (message: Message) => wordsOf(message).split('\n')[0];
const made = (what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): Approval =>
  played(what, ...commands).next;

const DECIDES = ['approve', 'request-changes-form', 'reject', 'abstain'];
/** Headlines of messages in which the reader can decide. */
const REQUEST_HEADLINES = ['Approval requested', 'Approval requested again'];
const BOTH_APPROVED: Terms = { decisions: [BEN, CLEO].map((by) => [by, 'approve']) };
const twoSteps = [userStep([BEN]), userStep([CLEO])];

it.each<[string, string, Terms?]>([
  ['asks an undecided approver', 'Approval requested'],
  ['still asks after others decided', 'Approval requested', { decisions: [[CLEO, 'approve']] }],
  ['stops asking after the reader decided', 'You approved', { decisions: [[BEN, 'approve']] }],
  [
    'confirms the reader’s approval while later steps are still running',
    'You approved',
    { steps: twoSteps, decisions: [[BEN, 'approve']] },
  ],
  ['shows that the request was approved', 'Approved', BOTH_APPROVED],
  [
    'shows that the request was approved to an approver who was not needed',
    'Approved',
    { steps: [userStep([BEN, CLEO], ANY)], decisions: [[CLEO, 'approve']] },
  ],
  ['shows the rejection', 'Rejected', { decisions: [[CLEO, 'reject']] }],
  ['shows the cancellation', 'Cancelled', { cancelled: 'by-requester' }],
  ['shows the cancellation after the work item was deleted', 'Cancelled', { cancelled: 'subject-deleted' }],
])('%s', (_title, headline, terms = {}) => {
  const message = inSlack(approvalOf(terms));

  expect(headlineOf(message)).toBe(`${headline}: ${TITLE}`);
  expect(choicesOf(message)).toEqual(REQUEST_HEADLINES.includes(headline) ? DECIDES : []);
});

it.each([
  ['a person who is not asked', DEV, 0],
  ['an approver of a later step', CLEO, 1],
])('gives no buttons to %s', (_who, recipient, index) => {
  const message = inSlack(approvalOf({ steps: twoSteps }), { recipient, step: index });

  expect(choicesOf(message)).toEqual([]);
});

it('shows no buttons for a closed step even if a later step asks the same person', () => {
  const terms: Terms = { steps: [userStep([BEN]), userStep([BEN, CLEO])], decisions: [[BEN, 'approve']] };

  expect(choicesOf(inSlack(approvalOf(terms)))).toEqual([]);
  expect(choicesOf(inSlack(approvalOf(terms), { step: 1 }))).toEqual(DECIDES);
});

it('puts only the token in its buttons, and names the work item for screen readers', () => {
  expect(buttonsOf(inSlack(approvalOf()))).toMatchObject([
    { value: 'apr-1:token', accessibility_label: 'Read work item: OPS-1' },
    { value: 'apr-1:token', accessibility_label: 'Approve OPS-1' },
    { value: 'apr-1:token', accessibility_label: 'Request changes OPS-1' },
    { value: 'apr-1:token', accessibility_label: 'Reject OPS-1' },
    { value: 'apr-1:token', accessibility_label: 'Abstain OPS-1' },
    { accessibility_label: 'Open OPS-1 in Jira' },
  ]);
});

it('includes the requester, the subject and the deadline in the text for screen readers', () => {
  const approval = made([userStep([BEN, CLEO])], staffing([BEN, CLEO], { clock: stepClock() }));

  expect(inSlack(approval).text.replace(/<!date[^>]*>/, 'Monday')).toBe(
    `Approval requested: ${TITLE}. Rita needs your approval by Monday. On Monday. Change approval. 0 of 2 approvals. Also asked: Cleo. Use the buttons in this message.`,
  );
});

it.each([
  [['Step 1'], 'Change approval. Use the buttons'],
  [['Step 1', 'Step 2'], 'Change approval, step 1. Use the buttons'],
  [['Step by step', 'Step 2'], 'Change approval, step Step by step. Use the buttons'],
])('names the first of the steps %j only if there are several', (names, facts) => {
  expect(inSlack(made(names.map((name) => userStep([BEN], ANY, name)))).text).toContain(facts);
});

describe('a closed step of a pending approval', () => {
  const steps = [userStep([BEN, CLEO], ANY, 'Managers'), userStep([ADA])];
  const closed = approvalOf({ steps, decisions: [[CLEO, 'approve', 'Fine.']] });

  it('shows its result, decisions and tally to an approver who wasn’t needed', () => {
    const { text } = inSlack(closed, { comment: 'Fine.' });

    expect(text).toContain('Managers: Approved.');
    expect(text).toContain('1 approved.');
    expect(text).not.toMatch(/didn’t decide|is closed/);
    expect(text).toMatch(/Cleo approved \(.*\): “Fine.”/);
  });

  it.each<Shown>([{ hidden: true }, { outside: true }])('doesn’t say who is next to a reader with %j', (shown) => {
    expect(inSlack(closed, { recipient: CLEO }).text).toContain('Waiting for Ada.');
    expect(inSlack(closed, { recipient: CLEO, ...shown }).text).not.toContain('Ada');
  });

  it('shows no decision to a reader without access, and no comment to an external approver', () => {
    expect(inSlack(closed, { comment: 'Fine.', hidden: true }).text).not.toMatch(/Fine|Cleo|approved/);
    expect(hasComments(closed, { kind: 'request', step: 0, recipient: EVE })).toBe(false);
  });

  it('rechecks access only for the messages that show its comments', () => {
    const { isAccessInDoubt } = snapshotOf(closed, 9, {} as Texts);

    const doubts = [0, 1].map((step) => isAccessInDoubt?.({ kind: 'request', step, recipient: BEN, shown: 8 }));

    expect(doubts).toEqual([true, false]);
  });
});

it('uses new block IDs for a newer state', () => {
  const [first, second] = [2, 4].map((sequence) => inSlack(approvalOf(), { sequence }).blocks.at(-1)?.block_id);

  expect(first).not.toBe(second);
});

describe('a message', () => {
  const both = [userStep([BEN, CLEO])];
  const marked = definition({ steps: both, terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
  const again = [decision(CLEO, 'request-changes'), resubmission(asker(RITA), fingerprint({ summary: 'New' }))];
  const inPlace = [staffing([[BEN, delegate(DEV)], CLEO])];

  it.each<[string, string, Approval, Shown?]>([
    ['asks a delegate', 'Approval requested', made(both, ...inPlace), { recipient: DEV }],
    [
      'no longer asks a delegate after the approver decided',
      'No decision needed',
      made(both, ...inPlace, decision(BEN)),
      { recipient: DEV },
    ],
    [
      'no longer asks an approver after the delegate decided',
      'No decision needed',
      made(both, ...inPlace, decision(DEV)),
    ],
    ['confirms a delegate’s decision', 'You approved', made(both, ...inPlace, decision(DEV)), { recipient: DEV }],
    [
      'tells a former delegate that no decision is needed',
      'No decision needed',
      made(both, ...inPlace, staffing([BEN, CLEO])),
      { recipient: DEV },
    ],
    ['confirms a reassignment to the previous approver', 'Reassigned', made(both, reassignment(BEN, DEV))],
    ['tells a former approver that no decision is needed', 'No decision needed', made(both, staffing([CLEO]))],
    ['shows requested changes', 'Changes requested', made(both, decision(CLEO, 'request-changes'))],
    ['says that a newer request has replaced it', 'Replaced', made(both, ...again), { round: 0 }],
    ['asks for a decision again after a resubmission', 'Approval requested again', made(both, ...again), { round: 1 }],
    [
      'offers no decision on outdated content',
      'Approval outdated',
      made(marked, observation(fingerprint({ body: 'b' }))),
    ],
    [
      'offers decisions again after the content is restored',
      'Approval requested',
      made(marked, observation(fingerprint({ body: 'b' })), observation(fingerprint())),
    ],
    [
      'shows an expired approval',
      'Expired undecided',
      made(both, staffing([BEN, CLEO], { clock: stepClock() }), later(4 * HOUR_MS, TICK)),
    ],
    ['shows a canceled approval', 'Cancelled', made(both, cancelBy(RITA))],
  ])('%s', (_title, headline, approval, more) => {
    const message = inSlack(approval, more);

    expect(headlineOf(message)).toBe(`${headline}: ${TITLE}`);
    expect(choicesOf(message)).toEqual(REQUEST_HEADLINES.includes(headline) ? DECIDES : []);
  });

  const edit = observation(fingerprint({ summary: 'Close it', description: 'On Monday.' }));
  const watching = (onChange: 'tell' | 'ask-again' | 'ignore') =>
    definition({ steps: both, terms: terms({ changes: changePolicy({ onChange }) }) });
  const voting = [step({ asks: { type: 'user', people: [BEN, CLEO, ADA] }, vote: vote({ choice: 'multiple' }) })];
  const escalating = staffing([BEN, CLEO], { clock: stepClock({ escalations: [{ at: 0, to: DEV }] }) });
  const toRequester = made(both, staffing([[BEN, delegate(DEV), delegate(RITA)], CLEO]));
  const reminder: Shown = { kind: 'reminder', round: 1, asking: 0 };

  it.each<[string, Approval, Shown?]>([
    ['You’re Ben’s delegate. A decision is needed. Ben can decide too.', toRequester, { recipient: DEV }],
    ['Requested by Rita', toRequester, { recipient: DEV }],
    ['This is your own request.', toRequester, { recipient: RITA }],
    ['Your approval is needed.', { ...made(both), automatic: true }],
    ['Ben added you as an approver: “Knows it best.”', made(both, addition(DEV, asker(BEN))), { recipient: DEV }],
    ['reassigned this approval to you: “On leave.”', made(both, reassignment(BEN, DEV)), { recipient: DEV }],
    ['escalated to you. Your decision alone is enough.', made(both, escalating, TICK), { recipient: DEV }],
    [
      'What changed. The summary changed from',
      made(
        both,
        decision(CLEO, 'request-changes'),
        resubmission(asker(RITA), fingerprint({ summary: 'New', description: 'On Monday.' })),
      ),
      { round: 1 },
    ],
    ['Changed since the request. The summary changed from', made(watching('tell'), edit)],
    ['The summary changed. Rita can request approval again', made(marked, edit)],
    ['Waiting for Cleo. Change approval. 1 of 2 approvals. Decided', made(both, decision(BEN))],
    ['Cleo abstained', made(both, decision(CLEO, 'abstain'))],
    ['A colleague approved', made(both, decision(CLEO)), { people: new Map() }],
    ['Dev decided for you.', made(both, ...inPlace, decision(DEV))],
    ['Dev approved for Ben', made(both, ...inPlace, decision(DEV)), { recipient: CLEO }],
    [`Vote requested: ${TITLE}. “Yes” or “No”? Rita needs your vote.`, made(voting)],
    ['1 of 3 voted. Also asked: Ada. Cleo voted for “Yes” and “No”', made(voting, voteFor(CLEO, 0, 1))],
    ['Approval requested: Travel policy.', { ...made(both), subject: page() }],
  ])('says: %s', (words, approval, more) => {
    expect(inSlack(approval, more).text).toContain(words);
  });

  const rewritten = made(watching('tell'), observation(fingerprint({ description: 'Never.' })));

  it('shows a changed description with the old and new text, without an excerpt', () => {
    const { text, blocks } = inSlack(rewritten);

    expect(text).toContain('The description changed from “On Monday.” to “Never.”');
    expect(JSON.stringify(blocks).match(/On Monday/g)).toHaveLength(1);
    expect(JSON.stringify(blocks)).toMatch(/Changed since the request[^\]]*The description changed from/);
  });

  it.each<[string, Approval, Shown?]>([
    ['from a reader without access', made(both), { hidden: true }],
    ['from a reader without access after a change', rewritten, { hidden: true }],
    ['if it may have changed unnoticed', made(watching('ignore')), { createdAt: START + HOUR_MS }],
  ])('withholds the description %s', (_when, approval, more) => {
    expect(JSON.stringify(inSlack(approval, more))).not.toContain('On Monday');
  });

  it.each<[string, Approval, readonly string[], Shown?]>([
    ['Approval still needed', made(both), DECIDES],
    ['Approval still needed', made(both), [], { asking: undefined }],
    ['You approved', made(both, decision(BEN)), []],
    ['Cancelled', made(both, cancelBy(RITA)), []],
    ['Approval outdated', made(marked, edit), []],
    ['Replaced', made(both, ...again), []],
  ])('has the headline "%s" if it is a reminder', (headline, approval, choices, more) => {
    const message = inSlack(approval, { ...reminder, ...more });

    expect(headlineOf(message)).toBe(`${headline}: ${TITLE}`);
    expect(choicesOf(message)).toEqual(choices);
  });
});
