import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { type Store, WRITES_PER_COMMIT } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import { type AccountId, toAccountId, toExternalId } from '../../base/shared/brand';
import { inChunks, inSequence } from '../../base/shared/parallel';
import { asciiAddress } from './core/addresses';
import { ERASED, erasedIn } from './erased';

/*
 * Jira's search doesn't find a deactivated account, so a leaver's address would pass for an external approver's, and
 * anyone who reads that mailbox could decide. Baton therefore remembers the account of each address that Jira shows it.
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

/** The owners of those addresses that have one, by address. */
export async function loadAddressOwners(
  store: Pick<Store, 'getMany'>,
  addresses: readonly string[],
): Promise<ReadonlyMap<string, AccountId>> {
  const documents = new Map(addresses.map((address) => [address, ownerDocument(addressKeyOf(asciiAddress(address)))]));
  const rows = await store.getMany([...documents.values()].map(({ ref }) => ref));
  return new Map(
    [...documents].flatMap(([address, document]) => {
      const { addressOwner } = document.from(rows).data;
      return addressOwner === undefined ? [] : [[address, addressOwner] as const];
    }),
  );
}

/** A lost race isn't retried, because the winner has just asked Jira too. */
export async function saveAddressOwner(store: OwnerStore, addressKey: string, addressOwner: AccountId): Promise<void> {
  const document = ownerDocument(addressKey);
  const { version, data } = await document.load(store);
  if (data.addressOwner !== addressOwner) await document.save(store, { version, data: { v: 1, addressOwner } });
}

/**
 * Saves the owners of the addresses that Jira has just returned. That takes one read if all of them are known. It
 * throws if they aren't saved, so that no caller caches a match that the store lacks.
 */
export async function saveAddressOwners(
  store: Pick<Store, 'getMany' | 'commit'>,
  addresses: ReadonlyMap<string, string>,
): Promise<void> {
  await retryOnConflict('address owners', async () => (await trySavingOwners(store, addresses)) || undefined);
}

/** Returns false if another write came first. */
async function trySavingOwners(
  store: Pick<Store, 'getMany' | 'commit'>,
  addresses: ReadonlyMap<string, string>,
): Promise<boolean> {
  const ownerByKey = new Map(
    [...addresses].map(([owner, address]) => [addressKeyOf(asciiAddress(address.trim())), toAccountId(owner)]),
  );
  const found = [...ownerByKey].map(([addressKey, owner]) => ({ document: ownerDocument(addressKey), owner }));
  const rows = await store.getMany(found.map(({ document }) => document.ref));
  const changed = found.filter(({ document, owner }) => document.from(rows).data.addressOwner !== owner);
  if (changed.length === 0) return true;

  const erased = erasedIn([...ownerByKey.values()], await store.getMany([ERASED.ref]));
  const writes = changed
    .filter(({ owner }) => !erased.includes(owner))
    .map(({ document, owner }) => ({
      ...document.ref,
      value: { version: document.from(rows).version + 1, data: { v: 1, addressOwner: owner } },
    }));
  const outcomes = await inSequence(inChunks(WRITES_PER_COMMIT, writes), (chunk) => store.commit(chunk));
  return !outcomes.includes('conflict');
}

export async function forgetAddressOwner(store: Pick<Store, 'deleteEntity'>, address: string): Promise<void> {
  const { entity, key } = ownerDocument(addressKeyOf(address)).ref;
  await store.deleteEntity(entity, key);
}
