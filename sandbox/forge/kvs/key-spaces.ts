import { isObject } from '../../json';
import { badRequest, Refusal, unprocessable } from './refusal';
import type { Entry } from './rows';
import { type EntitySchema, KEY_INDEX } from './schema';
import {
  checkEntityValue,
  checkIndexedAttributes,
  checkKey,
  checkValue,
  jsonBytes,
  MAX_SECRET_BYTES,
  MAX_VALUE_BYTES,
} from './values';

const MAX_SPAN_BYTES = 900;
const MAX_PARTITION_BYTES = 1700;
const ENTITY_NAME = /^(?![.-])(?!.*\.{2})[a-z0-9:_.-]*(?<![.])$/;
const ENTITY_PREFIX = 'entity:';

export const NO_PARTITION = '[]';
export const SECRETS = 'secret';

/** A key space with its rules for values and index entries. */
export type KeySpace = {
  space: string;
  schema?: EntitySchema;
  /** `text` is the value's JSON. */
  check(key: string, value: unknown, text: string): void;
  entries(key: string, value: unknown): Entry[];
};

const plain: KeySpace = {
  space: 'plain',
  check: (key, value, text) => checkKeyAndValue(key, value, text, MAX_VALUE_BYTES),
  entries: (key) => [keyEntry(key)],
};

const secret: KeySpace = {
  space: SECRETS,
  check: (key, value, text) => checkKeyAndValue(key, value, text, MAX_SECRET_BYTES),
  entries: () => [],
};

export type KeySpaces = ReturnType<typeof createKeySpaces>;

export function createKeySpaces(schemas: readonly EntitySchema[], { allowsSparseRows = false } = {}) {
  const entities = new Map(schemas.map((schema) => [schema.name, entitySpace(schema, allowsSparseRows)]));

  function entity(name: string): KeySpace & { schema: EntitySchema } {
    checkEntityName(name);
    const keySpace = entities.get(name);
    if (keySpace === undefined) throw new Refusal(404, 'SCHEMA_NOT_FOUND', 'The schema provided does not exist');
    return keySpace;
  }

  return {
    plain,
    secret,
    entity,
    /** The entity's key space, or the plain one if the request names no entity. */
    named: (entityName: string | undefined): KeySpace => (entityName === undefined ? plain : entity(entityName)),
    entities: () => [...entities.values()],
  };
}

export const spaceOf = (entity: string): string => `${ENTITY_PREFIX}${entity}`;

export const entityOf = (space: string): string | undefined =>
  space.startsWith(ENTITY_PREFIX) ? space.slice(ENTITY_PREFIX.length) : undefined;

/** A partition's values as one string, in their declared order. */
export const partitionText = (values: readonly unknown[]) => JSON.stringify(values);

/** Stores booleans as strings, because SQLite has no boolean type. "false" still sorts before "true". */
export const toSpan = (value: unknown) => (typeof value === 'number' ? value : String(value));

const keyEntry = (key: string): Entry => ({ index: KEY_INDEX, partition: NO_PARTITION, span: key });

function checkKeyAndValue(key: string, value: unknown, text: string, maxBytes: number) {
  checkKey(key);
  checkValue(value, maxBytes, text);
}

function entitySpace(schema: EntitySchema, allowsSparseRows: boolean): KeySpace & { schema: EntitySchema } {
  return {
    space: `${ENTITY_PREFIX}${schema.name}`,
    schema,
    check(key, value, text) {
      checkKeyAndValue(key, value, text, MAX_VALUE_BYTES);
      const attributes = checkEntityValue(schema, value);
      checkIndexSizes(schema, attributes);
      if (!allowsSparseRows) checkIndexedAttributes(schema, attributes);
    },
    entries: (key, value) => [keyEntry(key), ...customEntries(schema, isObject(value) ? value : {})],
  };
}

function customEntries({ indexes }: EntitySchema, value: Record<string, unknown>): Entry[] {
  return indexes
    .filter(({ partition, range }) => [...partition, range].every((attribute) => value[attribute] !== undefined))
    .map(({ name, partition, range }) => ({
      index: name,
      partition: partitionText(partition.map((attribute) => value[attribute])),
      span: toSpan(value[range]),
    }));
}

function checkIndexSizes({ indexes }: EntitySchema, value: Record<string, unknown>) {
  for (const { name, partition, range } of indexes) {
    if (textBytes([value[range]]) > MAX_SPAN_BYTES) throw tooLarge(name, 'range', MAX_SPAN_BYTES);
    if (textBytes(partition.map((attribute) => value[attribute])) > MAX_PARTITION_BYTES) {
      throw tooLarge(name, 'partition', MAX_PARTITION_BYTES);
    }
  }
}

const textBytes = (values: readonly unknown[]) =>
  values.reduce(
    (sum: number, value) => sum + (typeof value === 'string' ? Buffer.byteLength(value) : jsonBytes(value)),
    0,
  );

const tooLarge = (index: string, part: string, max: number) =>
  unprocessable(`the ${part} of index ${index} exceeds ${max} bytes`);

function checkEntityName(name: string) {
  if (name.length < 3) {
    throw badRequest('ENTITY_TYPE_TOO_SHORT', 'The provided key needs to be more than 3 characters.');
  }
  if (name.length > 60) {
    throw badRequest('ENTITY_TYPE_TOO_LARGE', 'The provided key has exceeded the maximum 60 characters.');
  }
  if (!ENTITY_NAME.test(name)) {
    throw badRequest('INVALID_ENTITY_TYPE', `The provided key does not match the regex: ${ENTITY_NAME}`);
  }
}
