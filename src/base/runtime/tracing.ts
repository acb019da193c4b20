// The log lines and headers by which a request can be followed into Baton and out of it.

import { AsyncLocalStorage } from 'node:async_hooks';
import { createHash } from 'node:crypto';
import type { Log, WebTriggerKey } from '../ports';
import type { StoredRecord } from './record';

const sha256Of = (content: string): string => createHash('sha256').update(content).digest('hex');

/**
 * Log fields for a refused request. The hash identifies repeats and lets a sender find a request, without exposing its
 * content.
 */
export const describeRefusal = (source: WebTriggerKey, reason: string, content: string) => ({
  source,
  reason,
  hash: sha256Of(content),
});

/** A receipt is the one log line that `withReceipt` writes for an incoming web request. */
type RequestReceipt = { id: string; outcome: 'processed' | 'duplicate' | 'rejected' };

const receipts = new AsyncLocalStorage<RequestReceipt>();

/**
 * Sets the ID or outcome on the current request's receipt. The status alone doesn't show the outcome, because Slack
 * gets a 200 for repeats and refusals too. Does nothing outside a request, as in a task.
 */
export function noteOnReceipt(details: Partial<RequestReceipt>): void {
  Object.assign(receipts.getStore() ?? {}, details);
}

/** Logs one line for a request, however it ends. `id` is used unless the request turns out to have its own. */
export async function withReceipt<T extends { readonly status: number }>(
  log: Log,
  { source, id, body }: { source: WebTriggerKey; id: string; body: string },
  respond: () => Promise<T>,
): Promise<T> {
  const receipt: RequestReceipt = { id, outcome: 'processed' };
  let answer: T | undefined;
  try {
    answer = await receipts.run(receipt, respond);
    return answer;
  } finally {
    const outcome = answer === undefined || answer.status >= 400 ? 'rejected' : receipt.outcome;
    log.info('request-receipt', { source, id: receipt.id, hash: sha256Of(body), outcome });
  }
}

/**
 * A correlation ID ties together all that one click or event causes. It follows the work across `await`s, because one
 * invocation can handle several events at once.
 */
const correlations = new AsyncLocalStorage<string>();

/** Makes the calls to Jira and Confluence in `work` carry the correlation ID of a stored event, if there is one. */
export const causedBy = <T>(correlation: string | undefined, work: () => T): T =>
  correlation === undefined ? work() : correlations.run(correlation, work);

export const currentCorrelation = (): string | undefined => correlations.getStore();

/** The correlation ID of the click or event that a record has yet to act on. */
export const pendingCorrelation = ({
  submitted,
  outbox,
}: StoredRecord<unknown, unknown, unknown>): string | undefined => (submitted?.[0] ?? outbox.at(-1))?.correlation;

/** Tells scripts and receivers which installation of Baton they are talking to. */
export const tenantHeaders = (tenant: { cloudId: string; environment: string }): Record<string, string> => ({
  'Baton-Tenant': tenant.cloudId,
  'Baton-Environment': tenant.environment,
});
