import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { type EntitySchema, parseManifestEntities } from '../../sandbox/forge/kvs/schema';
import {
  checkEntityValue,
  checkIndexedAttributes,
  checkKey,
  checkValue,
  MAX_VALUE_BYTES,
} from '../../sandbox/forge/kvs/values';
import type { Clock, EntityName, EntityQuery, EntityValue, EntityWrite, Store, StoreRef } from '../../src/base/ports';
import { withIndexDefaults } from '../../src/base/runtime/document';
import { PermanentError } from '../../src/base/shared/errors';

export type StoreCall = { readonly operation: keyof Store; readonly keys: readonly string[] };

/**
 * Wraps every store call. An interceptor can skip `effect` so that nothing is stored, throw afterward so that the
 * response is lost, or wait first so that other calls run in between.
 */
export type StoreInterceptor = <T>(call: StoreCall, effect: () => T) => Promise<T>;

export type MemoryStore = Store & {
  /** Returns a store with the same contents but a different interceptor. */
  through(around: StoreInterceptor): Store;
  /** Stores a row exactly as given, as another version of Baton may have left it. */
  seed(entity: EntityName, key: string, value: unknown): void;
  /** The current rows of one entity. */
  all(entity: EntityName): ReadonlyMap<string, unknown>;
};

type Version = { readonly seenFrom: number; readonly json: string };
type VersionsByKey = Map<string, readonly Version[]>;
type Position = { readonly span: string | number; readonly key: string };

const COMMIT_LIMIT = 25;
const manifest: unknown = parse(readFileSync(join(import.meta.dirname, '..', '..', 'manifest.yml'), 'utf8'));
const schemas = new Map(storageOf(manifest).map((schema) => [schema.name, schema]));

/**
 * An in-memory store that behaves like Forge's: it copies values and rejects invalid ones, and its queries lag behind
 * writes.
 */
export function createMemoryStore({ clock, lagMs = 0 }: { clock: Clock; lagMs?: number }): MemoryStore {
  const shelves = new Map<string, VersionsByKey>();
  const shelfOf = (name: string) => shelves.get(name) ?? new Map<string, readonly Version[]>();

  function put(shelf: string, key: string, value: unknown) {
    const rows = shelfOf(shelf);
    const version = { seenFrom: clock.now() + lagMs, json: JSON.stringify(value) };
    rows.set(key, [...(rows.get(key) ?? []), version]);
    shelves.set(shelf, rows);
  }

  const present = (shelf: string, key: string) => toCopy(shelfOf(shelf).get(key)?.at(-1));

  function getMany(refs: readonly StoreRef[]): ReadonlyMap<string, unknown> {
    for (const { key } of refs) runValidation(() => checkKey(key));
    const found = refs.map(({ key, entity }) => [key, present(entity ?? 'plain', key)] as const);
    return new Map(found.filter(([, value]) => value !== undefined));
  }

  function createEntity(entity: EntityName, key: string, value: EntityValue): 'created' | 'exists' {
    validateEntity(entity, key, withIndexDefaults(entity, value));
    if (present(entity, key) !== undefined) return 'exists';
    put(entity, key, withIndexDefaults(entity, value));
    return 'created';
  }

  function commit(writes: readonly EntityWrite[]): 'committed' | 'conflict' {
    if (writes.length > COMMIT_LIMIT) throw new PermanentError('store: UNPROCESSABLE_ENTITY');
    if (new Set(writes.map(({ key }) => key)).size < writes.length) {
      throw new PermanentError('store: KEY_DUPLICATION_ERROR');
    }
    for (const { entity, key, value } of writes) validateEntity(entity, key, withIndexDefaults(entity, value));
    if (!writes.every((write) => holds(write, present(write.entity, write.key)))) return 'conflict';

    for (const { entity, key, value } of writes) put(entity, key, withIndexDefaults(entity, value));
    return 'committed';
  }

  function query(asked: EntityQuery) {
    const { entity, index, partition = [], range, after = '', prefix = '', descending = false, limit, cursor } = asked;
    const { partition: names, range: rangeName } =
      index === 'by-key' ? { partition: [], range: undefined } : indexOf(entity, index);
    const from = cursor === undefined ? undefined : toPosition(cursor);
    const direction = descending ? -1 : 1;
    const seen = [...shelfOf(entity)].flatMap(([key, versions]) => {
      const value = toRecord(toCopy(versions.findLast(({ seenFrom }) => seenFrom <= clock.now())));
      if (value === undefined || key <= after || !key.startsWith(prefix)) return [];
      const span = rangeName === undefined ? key : value[rangeName];
      const partOfIt = names.every((name, n) => value[name] === partition[n]);
      return partOfIt && isSpan(span) && isWithin(span, range) ? [{ key, value, span }] : [];
    });
    const ordered = seen.sort((a, b) => direction * compare(a, b));
    const rest = from === undefined ? ordered : ordered.filter((row) => direction * compare(row, from) > 0);
    const rows = rest.slice(0, limit).map(({ key, value }) => ({ key, value }));
    const last = rest.length > limit ? rest[limit - 1] : undefined;
    return { rows, ...(last === undefined ? {} : { cursor: JSON.stringify([last.span, last.key]) }) };
  }

  function through(around: StoreInterceptor): Store {
    return {
      getEntity: (entity, key) => around({ operation: 'getEntity', keys: [key] }, () => present(entity, key)),
      getMany: (refs) => around({ operation: 'getMany', keys: refs.map(({ key }) => key) }, () => getMany(refs)),
      setMany: (entries) =>
        around({ operation: 'setMany', keys: entries.map(({ key }) => key) }, () => {
          for (const { key, value } of entries) {
            runValidation(() => checkKey(key));
            put('plain', key, value);
          }
        }),
      listPlain: (prefix) =>
        around({ operation: 'listPlain', keys: [prefix] }, () => {
          const keys = [...shelfOf('plain').keys()].filter((key) => key.startsWith(prefix));
          return { rows: keys.map((key) => ({ key, value: present('plain', key) })) };
        }),
      deletePlain: (keys) =>
        around({ operation: 'deletePlain', keys }, () => {
          for (const key of keys) shelfOf('plain').delete(key);
        }),
      getSecret: (key) => around({ operation: 'getSecret', keys: [key] }, () => present('secret', key)),
      setSecret: (key, value) => around({ operation: 'setSecret', keys: [key] }, () => put('secret', key, value)),
      createEntity: (entity, key, value) =>
        around({ operation: 'createEntity', keys: [key] }, () => createEntity(entity, key, value)),
      deleteEntity: (entity, key) =>
        around({ operation: 'deleteEntity', keys: [key] }, () => void shelfOf(entity).delete(key)),
      deleteVersion: (entity, key, version) =>
        around(
          { operation: 'deleteVersion', keys: [key] },
          () => toRecord(present(entity, key))?.version === version && shelfOf(entity).delete(key),
        ),
      commit: (writes) => around({ operation: 'commit', keys: writes.map(({ key }) => key) }, () => commit(writes)),
      query: (asked) => around({ operation: 'query', keys: [asked.index] }, () => query(asked)),
    };
  }

  const all = (entity: EntityName) =>
    new Map([...shelfOf(entity)].map(([key, versions]) => [key, toCopy(versions.at(-1))]));

  return { ...through(async (_call, effect) => effect()), through, all, seed: put };
}

function storageOf(document: unknown): EntitySchema[] {
  return parseManifestEntities(toRecord(toRecord(toRecord(document)?.app))?.storage);
}

const toCopy = (version: Version | undefined): unknown =>
  version === undefined ? undefined : JSON.parse(version.json);

function toRecord(value: unknown): Readonly<Record<string, unknown>> | undefined {
  return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : undefined;
}

const validateEntity = (entity: EntityName, key: string, value: unknown) =>
  runValidation(() => {
    checkKey(key);
    checkValue(value, MAX_VALUE_BYTES);
    const schema = schemaOf(entity);
    checkIndexedAttributes(schema, checkEntityValue(schema, JSON.parse(JSON.stringify(value))));
  });

/** Runs one of Forge's validations, and turns its failure into a `PermanentError`. */
function runValidation(check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new PermanentError(`store: ${error.code}`, { cause: error });
  }
}

const holds = ({ ifVersion }: EntityWrite, value: unknown) =>
  ifVersion === undefined || toRecord(value)?.version === ifVersion;

function schemaOf(entity: EntityName): EntitySchema {
  const schema = schemas.get(entity);
  if (schema === undefined) throw new PermanentError('store: INVALID_ENTITY_NAME');
  return schema;
}

/** Some value for each attribute that the entity's indexes need. */
export function indexedAttributesOf(entity: EntityName): Record<string, string | number> {
  const { indexes, attributes } = schemaOf(entity);
  const names = indexes.flatMap(({ partition, range }) => [...partition, range]);
  return Object.fromEntries(names.map((name) => [name, attributes[name] === 'string' ? 'any' : 0]));
}

function indexOf(entity: EntityName, name: string) {
  const index = schemaOf(entity).indexes.find((each) => each.name === name);
  if (index === undefined) throw new PermanentError('store: INVALID_ENTITY_INDEX');
  return index;
}

const isSpan = (value: unknown): value is string | number => typeof value === 'string' || typeof value === 'number';

const isWithin = (span: string | number, range: EntityQuery['range']) =>
  range === undefined || (typeof span === typeof range.from && span >= range.from && span <= range.to);

function compare(a: Position, b: Position): number {
  if (typeof a.span === 'number' && typeof b.span === 'number' && a.span !== b.span) return a.span - b.span;
  return Buffer.compare(Buffer.from(`${a.span}\n${a.key}`), Buffer.from(`${b.span}\n${b.key}`));
}

function toPosition(cursor: string): Position {
  const [span, key]: unknown[] = JSON.parse(cursor);
  return { span: isSpan(span) ? span : 0, key: String(key) };
}
