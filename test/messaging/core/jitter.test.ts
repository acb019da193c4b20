import { describe, expect, it } from 'vitest';
import type { RetryDecision } from '../../../src/base/runtime/judge';
import { addJitter, type WaitingMessage } from '../../../src/messaging/core/jitter';
import type { Operation } from '../../../src/messaging/core/model';
import { notification } from '../../support/builders';
import { START } from '../../support/fake-ports';

const asked = (at: number): RetryDecision => ({ type: 'later', dueAt: at + 1_000, failed: false });
const mail = (key: string, doing: Operation = 'email') =>
  notification({ key, claim: { doing, until: START + 60_000 } });
const dueAfter = (key: string, waitedMs: number, doing?: Operation) => {
  const at = START + waitedMs;
  const verdict = addJitter(mail(key, doing), { verdict: asked(at), isRateLimited: false }, at);
  return verdict.type === 'later' ? verdict.dueAt - at : undefined;
};

describe('messages that Slack or the mail service defers', () => {
  it.each<[string, string, number, number]>([
    ['are first retried at exactly the requested time', 'apr-1:000000000000000000800000', 0, 1_000],
    [
      'are delayed further by a key-based fraction of the time already waited',
      'apr-1:000000000000000000800000',
      10_000,
      6_000,
    ],
    ['are delayed by at most five extra minutes', 'apr-1:000000000000000000ffffff', 3_600_000, 300_999],
    ['get no extra delay if their key-based fraction is zero', 'apr-1:ffffffffffffffffff000000', 3_600_000, 1_000],
  ])('%s', (_what, key, waitedMs, dueMs) => {
    expect(dueAfter(key, waitedMs)).toBe(dueMs);
  });

  it('are spread over a minute', () => {
    const keys = Array.from({ length: 192 }, (_, index) => `apr-1:${(index * 87_381).toString(16).padStart(24, '0')}`);
    const seconds = keys.map((key) => Math.floor((dueAfter(key, 60_000) ?? 0) / 1_000));

    expect(new Set(seconds).size).toBeGreaterThan(40);
  });

  it('are spread out for Slack posts as well as emails', () => {
    expect(dueAfter('apr-1:000000000000000000800000', 10_000, 'post')).toBe(6_000);
  });

  it.each([
    [undefined, 3_000],
    [3, 17_000],
    [20, 151_000],
  ])('are spread according to how often they were rate limited (count: %s)', (rateLimits, dueMs) => {
    const at = START + 3_600_000;
    const row = { ...mail('apr-1:000000000000000000800000', 'post'), rateLimits };

    expect(addJitter(row, { verdict: asked(at), isRateLimited: true }, at)).toMatchObject({ dueAt: at + dueMs });
  });

  it('are spread out by age alone for digests, which don’t track how often they were rate limited', () => {
    const at = START + 60_000;
    const digest = { ...mail('digest:000000000000000000800000', 'post'), rateLimits: 'not-counted' as const };

    expect(addJitter(digest, { verdict: asked(at), isRateLimited: true }, at)).toMatchObject({ dueAt: at + 31_000 });
  });

  it.each<[string, Partial<WaitingMessage>, number]>([
    ['a single one', {}, 1_000],
    ['a single one, for the second time', { rateLimits: 1 }, 31_000],
    ['a single one, for the tenth time', { rateLimits: 9 }, 151_000],
    ['an old one', { createdAt: START - 3_600_000 }, 151_000],
    ['one of many', { isBulk: true }, 31_000],
    ['one of many, for the second time', { isBulk: true, rateLimits: 1 }, 151_000],
    ['a list', { isBulk: true, rateLimits: 'not-counted' }, 31_000],
    ['an urgent one, however old', { isUrgent: true, isBulk: true, createdAt: START - 3_600_000 }, 1_000],
    ['an urgent one, for the second time', { isUrgent: true, rateLimits: 1 }, 6_000],
    ['an urgent one, for the tenth time', { isUrgent: true, rateLimits: 9 }, 31_000],
  ])('are spread by the kind of email that hit a rate limit: %s', (_kind, traits, dueMs) => {
    const email = { ...mail('apr-1:000000000000000000800000'), ...traits };
    const verdict = addJitter(email, { verdict: asked(START), isRateLimited: true }, START);

    expect(verdict).toMatchObject({ dueAt: START + dueMs });
  });

  it('are the only deliveries that get jitter', () => {
    const failed: RetryDecision = { type: 'later', dueAt: START + 5_000, failed: true };

    expect(dueAfter('apr-1:000000000000000000ffffff', 60_000, 'update')).toBe(1_000);
    expect(
      addJitter(mail('apr-1:000000000000000000ffffff'), { verdict: failed, isRateLimited: false }, START + 60_000),
    ).toBe(failed);
  });
});
