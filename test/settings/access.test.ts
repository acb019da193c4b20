import { expect, it } from 'vitest';
import type { MailView } from '../../src/app/contract';
import { createAccess } from '../../src/settings/access';
import { createApiTokens } from '../../src/settings/api-token';
import { BEN, RITA } from '../support/builders';
import { fakeClock, fakeIds, fakeLog, START } from '../support/fake-ports';
import { createMemoryStore } from '../support/memory-store';

const ADMIN = { accountId: RITA, siteUrl: 'https://lighthouse.example' };
const URL_OF_API = 'https://hook.example';

function given(view: MailView = { configured: false }) {
  const clock = fakeClock();
  return createAccess({
    logChange: async () => {},
    mail: {
      get: async () => ({ ok: true, value: view }),
      save: async () => ({ ok: true, value: view }),
      test: async (to) => ({ ok: true, value: { sentTo: to } }),
    },
    tokens: createApiTokens({ store: createMemoryStore({ clock }), clock, ids: fakeIds(), log: fakeLog() }),
    apiUrl: async () => URL_OF_API,
    engine: { needingMail: async () => ['Supplier contract'] },
  });
}

it('lists the definitions that need a mail service when there is none', async () => {
  expect(await given()['mail/get'](ADMIN, {})).toEqual({
    ok: true,
    value: { configured: false, neededBy: ['Supplier contract'] },
  });
});

it('does not list them when there is one', async () => {
  const view: MailView = { configured: true, provider: 'resend', from: 'baton@lighthouse.example', changedAt: 1 };

  expect(await given(view)['mail/get'](ADMIN, {})).toEqual({ ok: true, value: view });
});

it('sends the test mail to the caller, whatever the payload says', async () => {
  expect(await given()['mail/test'](ADMIN, { to: BEN })).toEqual({ ok: true, value: { sentTo: RITA } });
});

it('shows the API token once, and creates it in the name of the caller', async () => {
  const api = given();
  const token = { createdAt: START, createdBy: RITA };

  expect(await api['api/create-token'](ADMIN, { by: BEN })).toEqual({
    ok: true,
    value: { url: URL_OF_API, token, secret: expect.stringMatching(/^baton_[\w-]{43}$/) },
  });
  expect(await api['api/get'](ADMIN, {})).toEqual({ ok: true, value: { url: URL_OF_API, token } });
  expect(await api['api/revoke-token'](ADMIN, {})).toEqual({ ok: true, value: { url: URL_OF_API } });
});

it('does not report a token as revoked while its secret is being rewritten', async () => {
  const clock = fakeClock();
  const tokens = createApiTokens({ store: createMemoryStore({ clock }), clock, ids: fakeIds(), log: fakeLog() });

  await expect(tokens.exclusively(tokens.revoke)).rejects.toThrow('is held');
});
