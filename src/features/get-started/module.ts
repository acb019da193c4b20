import type { Module } from '../module';
import { openSlackSetup } from '../slack-setup/module';

/** The "Get started" page. */
export const getStarted = {
  callPrefixes: ['setup/'],
  async calls(services) {
    const [{ createSetupCalls }, { createClientCheck }] = await Promise.all([
      import('./calls'),
      import('./check-client'),
    ]);
    const { tokenExchange, calls: slack } = await openSlackSetup(services);
    const { store, clock, ids, correlation, connections, people } = services;
    return [
      createSetupCalls({
        store,
        clock,
        ids,
        correlation,
        connections,
        people,
        slack,
        checkClient: createClientCheck(tokenExchange),
      }),
    ];
  },
} satisfies Module;
