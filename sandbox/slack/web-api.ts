import type { Assumptions } from '../assumptions';
import type { SandboxClock } from '../clock';
import { NotEmulatedError } from '../twin';
import type { Workspace } from '../world/world';
import type { App } from './app-settings';
import { type Arguments, readArguments, textOf } from './arguments';
import type { Events } from './events';
import type { Installs } from './installs';
import { isSlackMethod } from './known-methods';
import { CONFIGURATION_METHODS, createManifests, SET_ICON } from './manifests';
import { METHODS, type Method } from './methods';
import type { Json } from './model';
import { createExchange } from './oauth';
import { type Limit, PER_MINUTE } from './rates';
import { RateLimited, refusalOf, SlackRefusal } from './refusal';
import type { SlackStore } from './store';
import { headerProblems, validateBlocks } from './validate';

type Deps = {
  store: SlackStore;
  clock: SandboxClock;
  limit: Limit;
  app: App;
  installs: Installs;
  events: Events;
  assumptions: Assumptions;
};

/** The only methods emulated for an organization's token. */
const ORGANIZATION_METHODS = ['auth.test', 'auth.revoke'];

/** https://slack.com/api/<method> */
export function createWebApi(deps: Deps): (method: string, request: Request) => Promise<Response> {
  const { store, clock, limit, app, installs } = deps;
  const exchangeCode = createExchange(deps);
  const configureApp = createManifests(deps);
  const injectedProblems = (args: Arguments) => (deps.assumptions.isBroken('blocks') ? headerProblems(args) : []);

  async function answer(method: string, request: Request): Promise<Response> {
    if (method === 'oauth.v2.access') {
      limit(method, PER_MINUTE.tier4);
      return toResponse({ ok: true, ...exchangeCode(request, await readArguments(request, false)) });
    }
    if (CONFIGURATION_METHODS.includes(method)) {
      const isUpload = method === SET_ICON && request.headers.get('content-type')?.startsWith('multipart/form-data');
      const args = isUpload ? Object.fromEntries(await request.formData()) : await readArguments(request, true);
      return toResponse({ ok: true, ...(await configureApp(method, tokenOf(request, args), args)) });
    }
    if (method === 'blocks.validate') {
      // Slack publishes no number for this method.
      limit(method, PER_MINUTE.tier4);
      const args = await readArguments(request, true);
      validateBlocks(args, injectedProblems(args));
      return toResponse({ ok: true });
    }
    return answerWithToken(method, request);
  }

  async function answerWithToken(method: string, request: Request): Promise<Response> {
    const known = METHODS.get(method);
    if (known === undefined) {
      if (isSlackMethod(method)) throw new NotEmulatedError(`slack ${method}`);
      throw new SlackRefusal('unknown_method');
    }

    const args = await readArguments(request, known.takesJson);
    const { workspace, isOrganization } = authenticate(request, args);
    if (isOrganization && !ORGANIZATION_METHODS.includes(method)) {
      throw new NotEmulatedError(`slack ${method} with the token of an organization`);
    }
    limit(`${workspace.teamId}:${method}`, known.perMinute);
    checkScopes(known, workspace);
    const problems = injectedProblems(args);
    if (problems.length > 0) throw refusalOf('invalid_blocks', problems);

    const { isClientSecret } = app;
    const by = { method, args, workspace, isOrganization, app: app.now(), isClientSecret, installs };
    return toResponse({ ok: true, ...known.run({ ...by, store, clock, limit }) }, scopeHeaders(known, workspace));
  }

  function authenticate(request: Request, args: Arguments): { workspace: Workspace; isOrganization: boolean } {
    const token = tokenOf(request, args);
    if (store.revoked.get(token) !== undefined) throw new SlackRefusal('account_inactive');

    const organization = store.organizations.all().find((each) => each.token === token);
    const workspace = organization === undefined ? store.byToken(token) : store.workspaces.get(organization.team);
    if (workspace === undefined) throw new SlackRefusal('invalid_auth');
    if (workspace.disabled === true) throw new SlackRefusal('account_inactive');
    return { workspace, isOrganization: organization !== undefined };
  }

  const count = (what: string) => store.counts.put(what, (store.counts.get(what) ?? 0) + 1);

  return async (method, request) => {
    count(method);
    try {
      return await answer(method, request);
    } catch (error) {
      if (error instanceof RateLimited) count('ratelimited');
      return refuse(error);
    }
  };
}

function tokenOf(request: Request, args: Arguments): string {
  const bearer = /^Bearer (.+)$/i.exec(request.headers.get('authorization') ?? '')?.[1];
  const token = bearer ?? textOf(args, 'token');
  if (token === undefined) throw new SlackRefusal('not_authed');
  if (token.startsWith('xoxp-')) throw new NotEmulatedError('slack user token');
  return token;
}

function checkScopes({ scopes }: Method, { app }: Workspace): void {
  if (scopes.length === 0 || scopes.some((scope) => app.scopes.includes(scope))) return;
  throw new SlackRefusal('missing_scope', { needed: scopes.join(','), provided: app.scopes.join(',') });
}

const scopeHeaders = ({ scopes }: Method, { app }: Workspace): Record<string, string> => ({
  'x-oauth-scopes': app.scopes.join(','),
  ...(scopes.length === 0 ? {} : { 'x-accepted-oauth-scopes': scopes.join(',') }),
});

function refuse(error: unknown): Response {
  if (error instanceof RateLimited) {
    const headers = { 'retry-after': String(error.retryAfterSeconds) };
    return toResponse({ ok: false, error: 'ratelimited' }, headers, 429);
  }
  if (error instanceof SlackRefusal) {
    const { provided } = error.details;
    const headers: Record<string, string> = typeof provided === 'string' ? { 'x-oauth-scopes': provided } : {};
    return toResponse({ ok: false, error: error.error, ...error.details }, headers);
  }
  throw error;
}

function toResponse(body: Json, headers: Record<string, string> = {}, status = 200): Response {
  const type = { 'content-type': 'application/json; charset=utf-8' };
  return new Response(JSON.stringify(body), { status, headers: { ...type, ...headers } });
}
