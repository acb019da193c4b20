import type { Ports } from '../../base/ports';
import { saveHealthSample } from '../../base/runtime/samples';
import { describeRefusal, noteOnReceipt, tenantHeaders } from '../../base/runtime/tracing';
import { describeError, NewerFormatError, PausedError, TransientError } from '../../base/shared/errors';
import { knownStateOf, UPGRADE_NEEDED } from '../../base/shared/known-states';
import { clockTimeInUtc, pausedUntilText } from '../../base/shared/pause';
import { ok } from '../../base/shared/result';
import { formatUtc } from '../../base/time/instant';
import { type ApiRoute, parametersIn } from './endpoint';
import { createIdempotentRunner, KEY_FORMAT, KEY_HEADER } from './idempotency';
import { type ApiOutcome, type ApiReply, fail, refusalIfMissingScope, toReply } from './outcome';
import { type ApiRequest, readInput } from './request';
import { type ApiToken, type ApiTokens, isStopped } from './tokens';

/**
 * Takes a request to the web API through its checks: the site, the token, the route, its scope, and the input. The
 * engines provide the routes, under paths such as `/v1/…`.
 */

type ApiAnswer = { readonly status: number; readonly headers: Readonly<Record<string, string>>; readonly body: string };
export type WebApi = (request: ApiRequest) => Promise<ApiAnswer>;

type Parts = { tokens: Pick<ApiTokens, 'identify'>; routes: readonly ApiRoute[] };

const HEADERS = {
  'content-type': 'application/json; charset=utf-8',
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
};
const NO_KEY = fail(
  400,
  'invalid',
  `Send the header ${KEY_HEADER} with your own ID for this request, such as a UUID: 1 to 200 ASCII characters.`,
  KEY_HEADER,
);

/** How often a token may repeat the same read in a minute. Reads cost REST points, which all sites share. */
const MAX_REPEATS_PER_MINUTE = 60;
/** This is a 503, because the manual tells scripts that a 429 comes from Forge, and lacks Baton's `error`. */
const POLLING_TOO_FAST = toReply(
  fail(
    503,
    'polling-too-fast',
    `This token repeated the same read more than ${MAX_REPEATS_PER_MINUTE} times in a minute. Wait a minute, then send it at most once a second.`,
  ),
  { 'retry-after': '60' },
);

const ERROR_WAIT_MS = 1_000;
const OUTAGE_WAIT_MS = 30_000;

function retryAfter(error: unknown): Record<string, string> {
  const otherwiseMs = knownStateOf(error)?.isTemporary ? OUTAGE_WAIT_MS : ERROR_WAIT_MS;
  const waitMs = error instanceof TransientError ? error.retryAfterMs : undefined;
  return { 'retry-after': String(Math.ceil((waitMs ?? otherwiseMs) / 1_000)) };
}

export function createWebApi(
  ports: Pick<Ports, 'store' | 'clock' | 'ids' | 'wait' | 'log' | 'correlation' | 'tenant' | 'countInMinute'>,
  { tokens, routes }: Parts,
): WebApi {
  const { clock, log, correlation } = ports;
  const runOncePerKey = createIdempotentRunner(ports);

  async function respond(request: ApiRequest): Promise<ApiReply> {
    const token = await authenticate(request);
    if (!token.ok) return toReply(token, { 'www-authenticate': 'Bearer' });
    return dispatch(request, token.value);
  }

  /** Two reads are the same if their `content` is. The next page of a list has another cursor, so it is no repeat. */
  async function serveRead(token: ApiToken, content: unknown, work: () => Promise<ApiReply>): Promise<ApiReply> {
    const repeats = (await ports.countInMinute(`api read ${token.id} ${JSON.stringify(content)}`)) - 1;
    if (repeats > MAX_REPEATS_PER_MINUTE) return POLLING_TOO_FAST;
    return work().catch(replyToFailedRead);
  }

  function logRefusal(reason: string, { body }: ApiRequest): void {
    log.warn('request-refused', describeRefusal('approvals-api', reason, body));
  }

  async function authenticate(request: ApiRequest): Promise<ApiOutcome<ApiToken>> {
    function unauthorized(reason: string, message: string): ApiOutcome<never> {
      logRefusal(reason, request);
      return fail(401, 'unauthorized', message);
    }
    const token = await tokens.identify(request.headers.authorization ?? []);
    if (token === undefined)
      return unauthorized('token-unknown', 'Send the header Authorization: Bearer and a token that is valid.');
    if (isStopped(token)) {
      return unauthorized(
        'token-stopped',
        `The creator of the token “${token.name}” is no longer a Jira admin. Ask an admin for a new token.`,
      );
    }
    if (clock.now() < token.expiresAt) return ok(token);
    return unauthorized(
      'token-expired',
      `The token “${token.name}” expired on ${formatUtc(token.expiresAt)}. Create a new one.`,
    );
  }

  async function dispatch(request: ApiRequest, token: ApiToken): Promise<ApiReply> {
    const routesAtPath = routes.filter((candidate) => parametersIn(request.path, candidate) !== undefined);
    const route = routesAtPath.find(({ method }) => method === request.method);
    if (route !== undefined) return serve(route, request, token);
    if (routesAtPath.length > 0) return wrongMethod(routesAtPath.map(({ method }) => method));
    const calls = routes.map(({ method, path }) => `${method} ${path}`).join(', ');
    return toReply(fail(404, 'no-path', `There is no call at this path. Add a path to the API’s address: ${calls}.`));
  }

  async function serve(route: ApiRoute, request: ApiRequest, token: ApiToken): Promise<ApiReply> {
    const prepared = checkScopeAndInput(route, request, token);
    if (!prepared.ok) return toReply(prepared);

    const work = async (commandId: string): Promise<ApiReply> =>
      toReply(await prepared.value.run({ token, commandId }));
    const content = [route.path, prepared.value.input];
    // A read needs no idempotency key, so the invocation's correlation ID stands in for the command ID.
    if (route.method === 'GET') return serveRead(token, content, () => work(correlation));

    const [key = '', secondKey] = request.headers[KEY_HEADER.toLowerCase()] ?? [];
    if (!KEY_FORMAT.test(key) || secondKey !== undefined) return toReply(NO_KEY);
    // The receipt is the log entry about this request.
    noteOnReceipt({ id: key });
    // A write whose path names no record creates one, so its repeat must be known after the token was replaced too.
    const owner = route.path.includes('{') ? undefined : token.createdBy;
    return runOncePerKey({ tokenId: token.id, owner, key, content }, work);
  }

  /** A read that fails in a temporary outage gets a 503. Any other error is passed on to `replyToError`. */
  function replyToFailedRead(error: unknown): ApiReply {
    const cause = knownStateOf(error);
    if (error instanceof PausedError || !cause?.isTemporary) throw error;
    log.error('api-failed', describeError(error));
    return toReply(fail(503, 'unavailable', `${cause.text} Send the same request again.`), retryAfter(error));
  }

  function replyToError(error: unknown): ApiReply {
    const headers = retryAfter(error);
    if (error instanceof PausedError) {
      const message = `${pausedUntilText(clockTimeInUtc(error.until))} Send the same request again then.`;
      return toReply(fail(503, 'paused', message), headers);
    }
    log.error('api-failed', describeError(error));
    if (error instanceof NewerFormatError) return toReply(fail(500, 'failed', UPGRADE_NEEDED));
    const cause = knownStateOf(error)?.text ?? 'Something went wrong.';
    const message = `${cause} Send the same request again. Reference: ${correlation}`;
    return toReply(fail(500, 'failed', message), headers);
  }

  return async (request) => {
    const siteHeaders = tenantHeaders(await ports.tenant());
    const { status, headers, body } =
      refuseOtherTenant(request, siteHeaders) ?? (await respond(request).catch(replyToError));
    if (status === 403) logRefusal('forbidden', request);
    if (body.repeated === true) {
      noteOnReceipt({ outcome: 'duplicate' });
      await saveHealthSample(ports, { apiRepeats: 1 });
    }
    return {
      status,
      headers: { ...HEADERS, ...siteHeaders, 'correlation-id': correlation, ...headers },
      body: JSON.stringify(body),
    };
  };
}

function checkScopeAndInput(route: ApiRoute, request: ApiRequest, token: ApiToken): ReturnType<ApiRoute['prepare']> {
  const scopeRefusal = refusalIfMissingScope(route.scope, token);
  if (scopeRefusal !== undefined) return scopeRefusal;
  const input = readInput(request, parametersIn(request.path, route) ?? {});
  return input.ok ? route.prepare(input.value) : input;
}

/** A script can name the site and environment that it expects in headers. If they differ, it has the wrong URL. */
function refuseOtherTenant({ headers }: ApiRequest, siteHeaders: Record<string, string>): ApiReply | undefined {
  for (const [name, actual] of Object.entries(siteHeaders)) {
    if (headers[name.toLowerCase()]?.some((sent) => sent.toLowerCase() !== actual.toLowerCase()))
      return toReply(fail(400, 'wrong-tenant', `${name} is ${actual} at this address. Check the address.`, name));
  }
  return undefined;
}

const wrongMethod = (allowed: readonly string[]): ApiReply =>
  toReply(fail(405, 'method', `Send a ${allowed.join(' or ')} request.`), { allow: allowed.join(', ') });
