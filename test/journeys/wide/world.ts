import { accountId, defaultWorld, type World, withColleagues } from '../../../sandbox/world/world';
import { PEOPLE, type Place } from '../../support/story';

/** The products of a large company, before Baton is set up. All of its people are made up. */

export const times = <T>(count: number, make: (nth: number) => T): T[] =>
  Array.from({ length: count }, (_, nth) => make(nth));

const handleOf = (nth: number): string => `p${1_000 + nth}`;
/** With Ada, Ben, Cleo, and Dev, these make 3,000 people. */
export const STAFF: readonly string[] = times(2_996, (nth) => accountId(handleOf(nth)));
export const staffFrom = (first: number, count: number): readonly string[] => STAFF.slice(first, first + count);

export const GROUPS = times(29, (nth) => ({
  id: `5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d${1_000 + nth}`,
  name: `department-${nth + 1}`,
  members: staffFrom(nth * 100, 100),
}));

export const JIRA_SPACES = times(300, (nth) => ({
  id: `${11_000 + nth}`,
  key: `TEAM${nth + 1}`,
  name: `Team ${nth + 1}`,
}));

/** Cleo administers them all. */
export const WIKI_SPACES = times(100, (nth) => ({
  id: `${41_000 + nth}`,
  key: `WIKI${nth + 1}`,
  name: `Wiki ${nth + 1}`,
  admins: [PEOPLE.cleo.accountId],
}));

/** Two in each space. The spaces take turns, so the first 300 are all in different ones. */
export const WORK_ITEMS = times(600, (nth) => {
  const space = JIRA_SPACES[nth % JIRA_SPACES.length];
  return {
    id: `${100_000 + nth}`,
    key: `${space.key}-${Math.floor(nth / JIRA_SPACES.length) + 1}`,
    projectId: space.id,
    type: 'Task',
    status: 'To do',
    summary: `Task ${nth + 1}`,
    description: 'What has to be done, and why.',
    reporter: STAFF[nth],
  };
});

/** Three in each space, which take turns too. */
export const PAGES = times(300, (nth) => ({
  id: `${200_000 + nth}`,
  spaceId: WIKI_SPACES[nth % WIKI_SPACES.length].id,
  title: `Handbook ${nth + 1}`,
  author: STAFF[nth],
  text: 'How we work.',
}));

export const itemAt = (nth: number): Place => ({ kind: 'work-item', id: WORK_ITEMS[nth].id });
export const pageAt = (nth: number): Place => ({ kind: 'page', id: PAGES[nth].id });

export const UNIT = {
  id: 'customfield_10400',
  name: 'Business unit',
  schema: { type: 'option', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:select', customId: 10_400 },
};
export const UNITS = times(200, (nth) => ({ id: `${30_000 + nth}`, name: `Business unit ${nth + 1}` }));

const SHOWING_EMAIL = staffFrom(500, 60);

const withStaff = withColleagues(
  defaultWorld,
  STAFF.map((_, nth) => ({ handle: handleOf(nth), name: `Person ${1_000 + nth}` })),
);

/** Ben administers all Jira spaces. */
export const WIDE_WORLD: World = {
  ...withStaff,
  // Most profiles hide their address, which makes a search by address slow.
  people: withStaff.people.map((each) => ({ ...each, showsEmail: SHOWING_EMAIL.includes(each.accountId) })),
  fields: [UNIT],
  fieldValues: { [UNIT.id]: UNITS },
  groups: [...withStaff.groups, ...GROUPS],
  roles: withStaff.roles.map((role) => {
    const spaces = role.name === 'Administrators' ? JIRA_SPACES : [];
    const admins = spaces.map(({ id }) => ({ projectId: id, accountId: PEOPLE.ben.accountId }));
    return { ...role, actors: [...role.actors, ...admins] };
  }),
  projects: [...withStaff.projects, ...JIRA_SPACES],
  spaces: [...withStaff.spaces, ...WIKI_SPACES],
  workItems: [...withStaff.workItems, ...WORK_ITEMS],
  pages: [...withStaff.pages, ...PAGES],
};
