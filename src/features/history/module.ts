import type { Module } from '../module';
import type { EngineWithTrail } from './engine';

/** Shows the notification history and resends failed notifications. */
export const history = (engines: readonly EngineWithTrail[]) =>
  ({
    callPrefixes: ['notifications/'],
    calls: async (services) => [await (await import('./services')).openHistoryCalls(services, engines)] as const,
  }) satisfies Module;
