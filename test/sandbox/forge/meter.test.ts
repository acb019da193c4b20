import { asApp, route } from '@forge/api';
import { Queue } from '@forge/events';
import { kvs } from '@forge/kvs';
import { expect, it } from 'vitest';
import { costUsd } from '../../../sandbox/forge/meter';
import { openStory } from '../../support/story';
import { callHook, fakeSandbox, hookOf } from './fake-app';

it('counts the usage of an invocation', async () => {
  const hook = hookOf(async () => {
    await kvs.set('k', 'value');
    await kvs.get('k');
    await kvs.get('missing');
    await new Queue({ key: 'jobs' }).push([{ body: {} }, { body: {} }]);
    const response = await asApp().requestJira(route`/rest/api/3/issue/${'SHOP-1'}`);
    return response.headers.get('x-sandbox-points');
  });
  const sandbox = await fakeSandbox({ hook });

  const points = await (await callHook(sandbox)).json();

  const [invocation] = sandbox.invocations();
  expect(invocation).toMatchObject({
    function: 'hook',
    module: 'hook',
    startedAt: sandbox.clock.now(),
    kvs: { reads: 2, writes: 1 },
    queuePushes: 1,
    egress: 0,
    outcome: 'returned',
  });
  expect(invocation?.restPoints).toBeGreaterThan(0);
  expect(invocation?.costUsd).toBeGreaterThan(0);
  expect(points).toBeNull();
});

it('notes each call that a rate limit refused', async () => {
  const story = await openStory();
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 1 }]);
  await story.start('Release approval');

  expect(story.sandbox.invocations().flatMap(({ rateLimited }) => rateLimited)).toEqual(['slack:chat.postMessage']);
});

it('bills each function at its own memory size, or else at the app’s', async () => {
  const story = await openStory();
  await story.start('Release approval');
  await story.press('ben', 'approve');
  await story.settle(5);

  const last = (name: string) => story.sandbox.invocations().findLast((each) => each.function === name);
  const click = last('slack-interactivity');
  expect([click?.memoryMB, last('run-sweep')?.memoryMB]).toEqual([1024, 256]);
  expect(click?.costUsd).toBe(click && costUsd(click, 1024));
});

it('prices compute time, reads and writes as Forge does', () => {
  const kvs = { reads: 1, writes: 1, readBytes: 0, writeBytes: 0 };

  expect(costUsd({ ms: 1000, kvs }, 256)).toBeCloseTo(0.000_006_25, 12);
  expect(costUsd({ ms: 0, kvs: { ...kvs, readBytes: 1e9 } }, 256)).toBeCloseTo(0.055, 12);
  expect(costUsd({ ms: 0, kvs: { ...kvs, writeBytes: 1e9 } }, 256)).toBeCloseTo(1.09, 12);
});
