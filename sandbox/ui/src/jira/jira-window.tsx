import { useId } from 'react';
import { SERVICE_SPACE } from '../../../world/service-desk';
import type { ShownWorkItem, ShownWorld } from '../api';
import { ConfluenceView } from '../confluence/confluence-view';
import { useTestControl } from '../controls';
import { Tabs, WindowBar } from '../parts';
import {
  CREATE_PAGE,
  globalRouteOf,
  pageIdOf,
  portalKeyOf,
  setChoices,
  settingsRouteOf,
  settingsSpaceOf,
  spaceRouteOf,
  useChoices,
  useFollowedLinks,
  usePlace,
  wikiAppOf,
} from '../places';
import { FrameWithSidebar } from './frame';
import { PortalView } from './portal';
import { WorkItemView } from './work-item';

type Props = {
  world: ShownWorld;
  items: readonly ShownWorkItem[];
  /** The people on the stage, by first or full name. */
  cast: readonly string[];
};

const TABS = ['item', 'mine', 'settings', 'space', 'confluence', 'portal'];

/** Jira and Confluence as the chosen person sees them. */
export function JiraWindow({ world, items, cast }: Props) {
  const choices = useChoices();
  const viewer =
    world.people.find(({ name }) => `${name} `.startsWith(`${choices.as} `)) ??
    world.people.find(({ admin }) => admin) ??
    world.people[0];
  const viewerId = viewer?.accountId ?? '';
  const place = usePlace();
  const pageId = pageIdOf(place);
  const app = wikiAppOf(place);
  const visit = `${useFollowedLinks()} ${place}`;
  // A link opens its tab, until the visitor chooses another one.
  const open = TABS.find((id) => id === choices.tab) ?? tabOf(place);
  const isTesting = useTestControl();
  const viewers = world.people.filter(
    ({ accountId, name }) => isTesting || accountId === viewerId || cast.some((each) => name.startsWith(each)),
  );
  const selectId = useId();
  const item = items.find(({ key }) => key === place) ?? items[0];
  const project = settingsSpaceOf(place) ?? item?.key.split('-')[0] ?? world.projects[0]?.key ?? '';
  const nameOf = (accountId: string | undefined) =>
    world.people.find((person) => person.accountId === accountId)?.name ?? (accountId ? 'Baton' : 'Nobody');

  const tabs = [
    {
      id: 'item',
      label: 'Work item',
      content: () =>
        item === undefined ? (
          <p>There is no work item.</p>
        ) : (
          <WorkItemView key={item.key} item={item} items={items} viewerId={viewerId} nameOf={nameOf} />
        ),
    },
    {
      id: 'mine',
      label: 'Baton',
      content: () => (
        <FrameWithSidebar
          world={world}
          key={visit}
          first={globalRouteOf(place)}
          title="Baton in Jira"
          surface="my-approvals"
          query={{ accountId: viewerId }}
        />
      ),
    },
    {
      id: 'settings',
      label: 'Baton’s settings',
      content: () => (
        <div className="wide">
          <FrameWithSidebar
            world={world}
            key={visit}
            first={settingsRouteOf(place)}
            title="Baton’s settings"
            surface="administration"
            query={{ accountId: viewerId }}
          />
        </div>
      ),
    },
    {
      id: 'space',
      label: 'Space settings',
      content: () => (
        <div className="wide">
          <FrameWithSidebar
            world={world}
            first={spaceRouteOf(place)}
            title="Space settings"
            surface="space-routing"
            query={{ accountId: viewerId, project }}
          />
        </div>
      ),
    },
    {
      id: 'confluence',
      label: 'Confluence',
      content: () => (
        <ConfluenceView key={viewerId} world={world} pageId={pageId} app={app} viewerId={viewerId} nameOf={nameOf} />
      ),
    },
  ];
  const hasJira = viewer?.hasJira !== false && viewer?.type !== 'customer';
  const shown = tabs.map((tab) => (hasJira || tab.id === 'confluence' ? tab : { ...tab, content: NoJira }));
  if (world.projects.some(({ key }) => key === SERVICE_SPACE.key) && (!hasJira || isTesting || open === 'portal'))
    shown.push({
      id: 'portal',
      label: 'Portal',
      content: () => <PortalView world={world} items={items} viewerId={viewerId} nameOf={nameOf} />,
    });

  function openTab(tab: string): void {
    if (tab !== open) setChoices({ tab, route: '' });
  }

  return (
    <section className="window jira" aria-label="Jira and Confluence">
      <WindowBar product={open === 'confluence' ? 'Confluence' : 'Jira'}>
        <div className="viewer">
          <label htmlFor={selectId}>You are</label>
          <select id={selectId} value={viewerId} onChange={(event) => setChoices({ as: nameOf(event.target.value) })}>
            {viewers.map(({ accountId, name, admin: isAdmin, hasJira: isInJira, type, active }) => (
              <option key={accountId} value={accountId}>
                {name}
                {isAdmin ? ' (admin)' : ''}
                {isInJira ? '' : ' (no Jira)'}
                {type === 'customer' ? ' (customer)' : ''}
                {active ? '' : ' (deactivated)'}
              </option>
            ))}
          </select>
        </div>
      </WindowBar>
      <div className="window-body">
        <Tabs label="Jira and Confluence" tabs={shown} open={open} onOpen={openTab} />
      </div>
    </section>
  );
}

const NoJira = () => <p className="quiet">You don’t have access to Jira on this site.</p>;

function tabOf(place: string): string {
  if (place === CREATE_PAGE) return 'confluence';
  if (portalKeyOf(place) !== undefined) return 'portal';
  if (globalRouteOf(place) !== undefined) return 'mine';
  if (settingsRouteOf(place) !== undefined) return 'settings';
  if (settingsSpaceOf(place) !== undefined) return 'space';
  return pageIdOf(place) === undefined && wikiAppOf(place) === undefined ? 'item' : 'confluence';
}
