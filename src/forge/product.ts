import api, { assumeTrustedRoute, NeedsAuthenticationError } from '@forge/api';
import type { Ports, Product, ProductApi, ProductRequest, ProductResponse } from '../base/ports';
import { timeForCall } from '../base/runtime/time-left';
import { currentCorrelation } from '../base/runtime/tracing';
import { OutOfTimeError, TooSlowError, UnansweredWriteError, UnavailableError } from '../base/shared/errors';
import { parseJson, withDeadline } from '../base/shared/http-answer';
import { isWrite } from '../clients/atlassian/operations';

const SENDERS = { jira: 'requestJira', confluence: 'requestConfluence' } as const;

/** The gateway has stopped waiting for the product, which may go on working. */
const GATEWAY_TIMEOUT = 504;
const TIMEOUT_MS = 20_000;
/** A product whose calls take this long on average is the cause if the time runs out. */
const SLOW_MS = 2_000;

/** Calls a product's REST API through Forge. Every call ends before its function does. */
export function createForgeProduct(
  product: Product,
  { clock, correlation }: Pick<Ports, 'clock' | 'correlation'>,
): ProductApi {
  const spent = { calls: 0, ms: 0 };

  async function callInTime(as: keyof ProductApi, request: ProductRequest): Promise<ProductResponse> {
    const timeoutMs = timeForCall(clock, request.timeoutMs ?? TIMEOUT_MS, request.isOnceOnly);
    if (timeoutMs === undefined)
      throw isSlow() ? new TooSlowError(product, `${product} is slow`) : new OutOfTimeError();
    const send: Send = (path, init) => api[as]()[SENDERS[product]](path, init);
    const startedAt = clock.now();
    try {
      const response = await call(product, send, request, { correlation, timeoutMs });
      if (response.status === GATEWAY_TIMEOUT && isWrite(product, request)) throw unanswered(product, request);
      return response;
    } finally {
      spent.calls += 1;
      spent.ms += clock.now() - startedAt;
    }
  }

  const isSlow = (): boolean => spent.calls > 0 && spent.ms / spent.calls >= SLOW_MS;

  return { asApp: (request) => callInTime('asApp', request), asUser: (request) => callInTime('asUser', request) };
}

/** When this error is rethrown to Forge, Jira or Confluence asks the person to let Baton act on their behalf. */
export const needsConsent = (error: unknown): boolean => error instanceof NeedsAuthenticationError;

type Send = ReturnType<typeof api.asApp>['requestJira'];

async function call(
  product: Product,
  send: Send,
  request: ProductRequest,
  { correlation, timeoutMs }: { correlation: string; timeoutMs: number },
): Promise<ProductResponse> {
  const { method, path, query, body, language } = request;
  const contentType: Record<string, string> = body === undefined ? {} : { 'content-type': 'application/json' };
  const headers = {
    accept: 'application/json',
    'X-Correlation-Id': currentCorrelation() ?? correlation,
    ...contentType,
    ...languageHeaders(language),
  };
  const signal = AbortSignal.timeout(timeoutMs);
  const init = { method, headers, signal, body: body === undefined ? undefined : JSON.stringify(body) };
  try {
    const response = await withDeadline(signal, send(assumeTrustedRoute(toPath(path, query)), init));
    const text = await withDeadline(signal, response.text());
    const json = parseJson(text);
    const retryAfter = Number(response.headers.get('retry-after') ?? Number.NaN);
    return {
      status: response.status,
      body: json === undefined && text !== '' ? text : json,
      retryAfterSeconds: Number.isFinite(retryAfter) ? retryAfter : undefined,
      limits: limitsIn(response.headers),
    };
  } catch (error) {
    if (needsConsent(error)) throw error;
    throw unanswered(product, request, error);
  }
}

function unanswered(product: Product, request: ProductRequest, cause?: unknown): UnavailableError {
  const ErrorType = isWrite(product, request) ? UnansweredWriteError : UnavailableError;
  return new ErrorType(product, `${product} ${request.method} was not answered`, { cause });
}

function limitsIn(headers: Awaited<ReturnType<Send>>['headers']): ProductResponse['limits'] {
  const limits: Record<string, string> = {};
  headers.forEach((value, name) => {
    if (name.includes('ratelimit')) limits[name] = value;
  });
  return Object.keys(limits).length === 0 ? undefined : limits;
}

/** Jira uses the account's language instead of `Accept-Language`, unless the force header is set. */
const languageHeaders = (language: string | undefined): Record<string, string> =>
  language === undefined ? {} : { 'accept-language': language, 'x-force-accept-language': 'true' };

/** The returned path is safe to use, because every segment and value is encoded and `..` is rejected. */
function toPath(path: readonly string[], query: ProductRequest['query']): string {
  const invalid = path.find((segment) => segment === '' || segment === '.' || segment === '..');
  if (invalid !== undefined) throw new TypeError(`"${invalid}" cannot be part of a path`);
  const search = new URLSearchParams(query?.map(([name, value]): [string, string] => [name, value])).toString();
  return `/${path.map(encodeURIComponent).join('/')}${search === '' ? '' : `?${search}`}`;
}
