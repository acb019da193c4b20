import { z } from 'zod';
import { DAY_MS } from '../../src/base/shared/durations';
import { ADMIN, accountOf, nameOfPlace } from './cast';
import type { Plan } from './plan';
import type { ApiAccess } from './settings';
import type { Attempt, Stage } from './stage';

export type StartMethod = 'web API' | 'automation';
/** A valid request, or the reason why an invalid one must be refused. */
export type StartKind = 'genuine' | 'wrong token' | 'no token' | 'for another requester';

type Start = {
  readonly way: StartMethod;
  readonly kind: StartKind;
  readonly plan: Plan;
  /** A rule's request ID, or a script's idempotency key. Calls that share it are one request. */
  readonly request: string;
};
type ScriptResult = {
  /** The HTTP status, for calls to the web API. */
  readonly status?: number;
  readonly errorCode?: string;
  /** The ID of the approval that this call or an earlier one started. */
  readonly approval?: string | undefined;
  readonly refused: boolean;
};
/** A call by a script or an automation rule to start an approval. */
export type ScriptCall = Start & Attempt<ScriptResult>;

/** Every rule for a plan uses the same request ID. */
const requestIdOf = ({ requestId }: Plan) => `script-${requestId}`;
/** Baton remembers an idempotency key for seven days, so a script takes a new one each week. */
const keyOf = (stage: Stage, { requestId }: Plan) => `key-${requestId}-${Math.floor(stage.now() / (7 * DAY_MS))}`;

const start = (stage: Stage, about: Start, call: () => Promise<ScriptResult>): Promise<ScriptCall> =>
  stage.attempt(about, `${about.way}: start ${about.plan.name} on ${nameOfPlace(about.plan.place)} (${about.kind})`, {
    call,
    words: ({ refused, status }) => (refused ? `refused ${status ?? ''}` : `${status ?? 'done'}`),
  });

const answer = z.object({ approval: z.object({ approval: z.string() }).optional() });
const failure = z.object({ error: z.object({ code: z.string() }) });

const HEADERS: Readonly<Record<StartKind, (secret: string) => Record<string, string>>> = {
  genuine: (secret) => ({ authorization: `Bearer ${secret}` }),
  'for another requester': (secret) => ({ authorization: `Bearer ${secret}` }),
  'wrong token': (secret) => ({ authorization: `Bearer ${secret.slice(0, -4)}0000` }),
  'no token': () => ({}),
};

/** The token acts as an administrator, who may name any requester. */
export function startByApi(stage: Stage, plan: Plan, { url, secret }: ApiAccess, kind: StartKind) {
  const key = keyOf(stage, plan);
  return start(stage, { way: 'web API', kind, plan, request: key }, async () => {
    const { place, requester } = plan;
    const subject = place.kind === 'page' ? { kind: 'page', id: place.id } : { kind: 'work-item', key: place.key };
    const request = { definition: plan.name, subject, requester: accountOf(requester) };
    const response = await stage.sandbox.webTrigger(`${url}/v1/approvals`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': key, ...HEADERS[kind](secret) },
      body: JSON.stringify(request),
    });
    const { status } = response;
    const text = await response.text();
    const approval = response.ok ? answer.parse(JSON.parse(text)).approval?.approval : undefined;
    const errorCode = status === 409 ? failure.parse(JSON.parse(text)).error.code : undefined;
    return { status, errorCode, approval, refused: status >= 400 && status < 500 };
  });
}

const output = z.object({ approvalId: z.string() });

/**
 * A rule acts as its connection's owner, who is either an administrator or a person who can't specify another
 * requester.
 */
export const startByRule = (stage: Stage, plan: Plan, kind: StartKind, owner: string) =>
  start(stage, { way: 'automation', kind, plan, request: requestIdOf(plan) }, async () => {
    const { place, requester, name: definition } = plan;
    const where = place.kind === 'page' ? { pageId: place.id } : { workItemKey: place.key };
    const inputs = { definition, ...where, requester: accountOf(requester), requestId: requestIdOf(plan) };
    const accountId = kind === 'genuine' ? ADMIN : accountOf(owner);
    const result = await stage.sandbox.automate({ action: 'start-approval', inputs, accountId });
    if (result.outcome === 'failed') return { refused: true };
    return { refused: false, approval: output.parse(result.output).approvalId };
  });
