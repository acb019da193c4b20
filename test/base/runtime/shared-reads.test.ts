import { describe, expect, it } from 'vitest';
import type { Store } from '../../../src/base/ports';
import { shareReads } from '../../../src/base/runtime/shared-reads';
import { KeyNotReadError, TransientError } from '../../../src/base/shared/errors';
import { createMemoryStore } from '../../support/memory-store';

const lease = (key: string) => ({ entity: 'lease', key }) as const;
const row = (version: number) => ({ version, data: {} });
const ALL = { entity: 'lease', index: 'by-key', limit: 10 } as const;

/** The rows `a`, `b` and `c` are stored. `calls` has the keys of each read, and `failure` is thrown for the key `bad`. */
async function given(failure: Error = new KeyNotReadError('batch get')) {
  const memory = createMemoryStore({ clock: { now: () => 0 } });
  for (const key of ['a', 'b', 'c']) await memory.createEntity('lease', key, row(1));
  const calls: string[] = [];
  const counted = memory.through(async ({ operation, keys }, effect) => {
    if (operation.startsWith('get')) calls.push(keys.join(' '));
    if (operation === 'query') calls.push('query');
    if (keys.includes('bad')) throw failure;
    return effect();
  });
  const change = (key: string) => memory.commit([{ ...lease(key), value: row(2) }]);
  return { ...shareReads(counted), memory, calls, change };
}

describe('reads of one moment', () => {
  it('go out as one call, and return only each reader’s own rows', async () => {
    const { store, calls } = await given();
    const later = Promise.resolve().then(() => store.getMany([lease('b'), lease('missing')]));

    expect(await Promise.all([store.getEntity('lease', 'a'), later])).toEqual([row(1), new Map([['b', row(1)]])]);
    expect(calls).toEqual(['a b missing']);
  });

  it('are kept apart if they name the same key in different entities', async () => {
    const { store } = await given();

    expect(await Promise.all([store.getEntity('lease', 'a'), store.getEntity('pool', 'a')])).toEqual([
      row(1),
      undefined,
    ]);
  });

  it('don’t fail because of another reader’s key', async () => {
    const { store } = await given();

    const ends = await Promise.allSettled([store.getEntity('lease', 'a'), store.getEntity('lease', 'bad')]);

    expect(ends).toMatchObject([{ value: row(1) }, { status: 'rejected' }]);
  });

  it('aren’t repeated one by one while the store is down', async () => {
    const { store, calls } = await given(new TransientError('store: unreachable'));

    await Promise.allSettled([store.getEntity('lease', 'a'), store.getEntity('lease', 'bad')]);

    expect(calls).toEqual(['a bad']);
  });
});

describe('an expected row', () => {
  it('is fetched with the next read, and cached for one reader', async () => {
    const { store, reads, calls, change } = await given();
    reads.expect([lease('b')]);
    await store.getEntity('lease', 'a');
    await change('b');

    expect([await store.getEntity('lease', 'b'), await store.getEntity('lease', 'b')]).toEqual([row(1), row(2)]);
    expect(calls).toEqual(['a b', 'b']);
  });

  it('is read anew if it is expected again', async () => {
    const { store, reads, change } = await given();
    reads.expect([lease('b')]);
    await store.getEntity('lease', 'a');
    await change('b');
    reads.expect([lease('b')]);

    expect(await store.getEntity('lease', 'b')).toEqual(row(2));
  });

  it('is read anew after a write to it', async () => {
    const { store, reads } = await given();
    reads.expect([lease('b')]);
    await store.getEntity('lease', 'a');
    await store.deleteEntity('lease', 'b');

    expect(await store.getEntity('lease', 'b')).toBeUndefined();
  });

  it('fails only its own reader if it can’t be read', async () => {
    const { store, reads } = await given();
    reads.expect([lease('b'), lease('bad')]);

    expect([await store.getEntity('lease', 'a'), await store.getEntity('lease', 'b')]).toEqual([row(1), row(1)]);
    await expect(store.getEntity('lease', 'bad')).rejects.toThrow('batch get');
  });
});

describe('a view', () => {
  const look = async (store: Store) => [await store.getEntity('lease', 'a'), (await store.query(ALL)).rows[0]?.value];

  it('reads nothing twice, even if it fills a cache', async () => {
    const { store, reads, calls } = await given();
    reads.beginView();

    await look(store);
    await store.setMany([{ key: 'cached', value: 1 }], 60);
    await look(store);

    expect(calls).toEqual(['a', 'query']);
  });

  it.each<[string, (shared: ReturnType<typeof shareReads>) => unknown]>([
    ['it has ended', ({ reads }) => reads.endView()],
    ['a write that lost a race', ({ store }) => store.commit([{ ...lease('c'), value: row(9), ifVersion: 8 }])],
  ])('sees what is stored after %s', async (_, end) => {
    const shared = await given();
    shared.reads.beginView();
    await look(shared.store);

    await end(shared);
    await look(shared.store);
    await shared.change('a');

    expect(await look(shared.store)).toEqual([row(2), row(2)]);
  });
});
