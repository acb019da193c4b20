import { defaultWorld, type World } from '../../sandbox/world/world';
import type { Answer } from '../../src/app/contract';
import { PEOPLE, type PersonName, type Story } from './story';

export const SPACE_ADMINS = '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a09';

const [ben, cleo] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId];

/**
 * Through a group, Ben administers the Jira spaces SHOP and WARE. Cleo has no Jira, and administers the Confluence spaces
 * Policies and Engineering. The key of Engineering is SHOP too.
 */
export const worldWithSpaceAdmins: World = {
  ...defaultWorld,
  people: defaultWorld.people.map((each) => (each.accountId === cleo ? { ...each, hasJira: false } : each)),
  groups: [...defaultWorld.groups, { id: SPACE_ADMINS, name: 'space-admins', members: [ben] }],
  roles: defaultWorld.roles.map((role) => ({
    ...role,
    actors: [
      ...role.actors,
      ...(role.name === 'Administrators' ? defaultWorld.projects : []).map(({ id }) => ({
        projectId: id,
        groupId: SPACE_ADMINS,
      })),
    ],
  })),
  spaces: defaultWorld.spaces.map((each) => ({ ...each, key: each.key === 'ENG' ? 'SHOP' : each.key, admins: [cleo] })),
};

export type SpaceSettings = <T = unknown>(name: string, payload?: unknown, by?: PersonName) => Promise<Answer<T>>;

/** Makes the calls of a Jira space's settings, by default as Ben. */
export const inJiraSpace =
  ({ sandbox }: Story, key = 'SHOP'): SpaceSettings =>
  async <T>(name: string, payload: unknown = {}, by: PersonName = 'ben') => {
    const project = { id: sandbox.world.projects.find((each) => each.key === key)?.id, key };
    const call = { module: 'space-routing', functionKey: `space-definitions/${name}`, payload };
    const answer = await sandbox.invoke({
      ...call,
      accountId: PEOPLE[by].accountId,
      context: { extension: { project } },
    });
    // The cast is safe because the resolvers follow the contract that the front end compiles against.
    return answer as Answer<T>;
  };

/** Makes the calls of a Confluence space's settings, by default as Cleo. */
export const inConfluenceSpace =
  (story: Story, key = 'POL'): SpaceSettings =>
  (name, payload = {}, by = 'cleo') =>
    story.inSpace('space-definitions', `space-definitions/${name}`, by, payload, key);

/** SHOP is team-managed, and Ben administers only that space. */
export const worldWithTeamManagedSpace: World = {
  ...defaultWorld,
  projects: defaultWorld.projects.map((each) => ({ ...each, isTeamManaged: each.key === 'SHOP' })),
  roles: defaultWorld.roles.map((role) =>
    role.name === 'Administrators'
      ? { ...role, actors: [...role.actors, { projectId: '10000', accountId: ben }] }
      : role,
  ),
};
