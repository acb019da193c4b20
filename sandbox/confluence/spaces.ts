import { showPage } from './api-format';
import { listOf, listParameter } from './lists';
import { ALL_OPERATIONS, canSeeSpace, listedPermissions, operationsOf } from './permissions';
import { type ConfluenceHandlers, type ConfluenceSite, spaceOf } from './site';
import { isPage, keysOf, type SpaceRecord } from './store';
import { isVisible } from './visibility';

export function spaceHandlers(site: ConfluenceSite) {
  const { store, siteUrl } = site;
  const base = `${siteUrl}/wiki`;

  const show = ({ id, key, name, created, isArchived }: SpaceRecord) => ({
    id,
    key,
    currentActiveAlias: key,
    name,
    type: key.startsWith('~') ? 'personal' : 'global',
    status: isArchived ? 'archived' : 'current',
    createdAt: new Date(created).toISOString(),
    _links: { webui: `/spaces/${key}` },
  });

  return {
    'GET /wiki/api/v2/spaces': (call) => {
      const ids = listParameter(call.query, 'ids');
      const keys = listParameter(call.query, 'keys');
      const found = store.spaces
        .all()
        .filter((space) => canSeeSpace(call.actor, space, store))
        .filter(({ id }) => ids.length === 0 || ids.includes(id))
        .filter((space) => keys.length === 0 || keysOf(space).some((key) => keys.includes(key)))
        .filter((space) => [null, show(space).type].includes(call.query.get('type')))
        .filter((space) => [null, show(space).status].includes(call.query.get('status')))
        .sort((one, other) => Number(one.id) - Number(other.id));
      const body = listOf(found.map(show), call, { path: '/wiki/api/v2/spaces', base });
      return { status: 200, body, points: 1 + body.results.length };
    },
    'GET /wiki/api/v2/spaces/{id}': (call) => {
      const shown = show(spaceOf(site, call, call.param('id')));
      return { status: 200, body: { ...shown, _links: { ...shown._links, base } }, points: 2 };
    },
    'GET /wiki/api/v2/spaces/{id}/permissions': (call) => {
      const { id, permissions, permissionRows } = spaceOf(site, call, call.param('id'));
      const shown = listedPermissions(permissions, permissionRows);
      const body = listOf(shown, call, { path: `/wiki/api/v2/spaces/${id}/permissions`, base });
      return { status: 200, body, points: 1 + 2 * body.results.length };
    },
    'GET /wiki/api/v2/spaces/{id}/operations': (call) => {
      const space = spaceOf(site, call, call.param('id'));
      const granted = operationsOf(call.actor, space, store);
      const allowed = granted.some(({ key }) => key === 'administer') ? ALL_OPERATIONS : granted;
      return {
        status: 200,
        body: { operations: allowed.map(({ key, targetType }) => ({ operation: key, targetType })) },
        points: 1 + 2 * allowed.length,
      };
    },
    'GET /wiki/api/v2/spaces/{id}/pages': (call) => {
      const { id } = spaceOf(site, call, call.param('id'));
      const requested = listParameter(call.query, 'status');
      const statuses = requested.length === 0 ? ['current', 'archived'] : requested;
      const title = call.query.get('title');
      const found = store.pages
        .all()
        .filter(
          (page) =>
            page.spaceId === id && isPage(page) && statuses.includes(page.status) && isVisible(store, call.actor, page),
        )
        .filter((page) => title === null || page.title === title);
      if (call.query.get('sort') === 'title') found.sort((one, other) => one.title.localeCompare(other.title, 'en'));
      const shown = found.map((page) => showPage(store, page, call.query.get('body-format')));
      const body = listOf(shown, call, { path: `/wiki/api/v2/spaces/${id}/pages`, base });
      return { status: 200, body, points: 1 + body.results.length };
    },
  } satisfies Partial<ConfluenceHandlers>;
}
