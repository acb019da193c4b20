import type { ComponentType } from 'react';
import { AdminsOnly } from '../frame/admins-only';
import { Frame, type Page } from '../frame/frame';
import { localRoutes, sidebarRoutes } from '../frame/navigation';

/** A new page also needs its line under `sections` in manifest.yml. */
const PAGES: readonly [Page, ...Page[]] = [
  { route: 'approvals', title: 'Approvals', load: async () => (await import('./definitions/definitions')).Definitions },
  {
    route: 'routing',
    title: 'Routing',
    hasOwnHeading: true,
    load: async () => (await import('../routing/routing-page')).RoutingPage,
  },
  { route: 'health', title: 'Health', load: async () => (await import('./health/health')).Health },
  { route: 'slack', alias: 'mail', title: 'Slack and email', load: async () => (await import('./slack/slack')).Slack },
  {
    route: 'templates',
    title: 'Templates',
    hasOwnHeading: true,
    load: async () => (await import('./templates/templates')).Templates,
  },
  { route: 'people', title: 'People', load: async () => (await import('./people/people')).People },
  {
    route: 'history',
    title: 'History',
    hasOwnHeading: true,
    load: async () => (await import('./history/notifications')).Notifications,
  },
  {
    route: 'automation',
    title: 'API and webhooks',
    load: async () => (await import('./automation/automation')).Automation,
  },
  { route: 'changes', title: 'Audit log', load: async () => (await import('./changes/changes')).Changes },
  {
    route: 'get-started',
    title: 'Set up Baton',
    load: async () => (await import('./get-started/get-started')).GetStarted,
  },
];

/** The modules that open from Jira's list of installed apps can't have a sidebar, so they get tabs. */
export async function loadSettings(module: string): Promise<ComponentType> {
  const hasSidebar = module === 'administration';
  const routes = hasSidebar ? await sidebarRoutes(PAGES[0].route) : localRoutes(module);
  return () => (
    <AdminsOnly>
      <Frame pages={PAGES} routes={routes} hasTabs={!hasSidebar} />
    </AdminsOnly>
  );
}
