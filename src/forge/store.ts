import { Filter, FilterConditions, ForgeKvsAPIError, kvs, Sort, WhereConditions } from '@forge/kvs';
import {
  ENTITY_TTL_SECONDS,
  type EntityName,
  type EntityPage,
  type EntityQuery,
  type EntityValue,
  type EntityWrite,
  type Store,
  type StoreRef,
  type Wait,
} from '../base/ports';
import { withIndexDefaults } from '../base/runtime/document';
import {
  KeyNotReadError,
  PermanentError,
  StaleCursorError,
  TransientError,
  UnavailableError,
} from '../base/shared/errors';
import { inChunks, inParallel } from '../base/shared/parallel';
import type { InTime } from './timeout';

/** https://developer.atlassian.com/platform/forge/runtime-reference/storage-api-batch/ */
const BATCH_SIZE = 25;
const SECONDS = 'SECONDS';
/** The store has per-second and per-minute rate limits, and does not say when to retry. */
const RETRY_AFTER_MS = 5_000;
/** These delays are short, because usually only the per-second limit has been exceeded. */
const RETRY_DELAYS_MS = [200, 600];

/** Runs a store call and converts its errors to Baton's error types. */
type Guard = <T>(call: () => Promise<T>) => Promise<T>;

type Deps = {
  readonly wait: Wait;
  readonly inTime: InTime;
  /** Runs when a call has been refused for the store's rate, and its retries have been too. */
  readonly onRateLimit?: () => Promise<void>;
};

export function createForgeStore(deps: Deps): Store {
  const guarded = createGuard(deps);
  return {
    getEntity: (entity, key) => guarded(() => kvs.entity(entity).get(key)),
    getSecret: (key) => guarded(() => kvs.getSecret(key)),
    setSecret: async (key, value) => {
      await guarded(() => kvs.setSecret(key, value));
    },
    getMany: (refs) => getMany(guarded, refs),
    listPlain: (prefix, cursor) => listPlain(guarded, prefix, cursor),
    deletePlain: (keys) => deletePlain(guarded, keys),
    setMany: (entries, ttlSeconds) => setMany(guarded, entries, ttlSeconds),

    async createEntity(entity, key, value) {
      const row = withIndexDefaults(entity, value);
      try {
        await guarded(() => kvs.entity(entity).set(key, row, { keyPolicy: 'FAIL_IF_EXISTS', ...expiryOf(entity) }));
        return 'created';
      } catch (error) {
        // Check the status rather than the error code, because only the status is documented.
        if (statusOf(error) === 409) return 'exists';
        throw error;
      }
    },

    deleteEntity: (entity, key) => guarded(() => kvs.entity(entity).delete(key)),
    async deleteVersion(entity, key, version) {
      const transaction = kvs.transact().delete(key, { entityName: entity, conditions: hasVersion(version) });
      return (await execute(guarded, transaction)) === 'committed';
    },
    commit: (writes) => commit(guarded, writes),
    query: (asked) => query(guarded, asked),
  };
}

function expiryOf(entity: EntityName): { ttl: { value: number; unit: typeof SECONDS } } | undefined {
  const { [entity]: value }: Partial<Record<EntityName, number>> = ENTITY_TTL_SECONDS;
  return value === undefined ? undefined : { ttl: { value, unit: SECONDS } };
}

/** Forge refuses a batch that names a key twice, so only the last item with each key stays. */
function toBatches<T extends StoreRef>(items: readonly T[]): readonly (readonly T[])[] {
  const byKey = new Map(items.map((item) => [`${item.entity} ${item.key}`, item]));
  return inChunks(BATCH_SIZE, [...byKey.values()]);
}

async function getMany(guarded: Guard, refs: readonly StoreRef[]): Promise<ReadonlyMap<string, unknown>> {
  const pages = await inParallel(toBatches(refs), (chunk) =>
    guarded(() =>
      kvs.batchGet(chunk.map(({ key, entity }) => (entity === undefined ? { key } : { key, entityName: entity }))),
    ),
  );
  const failed = pages.flatMap(({ failedKeys }) => failedKeys).find(({ error }) => error.code !== 'KEY_NOT_FOUND');
  if (failed !== undefined) throw new KeyNotReadError(`batch get: ${failed.error.code}`);
  return new Map(pages.flatMap(({ successfulKeys }) => successfulKeys.map(({ key, value }) => [key, value] as const)));
}

async function setMany(
  guarded: Guard,
  entries: readonly { key: string; value: unknown }[],
  ttlSeconds: number,
): Promise<void> {
  const options = { ttl: { value: ttlSeconds, unit: SECONDS } } as const;
  await inParallel(toBatches(entries), async (chunk) => {
    const { failedKeys } = await guarded(() => kvs.batchSet(chunk.map(({ key, value }) => ({ key, value, options }))));
    const [failed] = failedKeys;
    if (failed !== undefined) throw new UnavailableError('store', `batch set: ${failed.error.code}`);
  });
}

async function deletePlain(guarded: Guard, keys: readonly string[]): Promise<void> {
  await inParallel(keys, (key) => guarded(() => kvs.delete(key)));
}

async function commit(guarded: Guard, writes: readonly EntityWrite[]): Promise<'committed' | 'conflict'> {
  const transaction = kvs.transact();
  for (const { entity, key, value, ifVersion } of writes) {
    const conditions = ifVersion === undefined ? undefined : hasVersion(ifVersion);
    transaction.set(key, withIndexDefaults(entity, value), { entityName: entity, conditions }, expiryOf(entity));
  }
  return execute(guarded, transaction);
}

const hasVersion = (version: number) => new Filter<EntityValue>().and('version', FilterConditions.equalTo(version));

async function execute(guarded: Guard, transaction: { execute(): Promise<void> }): Promise<'committed' | 'conflict'> {
  try {
    await guarded(() => transaction.execute());
    return 'committed';
  } catch (error) {
    // A conflict with a competing transaction has its own error code.
    if (statusOf(error) === 409 || codeOf(error) === 'CONDITIONAL_CHECK_FAILED') return 'conflict';
    throw error;
  }
}

async function query(guarded: Guard, asked: EntityQuery): Promise<EntityPage> {
  const { entity, index, partition, range, after, prefix, descending, limit, cursor } = asked;
  const builder = kvs
    .entity(entity)
    .query()
    .index(index, partition === undefined ? undefined : { partition: [...partition] });
  if (range !== undefined) builder.where(WhereConditions.between(range.from, range.to));
  if (after !== undefined) builder.where(WhereConditions.greaterThan(after));
  if (prefix !== undefined) builder.where(WhereConditions.beginsWith(prefix));
  if (cursor !== undefined) builder.cursor(cursor);
  const page = await guarded(() =>
    builder
      .sort(descending ? Sort.DESC : Sort.ASC)
      .limit(limit)
      .getMany(),
  ).catch((error: unknown) => {
    // Forge has no error code of its own for a bad cursor.
    throw cursor !== undefined && [400, 422].includes(statusOf(error) ?? 0) ? new StaleCursorError() : error;
  });
  return {
    rows: page.results.map(({ key, value }) => ({ key, value })),
    cursor: page.nextCursor,
  };
}

async function listPlain(guarded: Guard, prefix: string, cursor: string | undefined): Promise<EntityPage> {
  const builder = kvs.query().where('key', WhereConditions.beginsWith(prefix)).limit(100);
  if (cursor !== undefined) builder.cursor(cursor);
  const { results, nextCursor } = await guarded(() => builder.getMany());
  return { rows: results, cursor: nextCursor };
}

/** A rate-limited call has no effect, so any call can be retried. */
const createGuard =
  ({ wait, inTime, onRateLimit }: Deps): Guard =>
  async (call) => {
    for (const waitMs of RETRY_DELAYS_MS) {
      try {
        return await inTime(call());
      } catch (error) {
        if (statusOf(error) !== 429) throw toFault(error);
      }
      await wait(waitMs);
    }
    return lastAttempt(() => inTime(call()), onRateLimit);
  };

async function lastAttempt<T>(call: () => Promise<T>, onRateLimit?: () => Promise<void>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (statusOf(error) === 429) await onRateLimit?.();
    throw toFault(error);
  }
}

/** 429 and 5xx are transient. Any other error is a bug in Baton. */
function toFault(error: unknown): Error {
  const status = statusOf(error);
  const code = `store: ${codeOf(error) ?? 'unreachable'}`;
  if (status === 429) return new TransientError(code, { cause: error, retryAfterMs: RETRY_AFTER_MS });
  if (status === undefined || status >= 500) return new UnavailableError('store', code, { cause: error });
  return new PermanentError(code, { cause: error });
}

function apiError(error: unknown): ForgeKvsAPIError | undefined {
  if (error instanceof ForgeKvsAPIError) return error;
  return error instanceof Error && error.cause instanceof ForgeKvsAPIError ? error.cause : undefined;
}

const statusOf = (error: unknown) => apiError(error)?.responseDetails.status;
const codeOf = (error: unknown) => apiError(error)?.code;
