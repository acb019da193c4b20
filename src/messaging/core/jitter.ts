import type { RetryDecision } from '../../base/ledger/judge';
import type { Instant } from '../../base/shared/brand';
import type { Notification } from './model';
import type { DeliveryFailure } from './trace';

const MAX_JITTER_MS = 300_000;
const FIRST_JITTER_MS = 4_000;

export type WaitingMessage = Pick<Notification, 'key' | 'createdAt' | 'claim'> & {
  /** How many times the message has been rate-limited. Digests don't store this count. */
  readonly rateLimits?: number | 'not-counted';
};

/**
 * Slack and email services return the same retry delay for every message they reject, so the retries would keep
 * colliding. To spread them out, each message adds a different fraction of the time it has already waited, up to five
 * minutes.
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
  const spreadMs = Math.min(Math.max(0, at - createdAt), maxMs, MAX_JITTER_MS);
  return { ...verdict, dueAt: verdict.dueAt + Math.floor(fractionOf(key) * spreadMs) };
}

/** A number from 0 to 1, taken from the hexadecimal hash at the end of the key. */
function fractionOf(key: string): number {
  const fraction = Number.parseInt(key.slice(-6), 16) / 0x1_00_00_00;
  return Number.isNaN(fraction) ? 0 : fraction;
}
