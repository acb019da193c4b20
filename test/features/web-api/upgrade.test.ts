import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { createApiTokens, isStopped, MAX_TOKENS } from '../../../src/features/web-api/tokens';
import { RITA } from '../../support/builders';
import { fakeClock, fakeIds, fakeLog, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

/** The secret with the tokens, of each stored site that has one. */
const SITES = readdirSync('test/stored')
  .filter((file) => file.endsWith('.jsonl'))
  .flatMap((file) =>
    readFileSync(`test/stored/${file}`, 'utf8')
      .split('\n')
      .filter((line) => /^\{"secret": ?"api"/.test(line))
      .map((line) => ({ file, value: JSON.parse(line).value })),
  );
const UNNAMED = SITES.find(({ file }) => file === 'site.jsonl')?.value.token;
const NAMED = SITES.find(({ file }) => file === 'hub.jsonl')?.value.named[0];
const BEARER = ['Bearer baton_made-up-token-of-this-site'];
const IN_90_DAYS = START + 90 * DAY_MS;
const DRAFT = { name: 'New', scopes: [], expiresAt: IN_90_DAYS, createdBy: RITA };

async function given(value: object = { v: 1, token: UNNAMED }) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  await store.setSecret('api', value);
  const open = (ports = {}) => createApiTokens({ store, clock, ids: fakeIds(), log: fakeLog(), ...ports });
  return { clock, store, open, tokens: open() };
}

it.each(SITES.filter(({ value }) => value.named))('keeps the named tokens of $file whole', async ({ value }) => {
  const { store, tokens } = await given(value);

  await tokens.add(DRAFT);

  expect(await store.getSecret('api')).toEqual({ v: 2, tokens: [...value.named, expect.objectContaining(DRAFT)] });
});

describe('an unnamed token', () => {
  it.each([{}, { isLimited: true }])('becomes an ordinary one with the same secret and scopes: %j', async (more) => {
    const { tokens } = await given({ v: 1, token: { ...UNNAMED, ...more } });

    expect(await tokens.identify(BEARER)).toEqual({
      id: 'unnamed',
      name: 'Unnamed token',
      scopes: ['approvals:read', 'approvals:write'],
      createdAt: UNNAMED.createdAt,
      createdBy: UNNAMED.createdBy,
      expiresAt: IN_90_DAYS,
    });
  });

  it.each(['list', 'identify'] as const)('keeps the date that the first call of %s gave it', async (read) => {
    const { clock, store, open } = await given();
    await open()[read](BEARER);

    clock.advance(30 * DAY_MS);

    expect(await open().list()).toMatchObject([{ expiresAt: IN_90_DAYS }]);
    expect(await store.getSecret('api')).toMatchObject({ v: 2 });
  });

  it('works for each of several first reads at once', async () => {
    const { clock, open } = await given();

    const found = await Promise.all([open(), open(), open()].map((tokens) => tokens.identify(BEARER)));
    clock.advance(DAY_MS);

    expect([...found, ...(await open().list())]).toMatchObject(Array(4).fill({ expiresAt: IN_90_DAYS }));
  });

  it.each([
    ['its date', (tokens) => tokens.list(), [{ expiresAt: IN_90_DAYS }]],
    ['its revocation', (tokens) => tokens.revoke('unnamed'), []],
  ] satisfies [string, (tokens: ReturnType<typeof createApiTokens>) => unknown, object[]][])(
    'keeps %s if a slower first read ends afterward',
    async (_, overtake, expected) => {
      const { clock, store, open, tokens } = await given();
      let isFirstRead = true;
      async function getSecret(key: string): Promise<unknown> {
        const value = await store.getSecret(key);
        if (isFirstRead) await overtake(tokens);
        isFirstRead = false;
        clock.advance(1_000);
        return value;
      }

      expect(await open({ store: { ...store, getSecret } }).list()).toMatchObject(expected);
      expect(await tokens.list()).toMatchObject(expected);
    },
  );

  it('works during an erasure without overwriting it, and is then stored by the next read', async () => {
    const { store, tokens } = await given();

    await tokens.exclusively(async () => {
      expect(await tokens.identify(BEARER)).toBeDefined();
      expect(await store.getSecret('api')).toMatchObject({ v: 1 });
    });
    await tokens.list();

    expect(await store.getSecret('api')).toMatchObject({ v: 2 });
  });

  it('stays stopped', async () => {
    const { tokens } = await given({ v: 1, token: { ...UNNAMED, isLimited: true, isOrphaned: true } });

    expect((await tokens.list()).map(isStopped)).toEqual([true]);
  });

  it('is kept beside the most tokens that a site can have, even one with its name', async () => {
    const named = Array.from({ length: MAX_TOKENS }, (_, n) => ({ ...NAMED, id: `tok-${n}`, name: 'Unnamed token' }));
    const { tokens } = await given({ v: 1, token: UNNAMED, named });

    expect(await tokens.list()).toHaveLength(MAX_TOKENS + 1);
    expect(await tokens.add(DRAFT)).toMatchObject({ error: 'too-many' });
    await tokens.revoke('tok-0');
    expect(await tokens.identify(BEARER)).toMatchObject({ expiresAt: IN_90_DAYS });
  });
});

it('refuses to read or overwrite a later format', async () => {
  const later = { v: 3, tokens: [NAMED] };
  const { store, tokens } = await given(later);

  await expect(tokens.list()).rejects.toThrow();
  await expect(tokens.add(DRAFT)).rejects.toThrow();
  expect(await store.getSecret('api')).toEqual(later);
});
