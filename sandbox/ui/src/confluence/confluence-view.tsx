import { type ConfluencePage, type ShownWorld, useAction, usePages } from '../api';
import { Frame } from '../jira/frame';
import { CREATE_PAGE, hrefOf, hrefOfPage, hrefOfWikiApp, usePlace, type WikiApp } from '../places';
import { CreatePage } from './create-page';
import { PageView } from './page';
import { restorePage } from './requests';

type Props = {
  world: ShownWorld;
  pageId: string | undefined;
  app: WikiApp | undefined;
  viewerId: string;
  nameOf: (accountId: string | undefined) => string;
};

/** Shows only the pages that the chosen person may see. */
export function ConfluenceView({ world, pageId, app, viewerId, nameOf }: Props) {
  const pages = (usePages().data ?? []).filter(({ readers }) => readers.includes(viewerId));
  const current = pages.filter(({ status }) => status === 'current');
  const page = pageId === undefined ? current[0] : pages.find(({ id }) => id === pageId);
  const link = (to: WikiApp) => <AppLink world={world} to={to} open={app} />;
  const spaces = world.spaces.filter(({ id }) => pages.some(({ spaceId }) => spaceId === id));
  const isCreating = usePlace() === CREATE_PAGE && spaces.length > 0;
  const openPage =
    page === undefined || page.status === 'trashed' ? (
      <p className="quiet">{pageId === undefined ? 'There is no page.' : 'You can’t open this page.'}</p>
    ) : (
      <PageView key={page.id} page={page} surfaces={world.surfaces} viewerId={viewerId} nameOf={nameOf} />
    );
  const content = isCreating ? <CreatePage spaces={spaces} viewerId={viewerId} /> : openPage;
  return (
    <article className={app === undefined ? 'page' : 'page wide'}>
      <nav aria-label="Pages">
        {spaces.length > 0 && (
          <button type="button" onClick={() => location.assign(hrefOf(CREATE_PAGE))}>
            Create page
          </button>
        )}
        <section>
          <h3>Apps</h3>
          <ul>{link({ type: 'globalPage' })}</ul>
        </section>
        {world.spaces.map(({ id, key: spaceKey, name }) => (
          <section key={id} aria-label={name}>
            <h3>{name}</h3>
            <ul>
              {current
                .filter(({ spaceId }) => spaceId === id)
                .map((each) => (
                  <li key={each.id}>
                    <a
                      href={hrefOfPage(each.id)}
                      aria-current={app === undefined && !isCreating && each.id === page?.id ? 'page' : undefined}
                    >
                      {each.title}
                    </a>
                  </li>
                ))}
            </ul>
            <h4>Apps</h4>
            <ul>{link({ type: 'spacePage', spaceKey })}</ul>
            <h4>Space settings</h4>
            <ul>{link({ type: 'spaceSettings', spaceKey })}</ul>
          </section>
        ))}
        <Trash pages={pages.filter(({ status }) => status === 'trashed')} viewerId={viewerId} />
      </nav>
      {app === undefined ? content : <AppPage world={world} app={app} viewerId={viewerId} />}
    </article>
  );
}

const surfaceOf = ({ surfaces }: ShownWorld, { type }: WikiApp) =>
  surfaces.find((each) => each.type === `confluence:${type}`);

function AppLink({ world, to, open }: { world: ShownWorld; to: WikiApp; open: WikiApp | undefined }) {
  const isOpen = open?.type === to.type && open.spaceKey === to.spaceKey;
  return (
    <li>
      <a href={hrefOfWikiApp(to)} aria-current={isOpen ? 'page' : undefined}>
        {surfaceOf(world, to)?.title}
      </a>
    </li>
  );
}

function AppPage({ world, app, viewerId }: { world: ShownWorld; app: WikiApp; viewerId: string }) {
  const { key = '', title = '' } = surfaceOf(world, app) ?? {};
  const query = { accountId: viewerId, ...(app.spaceKey && { spaceKey: app.spaceKey }) };
  return <Frame isFullPage title={`${title} in Confluence`} surface={key} query={query} route={app.route} />;
}

function Trash({ pages, viewerId }: { pages: readonly ConfluencePage[]; viewerId: string }) {
  const restore = useAction(restorePage);
  if (pages.length === 0) return null;
  return (
    <section>
      <h3>Trash</h3>
      <ul>
        {pages.map(({ id, title, body, version }) => (
          <li key={id}>
            {title}{' '}
            <button
              type="button"
              disabled={restore.isPending}
              onClick={() => restore.mutate({ viewerId, pageId: id, title, body, version })}
            >
              Restore
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
