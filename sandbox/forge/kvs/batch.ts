import { z } from 'zod';
import type { KeySpaces } from './key-spaces';
import { type Operations, operation, type Success } from './operation';
import { checkTtlOnly, readOptions, renderRow, writeOptions } from './options';
import { badRequest, keyNotFound, Refusal, unprocessable } from './refusal';
import { MAX_PAYLOAD_BYTES } from './transaction';
import { checkKey } from './values';
import { toItem, type Writer } from './write';

const MAX_KEYS = 25;

const target = z.strictObject({ key: z.string(), entityName: z.string().optional() });
const getBody = z.array(target.extend({ options: readOptions.optional() }));
const setBody = z.array(target.extend({ value: z.unknown().optional(), options: writeOptions.optional() }));
const deleteBody = z.array(target);
type Target = z.infer<typeof target>;

export function batchOperations({ keySpaces, writer }: { keySpaces: KeySpaces; writer: Writer }): Operations {
  return {
    'batch/get': operation('read', getBody, (call, items) =>
      settle('get', items, ({ key, entityName, options }) => {
        checkKey(key);
        const row = writer.find(call, keySpaces.named(entityName), key);
        if (row === undefined) throw keyNotFound();
        return renderRow(row, options?.metadataFields, entityName);
      }),
    ),
    'batch/set': operation('write', setBody, (call, items) => {
      if (call.bytes > MAX_PAYLOAD_BYTES) throw badRequest('MAX_SIZE', 'The batch exceeds 4 MB.');
      for (const { options } of items) checkTtlOnly(options);
      return settle('set', items, ({ key, value, options, entityName }) => {
        const keySpace = keySpaces.named(entityName);
        const item = toItem({ key, value, options });
        writer.check(keySpace, item);
        writer.put(call, keySpace, item);
        return JSON.stringify({ key, entityName });
      });
    }),
    'batch/delete': operation('write', deleteBody, (call, items) =>
      settle('delete', items, ({ key, entityName }) => {
        checkKey(key);
        writer.remove(call, keySpaces.named(entityName), key);
        return JSON.stringify({ key, entityName });
      }),
    ),
  };
}

/** Each item succeeds or fails on its own, and `run` returns its JSON. Only an invalid list fails the request. */
function settle<T extends Target>(verb: string, items: readonly T[], run: (item: T) => string): Success {
  checkList(verb, items);
  const successfulKeys: string[] = [];
  const failedKeys: object[] = [];
  for (const item of items) {
    try {
      successfulKeys.push(run(item));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      failedKeys.push({
        key: item.key,
        entityName: item.entityName,
        error: { code: error.code, message: error.message },
      });
    }
  }
  const text = `{"successfulKeys":[${successfulKeys.join(',')}],"failedKeys":${JSON.stringify(failedKeys)}}`;
  return { status: 200, text, empty: successfulKeys.length === 0 };
}

function checkList(verb: string, items: readonly Target[]) {
  if (items.length === 0) throw unprocessable('a batch needs at least one key');
  if (items.length > MAX_KEYS) {
    throw badRequest(
      'TOO_MANY_BATCH_ENTITIES',
      `Number of entities to ${verb} was ${items.length}, but you can only ${verb} a maximum of ${MAX_KEYS} entities at a time.`,
    );
  }
  const names = items.map(({ key, entityName }) => JSON.stringify([entityName, key]));
  if (new Set(names).size < names.length) throw badRequest('KEY_DUPLICATION_ERROR', 'Duplicate key found in request');
}
