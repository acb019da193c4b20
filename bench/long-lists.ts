import { defaultWorld } from '../sandbox/world/world';
import { createMissedEventSearch } from '../src/approvals/events/missed-events';
import { createMissedPageSearch } from '../src/approvals/events/missed-page-events';
import { MAX_FOUND } from '../src/approvals/process/step-members';
import { searchTask } from '../src/approvals/store/tasks';
import { MAX_MEMBERS } from '../src/assignments/schema/limits';
import { toSlackUserId } from '../src/base/shared/brand';
import { PermanentError } from '../src/base/shared/errors';
import { createSlackClient } from '../src/clients/slack/client';
import { searchChannels } from '../src/messaging/workspaces/channel-search';
import { createMembership } from '../src/messaging/workspaces/membership';
import { fetchMemberList } from '../src/site/people/slack-members';
import { expandGroups } from '../src/site/subjects/access/group-members';
import { connection, givenTwin } from '../test/messaging/workspaces/given-connections';
import { workspace } from '../test/sandbox/slack/given-slack';
import { definition } from '../test/support/builders';
import { fakeClock, fakeLog } from '../test/support/fake-ports';
import { type ListLengths, withLongLists } from '../test/support/long-lists';
import { createMemoryStore } from '../test/support/memory-store';
import { accepted, openStory } from '../test/support/story';
import { atMost, type Line, type Section } from './budget';
import { times } from './site/company';
import { measured } from './usage';

type Clients = ReturnType<typeof withLongLists>;
type Read = (clients: Clients) => Promise<unknown>;

const PEOPLE = 5_000;

const readGroups =
  (count: number, limit: number): Read =>
  ({ jira }) =>
    expandGroups({ users: [], groups: times(count, (n) => `group-${n}-`) }, limit, (id) =>
      jira.fetchGroupMembers(id, limit),
    );

/** Runs a search for lost events, and then each task that it queues. */
const searchFor =
  (kind: 'work-item' | 'page'): Read =>
  async (clients) => {
    const clock = fakeClock();
    const automatic = definition({ startWhen: { op: 'is', fact: 'label', values: ['release'] } });
    const tasks: unknown[] = [];
    const deps = {
      ...clients,
      clock,
      store: createMemoryStore({ clock }),
      log: fakeLog(),
      queue: { push: async (_: string, task: unknown) => void tasks.push(task), pushAll: async () => {} },
      quota: { admitBulk: async () => undefined },
      definitions: { listAutomatic: async () => [automatic] },
      queries: { loadMany: async () => [], hasAny: async () => false },
      pageProperties: { correctIfCopy: async () => false },
      backlog: { addAll: async () => {} },
    };
    const [workItems, pages] = [createMissedEventSearch(deps), createMissedPageSearch(deps)];
    await (kind === 'page' ? pages.hourly(new Map()) : workItems());
    for (const task of tasks) await (kind === 'page' ? pages.resume : workItems)(searchTask.schema.parse(task));
  };

/** Each row ends with its budget. */
const AT_ATLASSIAN: readonly (readonly [what: string, lengths: ListLengths, read: Read, points: number])[] = [
  ['a step asks a group of 100', { member: 100 }, readGroups(1, MAX_FOUND), 202],
  ['a step asks a group of 1,000', { member: 1_000 }, readGroups(1, MAX_FOUND), 2_020],
  ['a step asks a group of 5,000', { member: PEOPLE }, readGroups(1, MAX_FOUND), 101],
  ['a step asks 20 groups of 250', { member: 250 }, readGroups(20, MAX_FOUND), 2_525],
  ['a pool has a group of 200', { member: 200 }, readGroups(1, MAX_MEMBERS), 404],
  ['a pool has a group of 5,000', { member: PEOPLE }, readGroups(1, MAX_MEMBERS), 101],
  ['100 resolutions', { search: 100 }, ({ jira }) => jira.fetchFieldValues('resolution', 'en-US'), 2],
  ['the search for lost events finds 5,000 work items', { jql: 5_000 }, searchFor('work-item'), 5_050],
  ['the same finds 5,000 pages', { search: 5_000 }, searchFor('page'), 5_100],
  ['a page has 10 ancestors', { ancestors: 10 }, ({ confluence }) => confluence.fetchViewRestrictions('1'), 22],
  [
    'a restriction names 50 people',
    { restriction: 50 },
    ({ confluence }) => confluence.fetchViewRestrictions('1'),
    102,
  ],
  [
    'a restriction names 5,000',
    { restriction: PEOPLE },
    ({ confluence }) => confluence.fetchViewRestrictions('1'),
    1_207,
  ],
  [
    'a page has 300 attachments',
    { attachments: 300 },
    ({ confluence }) => confluence.fetchPageAttachments('app', '1'),
    302,
  ],
  ['a page has 60 labels', { labels: 60 }, ({ confluence }) => confluence.fetchPageAsApp('1'), 5],
];

async function countAtlassian(): Promise<readonly Line[]> {
  const lines = AT_ATLASSIAN.map(async ([what, lengths, read, points]) => {
    const clients = withLongLists(lengths);
    await read(clients).catch((error: unknown) => {
      if (!(error instanceof PermanentError && error.code === 'list-too-long')) throw error;
    });
    return atMost(`${what}: REST points`, clients.points(), points);
  });
  return await Promise.all(lines);
}

async function countSpacePicker(): Promise<readonly Line[]> {
  const spaces = times(300 + PEOPLE, (n) => ({
    id: `${60_000 + n}`,
    key: n < 300 ? `TEAM${n}` : `~${n}`,
    name: `Space ${n}`,
  }));
  const story = await openStory({ world: { ...defaultWorld, spaces, pages: [] } });
  const type = async (query: string) =>
    (await measured(story.sandbox, async () => accepted(await story.admin('choices/spaces', { query })))).usage.points;
  const lines = [
    atMost('the editor lists 300 spaces, beside 5,000 personal ones: REST points', await type(''), 307),
    atMost('each keystroke after that: REST points', await type('TEAM1'), 5),
  ];
  await story.sandbox.close();
  return lines;
}

async function countSlack(): Promise<readonly Line[]> {
  const members = times(PEOPLE, (n) => ({ userId: `U${n}`, name: `Person ${n}`, email: `p${n}@lighthouse.example` }));
  const everyone = { id: 'CALL', name: 'all-hands', members: members.map(({ userId }) => userId) };
  const channels = [everyone, ...times(7_999, (n) => ({ id: `C${n}`, name: `topic-${n}`, members: [] }))];
  const base = workspace({ scopes: ['users:read', 'channels:read', 'groups:read'] });
  const { web, clock } = givenTwin({ workspaces: [{ ...base, members, channels }] });
  let calls = 0;
  const http: typeof web.http = (...request) => {
    calls += 1;
    return web.http(...request);
  };
  async function count(what: string, budget: number, read: () => Promise<unknown>): Promise<Line> {
    calls = 0;
    await read();
    return atMost(`${what}: calls to Slack`, calls, budget);
  }

  const { team, botToken } = connection();
  const client = createSlackClient({ ...web, http }, botToken);
  const membersIn = createMembership({ connections: { findByTeam: async () => connection() }, clientOf: () => client });
  return [
    await count('a workspace has 5,000 members', 20, () =>
      fetchMemberList({ ...client, team, waitMs: async () => 0 }, () => false),
    ),
    await count('a channel has 5,000 members', 5, () =>
      membersIn({ team, channel: everyone }, [toSlackUserId('UNONE')]),
    ),
    await count('a workspace has 8,000 channels', 9, () =>
      searchChannels({ store: createMemoryStore({ clock }), clock, client, team }, 'topic'),
    ),
  ];
}

export async function countLongLists(): Promise<readonly Section[]> {
  const lines = [...(await countAtlassian()), ...(await countSpacePicker()), ...(await countSlack())];
  return [{ title: 'Long lists on a site of 5,000 people', lines }];
}
