import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { StoreRef } from '../../../src/base/ports';
import { toSlackTeamId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import { CHANNEL_LIMITS, createPacing, METHOD_LIMITS, type PacedCall } from '../../../src/clients/slack/rate-pacing';
import { readContract } from '../../support/contracts';
import { fakeClock, fakeLog, START } from '../../support/fake-ports';

const TEAM = toSlackTeamId('T0LIGHT01');
const OTHER_TEAM = toSlackTeamId('T0OTHER01');
const LOOKUP: PacedCall = { method: 'users.lookupByEmail', team: TEAM };
const POST: PacedCall = { method: 'chat.postMessage', team: TEAM, channel: 'C0RELEASES' };
const ELSEWHERE: PacedCall = { ...POST, channel: 'C0OTHER' };

function given(values = new Map<string, unknown>()) {
  const clock = fakeClock();
  const log = fakeLog();
  const reads: string[][] = [];
  const writes: { key: string; value: unknown; ttlSeconds: number }[] = [];
  const store = {
    async getMany(refs: readonly StoreRef[]) {
      reads.push(refs.map(({ key }) => key));
      return new Map(refs.flatMap(({ key }) => (values.has(key) ? [[key, values.get(key)] as const] : [])));
    },
    async setMany(entries: readonly { key: string; value: unknown }[], ttlSeconds: number) {
      writes.push(...entries.map((each) => ({ ...each, ttlSeconds })));
      for (const { key, value } of entries) values.set(key, value);
    },
  };
  return { clock, log, reads, writes, values, pacing: createPacing({ clock, store, log }) };
}

const times = (count: number, { admit }: { admit: (call: PacedCall) => unknown }, call: PacedCall) =>
  Array.from({ length: count }, () => admit(call));

const allowed = ({ method, team, channel }: PacedCall) =>
  method === 'chat.postMessage'
    ? { key: `${team} ${channel}`, count: 1, windowMs: 1_000 }
    : { key: `${team} ${method}`, count: 20, windowMs: 60_000 };

const contract = readContract('slack/rate_limit_tiers.json');

describe.skipIf(contract === undefined)('the rate limit', () => {
  const tiers = contract === undefined ? {} : z.record(z.string(), z.string()).parse(contract);
  const perMinute: Record<string, number> = { Tier1: 1, Tier2: 20, Tier3: 50, Tier4: 100 };

  it.each([...METHOD_LIMITS])('for %s matches its documented tier', (method, limit) => {
    expect(limit).toEqual({ count: perMinute[tiers[method] ?? ''], windowMs: 60_000 });
  });

  it.each([...CHANNEL_LIMITS.keys()])('for %s is in a special tier and applies per channel', (method) => {
    expect(tiers[method]).toMatch(/^SpecialTier_/);
    expect(METHOD_LIMITS.has(method)).toBe(false);
  });
});

describe('pacing within one invocation', () => {
  it('never waits longer than the window after the clock was set back', () => {
    const { pacing, clock } = given();
    pacing.admit(POST);
    clock.advance(-90_000);

    expect(pacing.admit(POST)).toEqual({ waitMs: 1_000 });
  });

  it('allows as many lookups per minute as Slack does', () => {
    const { pacing, clock } = given();

    expect(new Set(times(50, pacing, LOOKUP))).toEqual(new Set(['go']));
    clock.advance(20_000);
    expect(pacing.admit(LOOKUP)).toEqual({ waitMs: 40_000 });
    clock.advance(40_000);
    expect(pacing.admit(LOOKUP)).toBe('go');
  });

  it('allows one message per second in each channel', () => {
    const { pacing, clock } = given();

    expect([pacing.admit(POST), pacing.admit(ELSEWHERE)]).toEqual(['go', 'go']);
    clock.advance(300);
    expect(pacing.admit(POST)).toEqual({ waitMs: 700 });
    clock.advance(700);
    expect(pacing.admit(POST)).toBe('go');
  });

  it('does not delay a method without a limit', () => {
    const { pacing } = given();

    expect(new Set(times(500, pacing, { method: 'auth.test', team: TEAM }))).toEqual(new Set(['go']));
  });

  it('allows a call without using the store', () => {
    const { pacing, reads, writes } = given();

    times(60, pacing, LOOKUP);

    expect([reads, writes]).toEqual([[], []]);
  });

  it('allows exactly the calls within the limits', async () => {
    const calls = fc.array(
      fc.record({
        gapMs: fc.oneof({ weight: 9, arbitrary: fc.nat(200) }, { weight: 1, arbitrary: fc.nat(30_000) }),
        method: fc.constantFrom('users.list', 'conversations.list', 'chat.postMessage'),
        team: fc.constantFrom(TEAM, TEAM, TEAM, OTHER_TEAM),
        channel: fc.constantFrom('C1', 'C2'),
      }),
      { minLength: 100, maxLength: 200, size: 'max' },
    );

    await fc.assert(
      fc.property(calls, (asked) => {
        const { pacing, clock } = given();
        const gone = new Map<string, number[]>();
        for (const { gapMs, ...call } of asked) {
          clock.advance(gapMs);
          const { key, count, windowMs } = allowed(call);
          const past = gone.get(key) ?? [];
          const inWindow = past.filter((at) => at > clock.now() - windowMs).length;

          const went = pacing.admit(call) === 'go';

          expect(went).toBe(inWindow < count);
          gone.set(key, went ? [...past, clock.now()] : past);
        }
      }),
      { numRuns: 200 },
    );
  });
});

describe('a pause', () => {
  it('applies only to its channel if it lasts a second', async () => {
    const { pacing, clock } = given();

    await pacing.notePause(POST, 1_000);

    expect(pacing.admit(POST)).toEqual({ waitMs: 1_000 });
    expect(pacing.admit(ELSEWHERE)).toBe('go');
    expect(pacing.admit(LOOKUP)).toBe('go');
    clock.advance(1_000);
    expect(pacing.admit(POST)).toBe('go');
  });

  it('applies to all posts of the workspace if it lasts more than a second', async () => {
    const { pacing, clock } = given();

    await pacing.notePause(POST, 7_000);

    expect(pacing.admit(POST)).toEqual({ waitMs: 7_000 });
    expect(pacing.admit(ELSEWHERE)).toEqual({ waitMs: 7_000 });
    expect(pacing.pausedUntil({ method: 'chat.postMessage', team: TEAM })).toBe(START + 7_000);
    expect(pacing.admit({ ...POST, team: OTHER_TEAM })).toBe('go');
    expect(pacing.admit({ ...POST, method: 'chat.update' })).toBe('go');
    clock.advance(7_000);
    expect(pacing.admit(ELSEWHERE)).toBe('go');
  });

  it('is stored under its own key with its end time', async () => {
    const { pacing, writes } = given();

    await pacing.notePause(POST, 1_000);
    await pacing.notePause(POST, 7_000);
    await pacing.notePause({ ...LOOKUP, channel: 'C1' }, 90_000);

    expect(writes).toEqual([
      { key: 'slack-pause:T0LIGHT01:chat.postMessage:C0RELEASES', value: { until: START + 1_000 }, ttlSeconds: 60 },
      { key: 'slack-pause:T0LIGHT01:chat.postMessage', value: { until: START + 7_000 }, ttlSeconds: 60 },
      { key: 'slack-pause:T0LIGHT01:users.lookupByEmail', value: { until: START + 90_000 }, ttlSeconds: 90 },
    ]);
  });

  it('does not replace a longer pause', async () => {
    const { pacing, writes } = given(
      new Map([['slack-pause:T0LIGHT01:users.lookupByEmail', { until: START + 60_000 }]]),
    );

    await pacing.notePause(LOOKUP, 7_000);

    expect(writes).toEqual([]);
    expect(pacing.admit(LOOKUP)).toEqual({ waitMs: 60_000 });
  });

  it('is picked up by another invocation as part of a batched read', async () => {
    const first = given();
    await first.pacing.notePause(POST, 1_000);
    await first.pacing.notePause(LOOKUP, 7_000);
    const second = given(first.values);
    const calls = [POST, POST, ELSEWHERE, LOOKUP];

    expect(second.pacing.refs(calls).map(({ key }) => key)).toEqual([
      'slack-pause:T0LIGHT01:chat.postMessage:C0RELEASES',
      'slack-pause:T0LIGHT01:chat.postMessage',
      'slack-pause:T0LIGHT01:chat.postMessage:C0OTHER',
      'slack-pause:T0LIGHT01:users.lookupByEmail',
    ]);
    second.pacing.learn(calls, first.values);

    expect(second.pacing.admit(POST)).toEqual({ waitMs: 1_000 });
    expect(second.pacing.admit(ELSEWHERE)).toBe('go');
    expect(second.pacing.admit(LOOKUP)).toEqual({ waitMs: 7_000 });
    expect(second.reads).toEqual([]);
  });

  it('is included in waitMs() in another invocation, at one store read per call', async () => {
    const first = given();
    await first.pacing.notePause(LOOKUP, 7_000);
    const second = given(first.values);

    expect(await second.pacing.waitMs(LOOKUP)).toBe(7_000);
    second.clock.advance(7_000);
    expect(await second.pacing.waitMs(LOOKUP)).toBe(0);

    expect(second.reads).toHaveLength(2);
    expect(new Set(times(50, second.pacing, LOOKUP))).toEqual(new Set(['go']));
    expect(await second.pacing.waitMs(LOOKUP)).toBe(60_000);
  });

  it.each([
    ['is in the past', { until: START - 1 }, 'go'],
    ['cannot be read', { till: START + 9_000 }, 'go'],
    ['is too far in the future', { until: START + 1e12 }, { waitMs: 3_600_000 }],
  ])('is ignored or capped if the stored value %s', (_what, value, verdict) => {
    const { pacing } = given();

    pacing.learn([LOOKUP], new Map([['slack-pause:T0LIGHT01:users.lookupByEmail', value]]));

    expect(pacing.admit(LOOKUP)).toEqual(verdict);
  });

  it('applies to this invocation even if the store fails', async () => {
    const clock = fakeClock();
    const log = fakeLog();
    const fails = () => Promise.reject(new TransientError('store: unreachable'));
    const pacing = createPacing({ clock, log, store: { getMany: fails, setMany: fails } });

    await pacing.notePause(POST, 7_000);

    expect(pacing.admit(POST)).toEqual({ waitMs: 7_000 });
    expect(log.lines).toMatchObject([{ event: 'slack-pause-not-shared', fields: { code: 'store: unreachable' } }]);
  });

  it('has a valid store key for any channel name', async () => {
    const { pacing, writes } = given();

    await pacing.notePause({ ...POST, channel: '#größe/1' }, 1_000);

    expect(writes[0]?.key).toMatch(/^[a-zA-Z0-9:._\s\-#]+$/);
  });
});
