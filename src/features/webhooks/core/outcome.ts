import { retryAt } from '../../../base/runtime/judge';
import type { Instant } from '../../../base/shared/brand';
import { type Notification, type Reason, WITHHELD } from '../../../messaging/core/model';
import { suppress } from '../../../messaging/core/progress';
import type { AccessProblem } from '../body';
import type { Receiver } from '../receivers';

/**
 * Decides what an attempt to send a webhook event changes. `row` is that one event, stored as a notification.
 * `receiver` is the state that all events of the webhook share, such as the backoff after a failure.
 */

/** `isFinal` is true if another attempt would fail too. `waitMs` is the delay that the receiver asked for. */
export type WebhookFailure = { readonly reason: Reason; readonly isFinal?: boolean; readonly waitMs?: number };

/** The state that a delivery attempt changes. */
export type WebhookAttempt = { readonly row: Notification; readonly receiver: Receiver };

/** Long enough to outlast a weekend. After that, an event is shown as failed and can be resent. */
const MAX_RETRY_MS = 72 * 3_600_000;
/** Shorter than `MAX_RETRY_MS`, because each access check costs REST points, and the subject may have been deleted. */
const MAX_ACCESS_RETRY_MS = 3_600_000;
const LONGEST_PAUSE_MS = 5 * 60_000;

/** When an admin resends an event, its time limits start over. */
const waitingSince = (row: Notification): Instant => row.replayed?.at ?? row.createdAt;

export const isOverdue = (row: Notification, at: Instant): boolean => at - waitingSince(row) > MAX_RETRY_MS;

export const afterSuccess = ({ row, receiver }: WebhookAttempt, body: object, at: Instant): WebhookAttempt => ({
  row: {
    ...row,
    progress: { status: 'sent' },
    attempts: 0,
    waitsFor: undefined,
    sent: { at, attempts: row.attempts + 1, text: [JSON.stringify(body, null, 2)] },
  },
  receiver: receiverAfterAttempt(receiver, undefined, at),
});

export const afterFailure = (
  { row, receiver }: WebhookAttempt,
  failure: WebhookFailure,
  at: Instant,
): WebhookAttempt => ({
  row: recordFailedAttempt(row, failure, at),
  receiver: receiverAfterAttempt(receiver, failure, at),
});

/**
 * Handles an event that wasn't sent because the webhook's owner may not be able to see its subject. Only an owner who
 * has left pauses the whole webhook. The other problems concern one subject, so other events go on.
 */
export function afterAccessProblem(attempt: WebhookAttempt, problem: AccessProblem, at: Instant): WebhookAttempt {
  const { row, receiver } = attempt;
  switch (problem) {
    case 'owner-gone':
      return afterFailure(attempt, { reason: 'webhook-owner-gone' }, at);
    case 'no':
      return { row: suppress(row, WITHHELD), receiver: { ...receiver, withheldAt: at } };
    case 'unknown': {
      const failure = { reason: 'webhook-access-refused', isFinal: at - waitingSince(row) > MAX_ACCESS_RETRY_MS };
      // The webhook is shown as failing only once Baton gives up on the event.
      if (failure.isFinal) return afterFailure(attempt, failure, at);
      return { row: recordFailedAttempt(row, failure, at), receiver };
    }
  }
}

/** A failed event isn't retried, so its `retryAt` says when it failed. */
export const markFailed = (row: Notification, reason: Reason, at: Instant): Notification => ({
  ...row,
  retryAt: at,
  waitsFor: undefined,
  progress: { status: 'dead', reason },
});

function recordFailedAttempt(row: Notification, { reason, isFinal }: WebhookFailure, at: Instant): Notification {
  const tried = { ...row, attempts: row.attempts + 1 };
  return isFinal
    ? markFailed(tried, reason, at)
    : { ...tried, waitsFor: reason, retryAt: retryAt(waitingSince(row), at, {}) };
}

/** A failure pauses all of the webhook's events, so an outage costs few calls no matter how many events are waiting. */
export function receiverAfterAttempt(receiver: Receiver, failure: WebhookFailure | undefined, at: Instant): Receiver {
  if (failure === undefined) return { ...receiver, sentAt: at, failure: undefined, pausedUntil: 0 };
  const { reason, isFinal, waitMs = 0 } = failure;
  const since = receiver.failure?.since ?? at;
  // An event with a final failure isn't retried, so it causes no backoff.
  const backoffUntil = isFinal ? 0 : retryAt(since, at, { longestMs: LONGEST_PAUSE_MS });
  return { ...receiver, failure: { since, lastAt: at, reason }, pausedUntil: Math.max(backoffUntil, at + waitMs) };
}
