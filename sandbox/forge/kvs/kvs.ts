import type { DatabaseSync } from 'node:sqlite';
import type { SandboxClock } from '../../clock';
import type { Faults } from '../../faults';
import { NotEmulatedError } from '../../twin';
import { batchOperations } from './batch';
import { injectFault, rateCode } from './faults';
import { createKeySpaces, entityOf, type KeySpaces, SECRETS, spaceOf } from './key-spaces';
import type { KvsCall, KvsOperation, Operations, Success } from './operation';
import { queryOperations } from './query';
import { createRates, FORGE_RATES, type RateLimits, unitsOf } from './rates';
import { Refusal } from './refusal';
import { openRows } from './rows';
import { type EntitySchema, parseManifestEntities } from './schema';
import { singleOperations } from './single';
import { transactionOperations } from './transaction';
import { jsonBytes } from './values';
import { createWriter } from './write';

export type KvsUsage = { reads: number; writes: number; readBytes: number; writeBytes: number };
/** `text`: the body's JSON, or undefined for an empty body. `units`: what the call took of the minute's limit. */
export type KvsAnswer = { status: number; text?: string | undefined; usage: KvsUsage; units: number };
type Outcome = Omit<KvsAnswer, 'units'>;

export type Kvs = {
  /** `path`: for example `/api/v1/entity/set`. `body`: the parsed JSON from the SDK. */
  handle(installationId: string, path: string, body: unknown): Promise<KvsAnswer>;
  /** Like `handle`, but accepts rows that lack an indexed attribute, like those that predate their index. */
  seed: Kvs['handle'];
  /** All stored values of an installation. Secrets are listed without their values. */
  dump(installationId: string): { key: string; entity?: string; value: unknown }[];
  /** All stored values of one entity, ordered by key. */
  dumpEntity(installationId: string, entity: string): { key: string; value: unknown }[];
  clear(): void;
};

type Deps = {
  database: DatabaseSync;
  clock: SandboxClock;
  faults: Faults;
  /** A random number in [0, 1) that determines how long an expired key lingers before it is removed. */
  random: () => number;
  entities: EntitySchema[];
  /** How long a write stays invisible to queries, in sandbox time. */
  indexLagMs?: number | (() => number);
  rates?: RateLimits;
};

const PREFIX = '/api/v1/';
const EMPTY_READ_BYTES = 1024;

/** Parses the manifest's `app.storage`. */
export function parseEntities(storage: unknown): EntitySchema[] {
  return parseManifestEntities(storage);
}

export function createKvs({
  database,
  clock,
  faults,
  random,
  entities,
  indexLagMs = 0,
  rates = FORGE_RATES,
}: Deps): Kvs {
  const rows = openRows(database);
  const strict = createKeySpaces(entities);
  const writer = createWriter({
    rows,
    random,
    indexLagMs: typeof indexLagMs === 'number' ? () => indexLagMs : indexLagMs,
  });
  const limiter = createRates(rates);
  rows.atomically(() => {
    for (const { space, schema, entries } of strict.entities())
      rows.reindex(space, JSON.stringify(schema.indexes), entries);
  });

  function perform(call: KvsCall, operation: KvsOperation, body: unknown): Outcome {
    rows.purge(call.now);
    const run = () => operation.run(call, body);
    try {
      const success = operation.kind === 'write' ? rows.atomically(run) : run();
      return { status: success.status, text: success.text, usage: usageOf(operation, success, call.bytes) };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return refuse(operation, error);
    }
  }

  /** Every call that the rate limit admits is charged, even if its key is missing or its condition fails. */
  function answer(call: KvsCall, name: string, operation: KvsOperation, body: unknown): KvsAnswer {
    const isWrite = operation.kind === 'write';
    try {
      const injected = injectFault(faults, name, body);
      if (injected !== undefined) return { ...injected, usage: refusedUsage(operation), units: 0 };
      limiter.admit(call, operation.kind, isWrite ? unitsOf(call.bytes) : 1, rateCode(name));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return { ...refuse(operation, error), units: 0 };
    }
    const outcome = perform(call, operation, body);
    const units = unitsOf(isWrite ? call.bytes : outcome.usage.readBytes);
    limiter.charge(call, operation.kind, units);
    return { ...outcome, units };
  }

  function handlerFor(keySpaces: KeySpaces): Kvs['handle'] {
    const operations: Operations = {
      ...singleOperations({ keySpaces, writer }),
      ...queryOperations({ rows, keySpaces }),
      ...transactionOperations({ keySpaces, writer }),
      ...batchOperations({ keySpaces, writer }),
    };
    return async (installationId, path, body) => {
      const name = path.startsWith(PREFIX) ? path.slice(PREFIX.length) : '';
      const operation = Object.hasOwn(operations, name) ? operations[name] : undefined;
      if (operation === undefined) throw new NotEmulatedError(`the key-value store at ${path}`);
      return answer({ installation: installationId, now: clock.now(), bytes: jsonBytes(body) }, name, operation, body);
    };
  }

  return {
    handle: handlerFor(strict),
    seed: handlerFor(createKeySpaces(entities, { allowsSparseRows: true })),

    dump: (installationId) =>
      rows.dump(installationId, clock.now()).map(({ space, key, value }) => {
        const entity = entityOf(space);
        return { key, ...(entity !== undefined && { entity }), value: space === SECRETS ? '(secret)' : value };
      }),

    dumpEntity: (installationId, entity) => rows.dumpSpace(installationId, spaceOf(entity), clock.now()),

    clear() {
      rows.clear();
      limiter.clear();
    },
  };
}

function usageOf({ kind }: KvsOperation, { text = '', empty = false }: Success, requestBytes: number): KvsUsage {
  if (kind === 'write') return { reads: 0, writes: 1, readBytes: 0, writeBytes: requestBytes };
  return { reads: 1, writes: 0, readBytes: empty ? EMPTY_READ_BYTES : Buffer.byteLength(text), writeBytes: 0 };
}

function refusedUsage({ kind }: KvsOperation): KvsUsage {
  return { reads: kind === 'read' ? 1 : 0, writes: kind === 'write' ? 1 : 0, readBytes: 0, writeBytes: 0 };
}

function refuse(operation: KvsOperation, { status, code, message }: Refusal): Outcome {
  const usage = refusedUsage(operation);
  if (code === 'KEY_NOT_FOUND') usage.readBytes = EMPTY_READ_BYTES;
  return { status, text: JSON.stringify({ code, message }), usage };
}
