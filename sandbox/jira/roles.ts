import type { RestCall } from '../atlassian/rest';
import type { Role, RoleActor } from '../world/world';
import { refuse } from './errors';
import { findProject, type JiraHandlers, type JiraSite } from './site';

type ActorBean = { id: number; displayName: string; type: string; [more: string]: unknown };

export function roleHandlers(site: JiraSite) {
  const { store, groups, people, beans } = site;

  /** Finds a project that the caller can administer. Apps normally can, through the role they have in every project. */
  function projectOf(call: RestCall) {
    const project = findProject(site, call.actor, call.param('projectIdOrKey'));
    if (
      call.actor.admin ||
      (call.actor.type === 'app' && store.appReadsRoles()) ||
      site.access.isProjectAdmin(call.actor, project.id)
    )
      return project;
    throw refuse(404, `No project could be found with key '${call.param('projectIdOrKey')}'.`);
  }

  function roleOf(call: RestCall): Role {
    const role = store.roles().find(({ id }) => String(id) === call.param('id'));
    if (role === undefined) throw refuse(404, `Can not retrieve a role actor with id '${call.param('id')}'.`);
    return role;
  }

  function actor(roleActor: RoleActor, id: number, activeOnly: boolean): ActorBean[] {
    if ('accountId' in roleActor) {
      const account = people.find(roleActor.accountId);
      if (account === undefined || (activeOnly && !account.active)) return [];
      const { accountId } = account;
      return [{ id, displayName: account.name, type: 'atlassian-user-role-actor', actorUser: { accountId } }];
    }
    const group = groups.find(roleActor.groupId);
    if (group === undefined) return [];
    const { name, id: groupId } = group;
    const actorGroup = { name, displayName: name, groupId };
    return [{ id, displayName: name, name, type: 'atlassian-group-role-actor', actorGroup }];
  }

  const self = (key: string, { id }: Role) => `${beans.api}/project/${key}/role/${id}`;

  return {
    'GET /rest/api/3/project/{projectIdOrKey}/role': (call) => {
      const { key } = projectOf(call);
      const roles = store.roles().map((role) => [role.name, self(key, role)]);
      return { status: 200, body: Object.fromEntries(roles), points: 2 };
    },
    'GET /rest/api/3/project/{projectIdOrKey}/role/{id}': (call) => {
      const project = projectOf(call);
      const role = roleOf(call);
      const activeOnly = call.query.get('excludeInactiveUsers') === 'true';
      const actors = role.actors
        .flatMap((each, n) => (each.projectId === project.id ? actor(each, role.id * 100 + n, activeOnly) : []))
        .sort((a, b) => a.displayName.localeCompare(b.displayName));
      const { id, name } = role;
      const body = { self: self(project.key, role), name, id, description: '', actors };
      return { status: 200, body, points: 2 + 2 * actors.length };
    },
    /** Of all grants, only those of "Browse projects" are listed. */
    'GET /rest/api/3/project/{projectIdOrKey}/permissionscheme': (call) => {
      const { id, name, type: projectType, ownWorkOnly = [] } = projectOf(call);
      const holders = [
        'projectRole',
        projectType === 'service_desk' ? 'sd.customer.portal.only' : 'applicationRole',
        ...(ownWorkOnly.length > 0 ? ['reporter', 'assignee'] : []),
      ];
      const grants = holders.map((type, n) => ({ id: n + 1, holder: { type }, permission: 'BROWSE_PROJECTS' }));
      const permissions = call.query.has('expand') ? grants : undefined;
      return { status: 200, body: { id: Number(id), name: `${name} scheme`, permissions }, points: 3 };
    },
  } satisfies Partial<JiraHandlers>;
}
