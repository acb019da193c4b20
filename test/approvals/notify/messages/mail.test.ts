import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mailTime } from '../../../../src/messaging/templates/mail';
import { DECISION_PAGE, inMail, inMention } from '../../../support/approval-messages';
import { BEN, CLEO, EVE, externalStep, RITA, userStep } from '../../../support/builders';
import { staffing, stepClock } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { approvalAfter, approvalOf, peopleOf } from '../../../support/running-approvals';

it('names the requester, the subject and the deadline, and links to the subject', async () => {
  const approval = approvalAfter(
    [userStep([BEN])],
    staffing([BEN], { clock: stepClock({ dueAt: START + 3_600_000 }) }),
  );
  const { subject, text } = await inMail(approval);

  expect(subject).toBe('Approval requested: OPS-1 Open the new bridge');
  expect(text.trim().split('\n\n')).toEqual([
    'lighthouse.example\nApproval requested\nOPS-1 Open the new bridge',
    'Rita needs your approval by Mon, Mar 2, 10:00 AM UTC.',
    '> On Monday.',
    'Approval: Change approval',
    `Decide in Jira:\n${approval.subject.url}`,
    'You decide in the Approvals panel. Replies to this email don’t reach Rita. To ask a question, use the approval’s menu there.',
    '--\nBaton sent this email because you’re asked to decide.',
  ]);
});

it('renders the same email on a retry, even after another approver has decided', async () => {
  expect(await inMail(approvalOf({ decisions: [[CLEO, 'approve']] }))).toEqual(await inMail(approvalOf()));
});

it('names the other approvers, unless the reader can’t open the subject', async () => {
  const approval = approvalAfter([userStep([BEN, CLEO])]);

  expect((await inMail(approval)).text).toContain('Also asked: Cleo\n');
  expect(JSON.stringify(await inMail(approval, { hidden: true }))).not.toMatch(/Cleo|bridge/);
});

it.each([
  ['open', approvalOf()],
  ['outdated', { ...approvalOf(), outdatedAt: START }],
  ['decided', approvalOf({ decisions: [[BEN, 'approve']] })],
  ['rejected', approvalOf({ decisions: [[CLEO, 'reject']] })],
])('names the approval to a reader without access when the request is %s', async (_, approval) => {
  const email = await inMail(approval, { hidden: true });

  expect(email.text).toContain('Approval: Release\n');
  expect(JSON.stringify(email)).not.toContain('bridge');
});

it('gives an external approver the company, the title, a link, its expiry and a warning', async () => {
  const approval = approvalAfter([externalStep(['eve@partner.example', 'zoe@rival.example'])]);
  const { subject, text, html } = await inMail(approval, { recipient: EVE });

  expect(subject).toBe('lighthouse.example requests your approval: Open the new bridge');
  expect(text).toMatch(
    /^lighthouse.example\nApproval requested\nOpen the new bridge\n\nRita at lighthouse.example needs/,
  );
  expect(text).toContain('Reference: OPS-1');
  expect(text).toContain('is for eve@partner.example and works for one decision, until Mon, Mar 2, 9:00 AM UTC.');
  expect(text).toContain(`Review and decide:\n${DECISION_PAGE}`);
  expect(html.match(/href="[^"]*"/g)).toEqual([`href="${DECISION_PAGE}"`]);
  expect(text + html).not.toContain('zoe@');
});

it.each([
  ['Europe/Berlin', '2026-12-22T16:00Z', 'Tue, Dec 22, 5:00 PM CET'],
  ['America/New_York', '2026-07-01T16:00Z', 'Wed, Jul 1, 12:00 PM EDT'],
  ['Asia/Tokyo', '2026-12-31T16:00Z', 'Fri, Jan 1, 2027, 1:00 AM GMT+9'],
])(
  'formats a time in %s with its time zone, and adds the year only if it isn’t the current year',
  (zone, at, expected) => {
    expect(mailTime(Date.parse(at), zone, START)).toBe(expected);
  },
);

it('condenses the request to one line for a mention', () => {
  expect(inMention(approvalOf())).toBe('Release: Rita needs your approval. Decide under Approvals, below the title.');
});

it('escapes all names', async () => {
  const typed = fc
    .string({ unit: fc.constantFrom('<', '>', '"', '&', "'", '/', ' ', '\n', '\u0000') })
    .map((text) => `a${text}`);
  const usual = await inMail(approvalOf());

  await fc.assert(
    fc.property(typed, typed, typed, async (name, title, requester) => {
      const mail = await inMail(approvalOf({ name, subject: { title } }), {
        people: peopleOf([RITA], { [RITA]: requester }),
      });

      expect(mail.html.match(/<[^>]*>/g)).toEqual(usual.html.match(/<[^>]*>/g));
      expect(mail.text.split('\n')).toHaveLength(usual.text.split('\n').length);
      expect(mail.subject).not.toMatch(/\p{Cc}/u);
    }),
  );
});

it('limits the length of the subject line', async () => {
  const { subject } = await inMail(approvalOf({ subject: { title: '🌉'.repeat(300) } }));

  expect([...subject]).toHaveLength(200);
});

it('uses the requester’s name as the sender only for personal requests', async () => {
  const approval = approvalAfter([userStep([BEN])]);
  const mails = await Promise.all([
    inMail(approval),
    inMail(approvalAfter([externalStep(['eve@partner.example'])]), { recipient: EVE }),
    inMail({ ...approval, automatic: true }),
    inMail(approval, { kind: 'reminder' }),
  ]);

  expect(mails.map(({ senderName }) => senderName)).toEqual([
    'Rita via Baton',
    'Rita at lighthouse.example',
    undefined,
    undefined,
  ]);
});
