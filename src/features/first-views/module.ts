import type { Module } from '../module';
import type { EngineWithFirstViews } from './engine';

/** The calls that load the panel and "My work", and keep them up to date. */
export const firstViews = (engines: readonly EngineWithFirstViews[]) =>
  ({
    callPrefixes: ['inbox/', 'panel/'],
    async calls(services) {
      const { createWatchCalls } = await import('./watch');
      const views = await Promise.all(engines.map((engine) => engine.firstViews(services)));
      return [createWatchCalls(views, services)];
    },
  }) satisfies Module;
