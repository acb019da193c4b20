import { createHash } from 'node:crypto';
import type { EntityName, EntityValue, EntityWrite, Store } from '../ports';
import { ConflictError } from '../shared/errors';
import { NEVER } from '../time/instant';

/**
 * The basics of writing rows: optimistic locking by version number, defaults for indexed attributes, and safe keys. For
 * a single row with a schema, use `define-document.ts`, which builds on these.
 */

export type DocumentStore = Pick<Store, 'getEntity' | 'createEntity' | 'commit'>;

/** `version` is 0 until something is stored. */
type DocumentVersion = { readonly entity: EntityName; readonly key: string; readonly version: number };

type Retries = {
  readonly attempts?: number;
  /** Runs before each retry; `attempt` starts at 1. */
  readonly pause?: (attempt: number) => Promise<void>;
};

const ATTEMPTS = 6;

/** Repeats `attempt` until it returns a value. `attempt` returns undefined if another write came first. */
export async function retryOnConflict<T>(
  what: string,
  attempt: () => Promise<T | undefined>,
  { attempts = ATTEMPTS, pause }: Retries = {},
): Promise<T> {
  for (let tried = 0; tried < attempts; tried += 1) {
    if (tried > 0) await pause?.(tried);
    const result = await attempt();
    if (result !== undefined) return result;
  }
  throw new ConflictError(`${what} changed ${attempts} times while it was being written`);
}

/**
 * Stores `value` as the next version. `extraWrites` go into the same commit, but are ignored when the first
 * version is created. Returns false if another write came first.
 */
export async function writeNext(
  store: DocumentStore,
  { entity, key, version }: DocumentVersion,
  value: EntityValue,
  extraWrites: readonly EntityWrite[] = [],
): Promise<boolean> {
  const next = { ...value, version: version + 1 };
  if (version === 0) return (await store.createEntity(entity, key, next)) === 'created';
  return (await store.commit([{ entity, key, value: next, ifVersion: version }, ...extraWrites])) === 'committed';
}

/** The default for an indexed text that a row has no value for. No query asks for it. */
const UNSET = 'unset';

/**
 * The indexed attributes that some kinds of rows have no use for, or lack until their next write. Add each new
 * one, because the sandbox refuses a row without it. An attribute that has no value needs a placeholder, such as 0 for
 * an empty outbox, or the last instant of time for never due.
 */
const INDEX_DEFAULTS: Partial<Record<EntityName, Readonly<Record<string, string | number>>>> = {
  approval: { space: UNSET, stage: UNSET, position: UNSET, rank: UNSET },
  audit: { correlation: UNSET, person: UNSET },
  definition: { trigger: UNSET },
  preference: { digestAt: NEVER },
  subject: { turn: UNSET },
};

/** The store applies this to every write, because Forge doesn't promise to accept a row without an indexed attribute. */
export function withIndexDefaults(entity: EntityName, value: EntityValue): EntityValue {
  const missing = Object.entries(INDEX_DEFAULTS[entity] ?? {}).filter(([name]) => value[name] === undefined);
  return { ...value, ...Object.fromEntries(missing) };
}

/** Whether a stored row has a value of its own for an indexed text. */
export const isSet = (attribute: unknown): boolean => attribute !== undefined && attribute !== UNSET;

/** Hashes ids that contain characters not allowed in keys. */
export const keyPart = (id: string): string =>
  /^[a-zA-Z0-9:._-]{1,128}$/.test(id) ? id : `#${createHash('sha256').update(id).digest('hex')}`;
