import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { toRequest, toTask } from '../../../src/approvals/slack/inbox';
import type { AccountId } from '../../../src/base/shared/brand';
import { PermanentError } from '../../../src/base/shared/errors';
import type { MailToSend } from '../../../src/clients/mail/mail-api';
import { createEmailSender } from '../../../src/messaging/delivery/sending/senders';
import { type DigestContent, groupedByDue } from '../../../src/messaging/digest/content';
import { createDigestMail, renderDigestMail } from '../../../src/messaging/digest/mail';
import { BEN, HOUR_MS, page, RITA } from '../../support/builders';
import { approvalOf, awaitedOf, inFull, namedOnly, peopleOf } from '../../support/running-approvals';
import { NOW } from '../../support/slack-requests';

const content = (approvals: readonly Approval[], more: Partial<DigestContent> = {}): DigestContent => ({
  account: BEN,
  at: NOW,
  timeZone: 'Asia/Kolkata',
  ...groupedByDue(
    approvals.map((each) => toTask(awaitedOf(each), BEN)),
    NOW + HOUR_MS,
  ),
  requests: [approvalOf(), approvalOf()].map(inFull).map(toRequest),
  people: namedOnly(peopleOf([RITA], { [RITA]: 'Rita' })),
  pageUrl: 'https://lighthouse.example/jira/apps',
  ...more,
});

describe('the text of a digest email', () => {
  it('lists each task with its link, requester and deadline in the reader’s time zone', () => {
    const { text, html, subject } = renderDigestMail(
      content([], groupedByDue([{ ...toTask(awaitedOf(approvalOf()), BEN), dueAt: NOW }], NOW)),
    );

    expect(subject).toBe('Waiting for you: 1 approval');
    expect(text).toContain('Due later\n- OPS-1 Open the new bridge\n');
    expect(text).toContain('requested by Rita, due');
    expect(text).toContain('1:30 PM GMT+5:30');
    expect(text).toContain('Waiting for others: 2 approvals that you started.');
    expect(html).toContain(
      '<a href="https://lighthouse.example/browse/OPS-1" style="color:#1868db">OPS-1 Open the new bridge</a>',
    );
    expect(html).toContain('<a href="https://lighthouse.example/jira/apps"');
  });

  it('escapes text that people typed', () => {
    const { text, html } = renderDigestMail(content([approvalOf({ subject: { title: '<b>x</b>\n- y' } })]));

    expect(html).toContain('&lt;b&gt;x&lt;/b&gt; - y');
    expect(html).not.toContain('<b>x</b>');
    expect(text).toContain('<b>x</b> - y\n');
  });

  it('leaves out changes and comments, with their Slack markup', () => {
    const lines = [() => 'Edited <!date^1799240405^{time}|today>', () => '[removed: 30] → [added: 10]'];
    const task = { ...toTask(awaitedOf(approvalOf()), BEN), lines };

    const { text, html } = renderDigestMail(content([], groupedByDue([task], NOW)));

    expect(text + html).not.toMatch(/!date|removed/);
  });
});

describe('a digest email', () => {
  const given = ({ configured = true, addresses = ['ben@lighthouse.example'] } = {}) => {
    const sent: MailToSend[] = [];
    const notified: { id: string; to: AccountId }[] = [];
    const send = createDigestMail(
      createEmailSender({
        jira: {
          fetchEmails: async () => new Map(addresses.map((address) => [BEN, address])),
          async notify(id, to) {
            notified.push({ id, to });
          },
        },
        mail: {
          isConfigured: async () => configured,
          async send(mail) {
            sent.push(mail);
          },
        },
      }),
    );
    return { sent, notified, send };
  };

  it('is sent through the mail service with an idempotency key', async () => {
    const { send, sent, notified } = given();

    await send(content([approvalOf()]), 'digest-1');

    expect(sent).toMatchObject([{ to: 'ben@lighthouse.example', idempotencyKey: 'digest-1' }]);
    expect(notified).toEqual([]);
  });

  it.each([
    ['there is no mail service', { configured: false }],
    ['Jira returns no email address', { addresses: [] }],
  ])('is sent as a Jira notification on the first work item if %s', async (_what, setting) => {
    const { send, sent, notified } = given(setting);

    await send(content([approvalOf({ subject: page() }), approvalOf({ subject: { id: '10007' } })]), 'digest-1');

    expect(sent).toEqual([]);
    expect(notified).toEqual([{ id: '10007', to: BEN }]);
  });

  it('isn’t sent through Jira to a person without Jira access', async () => {
    const { send, notified } = given({ configured: false });

    await expect(send({ ...content([approvalOf()]), isWithoutJira: true }, 'digest-1')).rejects.toEqual(
      new PermanentError('no-mail-api'),
    );
    expect(notified).toEqual([]);
  });

  it.each([
    ['no-mail-api', { configured: false }],
    ['no-email', { addresses: [] }],
    ['no-email', { addresses: [''] }],
  ])('fails with %s if neither the mail service nor Jira can send it', async (code, setting) => {
    const { send, notified } = given(setting);

    await expect(send(content([approvalOf({ subject: page() })]), 'digest-1')).rejects.toEqual(
      new PermanentError(code),
    );
    expect(notified).toEqual([]);
  });
});
