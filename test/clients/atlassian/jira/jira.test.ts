import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { ProductApi } from '../../../../src/base/ports';
import { toAccountId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { document, paragraph, text } from '../../../../src/clients/atlassian/adf';
import { createJira, type Jira } from '../../../../src/clients/atlassian/jira/jira';
import { ADA, BEN, CLEO, GONE, person, paragraph as remark } from '../../../support/atlassian-twins';
import { crowd } from '../../../support/builders';
import { readContract } from '../../../support/contracts';
import { jiraAnswering, jiraOverTwin } from '../../../support/jira-twin';
import { openApi, withoutLocale } from '../../../support/openapi';

const ada = toAccountId(ADA);
const ben = toAccountId(BEN);
const APPROVED = document(paragraph(...text('Approved')));
const RELEASE_MANAGERS = '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01';
const APPROVERS_ROLE = '10101';
const MAIL = { subject: 'Approval requested', text: 'Please decide.', html: '<p>Please decide.</p>' };

type Ask = (jira: Jira) => Promise<unknown>;
const CALLS: readonly [name: string, route: string, as: 'app' | 'person', ask: Ask][] = [
  [
    'fetchWorkItemAsUser',
    'GET /rest/api/3/issue/{issueIdOrKey}',
    'person',
    (jira) => jira.fetchWorkItemAsUser('10001'),
  ],
  ['isAdmin', 'GET /rest/api/3/mypermissions', 'person', (jira) => jira.isAdmin()],
  [
    'addComment',
    'POST /rest/api/3/issue/{issueIdOrKey}/comment',
    'app',
    (jira) => jira.addComment('10001', APPROVED, 'marker-1'),
  ],
  [
    'findComment',
    'GET /rest/api/3/issue/{issueIdOrKey}/comment',
    'app',
    (jira) => jira.findComment('10001', 'marker-1'),
  ],
  ['hasComment', 'GET /rest/api/3/issue/{issueIdOrKey}/comment', 'app', (jira) => jira.hasComment('10001', 'marker-1')],
  [
    'setAppField',
    'PUT /rest/api/3/app/field/{fieldIdOrKey}/value',
    'app',
    (jira) => jira.setAppField('10001', 'customfield_10900', 'Approved'),
  ],
  ['setAppProperty', 'PUT /rest/forge/1/app/properties/{propertyKey}', 'app', (jira) => jira.setAppProperty('k', {})],
  [
    'setProperty',
    'PUT /rest/api/3/issue/{issueIdOrKey}/properties/{propertyKey}',
    'app',
    (jira) => jira.setProperty('10001', 'baton-approval', { state: 'pending' }),
  ],
  [
    'fetchProperty',
    'GET /rest/api/3/issue/{issueIdOrKey}/properties/{propertyKey}',
    'app',
    (jira) => jira.fetchProperty('10001', 'baton-approval'),
  ],
  ['notify', 'POST /rest/api/3/issue/{issueIdOrKey}/notify', 'app', (jira) => jira.notify('10001', ben, MAIL)],
  ['fetchEmails', 'GET /rest/api/3/user/email/bulk', 'app', (jira) => jira.fetchEmails([ada, ben])],
  ['fetchProfiles', 'GET /rest/api/3/user/bulk', 'app', (jira) => jira.fetchProfiles([ada, ben])],
  [
    'isWorkItemReadable',
    'GET /rest/api/3/issue/{issueIdOrKey}/properties',
    'app',
    (jira) => jira.isWorkItemReadable('10001'),
  ],
  ['fetchWorkItemAsApp', 'GET /rest/api/3/issue/{issueIdOrKey}', 'app', (jira) => jira.fetchWorkItemAsApp('10001')],
  [
    'fetchWorkItemWithHistory',
    'GET /rest/api/3/issue/{issueIdOrKey}',
    'app',
    (jira) => jira.fetchWorkItemWithHistory('10001'),
  ],
  ['fetchOwnAccount', 'GET /rest/api/3/myself', 'app', (jira) => jira.fetchOwnAccount()],
  ['isOtherAdmin', 'POST /rest/api/3/permissions/check', 'person', (jira) => jira.isOtherAdmin(toAccountId(BEN))],
  ['fetchFieldsAsApp', 'GET /rest/api/3/field', 'app', (jira) => jira.fetchFieldsAsApp()],
  ['fetchSiteTitle', 'GET /rest/api/3/serverInfo', 'app', (jira) => jira.fetchSiteTitle()],
  ['findAnyGroup', 'GET /rest/api/3/groups/picker', 'app', (jira) => jira.findAnyGroup()],
  [
    'fetchChanges',
    'GET /rest/api/3/issue/{issueIdOrKey}/changelog',
    'app',
    (jira) => jira.fetchChanges('10001', { startAt: 0, maxResults: 1 }),
  ],
  ['fetchSiteUrl', 'GET /rest/api/3/serverInfo', 'app', (jira) => jira.fetchSiteUrl()],
  [
    'fetchTransitions',
    'GET /rest/api/3/issue/{issueIdOrKey}/transitions',
    'app',
    (jira) => jira.fetchTransitions('10001'),
  ],
  [
    'fetchWorkflowStatuses',
    'GET /rest/api/3/project/{projectIdOrKey}/statuses',
    'app',
    (jira) => jira.fetchWorkflowStatuses('SHOP', '10001'),
  ],
  [
    'fetchOwnPermission',
    'GET /rest/api/3/mypermissions',
    'app',
    (jira) => jira.fetchOwnPermission('EDIT_ISSUES', { issueId: '10001' }),
  ],
  ['transition', 'POST /rest/api/3/issue/{issueIdOrKey}/transitions', 'app', (jira) => jira.transition('10001', '21')],
  [
    'fetchEditableFields',
    'GET /rest/api/3/issue/{issueIdOrKey}/editmeta',
    'app',
    (jira) => jira.fetchEditableFields('10001'),
  ],
  ['setField', 'PUT /rest/api/3/issue/{issueIdOrKey}', 'app', (jira) => jira.setField('10001', 'customfield_10103', 7)],
  ['addLabel', 'PUT /rest/api/3/issue/{issueIdOrKey}', 'app', (jira) => jira.addLabel('10001', 'approved')],
  ['removeLabel', 'PUT /rest/api/3/issue/{issueIdOrKey}', 'app', (jira) => jira.removeLabel('10001', 'approved')],
  ['fetchGroupMembers', 'GET /rest/api/3/group/member', 'app', (jira) => jira.fetchGroupMembers(RELEASE_MANAGERS, 10)],
  ['countGroupMembers', 'GET /rest/api/3/group/member', 'app', (jira) => jira.countGroupMembers(RELEASE_MANAGERS)],
  ['hasGroup', 'GET /rest/api/3/group/member', 'app', (jira) => jira.hasGroup(RELEASE_MANAGERS)],
  [
    'fetchRoleActors',
    'GET /rest/api/3/project/{projectIdOrKey}/role/{id}',
    'app',
    (jira) => jira.fetchRoleActors('SHOP', APPROVERS_ROLE),
  ],
  [
    'fetchProjectPermissions',
    'GET /rest/api/3/mypermissions',
    'person',
    (jira) => jira.fetchProjectPermissions('10000'),
  ],
  ['isProjectAdmin', 'GET /rest/api/3/mypermissions', 'person', (jira) => jira.isProjectAdmin('SHOP')],
  [
    'fetchAdministeredProjects',
    'POST /rest/api/3/permissions/check',
    'person',
    (jira) => jira.fetchAdministeredProjects(['10000']),
  ],
  ['searchAccounts', 'GET /rest/api/3/user/search', 'person', (jira) => jira.searchAccounts('ada')],
  ['mayBrowseUsers', 'GET /rest/api/3/mypermissions', 'app', (jira) => jira.mayBrowseUsers()],
  ['mayView', 'GET /rest/api/3/user/viewissue/search', 'app', (jira) => jira.mayView('SHOP-1', ben)],
  ['hasLicense', 'GET /rest/api/3/user', 'app', (jira) => jira.hasLicense(ben)],
  ['fetchUserGroups', 'GET /rest/api/3/user/groups', 'app', (jira) => jira.fetchUserGroups(ben)],
  ['findPeople', 'GET /rest/api/3/user/search', 'person', (jira) => jira.findPeople('ada')],
  ['findGroups', 'GET /rest/api/3/groups/picker', 'person', (jira) => jira.findGroups('release')],
  ['fetchProjectsByKey', 'GET /rest/api/3/project/search', 'app', (jira) => jira.fetchProjectsByKey(['SHOP'])],
  ['fetchProjectsById', 'GET /rest/api/3/project/search', 'app', (jira) => jira.fetchProjectsById(['10000'])],
  ['findProjects', 'GET /rest/api/3/project/search', 'person', (jira) => jira.findProjects('shop')],
  [
    'fetchProjectRoles',
    'GET /rest/api/3/project/{projectIdOrKey}/role',
    'person',
    (jira) => jira.fetchProjectRoles('SHOP'),
  ],
  ['fetchFields', 'GET /rest/api/3/field', 'person', (jira) => jira.fetchFields()],
  ['fetchWorkItems', 'POST /rest/api/3/issue/bulkfetch', 'app', (jira) => jira.fetchWorkItems(['10001'], ['summary'])],
  [
    'searchWorkItems',
    'POST /rest/api/3/search/jql',
    'app',
    (jira) => jira.searchWorkItems({ jql: 'project = SHOP', fields: ['summary'], limit: 1 }),
  ],
  ['fetchQueryErrors', 'POST /rest/api/3/jql/parse', 'app', (jira) => jira.fetchQueryErrors(['project = SHOP'])],
  ['isAssignable', 'GET /rest/api/3/user/assignable/search', 'app', (jira) => jira.isAssignable('SHOP', ben)],
  ['assign', 'PUT /rest/api/3/issue/{issueIdOrKey}/assignee', 'app', (jira) => jira.assign('10001', ben)],
  ['fetchMissingPermissions', 'GET /rest/api/3/mypermissions', 'app', (jira) => jira.fetchMissingPermissions('SHOP')],
  ['fetchProject', 'GET /rest/api/3/project/{projectIdOrKey}', 'app', (jira) => jira.fetchProject('SHOP')],
  ['fetchStatuses', 'GET /rest/api/3/project/{projectIdOrKey}/statuses', 'app', (jira) => jira.fetchStatuses('SHOP')],
  ['fetchPriorities', 'GET /rest/api/3/priority', 'app', (jira) => jira.fetchPriorities()],
  ['fetchHighestPriority', 'GET /rest/api/3/priority', 'app', (jira) => jira.fetchHighestPriority()],
  ['fetchOwnLanguage', 'GET /rest/api/3/myself', 'person', (jira) => jira.fetchOwnLanguage('asUser')],
  ['fetchSiteLanguage', 'GET /rest/api/3/serverInfo', 'app', (jira) => jira.fetchSiteLanguage()],
  ['fetchUserLanguage', 'GET /rest/api/3/user', 'app', (jira) => jira.fetchUserLanguage(ben)],
  ['fetchFieldValues', 'GET /rest/api/3/status', 'app', (jira) => jira.fetchFieldValues('status', 'de-DE')],
  ['fetchRoutingFields', 'GET /rest/api/3/field', 'app', (jira) => jira.fetchRoutingFields()],
  ['mayBrowse', 'GET /rest/api/3/user/viewissue/search', 'app', (jira) => jira.mayBrowse('SHOP', ben)],
  ['countProjects', 'GET /rest/api/3/project/search', 'app', (jira) => jira.countProjects()],
  ['listProjects', 'GET /rest/api/3/project/search', 'person', (jira) => jira.listProjects('asUser', { limit: 10 })],
  ['countMatches', 'POST /rest/api/3/search/approximate-count', 'app', (jira) => jira.countMatches('id in (10001)')],
  [
    'countWorkItems',
    'POST /rest/api/3/search/approximate-count',
    'app',
    (jira) => jira.countWorkItems({ as: 'asApp', ids: ['10001'], projectKeys: ['SHOP'], isUnrestricted: true }),
  ],
  ['fetchWorkItemRights', 'GET /rest/api/3/mypermissions', 'person', (jira) => jira.fetchWorkItemRights('10001')],
  [
    'fetchWorkItemsAsUser',
    'POST /rest/api/3/issue/bulkfetch',
    'person',
    (jira) => jira.fetchWorkItemsAsUser(['10001'], ['summary']),
  ],
];

/** Each of these finds a group or project first, and then reads from it. */
const PROBES = ['mayReadGroups', 'mayReadRoles', 'isBrowsedAsWhole'] as const;

it('lists every client method in the CALLS or PROBES table', () => {
  const named = [...CALLS.map(([name]) => name), ...PROBES, 'findAnyRole', 'editComment'];

  expect(named.toSorted()).toEqual(Object.keys(jiraOverTwin().jira).toSorted());
});

it.each(PROBES)('%s sends two reads as the app', async (name) => {
  const { jira, calls } = jiraOverTwin();

  expect(await jira[name]('SHOP')).toBe(true);
  expect(calls.map(({ as, request }) => `${as} ${request.method}`)).toEqual(['app GET', 'app GET']);
});

it('findAnyRole prefers the administrators, who are few', async () => {
  expect(await jiraOverTwin().jira.findAnyRole()).toEqual({ projectId: '10000', id: '10002' });
});

it.each([
  ['roles and groups', false, 200, ['projectRole', 'group'], true],
  ['roles and a portal', false, 200, ['projectRole', 'sd.customer.portal.only'], true],
  ['only a portal', false, 200, ['sd.customer.portal.only'], false],
  ['a field of people', false, 200, ['projectRole', 'userCustomField'], false],
  ['a holder of an unknown kind', false, 200, ['projectRole', 'watcher'], false],
  ['no grants in the answer', false, 200, [], false],
  ['a scheme that Baton may not read', false, 403, ['projectRole'], false],
  ['team management', true, 200, ['projectRole'], false],
])(
  'checks whether a project with %s grants the same browse access to all its work items',
  async (_, simplified, status, types, expected) => {
    const grants = types.map((type) => ({ permission: 'BROWSE_PROJECTS', holder: { type } }));
    const permissions = [...grants, { permission: 'EDIT_ISSUES', holder: { type: 'reporter' } }];
    const asApp: ProductApi['asApp'] = async ({ path }) =>
      path.includes('permissionscheme') ? { status, body: { permissions } } : { status: 200, body: { simplified } };

    const { isBrowsedAsWhole } = createJira({ asApp, asUser: asApp });

    expect(await isBrowsedAsWhole('SHOP')).toBe(expected);
    expect(await isBrowsedAsWhole('SHOP', undefined, { withCustomers: true })).toBe(
      expected && !types.includes('sd.customer.portal.only'),
    );
  },
);

describe('the client method', () => {
  it.each(CALLS)('%s sends one request as the expected caller', async (_name, _route, as, ask) => {
    const { jira, calls } = jiraOverTwin();

    await ask(jira);

    expect(calls.map((call) => call.as)).toEqual([as]);
  });

  it.each(CALLS)('%s encodes each value as its own path segment', async (_name, route, _as, ask) => {
    const { jira, calls } = jiraOverTwin();

    await ask(jira);

    const [method, path = ''] = route.split(' ');
    const segments = path
      .slice(1)
      .split('/')
      .map((part) => (part.startsWith('{') ? expect.any(String) : part));
    expect(calls.map(({ request }) => request)).toMatchObject([{ method, path: segments }]);
  });
});

const contract = readContract('atlassian/jira-v3.trimmed.openapi.json');

describe.skipIf(contract === undefined)('the official Jira API description', () => {
  const api = contract === undefined ? undefined : openApi(contract);

  // The trimmed description leaves out the properties and fields of apps.
  const described = CALLS.filter(([name]) => name !== 'setAppProperty' && name !== 'setAppField');

  it.each(described)('describes the response to %s', async (_name, route, _as, ask) => {
    const { jira, calls } = jiraOverTwin();

    await ask(jira);

    const [status = 0, body] = calls.map(({ response }) => [response.status, response.body] as const)[0] ?? [];
    const described = route.endsWith('/serverInfo') ? withoutLocale(body) : body;
    // The official example shows one object where Jira returns a list.
    const bodies = route.endsWith('/email/bulk') ? z.array(z.unknown()).parse(body) : [described];
    expect(bodies.flatMap((each) => api?.complaints(route, status, each))).toEqual([]);
    expect(api?.statuses(route)).toContain(String(status));
  });

  it.each([
    ['addComment', 'Comment'],
    ['notify', 'Notification'],
  ])('accepts the request body of %s as a %s', async (name, schema) => {
    const { jira, calls } = jiraOverTwin();
    const ask = CALLS.find(([each]) => each === name)?.[3];

    await ask?.(jira);

    expect(calls.map(({ request }) => api?.complaintsOf(schema, request.body))).toEqual([[]]);
  });
});

describe('isAdmin()', () => {
  it('checks the permissions of the current person', async () => {
    expect(await jiraOverTwin(ADA).jira.isAdmin()).toBe(true);
    expect(await jiraOverTwin(BEN).jira.isAdmin()).toBe(false);
  });

  it.each([
    ['401', { status: 401, body: undefined }],
    ['403', { status: 403, body: undefined }],
    ['an unknown permission', { status: 200, body: { permissions: {} } }],
    ['a missing permission', { status: 200, body: { permissions: { ADMINISTER: { havePermission: false } } } }],
  ])('returns false if Jira responds with %s', async (_what, response) => {
    expect(await jiraAnswering(response).jira.isAdmin()).toBe(false);
  });

  it('throws while Jira is down', async () => {
    await expect(jiraAnswering({ status: 503, body: 'down' }).jira.isAdmin()).rejects.toThrow(TransientError);
  });
});

describe('a comment', () => {
  it('is only found by its own marker', async () => {
    const { jira } = jiraOverTwin();

    await jira.addComment('10001', APPROVED, 'marker-1');

    expect(await jira.hasComment('10001', 'marker-1')).toBe(true);
    expect(await jira.hasComment('10001', 'marker-2')).toBe(false);
    expect(await jira.hasComment('10002', 'marker-1')).toBe(false);
  });

  it('keeps its marker when it is edited', async () => {
    const { jira } = jiraOverTwin();
    await jira.addComment('10001', APPROVED, 'marker-1');
    const { id = '', blocks = [] } = (await jira.findComment('10001', 'marker-1')) ?? {};

    await jira.editComment('10001', id, [...blocks, ...blocks]);

    expect(await jira.findComment('10001', 'marker-1')).toEqual({ id, blocks: [...blocks, ...blocks] });
  });

  it('is searched for among the latest 50', async () => {
    const { jira, ask, calls, clock } = jiraOverTwin();
    for (let n = 0; n < 55; n += 1) {
      clock.advance(60_000);
      await ask('POST /rest/api/3/issue/10001/comment', { body: remark(`Hi ${n}`) }, person(BEN));
    }
    clock.advance(60_000);
    await jira.addComment('10001', APPROVED, 'marker-1');

    expect(await jira.hasComment('10001', 'marker-1')).toBe(true);
    expect(calls.at(-1)?.request.query).toContainEqual(['orderBy', '-created']);
  });

  it.each([
    ['no properties', [{ id: '1' }]],
    ['only properties from other apps', [{ id: '1', properties: [{ key: 'other', value: { key: 'marker-1' } }] }]],
    ['a marker that is a string', [{ id: '1', properties: [{ key: 'baton.notification', value: 'marker-1' }] }]],
    ['a null marker', [{ id: '1', properties: [{ key: 'baton.notification', value: null }] }]],
  ])('is not recognized as Baton’s if it has %s', async (_what, comments) => {
    const { jira } = jiraAnswering({ status: 200, body: { comments } });

    expect(await jira.hasComment('10001', 'marker-1')).toBe(false);
  });
});

it('overwrites an existing property', async () => {
  const { jira, twin } = jiraOverTwin();

  await jira.setProperty('10001', 'baton-approval', { state: 'pending' });
  await jira.setProperty('10001', 'baton-approval', { state: 'approved' });

  expect(twin.workItem('10001')?.properties).toEqual({ 'baton-approval': { state: 'approved' } });
});

it('emails one person without notifying watchers', async () => {
  const { jira, mailbox } = jiraOverTwin();

  await jira.notify('10001', ben, MAIL);

  expect(mailbox.all()).toMatchObject([
    { to: { accountId: BEN }, subject: MAIL.subject, text: MAIL.text, html: MAIL.html },
  ]);
});

describe('a bulk lookup', () => {
  it('returns emails and names by account', async () => {
    const { jira } = jiraOverTwin();

    expect([...((await jira.fetchEmails([ada, ben])) ?? [])]).toEqual([
      [ADA, 'ada@lighthouse.example'],
      [BEN, 'ben@lighthouse.example'],
    ]);
    expect(await jira.fetchProfiles([ada, ben])).toEqual([
      { accountId: ADA, name: 'Ada Brook', active: true, timeZone: 'Etc/UTC' },
      { accountId: BEN, name: 'Ben Castle', active: true, timeZone: 'Etc/UTC' },
    ]);
  });

  it('omits unknown accounts and flags deactivated ones', async () => {
    const { jira } = jiraOverTwin();

    const profiles = await jira.fetchProfiles([ada, toAccountId('712020:unknown'), toAccountId(GONE)]);

    expect(profiles.map(({ accountId, active }) => [accountId, active])).toEqual([
      [ADA, true],
      [GONE, false],
    ]);
  });

  it.each([
    [false, ['atlassian']],
    [true, ['atlassian', 'customer']],
  ])('searches with withCustomers: %s among %j', async (withCustomers, found) => {
    const body = ['atlassian', 'customer', 'app'].map((accountType) => ({ accountId: accountType, accountType }));
    const { jira } = jiraAnswering({ status: 200, body });

    expect(await jira.searchAccounts('uma', 'asApp', { withCustomers })).toEqual(found);
  });

  it.each(['app', 'customer'])('reports accounts of type %s as inactive', async (accountType) => {
    const values = [{ accountId: 'id-1', displayName: 'Someone', active: true, accountType }];
    const { jira } = jiraAnswering({ status: 200, body: { values } });

    expect(await jira.fetchProfiles([toAccountId('id-1')])).toMatchObject([{ active: false }]);
  });

  it.each([
    ['a list', [{ accountId: BEN, email: 'ben@x.example' }, { accountId: ADA }, { accountId: CLEO, email: null }]],
    ['a single object', { accountId: BEN, email: 'ben@x.example' }],
  ])('reads emails from %s and skips accounts without one', async (_what, body) => {
    const { jira } = jiraAnswering({ status: 200, body });

    expect(await jira.fetchEmails([ben])).toEqual(new Map([[BEN, 'ben@x.example']]));
  });

  it('requests as many results as accounts, because Jira defaults to ten', async () => {
    const { jira, requests } = jiraAnswering({ status: 200, body: { values: [] } });

    await jira.fetchProfiles(crowd(50));

    expect(requests[0]?.query?.filter(([name]) => name === 'accountId')).toHaveLength(50);
    expect(requests[0]?.query).toContainEqual(['maxResults', '50']);
  });

  it('rejects more accounts than fit into one request', async () => {
    const { jira, requests } = jiraAnswering({ status: 200, body: [] });

    await expect(jira.fetchProfiles(crowd(51))).rejects.toThrow(RangeError);
    expect(requests).toEqual([]);
  });

  it('splits a lookup of more email addresses than fit into one request', async () => {
    const { jira, requests } = jiraAnswering({ status: 200, body: [] });

    await jira.fetchEmails(crowd(51));

    expect(requests.map(({ query = [] }) => query.filter(([name]) => name === 'accountId').length)).toEqual([50, 1]);
  });
});
