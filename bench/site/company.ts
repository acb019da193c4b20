import { createRandom } from '../../sandbox/forge/random';
import { AMOUNT } from '../../sandbox/world/definitions';
import type { World } from '../../sandbox/world/world';
import type { Answer } from '../../src/app/contract';
import { account, openHelpDesk, worldWith } from '../../test/support/help-desk';
import { type Place, step } from '../../test/support/story';

/** A work item or page. `name` is the text by which a Slack message refers to it. */
export type Subject = Place & { readonly name: string };
export type Company = Awaited<ReturnType<typeof openCompany>>;

const times = <T>(count: number, make: (nth: number) => T): T[] => Array.from({ length: count }, (_, n) => make(n));

/** With the four people of the default world, these make 500. */
const STAFF = times(496, (n) => `p${1_000 + n}`);
const POOL_SIZE = 10;
const SPACES = times(8, (n) => ({ id: `${11_000 + n}`, key: `TEAM${n + 1}`, name: `Team ${n + 1}` }));
/** Each of these spaces has its own pool. */
export const ROUTED_SPACES = SPACES.slice(0, 5).map(({ key }) => key);
const APPROVERS = STAFF.slice(100, 140);
const PAGES = 300;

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

function worldOf(items: number): World {
  const world = worldWith(STAFF);
  const author = (n: number) => account(STAFF[(n * 7) % STAFF.length] ?? '');
  const workItems = times(items, (n) => {
    const { id: projectId = '', key = '' } = SPACES[n % SPACES.length] ?? {};
    const text = { summary: `Task ${n}`, description: 'What has to be done, and why.' };
    const ids = { id: `${100_000 + n}`, key: `${key}-${1_000 + n}`, projectId };
    return { ...ids, ...text, type: 'Task', status: 'To do', reporter: author(n), assignee: author(n + 1) };
  });
  const pages = times(PAGES, (n) => ({
    id: `${200_000 + n}`,
    spaceId: world.spaces[n % world.spaces.length]?.id ?? '',
    title: `Handbook ${1_000 + n}`,
    author: author(n),
    text: 'How we work.',
  }));
  return { ...world, projects: [...world.projects, ...SPACES], workItems, pages };
}

/** Opens a site of 500 people with five pools and automatic definitions for all spaces. Every run makes the same choices. */
export async function openCompany({ definitions: count, items }: { definitions: number; items: number }) {
  const world = worldOf(items);
  const desk = await openHelpDesk({ world, indexLagMs: 2_000, env: { COUNT_API_USE: 'on' } });
  const { story, sandbox } = desk;
  const random = createRandom(1);
  for (const { id } of world.spaces) sandbox.confluence.restrictSpace(id, { classes: ['ALL_LICENSED_USERS'] });

  function oneOf<T>(list: readonly T[]): T {
    const chosen = list[Math.floor(random() * list.length)];
    if (chosen === undefined) throw new Error('there is nothing to choose from');
    return chosen;
  }

  for (const [nth, space] of ROUTED_SPACES.entries()) {
    const people = STAFF.slice(nth * POOL_SIZE, (nth + 1) * POOL_SIZE).map((name) => ({ id: account(name) }));
    const pool = await desk.pool({ name: `Pool ${nth + 1}`, lead: people[0]?.id, people, capacity: 20 });
    const urgent = { when: is('priority', 'Highest', 'High'), pool, strategy: 'least-loaded' };
    await desk.rules([urgent, { pool }], { space });
  }

  const definitions: { id: string; approvers: readonly string[]; label: string | undefined }[] = [];
  for (let nth = 0; nth < count; nth += 1) {
    const approvers = times(2, (n) => APPROVERS[(2 * nth + n) % APPROVERS.length] ?? '');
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

  return {
    desk,
    story,
    sandbox,
    definitions,
    random,
    oneOf,
    anyone: () => oneOf(STAFF),
    /** A subject without an approval or assignment. It is never returned again. */
    takeSubject(kind: Subject['kind']): Subject {
      const subject = oneOf(untouched[kind]);
      untouched[kind].splice(untouched[kind].indexOf(subject), 1);
      return subject;
    },
    /** Calls the resolver of the panel, of the byline, or, without a place, of My work. */
    async call<T>(by: string, place: Place | undefined, functionKey: string, payload: unknown = {}) {
      if (place?.kind !== 'page') return desk.call<T>(by, functionKey, payload, place?.id);
      const space = world.spaces.find(({ id }) => id === world.pages.find((page) => page.id === place.id)?.spaceId);
      const context = {
        extension: { content: { id: place.id, type: 'page' }, space: { id: space?.id, key: space?.key } },
      };
      const call = { module: 'approval-byline', functionKey, payload, accountId: account(by), context };
      return (await sandbox.invoke(call)) as Answer<T>;
    },
  };
}
