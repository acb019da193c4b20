import type { ComponentType } from 'react';
import type { ModuleContext } from '../api';
import { Frame, type FramePage } from '../frame/frame';
import { sidebarRoutes } from '../frame/navigation';
import { pageTitles as titles } from '../texts/my-approvals';

const MY_WORK: FramePage = {
  route: 'approvals',
  title: titles.approvals,
  hasOwnHeading: true,
  load: async () => (await import('../inbox/inbox-page')).InboxPage,
};
const ALL_APPROVALS: FramePage = {
  route: 'all',
  title: titles.all,
  hasOwnHeading: true,
  load: async () => (await import('../all-approvals/all-approvals')).AllApprovals,
};
const TEAM_LOAD: FramePage = {
  route: 'load',
  title: titles.load,
  hasOwnHeading: true,
  load: async () => (await import('../team-load/team-load')).TeamLoad,
};
const POOLS: FramePage = {
  route: 'pools',
  title: titles.pools,
  hasOwnHeading: true,
  load: async () => (await import('../routing/pools/pools-page')).PoolsPage,
};
const MY_SETTINGS: FramePage = {
  route: 'settings',
  title: titles.settings,
  load: async () => (await import('../my-settings/my-settings-page')).MySettingsPage,
};

/** Forge allows one global page per app in Jira. A new subpage there also needs an entry under `pages` in manifest.yml. */
const PAGES: Record<ModuleContext['product'], readonly [FramePage, ...FramePage[]]> = {
  jira: [MY_WORK, ALL_APPROVALS, TEAM_LOAD, POOLS, MY_SETTINGS],
  confluence: [MY_WORK, ALL_APPROVALS, MY_SETTINGS],
};

export async function loadGlobalPage({ product }: ModuleContext): Promise<ComponentType> {
  const routes = await sidebarRoutes(MY_WORK.route);
  return () => <Frame pages={PAGES[product]} routes={routes} hasLinks={product === 'confluence'} />;
}
