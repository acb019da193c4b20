import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Ids, Ports } from '../ports';
import { lazily } from '../shared/lazily';
import { readOrThrow } from '../shared/parse';

const stored = z.object({ v: z.literal(1), key: z.string().check(z.minLength(32)) });

/** Returns a loader for the secret with this name, which is created on first use and read once per invocation. */
export function createSigningKey(
  { store, ids }: Pick<Ports, 'store' | 'ids'>,
  name: 'links' | 'view-versions',
): () => Promise<string> {
  async function find(): Promise<string | undefined> {
    const value = await store.getSecret(name);
    return value === undefined ? undefined : readOrThrow(stored, value, 'stored signing key').key;
  }

  /** Secrets don't support conditional writes. If two calls create the key at once, the last write wins. */
  async function make(): Promise<string> {
    await store.setSecret(name, { v: 1, key: randomKey(ids) });
    const current = await find();
    if (current === undefined) throw new TypeError('the new signing key cannot be read back');
    return current;
  }

  return lazily(async () => (await find()) ?? (await make()));
}

/** Derives a key from two IDs with 122 random bits each. */
const randomKey = (ids: Ids): string =>
  createHash('sha256')
    .update(ids.next('key') + ids.next('key'))
    .digest('base64url');
