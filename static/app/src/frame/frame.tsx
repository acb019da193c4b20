import { useQuery } from '@tanstack/react-query';
import { type ComponentType, lazy, type ReactElement, Suspense, useEffect } from 'react';
import { reload } from '../api';
import { frameTexts as texts } from '../texts/frame';
import { Loading, Problem } from '../ui/feedback';
import { Tabs } from '../ui/tab-list';
import styles from './frame.module.css';
import { useHeldAddress } from './held-address';
import { NavigationContext, type Routes } from './navigation';
import { NoticeContext, PageHeading } from './page-heading';
import { trackVisiblePart } from './visible-part';

/** Loaded lazily, because Atlaskit's modal would double the size of the inbox bundle. */
const LeaveDialog = lazy(async () => ({ default: (await import('./leave-dialog')).LeaveDialog }));

export type FramePage = {
  /** The route as declared in manifest.yml. */
  route: string;
  title: string;
  /** True if the page renders its own heading, so that it can put controls next to it. */
  hasOwnHeading?: boolean;
  /** Must be a dynamic import, so that the page gets its own bundle. */
  load: () => Promise<ComponentType>;
};

type Props = {
  /** The first page is the default for the module's root address and for unknown addresses. */
  pages: readonly [FramePage, ...FramePage[]];
  routes: Routes;
  /** Shows tabs, for modules that have no sidebar in Jira. */
  hasTabs?: boolean;
  /** Shows links above the title, because Confluence lists no subpages. */
  hasLinks?: boolean;
  /** Shown below the heading of each page. */
  Notice?: ComponentType<{ route: string }>;
};

/** Shows the current page of a module. A page with unsaved changes stays open until the viewer agrees to leave. */
export function Frame({ pages, routes, hasTabs = false, hasLinks = false, Notice }: Props): ReactElement {
  const { address, question, ...navigation } = useHeldAddress(routes);
  const [route, ...below] = address.split('/');
  const shown = pages.find((page) => page.route === route) ?? pages[0];
  useEffect(trackVisiblePart, []);

  const content = (
    <NoticeContext.Provider value={Notice && <Notice route={shown.route} />}>
      <Content key={shown.route} page={shown} />
    </NoticeContext.Provider>
  );
  return (
    <NavigationContext.Provider value={{ ...navigation, route: shown.route, below, replace: routes.replace }}>
      <main className={styles.frame}>
        {hasLinks ? <PageLinks pages={pages} shown={shown} open={navigation.goTo} /> : null}
        {hasTabs ? (
          <Tabs
            label={texts.tabs}
            tabs={pages.map(({ route: id, title }) => ({ id, label: title }))}
            open={shown.route}
            onOpen={navigation.goTo}
          >
            {content}
          </Tabs>
        ) : (
          content
        )}
        {question ? (
          <Suspense>
            <LeaveDialog {...question} />
          </Suspense>
        ) : null}
      </main>
    </NavigationContext.Provider>
  );
}

const PageLinks = ({
  pages,
  shown,
  open,
}: {
  pages: readonly FramePage[];
  shown: FramePage;
  open: Routes['open'];
}): ReactElement => (
  <nav className={styles.links} aria-label={texts.links}>
    {pages.map(({ route, title }) => (
      <a
        key={route}
        href={`#/${route}`}
        aria-current={route === shown.route ? 'page' : undefined}
        onClick={(event) => {
          // The address belongs to Confluence, and not to this frame.
          event.preventDefault();
          open(route);
        }}
      >
        {title}
      </a>
    ))}
  </nav>
);

function Content({ page: { route, title, hasOwnHeading, load } }: { page: FramePage }): ReactElement {
  const { data, isError } = useQuery({
    queryKey: ['page', route],
    queryFn: async () => ({ Body: await load() }),
    staleTime: Number.POSITIVE_INFINITY,
  });
  const placeholder = isError ? <Problem what={texts.notLoaded} retry={reload} /> : <Loading what={texts.page} />;
  return (
    <>
      {hasOwnHeading && data !== undefined ? null : <PageHeading title={title} />}
      {data === undefined ? placeholder : <data.Body />}
    </>
  );
}
