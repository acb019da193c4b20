import type { EntityPage, Store, StoreRef } from '../ports';
import { KeyNotReadError, TransientError } from '../shared/errors';

type Rows = ReadonlyMap<string, unknown>;
/** Resolves to undefined if the rows weren't read after all, so that each reader has to ask by itself. */
type SharedRows = Promise<Rows | undefined>;
type Batch = { readonly parts: (readonly StoreRef[])[]; readonly rows: SharedRows };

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

/** The result of a batch is keyed without the entity, and a person's rows in several entities have the same key. */
const canShare = (some: readonly StoreRef[], others: readonly StoreRef[]): boolean =>
  !some.some((one) => others.some(({ key, entity }) => key === one.key && entity !== one.entity));

/** Sends the reads by key of one moment as one batch. Create it anew for each invocation. */
export function shareReads(store: Store): { readonly store: Store; readonly reads: Reads } {
  const unsent = new Set<Batch>();
  const kept = new Map<string, SharedRows>();
  const keptPages = new Map<string, Promise<EntityPage>>();
  let expected: readonly StoreRef[] = [];
  let isView = false;

  function openBatch(): Batch {
    // The next tick comes after all promises that can go on, however many steps each takes to reach its read.
    const rows = new Promise((resolve) => process.nextTick(resolve)).then(() => send(batch));
    const batch: Batch = { parts: [], rows };
    unsent.add(batch);
    return batch;
  }

  async function send(batch: Batch): SharedRows {
    unsent.delete(batch);
    if (batch.parts.length === 1) return undefined;
    return store.getMany(batch.parts.flat()).catch((error: unknown) => {
      // An outage or a rate limit would hit each reader too. Any other failure may be due to another reader's key.
      if (error instanceof TransientError && !(error instanceof KeyNotReadError)) throw error;
      return undefined;
    });
  }

  function join(refs: readonly StoreRef[]): SharedRows {
    const batch = [...unsent].find(({ parts }) => parts.every((part) => canShare(part, refs))) ?? openBatch();
    batch.parts.push(refs);
    return batch.rows;
  }

  function keep(refs: readonly StoreRef[], rows: SharedRows): void {
    const ifRead = rows.catch(() => undefined);
    for (const ref of refs) kept.set(idOf(ref), ifRead);
  }

  function readNow(refs: readonly StoreRef[], alone: Store['getMany']): Promise<Rows> {
    const rows = join(refs).then((shared) => shared ?? alone(refs));
    if (isView) keep(refs, rows);
    const ahead = expected.filter((ref) => !kept.has(idOf(ref)) && !refs.some((each) => idOf(each) === idOf(ref)));
    expected = [];
    if (ahead.length > 0) keep(ahead, join(ahead));
    return rows;
  }

  async function read(refs: readonly StoreRef[], alone: Store['getMany']): Promise<Rows> {
    const known = refs.map((ref) => kept.get(idOf(ref)));
    if (!isView) forget(refs);
    const missing = refs.filter((_, index) => known[index] === undefined);
    const fresh = missing.length === 0 ? undefined : readNow(missing, alone);
    const entries = await Promise.all(
      refs.map(async (ref, index) => {
        const rows = (await (known[index] ?? fresh)) ?? (await readNow([ref], alone));
        return [ref.key, rows.get(ref.key)] as const;
      }),
    );
    return new Map(entries.filter(([, value]) => value !== undefined));
  }

  function forget(refs: readonly StoreRef[]): void {
    for (const ref of refs) kept.delete(idOf(ref));
  }

  function endView(): void {
    isView = false;
    kept.clear();
    keptPages.clear();
  }

  /** Forgets the rows even if the write fails or loses a race, because a retry must see what is stored. */
  function writing<T>(refs: readonly StoreRef[], write: Promise<T>): Promise<T> {
    if (isView && refs.some(({ entity }) => entity !== undefined)) endView();
    return write.finally(() => forget(refs));
  }

  const shared: Store = {
    ...store,
    getMany: (refs) => read(refs, store.getMany),
    async getEntity(entity, key) {
      const alone = async () => new Map([[key, await store.getEntity(entity, key)]]);
      return (await read([{ entity, key }], alone)).get(key);
    },
    query(asked) {
      if (!isView) return store.query(asked);
      const id = JSON.stringify(asked);
      const page = keptPages.get(id)?.catch(() => store.query(asked)) ?? store.query(asked);
      keptPages.set(id, page);
      return page;
    },
    setMany: (entries, ttlSeconds) => writing(entries, store.setMany(entries, ttlSeconds)),
    deletePlain: (keys) =>
      writing(
        keys.map((key) => ({ key })),
        store.deletePlain(keys),
      ),
    createEntity: (entity, key, value) => writing([{ entity, key }], store.createEntity(entity, key, value)),
    deleteEntity: (entity, key) => writing([{ entity, key }], store.deleteEntity(entity, key)),
    deleteVersion: (entity, key, version) => writing([{ entity, key }], store.deleteVersion(entity, key, version)),
    commit: (writes) => writing(writes, store.commit(writes)),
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
