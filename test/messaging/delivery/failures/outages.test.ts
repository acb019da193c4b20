import { expect, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../../src/base/shared/durations';
import { TransientError } from '../../../../src/base/shared/errors';
import { createOutages, isStale, type Service } from '../../../../src/messaging/delivery/failures/outages';
import { afterAcceptance } from '../../../../src/messaging/delivery/failures/slack-refusals';
import { fakeClock, fakeLog } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';
import { team } from '../../workspaces/given-connections';

function given(service: Service) {
  const clock = fakeClock();
  return { clock, outages: createOutages({ clock, store: createMemoryStore({ clock }), log: fakeLog() }, service) };
}

it.each([
  ['http-503', HOUR_MS - 1, false],
  ['http-503', HOUR_MS, true],
  ['mail-key-refused', 3 * DAY_MS, false],
  ['mail-plan-used', 3 * DAY_MS, false],
])('decides whether %s is stale after %i ms: %s', (reason, now, expected) => {
  expect(isStale({ since: 0, lastAt: 0, reason }, now)).toBe(expected);
});

it.each([
  ['mail', 0],
  ['slack', HOUR_MS],
] as const)('counts two failures of %s, an hour apart, as an outage of %i ms', async (service, lengthMs) => {
  const { clock, outages } = given(service);
  await outages.noteFailure(new TransientError('http-503'));
  clock.advance(HOUR_MS);
  await outages.noteFailure(new TransientError('http-503'));

  expect((await outages.loadCurrent())?.since).toBe(clock.now() - lengthMs);
});

it('doesn’t revive an old stall with a single rate limit', async () => {
  const { clock, outages } = given('slack');
  const limit = () => outages.noteFailure(new TransientError('ratelimited', { retryAfterMs: 1_000 }), team('T1'));
  await limit();
  await outages.noteGivenUp(team('T1'), clock.now());
  expect(await outages.loadStallOutage([team('T1')])).toBeDefined();
  clock.advance(DAY_MS);
  await limit();

  expect(await outages.loadStallOutage([team('T1')])).toBeUndefined();
});

it('doesn’t blame the service for a failure of Forge’s store', async () => {
  const { outages } = given('mail');
  await outages.noteFailure(new TransientError('store 503'));

  expect(await outages.loadCurrent()).toBeUndefined();
});

it('repeats an alert until it has reached someone', async () => {
  const { outages } = given('slack');
  const send = vi.fn(async () => true).mockResolvedValueOnce(false);
  for (let run = 0; run < 3; run += 1) await outages.alertDaily(send);

  expect(send).toHaveBeenCalledTimes(2);
});

it('keeps the refusal of one workspace when another accepts a post', () => {
  const refusals = ['T1', 'T2'].map((id) => ({ team: id, code: 'missing_scope', since: 0, kinds: ['direct'] }));

  expect(afterAcceptance(refusals, { team: 'T2', surface: 'direct' })).toEqual([refusals[0]]);
});
