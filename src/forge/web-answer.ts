import * as z from 'zod/mini';
import type { App } from '../app';
import type { WebTriggerKey } from '../base/ports';
import { withReceipt } from '../base/runtime/tracing';
import { describeError, InvalidInputError } from '../base/shared/errors';
import { parseOrThrow } from '../base/shared/parse';
import { openInvocation } from './invocation';

const webRequest = z.object({
  method: z._default(z.string(), 'POST'),
  userPath: z.nullish(z.string()),
  body: z.pipe(
    z.nullish(z.string()),
    z.transform((body) => body ?? ''),
  ),
  headers: z._default(z.record(z.string(), z.array(z.string())), {}),
  queryParameters: z._default(z.record(z.string(), z.array(z.string())), {}),
});

type WebRequest = {
  readonly method: string;
  /** The part of the path after the web trigger's URL. */
  readonly path: string;
  readonly body: string;
  /** Keyed by lower-case name. */
  readonly headers: Readonly<Record<string, readonly string[]>>;
  readonly query: Readonly<Record<string, readonly string[]>>;
};
type WebAnswer = {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
};

const PLAIN = { 'content-type': 'text/plain; charset=utf-8' };

/**
 * Forge passes each header as a list, with its name in the original case, and expects lists in the response.
 * With a `source`, each request is logged in one line, its receipt.
 * https://developer.atlassian.com/platform/forge/events-reference/web-trigger/
 */
export const handleWebRequest =
  (work: (app: App, request: WebRequest) => Promise<WebAnswer>, source?: WebTriggerKey) => async (request: unknown) => {
    const { app, log, correlation } = openInvocation();
    try {
      const { method, userPath, body, headers, queryParameters: query } = parseOrThrow(webRequest, request, 'request');
      const respond = (): Promise<WebAnswer> =>
        work(app, { method, path: userPath ?? '', body, headers: byLowerCaseName(headers), query });
      return toResponse(await (source ? withReceipt(log, { source, id: correlation, body }, respond) : respond()));
    } catch (error) {
      log.error('request-failed', describeError(error));
      const status = error instanceof InvalidInputError ? 400 : 500;
      return toResponse({ status, body: `failed: ${correlation}` });
    }
  };

const toResponse = ({ status, body, headers = PLAIN }: WebAnswer) => ({
  statusCode: status,
  body,
  headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, [value]])),
});

function byLowerCaseName(headers: Readonly<Record<string, readonly string[]>>) {
  const merged: Record<string, string[]> = {};
  for (const [name, values] of Object.entries(headers)) {
    const lower = name.toLowerCase();
    merged[lower] = [...(merged[lower] ?? []), ...values];
  }
  return merged;
}
