import { defaultWorld, type World } from '../../sandbox/world/world';
import type { UserApi } from '../../src/app/contract';
import { SPACE_ADMINS } from './space-admins';
import { accepted, openStory, PEOPLE, type PersonName, type Story } from './story';

const [SHOP = '', WARE = ''] = defaultWorld.projects.map(({ id }) => id);

/** Through a group, Ben administers SHOP. Dev administers WARE. The site has no pool. */
export const worldWithTwoSpaceAdmins: World = {
  ...defaultWorld,
  groups: [...defaultWorld.groups, { id: SPACE_ADMINS, name: 'space-admins', members: [PEOPLE.ben.accountId] }],
  roles: defaultWorld.roles.map((role) => {
    const admins = [
      { projectId: SHOP, groupId: SPACE_ADMINS },
      { projectId: WARE, accountId: PEOPLE.dev.accountId },
    ];
    return role.name === 'Administrators' ? { ...role, actors: [...role.actors, ...admins] } : role;
  }),
};

export const named = (...names: PersonName[]): object[] => names.map((name) => ({ id: PEOPLE[name].accountId }));

export const EVERYTHING = { name: 'Everything else', strategy: 'least-loaded' };
export const URGENT = {
  name: 'Urgent',
  when: { op: 'is', fact: 'priority', values: ['Highest'] },
  strategy: 'on-call',
};
export const WEEKLY = { unit: 'week', every: 1, day: 1, handOver: '09:00', timeZone: 'UTC' };
export const SETUP = { people: named('cleo', 'ada'), onCall: WEEKLY, rules: [URGENT, EVERYTHING] };

type Reply<Call extends keyof UserApi> = Promise<ReturnType<UserApi[Call]>>;

export type SetupStory = Story & {
  call<Call extends keyof UserApi>(by: PersonName, name: Call, payload?: unknown): Reply<Call>;
  /** Ben publishes `SETUP` in SHOP, with these changes. */
  publish(changes?: object, input?: object): Reply<'routing/set-up'>;
  /** Like `publish`, but also delivers the messages, and returns the pool's ID. */
  setUp(changes?: object): Promise<string>;
};

/** It is Wednesday, 14 October 2026. */
export async function openSetupStory(): Promise<SetupStory> {
  const story = await openStory({ world: worldWithTwoSpaceAdmins, startAt: Date.UTC(2026, 9, 14, 10) });
  await story.settle(1);
  const call = <Call extends keyof UserApi>(by: PersonName, name: Call, payload?: unknown): Reply<Call> =>
    story.own(name, by, payload) as Reply<Call>;
  const publish: SetupStory['publish'] = (changes, input) =>
    call('ben', 'routing/set-up', { space: 'SHOP', setup: { ...SETUP, ...changes }, requestId: 'request-1', ...input });
  return {
    ...story,
    call,
    publish,
    async setUp(changes) {
      const { table } = accepted(await publish(changes));
      await story.settle(1);
      return table.rules[0]?.pool ?? 'none';
    },
  };
}
