import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { POSITIONS } from '../core/codes';

const lists = z.object({
  /** The active pools, each with the spaces whose rules use it and its switch position (on by default). */
  pools: z.array(
    z.object({
      id: z.string(),
      name: z.string().check(z.overwrite<string>(normalizeUnicode)),
      spaces: z.array(z.string()),
      /** The space that owns the pool. */
      space: z.optional(z.string()),
      position: z.optional(z.enum(POSITIONS)),
    }),
  ),
  spaces: z.array(z.string()),
  /** The IDs of the approval definitions that rules test, for each space that tests any. */
  approvals: z.optional(z.record(z.string(), z.array(z.string()))),
});
type Lists = DeepReadonly<z.output<typeof lists>>;

/**
 * Lists pools and routed spaces without index lag. Every save also commits the catalog, so a pool cannot be archived
 * while someone else is publishing a rule that uses it.
 */
export type RoutingCatalog = Lists & { readonly version: number };

const catalog = defineDocument<Lists & { readonly v: 1 }>({
  entity: 'routing-table',
  key: 'catalog',
  schema: z.object({ v: z.literal(1), ...lists.shape }),
  initial: { v: 1, pools: [], spaces: [] },
  attributes: { state: 'catalog', space: 'none', savedAt: 0 },
});

export async function loadCatalog(store: Store): Promise<RoutingCatalog> {
  const { version, data } = await catalog.load(store);
  return { version, pools: data.pools, spaces: data.spaces, approvals: data.approvals };
}

export const CATALOG = catalog.ref;

/** The IDs of the spaces whose rules test this approval. `values` were read with `CATALOG`. */
export const spacesTesting = (definition: string, values: ReadonlyMap<string, unknown>): readonly string[] =>
  Object.entries(catalog.from(values).data.approvals ?? {}).flatMap(([space, tested]) =>
    tested.includes(definition) ? [space] : [],
  );

/** Expects the catalog's `version` as it was loaded. Returns false if another write came first. */
export const commitCatalog = (store: Store, { version, ...data }: RoutingCatalog, writes: readonly EntityWrite[]) =>
  catalog.save(store, { version, data: { v: 1, ...data } }, writes);
