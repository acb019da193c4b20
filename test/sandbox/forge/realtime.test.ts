import { publish, publishGlobal, signRealtimeToken } from '@forge/realtime';
import { expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import type { Subscription } from '../../../sandbox/forge/realtime';
import { ADA, callHook, fakeSandbox, hookOf, readJson } from './fake-app';

const HOUR_MS = 3_600_000;
const CHANNEL = 'item-1';

async function open() {
  let work: () => Promise<unknown>;
  const sandbox = await fakeSandbox({ hook: hookOf(() => work()) });
  function run<T>(next: () => Promise<T>): Promise<T> {
    work = next;
    return readJson<T>(callHook(sandbox));
  }
  return {
    sandbox,
    run,
    sign: async (permission: 'subscribe' | 'publish', claims: object = { id: 1 }, channel = CHANNEL): Promise<string> =>
      (await run(() => signRealtimeToken(channel, claims, [permission]))).token,
    send: (payload: string, token?: string) => run(() => publishGlobal(CHANNEL, payload, { token })),
    listen(options: Partial<Subscription> = {}): unknown[] {
      const heard: unknown[] = [];
      sandbox.realtime.subscribe({ channel: CHANNEL, ...options }, (payload) => heard.push(payload));
      return heard;
    },
  };
}

it('delivers an event only where the channel and the claims are equal', async () => {
  const { sign, send, listen } = await open();
  const heard = {
    equal: listen({ token: await sign('subscribe', { kind: 'item', id: 1 }) }),
    otherClaims: listen({ token: await sign('subscribe', { kind: 'item', id: 2 }) }),
    noToken: listen(),
    otherChannel: listen({ channel: 'item-2' }),
  };

  await send('private', await sign('publish', { id: 1, kind: 'item' }));
  await send('public');

  expect(heard).toEqual({ equal: ['private'], otherClaims: [], noToken: ['public'], otherChannel: [] });
});

it('returns an event ID only while there is a subscriber, and records every event', async () => {
  const { sandbox, send } = await open();
  const unsubscribe = sandbox.realtime.subscribe({ channel: CHANNEL }, () => {});

  expect((await send('heard')).eventId).toEqual(expect.any(String));
  unsubscribe();
  expect(await send('unheard')).toEqual({ eventId: null, eventTimestamp: null });

  const at = sandbox.clock.now();
  expect(sandbox.realtime.published()).toEqual(
    ['heard', 'unheard'].map((payload) => ({ channel: CHANNEL, payload, at })),
  );
  expect(sandbox.invocations().at(-1)?.realtimeCalls).toBe(1);
});

it('refuses a subscription whose token has another channel or permission', async () => {
  const { sign, listen } = await open();
  const forPublishing = await sign('publish');
  const forOtherChannel = await sign('subscribe', {}, 'item-2');

  expect(() => listen({ token: forPublishing })).toThrow('MISSING_PERMISSION');
  expect(() => listen({ token: forOtherChannel })).toThrow('CHANNEL_NAME_MISMATCH');
});

it('refuses a token whose signature doesn’t match', async () => {
  const { sandbox, sign, send, listen } = await open();
  const token = `${await sign('publish')}x`;

  expect(() => listen({ token })).toThrow('INVALID_TOKEN');
  expect((await send('changed', token)).errors).toEqual([{ message: expect.stringContaining('INVALID_TOKEN') }]);
  expect(sandbox.realtime.published()).toEqual([]);
});

it('silently ends a subscription when its token expires after an hour', async () => {
  const { sandbox, run, sign, send, listen } = await open();
  const { token, expiresAt } = await run(() => signRealtimeToken(CHANNEL, { id: 1 }));
  const heard = listen({ token });
  expect(expiresAt * 1000).toBe(sandbox.clock.now() + HOUR_MS);

  sandbox.clock.advance(HOUR_MS - 1);
  await send('in time', token);
  sandbox.clock.advance(1);
  await send('too late', await sign('publish'));

  expect(heard).toEqual(['in time']);
  expect(() => listen({ token })).toThrow('TOKEN_EXPIRED');
});

it('keeps a subscription through time that a visitor skips, because their page can’t renew it', async () => {
  const { sandbox, sign, send, listen } = await open();
  const heard = listen({ token: await sign('subscribe') });

  sandbox.realtime.skip(2 * HOUR_MS);
  sandbox.clock.advance(2 * HOUR_MS);
  await send('after the jump', await sign('publish'));
  sandbox.clock.advance(HOUR_MS);
  await send('too late', await sign('publish'));

  expect(heard).toEqual(['after the jump']);
});

it('replays the events of the last seconds on request', async () => {
  const { sandbox, sign, send, listen } = await open();
  await send('old');
  sandbox.clock.advance(11_000);
  await send('recent');
  await send('private', await sign('publish'));

  expect([listen({ replaySeconds: 10 }), listen()]).toEqual([['recent'], []]);
});

it('refuses a channel that isn’t global outside a resolver', async () => {
  const { run } = await open();

  expect((await run(() => publish(CHANNEL, 'changed'))).errors).toEqual([{ message: 'Unauthorized request' }]);
});

it('doesn’t emulate a channel that isn’t global in a resolver', async () => {
  const sandbox = await fakeSandbox({ resolver: () => publish(CHANNEL, 'changed').catch(String) });

  expect(await sandbox.invoke({ module: 'panel', functionKey: 'any', accountId: ADA })).toContain('not emulated');
});

it('shares 50 operations a second among signing, subscribing, and publishing', async () => {
  const { sandbox, run, sign, send, listen } = await open();
  const limited = [{ message: 'RATE_LIMIT_EXCEEDED', status: 429 }];
  for (let n = 0; n < 48; n += 1) listen();
  await sign('publish');
  expect((await send('last')).errors).toBeUndefined();

  sandbox.clock.advance(999);
  expect((await send('refused')).errors).toEqual(limited);
  expect((await run(() => signRealtimeToken(CHANNEL, {}))).errors).toEqual(limited);
  expect(listen).toThrow('RATE_LIMIT_EXCEEDED');

  sandbox.clock.advance(1);
  expect((await send('next')).errors).toBeUndefined();
});

it.each<[Fault, number]>([
  [{ at: 'realtime:*', kind: 'rate-limited', times: 3 }, 429],
  [{ at: 'realtime:*', kind: 'server-error', times: 3 }, 503],
])('fails signing, publishing, and subscribing with the fault %j', async (fault, status) => {
  const { sandbox, run, send, listen } = await open();
  sandbox.faults.add([fault]);

  expect((await run(() => signRealtimeToken(CHANNEL, {}))).errors).toMatchObject([{ status }]);
  expect((await send('changed')).errors).toMatchObject([{ status }]);
  expect(listen).toThrow();
});

it('loses or delays an event without telling the publisher', async () => {
  const { sandbox, send, listen } = await open();
  const [heard, other] = [listen(), listen()];
  sandbox.faults.add([
    { at: 'realtime:deliver', kind: 'lost' },
    { at: 'realtime:deliver', kind: 'delay', delayMs: 5_000 },
  ]);

  for (const payload of ['lost', 'late', 'prompt']) expect((await send(payload)).errors).toBeUndefined();
  await sandbox.travel(4_999);
  expect(heard).toEqual(['prompt']);
  await sandbox.travel(1);
  expect(heard).toEqual(['prompt', 'late']);
  expect(other).toEqual(heard);
});

it('keeps the events of two sandboxes apart', async () => {
  const [one, other] = [await open(), await open()];
  const heard = other.listen();

  await one.send('changed');

  expect([heard, other.sandbox.realtime.published()]).toEqual([[], []]);
});
