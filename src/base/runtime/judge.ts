import type { Instant } from '../shared/brand';
import { MAX_DELAY_SECONDS } from '../shared/durations';
import { PausedError, PermanentError, TransientError, UnknownOutcomeError } from '../shared/errors';

export type RetryDecision =
  /** Retry immediately, in this invocation. */
  | { readonly type: 'again' }
  /**
   * `failed` is false if the remote service asked us to wait, which does not count as an attempt. Neither does a
   * message's wait for a service that is down, whose reason is in `waitsFor`.
   */
  | { readonly type: 'later'; readonly dueAt: Instant; readonly failed: boolean; readonly waitsFor?: string }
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
 * can't cause a notification to be lost. Rate limits never use up attempts. `isPost` is set for a new Slack message.
 */
export function judge(error: unknown, attempts: number, now: Instant, { isPost = false } = {}): RetryDecision {
  if (error instanceof UnknownOutcomeError) return { type: 'unknown' };
  if (error instanceof PermanentError) return { type: 'give-up', reason: error.code };

  const requestedMs = requestedDelayMs(error);
  if (requestedMs !== undefined)
    return { type: 'later', dueAt: now + Math.max(requestedMs, SHORTEST_WAIT_MS), failed: false };

  if (isPost) return judgePost(attempts, now);
  if (attempts >= MAX_ATTEMPTS) return { type: 'give-up', reason: 'too-many-attempts' };
  if (attempts < QUICK_ATTEMPTS) return { type: 'again' };

  const backoff = Math.min(FIRST_DELAY_MS * 2 ** (attempts - QUICK_ATTEMPTS), LONGEST_DELAY_MS);
  return { type: 'later', dueAt: now + backoff, failed: true };
}

/** Whether the remote service asked for a delay, rather than failing. */
export const isAskedToWait = (decision: RetryDecision): boolean =>
  decision.type === 'later' && !decision.failed && !isOutageWait(decision);

export const isOutageWait = (decision: RetryDecision): boolean =>
  decision.type === 'later' && decision.waitsFor !== undefined;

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
  const waitingSince = Math.max(stalledSince, createdAt);
  const hasTimeToRespond = respondBy !== undefined && respondBy > createdAt;
  if (!hasTimeToRespond) return waitingSince + POST.longestStallMs;
  const thirdMs = Math.ceil((respondBy - createdAt) / 3);
  return waitingSince + Math.min(POST.longestStallMs, thirdMs);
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
  const delayMs = requestedDelayMs(error) ?? Math.min(now - since, longestMs);
  return now + Math.max(delayMs, FIRST_DELAY_MS);
}

/**
 * The delay before a failed task or event runs again: `usualSeconds`, or longer if the remote service asked for that.
 * A pause for Atlassian's hourly quota can outlast Forge's longest delay. The task then wakes early and asks again.
 */
export function taskDelaySeconds(error: unknown, usualSeconds: number, { isBackground = false } = {}): number {
  const requestedMs = requestedDelayMs(error);
  const waitMs = isBackground && error instanceof PausedError ? error.backgroundRetryAfterMs : (requestedMs ?? 0);
  return Math.min(Math.max(usualSeconds, Math.ceil(waitMs / 1_000)), MAX_DELAY_SECONDS);
}

/** The delay that the remote service asked for, as with `Retry-After`. */
const requestedDelayMs = (error: unknown): number | undefined =>
  error instanceof TransientError ? error.retryAfterMs : undefined;
