import type * as z from 'zod/mini';
import type { Clock, Store } from '../ports';
import { asRecord } from '../shared/parse';

type Deps = { readonly store: Pick<Store, 'getMany' | 'setMany'>; readonly clock: Clock };

/** The store accepts values up to 240 KiB. A larger one is read from its source each time. */
const MAX_BYTES = 240_000;

/**
 * Caches external data for `keepMs`; callers can ask for a fresher copy. Each entry stores its own expiry, because the
 * store can return an expired key for two more days. An entry that doesn't match the schema is a miss.
 */
export function createCache<T extends object>({ store, clock }: Deps, schema: z.ZodMiniType<T>, keepMs: number) {
  /** Returns the value of an entry that has already been read, such as with other keys, or undefined for a miss. */
  function valueIn(entry: unknown, maxAgeMs = keepMs): T | undefined {
    const { v, expiresAt } = asRecord(entry);
    if (v !== 1 || typeof expiresAt !== 'number') return undefined;
    const storedAt = expiresAt - keepMs;
    const isFresh = clock.now() < storedAt + Math.min(maxAgeMs, keepMs);
    return isFresh ? schema.safeParse(entry).data : undefined;
  }

  /** Returns the values in the order of their keys, with undefined for each miss. */
  async function get(keys: readonly string[], maxAgeMs?: number): Promise<readonly (T | undefined)[]> {
    const entries = await store.getMany(keys.map((key) => ({ key })));
    return keys.map((key) => valueIn(entries.get(key), maxAgeMs));
  }

  async function put(values: readonly (readonly [key: string, value: T])[]): Promise<void> {
    const expiresAt = clock.now() + keepMs;
    const entries = values
      .map(([key, value]) => ({ key, value: { v: 1, ...value, expiresAt } }))
      .filter(({ value }) => Buffer.byteLength(JSON.stringify(value)) <= MAX_BYTES);
    if (entries.length > 0) await store.setMany(entries, keepMs / 1_000);
  }

  /** Returns the cached value, or reads and caches a new one. */
  async function getOrLoad(key: string, read: () => Promise<T>, maxAgeMs?: number): Promise<T> {
    const [cached] = await get([key], maxAgeMs);
    if (cached !== undefined) return cached;
    const value = await read();
    await put([[key, value]]);
    return value;
  }

  return { getOrLoad, get, put, valueIn };
}
