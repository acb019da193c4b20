import * as z from 'zod/mini';
import { readableEntries } from '../../../base/outside-lists';
import type { ProductRequest, ProductResponse } from '../../../base/ports';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';
import { memberRequest } from './groups';
import { searchProjects, toRoles } from './pickers';

const groups = z.object({ groups: readableEntries(z.object({ groupId: z.string() })) });
const projects = z.object({ values: readableEntries(z.object({ id: z.string() })) });

/** Has every installed app as a member, which makes it costly to read. */
const ROLE_OF_APPS = 'atlassian-addons-project-access';

const ANY_GROUP = getJira(['groups', 'picker'], { maxResults: 1 });

const isRefusal = ({ status }: ProductResponse): boolean => [401, 403, 404].includes(status);

/** Minimal requests that test what Baton may read. Each returns undefined if there is nothing to test against. */
export function jiraProbes(calls: ProductCalls) {
  const isAnswered = async (request: ProductRequest): Promise<boolean> =>
    (await calls.asAppUnless(isRefusal, request)) !== undefined;

  async function findAnyProject(): Promise<{ id: string } | undefined> {
    const body = await searchProjects(calls.asApp, { maxResults: 1 });
    return readOrThrow(projects, body, 'jira projects').values[0];
  }

  return {
    findAnyGroup: async (): Promise<string | undefined> =>
      readOrThrow(groups, await calls.asApp(ANY_GROUP), 'jira groups').groups[0]?.groupId,

    async findAnyRole(): Promise<{ projectId: string; id: string } | undefined> {
      const project = await findAnyProject();
      if (project === undefined) return undefined;
      const roles = toRoles(await calls.asApp(getJira(['project', project.id, 'role'])));
      const role =
        roles.find(({ name }) => name.startsWith('Admin')) ?? roles.find(({ name }) => name !== ROLE_OF_APPS);
      return role && { projectId: project.id, id: role.id };
    },

    async mayReadGroups(): Promise<boolean | undefined> {
      const body = await calls.asAppUnless(isRefusal, ANY_GROUP);
      if (body === undefined) return false;
      const [group] = readOrThrow(groups, body, 'jira groups').groups;
      return group && isAnswered(memberRequest(group.groupId, 0, 1));
    },

    /** Lists the roles of one project. Reading a role's members needs the same permission, but costs 2 points each. */
    async mayReadRoles(): Promise<boolean | undefined> {
      const project = await findAnyProject();
      return project && isAnswered(getJira(['project', project.id, 'role']));
    },
  };
}
