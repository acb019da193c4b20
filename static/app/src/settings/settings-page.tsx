import type { ComponentType } from 'react';
import { AdminsOnly } from '../frame/admins-only';
import { Frame, type FramePage } from '../frame/frame';
import { localRoutes, sidebarRoutes } from '../frame/navigation';
import { settingsTexts } from '../texts/settings';
import { OutageLine } from './outage-line';

const { titles } = settingsTexts;

/**
 * A new page also needs an entry under `sections` in manifest.yml.
 *
 * To add an editor or a form:
 * - Give it an address, and load what it edits with `Opened` from `static/app/src/editor/`.
 * - Wrap its fields in `EditorFrame`, which brings Save and keyboard shortcuts, warns of unsaved edits, and handles
 *   conflicts.
 * - If it closes after a save, do that through `useBase`, so that edits made during the save are kept.
 * - In its call, refuse an older version with `refuseOlderVersion` from `site/people/newer-version.ts`.
 */
const PAGES: readonly [FramePage, ...FramePage[]] = [
  {
    route: 'get-started',
    title: titles.getStarted,
    hasOwnHeading: true,
    load: async () => (await import('./get-started/get-started')).GetStarted,
  },
  {
    route: 'health',
    title: titles.health,
    hasOwnHeading: true,
    load: async () => (await import('./health/health-page')).HealthPage,
  },
  { route: 'history', title: titles.history, load: async () => (await import('./history/history-page')).HistoryPage },
  {
    route: 'people',
    title: titles.people,
    hasOwnHeading: true,
    load: async () => (await import('./people/people-page')).People,
  },
  {
    route: 'approvals',
    title: titles.approvals,
    hasOwnHeading: true,
    load: async () => (await import('./definitions/definitions')).Definitions,
  },
  {
    route: 'routing',
    title: titles.routing,
    hasOwnHeading: true,
    load: async () => (await import('../routing/routing-page')).RoutingPage,
  },
  {
    route: 'templates',
    title: titles.templates,
    hasOwnHeading: true,
    load: async () => (await import('./template-editor/templates')).Templates,
  },
  { route: 'slack', title: titles.slack, load: async () => (await import('./slack-setup/slack-page')).SlackPage },
  {
    route: 'automation',
    title: titles.automation,
    load: async () => (await import('./web-api/automation')).Automation,
  },
  {
    route: 'changes',
    title: titles.changes,
    load: async () => (await import('./site-settings/site-settings')).SiteSettings,
  },
];

/** The modules that open from Jira's list of installed apps can't have a sidebar, so they get tabs. */
export async function loadSettings(module: string): Promise<ComponentType> {
  const hasSidebar = module === 'administration';
  const first = module === 'get-started' ? module : 'approvals';
  const routes = hasSidebar ? await sidebarRoutes(first) : localRoutes(first);
  return () => (
    <AdminsOnly>
      <Frame pages={PAGES} routes={routes} hasTabs={!hasSidebar} Notice={OutageLine} />
    </AdminsOnly>
  );
}
