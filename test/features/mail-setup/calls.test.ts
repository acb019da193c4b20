import { expect, it } from 'vitest';
import type { MailView } from '../../../src/app/contract';
import { createMailCalls } from '../../../src/features/mail-setup/calls';
import { BEN, RITA } from '../../support/builders';

const ADMIN = { accountId: RITA, siteUrl: 'https://lighthouse.example' };

function given(view: MailView = { configured: false }) {
  return createMailCalls({
    logChange: async () => {},
    mail: {
      get: async () => ({ ok: true, value: view }),
      save: async () => ({ ok: true, value: view }),
      test: async (to) => ({ ok: true, value: { sentTo: to } }),
    },
    listNeedingMail: async () => ['Supplier contract'],
  });
}

it('lists the definitions that need an email service when none is set up', async () => {
  expect(await given()['mail/get'](ADMIN, {})).toEqual({
    ok: true,
    value: { configured: false, neededBy: ['Supplier contract'] },
  });
});

it('lists no definitions when an email service is set up', async () => {
  const view: MailView = { configured: true, provider: 'resend', from: 'baton@lighthouse.example', changedAt: 1 };

  expect(await given(view)['mail/get'](ADMIN, {})).toEqual({ ok: true, value: view });
});

it('sends the test email to the caller, regardless of the payload', async () => {
  expect(await given()['mail/test'](ADMIN, { to: BEN })).toEqual({ ok: true, value: { sentTo: RITA } });
});
