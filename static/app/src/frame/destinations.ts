import { type Params, routeWith } from './address';

/**
 * One of Baton's pages. `global` is the global page in the viewer's current product, `jira` is the global page in Jira,
 * and `settings` is Baton's section of Jira's settings.
 */
export type PageDestination = { readonly module: 'global' | 'jira' | 'settings'; readonly route: string };

const settings = (route: string): PageDestination => ({ module: 'settings', route });
const person = (id: string): string => `people/${encodeURIComponent(id)}`;

export const to = {
  allApprovals: (params: Params = {}): PageDestination => ({ module: 'global', route: routeWith('all/list', params) }),
  times: (params: Params = {}): PageDestination => ({ module: 'global', route: routeWith('all/time', params) }),
  pools: (): PageDestination => ({ module: 'jira', route: 'pools' }),
  pool: (id: string, below?: string): PageDestination => ({
    module: 'jira',
    route: below === undefined ? `pools/${id}` : `pools/${id}/${below}`,
  }),
  teamLoad: (pool: string): PageDestination => ({ module: 'jira', route: `load/${pool}` }),
  person: (id: string): PageDestination => settings(person(id)),
  replace: (id: string): PageDestination => settings(`${person(id)}/replace`),
  history: (tab: 'timeline' | 'messages' | 'export', params: Params = {}): PageDestination =>
    settings(routeWith(`history/${tab}`, params)),
  definition: (id: string): PageDestination => settings(`approvals/${id}`),
  definitionVersion: (id: string, version: number): PageDestination => settings(`approvals/${id}/versions/${version}`),
  template: (id: string): PageDestination => settings(`templates/${id}`),
  routing: (space?: string): PageDestination => settings(routeWith('routing/rules', { space })),
  switches: (): PageDestination => settings('changes/switches'),
  settings,
};

type Origin = { readonly product: 'jira' | 'confluence'; readonly appPath: string };

/** The module that shows a destination, and the path of the destination on the site. */
export function locate(
  { module, route }: PageDestination,
  { product, appPath }: Origin,
): { type: string; path: string } {
  if (module === 'settings') return { type: 'jira:adminPage', path: `/jira/settings/apps/${appPath}/${route}` };
  // In Confluence, the module's own route in manifest.yml comes first.
  if (module === 'global' && product === 'confluence')
    return { type: 'confluence:globalPage', path: `/wiki/apps/${appPath}/approvals/${route}` };
  return { type: 'jira:globalPage', path: `/jira/apps/${appPath}/${route}` };
}
