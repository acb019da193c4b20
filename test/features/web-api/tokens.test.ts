import { expect, it } from 'vitest';
import { createTokenCalls } from '../../../src/features/web-api/calls';
import { createApiTokens, MAX_TOKENS } from '../../../src/features/web-api/tokens';
import { BEN, RITA } from '../../support/builders';
import { fakeClock, fakeIds, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { accepted } from '../../support/story';

function given() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const ports = { store, clock, ids: fakeIds(), log: fakeLog(), correlation: 'c-1', webTriggerUrl: async () => '' };
  const tokens = createApiTokens(ports);
  const calls = createTokenCalls(
    { ...ports, wait: async () => {}, ownerCheck: { checkOwners: async () => [] } },
    tokens,
    ['read', 'write'],
  );
  const add = (more = {}) =>
    calls['api/add-token']({ accountId: RITA }, { name: 'CI', scopes: ['read'], days: 1, ...more });
  return { tokens, add };
}

it('creates a token for the caller, regardless of the payload', async () => {
  const { tokens, add } = given();

  await add({ createdBy: BEN });

  expect(await tokens.list()).toMatchObject([{ createdBy: RITA }]);
});

it('shows a token again only for the request that created it, and never revives a revoked one', async () => {
  const { tokens, add } = given();
  const first = await add({ requestId: 'request-1' });

  expect(await add({ requestId: 'request-1' })).toEqual(first);
  expect(await add({ requestId: 'request-2' })).toMatchObject({ ok: false, field: 'name' });

  await tokens.revoke(accepted(first).id);
  expect(accepted(await add({ requestId: 'request-1' })).secret).not.toBe(accepted(first).secret);
});

it.each([
  ['name', { name: ' ' }],
  ['name', { name: 'ci' }],
  ['scopes', { name: 'Other', scopes: [] }],
])('reports an error on the field "%s" for the input %j', async (field, more) => {
  const { add } = given();
  await add();

  expect(await add(more)).toMatchObject({ ok: false, field });
});

it('refuses a new token once the maximum number is reached', async () => {
  const { add } = given();
  for (let n = 0; n < MAX_TOKENS; n += 1) expect((await add({ name: `Token ${n}` })).ok).toBe(true);

  expect(await add()).toMatchObject({ error: expect.stringContaining('Revoke one first') });
});

it('throws instead of reporting success if a token is revoked while the secret is locked', async () => {
  const { tokens } = given();

  await expect(tokens.exclusively(() => tokens.revoke('tok-1'))).rejects.toThrow('is held');
});
