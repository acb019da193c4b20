import * as z from 'zod/mini';
import type { DocumentRef, EntityWrite, Store } from '../ports';
import type { AccountId } from '../shared/brand';
import { readOrThrow } from '../shared/parse';
import type { Result } from '../shared/result';
import type { ChangeLine, ChangeLogPorts } from './change-log';
import { type DocumentStore, retryOnConflict, writeNext } from './document';

/** `version` is 0 until something is stored. */
export type Versioned<T> = { readonly version: number; readonly data: T };

type Declaration<T> = DocumentRef & {
  readonly schema: z.ZodMiniType<T>;
  /** Values for the attributes that the entity's indexes require. */
  readonly attributes?: Readonly<Record<string, string | number>>;
  /** Returns the lines that `update` writes to the audit log in the same commit. Unchanged lines are omitted. */
  readonly auditLines?: (before: T, after: T) => readonly ChangeLine[];
};

type Actor = AccountId | 'system';

/** Defines a site-wide value that is stored in a single row. Reads return `initial` until the value is first saved. */
export function defineDocument<T>({ initial, ...declaration }: Declaration<T> & { readonly initial: NoInfer<T> }) {
  const { ref, parse, write } = createRowAccess<T>(declaration);
  const parseOrInitial = (value: unknown): Versioned<T> => parse(value) ?? { version: 0, data: initial };
  const load = async (store: Pick<Store, 'getEntity'>) => parseOrInitial(await store.getEntity(ref.entity, ref.key));

  /**
   * Overwrites the loaded `version` and includes `extraWrites` in the same commit. Returns false if another write
   * came first.
   */
  async function save(store: DocumentStore, { version, data }: Versioned<T>, extraWrites: readonly EntityWrite[] = []) {
    if (version > 0 || extraWrites.length === 0) return write(store, { version, data }, extraWrites);
    // Create the row first, because a commit can only check the version of an existing row.
    const isCreated = await write(store, { version, data: initial });
    if (!isCreated) return false;
    return write(store, { version: 1, data }, extraWrites);
  }

  return {
    ref,
    load,
    /** Extracts the document from values that were loaded with `ref`. */
    from: (values: ReadonlyMap<string, unknown>) => parseOrInitial(values.get(ref.key)),
    save,
    ...createUpdaters<T>(declaration, ({ store }) => load(store), save),
  };
}

/** A document whose first read computes `initial` and stores it, so that all later reads agree. */
export function definePinnedDocument<T, Deps extends { readonly store: DocumentStore }>({
  initial,
  ...declaration
}: Declaration<T> & { readonly initial: (deps: Deps) => Promise<NoInfer<T>> }) {
  const { ref, parse, write } = createRowAccess<T>(declaration);

  const load = (deps: Deps): Promise<Versioned<T>> =>
    retryOnConflict(ref.key, async () => {
      const stored = parse(await deps.store.getEntity(ref.entity, ref.key));
      if (stored !== undefined) return stored;
      const data = await initial(deps);
      const isCreated = await write(deps.store, { version: 0, data });
      return isCreated ? { version: 1, data } : undefined;
    });

  return {
    ref,
    load,
    /** Extracts the document from values that were loaded with `ref`. Returns undefined if it isn't stored yet. */
    from: (values: ReadonlyMap<string, unknown>) => parse(values.get(ref.key)),
    ...createUpdaters<T, Deps & ChangeLogPorts>(declaration, load, write),
  };
}

/**
 * The sequence number for an audit entry that is passed to `save`: the version that its commit overwrites, which is
 * unique. That is never 0, because `save` first creates a missing row as version 1.
 */
export const sequenceOf = ({ version }: Versioned<unknown>): number => Math.max(version, 1);

function createRowAccess<T>({ entity, key, schema, attributes }: Declaration<T>) {
  const row = z.lazy(() => z.object({ version: z.number(), data: schema }));
  return {
    ref: { entity, key },
    parse: (value: unknown): Versioned<T> | undefined =>
      value === undefined ? undefined : readOrThrow(row, value, `stored ${key}`),
    write: (store: DocumentStore, { version, data }: Versioned<T>, extraWrites?: readonly EntityWrite[]) =>
      writeNext(store, { entity, key, version }, { ...attributes, data }, extraWrites),
  };
}

/** The read-modify-write methods of both kinds of document. An attempt that returns undefined is retried. */
function createUpdaters<T, Deps extends ChangeLogPorts = ChangeLogPorts>(
  { key, auditLines }: Declaration<T>,
  load: (deps: Deps) => Promise<Versioned<T>>,
  save: (store: DocumentStore, next: Versioned<T>, extraWrites: readonly EntityWrite[]) => Promise<boolean>,
) {
  async function commit(deps: Deps, actor: Actor, { version, data: before }: Versioned<T>, data: T): Promise<boolean> {
    if (!auditLines) return save(deps.store, { version, data }, []);
    const { changeWrites } = await import('./change-log');
    return save(deps.store, { version, data }, changeWrites(deps, actor, auditLines(before, data)));
  }

  return {
    /** If another write comes first, `change` runs again on the new value. */
    update: (deps: Deps, actor: Actor, change: (current: T) => T): Promise<T> =>
      retryOnConflict(key, async () => {
        const current = await load(deps);
        const data = change(current.data);
        const isSaved = await commit(deps, actor, current, data);
        return isSaved ? data : undefined;
      }),

    /** Like `update`, for a change that can be refused. A refusal writes nothing. */
    updateOrRefuse: <E>(deps: Deps, actor: Actor, change: (current: T) => Result<T, E>): Promise<Result<T, E>> =>
      retryOnConflict(key, async () => {
        const current = await load(deps);
        const changed = change(current.data);
        if (!changed.ok) return changed;
        const isSaved = await commit(deps, actor, current, changed.value);
        return isSaved ? changed : undefined;
      }),
  };
}
