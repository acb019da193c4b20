import { Webhook } from 'standardwebhooks';
import type { Ports } from '../../base/ports';
import { tenantHeaders } from '../../base/runtime/tracing';
import { describeError } from '../../base/shared/errors';
import { retryAfterMs } from '../../base/shared/http-answer';
import type { WebhookFailure } from './core/outcome';

export type Post = {
  readonly url: string | undefined;
  readonly secrets: readonly string[];
  readonly id: string;
  readonly body: object;
};

const TIMEOUT_MS = 10_000;
/** These statuses mean that the receiver works, but will never accept this event. */
const REFUSED_EVENT = [400, 413, 422];

/** Sends one event, signed according to https://www.standardwebhooks.com. Returns undefined on success. */
export async function post(
  { http, clock, log, tenant }: Pick<Ports, 'http' | 'clock' | 'log' | 'tenant'>,
  { url, secrets, id, body }: Post,
): Promise<WebhookFailure | undefined> {
  if (secrets.length === 0) return { reason: 'webhook-no-secret' };
  if (url === undefined) return { reason: 'webhook-no-url' };
  const text = JSON.stringify(body);
  const at = clock.now();
  const headers = {
    'content-type': 'application/json',
    ...tenantHeaders(await tenant()),
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(at / 1_000)),
    'webhook-signature': secrets.map((secret) => new Webhook(secret).sign(id, new Date(at), text)).join(' '),
  };
  try {
    const response = await http(url, {
      method: 'POST',
      headers,
      body: text,
      redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    await response.body?.cancel();
    const { ok, status } = response;
    return ok
      ? undefined
      : { reason: `webhook-${status}`, isFinal: REFUSED_EVENT.includes(status), waitMs: retryAfterMs(response) };
  } catch (error) {
    log.warn('webhook-not-reached', { webhookEvent: id, ...describeError(error) });
    const isForbidden = error instanceof Error && error.name === 'REQUEST_EGRESS_ALLOWLIST_ERR';
    return isForbidden ? { reason: 'webhook-not-allowed', isFinal: true } : { reason: 'webhook-no-answer' };
  }
}
