import { expect, it } from 'vitest';
import {
  InvalidInputError,
  PermanentError,
  TransientError,
  UnknownOutcomeError,
} from '../../../src/base/shared/errors';
import type { MailToSend } from '../../../src/clients/mail/mail-api';
import { createMailSettings } from '../../../src/clients/mail/mail-settings';
import { createMailCalls } from '../../../src/features/mail-setup/calls';
import { createMailAdmin } from '../../../src/features/mail-setup/mail-admin';
import { ADA } from '../../support/builders';
import { ADMIN } from '../../support/callers';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const input = { provider: 'postmark', apiKey: 'pm-secret', from: 'Approvals <approvals@lighthouse.example>' };

function given({ address = 'ada@lighthouse.example', refuses }: { address?: string; refuses?: Error } = {}) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const settings = createMailSettings({ store, clock });
  const sent: MailToSend[] = [];
  const mail = {
    isConfigured: async () => true,
    async send(each: MailToSend) {
      if (refuses !== undefined) throw refuses;
      sent.push(each);
    },
  };
  async function checkSettings(): Promise<void> {
    if (refuses !== undefined) throw refuses;
  }
  const admin = createMailAdmin({
    settings,
    mail,
    checkSettings,
    fetchAddress: async () => address,
    correlation: 'c-1',
  });
  const calls = createMailCalls({ mail: admin, listNeedingMail: async () => [], logChange: async () => {} });
  const save = (payload: unknown) => calls['mail/save'](ADMIN, payload);
  return { admin: { ...admin, save }, sent, settings, again: () => createMailSettings({ store, clock }) };
}

it('saves the settings and returns everything but the key', async () => {
  const { admin, again } = given();

  const saved = await admin.save(input);

  const view = { configured: true, provider: 'postmark', from: input.from, changedAt: START };
  expect(saved).toEqual({ ok: true, value: view });
  expect(await admin.get()).toEqual({ ok: true, value: view });
  expect(await again().load()).toMatchObject({ apiKey: 'pm-secret' });
});

it('reports missing settings', async () => {
  expect(await given().admin.get()).toEqual({ ok: true, value: { configured: false } });
});

it('keeps the stored key if none is entered, unless the service changes', async () => {
  const { admin, again } = given();
  await admin.save(input);

  await admin.save({ ...input, apiKey: '', from: 'other@lighthouse.example' });
  const moved = await admin.save({ ...input, apiKey: '', provider: 'resend' });

  expect(await again().load()).toMatchObject({ apiKey: 'pm-secret', from: 'other@lighthouse.example' });
  expect(moved).toMatchObject({ ok: false, field: 'apiKey' });
});

it.each([
  ['an unknown service', { ...input, provider: 'pigeon' }, 'provider'],
  ['a key with a line break', { ...input, apiKey: 'a\nb' }, 'apiKey'],
  ['a sender without an address', { ...input, from: 'Approvals' }, 'from'],
  ['two senders', { ...input, from: 'a@b.example, c@d.example' }, 'from'],
  ['a sender that contains an injected header', { ...input, from: 'A\r\nBcc: x@y.example <a@b.example>' }, 'from'],
])('refuses %s', async (_what, payload, field) => {
  const { admin, again } = given();

  const refused = await admin.save(payload).catch((error: unknown) => error);

  expect(refused).toBeInstanceOf(InvalidInputError);
  expect(refused).toMatchObject({ issues: [{ field }] });
  expect(await again().load()).toBeUndefined();
});

it.each([
  ['the key is wrong', new PermanentError('mail-key-refused'), 'apiKey', 'doesn’t accept the API key'],
  ['the sender is refused', new PermanentError('postmark-400'), undefined, 'hasn’t verified the sender'],
  ['the service is busy', new TransientError('mail-rate-limited'), undefined, 'couldn’t test the key'],
  ['the service does not respond', new UnknownOutcomeError('mail-unanswered'), undefined, 'couldn’t test the key'],
])('saves nothing if %s', async (_what, refuses, field, words) => {
  const { admin, again } = given({ refuses });

  expect(await admin.save(input)).toEqual({ ok: false, field, error: expect.stringContaining(words) });
  expect(await again().load()).toBeUndefined();
});

it.each([
  ['the plan is used up', new TransientError('mail-plan-used')],
  ['the account may send only to its own domain so far', new PermanentError('postmark-412')],
])('saves a key that the service knows, although %s', async (_what, refuses) => {
  expect(await given({ refuses }).admin.save(input)).toMatchObject({ ok: true });
});

it('sends a test message to the caller', async () => {
  const { admin, sent } = given();

  expect(await admin.test(ADA)).toEqual({ ok: true, value: { sentTo: 'ada@lighthouse.example' } });
  expect(sent).toMatchObject([{ to: 'ada@lighthouse.example', idempotencyKey: 'test-c-1' }]);
});

it.each([
  ['the key is wrong', new PermanentError('mail-key-refused'), 'doesn’t accept the API key'],
  ['nothing is set up', new PermanentError('no-mail-api'), 'No email service is set up'],
  ['the sender is refused', new PermanentError('sendgrid-403'), 'under Sender Authentication'],
  ['the account awaits approval', new PermanentError('postmark-412'), 'Request approval in Postmark'],
  ['a field is invalid', new PermanentError('resend-validation_error'), 'Resend doesn’t accept a part'],
  [
    'the code is unknown',
    new PermanentError('postmark-999', { explanation: 'Stream is paused' }),
    '(postmark-999). The service said: “Stream is paused”',
  ],
  ['the plan’s quota is used up', new TransientError('mail-plan-used'), 'Upgrade it there'],
  ['the service is busy', new TransientError('mail-rate-limited'), 'Try again in a minute'],
  ['the service does not respond', new UnknownOutcomeError('mail-unanswered'), 'may still have gone out'],
])('explains what to do if %s', async (_what, refuses, words) => {
  expect(await given({ refuses }).admin.test(ADA)).toMatchObject({ ok: false, error: expect.stringContaining(words) });
});

it('reports that the caller has no email address', async () => {
  expect(await given({ address: '' }).admin.test(ADA)).toMatchObject({ ok: false });
});
