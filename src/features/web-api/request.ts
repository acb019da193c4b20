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

export function readBody(body: string): ApiOutcome<Json> {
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
  const [stray] = method === 'GET' ? [] : Object.keys(query);
  if (stray !== undefined) return invalidField(stray, 'must not be in the query of a POST');
  const given = method === 'GET' ? readQuery(query) : readBody(body === '' ? '{}' : body);
  if (!given.ok) return given;
  const twice = Object.keys(parameters).find((name) => name in given.value);
  return twice === undefined ? ok({ ...given.value, ...parameters }) : invalidField(twice, 'must be in the path only');
}

function readQuery(query: ApiRequest['query']): ApiOutcome<Json> {
  const entries = Object.entries(query);
  const [repeated] = entries.find(([, values]) => values.length > 1) ?? [];
  if (repeated !== undefined) return invalidField(repeated, 'must have one value');
  return ok(Object.fromEntries(entries.map(([name, [value]]) => [name, value])));
}

const invalidField = (field: string, problem: string): ApiOutcome<never> =>
  fail(400, 'invalid', `${field} ${problem}`, field);
