import type { z } from 'zod';
import { RequestError, type RestCall } from '../atlassian/rest';
import { parseJson } from '../json';

const CODES: Record<number, string> = {
  400: 'INVALID_REQUEST_PARAMETER',
  401: 'UNAUTHORIZED',
  403: 'FORBIDDEN',
  404: 'NOT_FOUND',
  409: 'CONFLICT',
  429: 'TOO_MANY_REQUESTS',
};

export function refuse(status: number, title: string, headers: Record<string, string> = {}): RequestError {
  return new RequestError(status, { errors: [{ status, code: CODES[status], title, detail: null }] }, headers);
}

/** The error format of REST v1. */
export function refuseV1(statusCode: number, message: string): RequestError {
  const data = { authorized: false, valid: true, errors: [], successful: false };
  return new RequestError(statusCode, { statusCode, data, message });
}

export function readJson<T>(call: RestCall, schema: z.ZodType<T>): T {
  const parsed = schema.safeParse(parseJson(call.text));
  if (!parsed.success) throw refuse(400, 'Invalid request body');
  return parsed.data;
}

/** Confluence's optimistic lock: the new version must be the current one plus one. */
export function requireNextVersion(current: number, given: number): void {
  if (given === current + 1) return;
  throw refuse(409, `Version must be incremented on update. Current version is: ${current}`);
}
