import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openDocuments } from '../../sandbox/documents';
import { bodyOf, givenKvs, outcome, START } from '../support/kvs';

const nested = (depth: number): unknown => (depth === 0 ? 1 : { in: nested(depth - 1) });

describe('a plain value', () => {
  it.each([['a text'], [7], [false], [['a', null]], [{ a: { b: [1] } }]])(
    'is returned unchanged: %j',
    async (value) => {
      const { kvs } = givenKvs();

      await kvs.set('k', value);

      expect(await kvs.get('k')).toEqual(value);
    },
  );

  it('is undefined before it is set and after it is deleted', async () => {
    const { kvs, post } = givenKvs();
    await kvs.set('k', 1);

    await kvs.delete('k');

    expect(await kvs.get('k')).toBeUndefined();
    expect(await post('get', { key: 'k' })).toBe('404 KEY_NOT_FOUND');
    expect(await post('delete', { key: 'never' })).toBe('204');
  });

  it('belongs to one installation', async () => {
    const { kvs, as, store } = givenKvs();
    await kvs.set('k', 'ours');

    as('installation-2');

    expect(await kvs.get('k')).toBeUndefined();
    expect((await kvs.query().getMany()).results).toEqual([]);
    expect(store.dump('installation-2')).toEqual([]);
    await kvs.delete('k');
    as('installation-1');
    expect(await kvs.get('k')).toBe('ours');
  });

  it('survives a restart', async () => {
    const path = join(mkdtempSync(join(tmpdir(), 'kvs-')), 'world.db');
    const documents = openDocuments(path);
    const { kvs } = givenKvs({ documents });
    await kvs.set('k', 1);
    documents.close();

    const restarted = givenKvs({ documents: openDocuments(path) });

    expect(await restarted.kvs.get('k')).toBe(1);
    restarted.documents.close();
  });

  it('includes metadata only on request', async () => {
    const { kvs, clock, MetadataField, store } = givenKvs();
    await kvs.set('k', 1);
    clock.advance(1000);
    await kvs.set('k', 2);

    const metadataFields = [MetadataField.CREATED_AT, MetadataField.UPDATED_AT, MetadataField.EXPIRE_TIME];
    const told = await kvs.get('k', { metadataFields });

    expect(told).toEqual({ key: 'k', value: 2, createdAt: START, updatedAt: START + 1000 });
    expect(bodyOf(await store.handle('installation-1', '/api/v1/get', { key: 'k' }))).toEqual({ key: 'k', value: 2 });
  });
});

describe('the limits on keys and values', () => {
  it.each([
    ['an empty key', '', '400 EMPTY_KEY'],
    ['a key of 501 characters', 'k'.repeat(501), '400 KEY_TOO_LONG'],
    ['a key of 500 characters', 'k'.repeat(500), 'accepted'],
    ['a slash in a key', 'a/b', '400 INVALID_KEY'],
    ['an at sign in a key', 'ana@example.com', '400 INVALID_KEY'],
    ['a key that is blank', ' ', '400 INVALID_KEY'],
    ['every character that is allowed', 'aZ09:._ -#', 'accepted'],
  ])('match Forge for %s', async (_name, key, expected) => {
    const { kvs } = givenKvs();

    expect(await outcome(kvs.set(key, 1))).toBe(expected);
    if (expected !== 'accepted') expect(await outcome(kvs.get(key))).toBe(expected);
    if (expected !== 'accepted') expect(await outcome(kvs.delete(key))).toBe(expected);
  });

  it.each([
    ['a value of 240 KiB', 'x'.repeat(240 * 1024 - 2), 'accepted'],
    ['a value over 240 KiB', 'x'.repeat(240 * 1024 - 1), '400 MAX_SIZE'],
    ['a value over 240 KiB in bytes, not in characters', 'é'.repeat(120 * 1024), '400 MAX_SIZE'],
    ['a depth of 31', nested(31), 'accepted'],
    ['a depth of 32', nested(32), '400 MAX_DEPTH'],
    ['null', null, '422 UNPROCESSABLE_ENTITY'],
    ['undefined', undefined, '422 UNPROCESSABLE_ENTITY'],
  ])('match Forge for %s', async (_name, value, expected) => {
    const { kvs } = givenKvs();

    expect(await outcome(kvs.set('k', value))).toBe(expected);
  });
});

describe('the key policy', () => {
  it('does not overwrite an existing value with FAIL_IF_EXISTS', async () => {
    const { kvs } = givenKvs();
    const create = (value: number) => outcome(kvs.set('k', value, { keyPolicy: 'FAIL_IF_EXISTS' }));

    expect([await create(1), await create(2)]).toEqual(['accepted', '409 KEY_CONFLICT']);
    expect(await kvs.get('k')).toBe(1);
  });

  it('returns the previous value, if any, with OVERRIDE', async () => {
    const { kvs, MetadataField, clock } = givenKvs();
    const returnMetadataFields = [MetadataField.UPDATED_AT];
    const set = (value: number) =>
      kvs.set('k', value, { keyPolicy: 'OVERRIDE', returnValue: 'PREVIOUS', returnMetadataFields });

    expect(await set(1)).toBeUndefined();
    clock.advance(10);
    expect(await set(2)).toEqual({ key: 'k', value: 1, updatedAt: START });
  });

  it('returns the latest value with OVERRIDE', async () => {
    const { kvs } = givenKvs();

    const latest = await kvs.set('k', 2, { keyPolicy: 'OVERRIDE', returnValue: 'LATEST' });

    expect(latest).toEqual({ key: 'k', value: 2 });
  });

  it.each([
    ['returnValue combined with FAIL_IF_EXISTS', { keyPolicy: 'FAIL_IF_EXISTS', returnValue: 'LATEST' }],
    ['returnMetadataFields without returnValue', { returnMetadataFields: ['CREATED_AT'] }],
  ])('rejects %s', async (_name, options) => {
    const { post } = givenKvs();

    expect(await post('set', { key: 'k', value: 1, options })).toBe('422 UNPROCESSABLE_ENTITY');
  });
});

describe('a secret', () => {
  it('is stored separately and never listed or shown', async () => {
    const { kvs, store } = givenKvs();
    await kvs.set('token', 'plain');
    await kvs.setSecret('token', 'xoxb-1');

    expect(await kvs.getSecret('token')).toBe('xoxb-1');
    expect((await kvs.query().getMany()).results).toEqual([{ key: 'token', value: 'plain' }]);
    expect(JSON.stringify(store.dump('installation-1'))).not.toContain('xoxb-1');
    expect(store.dump('installation-1')).toContainEqual({ key: 'token', value: '(secret)' });
    await kvs.deleteSecret('token');
    expect(await kvs.getSecret('token')).toBeUndefined();
    expect(await kvs.get('token')).toBe('plain');
  });

  it('holds up to 128 KiB and respects the key policy', async () => {
    const { kvs } = givenKvs();
    const text = (bytes: number) => 'x'.repeat(bytes - 2);

    expect(await outcome(kvs.setSecret('s', text(128 * 1024)))).toBe('accepted');
    expect(await outcome(kvs.setSecret('s', text(128 * 1024 + 1)))).toBe('400 MAX_SIZE');
    expect(await outcome(kvs.setSecret('s', 'x', { keyPolicy: 'FAIL_IF_EXISTS' }))).toBe('409 KEY_CONFLICT');
  });
});

it('has no values after the store is cleared', async () => {
  const { kvs, store } = givenKvs();
  await kvs.set('k', 1);

  store.clear();

  expect(await kvs.get('k')).toBeUndefined();
  expect((await kvs.query().getMany()).results).toEqual([]);
});

it('removes a key that expires before queries can see it', async () => {
  const { kvs, clock } = givenKvs({ indexLagMs: 5_000 });
  await kvs.get('brief');
  await kvs.set('brief', 1, { ttl: { value: 1, unit: 'SECONDS' } });

  clock.advance(1_000);

  expect(await kvs.get('brief')).toBeUndefined();
});

it('stores nothing of a transaction that fails halfway', async () => {
  // The store draws a random number for each key that expires.
  const { kvs } = givenKvs({ random: () => expect.unreachable('the store broke') });
  const transaction = kvs
    .transact()
    .set('first', 1)
    .set('second', 2, undefined, { ttl: { value: 1, unit: 'DAYS' } });

  await expect(transaction.execute()).rejects.toThrow('the store broke');

  expect(await kvs.get('first')).toBeUndefined();
});
