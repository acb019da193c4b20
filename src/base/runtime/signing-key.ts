import { createHash, createHmac } from 'node:crypto';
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

/**
 * Returns a function that makes the secret for the thing with this ID, such as a token. A secret is shown only once, so
 * a request that is repeated after a lost answer must get the same one. It follows from the request's ID, which is
 * never stored, and a key of the site. Without a request ID, it is random.
 */
export async function loadSecretMaker(
  ports: Pick<Ports, 'store' | 'ids'>,
  requestId: string | undefined,
): Promise<(id: string) => Buffer> {
  if (requestId === undefined) return () => Buffer.from(randomKey(ports.ids), 'base64url');
  const key = await createSigningKey(ports, 'view-versions')();
  return (id) => createHmac('sha256', key).update(`baton-secret:${id}:${requestId}`).digest();
}

/** Derives a key from two IDs with 122 random bits each. */
const randomKey = (ids: Ids): string =>
  createHash('sha256')
    .update(ids.next('key') + ids.next('key'))
    .digest('base64url');
