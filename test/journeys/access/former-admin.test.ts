import { expect, it } from 'vitest';
import { type ApiClient, openApi } from '../../support/api-client';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';
import { addWebhook, DEPLOYS, eventsAt } from '../../support/webhooks';

const { ada, ben, cleo } = PEOPLE;
const events = ['approval.started'];

/** Ada has added a webhook. Now Ben is the admin instead. */
async function openSite(): Promise<Story> {
  const story = await openStory();
  await addWebhook(story, { events });
  story.sandbox.jira.setAdmin(ben.accountId, true);
  story.sandbox.jira.setAdmin(ada.accountId, false);
  return story;
}

async function eventsAfterStart(story: Story): Promise<number> {
  await story.start('Release approval', { by: 'ben' });
  await story.settle(6);
  return eventsAt(story.sandbox).length;
}

it.each([
  ['health/services', 'ben'],
  ['webhooks/list', 'ben'],
  ['api/get', 'ben'],
  ['slack/get', 'ada'],
] as const)('stops a former admin’s webhook after a call to %s by %s', async (call, by) => {
  const story = await openSite();

  await story.admin(call, {}, by);

  expect(await eventsAfterStart(story)).toBe(0);
});

it('keeps sending events while Jira’s admin check is unavailable', async () => {
  const story = await openSite();
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/permissions/check', kind: 'rate-limited' }]);

  accepted(await story.admin('webhooks/list', {}, 'ben'));

  expect(await eventsAfterStart(story)).toBe(1);
});

it.each<[string, (story: Story) => unknown]>([
  ['another admin saves it', ({ admin }) => admin('webhooks/update', { ...DEPLOYS, events }, 'ben')],
  ['its owner is an admin again', ({ sandbox }) => sandbox.jira.setAdmin(ada.accountId, true)],
])('says why a webhook has stopped, and sends the waiting events once %s', async (_when, remedy) => {
  const story = await openSite();
  const failure = async () => accepted(await story.admin('webhooks/list', {}, 'ben')).webhooks[0]?.failure?.reason;
  expect(await failure()).toContain('no longer an admin');
  await story.admin('webhooks/pause', { id: DEPLOYS.id, isPaused: false }, 'ben');
  expect(await eventsAfterStart(story)).toBe(0);

  await remedy(story);

  expect(await failure()).toBeUndefined();
  await story.settle(1);
  expect(eventsAt(story.sandbox)).toHaveLength(1);
});

const REASSIGN = { step: 0, from: ben.accountId, to: cleo.accountId, reason: 'Faster' };

/** Ada has a token, a webhook, and a request that waits for Ben. */
async function openWithGrants(): Promise<{ story: Story; api: ApiClient; id: string }> {
  const story = await openStory();
  await addWebhook(story, { events });
  const api = await openApi(story);
  await story.define('Finance', [step(['ben'])]);
  const { id } = await story.start('Finance');
  await story.settle(6);
  return { story, api, id };
}

it.each<[string, (story: Story) => Promise<unknown>]>([
  ['the panel', ({ act }) => act('ada', { type: 'reassign', ...REASSIGN })],
  ['a panel that she only opens', ({ approval }) => approval('ada')],
  ['the pools', ({ own }) => own('pools/list', 'ada')],
  [
    'an automation rule',
    ({ sandbox }) =>
      sandbox.automate({
        action: 'start-approval',
        inputs: { definition: 'Finance', workItemKey: 'SHOP-1', requester: cleo.accountId },
        accountId: ada.accountId,
      }),
  ],
])('stops the token and webhook of a former admin whom Jira reveals in %s', async (_, visit) => {
  const { story, api, id } = await openWithGrants();
  story.sandbox.jira.setAdmin(ada.accountId, false);
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/permissions/check', kind: 'rate-limited' }]);

  await visit(story);

  expect((await api.post(`/v1/approvals/${id}/reassign`, REASSIGN)).outcome).toBe('401 unauthorized');
  expect(await eventsAfterStart(story)).toBe(1);
});

it('stops no token because of a failed call, a call from Confluence, or another person', async () => {
  const { story, api, id } = await openWithGrants();
  for (const status of [401, 403, 404, 500]) {
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/mypermissions', kind: 'server-error', status }]);
    expect((await story.admin('slack/get')).ok).toBe(false);
  }
  await story.inConfluence('pools/list', 'ada');
  await story.admin('slack/get', {}, 'ben');

  expect((await api.get(`/v1/approvals/${id}`)).outcome).toBe('200');
});
