import type { Instant } from '../shared/brand';
import { MAX_DELAY_SECONDS } from '../shared/durations';
import { PausedError, PermanentError, TransientError, UnknownOutcomeError } from '../shared/errors';

export type RetryDecision =
  /** Retry immediately, in this invocation. */
  | { readonly type: 'again' }
  /** `failed` is false if the remote service asked us to wait, which does not count as an attempt. */
  | { readonly type: 'later'; readonly dueAt: Instant; readonly failed: boolean }
  | { readonly type: 'give-up'; readonly reason: string }
  /** The call may have succeeded, so it must not be repeated. */
  | { readonly type: 'unknown' };

const QUICK_ATTEMPTS = 3;
const MAX_ATTEMPTS = 8;
const SHORTEST_WAIT_MS = 1_000;
const FIRST_DELAY_MS = 5_000;
const LONGEST_DELAY_MS = 900_000;
/** A new Slack message can fall back to email, so Baton gives up on it much sooner than on other work. */
const POST = { retries: 3, firstDelayMs: 2_000, longestDelayMs: 5_000, longestStallMs: 900_000 };

/** The reason code for a new Slack message that ran out of retries. Slack accepted none of the attempts. */
export const POST_FAILED = 'post-failed';

/**
 * The single retry policy. `attempts` includes the attempt that just failed. Unknown errors are retried, so that a bug
 * can't cause a notification to be lost. Rate limits never use up attempts.
 */
export function judge(error: unknown, attempts: number, now: Instant, { isPost = false } = {}): RetryDecision {
  if (error instanceof UnknownOutcomeError) return { type: 'unknown' };
  if (error instanceof PermanentError) return { type: 'give-up', reason: error.code };

  const asked = error instanceof TransientError ? error.retryAfterMs : undefined;
  if (asked !== undefined) return { type: 'later', dueAt: now + Math.max(asked, SHORTEST_WAIT_MS), failed: false };

  if (isPost) return judgePost(attempts, now);
  if (attempts >= MAX_ATTEMPTS) return { type: 'give-up', reason: 'too-many-attempts' };
  if (attempts < QUICK_ATTEMPTS) return { type: 'again' };

  const backoff = Math.min(FIRST_DELAY_MS * 2 ** (attempts - QUICK_ATTEMPTS), LONGEST_DELAY_MS);
  return { type: 'later', dueAt: now + backoff, failed: true };
}

/** Whether the remote service asked for a delay, rather than failing. */
export const isAskedToWait = (verdict: RetryDecision): boolean => verdict.type === 'later' && !verdict.failed;

function judgePost(attempts: number, now: Instant): RetryDecision {
  if (attempts > POST.retries) return { type: 'give-up', reason: POST_FAILED };
  const backoff = Math.min(POST.firstDelayMs * 2 ** (attempts - 1), POST.longestDelayMs);
  return { type: 'later', dueAt: now + backoff, failed: true };
}

/**
 * When to give up on a new message if its Slack workspace hasn't accepted a post since `stalledSince`. The message
 * waits 15 minutes or a third of its reader's time to respond, whichever is shorter.
 */
export function stallEndsAt(
  stalledSince: Instant,
  { createdAt, respondBy }: { createdAt: Instant; respondBy?: Instant | undefined },
): Instant {
  const thirdMs = respondBy !== undefined && respondBy > createdAt ? Math.ceil((respondBy - createdAt) / 3) : undefined;
  return Math.max(stalledSince, createdAt) + Math.min(POST.longestStallMs, thirdMs ?? POST.longestStallMs);
}

/** Recognizes the different rate limit errors of Jira, Confluence, Slack and the mail services. */
export const isRateLimit = (error: unknown): boolean =>
  error instanceof TransientError && /rate.?limited| 429$/.test(error.message);

/**
 * Returns the next retry time for work that is never abandoned. Uses the delay that the service asked for, if any, and
 * otherwise waits as long as the work has already been failing.
 */
export function retryAt(
  since: Instant,
  now: Instant,
  { error, longestMs = LONGEST_DELAY_MS }: { error?: unknown; longestMs?: number },
): Instant {
  const asked = error instanceof TransientError ? error.retryAfterMs : undefined;
  return now + Math.max(asked ?? Math.min(now - since, longestMs), FIRST_DELAY_MS);
}

/**
 * The delay before a failed task or event runs again: `usualSeconds`, or longer if the remote service asked for that.
 * Forge can't delay a task for a whole pause, so the task may wake up in between and ask for another delay.
 */
export function taskDelaySeconds(error: unknown, usualSeconds: number, { isBackground = false } = {}): number {
  const asked = error instanceof TransientError ? error.retryAfterMs : undefined;
  const waitMs = isBackground && error instanceof PausedError ? error.backgroundRetryAfterMs : (asked ?? 0);
  return Math.min(Math.max(usualSeconds, Math.ceil(waitMs / 1_000)), MAX_DELAY_SECONDS);
}
