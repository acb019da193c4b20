import { AsyncLocalStorage } from 'node:async_hooks';
import { scheduler } from 'node:timers/promises';
import { z } from 'zod';
import { type Scope, withScope } from '../../sandbox/forge/globals';
import { accountOf, PEOPLE } from './cast';

/** An outgoing call of the app. */
type Outgoing = {
  readonly where: string;
  /** Undefined in calls to Forge. */
  readonly authorization: string | undefined;
  readonly body: string;
  send(body?: string): Promise<Response>;
};
export type Tamper = (call: Outgoing) => Promise<Response>;

type Handler = (...args: unknown[]) => unknown;
const isHandler = (value: unknown): value is Handler => typeof value === 'function';

/** Wraps the app's functions so that each outgoing call passes through `tamper`. */
export const tampered = (app: Readonly<Record<string, unknown>>, tamper: Tamper): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(app).map(([name, value]) => [name, isHandler(value) ? through(value, tamper) : value]),
  );

function through(handler: Handler, tamper: Tamper): Handler {
  return (...args) => {
    const outer = AsyncLocalStorage.snapshot();
    const scope: Scope = {
      runtime: Reflect.get(globalThis, '__forge_runtime__'),
      env: process.env,
      memory: new Map(),
      now: () => outer(() => Date.now()),
      wait: (ms) => outer(() => scheduler.wait(ms)),
      timeout: (ms) => outer(() => AbortSignal.timeout(ms)),
      async fetch(...about) {
        const request = new Request(...about);
        const body = await request.clone().text();
        const send = (changed = body) =>
          outer(() => fetch(changed === body ? request.clone() : new Request(request.clone(), { body: changed })));
        const authorization = request.headers.get('authorization') ?? undefined;
        return tamper({ where: request.url, authorization, body, send });
      },
      forgeFetch(target, path, init = {}) {
        const forgeFetch: Scope['forgeFetch'] = Reflect.get(globalThis, '__forge_fetch__');
        const body = String(init.body ?? '');
        const send = (changed = body) =>
          outer(() => forgeFetch(target, path, init.body === undefined ? init : { ...init, body: changed })).then(
            toWholeResponse,
          );
        return tamper({ where: path, authorization: undefined, body, send });
      },
    };
    return withScope(scope, () => handler(...args));
  };
}

/** The sandbox's store answers with only the members that @forge/kvs reads, but a defect may read any. */
const toWholeResponse = async (answer: Response): Promise<Response> =>
  answer instanceof Response ? answer : new Response((await answer.text()) || null, { status: answer.status });

/** Sends a call twice. */
export const twice =
  (where: RegExp): Tamper =>
  async (call) => {
    const answer = await call.send();
    if (where.test(call.where)) await call.send();
    return answer;
  };

/** Reports success for a Slack call without sending it. */
export const pretended =
  (where: RegExp, about: RegExp): Tamper =>
  async (call) => {
    const isMeant = where.test(call.where) && about.test(decodeURIComponent(call.body.replaceAll('+', ' ')));
    return isMeant ? Response.json({ ok: true, channel: 'D0NOWHERE', ts: '1791792000.000100' }) : call.send();
  };

/** Reports success for a Jira call without sending it. */
export const dropped =
  (where: RegExp, about: RegExp): Tamper =>
  async (call) =>
    where.test(call.where) && about.test(call.body) ? new Response(null, { status: 204 }) : call.send();

/** Fakes Jira's responses so that everyone is active and may see every work item. */
export const showAllWorkItems: Tamper = async (call) => {
  const account = /\/viewissue\/search\?.*accountId=([^&]+)/.exec(call.where)?.[1];
  return account === undefined ? call.send() : Response.json([{ accountId: decodeURIComponent(account) }]);
};

const keys = z.array(z.looseObject({ key: z.string(), entityName: z.string().optional() }));
const batch = z.object({ successfulKeys: keys, failedKeys: keys });

/** Fakes the store's responses so that everyone without a delegation has delegated to this person. */
export const delegatingTo =
  (delegate: string): Tamper =>
  async (call) => {
    const answer = await call.send();
    if (!call.where.endsWith('/batch/get') || !answer.ok) return answer;
    const { successfulKeys, failedKeys } = batch.parse(await answer.json());
    const invented = failedKeys.flatMap(({ key, entityName }) => {
      const handle = PEOPLE.find((each) => each !== delegate && key.includes(each));
      if (entityName !== 'delegation' || handle === undefined) return [];
      const person = accountOf(handle);
      const period = { from: 0, until: Date.UTC(2030, 0), createdAt: 0, createdBy: person };
      const rules = [{ id: 'invented', person, definitions: 'all', to: [accountOf(delegate)], ...period }];
      return [{ key, entityName, value: { version: 1, data: { v: 1, person, rules } } }];
    });
    return Response.json({
      successfulKeys: [...successfulKeys, ...invented],
      failedKeys: failedKeys.filter(({ key }) => !invented.some((each) => each.key === key)),
    });
  };

/** Fakes the store's responses so that every outside reader was shown every content. */
export const shownEverything: Tamper = async (call) => {
  const [key] = /shown:\w+/.exec(call.body) ?? [];
  if (key === undefined || !call.where.endsWith('/batch/get')) return call.send();
  return Response.json({ successfulKeys: [{ key, value: { v: 1, expiresAt: Date.UTC(2100, 0) } }], failedKeys: [] });
};

/** Replaces text in the request body of outgoing calls. */
export const rewritten =
  (before: string, after: string): Tamper =>
  (call) =>
    call.body.includes(before) ? call.send(call.body.replaceAll(before, after)) : call.send();

/** Changes the response to a call. */
export const misread =
  (where: RegExp, before: string | RegExp, after: string): Tamper =>
  async (call) => {
    const answer = await call.send();
    if (!where.test(call.where) || answer.body === null) return answer;
    const text = (await answer.text()).replaceAll(before, after);
    return new Response(text, { status: answer.status, headers: answer.headers });
  };

/** Changes a stored value as it is read. */
export const forgetting = (before: string | RegExp, after: string): Tamper => misread(/\/api\/v1\//, before, after);
