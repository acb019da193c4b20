import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';
import { type DocumentStore, retryOnConflict } from '../../base/runtime/document';
import type { AccountId } from '../../base/shared/brand';
import { accountsIn } from './core/erasure';

/**
 * Jira and Confluence keep returning an account after Baton has erased it. These checksums let reads recognize it. They
 * are sorted, and stored without the placeholders that replaced the accounts in records, so that a placeholder can't be
 * traced back to its account.
 */
export const ERASED = defineDocument({
  entity: 'lease',
  key: 'erased-accounts',
  schema: z.object({ v: z.literal(1), checksums: z.array(z.string()) }),
  initial: { v: 1, checksums: [] },
});

/** The maximum that fits in one row. An account that doesn't fit can reappear, and is erased again a week later. */
const MAX_CHECKSUMS = 15_000;

const checksumOf = (account: string): string => createHash('sha256').update(account).digest('base64url').slice(0, 10);

export async function noteErased(store: DocumentStore, accounts: readonly string[]): Promise<void> {
  await retryOnConflict('erased accounts', async () => {
    const { version, data } = await ERASED.load(store);
    const checksums = [...new Set([...data.checksums, ...accounts.map(checksumOf)])].slice(0, MAX_CHECKSUMS).sort();
    return (await ERASED.save(store, { version, data: { v: 1, checksums } })) || undefined;
  });
}

export const isErased = async (store: DocumentStore, account: AccountId): Promise<boolean> =>
  (await ERASED.load(store)).data.checksums.includes(checksumOf(account));

/** The erased accounts that appear in a value. `stored` must have been loaded with `ERASED.ref`. */
export function erasedIn(value: unknown, stored: ReadonlyMap<string, unknown>): readonly AccountId[] {
  const checksums = new Set(ERASED.from(stored).data.checksums);
  return checksums.size === 0 ? [] : accountsIn(value).filter((account) => checksums.has(checksumOf(account)));
}
