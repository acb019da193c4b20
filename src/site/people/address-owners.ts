import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { defineDocument } from '../../base/ledger/define-document';
import type { Store } from '../../base/ports';
import { type AccountId, toAccountId, toExternalId } from '../../base/shared/brand';

/*
 * Jira's search doesn't find a deactivated account, so a leaver's address would pass for an external approver's, and
 * anyone who reads that mailbox could decide. Baton therefore remembers the account of each address that it has matched.
 */

export type OwnerStore = Pick<Store, 'getEntity' | 'createEntity' | 'commit'>;

/** Identifies an address without storing it. */
export const addressKeyOf = (address: string): string =>
  createHash('sha256').update(toExternalId(address)).digest('base64url').slice(0, 16);

const schema = z.object({ v: z.literal(1), addressOwner: z.optional(z.pipe(z.string(), z.transform(toAccountId))) });

const ownerDocument = (addressKey: string) =>
  defineDocument({ entity: 'lease', key: `address:${addressKey}`, schema, initial: { v: 1 } });

export const loadAddressOwner = async (store: OwnerStore, addressKey: string): Promise<AccountId | undefined> =>
  (await ownerDocument(addressKey).load(store)).data.addressOwner;

/** A lost race isn't retried, because the winner has just asked Jira too. */
export async function saveAddressOwner(store: OwnerStore, addressKey: string, addressOwner: AccountId): Promise<void> {
  const document = ownerDocument(addressKey);
  const { version, data } = await document.load(store);
  if (data.addressOwner !== addressOwner) await document.save(store, { version, data: { v: 1, addressOwner } });
}

export async function forgetAddressOwner(store: Pick<Store, 'deleteEntity'>, address: string): Promise<void> {
  const { entity, key } = ownerDocument(addressKeyOf(address)).ref;
  await store.deleteEntity(entity, key);
}
