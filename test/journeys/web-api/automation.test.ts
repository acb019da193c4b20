import { expect, it } from 'vitest';
import { clientWith, openApi } from '../../support/api-client';
import { choicesOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName } from '../../support/story';

const { ada, cleo } = PEOPLE;
const START = { definition: 'Release approval', subject: { kind: 'work-item', key: 'shop-1' } };

it('starts an approval once per idempotency key through the web API, reads it and cancels it', async () => {
  const story = await openStory();
  const api = await openApi(story);

  const first = await api.post('/v1/approvals', START, 'deploy-4711');
  await story.sandbox.drain();
  const second = await api.post('/v1/approvals', START, 'deploy-4711');
  await story.sandbox.drain();

  expect(first).toMatchObject({ outcome: '200', approval: { state: 'pending', requester: ada.accountId } });
  expect(second.approval).toEqual(first.approval);
  expect(story.messages('ben')).toHaveLength(1);
  await story.decide('ben', 'approve');
  expect(await api.get('/v1/approvals?workItem=shop-1')).toMatchObject({
    approvals: [{ waitingFor: [cleo.accountId], steps: [{ approvers: [{ decision: 'approve' }, {}] }] }],
  });
  expect(await api.post(`/v1/approvals/${first.approval.approval}/cancel`)).toMatchObject({
    outcome: '200',
    approval: { state: 'cancelled' },
  });
  await story.sandbox.drain();
  expect(choicesOf(story.message('cleo'))).toEqual([]);
});

it('rejects web API calls without a current token', async () => {
  const story = await openStory();
  const { url, secret } = await openApi(story);
  const outcomeWith = async (sent: string) =>
    (await clientWith(story, { url, secret: sent }).post('/v1/approvals', START)).outcome;

  expect([await outcomeWith(''), await outcomeWith(`${secret}x`)]).toEqual(['401 unauthorized', '401 unauthorized']);
  expect(story.stored('approval')).toEqual([]);
  expect(await outcomeWith(secret)).toBe('200');
  const [{ id }] = accepted(await story.admin('api/get')).tokens;
  await story.admin('api/remove-token', { id });
  expect(await outcomeWith(secret)).toBe('401 unauthorized');
});

it('starts, reads and cancels approvals in automation rules with the connected person’s permissions', async () => {
  const story = await openStory();
  const automate = async (action: string, inputs: Record<string, unknown>, by: PersonName) => {
    const result = await story.sandbox.automate({ action, inputs, accountId: PEOPLE[by].accountId });
    await story.sandbox.drain();
    return result;
  };
  const inputs = { definition: 'release APPROVAL', workItemKey: 'SHOP-1' };

  expect(await automate('start-approval', { ...inputs, requester: ada.accountId }, 'ben')).toMatchObject({
    outcome: 'failed',
    errors: [expect.stringContaining('admin')],
  });
  await automate('start-approval', inputs, 'cleo');
  const { id: approvalId, requester } = await story.approval();

  expect(requester).toBe(cleo.accountId);
  expect(await automate('read-approval', { workItemKey: 'SHOP-1' }, 'ben')).toMatchObject({
    output: { approvalId, state: 'pending' },
  });
  expect(await automate('cancel-approval', { approvalId }, 'ben')).toMatchObject({ outcome: 'failed' });
  expect(await automate('cancel-approval', { approvalId }, 'cleo')).toMatchObject({ output: { state: 'cancelled' } });
});

it('accepts a requester as soon as their account is active again', async () => {
  const story = await openStory();
  const api = await openApi(story);
  const start = async () => (await api.post('/v1/approvals', { ...START, requester: cleo.accountId })).outcome;
  story.sandbox.jira.setActive(cleo.accountId, false);
  expect(await start()).toBe('400 requester-unknown');

  story.sandbox.jira.setActive(cleo.accountId, true);

  expect(await start()).toBe('200');
});
