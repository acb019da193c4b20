import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import { keyPart } from '../../base/runtime/document';
import type { AccountId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { type Worker, worker } from '../schema/worker-schema';

const row = z.object({ version: z.number(), data: z.object({ v: z.literal([1, 2]), worker }) });

export type StoredWorker = Worker & { readonly version: number };

/** Omits people who have never had any work. */
export async function loadWorkers(
  store: Pick<Store, 'getMany'>,
  accounts: readonly AccountId[],
): Promise<ReadonlyMap<AccountId, StoredWorker>> {
  const ids = [...new Set(accounts)];
  const found = await store.getMany(ids.map((id) => ({ entity: 'worker', key: keyPart(id) })));
  return new Map(
    ids.flatMap((id) => {
      if (!found.has(keyPart(id))) return [];
      const { version, data } = readOrThrow(row, found.get(keyPart(id)), 'stored worker');
      return [[id, { ...data.worker, version }]];
    }),
  );
}

/** Replaces the row that has this version. */
export const toWorkerWrite = (
  id: AccountId,
  { open, declined, turns, topics, shadow, beat }: Worker,
  version: number,
): EntityWrite => ({
  entity: 'worker',
  key: keyPart(id),
  value: { version: version + 1, data: { v: 2, worker: { open, declined, turns, topics, shadow, beat } } },
  ifVersion: version,
});
