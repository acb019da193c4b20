import { scheduler } from 'node:timers/promises';
import { asApp, route } from '@forge/api';
import { kvs } from '@forge/kvs';
import { expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { takeTimeOuts } from '../../support/time-outs';
import { callHook, fakeSandbox, hookOf, readJson } from './fake-app';

const askJira = (signal?: AbortSignal) => asApp().requestJira(route`/rest/api/3/issue/${'SHOP-1'}`, { signal });
const askSlack = (signal?: AbortSignal) => fetch('https://slack.com/api/auth.test', { signal });
const HANGS: Fault = { at: 'jira:*', kind: 'timeout', effect: 'before', times: 9 };
const slowBy = (delayMs: number): Fault => ({ at: 'jira:*', kind: 'delay', delayMs, times: 9 });

/** Runs `work` in a web trigger, which has 55 seconds. */
async function openWith(work: () => Promise<unknown>, faults: readonly Fault[] = []) {
  const hook = hookOf(async () => {
    const startedAt = Date.now();
    const error = await work().then(
      () => undefined,
      ({ name }) => name,
    );
    return { ms: Date.now() - startedAt, error };
  });
  const sandbox = await fakeSandbox({ hook });
  sandbox.setDurations(REAL_DURATIONS);
  sandbox.faults.add(faults);
  return sandbox;
}

it.each<[string, () => Promise<unknown>, number]>([
  ['a call to Jira', askJira, 500],
  ['a call to Slack', askSlack, 250],
  ['a call to the store', () => kvs.get('k'), 50],
  ['a pause', () => scheduler.wait(700), 700],
  ['calls in a row', () => askJira().then(() => askSlack()), 750],
  ['calls side by side', () => Promise.all([askJira(), askJira(), kvs.get('k').then(() => askSlack())]), 500],
])('gives %s its time', async (_, work, ms) => {
  expect(await readJson(callHook(await openWith(work)))).toEqual({ ms });
});

it('lets functions that run side by side overlap', async () => {
  const sandbox = await openWith(askJira);

  const answers = await Promise.all([readJson(callHook(sandbox)), readJson(callHook(sandbox))]);

  expect(answers).toEqual([{ ms: 500 }, { ms: 500 }]);
});

it('is instant without durations', async () => {
  const sandbox = await openWith(() => askJira().then(() => scheduler.wait(700)));
  sandbox.setDurations(undefined);

  expect(await readJson(callHook(sandbox))).toEqual({ ms: 0 });
});

it('is instant for what a test runs `instantly`, and only for that', async () => {
  const sandbox = await openWith(askJira);

  expect(await sandbox.instantly(() => readJson(callHook(sandbox)))).toEqual({ ms: 0 });
  expect(await readJson(callHook(sandbox))).toEqual({ ms: 500 });
});

it.each<[string, Fault, object]>([
  ['hangs', HANGS, { ms: 20_000, error: 'TimeoutError' }],
  ['is slower than the app waits', slowBy(30_000), { ms: 20_000, error: 'TimeoutError' }],
  ['is slow', slowBy(19_000), { ms: 19_000 }],
])('runs the app’s time limit on its clock if a service %s', async (_, fault, seen) => {
  const sandbox = await openWith(() => askJira(AbortSignal.timeout(20_000)), [fault]);

  expect(await readJson(callHook(sandbox))).toEqual(seen);
});

it('ends a timer that belongs to no call on time', async () => {
  const giveUp = () => new Promise((resolve) => AbortSignal.timeout(3_000).addEventListener('abort', resolve));
  const sandbox = await openWith(() => Promise.race([askJira(), giveUp()]), [slowBy(19_000)]);

  expect(await readJson(callHook(sandbox))).toEqual({ ms: 3_000 });
});

it('ends a function whose calls add up to more than its limit', async () => {
  const sandbox = await openWith(() => askJira().then(() => askJira()), [slowBy(30_000)]);

  expect((await callHook(sandbox)).status).toBe(424);
  expect(takeTimeOuts()).toEqual(['hook']);
});
