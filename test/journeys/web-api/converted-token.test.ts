import { afterEach, beforeEach, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { DAY_MS } from '../../../src/base/shared/durations';
import { readLines, restore, urlOf } from '../../stored/fixtures';
import { type ApiClient, clientWith } from '../../support/api-client';
import { accepted, openStory, PEOPLE, type PersonName, type Story } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const LIST = '/v1/approvals?workItem=SHOP-1';
const START = { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } };

let story: Story;
let api: ApiClient;

/** Cleo is the contact. The site has Ada's unnamed token from `site.jsonl`, which nothing has read yet. */
beforeEach(async () => {
  story = await openStory();
  story.sandbox.jira.setAdmin(cleo.accountId, true);
  accepted(await story.admin('slack/save-contacts', { accounts: [cleo.accountId] }));
  const secrets = readLines('site.jsonl').filter((line) => 'secret' in line && line.secret === 'api');
  await restore(story.sandbox, secrets);
  api = clientWith(story, { url: urlOf(story.sandbox, 'approvals-api'), secret: 'baton_made-up-token-of-this-site' });
});
afterEach(() => story.sandbox.close());

const warningsTo = (who: PersonName) =>
  story.sandbox.mail
    .all()
    .filter(({ to, subject }) => to.address === `${who}@lighthouse.example` && /Unnamed token/.test(subject));

/** Jumps, because playing every hour of three months takes too long. */
async function skipDays(days: number): Promise<void> {
  story.sandbox.clock.advance((days - 1) * DAY_MS);
  await story.hours(24);
}

it('works for 90 days from its first use, and its creator is warned, although no admin opens a page', async () => {
  expect((await api.post('/v1/approvals', START)).outcome).toBe('200');
  await skipDays(75);
  expect(warningsTo('ada')).toEqual([]);

  await skipDays(14);
  expect(warningsTo('ada')).toHaveLength(1);
  expect((await api.get(LIST)).approvals).toHaveLength(1);

  await story.hours(24);
  expect((await api.get(LIST)).error?.message).toContain('“Unnamed token” expired');
});

it('gets its date within a day if it isn’t used', async () => {
  const upgradedAt = story.sandbox.clock.now();
  await story.hours(72);

  const [{ expiresAt }] = accepted(await story.admin('api/get')).tokens;

  expect(Math.floor((expiresAt - upgradedAt) / DAY_MS)).toBeOneOf([90, 91]);
  expect(warningsTo('ada')).toEqual([]);
});

it('reaches only approvals, and only those that its creator can open', async () => {
  const { approval } = (await api.post('/v1/approvals', START)).approval;
  expect((await api.get('/v1/assignments?list=open')).outcome).toBe('403 missing-scope');

  story.sandbox.jira.restrict('SHOP-1', { users: [ben.accountId, APP_ACCOUNT.accountId] }, ada.accountId);

  expect((await api.get(LIST)).outcome).toBe('404 no-subject');
  expect((await api.post(`/v1/approvals/${approval}/cancel`)).outcome).toBe('404 no-approval');
});

it('stops if its creator is no longer an admin, and the contact is warned of its expiry', async () => {
  story.sandbox.jira.setAdmin(ada.accountId, false);

  expect(accepted(await story.admin('api/get', {}, 'cleo')).tokens).toMatchObject([{ isStopped: true }]);
  expect((await api.get(LIST)).error?.message).toContain('no longer a Jira admin');
  await skipDays(80);
  expect([warningsTo('ada').length, warningsTo('cleo').length]).toEqual([0, 1]);
});

it('stops, and forgets its creator, once their account is erased', async () => {
  story.sandbox.closeAccount(ada.accountId);
  await story.hours(30);

  expect((await api.get(LIST)).outcome).toBe('401 unauthorized');
  const { tokens } = accepted(await story.admin('api/get', {}, 'cleo'));
  expect(tokens).toMatchObject([{ name: 'Unnamed token', isStopped: true }]);
  expect(JSON.stringify(tokens)).not.toContain(ada.accountId);
});

it('names the routes, and changes nothing, if a script posts an action to the address itself', async () => {
  const { approval } = (await api.post('/v1/approvals', START)).approval;
  await story.sandbox.drain();
  const before = story.stored('approval');

  for (const path of ['', '/'])
    for (const body of [
      { action: 'start', ...START, requestId: 'deploy-4711' },
      { action: 'cancel', approval },
      { action: 'read', approval },
    ]) {
      const headers = { Authorization: `Bearer ${api.secret}` };
      const response = await story.sandbox.webTrigger(api.url + path, { headers, body: JSON.stringify(body) });
      expect([response.status, await response.json()]).toEqual([
        404,
        { ok: false, error: { code: 'no-path', message: expect.stringContaining('POST /v1/approvals, ') } },
      ]);
    }

  await story.sandbox.drain();
  expect(story.stored('approval')).toEqual(before);
});
