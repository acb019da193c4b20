import type { ComponentType } from 'react';
import { Frame, type Page } from '../frame/frame';
import { sidebarRoutes } from '../frame/navigation';

/** An app has one global page. A new part of it also needs its line under `pages` in manifest.yml. */
const PAGES: readonly [Page, ...Page[]] = [
  {
    route: 'approvals',
    title: 'My approvals',
    load: async () => (await import('./my-approvals-page')).MyApprovalsPage,
  },
  {
    route: 'load',
    title: 'Team load',
    hasOwnHeading: true,
    load: async () => (await import('../team-load/team-load')).TeamLoad,
  },
  { route: 'pools', title: 'My pools', load: async () => (await import('../routing/my-pools')).MyPools },
];

export async function loadGlobalPage(): Promise<ComponentType> {
  const routes = await sidebarRoutes(PAGES[0].route);
  return () => <Frame pages={PAGES} routes={routes} />;
}
