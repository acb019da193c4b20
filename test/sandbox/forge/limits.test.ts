import { kvs } from '@forge/kvs';
import { afterEach, expect, it, vi } from 'vitest';
import type { Sandbox } from '../../../sandbox/sandbox';
import { takeTimeOuts } from '../../support/time-outs';
import { ADA, callHook, fakeSandbox } from './fake-app';

afterEach(() => {
  vi.useRealTimers();
});

/** Creates a handler that advances the clock by `ms` and then calls the host. */
function slow(ms: number) {
  const box: { sandbox?: Sandbox; finished: boolean } = { finished: false };
  const handler = async () => {
    box.sandbox?.clock.advance(ms);
    await kvs.get('k');
    box.finished = true;
    return { statusCode: 204 };
  };
  return { box, handler };
}

it.each([
  ['lets a web trigger respond within 55 seconds', 54_000, 204],
  ['times out a web trigger that takes longer than 55 seconds', 56_000, 424],
])('%s', async (_title, ms, status) => {
  const { box, handler } = slow(ms);
  const sandbox = await fakeSandbox({ hook: handler });
  box.sandbox = sandbox;

  const answer = await callHook(sandbox);

  expect(answer.status).toBe(status);
  expect(box.finished).toBe(status === 204);
  expect(takeTimeOuts()).toEqual(status === 204 ? [] : ['hook']);
});

it('times out a resolver after 25 seconds', async () => {
  const { box, handler } = slow(26_000);
  const sandbox = await fakeSandbox({ resolver: handler });
  box.sandbox = sandbox;

  await expect(sandbox.invoke({ module: 'panel', functionKey: 'any', accountId: ADA })).rejects.toThrow('timed-out');
  expect(takeTimeOuts()).toEqual(['resolver']);
});

it('times out a waiting invocation when the clock passes its time limit', async () => {
  const sandbox = await fakeSandbox({ hook: () => new Promise(() => {}) });

  const answer = callHook(sandbox);
  await vi.waitFor(() => expect(sandbox.invocations().at(-1)?.outcome).toBe('running'));
  sandbox.clock.advance(56_000);

  expect((await answer).status).toBe(424);
  expect(takeTimeOuts()).toEqual(['hook']);
});

it('times out an invocation that hangs', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const sandbox = await fakeSandbox({ hook: () => new Promise(() => {}) });

  const answer = callHook(sandbox);
  await vi.advanceTimersByTimeAsync(55_000);

  expect((await answer).status).toBe(424);
  expect(takeTimeOuts()).toEqual(['hook']);
});
