import { z } from 'zod';
import { RequestError, type RestCall } from '../atlassian/rest';
import { parseJson } from '../json';

/** Jira's error format: general messages, or one per field. */
export function refuse(status: number, message: string | Record<string, string>): RequestError {
  const body =
    typeof message === 'string' ? { errorMessages: [message], errors: {} } : { errorMessages: [], errors: message };
  return new RequestError(status, body);
}

export function tooMany(retryAfterSeconds: number, reason: string, now: number): RequestError {
  const body = { errorMessages: ['Rate limit exceeded.'], errors: {} };
  return new RequestError(429, body, {
    'Retry-After': String(retryAfterSeconds),
    'X-RateLimit-Remaining': '0',
    'X-RateLimit-Reset': new Date(now + retryAfterSeconds * 1000).toISOString(),
    'RateLimit-Reason': reason,
  });
}

const INVALID_PAYLOAD = 'Invalid request payload. Refer to the REST API documentation and try again.';

export function readJson<T>(call: RestCall, schema: z.ZodType<T>): T {
  const parsed = schema.safeParse(parseJson(call.text));
  if (!parsed.success) throw refuse(400, INVALID_PAYLOAD);
  return parsed.data;
}

const wholeNumber = z.coerce.number().int().min(0);

export function readNumber(call: RestCall, name: string, fallback: number): number {
  const parsed = wholeNumber.safeParse(call.query.get(name) ?? fallback);
  if (!parsed.success) throw refuse(400, `The '${name}' parameter is not a valid number.`);
  return parsed.data;
}

/** One page of a list, with its offset and maximum size. */
export function readPage(call: RestCall, max: number) {
  const startAt = readNumber(call, 'startAt', 0);
  const maxResults = Math.min(readNumber(call, 'maxResults', 50), max);
  return {
    of<T>(all: readonly T[], self: string) {
      const found = all.slice(startAt, startAt + maxResults);
      const isLast = startAt + found.length >= all.length;
      const next = isLast ? {} : { nextPage: pageUrl(self, call, startAt + maxResults, maxResults) };
      const counts = { maxResults, startAt, total: all.length, isLast };
      return { found, page: { self: pageUrl(self, call, startAt, maxResults), ...next, ...counts } };
    },
  };
}

function pageUrl(self: string, { query }: RestCall, startAt: number, maxResults: number): string {
  const search = new URLSearchParams(query);
  search.set('startAt', String(startAt));
  search.set('maxResults', String(maxResults));
  return `${self}?${search}`;
}
