import type { SandboxOptions } from '../../../sandbox/model';
import type { AssignmentAction } from '../../../src/app/contract';
import { account, berlin, nameOf, openHelpDesk } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { prepareOwnSite } from '../own-site';
import { createDayRandom } from '../random';
import { repeatably } from '../repeatable';
import type { Outcome } from '../telling/site';
import type { Deed, DeedKind, KnownWork, Setting } from './history';
import { createJiraLog, propertyIn, watchJira } from './jira-log';
import { figurePromises } from './promise';

/**
 * A day without faults, on which people do one thing at a time. Each story happens once or twice, so every count is
 * above zero, and is known exactly.
 */

const LEAD = 'lea';
const REPORTER = 'eva';
const POOLS = {
  Support: { members: ['ana', 'bert'], capacity: 20 },
  Billing: { members: ['chloe', 'dana', 'emil'], capacity: 20 },
  Platform: { members: ['finn'], capacity: 1 },
};
const AGENTS = Object.values(POOLS).flatMap(({ members }) => members);
const ACCEPT_MINUTES = 15;
/** The day is a Tuesday. The lead's day begins at 09:00 UTC, and these are the next day and the next Monday. */
const MORNINGS = [Date.UTC(2026, 11, 16, 9), Date.UTC(2026, 11, 21, 9)];

/** Each priority has a rule. */
const RULES = [
  { priority: 'Highest', pool: 'Platform', mode: 'automatic' },
  { priority: 'High', pool: 'Support', mode: 'automatic', startMinutes: 30 },
  { priority: 'Medium', pool: 'Billing', mode: 'automatic' },
  { priority: 'Low', pool: 'Support', mode: 'shadow' },
  { priority: 'Lowest', pool: 'Billing', mode: 'automatic' },
] as const;
/** A rule above all others says "not yet" to this priority. Its own rule is the last, which takes everything else. */
const NOT_READY = 'Lowest';

type Priority = (typeof RULES)[number]['priority'];
type Desk = Awaited<ReturnType<typeof openHelpDesk>>;
type Work = KnownWork & { readonly deeds: Deed[] };
type CalmDay = { readonly desk: Desk; readonly work: Work[]; readonly absences: number[]; pause(): Promise<void> };

const STORIES: readonly (readonly [Priority, ...Step[]])[] = [
  ['High', accept, start],
  ['High', accept],
  ['Medium', decline, accept],
  ['Medium', miss, accept, start],
  ['Medium', accept, handOver, accept],
  ['Medium', accept, assignInJira],
  ['Medium', accept, unassignInJira],
  ['Medium', accept, deleteProperty],
  ['Highest'],
  ['Low'],
  [NOT_READY],
];

export const judgeCalmDay = (seed: number, { app }: Pick<SandboxOptions, 'app'> = {}): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const desk = await openHelpDesk({ seed, app, agents: AGENTS, startAt: berlin(15, '10:30') });
    const { sandbox } = desk;
    const records = prepareOwnSite(sandbox);
    const log = createJiraLog();
    watchJira(sandbox, log);
    const day: CalmDay = { desk, work: [], absences: [], pause: () => desk.story.settle(random.int(2, 4)) };

    async function play(): Promise<readonly string[]> {
      await tell(day, ['Medium'], { isRoutedAtOnce: false });
      const poolIds = await setUp(desk);
      // An absence can affect any open work, so it comes first.
      await tell(day, ['Medium', goAway, accept, close]);
      await desk.story.settle(60);
      await tell(day, ['Highest', accept]);
      const stories = [...STORIES, ...random.some(STORIES, 3)];
      for (const story of random.some(stories, stories.length)) await tell(day, story);
      await sandbox.runSchedule('daily');
      await desk.story.settle(60);
      const setting = settingOf(day, poolIds);
      return figurePromises({ sandbox, log, setting, viewer: account(LEAD), mornings: MORNINGS, isExact: true });
    }
    return records.addTo({ broken: await play().finally(() => sandbox.close()), tally: new Map() });
  });

async function setUp(desk: Desk): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>();
  for (const [name, { members, capacity }] of Object.entries(POOLS))
    ids.set(name, await desk.pool({ name, capacity, people: members.map((each) => ({ id: account(each) })) }));
  const when = (priority: string) => ({ op: 'is', fact: 'priority', values: [priority] });
  await desk.rules([
    { when: when(NOT_READY), notYet: true },
    ...RULES.map(({ priority, pool, ...rule }) => ({
      ...rule,
      name: priority,
      when: priority === NOT_READY ? undefined : when(priority),
      pool: ids.get(pool),
      acceptMinutes: ACCEPT_MINUTES,
    })),
  ]);
  return ids;
}

/** Returns what the person did, and all that it counts as. */
type Step = (day: CalmDay, id: string) => Promise<{ by: string; kinds: readonly DeedKind[] } | undefined>;

async function tell(day: CalmDay, [priority, ...steps]: (typeof STORIES)[number], { isRoutedAtOnce = true } = {}) {
  const { desk, work } = day;
  const { clock, jira } = desk.sandbox;
  const summary = `Ticket${101 + work.length}`;
  const id = await desk.create({ summary, priority: { name: priority } }, REPORTER);
  const deeds: Deed[] = [];
  work.push({ id, titles: [summary], createdAt: jira.workItem(id)?.created ?? 0, isRoutedAtOnce, deeds });
  await day.pause();
  for (const step of steps) {
    const from = clock.now();
    const deed = await step(day, id);
    if (deed) deeds.push({ kinds: deed.kinds, by: account(deed.by), from, to: clock.now(), isSure: true });
    await day.pause();
  }
}

const askedFor = ({ desk }: CalmDay, id: string): string =>
  nameOf(propertyIn(desk.sandbox.jira.workItem(id)?.properties)?.offeredTo) ?? '';
const holderOf = ({ desk }: CalmDay, id: string): string => desk.assignee(id) ?? '';

async function inPanel({ desk }: CalmDay, id: string, by: string, action: AssignmentAction, kind: DeedKind) {
  accepted(await desk.act(id, by, action));
  return { by, kinds: [kind] };
}

async function inJira({ desk }: CalmDay, by: string, edit: unknown, ...kinds: readonly DeedKind[]) {
  await desk.after(edit);
  return { by, kinds };
}

function accept(day: CalmDay, id: string): ReturnType<Step> {
  return inPanel(day, id, askedFor(day, id), { type: 'accept' }, 'accept');
}

function decline(day: CalmDay, id: string): ReturnType<Step> {
  return inPanel(day, id, askedFor(day, id), { type: 'reassign', reason: 'Not my area' }, 'decline');
}

function handOver(day: CalmDay, id: string): ReturnType<Step> {
  return inPanel(day, id, holderOf(day, id), { type: 'reassign', reason: 'Not my area' }, 'edit');
}

async function miss({ desk }: CalmDay): ReturnType<Step> {
  await desk.story.settle(ACCEPT_MINUTES);
  return undefined;
}

async function goAway(day: CalmDay, id: string): ReturnType<Step> {
  const by = askedFor(day, id);
  day.absences.push(day.desk.sandbox.clock.now());
  await day.desk.type(by, 'away for 1 hour');
  return { by, kinds: ['go away'] };
}

function start(day: CalmDay, id: string): ReturnType<Step> {
  const by = holderOf(day, id);
  return inJira(day, by, day.desk.sandbox.jira.start(id, account(by)), 'start');
}

function close(day: CalmDay, id: string): ReturnType<Step> {
  return inJira(day, REPORTER, day.desk.sandbox.jira.close(id, account(REPORTER)), 'edit');
}

function assignInJira(day: CalmDay, id: string): ReturnType<Step> {
  const to = POOLS.Billing.members.find((name) => name !== holderOf(day, id)) ?? '';
  return inJira(day, LEAD, day.desk.sandbox.jira.assign(id, account(to), account(LEAD)), 'assign in Jira');
}

function unassignInJira(day: CalmDay, id: string): ReturnType<Step> {
  return inJira(day, LEAD, day.desk.sandbox.jira.assign(id, undefined, account(LEAD)), 'assign in Jira', 'unassign');
}

/** Jira sends no event for this, so only the daily comparison finds it. */
function deleteProperty(day: CalmDay, id: string): ReturnType<Step> {
  const { jira, world } = day.desk.sandbox;
  const request = new Request(`${world.site.url}/rest/api/3/issue/${id}/properties/baton-assignment`, {
    method: 'DELETE',
  });
  return inJira(day, REPORTER, jira.fetch(request, { type: 'user', accountId: account(REPORTER) }), 'drift');
}

function settingOf({ desk, work, absences }: CalmDay, poolIds: ReadonlyMap<string, string>): Setting {
  const rules = RULES.map((rule) => ({
    ...rule,
    name: rule.priority,
    isOnCall: false,
    isLive: rule.mode !== 'shadow',
  }));
  const ruleFor: Setting['ruleFor'] = ({ priority }) => rules.find(({ name }) => name === priority);
  const readers = new Map(
    [...AGENTS, LEAD].flatMap((name) => desk.messages(name).map(({ channel }) => [channel, account(name)] as const)),
  );
  return {
    pools: Object.entries(POOLS).map(([name, { members, capacity }]) => ({
      id: poolIds.get(name) ?? '',
      name,
      capacity,
      members: members.map(account),
      formerMembers: [],
      ownHours: new Map(),
      spaces: ['SHOP'],
      isLeadReachable: true,
    })),
    rules,
    work,
    troubles: [],
    changes: absences,
    isReachable: () => true,
    readerOf: (channel) => readers.get(channel),
    couldTake: () => true,
    standingOf: () => 'followed',
    waitsForOthers: () => false,
    ruleFor,
    heldBack: (item) => (item.priority === NOT_READY ? { pool: ruleFor(item)?.pool } : undefined),
  };
}
