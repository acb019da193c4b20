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
    const { tokenExchange } = await openSlackSetup(services);
    const { store, clock, ids, correlation, connections, people, workspaceMaintenance } = services;
    return [
      createSetupCalls({
        store,
        clock,
        ids,
        correlation,
        connections,
        people,
        workspaceMaintenance,
        checkClient: createClientCheck(tokenExchange),
      }),
    ];
  },
} satisfies Module;
