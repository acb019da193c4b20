import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Caller } from '../../../sandbox/twin';
import { ADA, APP_ID, app, BEN, CLEO, DEV, openJira, paragraph, person, world } from '../../support/atlassian-twins';

const API = '/rest/api/3';
const SHOP_1 = `${API}/issue/SHOP-1`;
const MANAGERS = world.groups[0]?.id ?? '';
const CUSTOMER = 'qm:customer';
const seeded = {
  ...world,
  people: [
    ...world.people,
    { accountId: CUSTOMER, name: 'Uma Ursin', email: 'uma@example.com', admin: false, active: true, type: 'customer' },
  ],
  projects: [...world.projects, { id: '10010', key: 'OPS', name: 'Warehouse' }],
} as const;

const idsIn = (body: unknown) =>
  z
    .object({ issues: z.array(z.object({ id: z.string() })) })
    .parse(body)
    .issues.map(({ id }) => id);

/** Creates a Jira site whose first work item or whole project is hidden from the app and most people. */
const HIDDEN: Record<string, () => ReturnType<typeof openJira>> = {
  'under a security level': () => {
    const site = openJira(undefined, { seeded });
    site.jira.restrict('SHOP-1', { users: [ADA], groups: [MANAGERS] }, ADA);
    return site;
  },
  'in a hidden project': () => {
    const site = openJira(undefined, { seeded });
    site.jira.hideProject('SHOP', [APP_ID, DEV]);
    return site;
  },
};

describe.each(Object.keys(HIDDEN))('a work item %s', (how) => {
  const open = () => HIDDEN[how]?.() ?? openJira();

  it.each<[string, unknown?]>([
    [`GET ${SHOP_1}`],
    [`PUT ${SHOP_1}`, { fields: { summary: 'New' } }],
    [`DELETE ${SHOP_1}`],
    [`POST ${SHOP_1}/comment`, { body: paragraph('Hi') }],
    [`GET ${API}/comment/30001/properties`],
    [`PUT ${SHOP_1}/properties/seen`, true],
    [`GET ${SHOP_1}/transitions`],
    [`POST ${SHOP_1}/notify`, { textBody: 'Hi', to: { users: [{ accountId: BEN }] } }],
    [`GET ${API}/mypermissions?permissions=EDIT_ISSUES&issueKey=SHOP-1`],
    [`GET ${API}/user/viewissue/search?issueKey=SHOP-1&accountId=${BEN}`],
  ])('is reported as missing to callers who cannot see it: %s', async (route, body) => {
    const { ask, events } = open();
    await ask(`POST ${SHOP_1}/comment`, { body: paragraph('Secret') }, person(ADA));

    const statuses = [(await ask(route, body, app)).status, (await ask(route, body, person(DEV))).status];

    expect(statuses).toEqual([404, 404]);
    expect(events).toEqual([]);
  });

  it('can be read by those who can see it', async () => {
    const { ask, jira } = open();

    expect((await ask(`GET ${SHOP_1}`, undefined, person(BEN))).status).toBe(200);
    expect(jira.workItem('SHOP-1')?.readers).toEqual([ADA, BEN, CLEO]);
  });

  it('is left out of searches', async () => {
    const { ask } = open();
    const search = async (jql: string, caller: Caller) => (await ask(`POST ${API}/search/jql`, { jql }, caller)).json();

    expect(idsIn(await search('summary ~ checkout', person(BEN)))).toEqual(['10001']);
    expect(idsIn(await search('summary ~ checkout', app))).toEqual([]);
    expect(await (await ask(`POST ${API}/search/jql`, { jql: 'key = SHOP-1' })).json()).toEqual({
      issues: [],
      isLast: true,
    });
  });

  it('sends the app no events', async () => {
    const { ask, events, jira } = open();

    await ask(`PUT ${SHOP_1}`, { fields: { summary: 'New' } }, person(ADA));
    await ask(`POST ${SHOP_1}/comment`, { body: paragraph('Hi') }, person(ADA));
    jira.delete('SHOP-1', ADA);

    expect(events).toEqual([]);
  });
});

describe('GET user/viewissue/search', () => {
  it.each([
    ['finds a member of the security level', `issueKey=SHOP-1&accountId=${BEN}`, ['Ben Castle']],
    ['omits a person outside the security level', `issueKey=SHOP-1&accountId=${DEV}`, []],
    ['omits a customer', `issueKey=SHOP-2&accountId=${CUSTOMER}`, []],
    ['omits a deactivated person', 'issueKey=SHOP-2&query=gil', []],
    [
      'returns everyone who can see the work item for an empty query',
      'issueKey=SHOP-1&query=',
      ['Ada Brook', 'Ben Castle', 'Cleo Dale', 'Baton'],
    ],
    [
      'returns only the first page when maxResults is set',
      'issueKey=SHOP-1&query=&maxResults=2',
      ['Ada Brook', 'Ben Castle'],
    ],
    ['finds a person who can browse a project', `projectKey=SHOP&accountId=${DEV}`, ['Dev Ellis']],
  ])('%s', async (_who, query, names) => {
    const { ask, jira } = openJira(undefined, { seeded });
    jira.restrict('SHOP-1', { users: [ADA, APP_ID], groups: [MANAGERS] }, ADA);

    const found: unknown = await (await ask(`GET ${API}/user/viewissue/search?${query}`)).json();

    expect(z.array(z.object({ displayName: z.string() })).parse(found)).toEqual(
      names.map((displayName) => ({ displayName })),
    );
  });

  it('reflects changes to group membership', async () => {
    const { ask, jira } = openJira();
    jira.restrict('SHOP-1', { users: [APP_ID], groups: [MANAGERS] }, ADA);
    jira.setMembers(MANAGERS, [DEV]);

    const found = await ask(`GET ${API}/user/viewissue/search?issueKey=SHOP-1&query=`);

    expect(await found.json()).toMatchObject([{ accountId: DEV }, { accountId: APP_ID }]);
  });
});

describe('a security level', () => {
  it('sends no event when its members change', async () => {
    const { ask, events, jira } = openJira();
    jira.restrict('SHOP-1', { users: [ADA] }, ADA);

    jira.restrict('SHOP-1', { users: [ADA, APP_ID] }, ADA);

    expect([(await ask(`GET ${SHOP_1}`)).status, events]).toEqual([200, []]);
  });

  it('appears in the fields, and triggers an event when its removal restores access for the app', async () => {
    const { ask, events, jira } = openJira();
    const levelOf = async () =>
      JSON.parse(await (await ask(`GET ${SHOP_1}`, undefined, person(ADA))).text()).fields.security;

    jira.restrict('SHOP-1', { users: [ADA] }, ADA);
    expect(await levelOf()).toMatchObject({ name: 'Restricted' });
    jira.restrict('SHOP-1', undefined, ADA);

    expect(await levelOf()).toBeNull();
    expect(events).toMatchObject([
      { eventType: 'avi:jira:updated:issue', changelog: { items: [{ field: 'security', fromString: 'Restricted' }] } },
    ]);
  });
});

describe('a hidden project', () => {
  it('is missing from lists, searches, and roles', async () => {
    const { ask, jira } = openJira(undefined, { seeded });
    jira.hideProject('SHOP', [APP_ID]);

    expect(await (await ask(`GET ${API}/project/search`)).json()).toMatchObject({ values: [{ key: 'OPS' }] });
    expect((await ask(`GET ${API}/project/SHOP`)).status).toBe(404);
    expect((await ask(`GET ${API}/project/SHOP/role`)).status).toBe(404);
    expect(await (await ask(`POST ${API}/search/jql`, { jql: 'project = SHOP' })).json()).toEqual({
      issues: [],
      isLast: true,
    });
    const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Task' }, summary: 'x' };
    expect((await ask(`POST ${API}/issue`, { fields })).status).toBe(400);
  });
});

describe('a work item that moves to another project', () => {
  it('gets a new key, is found by the old one, and reports its previous project', async () => {
    const { ask, events, jira } = openJira(undefined, { seeded });

    jira.move('SHOP-1', 'OPS', ADA);

    expect(await (await ask(`GET ${SHOP_1}`)).json()).toMatchObject({ id: '10001', key: 'OPS-1' });
    expect(events).toMatchObject([
      {
        jiraEventTypeName: 'issue_moved',
        issue: { key: 'OPS-1', fields: { project: { key: 'OPS' } } },
        changelog: {
          items: [
            { field: 'project', from: '10000', to: '10010' },
            { field: 'Key', fromString: 'SHOP-1' },
          ],
        },
      },
    ]);
  });
});

describe('a deleted project', () => {
  it('has its work items deleted without an event for each one', async () => {
    const { ask, events, jira } = openJira(undefined, { seeded });

    jira.deleteProject('SHOP', ADA);

    expect([(await ask(`GET ${SHOP_1}`)).status, (await ask(`GET ${API}/project/SHOP`)).status]).toEqual([404, 404]);
    expect(events).toMatchObject([{ eventType: 'avi:jira:softdeleted:project', project: { key: 'SHOP' } }]);
  });
});
