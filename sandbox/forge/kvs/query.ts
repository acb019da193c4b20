import { z } from 'zod';
import { NotEmulatedError } from '../../twin';
import {
  checkRange,
  conditions,
  passes,
  type RangeCondition,
  rangeCondition,
  type Test,
  toBounds,
  toTest,
} from './conditions';
import { readCursor, writeCursor } from './cursor';
import { type KeySpaces, NO_PARTITION, partitionText } from './key-spaces';
import { type KvsCall, type Operations, operation, type Success } from './operation';
import { type MetadataField, readOptions, renderRow } from './options';
import { badRequest, unprocessable } from './refusal';
import type { Rows } from './rows';
import { type EntitySchema, type IndexSchema, KEY_INDEX } from './schema';
import { attributeType, hasType } from './values';

const DEFAULT_LIMIT = 10;
const MAX_LIMIT = 100;

const plainBody = z.strictObject({
  limit: z.number().int().optional(),
  after: z.string().optional(),
  where: z.array(rangeCondition.extend({ property: z.string() })).optional(),
  options: readOptions.optional(),
});
const entityBody = z.strictObject({
  entityName: z.string(),
  indexName: z.string(),
  partition: z.array(z.unknown()).optional(),
  range: rangeCondition.optional(),
  filters: conditions.optional(),
  sort: z.enum(['ASC', 'DESC']).optional(),
  cursor: z.string().optional(),
  limit: z.number().int().optional(),
  options: readOptions.optional(),
});
type EntityBody = z.infer<typeof entityBody>;

type Page = {
  space: string;
  index: string;
  partition: string;
  range: RangeCondition | undefined;
  test?: Test | undefined;
  order: 'ASC' | 'DESC';
  limit: number;
  cursor: string | undefined;
  /** The parts of a query that must be the same for the next page. */
  query: unknown;
  metadataFields: readonly MetadataField[] | undefined;
};

export function queryOperations({ rows, keySpaces }: { rows: Rows; keySpaces: KeySpaces }): Operations {
  /** Filters apply after paging, so a page can be empty even though more follow. */
  function page(call: KvsCall, { range, test, limit, cursor, query, metadataFields, ...at }: Page): Success {
    const after = readCursor(cursor, query);
    const bounds = toBounds(range);
    const found = rows.scan({ installation: call.installation, now: call.now, ...at, bounds, after, limit: limit + 1 });
    const read = found.slice(0, limit);
    const matching = test === undefined ? read : read.filter(({ text }) => passes(text, test));
    const last = found.length > limit ? read.at(-1) : undefined;
    const data = matching.map((row) => renderRow(row, metadataFields)).join(',');
    const next = last && JSON.stringify(writeCursor({ span: last.span, key: last.key }, query));
    const text = next === undefined ? `{"data":[${data}]}` : `{"data":[${data}],"cursor":${next}}`;
    return { status: 200, text, empty: matching.length === 0 };
  }

  return {
    query: operation('read', plainBody, (call, { after, options, ...query }) =>
      page(call, {
        space: keySpaces.plain.space,
        index: KEY_INDEX,
        partition: NO_PARTITION,
        range: toPrefix(query.where ?? []),
        order: 'ASC',
        limit: plainLimit(query.limit),
        cursor: after,
        query,
        metadataFields: options?.metadataFields,
      }),
    ),
    'entity/query': operation('read', entityBody, (call, { cursor, options, ...query }) => {
      const { schema, space } = keySpaces.entity(query.entityName);
      const index = findIndex(schema, query.indexName);
      return page(call, {
        space,
        index: index.name,
        partition: toPartition(schema, index, query.partition ?? []),
        range: toRange(schema, index, query.range),
        test: query.filters && toTest(schema, query.filters, query.range === undefined ? 0 : 1),
        order: query.sort ?? 'ASC',
        limit: entityLimit(query.limit),
        cursor,
        query,
        metadataFields: options?.metadataFields,
      });
    }),
  };
}

function plainLimit(limit = DEFAULT_LIMIT): number {
  if (limit > MAX_LIMIT) throw badRequest('LIST_QUERY_LIMIT_EXCEEDED', `The limit must not exceed ${MAX_LIMIT}.`);
  if (limit < 1) throw new NotEmulatedError(`a query with limit ${limit}`);
  return limit;
}

function entityLimit(limit = DEFAULT_LIMIT): number {
  if (limit < 1 || limit > MAX_LIMIT) {
    throw badRequest('COMPLEX_QUERY_PAGE_LIMIT_NOT_IN_RANGE', `The page limit must be set between 1 and ${MAX_LIMIT}.`);
  }
  return limit;
}

function toPrefix(where: readonly (RangeCondition & { property: string })[]): RangeCondition | undefined {
  const [first, second] = where;
  if (second !== undefined) {
    throw badRequest('QUERY_WHERE_INVALID', 'There may only be a single where condition for a query.');
  }
  if (first === undefined) return undefined;
  if (first.property !== 'key') {
    throw badRequest('QUERY_WHERE_FIELD_INVALID', 'Queries can only target the key field.');
  }
  if (first.condition !== 'BEGINS_WITH') {
    throw badRequest('INVALID_FILTER_CONDITION', 'The only condition supported by the Key-value store is beginsWith.');
  }
  checkRange('string', first);
  return first;
}

function findIndex({ indexes, name: entity }: EntitySchema, name: string): IndexSchema {
  if (name === KEY_INDEX) return { name, partition: [], range: 'key' };
  const index = indexes.find((each) => each.name === name);
  if (index === undefined) throw badRequest('INVALID_ENTITY_INDEX', `Entity "${entity}" has no index "${name}"`);
  return index;
}

function toPartition(schema: EntitySchema, index: IndexSchema, values: NonNullable<EntityBody['partition']>): string {
  const fits =
    values.length === index.partition.length &&
    index.partition.every((attribute, n) => hasType(attributeType(schema, attribute), values[n]));
  if (!fits) throw unprocessable(`index ${index.name} needs one value for each of [${index.partition.join(', ')}]`);
  return partitionText(values);
}

function toRange(
  schema: EntitySchema,
  index: IndexSchema,
  range: RangeCondition | undefined,
): RangeCondition | undefined {
  if (range === undefined) return undefined;
  checkRange(index.name === KEY_INDEX ? 'string' : attributeType(schema, index.range), range);
  return range;
}
