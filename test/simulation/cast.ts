import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import { defaultWorld, type Person, type World } from '../../sandbox/world/world';

/** The workspace in which the app is installed, and a second one. */
export const TEAM = 'T0LIGHT01';
export const OTHER_TEAM = 'T0HARBR01';
export const TEAMS: readonly string[] = [TEAM, OTHER_TEAM];
const HANDLES = ['ada', 'ben', 'cleo', 'dev', 'eve', 'finn', 'gail', 'hugo'];
/** On some days, an approval is requested from all these people at once. */
export const CROWD: readonly string[] = Array.from({ length: 64 }, (_, n) => `hand${String(n + 1).padStart(2, '0')}`);
const KNOWN = [...HANDLES, ...CROWD];
export const ZONES = ['Europe/Berlin', 'America/Los_Angeles', 'Asia/Tokyo'] as const;
/** People live in the zones by turns: Ada in Berlin, Ben in Los Angeles, Cleo in Tokyo. Both their profiles say so. */
export const zoneOf = (handle: string): string => ZONES[KNOWN.indexOf(handle) % ZONES.length] ?? 'UTC';
/** Two people are only in the second workspace, and two are in both. */
const MEMBERS: Readonly<Record<string, readonly string[]>> = {
  [TEAM]: [...HANDLES.filter((handle) => handle !== 'dev' && handle !== 'gail'), ...CROWD],
  [OTHER_TEAM]: ['ada', 'dev', 'eve', 'gail'],
};
/** One public and one private channel. */
export const CHANNELS = [
  { id: 'C0RELEASE', name: 'releases', private: false, handles: ['ada', 'ben', 'cleo', 'finn'] },
  { id: 'C0BUDGET1', name: 'budget', private: true, handles: ['ada', 'ben', 'eve', 'hugo'] },
] as const;
export const BOT = 'U0BATON01';
/** Members of both channels who never approve: one has no known account, the other is from another workspace. */
export const UNKNOWN_MEMBER = 'U0ZOE0000';
export const FOREIGN_MEMBER = 'U1GAIL000';
/** The admins at the beginning of the day. */
export const ADMINS = ['ada', 'hugo'];
/** This person isn't an admin at the beginning of the day, but may become one. */
export const FUTURE_ADMIN = 'finn';
/** External approvers, who decide by a link in an email. */
export const OUTSIDERS: readonly string[] = ['nora@partner.example', 'omar@partner.example'];

export const accountOf = (handle: string) => `712020:${handle}-4f0b-4b51-9d2c-7c1e5a6b0000`;
export const slackOf = (handle: string, team = TEAM) => `U${TEAMS.indexOf(team)}${handle.toUpperCase().padEnd(7, '0')}`;
/** Returns the app's ID for a person: an account ID, or `mailto:` and an address. */
export const personOf = (who: string) => (who.includes('@') ? `mailto:${who}` : accountOf(who));
export const handleOf = (person: string): string =>
  person.startsWith('mailto:')
    ? person.slice('mailto:'.length)
    : (KNOWN.find((handle) => accountOf(handle) === person) ?? person);
export const handleOfSlack = (user: string): string =>
  KNOWN.find((handle) => TEAMS.some((team) => slackOf(handle, team) === user)) ?? user;
export const emailOf = (who: string) => (who.includes('@') ? who : `${who}@lighthouse.example`);
export const membersOf = (team: string): readonly string[] => MEMBERS[team] ?? [];
export const isAdmin = (who: string) => ADMINS.includes(who);
export const ADMIN = accountOf('ada');
/** The app's own account in Jira and Confluence. */
export const APP = APP_ACCOUNT.accountId;
export const PEOPLE: readonly string[] = HANDLES;

/** The subject of an approval. Pages have no key. Each subject's title is a word that appears in no other text. */
export type Place = {
  readonly kind: 'work-item' | 'page';
  readonly id: string;
  readonly key: string;
  readonly title: string;
  /** The key of its project or space at the beginning of the day. */
  readonly space: string;
};

export const ITEMS: readonly Place[] = ['Kettle', 'Lantern', 'Mirror'].map((title, index) => {
  return { kind: 'work-item', id: String(10_001 + index), key: `SHOP-${index + 1}`, title, space: 'SHOP' };
});
export const PAGES: readonly Place[] = [
  { kind: 'page', id: '50001', key: '', title: 'Handbook', space: 'POL' },
  { kind: 'page', id: '50011', key: '', title: 'Roadmap', space: 'ENG' },
];
/** The owner of both pages, who wrote their first versions. */
export const PAGE_OWNER = 'gail';
export const PLACES: readonly Place[] = [...ITEMS, ...PAGES];
export const nameOfPlace = ({ key, id }: Place) => (key === '' ? `page ${id}` : key);

/** The groups and their members at the beginning of the day. */
export const GROUPS = [
  { id: 'group-reviewers', name: 'reviewers', handles: ['ben', 'cleo', 'eve'] },
  { id: 'group-finance', name: 'finance', handles: ['dev', 'finn'] },
] as const;
export const PROJECTS = defaultWorld.projects;
export const SPACES = defaultWorld.spaces;
/** A space that only these people can open, and in which they have no other permission. */
export const VAULT = { id: '40003', key: 'VAULT', name: 'Vault', handles: ['ada', 'cleo', 'gail', 'hugo'] } as const;
/** On days that stress spaces, each of these has an admin who is no admin of the site. */
export const SPACE_ADMINS: Readonly<Record<string, string>> = { SHOP: 'ben', WARE: 'eve', POL: 'cleo', ENG: 'ben' };

const IN_ROLE: Readonly<Record<string, readonly string[]>> = { SHOP: ['finn', 'gail'], WARE: ['eve', 'finn'] };
export const ROLE = { id: 10_101, name: 'Approvers', handles: IN_ROLE } as const;
export const AMOUNT = { id: 'customfield_10103', name: 'Amount', first: 500 } as const;
export const FIELD = { id: 'customfield_10101', name: 'Approvers', handles: ['cleo', 'hugo'] } as const;

const person = (handle: string): Person => ({
  accountId: accountOf(handle),
  name: `${handle[0]?.toUpperCase()}${handle.slice(1)} Day`,
  email: emailOf(handle),
  admin: isAdmin(handle),
  active: true,
  timeZone: zoneOf(handle),
});

const member = (handle: string, team: string) => ({
  userId: slackOf(handle, team),
  name: person(handle).name,
  email: emailOf(handle),
  tz: zoneOf(handle),
  ...(isAdmin(handle) ? { admin: true } : {}),
});

const ZOE = { userId: UNKNOWN_MEMBER, name: 'Zoe Day', email: 'zoe@elsewhere.example' };

const toChannel = ({ handles, ...channel }: (typeof CHANNELS)[number]) => {
  const members = handles.map((handle) => slackOf(handle));
  return { ...channel, members: [...members, UNKNOWN_MEMBER, FOREIGN_MEMBER, BOT] };
};

/** Creates a world with eight people, three work items, two pages and two workspaces. */
export function createWorld({ crowd, hasSpaceAdmins }: { crowd: boolean; hasSpaceAdmins: boolean }): World {
  const [workspace] = defaultWorld.workspaces;
  const [item] = defaultWorld.workItems;
  if (workspace === undefined || item === undefined) throw new Error('the default world is empty');
  const { assignee: _, ...blank } = item;
  const isThere = (handle: string) => crowd || !CROWD.includes(handle);
  const membersHere = (team: string) =>
    membersOf(team)
      .filter(isThere)
      .map((handle) => member(handle, team));
  const adminsOf = (key: string) => (hasSpaceAdmins ? [SPACE_ADMINS[key] ?? []].flat().map(accountOf) : []);
  const other = { ...workspace.app, botUserId: 'U1BATON01', botId: 'B1BATON01', token: 'xoxb-none', installed: false };
  return {
    ...defaultWorld,
    people: KNOWN.filter(isThere).map(person),
    groups: GROUPS.map(({ handles, ...group }) => ({ ...group, members: handles.map(accountOf) })),
    roles: [
      {
        ...ROLE,
        actors: PROJECTS.flatMap(({ id, key }) =>
          (IN_ROLE[key] ?? []).map((handle) => ({ projectId: id, accountId: accountOf(handle) })),
        ),
      },
      {
        id: 10_002,
        name: 'Administrators',
        actors: PROJECTS.flatMap(({ id, key }) => adminsOf(key).map((accountId) => ({ projectId: id, accountId }))),
      },
    ],
    spaces: [...SPACES.map((space) => ({ ...space, admins: adminsOf(space.key) })), VAULT],
    workItems: ITEMS.map(({ id, key, title }) => ({
      ...blank,
      id,
      key,
      summary: title,
      reporter: accountOf('ada'),
      fields: { [FIELD.id]: FIELD.handles.map(accountOf), [AMOUNT.id]: AMOUNT.first },
    })),
    pages: defaultWorld.pages.flatMap((page) =>
      PAGES.filter(({ id }) => id === page.id).map(({ title }) => ({ ...page, title, author: accountOf(PAGE_OWNER) })),
    ),
    workspaces: [
      { ...workspace, teamId: TEAM, members: [...membersHere(TEAM), ZOE], channels: CHANNELS.map(toChannel) },
      {
        ...workspace,
        teamId: OTHER_TEAM,
        name: 'Harbour',
        domain: 'harbour',
        app: other,
        members: membersHere(OTHER_TEAM),
        channels: [],
      },
    ],
  };
}
