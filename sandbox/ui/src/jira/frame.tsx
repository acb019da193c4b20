import { type ReactElement, type SyntheticEvent, useEffect, useState } from 'react';
import type { ShownWorkItem, ShownWorld } from '../api';
import { COLOR_MODE, RealApp } from '../parts';
import { setChoices, useChoices } from '../places';

type Props = {
  title: string;
  surface: string;
  query: Record<string, string>;
  isFullPage?: boolean;
  minHeightPx?: number;
};
type Routing = { route: string; onRoute: (route: string) => void };

const MIN_HEIGHT_PX = 260;

/** A Baton page in a frame, as in the product: the frame grows with its content, and the page around it scrolls. */
export function Frame({
  title,
  surface,
  query,
  isFullPage = false,
  minHeightPx = MIN_HEIGHT_PX,
  route,
  onRoute,
}: Props & Partial<Routing>) {
  const src = `/apps/${surface}/?${new URLSearchParams({ ...query, theme: COLOR_MODE })}`;

  function follow(event: SyntheticEvent<HTMLIFrameElement>): void {
    fitToContent(event.currentTarget, minHeightPx);
    const page = event.currentTarget.contentWindow;
    page?.addEventListener('hashchange', () => onRoute?.(page.location.hash.slice('#/'.length)));
  }

  // The key omits the fragment, so that a route change doesn't reload the frame.
  return (
    <RealApp>
      <iframe
        key={src}
        className={isFullPage ? 'frame full-page' : 'frame'}
        title={title}
        src={route === undefined ? src : `${src}#/${route}`}
        onLoad={follow}
      />
    </RealApp>
  );
}

/** Jira notifies the open work item's panels when its fields change. */
export function WorkItemFrame({ item, ...frame }: Props & { item: ShownWorkItem }): ReactElement {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the fields are the cause of the event, not its content.
  useEffect(() => {
    const bridge = new BroadcastChannel('sandbox-bridge');
    bridge.postMessage({ event: 'JIRA_ISSUE_CHANGED', payload: { changes: [{ changeType: 'updated' }] } });
    bridge.close();
  }, [item.status, item.assignee]);
  return <Frame {...frame} minHeightPx={0} />;
}

/** The table of All approvals doesn't fit beside Slack. */
const WIDEST_PAGE = 'all';

/** A module with subpages, which Jira lists in its sidebar. */
export function FrameWithSidebar({
  world,
  first = '',
  ...frame
}: Props & { world: ShownWorld; first?: string }): ReactElement {
  const [route, setRoute] = useState(useChoices().route ?? first);
  useEffect(() => setChoices({ route }), [route]);
  const sections = world.surfaces.find(({ key }) => key === frame.surface)?.sections ?? [];
  return (
    <div className={route.split('/')[0] === WIDEST_PAGE ? 'with-sidebar needs-room' : 'with-sidebar'}>
      <nav aria-label={frame.title}>
        {sections.map(({ header, pages }) => (
          <div key={header}>
            {header === '' ? null : <strong>{header}</strong>}
            {pages.map((page) => (
              <button
                key={page.route}
                type="button"
                aria-current={page.route === route.split('/')[0] ? 'page' : undefined}
                onClick={() => setRoute(page.route)}
              >
                {page.title}
              </button>
            ))}
          </div>
        ))}
      </nav>
      <Frame {...frame} isFullPage route={route} onRoute={setRoute} />
    </div>
  );
}

function fitToContent(frame: HTMLIFrameElement, minHeightPx: number): void {
  const body = frame.contentDocument?.body;
  if (body === undefined) return;
  const fit = () => {
    frame.style.height = `${Math.max(minHeightPx, body.scrollHeight)}px`;
  };
  new ResizeObserver(fit).observe(body);
  new MutationObserver(fit).observe(body, { childList: true, subtree: true });
}
