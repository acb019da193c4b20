import { z } from 'zod';
import type { Quota } from '../atlassian/quota';
import { type Caller, NotEmulatedError, POINTS_HEADER } from '../twin';
import { toProxyError, toRefusal } from './answers';
import type { Gate, RunningInvocation } from './gate';
import type { Manifest } from './manifest';
import type { Invocation } from './meter';
import type { Site } from './site';

export type ProductFetch = (request: Request, caller: Caller) => Promise<Response>;

export const productTarget = z.looseObject({
  type: z.literal('fpp'),
  provider: z.enum(['app', 'user', 'none']),
  remote: z.string().optional(),
  accountId: z.string().optional(),
  contextAri: z.string().optional(),
});
export type ProductTarget = z.infer<typeof productTarget>;

type Deps = {
  manifest: Manifest;
  site: Site;
  gate: Gate;
  quota: Quota;
  products: Readonly<Record<'jira' | 'confluence', { fetch: ProductFetch }>>;
};

const READ_BY_POST = /\/(search(\/.+)?|bulkfetch|jql\/parse|permissions?\/check|users-bulk)$/;

/** `requestJira` and `requestConfluence`, as the app, as a user, or anonymously. */
export function createProductCalls({ manifest, site, gate, quota, products }: Deps) {
  /** Without impersonation, the app can act only for the user who called it. */
  function callerOf(target: ProductTarget, invocation: RunningInvocation): Caller | undefined {
    const scopes = manifest.scopes;
    if (target.provider === 'app') return { type: 'app', scopes };
    if (target.provider === 'none') return { type: 'anonymous' };
    const accountId = target.accountId ?? invocation.accountId;
    if (accountId === undefined || accountId !== invocation.accountId) return undefined;
    return { type: 'user', accountId, scopes };
  }

  return async (
    invocation: RunningInvocation,
    target: ProductTarget,
    path: string,
    init: RequestInit = {},
  ): Promise<Response> => {
    const product = productOf(target);
    const request = toRequest(`${site.url}${path}`, init);
    const caller = callerOf(target, invocation);
    const label = `${product}:${request.method} ${pathTemplate(new URL(request.url).pathname)}`;

    return await gate.pass(invocation, {
      label,
      signal: init.signal ?? undefined,
      isProductWrite: request.method !== 'GET' && !READ_BY_POST.test(label),
      refuse: (fault) =>
        toRefusal(fault, {
          body: { errorMessages: ['Rate limit exceeded.'] },
          headers: { 'ratelimit-reason': `${product}-burst-based` },
        }),
      effect: async () => {
        if (caller === undefined) return toProxyError(401, 'NEEDS_AUTHENTICATION_ERR');
        const refusal = quota.refusal(product);
        const call = { label, isAsUser: caller.type === 'user' || undefined };
        if (refusal === undefined)
          return countPoints(invocation, quota, call, await products[product].fetch(request, caller));
        invocation.record.refusedUntil = quota.state().resetsAt;
        return refusal;
      },
    });
  };
}

function productOf({ remote, contextAri }: ProductTarget): 'jira' | 'confluence' {
  const product = remote ?? contextAri?.split(':')[2];
  if (product === 'jira' || product === 'confluence') return product;
  throw new NotEmulatedError(`product ${product}`);
}

/** Builds the request. The content type defaults to JSON for both products. */
function toRequest(url: string, init: RequestInit): Request {
  const headers = new Headers(init.headers);
  if (!headers.has('content-type') && typeof init.body === 'string') headers.set('content-type', 'application/json');
  return new Request(url, { ...init, headers, signal: null });
}

type RestCall = Omit<Invocation['restCalls'][number], 'points'>;

function countPoints(invocation: RunningInvocation, quota: Quota, call: RestCall, response: Response): Response {
  const points = Number(response.headers.get(POINTS_HEADER) ?? 0);
  invocation.record.restPoints += points;
  invocation.record.restCalls.push({ ...call, points });
  const answer = withoutPoints(response);
  for (const [name, value] of Object.entries(quota.spend(points))) {
    // A burst refusal has its own limit headers.
    if (!answer.headers.has(name)) answer.headers.set(name, value);
  }
  return answer;
}

/** Changes the response, because a copy would need a stream of its own. */
export function withoutPoints(response: Response): Response {
  response.headers.delete(POINTS_HEADER);
  return response;
}

const ID = /^(\d+|[A-Z][A-Z0-9_]+-\d+|[0-9a-f]{8}-[0-9a-f-]{27})$/;

/** Replaces IDs and keys in a path with `{id}`, and property keys with `{propertyKey}`. */
export function pathTemplate(path: string): string {
  const segments = path.split('/').map(decodeURIComponent);
  return segments.map((segment, n) => templateOf(segment, segments[n - 1])).join('/');
}

function templateOf(segment: string, before: string | undefined): string {
  if (before === 'properties') return '{propertyKey}';
  // The version of a REST API isn't an ID.
  if (before === 'api') return segment;
  return ID.test(segment) ? '{id}' : segment;
}
