import type { Module } from '../module';
import type { EngineWithPersonReferences } from './engine';

/** Shows admins who Baton depends on, and for what. */
export const person = (engines: readonly EngineWithPersonReferences[]) =>
  ({
    callPrefixes: ['people/', 'person/'],
    calls: async (services) => (await import('./calls')).createPersonCalls(services, engines),
    changeWords: async () => [(await import('./change-words')).absenceChangeWords],
  }) satisfies Module;
