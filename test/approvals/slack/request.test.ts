import type { ActionsBlock, ActionsBlockElement, KnownBlock } from '@slack/types';
import { describe, expect, it } from 'vitest';
import type { Definition, StepDefinition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import { VIEW, WITHDRAW } from '../../../src/approvals/slack/actions';
import { type Request, renderRequest } from '../../../src/approvals/slack/request';
import type { PersonId } from '../../../src/shared/brand';
import type { Message } from '../../../src/slack/web-api/client';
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
} from '../../support/builders';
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
} from '../../support/commands';
import { START } from '../../support/fake-ports';
import {
  approvalOf,
  type Dated,
  DEV,
  later,
  namedOnly,
  peopleOf,
  played,
  type Terms,
} from '../../support/running-approvals';

const people = peopleOf([RITA, BEN, CLEO, DEV], { [BEN]: 'Ben Castle', [CLEO]: 'Cleo Dale' });

const request = (terms: Terms = {}, changes: Partial<Request> = {}): Request => ({
  approval: approvalOf(terms),
  sequence: 2,
  step: 0,
  round: 0,
  recipient: BEN,
  people,
  token: 'apr-1:token',
  ...changes,
});

const headlineOf = ({ blocks }: Message) =>
  blocks.flatMap((each) => (each.type === 'header' ? [each.text.text] : []))[0];
const actionsOf = ({ blocks }: Message) => blocks.find((each): each is ActionsBlock => each.type === 'actions');
const isButton = (each: ActionsBlockElement) => each.type === 'button';
const buttonsOf = (message: Message) => (actionsOf(message)?.elements ?? []).filter(isButton);
/** Those that decide, and the way to the subject; what else may be done with it has its own tests. */
const buttonNames = (message: Message) =>
  buttonsOf(message)
    .map((each) => each.action_id)
    .filter((id) => id !== VIEW && id !== WITHDRAW);
const contextOf = ({ blocks }: Message) =>
  blocks.flatMap((each: KnownBlock) =>
    each.type === 'context' ? [each.elements.flatMap((one) => ('text' in one ? [one.text] : []))] : [],
  );

const made = (what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): Approval =>
  played(what, ...commands).next;
/** Rendered for Ben unless `more` names another recipient. */
const shown = (approval: Approval, more: Partial<Request> = {}) => renderRequest(request({}, { approval, ...more }));

const DECIDES = ['approve', 'reject', 'request-changes', 'abstain', 'open'];
const READS = ['open'];
/** Headlines of messages in which the reader can decide. */
const ASKING = ['Approval requested', 'Asked again'];
const BOTH_APPROVED: Terms = { decisions: [BEN, CLEO].map((by) => [by, 'approve']) };
const twoSteps = [userStep([BEN]), userStep([CLEO])];

it.each<[string, string, Terms?]>([
  ['asks an undecided approver', 'Approval requested'],
  ['still asks after others decided', 'Approval requested', { decisions: [[CLEO, 'approve']] }],
  ['asks no more after the reader decided', 'You have decided', { decisions: [[BEN, 'approve']] }],
  ['shows an approved step of a running approval', 'Step approved', { steps: twoSteps, decisions: [[BEN, 'approve']] }],
  ['shows the approval', 'Approved', BOTH_APPROVED],
  [
    'shows the approval to an approver who was not needed',
    'Approved',
    { steps: [userStep([BEN, CLEO], ANY)], decisions: [[CLEO, 'approve']] },
  ],
  ['shows the rejection', 'Rejected', { decisions: [[CLEO, 'reject']] }],
  ['shows the cancellation', 'Cancelled', { cancelled: 'by-requester' }],
  ['shows the cancellation after the work item was deleted', 'Cancelled', { cancelled: 'subject-deleted' }],
])('%s', (_title, headline, terms = {}) => {
  const message = renderRequest(request(terms));

  expect(headlineOf(message)).toBe(`${headline}: Release`);
  expect(buttonNames(message)).toEqual(ASKING.includes(headline) ? DECIDES : READS);
});

it.each([
  ['a person who is not asked', DEV, 0],
  ['an approver of a later step', CLEO, 1],
])('gives no buttons to %s', (_who, recipient, index) => {
  const message = renderRequest(request({ steps: twoSteps }, { recipient, step: index }));

  expect(buttonNames(message)).toEqual(READS);
});

it('has no buttons for a closed step even if a later one asks the same person', () => {
  const terms: Terms = { steps: [userStep([BEN]), userStep([BEN, CLEO])], decisions: [[BEN, 'approve']] };

  expect(buttonNames(renderRequest(request(terms, { step: 0 })))).toEqual(READS);
  expect(buttonNames(renderRequest(request(terms, { step: 1 })))).toEqual(DECIDES);
});

describe('the buttons', () => {
  const named = (id: string) => buttonsOf(renderRequest(request())).find(({ action_id }) => action_id === id);
  const [approve, reject, changes, abstain, open] = DECIDES.map(named);

  it('that decide carry only the token', () => {
    const deciding = [approve, reject, changes, abstain];

    expect(deciding.map((each) => each?.value)).toEqual(deciding.map(() => 'apr-1:token'));
    expect([...deciding.map((each) => each?.url), open?.value]).toEqual([...deciding, open].map(() => undefined));
  });

  it('have labels with the work item', () => {
    const labels = [approve, reject, changes, abstain, open].map((each) => each?.accessibility_label);

    expect(labels).toEqual([
      'Approve OPS-1',
      'Reject OPS-1',
      'Request changes OPS-1',
      'Abstain OPS-1',
      'Open OPS-1 in Jira',
    ]);
  });
});

it('shows progress and decisions, and addresses the reader as You', () => {
  const message = renderRequest(
    request({
      steps: [userStep([BEN, CLEO, DEV])],
      decisions: [
        [CLEO, 'approve'],
        [BEN, 'approve'],
      ],
    }),
  );

  expect(contextOf(message)).toEqual([
    ['Asked by <@U-rita>', 'Step: Review', '2 of 3 approved'],
    [
      ':white_check_mark: <@U-cleo> approved <!date^1772442000^{date_short_pretty} {time}|2026-03-02 09:00 UTC>',
      ':white_check_mark: You approved <!date^1772442000^{date_short_pretty} {time}|2026-03-02 09:00 UTC>',
    ],
  ]);
});

it('names people without a Slack user, and unknown people generically', () => {
  const decided: Terms = { steps: [userStep([BEN, CLEO, DEV])], decisions: [[CLEO, 'approve']] };

  const named = renderRequest(request(decided, { people: namedOnly(people) }));
  const unknown = renderRequest(request(decided, { people: new Map() }));

  expect(contextOf(named)[1]).toMatchObject([expect.stringContaining(' Cleo Dale approved ')]);
  expect(contextOf(unknown)[1]).toMatchObject([expect.stringContaining(' a colleague approved ')]);
});

it.each<[string, Terms, string]>([
  ['a request', {}, 'Approval requested: Release for OPS-1 Open the new bridge'],
  ['an approval with the last approver', BOTH_APPROVED, 'Approved by Cleo Dale: Release for OPS-1 Open the new bridge'],
  [
    'a rejection with the approver',
    { decisions: [[CLEO, 'reject']] },
    'Rejected by Cleo Dale: Release for OPS-1 Open the new bridge',
  ],
  ['a cancellation', { cancelled: 'by-requester' }, 'Cancelled: Release for OPS-1 Open the new bridge'],
])('has a spoken summary of %s', (_what, terms, text) => {
  expect(renderRequest(request(terms)).text).toBe(text);
});

it('names the last decision, regardless of the order of approvers', () => {
  const rejected = renderRequest(
    request({
      decisions: [
        [CLEO, 'approve'],
        [BEN, 'reject'],
      ],
    }),
  );

  expect(rejected.text).toBe('Rejected by Ben Castle: Release for OPS-1 Open the new bridge');
});

it('has new block ids for a newer state', () => {
  const [first, second] = [2, 4].map((sequence) => actionsOf(renderRequest(request({}, { sequence })))?.block_id);

  expect(first).not.toBe(second);
});

describe('a message', () => {
  const both = [userStep([BEN, CLEO])];
  const marked = definition({ steps: both, terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
  const again = [decision(CLEO, 'request-changes'), resubmission(asker(RITA), fingerprint({ summary: 'New' }))];
  const inPlace = [staffing([[BEN, delegate(DEV)], CLEO])];

  it.each<[string, string, Approval, Partial<Request>?]>([
    ['asks a delegate', 'Approval requested', made(both, ...inPlace), { recipient: DEV }],
    [
      'no longer asks a delegate after the approver decided',
      'Already decided',
      made(both, ...inPlace, decision(BEN)),
      { recipient: DEV },
    ],
    ['no longer asks an approver after the delegate decided', 'Already decided', made(both, ...inPlace, decision(DEV))],
    [
      'confirms the decision of a delegate',
      'You have decided',
      made(both, ...inPlace, decision(DEV)),
      { recipient: DEV },
    ],
    ['tells a former delegate', 'No longer asked', made(both, ...inPlace, staffing([BEN, CLEO])), { recipient: DEV }],
    ['tells an approver who reassigned', 'Handed on', made(both, reassignment(BEN, DEV))],
    ['tells a former approver', 'No longer asked', made(both, staffing([CLEO]))],
    ['shows requested changes', 'Changes requested', made(both, decision(CLEO, 'request-changes'))],
    ['refers to a newer request', 'Asked again below', made(both, ...again), { round: 0 }],
    ['asks again', 'Asked again', made(both, ...again), { round: 1 }],
    ['does not ask about outdated content', 'Outdated', made(marked, observation(fingerprint({ body: 'b' })))],
    [
      'asks after the content was restored',
      'Approval requested',
      made(marked, observation(fingerprint({ body: 'b' })), observation(fingerprint())),
    ],
    [
      'shows an expired approval',
      'Expired',
      made(both, staffing([BEN, CLEO], { clock: stepClock() }), later(4 * HOUR_MS, TICK)),
    ],
    ['shows a canceled approval', 'Cancelled', made(both, cancelBy(RITA))],
  ])('%s', (_title, headline, approval, more) => {
    const message = shown(approval, more);

    expect(headlineOf(message)).toBe(`${headline}: Change approval`);
    expect(buttonNames(message)).toEqual(ASKING.includes(headline) ? DECIDES : READS);
  });

  it('names the approver to the delegate', () => {
    expect(contextOf(shown(made(both, ...inPlace), { recipient: DEV }))[0]).toContain('In place of <@U-ben>');
    expect(contextOf(shown(made(both, ...inPlace)))[0]).not.toContain('In place of <@U-ben>');
  });

  it('tells a delegate that the request is their own', () => {
    const own = '*This is your own request*';
    const toBoth = made(both, staffing([[BEN, delegate(DEV), delegate(RITA)], CLEO]));

    expect(contextOf(shown(toBoth, { recipient: RITA }))[0]).toContain(own);
    expect(contextOf(shown(toBoth, { recipient: DEV }))[0]).not.toContain(own);
  });

  it('shows the due date while the step is open', () => {
    const open = made(both, staffing([BEN, CLEO], { clock: stepClock({ dueAt: START + HOUR_MS }) }));
    const due = 'Due <!date^1772445600^{date_short_pretty} {time}|2026-03-02 10:00 UTC>';

    expect(contextOf(shown(open))[0]).toContain(due);
    expect(contextOf(shown(made(both)))[0]).toHaveLength(3);
  });

  it('shows changes since the request', () => {
    const message = shown(made(marked, observation(fingerprint({ summary: 'New', description: 'On Monday.' }))));

    expect(contextOf(message)).toContainEqual(['Changed since it was asked: summary']);
  });
});

describe('a line for each decision', () => {
  const linesOf = (approval: Approval, more: Partial<Request> = {}) => contextOf(shown(approval, more)).at(-1);
  const three = [userStep([BEN, CLEO, DEV])];

  it.each([
    ['approve', ':white_check_mark: <@U-cleo> approved '],
    ['reject', ':no_entry: <@U-cleo> rejected '],
    ['request-changes', ':pencil2: <@U-cleo> asked for changes '],
    ['abstain', ':heavy_minus_sign: <@U-cleo> abstained '],
  ] as const)('shows the decision %s', (kind, line) => {
    expect(linesOf(made(three, decision(CLEO, kind)))).toEqual([expect.stringContaining(line)]);
  });

  it('names the approver for whom a delegate decided', () => {
    const approval = made(three, staffing([[BEN, delegate(EVE)], CLEO, DEV]), decision(EVE));

    expect(linesOf(approval, { recipient: CLEO })).toEqual([
      expect.stringContaining(':white_check_mark: eve@partner.example approved for <@U-ben> '),
    ]);
  });

  it('shows the chosen options and the number of votes', () => {
    const voting = [step({ asks: { type: 'user', people: [BEN, CLEO, ADA] }, vote: vote({ choice: 'multiple' }) })];
    const message = shown(made(voting, voteFor(CLEO, 0, 1)));

    expect(contextOf(message).at(-1)).toEqual([
      expect.stringContaining(':ballot_box_with_ballot: <@U-cleo> voted for “Yes”, “No” '),
    ]);
    expect(contextOf(message)[0]).toContain('1 of 3 voted');
  });
});

it('names a page by its title and links to Confluence', () => {
  const approval = { ...made([userStep([BEN])]), subject: page() };
  const message = shown(approval);

  expect(message.text).toBe('Approval requested: Change approval for Travel policy');
  expect(buttonsOf(message).at(-1)).toMatchObject({
    text: { text: 'Open in Confluence' },
    accessibility_label: 'Open “Travel policy” in Confluence',
  });
});

it('shows only the reader who added them, and why', () => {
  const approval = made([userStep([BEN])], addition(CLEO, asker(BEN)));
  const words = (recipient: PersonId) => contextOf(shown(approval, { recipient })).flat();

  expect(words(CLEO)).toContain('<@U-ben> had you asked: “Knows it best.”');
  expect(words(BEN).join()).not.toContain('had you asked');
});

it('shows the change that caused a new request', () => {
  const policy = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
  const whole = definition({ steps: [userStep([BEN, CLEO])], terms: policy });
  const body = fingerprint({ summary: 'Close it', description: 'On Monday.' });

  const again = shown(made(whole, decision(BEN), observation(body)), { round: 1 });

  expect(headlineOf(again)).toMatch(/^Asked again: /);
  expect(contextOf(again).flat()).toContain('Changed since it was asked before: summary');
});

it('asks for a vote', () => {
  const voting = [step({ asks: { type: 'user', people: [BEN] }, vote: vote() })];

  expect(headlineOf(shown(made(voting)))).toMatch(/^Vote requested: /);
});
