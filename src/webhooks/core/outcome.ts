import type { Notification, Reason } from '../../delivery/core/model';
import { retryAt } from '../../ledger/judge';
import type { Instant } from '../../shared/brand';
import type { Receiver } from '../receivers';

/** `isFinal`: another attempt would fail too. `waitMs`: what the receiver asked for. */
export type Failure = { readonly reason: Reason; readonly isFinal?: boolean; readonly waitMs?: number };

/** Outlasts a weekend. After that, an event is shown as failed and can be resent. */
const KEEP_TRYING_MS = 72 * 3_600_000;
const LONGEST_PAUSE_MS = 5 * 60_000;

const owedSince = (row: Notification): Instant => row.replayed?.at ?? row.createdAt;

export const isOverdue = (row: Notification, at: Instant): boolean => at - owedSince(row) > KEEP_TRYING_MS;

export const arrived = (row: Notification, body: object, at: Instant): Notification => ({
  ...row,
  progress: { status: 'sent' },
  attempts: 0,
  waitsFor: undefined,
  sent: { at, attempts: row.attempts + 1, text: [JSON.stringify(body, null, 2)] },
});

export const givenUp = (row: Notification, reason: Reason): Notification => ({
  ...row,
  waitsFor: undefined,
  progress: { status: 'dead', reason },
});

export function missed(row: Notification, { reason, isFinal }: Failure, at: Instant): Notification {
  const tried = { ...row, attempts: row.attempts + 1 };
  return isFinal ? givenUp(tried, reason) : { ...tried, waitsFor: reason, retryAt: retryAt(owedSince(row), at, {}) };
}

/** A failure pauses all events of the webhook, so an outage costs few calls however many are waiting. */
export function afterAttempt(receiver: Receiver, failure: Failure | undefined, at: Instant): Receiver {
  if (failure === undefined) return { sentAt: at, pausedUntil: 0 };
  const { reason, isFinal, waitMs = 0 } = failure;
  const since = receiver.failure?.since ?? at;
  const backoff = isFinal ? 0 : retryAt(since, at, { longestMs: LONGEST_PAUSE_MS });
  return { sentAt: receiver.sentAt, failure: { since, reason }, pausedUntil: Math.max(backoff, at + waitMs) };
}
