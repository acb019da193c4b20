import type { Module } from '../module';

/** Tells the pages whether Baton is paused because Atlassian's hourly quota is used up. */
export const pause = {
  callPrefixes: ['site/pause'],
  calls: async (services) => (await import('./calls')).createPauseCalls(services),
} satisfies Module;
