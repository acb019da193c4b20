import { gather, type Module } from '../module';
import type { ExportedModule, ModuleWithLastSections, Section } from './section';

/**
 * Exports and imports a site's setup. `modules` are in import order: an item comes before the items that refer to it.
 */
export const siteFile = (modules: readonly (ExportedModule & ModuleWithLastSections)[]) =>
  ({
    callPrefixes: ['site/export', 'site/import', 'site/preview'],
    async calls(services) {
      const { createSiteFileCalls } = await import('./calls');
      const loadSections = async (): Promise<readonly Section[]> => [
        ...(await gather(modules, (each) => each.sections(services))),
        ...(await gather(modules, async (each) => (await each.lastSections?.(services)) ?? [])),
      ];
      return [createSiteFileCalls(services, loadSections)];
    },
  }) satisfies Module;
