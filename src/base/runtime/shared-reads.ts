import type { EntityPage, Store, StoreRef } from '../ports';
import { KeyNotReadError, TransientError } from '../shared/errors';

/**
 * Wraps the store so that an invocation makes fewer calls to it, in three ways:
 * - Batching: reads by key that are made in the same tick go out as one call.
 * - Prefetching: rows named with `expect` join the next read, and are cached until their first use.
 * - Views: after `beginView`, all rows and query results stay cached.
 *
 * A write always removes its rows from the cache.
 */

type Rows = ReadonlyMap<string, unknown>;
/** Resolves to undefined if the rows weren't read after all, so that each reader has to ask by itself. */
type SharedRows = Promise<Rows | undefined>;
/** `requests` has one list of rows for each reader, or for a prefetch. */
type Batch = { readonly requests: (readonly StoreRef[])[]; readonly rows: SharedRows };

/** Lets a module say what its invocation will read. */
export type Reads = {
  /**
   * Adds rows to the next read by key, and keeps each for one later reader. Name only rows that will be needed, and
   * that may be that old: never a record that a command decides on.
   */
  expect(refs: readonly StoreRef[]): void;
  /** From here on, the invocation only shows something, so it reads no row and runs no query twice. */
  beginView(): void;
  /** Forgets all that was read. Call it before a view decides anything. Any write to an entity ends a view too. */
  endView(): void;
};

const idOf = ({ entity, key }: StoreRef): string => `${entity} ${key}`;

/**
 * Two requests can share a batch unless they name the same key in different entities, as a person's rows do. A batch's
 * result is keyed without the entity, so one row would hide the other.
 */
const canShare = (refs: readonly StoreRef[], otherRefs: readonly StoreRef[]): boolean =>
  !refs.some((ref) => otherRefs.some(({ key, entity }) => key === ref.key && entity !== ref.entity));

/** Call this anew for each invocation. */
export function shareReads(store: Store): { readonly store: Store; readonly reads: Reads } {
  const openBatches = new Set<Batch>();
  /** For each row's ID, the result of the read that includes it, which may still be under way. */
  const cachedRows = new Map<string, SharedRows>();
  const cachedPages = new Map<string, Promise<EntityPage>>();
  let expected: readonly StoreRef[] = [];
  let isView = false;

  function openBatch(): Batch {
    // `nextTick` fires once the microtask queue is empty, so a reader that is a few `await`s behind still joins.
    const rows = new Promise((resolve) => process.nextTick(resolve)).then(() => send(batch));
    const batch: Batch = { requests: [], rows };
    openBatches.add(batch);
    return batch;
  }

  async function send(batch: Batch): SharedRows {
    openBatches.delete(batch);
    // With nothing to share, the only reader makes its own call.
    if (batch.requests.length === 1) return undefined;
    return store.getMany(batch.requests.flat()).catch((error: unknown) => {
      // An outage or a rate limit would hit each reader too. Any other failure may be due to another reader's key.
      if (error instanceof TransientError && !(error instanceof KeyNotReadError)) throw error;
      return undefined;
    });
  }

  function joinBatch(refs: readonly StoreRef[]): SharedRows {
    const batch =
      [...openBatches].find(({ requests }) => requests.every((request) => canShare(request, refs))) ?? openBatch();
    batch.requests.push(refs);
    return batch.rows;
  }

  function cache(refs: readonly StoreRef[], rows: SharedRows): void {
    const rowsUnlessFailed = rows.catch(() => undefined);
    for (const ref of refs) cachedRows.set(idOf(ref), rowsUnlessFailed);
  }

  /** `readAlone` is the reader's own call to the store, for when the batch isn't sent or fails for one key. */
  function readFromStore(refs: readonly StoreRef[], readAlone: Store['getMany']): Promise<Rows> {
    const rows = joinBatch(refs).then((shared) => shared ?? readAlone(refs));
    if (isView) cache(refs, rows);
    prefetchExpected(refs);
    return rows;
  }

  function prefetchExpected(alreadyRequested: readonly StoreRef[]): void {
    const isRequested = (ref: StoreRef): boolean => alreadyRequested.some((requested) => idOf(requested) === idOf(ref));
    const refs = expected.filter((ref) => !cachedRows.has(idOf(ref)) && !isRequested(ref));
    expected = [];
    if (refs.length > 0) cache(refs, joinBatch(refs));
  }

  async function read(refs: readonly StoreRef[], readAlone: Store['getMany']): Promise<Rows> {
    const cached = refs.map((ref) => cachedRows.get(idOf(ref)));
    // Outside a view, a cached row serves only one reader.
    if (!isView) forget(refs);
    const missing = refs.filter((_, index) => cached[index] === undefined);
    const fresh = missing.length === 0 ? undefined : readFromStore(missing, readAlone);
    const entries = await Promise.all(
      refs.map(async (ref, index) => {
        const sharedRows = await (cached[index] ?? fresh);
        // A cached read has no rows if it failed or was never sent.
        const rows = sharedRows ?? (await readFromStore([ref], readAlone));
        return [ref.key, rows.get(ref.key)] as const;
      }),
    );
    return new Map(entries.filter(([, value]) => value !== undefined));
  }

  function forget(refs: readonly StoreRef[]): void {
    for (const ref of refs) cachedRows.delete(idOf(ref));
  }

  function endView(): void {
    isView = false;
    cachedRows.clear();
    cachedPages.clear();
  }

  /** Forgets the rows even if the write fails or loses a race, because a retry must see what is stored. */
  function invalidateOnWrite<T>(refs: readonly StoreRef[], write: Promise<T>): Promise<T> {
    if (isView && refs.some(({ entity }) => entity !== undefined)) endView();
    return write.finally(() => forget(refs));
  }

  const shared: Store = {
    ...store,
    getMany: (refs) => read(refs, store.getMany),
    async getEntity(entity, key) {
      const readAlone = async () => new Map([[key, await store.getEntity(entity, key)]]);
      return (await read([{ entity, key }], readAlone)).get(key);
    },
    query(query) {
      if (!isView) return store.query(query);
      const id = JSON.stringify(query);
      const runQuery = (): Promise<EntityPage> => store.query(query);
      const cachedPage = cachedPages.get(id);
      const page = cachedPage === undefined ? runQuery() : cachedPage.catch(runQuery);
      cachedPages.set(id, page);
      return page;
    },
    setMany: (entries, ttlSeconds) => invalidateOnWrite(entries, store.setMany(entries, ttlSeconds)),
    deletePlain: (keys) =>
      invalidateOnWrite(
        keys.map((key) => ({ key })),
        store.deletePlain(keys),
      ),
    createEntity: (entity, key, value) => invalidateOnWrite([{ entity, key }], store.createEntity(entity, key, value)),
    deleteEntity: (entity, key) => invalidateOnWrite([{ entity, key }], store.deleteEntity(entity, key)),
    deleteVersion: (entity, key, version) =>
      invalidateOnWrite([{ entity, key }], store.deleteVersion(entity, key, version)),
    commit: (writes) => invalidateOnWrite(writes, store.commit(writes)),
  };

  const reads: Reads = {
    expect(refs) {
      if (!isView) forget(refs);
      expected = [...expected, ...refs];
    },
    beginView() {
      isView = true;
    },
    endView,
  };
  return { store: shared, reads };
}
