import type { QuotaSettings } from '../../sandbox/atlassian/quota';
import { createRandom } from '../../sandbox/forge/random';
import { AMOUNT } from '../../sandbox/world/definitions';
import { defaultWorld, type World } from '../../sandbox/world/world';
import type { Answer } from '../../src/app/contract';
import { account, openHelpDesk, worldWith } from '../../test/support/help-desk';
import { type Place, step } from '../../test/support/story';

/** A work item or page. `name` is the text by which a Slack message refers to it. */
export type Subject = Place & { readonly name: string };
/** `approvers` are the people who will decide, and `label` starts the approval. */
export type Review = { readonly id: string; readonly approvers: readonly string[]; readonly label?: string };
/** `scale` multiplies the people, spaces, pools, groups, and pages of a 500-person site. */
type CompanySize = {
  readonly definitions: number;
  readonly items: number;
  readonly scale?: number;
  readonly quota?: Partial<QuotaSettings>;
};
export type Company = Awaited<ReturnType<typeof openCompany>>;

export const times = <T>(count: number, make: (nth: number) => T): T[] =>
  Array.from({ length: count }, (_, n) => make(n));

/** The size of a site of 500 people. Each routed space has its own pool, whose members are a Jira group. */
export const SIZE = { people: 500, spaces: 8, routedSpaces: 5, wikiSpaces: 2, pages: 300 };
const POOL_SIZE = 10;
/** One pool is a whole department. */
const LARGE_POOL_SIZE = 200;
const GROUP_SIZE = 8;
const SPACE_ADMINS = 2;

const is = (fact: string, ...values: readonly string[]) => ({ op: 'is', fact, values });
const all = (...of: readonly object[]) => ({ op: 'all', of });

/** Half of the definitions start on a label. The others read fields that people change all day, such as the status. */
const OTHER_CONDITIONS = [
  all(is('type', 'Epic'), is('status', 'In review')),
  all(is('type', 'Story'), is('priority', 'Highest')),
  all(is('label', 'release'), is('status', 'Done')),
  all(is('type', 'Story'), is('label', 'customer-facing')),
  { op: 'at-least', fact: `field:${AMOUNT}`, value: 10_000 },
];

function layoutOf(items: number, scale: number) {
  const staff = times(SIZE.people * scale - defaultWorld.people.length, (n) => `p${1_000 + n}`);
  const teamOf = (from: number, nth: number, size: number) => staff.slice(from * scale + nth * size).slice(0, size);
  const projects = times(SIZE.spaces * scale, (n) => ({
    id: `${11_000 + n}`,
    key: `TEAM${n + 1}`,
    name: `Team ${n + 1}`,
  }));
  const spaces = times(SIZE.wikiSpaces * scale, (n) => ({
    id: `${41_000 + n}`,
    key: `WIKI${n + 1}`,
    name: `Wiki ${n + 1}`,
    admins: teamOf(200, n, SPACE_ADMINS).map(account),
  }));
  const groups = times(scale, (n) => ({
    id: `5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d${1_000 + n}`,
    name: `board-${n + 1}`,
    members: teamOf(300, n, GROUP_SIZE).map(account),
  }));
  const pools = times(SIZE.routedSpaces * scale, (n) => {
    const own = staff.slice(n * POOL_SIZE).slice(0, POOL_SIZE);
    return {
      group: { id: `5c0de0a1-6f35-4b2e-9d0c-1c6f9f2e${1_000 + n}`, name: `pool-${n + 1}` },
      names: n === 0 ? [...own, ...staff.slice(POOL_SIZE - LARGE_POOL_SIZE)] : own,
    };
  });
  const poolGroups = pools.map(({ group, names }) => ({ ...group, members: names.map(account) }));
  const author = (n: number) => account(staff[(n * 7) % staff.length] ?? '');
  const workItems = times(items, (n) => {
    const { id: projectId = '', key = '' } = projects[n % projects.length] ?? {};
    const text = { summary: `Task ${n}`, description: 'What has to be done, and why.' };
    const ids = { id: `${100_000 + n}`, key: `${key}-${1_000 + n}`, projectId };
    return { ...ids, ...text, type: 'Task', status: 'To do', reporter: author(n), assignee: author(n + 1) };
  });
  const pages = times(SIZE.pages * scale, (n) => ({
    id: `${200_000 + n}`,
    spaceId: spaces[n % spaces.length]?.id ?? '',
    title: `Handbook ${1_000 + n}`,
    author: author(n),
    text: 'How we work.',
  }));
  const base = worldWith(staff);
  const world: World = {
    ...base,
    projects: [...base.projects, ...projects],
    groups: [...base.groups, ...groups, ...poolGroups],
    spaces,
    workItems,
    pages,
  };
  return { world, staff, groups, pools, keys: projects.map(({ key }) => key) };
}

/** Opens a site with pools, and automatic definitions for all spaces. Every run makes the same choices. */
export async function openCompany({ definitions: count, items, scale = 1, quota = {} }: CompanySize) {
  const { world, staff, groups, pools, keys } = layoutOf(items, scale);
  const routedSpaces = keys.slice(0, SIZE.routedSpaces * scale);
  const reviewers = staff.slice(100 * scale, 140 * scale);
  const desk = await openHelpDesk({ world, indexLagMs: 2_000, env: { COUNT_API_USE: 'on' } });
  const { story, sandbox } = desk;
  const random = createRandom(1);
  sandbox.quota.configure(quota);
  sandbox.confluence.setRoles(true);
  for (const { id, admins } of world.spaces)
    sandbox.confluence.restrictSpace(id, { classes: ['ALL_LICENSED_USERS'], admins });

  function oneOf<T>(list: readonly T[]): T {
    const chosen = list[Math.floor(random() * list.length)];
    if (chosen === undefined) throw new Error('there is nothing to choose from');
    return chosen;
  }

  const poolOf = (space: string) => pools[routedSpaces.indexOf(space)]?.names ?? [];
  for (const [nth, { group, names }] of pools.entries()) {
    const lead = account(names[0] ?? '');
    const pool = await desk.pool({ name: `Pool ${nth + 1}`, lead, people: [], groups: [group], capacity: 20 });
    const urgent = { when: is('priority', 'Highest', 'High'), pool, strategy: 'least-loaded' };
    await desk.rules([urgent, { pool }], { space: routedSpaces[nth] });
  }

  const definitions: Review[] = [];
  for (let nth = 0; nth < count; nth += 1) {
    const approvers = times(2, (n) => reviewers[(2 * nth + n) % reviewers.length] ?? '');
    const label = nth % 2 === 0 ? `needs-approval-${nth}` : undefined;
    const startWhen = label ? is('label', label) : OTHER_CONDITIONS[Math.floor(nth / 2) % OTHER_CONDITIONS.length];
    const asks = { type: 'user', people: approvers.map(account) };
    const id = await desk.after(story.define(`Review ${nth + 1}`, [step([], { asks })], { startWhen }));
    definitions.push({ id, approvers, label });
  }

  const untouched: Record<Subject['kind'], Subject[]> = {
    'work-item': world.workItems.map(({ id, key }) => ({ kind: 'work-item', id, name: key })),
    page: world.pages.map(({ id, title }) => ({ kind: 'page', id, name: title })),
  };

  const spaceOf = (page: Place) =>
    world.spaces.find(({ id }) => id === world.pages.find((each) => each.id === page.id)?.spaceId);

  return {
    scale,
    staff,
    groups,
    routedSpaces,
    unroutedSpaces: keys.slice(routedSpaces.length),
    spaceOf,
    poolOf,
    desk,
    story,
    sandbox,
    definitions,
    random,
    oneOf,
    anyone: () => oneOf(staff),
    /** A subject without an approval or an offer. */
    anySubject: (kind: Subject['kind']): Subject => oneOf(untouched[kind]),
    /** The same, but it is never returned again. `spaces` are keys of Jira's spaces. */
    takeSubject(kind: Subject['kind'], spaces?: readonly string[]): Subject {
      const subject = oneOf(untouched[kind].filter(({ name }) => spaces?.includes(name.split('-')[0] ?? '') ?? true));
      untouched[kind].splice(untouched[kind].indexOf(subject), 1);
      return subject;
    },
    /** Calls the resolver of the panel, the byline, the macro, or, without a place, of My work. */
    async call<T>(by: string, place: Place | undefined, functionKey: string, payload: unknown = {}) {
      if (place?.kind !== 'page') return desk.call<T>(by, functionKey, payload, place?.id);
      const space = spaceOf(place);
      const context = {
        extension: { content: { id: place.id, type: 'page' }, space: { id: space?.id, key: space?.key } },
      };
      const module = functionKey === 'approvals/sign-offs' ? 'sign-offs' : 'approval-byline';
      const call = { module, functionKey, payload, accountId: account(by), context };
      return (await sandbox.invoke(call)) as Answer<T>;
    },
  };
}
