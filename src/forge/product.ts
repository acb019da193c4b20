import api, { assumeTrustedRoute, NeedsAuthenticationError } from '@forge/api';
import { currentCorrelation } from '../base/ledger/tracing';
import type { Product, ProductApi, ProductRequest, ProductResponse } from '../base/ports';
import { UnavailableError } from '../base/shared/errors';
import { parseJson, withDeadline } from '../base/shared/http-answer';

const PRODUCTS = { requestJira: 'jira', requestConfluence: 'confluence' } as const;

/** If a hanging call outlasted its function, a message that was never sent would look like an unconfirmed one. */
const TIMEOUT_MS = 20_000;

/** Calls a product's REST API through Forge. `send` names the Forge function that sends the requests. */
export const createForgeProduct = (send: keyof typeof PRODUCTS, correlation: string): ProductApi => ({
  asApp: (request) => call(PRODUCTS[send], (path, init) => api.asApp()[send](path, init), request, correlation),
  asUser: (request) => call(PRODUCTS[send], (path, init) => api.asUser()[send](path, init), request, correlation),
});

/** When this error is rethrown to Forge, Jira or Confluence asks the person to let Baton act on their behalf. */
export const needsConsent = (error: unknown): boolean => error instanceof NeedsAuthenticationError;

type Send = ReturnType<typeof api.asApp>['requestJira'];

async function call(
  product: Product,
  send: Send,
  { method, path, query, body, language }: ProductRequest,
  correlation: string,
): Promise<ProductResponse> {
  const contentType: Record<string, string> = body === undefined ? {} : { 'content-type': 'application/json' };
  const headers = {
    accept: 'application/json',
    'X-Correlation-Id': currentCorrelation() ?? correlation,
    ...contentType,
    ...languageHeaders(language),
  };
  const init = { method, headers, body: body === undefined ? undefined : JSON.stringify(body) };
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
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
    throw new UnavailableError(product, `${product} ${method} was not answered`, { cause: error });
  }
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
