import { expect, it } from 'vitest';
import { createClock } from '../../../sandbox/clock';
import { openDocuments } from '../../../sandbox/documents';
import { createMailApi as openServices, SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { createMailbox } from '../../../sandbox/mail/mailbox';
import { describeError } from '../../../src/base/shared/errors';
import { createMailApi } from '../../../src/clients/mail/mail-api';
import { MAIL_PROVIDERS, type MailProvider } from '../../../src/clients/mail/mail-settings';
import { explanationOf } from '../../../src/messaging/core/explanation';
import { mailRefusalText } from '../../../src/messaging/delivery/failures/mail-refusals';

const mail = {
  to: 'eve@partner.example',
  subject: 'Approval requested',
  text: 'Decide',
  html: '<p>Decide</p>',
  idempotencyKey: 'apr-1:abc',
};

function given(provider: MailProvider, apiKey = SANDBOX_MAIL_KEY, from = 'Baton <baton@lighthouse.example>') {
  const site = { documents: openDocuments(':memory:'), clock: createClock('manual', { at: 1_000_000 }) };
  const mailbox = createMailbox(site);
  const services = openServices({ mailbox, ...site });
  const settings = { provider, apiKey, from, changedAt: 0 };
  const bodies: string[] = [];
  const api = createMailApi({
    http(url, init) {
      bodies.push(String(init?.body));
      return services.fetch(new Request(url, init));
    },
    settings: { load: async () => settings },
  });
  return { api, mailbox, bodies };
}

it.each(MAIL_PROVIDERS)('delivers to the mailbox through the emulated %s', async (provider) => {
  const { api, mailbox } = given(provider);

  await api.send(mail);

  expect(mailbox.all()).toMatchObject([
    {
      to: { address: mail.to },
      from: 'baton@lighthouse.example',
      subject: mail.subject,
      text: 'Decide',
      html: mail.html,
      headers: { 'Auto-Submitted': 'auto-generated' },
    },
  ]);
});

it.each(MAIL_PROVIDERS)('reaches a person who has left the company’s newsletter at %s', async (provider) => {
  const { api, mailbox } = given(provider);

  await api.send({ ...mail, to: 'ben@unsubscribed.example' });

  expect(mailbox.all()).toMatchObject([
    { to: { address: 'ben@unsubscribed.example' }, text: mail.text, html: mail.html },
  ]);
});

it('asks SendGrid to bypass its list of unsubscribes, but not bounces or spam reports', async () => {
  const { api, bodies } = given('sendgrid');

  await api.send(mail);

  expect(bodies.map((body) => JSON.parse(body).mail_settings)).toEqual([
    { bypass_unsubscribe_management: { enable: true } },
  ]);
});

it.each(MAIL_PROVIDERS)('throws if the emulated %s rejects the API key', async (provider) => {
  const { api, mailbox } = given(provider, 'wrong');

  await expect(api.send(mail)).rejects.toMatchObject({ code: 'mail-key-refused' });
  expect(mailbox.all()).toEqual([]);
});

it.each(MAIL_PROVIDERS)('says to verify the sender if the emulated %s doesn’t know it', async (provider) => {
  const { api } = given(provider, SANDBOX_MAIL_KEY, 'baton@unverified.example');

  const refusal = await api.send(mail).catch((error) => error);

  expect(mailRefusalText(refusal.code)).toMatch(/Verify (it|the sender)/);
  expect(refusal.explanation).toMatch(/Sender|verified/);
});

it('keeps Postmark’s message about a bounced address out of the log', async () => {
  const { api } = given('postmark');

  const refusal = await api.send({ ...mail, to: 'bounced@partner.example' }).catch((error) => error);

  expect(mailRefusalText(refusal.code)).toContain('an earlier email bounced');
  expect(explanationOf(refusal)).toBe('Found inactive addresses: [address].');
  expect(describeError(refusal)).toEqual({ error: 'PermanentError', code: 'postmark-406' });
});

it('sends with a SendGrid EU key, and names the right region if the wrong one was chosen', async () => {
  const key = `${SANDBOX_MAIL_KEY}-eu`;
  const { api, mailbox } = given('sendgrid-eu', key);

  await api.send(mail);
  const refusal = await given('sendgrid', key)
    .api.send(mail)
    .catch((error) => error);

  expect(mailbox.all()).toHaveLength(1);
  expect(mailRefusalText(refusal.code)).toContain('SendGrid (EU)');
});

it('delivers only one email per idempotency key through Resend', async () => {
  const { api, mailbox } = given('resend');

  await api.send(mail);
  await api.send(mail);

  expect(mailbox.all()).toHaveLength(1);
});

it.each(MAIL_PROVIDERS)('waits for a larger plan if the emulated %s has used it up', async (provider) => {
  const { api, mailbox } = given(provider);
  mailbox.setAccountTrouble('plan-used');

  await expect(api.send(mail)).rejects.toMatchObject({ name: 'TransientError', message: 'mail-plan-used' });
});

it.each(MAIL_PROVIDERS)('keeps the words in which the emulated %s refuses a key', async (provider) => {
  const refusal = await given(provider, 'wrong')
    .api.send(mail)
    .catch((error) => error);

  expect(explanationOf(refusal)).toMatch(/API token|API key|authorization grant/);
});
