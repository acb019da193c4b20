import { expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { API_SCOPES, openApi } from '../../support/api-client';
import { OPERATIONS } from '../../support/documented-api';
import { accepted, openStory, PEOPLE, RETURN_POLICY, step } from '../../support/story';

const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const START = { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } };
const LIST = '/v1/approvals?workItem=SHOP-1';

it.each(API_SCOPES)('refuses only the calls that need %s if the token lacks that scope', async (scope) => {
  const story = await openStory();
  const api = await openApi(story, { scopes: API_SCOPES.filter((each) => each !== scope) });
  for (const { method, path, security } of OPERATIONS) {
    const { outcome } = await (method === 'GET' ? api.get : api.post)(path.replace(/\{\w+\}/, '1'));
    expect(outcome, path).toMatch(security[0].token[0] === scope ? '403 missing-scope' : /invalid|no-a|^200$/);
  }
});

it('rejects an expired or revoked token, keeps other tokens working, and logs no secret', async () => {
  const story = await openStory();
  const [brief, revoked, kept] = [
    await openApi(story, { name: 'Brief', days: 1 }),
    await openApi(story),
    await openApi(story, { name: 'Kept' }),
  ];
  const { tokens } = accepted(await story.admin('api/get'));
  expect((await brief.get(LIST)).outcome).toBe('200');

  await story.admin('api/remove-token', { id: tokens[1]?.id });
  await story.hours(24);

  expect((await brief.get(LIST)).error?.message).toContain('“Brief” expired');
  expect([(await revoked.get(LIST)).outcome, (await kept.get(LIST)).outcome]).toEqual(['401 unauthorized', '200']);
  const everything = JSON.stringify(story.sandbox.kvs.dump(story.sandbox.world.site.installationId));
  expect(everything).toContain('"API token “CI”","after":"created with approvals:read');
  expect(everything).toContain('"API token “CI”","before":"active","after":"revoked"');
  expect(everything).not.toContain(kept.secret);
  expect(JSON.stringify(tokens)).not.toContain('sha256');
});

it('limits a token to its creator’s access', async () => {
  const story = await openStory();
  const api = await openApi(story);
  const { approval } = (await api.post('/v1/approvals', START)).approval;
  await story.sandbox.jira.restrict('SHOP-1', { users: [BEN, APP_ACCOUNT.accountId] }, ADA);

  expect((await api.get(LIST)).outcome).toBe('404 no-subject');
  expect((await api.post('/v1/approvals', START)).outcome).toBe('404 no-subject');
  expect((await api.get(`/v1/approvals/${approval}`)).outcome).toBe('404 no-approval');
  expect((await api.post(`/v1/approvals/${approval}/cancel`)).outcome).toBe('404 no-approval');
});

it('starts, lists and cancels a page’s approvals until the token’s creator is deactivated', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben'])]);
  const api = await openApi(story);
  const start = { definition: 'Review', subject: RETURN_POLICY, requester: BEN };

  const { approval } = (await api.post('/v1/approvals', start)).approval;
  expect(await api.post(`/v1/approvals/${approval}/cancel`)).toMatchObject({ outcome: '200', status: 'completed' });
  expect((await api.get(`/v1/approvals?page=${RETURN_POLICY.id}`)).approvals).toMatchObject([{ state: 'cancelled' }]);

  story.sandbox.jira.setActive(ADA, false);
  await story.settle(11);
  expect((await api.post('/v1/approvals', start)).outcome).toBe('404 no-subject');
  expect((await api.get(LIST)).outcome).toBe('404 no-subject');
});

it('limits what a script in a loop costs, and keeps serving other tokens and people', async () => {
  const story = await openStory();
  const [looping, other] = [await openApi(story), await openApi(story, { name: 'Other' })];
  await looping.post('/v1/approvals', START);
  await story.sandbox.travel(30_000);
  const outcomes = new Set<string>();

  const { usage } = await measured(story.sandbox, async () => {
    for (let call = 0; call < 240; call += 1) {
      story.sandbox.clock.advance(250);
      outcomes.add((await looping.get(LIST)).outcome);
    }
  });

  expect(usage.points).toBeLessThanOrEqual(150);
  expect([...outcomes]).toEqual(['200', '503 polling-too-fast']);
  expect((await other.get(LIST)).outcome).toBe('200');
  expect((await story.approval()).state).toBe('pending');
});

it('responds with 202 while the approvers are being looked up', async () => {
  const story = await openStory();
  await story.define('By group', [
    step([], { asks: { type: 'group', groups: story.sandbox.world.groups.map(({ id, name }) => ({ id, name })) } }),
  ]);
  const api = await openApi(story);

  const { outcome, approval } = await api.post('/v1/approvals', { ...START, definition: 'By group' });
  await story.sandbox.drain();

  expect(outcome).toBe('202');
  expect((await api.get(`/v1/approvals/${approval.approval}`)).approval.steps).toMatchObject([{ state: 'open' }]);
});

it('explains what is wrong with a request, and leaves its idempotency key unused', async () => {
  const api = await openApi(await openStory());
  const fieldOf = async (...request: Parameters<typeof api.post>) => (await api.post(...request)).error?.field;

  expect(await fieldOf('/v1/approvals', { ...START, urgent: true }, 'k')).toBe('urgent');
  expect(await fieldOf('/v1/approvals?dryRun=true', START, 'k')).toBe('dryRun');
  expect(await fieldOf('/v1/approvals/apr-1/cancel', { approval: 'apr-2' }, 'k')).toBe('approval');
  expect(await fieldOf('/v1/approvals', START, '')).toBe('Idempotency-Key');
  expect((await api.get(`${LIST}&state=pending`)).error?.field).toBe('state');
  expect((await api.get(`${LIST}&workItem=SHOP-2`)).outcome).toBe('400 invalid');
  expect((await api.get('/v2/approvals')).outcome).toBe('404 no-path');
  expect((await api.get('/v1/approvals/apr-1/cancel')).outcome).toBe('405 method');
  expect((await api.post('/v1/approvals', START, 'k')).approval.state).toBe('pending');
});

it('starts no second approval if a request is repeated with the token that replaced the first', async () => {
  const story = await openStory();
  const oldApi = await openApi(story);
  const first = await oldApi.post('/v1/approvals', START, 'k');
  await oldApi.post(`/v1/approvals/${first.approval.approval}/cancel`);
  const newApi = await openApi(story, { name: 'Replacement' });

  expect(await newApi.post('/v1/approvals', START, 'k')).toEqual({ ...first, repeated: true });
  expect(story.stored('approval')).toHaveLength(1);
});

it('returns the first response to a repeated request, in any property order, until the stored copy expires', async () => {
  const story = await openStory();
  const api = await openApi(story);
  const first = await api.post('/v1/approvals', START, 'k');
  await api.post(`/v1/approvals/${first.approval.approval}/cancel`);

  const { subject, definition } = START;
  expect(await api.post('/v1/approvals', { subject, definition }, 'k')).toEqual({ ...first, repeated: true });
  expect((await api.post('/v1/approvals', { ...START, requester: BEN }, 'k')).outcome).toBe('422 key-reused');
  expect(story.stored('request')).toHaveLength(3);
  await story.hours(10 * 24);
  expect(story.stored('request')).toEqual([]);
});

it('disables the tokens of a confirmed former admin until they are an admin again', async () => {
  const story = await openStory();
  const { jira, faults } = story.sandbox;
  const api = await openApi(story);
  jira.setAdmin(BEN, true);
  async function afterAdminVisit({ isJiraBusy = false } = {}): Promise<unknown> {
    if (isJiraBusy) faults.add([{ at: 'jira:POST /rest/api/3/permissions/check', kind: 'rate-limited' }]);
    const { tokens } = accepted(await story.admin('api/get', {}, 'ben'));
    return [tokens.map(({ isStopped }) => isStopped), (await api.get(LIST)).outcome];
  }
  const [working, stopped] = [
    [[false], '200'],
    [[true], '401 unauthorized'],
  ];

  jira.setAdmin(ADA, false);
  expect(await afterAdminVisit({ isJiraBusy: true })).toEqual(working);
  expect(await afterAdminVisit()).toEqual(stopped);

  jira.setAdmin(ADA, true);
  expect(await afterAdminVisit({ isJiraBusy: true })).toEqual(stopped);
  expect(await afterAdminVisit()).toEqual(working);
  expect(
    JSON.stringify(accepted(await story.admin('settings/history')).rows).match(/no longer an admin/g),
  ).toHaveLength(2);
});

it('disables a closed account’s token even if no admin opens the settings', async () => {
  const story = await openStory();
  const api = await openApi(story);

  story.sandbox.closeAccount(ADA);
  await story.hours(30);

  expect((await api.get(LIST)).outcome).toBe('401 unauthorized');
});

it('disables a token when its creator is denied the settings page, but not when another person is', async () => {
  const story = await openStory();
  const api = await openApi(story);
  await story.admin('slack/get', {}, 'ben');
  expect((await api.get(LIST)).outcome).toBe('200');

  story.sandbox.jira.setAdmin(ADA, false);
  await story.admin('slack/get');

  expect((await api.post('/v1/approvals', START)).error?.message).toContain('no longer a Jira admin');
});
