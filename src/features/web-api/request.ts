import { ok } from '../../base/shared/result';
import { parseBoundedJson } from '../../base/shared/size';
import { type ApiOutcome, fail, type Json } from './outcome';

/** Header names are lowercase. `path` is the part of the URL after the base URL. */
export type ApiRequest = {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, readonly string[] | undefined>>;
  readonly query: Readonly<Record<string, readonly string[]>>;
  readonly body: string;
};

const MAX_BODY_CHARS = 64 * 1_024;

function readBody(body: string): ApiOutcome<Json> {
  if (body.length > MAX_BODY_CHARS) return fail(413, 'too-large', 'Send at most 64 KiB.');
  const json = parseBoundedJson(body);
  if (!json.ok) return fail(400, 'no-json', `The body ${json.error}.`);
  const { value } = json;
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? ok({ ...value }) : fail(400, 'no-json', 'Send a JSON object.');
}

/**
 * Merges the path's parameters with the query of a read or the body of a write. Misplaced input is refused, not
 * dropped.
 */
export function readInput({ method, query, body }: ApiRequest, parameters: Json): ApiOutcome<Json> {
  const input = method === 'GET' ? readQuery(query) : readPost(query, body);
  if (!input.ok) return input;
  const duplicateField = Object.keys(parameters).find((name) => name in input.value);
  if (duplicateField !== undefined) return invalidField(duplicateField, 'must be in the path only');
  return ok({ ...input.value, ...parameters });
}

function readPost(query: ApiRequest['query'], body: string): ApiOutcome<Json> {
  const [queryField] = Object.keys(query);
  if (queryField !== undefined) return invalidField(queryField, 'must not be in the query of a POST');
  return readBody(body === '' ? '{}' : body);
}

function readQuery(query: ApiRequest['query']): ApiOutcome<Json> {
  const entries = Object.entries(query);
  const [repeated] = entries.find(([, values]) => values.length > 1) ?? [];
  if (repeated !== undefined) return invalidField(repeated, 'must have one value');
  return ok(Object.fromEntries(entries.map(([name, [value]]) => [name, value])));
}

const invalidField = (field: string, problem: string): ApiOutcome<never> =>
  fail(400, 'invalid', `${field} ${problem}`, field);
