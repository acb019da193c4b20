import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../src/approvals/core/definition';
import type { RenewalFault } from '../../../src/approvals/core/model';
import { type Destination, type MailInput, renderMail, renderMention } from '../../../src/approvals/mail/words';
import type { Topic } from '../../../src/approvals/notify/topics';
import type { AccountId } from '../../../src/shared/brand';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  RITA,
  step,
  terms,
  userStep,
  vote,
  workItem,
} from '../../support/builders';
import {
  addition,
  asker,
  delegate,
  observation,
  staffing,
  stepClock,
  TICK,
  voteClosing,
  voteFor,
} from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approvalAfter, closedApproval, peopleOf, played, startedApproval } from '../../support/running-approvals';

const WORK_ITEM: Destination = { place: 'work-item', url: 'https://lighthouse.example/browse/OPS-1' };
const OWN: Destination = { place: 'decision-page', url: 'https://hook.example/x1/1?t=a.b', until: START };

type Given = {
  readonly steps?: readonly StepDefinition[];
  readonly name?: string;
  readonly title?: string;
  readonly asker?: string;
  readonly row?: Partial<MailInput['row']>;
};

const mailed = ({
  steps = [userStep([BEN])],
  name = 'Release',
  title,
  asker = 'Rita Moss',
  row = {},
}: Given = {}): MailInput => ({
  approval: startedApproval(definition({ name, steps }), title === undefined ? {} : { subject: workItem({ title }) })
    .next,
  row: { kind: 'request', step: 0, round: 0, recipient: BEN, createdAt: START, ...row },
  people: peopleOf([RITA, ADA, BEN, CLEO], { [RITA]: asker, [ADA]: 'Ada Brook' }),
});

/** An email about this approval, by default a notice to the requester. */
const mailAbout = (approval: MailInput['approval'], row: Partial<MailInput['row']>, more: Partial<MailInput> = {}) =>
  renderMail({ ...mailed({ row: { kind: 'notice', recipient: RITA, ...row } }), approval, ...more }, WORK_ITEM);

it('names the subject, requester and step, and links to the approval', () => {
  const mail = renderMail(mailed({ steps: [userStep([BEN], ALL, 'Release managers')] }), WORK_ITEM);

  expect(mail.subject).toBe('Approval requested: Release for OPS-1 Open the new bridge');
  expect(mail.text).toBe(
    [
      'Rita Moss asks for your approval: Release, step Release managers.',
      '',
      'About: OPS-1 Open the new bridge',
      '',
      'Open the work item and decide in its Approvals panel:',
      'https://lighthouse.example/browse/OPS-1',
      '',
    ].join('\n'),
  );
  expect(mail.html).toContain('<p>Rita Moss asks for your approval: Release, step Release managers.</p>');
  expect(mail.html).toContain(`<a href="${WORK_ITEM.url}">Open the work item and decide in its Approvals panel</a>`);
});

it('names the deadline', () => {
  const clock = stepClock({ dueAt: START + 3_600_000 });
  const { next } = played([userStep([BEN])], staffing([BEN], { clock }));

  expect(mailAbout(next, { kind: 'request', recipient: BEN }).text).toContain('Due: 2 Mar 2026, 10:00 UTC');
});

it.each([
  ['a vote', { steps: [step({ asks: { type: 'user', people: [BEN] }, vote: vote() })] }, 'asks for your vote'],
  ['a reminder', { row: { kind: 'reminder' } }, 'Reminder: Rita Moss asks for your approval'],
] as const)('is marked as %s', (_what, given, words) => {
  expect(renderMail(mailed(given), WORK_ITEM).text).toContain(words);
});

it('names the approver to a delegate until the delegation ends', () => {
  const until = (at: number) => ({ id: BEN, until: at });
  const { next } = played(
    [userStep([CLEO, ADA])],
    staffing([
      [CLEO, until(START)],
      [ADA, until(START + 1)],
    ]),
  );
  const textAt = (createdAt: number) => mailAbout(next, { kind: 'request', recipient: BEN, createdAt }).text;

  expect(textAt(START)).toContain('You are asked in place of Ada Brook.');
  expect(textAt(START + 1)).not.toContain('in place of');
  expect(textAt(START + 1)).toContain('Open the work item to see its approvals');
});

it('tells a delegate that the request is their own', () => {
  const { next } = played([userStep([ADA])], staffing([[ADA, delegate(RITA), delegate(BEN)]]));
  const textFor = (recipient: AccountId) => mailAbout(next, { kind: 'request', recipient }).text;

  expect(textFor(RITA)).toContain('This is your own request.');
  expect(textFor(BEN)).not.toContain('your own request');
});

it.each<[RenewalFault, string]>([
  ['definition-archived', 'no new approval could be started: its definition is archived'],
  ['out-of-scope', 'its definition no longer applies here'],
  ['no-step-applies', 'no step of its definition applies any more'],
  ['subject-gone', 'Baton can’t open'],
])('names the reason why an approval was not renewed: %s', (notRenewed, words) => {
  const { text } = mailAbout(closedApproval({ notRenewed }), { topic: 'renewing' });

  expect(text).toContain(words);
  expect(text).not.toContain('a new approval was started');
});

it('warns external approvers not to forward the link', () => {
  const mail = renderMail(mailed({ steps: [externalStep(['eve@partner.example'])], row: { recipient: EVE } }), OWN);

  expect(mail.text).toContain(`Open your page to read it and decide:\n${OWN.url}\n\nThe link is yours alone`);
  expect(mail.html).toContain('The link is yours alone');
});

it.each<[Topic, string, string]>([
  ['changes-requested', 'Changes requested', 'resubmit the step'],
  ['deadlock', 'Approval cannot go on', 'This is about Release.'],
  ['deadlock', 'Approval cannot go on', 'could not go on, and meanwhile can'],
  ['content-changed', 'Content changed', 'stays decided'],
  ['outdated', 'Approval outdated', 'Restart the approval'],
  ['asked-again', 'Approval starts over', 'everybody is asked again'],
  ['renewing', 'Approval due for renewal', 'a new approval was started'],
  ['lapsed', 'Approval no longer valid', 'Start a new approval'],
  ['outcome', 'Pending again', 'is pending again'],
])('has a text for the topic %s', (topic, headline, words) => {
  const mail = mailAbout(mailed().approval, { topic });

  expect(mail.subject).toBe(`${headline}: Release for OPS-1 Open the new bridge`);
  expect(mail.text).toContain(words);
  expect(mail.text).toContain('Open the work item to see its approvals');
});

it('names the reason and the way out of a deadlock', () => {
  const approval = approvalAfter([groupStep({ name: 'Leads' })], staffing([], { problem: 'nobody-to-ask' }));

  expect(mailAbout(approval, { topic: 'deadlock' }).text).toContain(
    'Step Leads has nobody to ask. An administrator can add an approver',
  );
});

it('reports that no escalation level is left', () => {
  const clock = stepClock({ escalations: [{ at: 0, to: RITA }] });
  const { next } = played([step({ exclude: ['requester'] })], staffing([ADA, BEN], { clock }), TICK);
  const mail = mailAbout(next, { topic: 'deadlock' });

  expect(mail.subject).toContain('Nobody left to call in');
  expect(mail.text).toContain('Those who were asked still can.');
});

it('says "a colleague" if a name is unknown', () => {
  expect(renderMail({ ...mailed(), people: new Map() }, WORK_ITEM).text).toContain(
    'A colleague asks for your approval',
  );
});

it('names the expiry of an external link', () => {
  const mail = renderMail(mailed({ steps: [externalStep(['eve@partner.example'])], row: { recipient: EVE } }), OWN);

  expect(mail.text).toContain('It works until 2 Mar 2026, 09:00 UTC.');
  expect(mail.html).toContain('It works until 2 Mar 2026, 09:00 UTC.');
  expect(renderMail(mailed(), WORK_ITEM).text).not.toContain('It works until');
});

describe('an email to an approver', () => {
  const both = [userStep([BEN, CLEO])];
  const requestTo = (approval: MailInput['approval'], recipient: AccountId, people = mailed().people) =>
    mailAbout(approval, { kind: 'request', recipient }, { people });

  it('lists the changes when the step asks again', () => {
    const policy = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
    const { next } = played(
      definition({ steps: both, terms: policy }),
      decision(BEN),
      observation(fingerprint({ summary: 'Close it', description: 'On Monday.' })),
    );

    expect(requestTo(next, BEN).subject).toBe('Asked again: Change approval for OPS-1 Open the new bridge');
    expect(requestTo(next, BEN).text).toContain('You are asked again, because this was changed: summary.');
    expect(requestTo(next, CLEO).text).not.toContain('again');
  });

  it('names the person who added the approver, and the reason', () => {
    const { next } = played(both, addition(ADA, asker(BEN)));
    const people = peopleOf([RITA, BEN, ADA], { [BEN]: 'Ben Okoye' });

    expect(requestTo(next, ADA, people).text).toContain('Ben Okoye had you asked: “Knows it best.”');
    expect(requestTo(next, CLEO, people).text).not.toContain('had you asked');
  });
});

describe('an email about requested changes', () => {
  const asked: MailInput = {
    ...mailed(),
    approval: played([userStep([BEN])], decision(BEN, 'request-changes')).next,
    row: { kind: 'notice', topic: 'changes-requested', step: 0, round: 0, recipient: RITA, createdAt: START },
    people: peopleOf([RITA, BEN], { [BEN]: 'Ben Okoye' }),
    remark: 'Add a map.',
  };

  it('names the approver and quotes the comment', () => {
    expect(renderMail(asked, WORK_ITEM).text).toContain('Ben Okoye asks for changes before');
    expect(renderMail(asked, WORK_ITEM).text).toContain('“Add a map.”');
  });

  it('leaves the comment out of the public mention', () => {
    expect(renderMention(asked)).toContain('Ben Okoye asks for changes');
    expect(renderMention(asked)).not.toContain('Add a map.');
  });
});

it('tells the moderator about a complete vote, and the requester about its result', () => {
  const asks = { type: 'user', people: [BEN, CLEO] } as const;
  const election = [step({ asks, quorum: ALL, vote: vote({ moderator: ADA }) })];
  const voted = played(election, voteFor(BEN, 0), voteFor(CLEO, 0)).next;
  const over = played(election, voteFor(BEN, 0), voteFor(CLEO, 0), voteClosing(ADA)).next;
  const mailOf = (approval: MailInput['approval'], topic: Topic) => mailAbout(approval, { topic, recipient: ADA });

  expect(mailOf(voted, 'vote-turn').subject).toBe(
    'Your turn to close the vote: Change approval for OPS-1 Open the new bridge',
  );
  expect(mailOf(voted, 'vote-turn').text).toContain('so the vote waits for you alone.');
  expect(mailOf(over, 'outcome').text).toContain('“Yes” won with 2 of 2 votes.');
});

it('fits in one line for a mention', () => {
  expect(renderMention(mailed())).toBe(
    'Rita Moss asks for your approval: Release, step Review. Open the page and decide under Approvals, below its title.',
  );
});

it('escapes all names and comments', () => {
  const typed = fc.string({
    unit: fc.constantFrom('<', '>', '"', '&', "'", '/', 'a', ' ', '\n', '\u0000'),
    minLength: 1,
  });

  fc.assert(
    fc.property(typed, typed, typed, (name, title, asker) => {
      const mail = renderMail(mailed({ name, title, asker }), { ...WORK_ITEM, url: 'https://a.example/?b="c"&d' });

      expect(mail.html.match(/<[^>]*>/g)).toEqual([
        ...['<p>', '</p>', '<p>', '</p>', '<p>'],
        '<a href="https://a.example/?b=&quot;c&quot;&amp;d">',
        ...['</a>', '</p>'],
      ]);
      expect(mail.text.split('\n')).toHaveLength(7);
      expect(mail.subject).not.toMatch(/\p{Cc}/u);
    }),
  );
});

it('limits the length of the subject line', () => {
  const { subject } = renderMail(mailed({ title: '🌉'.repeat(300) }), WORK_ITEM);

  expect([...subject]).toHaveLength(200);
});
