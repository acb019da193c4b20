import { describe, expect, it } from 'vitest';
import { slackTexts } from '../../../static/app/src/texts/slack';
import { exported } from '../../support/audit-export';
import { connectWorkspace } from '../../support/connect-workspace';
import { choicesOf, clickFor } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';

const RETAIL = 'T0RETAIL1';
const IN_CHANNEL = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };

const remove = async ({ admin }: Story) => accepted(await admin('slack/delete', { teamId: TEAM }));
const revoke = async ({ sandbox }: Story) => sandbox.slack.revoke(TEAM);
const uninstall = async ({ sandbox }: Story) => sandbox.slack.uninstall(TEAM);
const reconnect = (story: Story) => connectWorkspace(story, TEAM, PEOPLE.ada.slack);

async function ask(only: object = step(['ben'])): Promise<Story> {
  const story = await openStory();
  await story.define('Go', [only]);
  await story.start('Go');
  await story.settle(1);
  return story;
}

const countOpen = async ({ admin }: Story) => accepted(await admin('slack/open-requests', { teamId: TEAM }));
const latencyMs = async ({ admin }: Story) => accepted(await admin('health/figures')).day.p90Ms ?? 0;

describe('an open request', () => {
  it.each([
    ['an admin removes its workspace', remove, undefined],
    ['the token is revoked', revoke, undefined],
    ['the app is uninstalled', uninstall, undefined],
    ['it was in a channel of a removed workspace', remove, IN_CHANNEL],
  ])('is emailed once to those who haven’t decided, if %s', async (_name, goAway, delivery) => {
    const story = await ask(step(['ben', 'cleo'], { delivery }));
    await story.decide('cleo', 'approve');
    expect(await countOpen(story)).toEqual({ count: 1, isCut: false });
    await story.settle(5);

    await goAway(story);
    await story.settle(2);
    expect(story.mailsTo('ben')).toHaveLength(1);
    await story.hours(2);

    expect([story.mailsTo('ben').length, story.mailsTo('cleo').length]).toEqual([1, 0]);
    expect(await latencyMs(story)).toBeLessThan(60_000);
  });

  it.each([
    ['the search is lost', { at: 'task:slack', kind: 'lost', times: 2 }],
    ['the search is doubled', { at: 'queue:deliver:*', kind: 'duplicate', times: 9 }],
    ['the delivery is lost', { at: 'queue:deliver:delivery', kind: 'lost' }],
  ] as const)('is emailed once if %s', async (_name, fault) => {
    const story = await ask();
    story.sandbox.faults.add([fault]);

    await remove(story);
    await story.settle(150);

    expect(story.mailsTo('ben')).toHaveLength(1);
  });

  it('isn’t sent again to a reader who got it both in Slack and by email', async () => {
    const story = await openStory();
    accepted(await story.admin('mechanism/save', { usual: 'both', allowed: [] }));
    await story.define('Go', [step(['ben'])]);
    await story.start('Go');
    expect(await countOpen(story)).toEqual({ count: 0, isCut: false });

    await remove(story);
    await story.settle(2);

    expect(story.mailsTo('ben')).toHaveLength(1);
  });

  it('moves to another workspace, where its reader can decide', async () => {
    const story = await openStory();
    const { slack } = story.sandbox;
    await connectWorkspace(story, RETAIL, 'U0ADA0002');
    await story.define('Go', [step(['ada'])]);
    await story.start('Go', { by: 'ben' });
    await story.settle(5);

    await remove(story);
    await story.settle(2);
    expect(await latencyMs(story)).toBeLessThan(60_000);

    const [request, ...others] = slack.messages(RETAIL);
    if (request === undefined) throw new Error('Ada wasn’t asked again');
    expect([others, story.mailsTo('ada')]).toEqual([[], []]);
    const { channel, ts } = request;
    await slack.click({ team: RETAIL, user: 'U0ADA0002', channel, ts, ...clickFor(request, 'approve') });
    await story.settle(1);
    expect(story.property()).toMatchObject({ state: 'approved' });
  });

  it.each([
    ['another workspace remains', [PEOPLE.ben.accountId]],
    ['the site has no Slack any more', []],
  ])('has Health name its emailed reader as unlinked only if that helps, when %s', async (_name, unlinked) => {
    const story = await ask();
    if (unlinked.length > 0) await connectWorkspace(story, RETAIL, 'U0ADA0002');

    await remove(story);
    await story.settle(2);

    const { withoutSlack } = accepted(await story.admin('people/attention'));
    expect(withoutSlack.map(({ accountId }) => accountId)).toEqual(unlinked);
  });

  it('is emailed if an undo reopens it after its workspace has gone', async () => {
    const story = await ask(step(['ben', 'cleo']));
    await story.decide('ben', 'approve');
    await remove(story);
    await story.settle(1);
    expect(story.mailsTo('ben')).toEqual([]);

    accepted(await story.withdraw('ben'));

    expect(story.mailsTo('ben')).toHaveLength(1);
  });

  it.each([
    ['was emailed', []],
    [
      'couldn’t be emailed',
      [{ at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400, times: 9 }],
    ],
  ] as const)('can be decided in its old message once Slack is back, if it %s', async (_name, faults) => {
    const story = await ask();
    story.sandbox.faults.add([...faults]);
    await revoke(story);
    await story.settle(2);
    expect(story.mailsTo('ben')).toHaveLength(1 - faults.length);

    await reconnect(story);
    await story.settle(1);
    await story.press('ben', 'approve');

    expect(story.requests('ben').flatMap(choicesOf)).not.toContain('approve');
    expect((await story.approval()).state).toBe('approved');
  });
});

describe('silence', () => {
  const deadline = { dueInMinutes: 60, onExpiry: 'approve' };

  it.each([
    ['direct message', undefined],
    ['channel', IN_CHANNEL],
  ])('doesn’t approve while the buttons in a %s are dead, and no one was asked again', async (_name, delivery) => {
    const story = await ask(step(['ben'], { deadline, delivery }));
    await story.settle(45);
    story.sandbox.faults.add([{ at: 'task:slack', kind: 'lost', times: 9 }]);

    await remove(story);
    await story.settle(20);

    expect((await story.approval()).state).toBe('expired');
  });

  it('approves if the approver was asked again in time', async () => {
    const story = await ask(step(['ben'], { deadline }));

    await remove(story);
    await story.settle(66);

    expect((await story.approval()).state).toBe('approved');
  });
});

it('counts a message whose update has failed as delivered', async () => {
  const story = await ask(step(['ben', 'cleo']));
  await story.decide('ben', 'approve');
  await remove(story);
  await story.settle(2);

  await story.decide('cleo', 'approve');
  await story.settle(30);

  const rows = await story.history();
  const toBen = rows.find(({ kind, recipient }) => kind === 'request' && recipient === PEOPLE.ben.accountId);
  expect(toBen).toMatchObject({ status: 'sent', reason: expect.stringContaining('couldn’t be updated') });
  expect(await story.history('dead')).toEqual([]);
  const search = async (filter: object) => accepted(await story.admin('notifications/search', filter)).rows;
  expect(await search({ status: 'dead' })).toEqual([]);
  expect(await search({ result: 'failed' })).not.toContainEqual(expect.objectContaining({ key: toBen?.key }));
  expect(await search({ result: 'delivered' })).toContainEqual(expect.objectContaining({ key: toBen?.key }));
  expect(await search({ status: 'sent' })).toContainEqual(expect.objectContaining({ key: toBen?.key }));
  expect(await search({ status: 'sent', person: toBen?.recipient })).toContainEqual(
    expect.objectContaining({ key: toBen?.key }),
  );
  const { slack: target } = accepted(await story.admin('notifications/get', { key: toBen?.key }));
  expect(target).toEqual({ user: { id: PEOPLE.ben.slack } });
  expect(accepted(await story.admin('health/figures')).day.total).toMatchObject({ failed: 0 });
});

it('keeps the email and the later post in the audit log, each with its time, after an update has failed', async () => {
  const story = await openStory();
  await story.define('Go', [step(['ben'])]);
  story.sandbox.clock.advance(60_000);
  await revoke(story);
  await story.settle(1);
  const { id } = await story.start('Go');
  await story.settle(10);
  await reconnect(story);
  const keys = (await story.history('fallen-back')).map(({ key }) => key);
  accepted(await story.admin('notifications/send-to-slack', { keys }));
  await story.settle(2);
  expect(story.requests('ben')).toHaveLength(1);

  await remove(story);
  await story.cancel('ada');
  await story.settle(2);

  const history = JSON.stringify(await story.onItem('approvals/history', 'ada', { approvalId: id }));
  const { text: file } = await exported(story, { format: 'html' });
  for (const text of [history, file]) {
    const [, emailedAt, postedAt] = /Sent by email on (.+?UTC),? and by direct message on (.+?UTC)/.exec(text) ?? [];
    expect(emailedAt).toBeDefined();
    expect(postedAt).not.toBe(emailedAt);
  }
});

it('announces which definitions and pools lose their channel, and then emails their people', async () => {
  const story = await openStory();
  await story.define('Go', [step(['ben'], { delivery: IN_CHANNEL })]);
  const people = [{ id: PEOPLE.dev.accountId }];
  const channel = { ...IN_CHANNEL.channel, workspace: TEAM };
  accepted(await story.admin('pools/save', { pool: { name: 'Night', lead: PEOPLE.ada.accountId, people, channel } }));
  const channels = accepted(await story.admin('slack/channels-in-use'));
  const { lostChannels } = slackTexts.workspaces;

  expect(lostChannels(channels, TEAM)).toMatch(/“Go” and “Night” post in #releases there\. .* or emails instead/);
  expect(lostChannels(channels, RETAIL)).toBe('');

  await remove(story);
  await story.start('Go');
  await story.settle(2);
  expect(story.mailsTo('ben')).toHaveLength(1);
});

it('says in History why someone who was asked in a channel got an email', async () => {
  const story = await ask(step(['ben'], { delivery: IN_CHANNEL }));

  await remove(story);
  await story.settle(2);

  expect(await story.history('fallen-back')).toMatchObject([
    { recipient: PEOPLE.ben.accountId, reason: expect.stringContaining('whose workspace was then disconnected') },
  ]);
});

it('shows no link to a Slack user of a removed workspace', async () => {
  const story = await openStory();
  const { accountId, slack: slackUser } = PEOPLE.ben;
  accepted(await story.admin('people/link', { accountId, slackUser }));

  await remove(story);

  expect(accepted(await story.admin('person/get', { accountId })).slack).toMatchObject({ state: 'unreachable' });
  expect(accepted(await story.own('link/get', 'ben'))).toEqual({ slackConnected: false });
});

it('reports that Slack has suspended all messages, and removes a settled request’s buttons afterward', async () => {
  const story = await ask();
  const { faults } = story.sandbox;
  faults.add([{ at: 'slack:*', kind: 'slack-error', error: 'ekm_access_denied', times: 999 }]);

  await story.cancel('ada');
  const [slack] = accepted(await story.admin('health/services'));
  faults.clear();
  await story.hours(1);
  await story.settle(20);

  expect(slack).toMatchObject({ state: 'unsure', refusals: [{ code: 'ekm_access_denied' }] });
  expect(story.requests('ben').map(choicesOf)).toEqual([[]]);
});
