import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { revokeMailKey } from '../../support/failed-messages';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const POST = 'slack:chat.postMessage';
let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Launch', [step(['ben'])]);
  await story.admin('slack/save-contacts', { accounts: [PEOPLE.ada.accountId] });
});
afterEach(() => story.sandbox.close());

const services = async () => accepted(await story.admin('health/services'));
const figures = async () => accepted(await story.admin('health/figures'));
const alerts = () => story.sandbox.mail.all().filter(({ subject }) => subject.includes('Slack hasn’t been reachable'));

it('shows a Slack outage for as long as it lasts, and emails the contacts once a day', async () => {
  const since = story.sandbox.clock.now();
  story.sandbox.faults.add([POST, 'slack:auth.test'].map((at) => ({ at, kind: 'server-error', times: 999 })));
  await story.start('Launch');
  await story.hours(20);
  expect((await services())[0]).toMatchObject({ state: 'down', outage: { since } });
  expect(alerts()).toHaveLength(1);
  await story.hours(6);
  expect(alerts()).toHaveLength(2);

  story.sandbox.faults.clear();
  await story.settle(3);

  expect((await services())[0]).toEqual({ service: 'slack', state: 'working' });
  const { day, week } = await figures();
  expect([day.total.fallenBack, week.total.fallenBack]).toEqual([0, 1]);
});

it('has Jira email the contacts about Slack if the site has no email service', async () => {
  const { kvs, world, faults } = story.sandbox;
  await kvs.handle(world.site.installationId, '/api/v1/secret/delete', { key: 'mail' });
  faults.add([{ at: 'slack:*', kind: 'server-error', times: 999 }]);
  await story.start('Launch');
  await story.hours(2);

  expect((await services())[1]?.state).toBe('not-set-up');
  expect(alerts()).toMatchObject([{ to: { accountId: PEOPLE.ada.accountId } }]);
});

it('ends a short outage of the email service without another email, and alerts no one', async () => {
  story.sandbox.faults.add([{ at: 'egress:api.*', kind: 'server-error', times: 999 }]);
  await story.admin('mail/test');
  await story.settle(10);
  await story.admin('mail/test');
  story.sandbox.faults.clear();
  expect((await services())[1]?.state).toBe('down');
  await story.hours(2);

  expect([(await services())[1]?.state, story.headlines('ada')]).toEqual(['working', []]);
});

it('detects an outage that began before the recipient was looked up', async () => {
  story.sandbox.faults.add([{ at: 'slack:*', kind: 'server-error', times: 999 }]);
  await story.start('Launch');
  await story.settle(20);

  expect((await services())[0]).toMatchObject({ state: 'down' });
  expect(story.mailsTo('ben')).toHaveLength(1);
});

it('notifies the contacts in Slack when the mail service rejects the API key', async () => {
  await revokeMailKey(story);
  await story.admin('mail/test');
  await story.hours(5);

  expect(story.headlines('ada')).toEqual([expect.stringContaining('has refused the API key since')]);
});

it('reports an outage if Slack doesn’t accept an alert', async () => {
  await revokeMailKey(story);
  await story.admin('mail/test');
  story.sandbox.faults.add([POST, 'slack:auth.test'].map((at) => ({ at, kind: 'server-error', times: 999 })));
  await story.hours(5);

  expect((await services())[0]).toMatchObject({ service: 'slack', state: 'down' });
});

it('counts retries, rate limits and latency only once, and doesn’t report them as an outage', async () => {
  story.sandbox.faults.add([
    { at: POST, kind: 'slack-error', error: 'service_unavailable', times: 2 },
    { at: POST, kind: 'rate-limited', retryAfterSeconds: 200 },
  ]);
  await story.start('Launch');
  await story.settle(10);
  const live = (await figures()).day;
  await story.hours(5);

  expect(live.total).toEqual({ sent: 1, fallenBack: 0, failed: 0, retries: 2, rateLimits: 1 });
  expect(live.medianMs).toBeGreaterThan(180_000);
  expect(live.medianMs).toBeLessThan(360_000);
  expect((await figures()).day).toMatchObject({ total: live.total, medianMs: live.medianMs });
  expect(alerts()).toEqual([]);
});

it('leaves a resent message out of the latency', async () => {
  await revokeMailKey(story);
  story.sandbox.faults.add([{ at: POST, kind: 'slack-error', error: 'user_not_found' }]);
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400 }]);
  await story.start('Launch');
  await story.settle(20);

  const keys = (await story.history('dead')).map(({ key }) => key);
  expect(accepted(await story.admin('notifications/replay', { keys }))).toEqual({ queued: 1 });
  await story.settle(1);

  expect(story.requests('ben')).toHaveLength(1);
  expect((await figures()).day.p90Ms ?? 0).toBeLessThan(600_000);
});

it('logs a late message with the correlation ID of its event', async () => {
  const info = vi.spyOn(console, 'info');
  story.sandbox.faults.add([{ at: POST, kind: 'rate-limited', retryAfterSeconds: 60 }]);
  await story.start('Launch');
  await story.settle(5);

  const cause = story.audited()[0]?.correlation;
  expect(info).toHaveBeenCalledWith(expect.stringMatching(`"message-sent".*"cause":"${cause}"`));
  info.mockRestore();
});

it.each([
  [0, false],
  [3, true],
])('decides whether to warn before the first deletion of a %i-day-old history: %s', async (days, hasBacklog) => {
  await story.start('Launch');
  story.sandbox.clock.advance(days * 86_400_000);

  expect(accepted(await story.admin('retention/get'))).toMatchObject({ hasBacklog });
});
