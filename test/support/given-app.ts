import { createApp } from '../../src/app';
import { readConfig } from '../../src/base/config';
import type { Ports } from '../../src/base/ports';
import { fakeClock, fakeIds, fakeLog, fakeQueue, licensed, noWait } from './fake-ports';
import { createMemoryStore } from './memory-store';

const unreachable = () => Promise.reject(new Error('this app has no outside world'));

/** Creates the whole app on an in-memory store, without Jira, Confluence or Slack. */
export function givenApp() {
  const [clock, log, queue] = [fakeClock(), fakeLog(), fakeQueue()];
  const ports: Ports = {
    correlation: 'c-1',
    clock,
    log,
    queue,
    ids: fakeIds(),
    wait: noWait,
    store: createMemoryStore({ clock }),
    isLicensed: licensed,
    hasLicensing: async () => false,
    http: unreachable,
    jira: { asApp: unreachable, asUser: unreachable },
    confluence: { asApp: unreachable, asUser: unreachable },
    realtime: { allowListening: unreachable, signal: unreachable },
    reportAccounts: unreachable,
    webTriggerUrl: unreachable,
    tenant: unreachable,
    globalPagePath: unreachable,
    moduleId: unreachable,
    countInMinute: unreachable,
  };
  return { app: createApp(ports, readConfig({})), log, queue };
}
