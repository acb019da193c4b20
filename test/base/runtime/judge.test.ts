import { describe, expect, it } from 'vitest';
import { CLAIM_MS, isHeld, takeClaim } from '../../../src/base/runtime/claim';
import { judge, type RetryDecision, stallEndsAt, taskDelaySeconds } from '../../../src/base/runtime/judge';
import { PausedError, PermanentError, TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';

const NOW = 1_000_000;
const transient = new TransientError('502');
const rateLimited = (retryAfterMs: number) => new TransientError('ratelimited', { retryAfterMs });
const later = (ms: number): RetryDecision => ({ type: 'later', dueAt: NOW + ms, failed: true });
const waits = (ms: number): RetryDecision => ({ type: 'later', dueAt: NOW + ms, failed: false });
const gaveUp: RetryDecision = { type: 'give-up', reason: 'too-many-attempts' };

describe('judge()', () => {
  it.each<[string, unknown, number, RetryDecision]>([
    ['retries a transient error immediately', transient, 1, { type: 'again' }],
    ['retries immediately after the second attempt', transient, 2, { type: 'again' }],
    ['waits five seconds after three attempts', transient, 3, later(5_000)],
    ['doubles the wait after each attempt', transient, 4, later(10_000)],
    ['waits 80 seconds after the seventh attempt', transient, 7, later(80_000)],
    ['gives up after the eighth attempt', transient, 8, gaveUp],
    ['retries an unexpected error like a transient one', new TypeError('x is undefined'), 1, { type: 'again' }],
    ['gives up on an unexpected error after the eighth attempt', new TypeError('x is undefined'), 8, gaveUp],
    ['retries thrown values that are not errors', 'thrown', 3, later(5_000)],
    ['waits as long as requested without counting a failure', rateLimited(30_000), 1, waits(30_000)],
    ['waits at least a second when rate limited', rateLimited(0), 1, waits(1_000)],
    ['never gives up because of rate limits', rateLimited(30_000), 99, waits(30_000)],
    [
      'gives up on a permanent error and reports its code',
      new PermanentError('channel_not_found'),
      1,
      giveUp('channel_not_found'),
    ],
    [
      'reports the code of a permanent error even on the last attempt',
      new PermanentError('channel_not_found'),
      8,
      giveUp('channel_not_found'),
    ],
    ['returns "unknown" if no response was received', new UnknownOutcomeError('timeout'), 1, { type: 'unknown' }],
    ['returns "unknown" on the last attempt as well', new UnknownOutcomeError('timeout'), 8, { type: 'unknown' }],
  ])('%s', (_name, error, attempts, verdict) => {
    expect(judge(error, attempts, NOW)).toEqual(verdict);
  });

  it('caps its own delays at fifteen minutes but honors longer requested ones', () => {
    const own = [3, 4, 5, 6, 7].map((attempts) => judge(transient, attempts, 0));

    expect(own.every((verdict) => verdict.type === 'later' && verdict.dueAt <= 900_000)).toBe(true);
    expect(judge(rateLimited(3_600_000), 1, 0)).toEqual({ type: 'later', dueAt: 3_600_000, failed: false });
  });
});

describe('a new Slack message', () => {
  it('is retried three times, at most five seconds apart', () => {
    const verdicts = [1, 2, 3, 4].map((attempts) => judge(transient, attempts, NOW, { isPost: true }));

    expect(verdicts).toEqual([later(2_000), later(4_000), later(5_000), giveUp('post-failed')]);
  });

  it.each([
    ['15 minutes without a deadline', 0, undefined, 15],
    ['15 minutes if the deadline is far off', 0, 600, 15],
    ['a third of a short time to respond', 0, 15, 5],
    ['15 minutes if the deadline has passed', 0, -1, 15],
    ['from its own creation if the stall is older', -60, undefined, 15],
    ['from the last post that Slack accepted', 40, undefined, 55],
  ])('waits %s', (_title, stalledSince, respondBy, expected) => {
    const at = (minutes: number) => NOW + minutes * 60_000;

    expect(stallEndsAt(at(stalledSince), { createdAt: NOW, respondBy: respondBy && at(respondBy) })).toBe(at(expected));
  });
});

describe('a claim', () => {
  it.each([
    ['is held as soon as it is taken', 0, true],
    ['is held for a minute', CLAIM_MS - 1, true],
    ['is free after a minute', CLAIM_MS, false],
  ])('%s', (_name, after, held) => {
    expect(isHeld(takeClaim('post', NOW), NOW + after)).toBe(held);
  });

  it('is free until it is taken', () => {
    expect(isHeld(undefined, NOW)).toBe(false);
  });

  it('outlasts every invocation, which ends within 55 seconds', () => {
    expect(CLAIM_MS).toBeGreaterThan(55_000);
  });
});

function giveUp(reason: string): RetryDecision {
  return { type: 'give-up', reason };
}

describe('the delay of a failed task', () => {
  const paused = new PausedError(NOW, { retryAfterMs: 70_000, backgroundRetryAfterMs: 400_000 });

  it.each<[string, Error, boolean, number]>([
    ['is the usual one if no wait was asked for', transient, false, 4],
    ['is the usual one if a shorter wait was asked for', rateLimited(1_000), false, 4],
    ['is the wait that was asked for, rounded up', rateLimited(120_100), true, 121],
    ['is at most what Forge allows', rateLimited(3_540_000), false, 900],
    ['ends soon after a pause', paused, false, 70],
    ['ends later after a pause for background work', paused, true, 400],
  ])('%s', (_title, error, isBackground, seconds) => {
    expect(taskDelaySeconds(error, 4, { isBackground })).toBe(seconds);
  });
});
