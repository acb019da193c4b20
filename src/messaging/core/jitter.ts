import type { RetryDecision } from '../../base/runtime/judge';
import type { Instant } from '../../base/shared/brand';
import type { Notification } from './model';
import type { DeliveryFailure } from './trace';

const MAX_JITTER_MS = 300_000;
const FIRST_JITTER_MS = 4_000;
/**
 * The time over which emails are spread after their first rate limit, their second, and so on. Each attempt costs REST
 * points for the reader's access and address, and a service may take only two emails a second.
 */
const EMAIL_SPREADS_MS = {
  urgent: [0, 10_000, 60_000],
  ordinary: [0, 60_000, MAX_JITTER_MS],
  bulk: [60_000, MAX_JITTER_MS],
};

export type WaitingMessage = Pick<Notification, 'key' | 'createdAt' | 'claim'> & {
  /** How many times the message has been rate-limited. Digests don't store this count. */
  readonly rateLimits?: number | 'not-counted';
  readonly isUrgent?: boolean;
  /** Whether many others are being sent at the same time. */
  readonly isBulk?: boolean;
};

/**
 * Slack and email services return the same retry delay for every message they reject, so the retries would keep
 * colliding. To spread them out, each message adds a different fraction of the time it has already waited, up to five
 * minutes. New emails haven't waited yet, so they have `EMAIL_SPREADS_MS`.
 */
export function addJitter(
  message: WaitingMessage,
  { verdict, isRateLimited }: DeliveryFailure,
  at: Instant,
): RetryDecision {
  const { key, createdAt, claim, rateLimits = 0 } = message;
  const doing = claim?.doing;
  const isAskedToWait = verdict.type === 'later' && !verdict.failed;
  const isNewMessage = doing === 'post' || doing === 'email';
  if (!isAskedToWait || !isNewMessage) return verdict;

  // A post's age may come from a pause of its workspace, and not from collisions. So its jitter is also capped: at 4
  // seconds for its first rate limit, 8 for the second, and so on.
  const growsWithRefusals = doing === 'post' && isRateLimited && rateLimits !== 'not-counted';
  const maxMs = growsWithRefusals ? FIRST_JITTER_MS * 2 ** rateLimits : MAX_JITTER_MS;
  const byAgeMs = Math.min(Math.max(0, at - createdAt), maxMs, MAX_JITTER_MS);
  const spreadMs = doing === 'email' && isRateLimited ? emailSpreadMs(message, byAgeMs) : byAgeMs;
  return { ...verdict, dueAt: verdict.dueAt + Math.floor(fractionOf(key) * spreadMs) };
}

function emailSpreadMs({ rateLimits = 0, isUrgent, isBulk }: WaitingMessage, byAgeMs: number): number {
  const earlierLimits = rateLimits === 'not-counted' ? 0 : rateLimits;
  const choose = (spreadsMs: readonly number[]): number => spreadsMs[earlierLimits] ?? Math.max(...spreadsMs);
  if (isUrgent) return choose(EMAIL_SPREADS_MS.urgent);
  return Math.max(byAgeMs, choose(isBulk ? EMAIL_SPREADS_MS.bulk : EMAIL_SPREADS_MS.ordinary));
}

/** A number from 0 to 1, taken from the hexadecimal hash at the end of the key. */
function fractionOf(key: string): number {
  const fraction = Number.parseInt(key.slice(-6), 16) / 0x1_00_00_00;
  return Number.isNaN(fraction) ? 0 : fraction;
}
