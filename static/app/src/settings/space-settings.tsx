import type { ComponentType } from 'react';
import { AdminsOnly } from '../frame/admins-only';
import { Frame, type FramePage } from '../frame/frame';
import { sidebarRoutes } from '../frame/navigation';
import { spaceDefinitionTexts as texts } from '../texts/space-definitions';

/** The pages in the settings of a Jira space. Routing comes first, because links to it have no route. */
export async function loadSpaceSettings(space: string): Promise<ComponentType> {
  const pages: readonly [FramePage, FramePage] = [
    {
      route: 'routing',
      title: texts.routing,
      hasOwnHeading: true,
      async load() {
        const { SpaceRouting } = await import('../routing/space-routing');
        return () => <SpaceRouting space={space} />;
      },
    },
    {
      route: 'definitions',
      title: texts.title,
      hasOwnHeading: true,
      load: async () => (await import('./definitions/space-definitions')).SpaceDefinitions,
    },
  ];
  const routes = await sidebarRoutes(pages[0].route);
  return () => (
    <AdminsOnly space={space}>
      <Frame pages={pages} routes={routes} />
    </AdminsOnly>
  );
}
