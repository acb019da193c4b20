import { describe, expect, it } from 'vitest';
import { parseRoutingEvent } from '../../src/assignments/events/event';
import type { ProductApi, ProductRequest } from '../../src/base/ports';
import { toAccountId, toSlackUserId } from '../../src/base/shared/brand';
import { createConfluence } from '../../src/clients/atlassian/confluence/confluence';
import { createJira } from '../../src/clients/atlassian/jira/jira';
import { PROVIDERS } from '../../src/clients/mail/providers';
import { createSlackClient } from '../../src/clients/slack/client';
import { parseEvent } from '../../src/messaging/bridge/events';
import { toWorkItemEdit } from '../../src/site/subjects/events/work-item-edit';
import { BOT_TOKEN, givenWeb, json } from '../messaging/bridge/given-web';

/** Builds a list of these entries, with or without an odd one in front. */
type List = (...entries: readonly unknown[]) => readonly unknown[];
type Read = (list: List) => unknown;
/** The body for every request, or one for each. */
type Answer = object | ((request: ProductRequest) => unknown);

function apiWith(answer: Answer): ProductApi {
  const send = async (request: ProductRequest) => ({
    status: 200,
    body: typeof answer === 'function' ? answer(request) : answer,
  });
  return { asApp: send, asUser: send };
}

const jira = (answer: Answer) => createJira(apiWith(answer));
const confluence = (answer: Answer) => createConfluence(apiWith(answer));
const slack = (body: object) => createSlackClient(givenWeb(json({ ok: true, ...body })).web, BOT_TOKEN);
/** Answers by the last part of the path, and otherwise with an empty list. */
const byPath = (bodies: Readonly<Record<string, unknown>>) => (request: ProductRequest) =>
  bodies[request.path.at(-1) ?? ''] ?? { results: [] };
const keyed = (entries: readonly unknown[], key = 'good') =>
  Object.fromEntries(entries.map((entry, index) => [index === entries.length - 1 ? key : 'odd', entry]));

const BEN = toAccountId('ben');
const USER = { accountId: BEN, displayName: 'Ben', active: true, accountType: 'atlassian' };
const VALUE = { id: '1', name: 'High' };
const SPACE = { id: '1', key: 'SHOP', name: 'Shop' };
const GROUP = { groupId: 'g', name: 'Team' };
const ITEM = { id: '1', key: 'SHOP-1', fields: {} };
const CREATED = '2026-10-12T09:00:00.000Z';
const CHANGE = { id: '1', created: CREATED, items: [] };
const VERSION = { number: 1, createdAt: CREATED };
const NEXT = { next: '/next?cursor=more' };
const NEXT_IN_SLACK = { response_metadata: { next_cursor: 'more' } };
const PAGING = { limit: 5 };
const PAGE = {
  id: '1',
  status: 'current',
  title: 'Policy',
  spaceId: '1',
  createdAt: CREATED,
  version: VERSION,
  body: { storage: { value: '<ri:attachment />' } },
  labels: { results: [] },
  _links: { webui: '/pages/1', base: '' },
};
const RESULT = {
  url: '/pages/1',
  content: { ...PAGE, space: SPACE, history: { createdDate: CREATED }, metadata: { labels: { results: [] } } },
};
const ADMINISTER = { operation: 'administer', targetType: 'space' };
const PERMISSION = { principal: { type: 'user', id: BEN }, operation: { key: 'administer', targetType: 'space' } };
const ROLE = { id: 'r', spacePermissions: ['administer/space'] };
const ASSIGNMENT = { principal: { principalType: 'USER', principalId: BEN }, roleId: 'r' };
const COMMENT = JSON.stringify({ content: [{ href: '#baton-m' }] });

const restriction = (users: readonly unknown[], groups: readonly unknown[] = []) => ({
  operation: 'read',
  restrictions: { user: { results: users }, group: { results: groups } },
});
const readRestrictions = (results: readonly unknown[], ancestors: readonly unknown[] = []) =>
  confluence(byPath({ restriction: { results }, ancestors: { results: ancestors } })).fetchViewRestrictions('1');
const readPage = (page: object, lists: Readonly<Record<string, unknown>> = {}) =>
  confluence((request) =>
    request.path.includes('spaces') ? SPACE : byPath({ 1: { ...PAGE, ...page }, ...lists })(request),
  ).fetchPageAsApp('1');
const readHolders = (lists: Readonly<Record<string, unknown>>) =>
  confluence(byPath({ permissions: { results: [PERMISSION] }, ...lists }))
    .fetchPermissionHolders('1')
    .then((holders) => holders['administer-space']);
const readByRoles = (roles: readonly unknown[], assignments: readonly unknown[]) =>
  readHolders({
    'space-role-mode': { mode: 'ROLES' },
    'space-roles': { results: roles },
    'role-assignments': { results: assignments },
  });
const readHistory = (histories: readonly unknown[]) =>
  jira({ ...ITEM, changelog: { total: histories.length, histories } })
    .fetchWorkItemWithHistory('1')
    .then((item) => item?.history);
const slackEvent = (event: object, more: object = {}) =>
  parseEvent(JSON.stringify({ type: 'event_callback', event_id: 'E', event_time: 1, team_id: 'T1', event, ...more }));
const editEvent = (items: readonly unknown[]) => ({
  eventType: 'avi:jira:updated:issue',
  issue: { ...ITEM, fields: { project: SPACE } },
  changelog: { items },
});

/** An odd entry changes nothing. Each answer has `found`, which includes the cursor if there is one. */
const UNHARMED: readonly (readonly [name: string, found: string, read: Read])[] = [
  ['people in a search', 'Ben', (list) => jira(list(USER)).findPeople('b')],
  ['a person’s groups', 'g', (list) => jira(list(GROUP)).fetchUserGroups(BEN)],
  ['groups in a picker', 'Team', (list) => jira({ groups: list(GROUP) }).findGroups('t')],
  ['groups in the site check', 'true', (list) => jira({ groups: list(GROUP) }).mayReadGroups()],
  ['spaces in a picker', 'SHOP', (list) => jira({ values: list(SPACE) }).findProjects('s')],
  ['Jira’s spaces in a filter', 'SHOP', (list) => jira({ values: list(SPACE) }).listProjects('asApp', PAGING)],
  [
    'Confluence’s spaces by key',
    'SHOP',
    (list) => confluence({ results: list(SPACE) }).fetchSpacesAsUser({ keys: 'SHOP' }),
  ],
  ['spaces by ID', 'SHOP', (list) => jira({ values: list(SPACE) }).fetchProjectsById(['1'])],
  ['spaces in the site check', 'true', (list) => jira({ values: list(SPACE) }).mayReadRoles()],
  ['a space’s roles', '"7"', (list) => jira(keyed(list('/role/7'))).fetchProjectRoles('SHOP')],
  [
    'one’s permissions',
    'true',
    (list) => jira({ permissions: keyed(list({ havePermission: true }), 'ADMINISTER') }).isAdmin(),
  ],
  ['another’s permissions', 'true', (list) => jira({ globalPermissions: list('ADMINISTER') }).isOtherAdmin(BEN)],
  [
    'administered spaces',
    '"1"',
    (list) => jira({ projectPermissions: list({ projects: list(1) }) }).fetchAdministeredProjects(['1']),
  ],
  ['fields', 'High', (list) => jira(list(VALUE)).fetchFieldsAsApp()],
  ['routing’s fields', '"1"', (list) => jira(list({ id: '1', name: 'Flagged' })).fetchRoutingFields()],
  [
    'editable fields',
    'High',
    (list) =>
      jira({ fields: keyed(list({ schema: { type: 'option' }, allowedValues: list(VALUE) })) }).fetchEditableFields(
        '1',
      ),
  ],
  [
    'transitions',
    'High',
    (list) =>
      jira({ transitions: list({ id: '1', to: VALUE, fields: keyed(list({ required: true })) }) }).fetchTransitions(
        '1',
      ),
  ],
  [
    'a space’s statuses',
    'High',
    (list) => jira(list({ statuses: list({ ...VALUE, statusCategory: { key: 'new' } }) })).fetchStatuses('1'),
  ],
  [
    'priorities, which a search can tell too',
    'High',
    (list) =>
      jira((request: ProductRequest) => {
        if (request.method === 'GET') return list(VALUE);
        return { issues: JSON.stringify(request.body).includes('not in') ? [] : [{ fields: { priority: VALUE } }] };
      }).fetchPriorities(),
  ],
  [
    'work items in a search',
    'more',
    (list) => jira({ issues: list(ITEM), nextPageToken: 'more' }).searchWorkItems({ jql: '', fields: [], limit: 1 }),
  ],
  [
    'a work item’s comments',
    'true',
    (list) =>
      jira({
        comments: list({ id: '1', properties: list({ key: 'baton.notification', value: { key: 'm' } }) }),
      }).hasComment('1', 'm'),
  ],
  ['people in Confluence', 'Ben', (list) => confluence({ results: list({ user: USER }) }).findPeople('b')],
  ['Confluence’s spaces', 'SHOP', (list) => confluence({ results: list(SPACE) }).listSpaces({ type: 'global' })],
  ['a space by its key', 'SHOP', (list) => confluence({ results: list(SPACE) }).findSpace('key', 'SHOP')],
  ['spaces in a search', 'SHOP', (list) => confluence({ results: list({ space: SPACE }) }).findSpacesAsUser('s', 5)],
  ['one’s rights in a space', 'true', (list) => confluence({ operations: list(ADMINISTER) }).administers('1')],
  [
    'one’s rights in Confluence',
    'true',
    (list) => confluence({ operations: list({ ...ADMINISTER, targetType: 'application' }) }).isAdmin(),
  ],
  [
    'a space’s pages',
    'more',
    (list) => confluence({ results: list(PAGE), _links: NEXT }).fetchSpacePagesAsUser('1', PAGING),
  ],
  [
    'pages by title',
    'more',
    (list) => confluence({ results: list(RESULT), totalSize: 9, _links: NEXT }).findPagesAsUser('SHOP', 'p', PAGING),
  ],
  [
    'pages in a search',
    'more',
    (list) => confluence({ results: list(RESULT), _links: NEXT }).searchPages({ cql: '', ...PAGING }),
  ],
  ['recent pages', 'editedAt', (list) => confluence({ results: list(PAGE) }).fetchRecentPages(5)],
  [
    'a page’s properties',
    'kept',
    (list) =>
      confluence({ results: list({ id: '1', key: 'k', value: 'kept', version: VERSION }) }).fetchPageProperty('1', 'k'),
  ],
  [
    'a page’s comments',
    'true',
    (list) =>
      confluence({
        results: list({ id: '1', version: VERSION, body: { atlas_doc_format: { value: COMMENT } } }),
      }).hasPageComment('1', 'm'),
  ],
  ['the kinds of restriction', 'ben', (list) => readRestrictions(list(restriction([USER])))],
  ['space roles', 'ben', (list) => readByRoles(list(ROLE), [ASSIGNMENT])],
  ['role assignments, which the permissions can tell too', 'ben', (list) => readByRoles([ROLE], list(ASSIGNMENT))],
  [
    'Slack’s members',
    'more',
    (list) =>
      slack({
        members: list({ id: 'U1', enterprise_user: { id: 'W1', enterprise_id: 'E1', teams: list('T1') } }),
        ...NEXT_IN_SLACK,
      }).listUsers(),
  ],
  ['channels', 'more', (list) => slack({ channels: list({ id: 'C1' }), ...NEXT_IN_SLACK }).listChannels()],
  ['a channel’s members', 'more', (list) => slack({ members: list('U1'), ...NEXT_IN_SLACK }).listChannelMembers('C1')],
  ['user groups', 'S1', (list) => slack({ usergroups: list({ id: 'S1' }) }).listUserGroups()],
  [
    'profile fields',
    'Manager',
    (list) => slack({ profile: { fields: list({ id: 'X', label: 'Manager', type: 'user' }) } }).fetchPersonFields(),
  ],
  [
    'a profile’s values',
    'U2',
    (list) => slack({ profile: { fields: keyed(list({ value: 'U2' })) } }).fetchProfileValues(toSlackUserId('U1')),
  ],
  ['revoked tokens', 'U1', (list) => slackEvent({ type: 'tokens_revoked', tokens: { bot: list('U1') } })],
  [
    'an event’s workspaces',
    'T2',
    (list) => slackEvent({ type: 'app_uninstalled' }, { authorizations: list({ team_id: 'T2' }) }),
  ],
  ['SendGrid’s errors', 'Refused', (list) => PROVIDERS.sendgrid.messageOf({ errors: list({ message: 'Refused' }) })],
];

/** `null` is a deleted account. Any other odd entry may be a person who is still there. */
const ACCOUNTS: readonly (readonly [name: string, found: string, read: Read])[] = [
  ['profiles', 'Ben', (list) => jira({ values: list(USER) }).fetchProfiles([BEN])],
  [
    'addresses',
    'ben@',
    async (list) => [...((await jira(list({ ...USER, email: 'ben@example.com' })).fetchEmails([BEN])) ?? [])],
  ],
  ['a work item’s readers', 'true', (list) => jira(list(USER)).mayView('SHOP-1', BEN)],
  ['assignable people', 'true', (list) => jira(list(USER)).isAssignable('SHOP', BEN)],
];

const INCOMPLETE = { failure: 'list-incomplete' };
const UNREADABLE = { failure: 'UnreadableError' };

/** A shorter list would lead toward "approved", toward access, or toward lost work, so the answer says that it is unsure. */
const UNSURE: readonly (readonly [name: string, answer: object, read: Read])[] = [
  ['a group’s members', INCOMPLETE, (list) => jira({ values: list(USER) }).fetchGroupMembers('g', 50)],
  ['a role’s actors', INCOMPLETE, (list) => jira({ actors: list({ actorUser: USER }) }).fetchRoleActors('SHOP', '1')],
  [
    'a permission’s holders',
    { value: { users: [BEN], isCut: true } },
    (list) => readHolders({ permissions: { results: list(PERMISSION) } }),
  ],
  [
    'another’s permissions, without the wanted one',
    INCOMPLETE,
    (list) => jira({ globalPermissions: list() }).isOtherAdmin(BEN),
  ],
  [
    'a permission scheme',
    { value: false },
    (list) =>
      jira({ permissions: list({ permission: 'BROWSE_PROJECTS', holder: { type: 'group' } }) }).isBrowsedAsWhole(
        'SHOP',
        { simplified: false },
      ),
  ],
  ['the kinds of restriction, without the one for readers', INCOMPLETE, (list) => readRestrictions(list())],
  ['the people in a restriction', INCOMPLETE, (list) => readRestrictions([restriction(list())])],
  ['the groups in a restriction', INCOMPLETE, (list) => readRestrictions([restriction([], list())])],
  ['a page’s ancestors', INCOMPLETE, (list) => readRestrictions([], list())],
  ['a page’s labels', { value: undefined }, (list) => readPage({ labels: { results: list() } })],
  [
    'a page’s further labels',
    { value: undefined },
    (list) => readPage({ labels: { results: [], meta: { hasMore: true } } }, { labels: { results: list() } }),
  ],
  ['a page’s attachments', { value: undefined }, (list) => readPage({}, { attachments: { results: list() } })],
  ['a page’s versions', UNREADABLE, (list) => confluence({ results: list(VERSION) }).fetchPageVersions('1')],
  [
    'a page’s properties, without the wanted one',
    INCOMPLETE,
    (list) => confluence({ results: list() }).fetchPageProperty('1', 'k'),
  ],
  [
    'the labels in a search result',
    { value: { pages: [], oddIds: ['1'] } },
    (list) => {
      const content = { ...RESULT.content, metadata: { labels: { results: list() } } };
      return confluence({ results: [{ ...RESULT, content }], _links: {} }).searchPages({ cql: '', ...PAGING });
    },
  ],
  ['work items by ID', { failure: 'TransientError' }, (list) => jira({ issues: list(ITEM) }).fetchWorkItems(['1'], [])],
  ['a work item’s history', { value: { hasGaps: true, changes: [{ id: '1' }] } }, (list) => readHistory(list(CHANGE))],
  [
    'the fields of a change',
    { value: { changes: [{ items: [{ field: '' }] }] } },
    (list) => readHistory([{ ...CHANGE, items: list() }]),
  ],
  ['statuses', INCOMPLETE, (list) => jira(list(VALUE)).fetchFieldValues('status', 'en')],
  ['resolutions', INCOMPLETE, (list) => jira({ values: list(VALUE) }).fetchFieldValues('resolution', 'en')],
  [
    'a query’s errors',
    UNREADABLE,
    (list) => jira({ issues: [], queries: list({}) }).searchWorkItems({ jql: '', fields: [], limit: 1 }),
  ],
  [
    'the changes in an event, for approvals',
    { value: undefined },
    (list) => toWorkItemEdit(editEvent(list({ field: 'summary' }))).fields,
  ],
  [
    'the changes in an event, for routing',
    { value: { changelog: { items: { entries: [{ field: 'assignee' }], isWhole: false } } } },
    (list) => parseRoutingEvent(editEvent(list({ field: 'assignee' }))),
  ],
];

const whole: List = (...entries) => entries;
const withOdd =
  (odd: unknown): List =>
  (...entries) => [odd, ...entries];

async function outcomeOf(read: Read, list: List): Promise<object> {
  try {
    return { value: await read(list) };
  } catch (error) {
    return { failure: Object(error).code ?? Object(error).name };
  }
}

async function expectUnharmed(read: Read, odd: unknown, found: string): Promise<void> {
  const answer = await read(withOdd(odd));
  expect(answer).toEqual(await read(whole));
  expect(JSON.stringify(answer)).toContain(found);
}

describe.each([null, true])('the odd entry %s', (odd) => {
  it.each(UNHARMED)('doesn’t spoil %s', (_, found, read) => expectUnharmed(read, odd, found));

  it.each(UNSURE)('isn’t overlooked in %s', async (_, answer, read) => {
    expect(await outcomeOf(read, withOdd(odd))).toMatchObject(answer);
    expect(await outcomeOf(read, whole)).not.toMatchObject(answer);
  });
});

describe.each(ACCOUNTS)('a list of %s', (_, found, read) => {
  it('leaves out a deleted account', () => expectUnharmed(read, null, found));

  it('is unknown with any other odd entry', async () => {
    expect(await outcomeOf(read, withOdd({ active: true }))).toEqual(INCOMPLETE);
  });
});

it('keeps a profile whose name and time zone are odd', async () => {
  const values = [{ ...USER, displayName: null, timeZone: 1 }];

  expect(await jira({ values }).fetchProfiles([BEN])).toMatchObject([{ accountId: BEN, active: true }]);
});
