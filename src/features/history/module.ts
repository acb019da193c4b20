import type { Module } from '../module';
import type { EngineWithTrail } from './engine';

/** Shows the notification history and resends failed notifications. */
export const history = (engines: readonly EngineWithTrail[]) =>
  ({
    callPrefixes: ['notifications/'],
    calls: async (services) => [await (await import('./services')).openHistoryCalls(services, engines)] as const,
    async tasks(services) {
      const { countHistoryTask } = await import('./tasks');
      return [countHistoryTask.handledBy(async (task) => (await import('./counts/recount')).recount(services, task))];
    },
    jobs: [
      {
        name: 'history-counts',
        when: 'hourly',
        run: async (services) => (await import('./counts/recount')).recount(services),
      },
    ],
  }) satisfies Module;
