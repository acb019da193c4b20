import type { RestCall } from '../atlassian/rest';
import { refuse } from './errors';
import { listOf } from './lists';
import { listedPermissions } from './permissions';
import { type ConfluenceHandlers, type ConfluenceSite, spaceOf } from './site';

/** Real roles don't use all the names of the single permissions. */
const namesIn = (roleId: string) =>
  roleId.replace('create/page', 'write/space').replace('delete/page', 'delete/own-content').split(',');

/** Space roles. Each distinct set of permissions is a role, whose ID lists them. */
export function roleHandlers(site: ConfluenceSite) {
  const { store, siteUrl } = site;
  const base = `${siteUrl}/wiki`;

  function assignmentsIn(call: RestCall, spaceId: string) {
    if (!store.hasRoles()) throw refuse(404, 'Not Found');
    const { permissions, permissionRows } = spaceOf(site, call, spaceId);
    const rows = listedPermissions(permissions, permissionRows);
    return [...new Map(rows.map(({ principal }) => [principal.id, principal.type]))].map(([id, type]) => {
      const held = rows.filter(({ principal }) => principal.id === id).map(({ operation }) => operation);
      return {
        principal: {
          principalType: type.toUpperCase().replace('-', '_'),
          principalId: type === 'access-class' ? id.toLowerCase().replaceAll('_', '-') : id,
        },
        roleId: [...new Set(held.map(({ key, targetType }) => `${key}/${targetType}`))].join(),
      };
    });
  }

  return {
    'GET /wiki/api/v2/space-role-mode': () => ({
      status: 200,
      body: { mode: store.hasRoles() ? 'ROLES' : 'PRE_ROLES' },
    }),
    'GET /wiki/api/v2/space-roles': (call) => {
      const ids = new Set(assignmentsIn(call, call.query.get('space-id') ?? '').map(({ roleId }) => roleId));
      const roles = [...ids].map((id) => ({ id, type: 'CUSTOM', name: id, spacePermissions: namesIn(id) }));
      const body = listOf(roles, call, { path: '/wiki/api/v2/space-roles', base });
      return { status: 200, body, points: 1 + 2 * body.results.length };
    },
    'GET /wiki/api/v2/spaces/{id}/role-assignments': (call) => {
      const id = call.param('id');
      const body = listOf(assignmentsIn(call, id), call, { path: `/wiki/api/v2/spaces/${id}/role-assignments`, base });
      return { status: 200, body, points: 1 + 2 * body.results.length };
    },
  } satisfies Partial<ConfluenceHandlers>;
}
