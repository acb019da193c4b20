import { request as httpRequest } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Sandbox } from '../../../sandbox/sandbox';
import { accountId } from '../../../sandbox/world/world';
import { openSandbox } from '../../support/open-sandbox';
import { PEOPLE, TEAM } from '../../support/story';

const { ada, ben } = PEOPLE;
let sandbox: Sandbox;
let url = '';

beforeAll(async () => {
  sandbox = await openSandbox({ port: 0 });
  url = sandbox.url ?? '';
});
afterAll(() => sandbox.close());

async function post(path: string, body: unknown) {
  const answer = await fetch(`${url}${path}`, { method: 'POST', body: JSON.stringify(body) });
  return { status: answer.status, body: JSON.parse(await answer.text()) };
}
const get = async (path: string) => JSON.parse(await (await fetch(`${url}${path}`)).text());

const definitions = z.array(z.object({ id: z.string(), name: z.string() }));
const conversations = z.array(z.object({ messages: z.array(z.object({ channel: z.string(), ts: z.string() })) }));

describe('an approval over HTTP', () => {
  it('begins in a fresh world with the requested seed: /sandbox/reset', async () => {
    expect(await post('/sandbox/reset', { seed: 7 })).toMatchObject({ status: 200, body: { seed: 7 } });
  });

  it('is started with the same calls that the panel makes: /sandbox/invoke, /sandbox/drain', async () => {
    const context = { extension: { issue: { id: '10001' } } };
    const panel = { module: 'approval-panel', accountId: ada.accountId, context };
    const { body } = await post('/sandbox/invoke', { ...panel, functionKey: 'approvals/list' });
    const release = definitions.parse(body.value.definitions).find(({ name }) => name === 'Release approval');
    const payload = { definitionId: release?.id, requestId: 'request-1' };

    const started = await post('/sandbox/invoke', { ...panel, functionKey: 'approvals/start', payload });

    expect(started.body).toMatchObject({ ok: true, value: { state: 'pending' } });
    expect((await post('/sandbox/drain', {})).body).toMatchObject({ ran: { 'relay-consumer': 1 } });
  });

  it('is decided in Slack: /sandbox/slack/open, /sandbox/slack/click', async () => {
    const seen = await post('/sandbox/slack/open', { team: TEAM, user: ben.slack });
    const [message] = conversations.parse(seen.body.conversations).flatMap(({ messages }) => messages);
    const click = { team: TEAM, ...message, user: ben.slack };

    expect(await post('/sandbox/slack/click', { ...click, actionId: 'dance' })).toMatchObject({
      status: 400,
      body: { error: expect.stringContaining('has no button dance') },
    });
    expect(await post('/sandbox/slack/click', { ...click, actionId: 'approve' })).toMatchObject({
      status: 200,
      body: { status: 200, body: '' },
    });
  });

  it('can be observed: /sandbox/state, /mail', async () => {
    const state = await get('/sandbox/state');

    expect(state.webTriggers).toContainEqual({
      moduleKey: 'slack-interactions',
      url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/public\/\w+$/),
    });
    const click = state.invocations.find((each: { function: string }) => each.function === 'slack-interactivity');
    expect(click).toMatchObject({ outcome: 'returned', kvs: { reads: 3, writes: 1 }, queuePushes: 1, restPoints: 0 });
    expect(state.costUsd).toBeGreaterThan(0);
    expect(await get('/mail')).toEqual([]);
  });

  it('can be tested with time travel, faults and events: /sandbox/clock, /sandbox/faults, /sandbox/event', async () => {
    const before = sandbox.clock.now();
    expect((await post('/sandbox/clock', { advanceMs: 60_000 })).body).toEqual({ now: before + 60_000 });

    const fault = { at: 'slack:chat.update', kind: 'rate-limited' };
    expect((await post('/sandbox/faults', [fault])).body).toMatchObject([{ ...fault, times: 1 }]);
    expect(await (await fetch(`${url}/sandbox/faults`, { method: 'DELETE' })).json()).toEqual([]);

    const event = { eventType: 'avi:jira:deleted:issue', issue: { id: '10001', key: 'SHOP-1', fields: {} } };
    await post('/sandbox/event', { product: 'jira', event });
    expect((await post('/sandbox/drain', {})).body).toMatchObject({ ran: { 'work-item-events': 1 } });
  });
});

describe('administrator actions over HTTP', () => {
  const appId = async (): Promise<string> => (await get('/sandbox/world')).app.accountId;
  const itemOf = async (id: string) => (await get('/sandbox/jira')).find((each: { id: string }) => each.id === id);
  const asBen = (path: string) =>
    fetch(`${url}${path}`, { headers: { authorization: `Basic ${btoa(`${ben.accountId}:x`)}` } });

  it('sets a security level on a work item: /sandbox/jira/restrict', async () => {
    await post('/sandbox/jira/restrict', { key: 'SHOP-2', readers: { users: [ada.accountId] } });

    expect((await itemOf('10002')).readers).toEqual([ada.accountId]);
    expect((await asBen('/jira/rest/api/3/issue/SHOP-2')).status).toBe(404);
    await post('/sandbox/jira/restrict', { key: 'SHOP-2' });
    expect((await asBen('/jira/rest/api/3/issue/SHOP-2')).status).toBe(200);
  });

  it('hides a project from the app: /sandbox/jira/hide', async () => {
    const app = await appId();

    await post('/sandbox/jira/hide', { project: 'SHOP', from: [app] });
    expect((await itemOf('10002')).readers).not.toContain(app);
    await post('/sandbox/jira/hide', { project: 'SHOP', from: [] });
    expect((await itemOf('10002')).readers).toContain(app);
  });

  it('transitions a work item with edits from the transition screen: /sandbox/jira/transition', async () => {
    const move = { key: 'SHOP-2', transition: '11', fields: { priority: { name: 'High' } }, by: ben.accountId };

    expect((await post('/sandbox/jira/transition', move)).body).toEqual({ status: 204 });
    expect(await itemOf('10002')).toMatchObject({ status: 'In review', priority: 'High' });
    expect((await post('/sandbox/jira/transition', move)).body).toMatchObject({
      status: 400,
      message: expect.stringContaining('not valid'),
    });
  });

  it('changes the key of a project, and keeps the old one until it is reused: /sandbox/jira/rename-project', async () => {
    const statusOf = async (path: string) => (await asBen(`/jira/rest/api/3/${path}`)).status;

    await post('/sandbox/jira/rename-project', { project: 'SHOP', key: 'STORE' });
    expect(await itemOf('10001')).toMatchObject({ key: 'STORE-1' });
    expect([await statusOf('issue/SHOP-1'), await statusOf('project/SHOP')]).toEqual([200, 200]);

    await post('/sandbox/jira/rename-project', { project: 'WARE', key: 'SHOP' });
    expect(await statusOf('issue/SHOP-1')).toBe(404);

    await post('/sandbox/jira/rename-project', { project: 'SHOP', key: 'WARE' });
    await post('/sandbox/jira/rename-project', { project: 'STORE', key: 'SHOP' });
    expect(await itemOf('10001')).toMatchObject({ key: 'SHOP-1' });
  });

  it('changes the key of a space: /sandbox/confluence/rename-space', async () => {
    await post('/sandbox/confluence/rename-space', { space: 'POL', key: 'RULES' });

    expect((await get('/sandbox/world')).spaces[0]).toMatchObject({ id: '40001', key: 'RULES' });
    expect(await (await asBen('/wiki/api/v2/spaces?keys=POL')).json()).toMatchObject({ results: [{ key: 'RULES' }] });
  });

  it('moves a work item and deletes its project: /sandbox/jira/move, /sandbox/jira/delete-project', async () => {
    await post('/sandbox/jira/move', { key: 'SHOP-2', project: 'WARE' });
    expect(await itemOf('10002')).toMatchObject({ key: 'WARE-1' });

    await post('/sandbox/jira/delete-project', { project: 'WARE' });
    expect(await itemOf('10002')).toBeUndefined();
  });

  it('raises a request: /sandbox/jira/raise', async () => {
    const request = { by: accountId('dev'), project: 'SHOP', fields: { summary: 'A laptop' } };

    expect((await post('/sandbox/jira/raise', request)).body).toMatchObject({
      id: expect.any(String),
      key: expect.stringMatching(/^SHOP-/),
    });
  });

  it('copies a work item: /sandbox/jira/clone', async () => {
    const { body } = await post('/sandbox/jira/clone', { key: 'SHOP-1' });

    expect(await itemOf(z.object({ id: z.string() }).parse(body).id)).toMatchObject({
      key: expect.stringMatching(/^SHOP-/),
    });
  });

  it('restricts a page and its space: /sandbox/confluence/restrict, /sandbox/confluence/restrict-space', async () => {
    const readers = { users: [ada.accountId] };
    const statusForBen = async (page: string) => (await asBen(`/wiki/api/v2/pages/${page}`)).status;

    await post('/sandbox/confluence/restrict', { id: '50001', readers });
    expect([await statusForBen('50001'), await statusForBen('50002')]).toEqual([404, 200]);
    await post('/sandbox/confluence/restrict-space', { space: '40001', readers });
    expect(await statusForBen('50002')).toBe(404);
  });

  it('changes groups and accounts in both products: /sandbox/group, /sandbox/person', async () => {
    const [group] = (await get('/sandbox/world')).groups;

    await post('/sandbox/group', { group: group.id, members: [ben.accountId] });
    await post('/sandbox/person', { accountId: ben.accountId, active: false });

    const { groups, people } = await get('/sandbox/world');
    expect(groups[0].members).toEqual([ben.accountId]);
    expect(people.find(({ accountId }: { accountId: string }) => accountId === ben.accountId).active).toBe(false);
    await post('/sandbox/person', { accountId: ben.accountId, active: true });
  });

  it('deletes an account: /sandbox/delete-account', async () => {
    await post('/sandbox/delete-account', { accountId: PEOPLE.dev.accountId });

    const { people } = await get('/sandbox/world');
    expect(people).not.toContainEqual(expect.objectContaining({ accountId: PEOPLE.dev.accountId }));
  });
});

it.each([
  ['reset', { world: { people: [] } }, 'world.site'],
  ['clock', { advanceMs: -5 }, 'advanceMs'],
  ['clock', '{', 'body'],
  ['faults', [{ at: 'kvs:get', kind: 'meteor' }], 'kind'],
  ['invoke', { module: 'approval-panel', accountId: 'a' }, 'functionKey'],
  ['event', { product: 'trello', event: { eventType: 'x' } }, 'product'],
  ['slack/click', { team: TEAM, channel: 'C', ts: '1', user: 'U' }, 'actionId'],
  ['slack/submit', { user: 'U', values: {} }, 'viewId'],
  ['slack/open', { team: TEAM }, 'user'],
])('/sandbox/%s names the invalid field in %j', async (path, body, field) => {
  const answer = await post(`/sandbox/${path}`, body);

  expect(answer).toMatchObject({ status: 400, body: { error: expect.stringContaining(field) } });
});

it.each([
  ['for another host', { host: 'baton.example' }],
  ['from a page of another site', { host: '127.0.0.1', origin: 'https://baton.example' }],
])('refuses requests %s on every path', async (_what, headers) => {
  for (const path of ['/', '/sandbox/state', '/mail', '/slack/api/auth.test', '/jira/rest/api/3/myself', '/apps/x/']) {
    const status = await new Promise((resolve, reject) => {
      httpRequest(`${url}${path}`, { headers }, ({ statusCode }) => resolve(statusCode))
        .on('error', reject)
        .end();
    });
    expect([path, status]).toEqual([path, 403]);
  }
});
