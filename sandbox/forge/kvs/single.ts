import { z } from 'zod';
import type { KeySpace, KeySpaces } from './key-spaces';
import { NO_CONTENT, type Operations, operation, type Success } from './operation';
import { readOptions, renderRow, writeOptions } from './options';
import { keyNotFound } from './refusal';
import type { Row } from './rows';
import { checkKey } from './values';
import { type Item, toItem, type Writer } from './write';

const getBody = z.strictObject({ key: z.string(), options: readOptions.optional() });
const setBody = z.strictObject({ key: z.string(), value: z.unknown().optional(), options: writeOptions.optional() });
const deleteBody = z.strictObject({ key: z.string() });
const named = { entityName: z.string() };

/** Gets, sets, and deletes single keys: plain, secret, and entity. */
export function singleOperations({ keySpaces, writer }: { keySpaces: KeySpaces; writer: Writer }): Operations {
  type Call = Parameters<Writer['find']>[0];

  function get(call: Call, keySpace: KeySpace, { key, options }: z.infer<typeof getBody>): Success {
    checkKey(key);
    const row = writer.find(call, keySpace, key);
    if (row === undefined) throw keyNotFound();
    return { status: 200, text: renderRow(row, options?.metadataFields) };
  }

  function set(call: Call, keySpace: KeySpace, item: Item): Success {
    writer.check(keySpace, item);
    const previous = item.options?.returnValue === 'PREVIOUS' ? writer.find(call, keySpace, item.key) : undefined;
    const latest = writer.put(call, keySpace, item);
    return answer({ PREVIOUS: previous, LATEST: latest }, item.options);
  }

  function remove(call: Call, keySpace: KeySpace, key: string): Success {
    checkKey(key);
    writer.remove(call, keySpace, key);
    return NO_CONTENT;
  }

  const { plain, secret, entity } = keySpaces;
  return {
    get: operation('read', getBody, (call, body) => get(call, plain, body)),
    set: operation('write', setBody, (call, body) => set(call, plain, toItem(body))),
    delete: operation('write', deleteBody, (call, { key }) => remove(call, plain, key)),
    'secret/get': operation('read', getBody, (call, body) => get(call, secret, body)),
    'secret/set': operation('write', setBody, (call, body) => set(call, secret, toItem(body))),
    'secret/delete': operation('write', deleteBody, (call, { key }) => remove(call, secret, key)),
    'entity/get': operation('read', getBody.extend(named), (call, body) => get(call, entity(body.entityName), body)),
    'entity/set': operation('write', setBody.extend(named), (call, body) =>
      set(call, entity(body.entityName), toItem(body)),
    ),
    'entity/delete': operation('write', deleteBody.extend(named), (call, { entityName, key }) =>
      remove(call, entity(entityName), key),
    ),
  };
}

function answer(rows: Record<'PREVIOUS' | 'LATEST', Row | undefined>, options: Item['options']): Success {
  const row = options?.returnValue === undefined ? undefined : rows[options.returnValue];
  return row === undefined ? NO_CONTENT : { status: 200, text: renderRow(row, options?.returnMetadataFields) };
}
