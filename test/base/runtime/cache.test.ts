import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { createCache } from '../../../src/base/runtime/cache';
import { HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

function givenCache() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const cache = createCache({ store, clock }, z.object({ name: z.string() }), HOUR_MS);
  const nameOr = async (name: string, maxAgeMs?: number) =>
    (await cache.getOrLoad('key', async () => ({ name }), maxAgeMs)).name;
  return { clock, store, nameOr };
}

it.each([
  [HOUR_MS - 1, undefined, 'first'],
  [HOUR_MS, undefined, 'second'],
  [MINUTE_MS - 1, MINUTE_MS, 'first'],
  [MINUTE_MS, MINUTE_MS, 'second'],
  [0, 0, 'second'],
  [HOUR_MS, 2 * HOUR_MS, 'second'],
])('after %i ms, with a maximum age of %s ms, returns the %s value', async (ageMs, maxAgeMs, expected) => {
  const { clock, nameOr } = givenCache();
  await nameOr('first');

  clock.advance(ageMs);

  expect(await nameOr('second', maxAgeMs)).toBe(expected);
});

it.each([
  ['a number', 1_900_000_000_000],
  ['an entry without an expiry', { v: 1, name: 'stored' }],
  ['an entry of a later version', { v: 2, name: 'stored', expiresAt: 1_900_000_000_000 }],
  ['an entry of another shape', { v: 1, name: 7, expiresAt: 1_900_000_000_000 }],
])('reads again if the key holds %s', async (_, value) => {
  const { store, nameOr } = givenCache();
  await store.setMany([{ key: 'key', value }], 3_600);

  expect(await nameOr('read')).toBe('read');
});

it('returns a value that is too large to keep, and reads it again the next time', async () => {
  const { nameOr } = givenCache();

  expect(await nameOr('é'.repeat(150_000))).toHaveLength(150_000);
  expect(await nameOr('second')).toBe('second');
});
