import { randomUUID } from 'node:crypto';
import { scheduler } from 'node:timers/promises';
// The package's index would load most of the SDK while Slack waits.
import { getAppContext } from '@forge/api/out/api/runtime.js';
import type { Clock, Log, Ports, Wait } from '../base/ports';
import { MINUTE_MS } from '../base/shared/durations';
import { onDemand } from '../base/shared/lazily';
import { createForgeStore } from './store';
import { createInTime, type InTime } from './timeout';

/**
 * The ports must not hold any tenant's data. Most of Forge's SDK loads on demand, so that a Slack modal can open first.
 */
export function createForgePorts(correlation: string = randomUUID()): Ports {
  const host = onDemand(async () => (await import('./platform')).host);
  const realtime = onDemand(async () => (await import('./realtime')).realtime);
  const clock = createClock();
  const inTime = createInTime(clock);
  const ports: Ports = {
    correlation,
    clock,
    wait,
    ids: { next: (prefix) => `${prefix}-${randomUUID()}` },
    store: createForgeStore({ wait, inTime, onRateLimit: () => noteStoreLimit(ports, inTime) }),
    queue: {
      push: (queue, task, delaySeconds) => inTime(host.push(queue, task, delaySeconds)),
      pushAll: (queue, tasks) => inTime(host.pushAll(queue, tasks)),
    },
    http: (url, init) => fetch(url, init),
    jira: onDemand(async () => (await import('./product')).createForgeProduct('jira', ports)),
    confluence: onDemand(async () => (await import('./product')).createForgeProduct('confluence', ports)),
    realtime: {
      allowListening: (channel) => inTime(realtime.allowListening(channel)),
      signal: (channel) => inTime(realtime.signal(channel)),
    },
    log: createLog(correlation),
    isLicensed: host.isLicensed,
    hasLicensing: host.hasLicensing,
    tenant: host.tenant,
    reportAccounts: (accounts, readAt) => inTime(host.reportAccounts(accounts, readAt)),
    webTriggerUrl: (key) => inTime(host.webTriggerUrl(key)),
    globalPagePath: host.globalPagePath,
    moduleId: host.moduleId,
    countInMinute: async (event) => (await import('./process-counts')).countInMinute(event),
  };
  return ports;
}

function createClock(): Clock {
  const startedAt = Date.now();
  const endsAt = startedAt + getAppContext().invocationRemainingTimeInMillis();
  return { now: () => Date.now(), timeLimit: { startedAt, endsAt } };
}

/**
 * Records for the Health page that the store's rate limit was hit, at most once a minute in each process. Reads and
 * writes have separate limits, so this works while reads are refused.
 */
async function noteStoreLimit(ports: Ports, inTime: InTime): Promise<void> {
  // Health counts the minutes of the clock, so each of them needs its own sample.
  const minute = Math.floor(ports.clock.now() / MINUTE_MS);
  if ((await ports.countInMinute(`store limit ${minute}`)) > 1) return;
  const { saveHealthSample } = await import('../base/runtime/samples');
  // Retries go out at once, because Slack may be waiting for an answer.
  const skipWait: Wait = async () => {};
  const store = createForgeStore({ wait: skipWait, inTime });
  await saveHealthSample({ ...ports, store }, { storeLimitAt: ports.clock.now() });
}

/** Writes one JSON object per line to the console, with the invocation's correlation id. */
export function createLog(correlation: string): Log {
  const line = (event: string, fields: Readonly<Record<string, unknown>> = {}) =>
    JSON.stringify({ event, correlation, ...fields });
  return {
    info: (event, fields) => console.info(line(event, fields)),
    warn: (event, fields) => console.warn(line(event, fields)),
    error: (event, fields) => console.error(line(event, fields)),
  };
}

/** Waits for a random time between half of `maxMs` and all of it, so that competing writers don't collide again. */
export const wait: Wait = (maxMs) => scheduler.wait((maxMs * (1 + Math.random())) / 2);
