import { expect, it } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { choicesOf, clickFor, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';

const RETAIL = 'T0RETAIL1';
const DEV_IN_RETAIL = { team: RETAIL, user: 'U0DEV0002' };

async function saveApp({ sandbox, admin }: Story): Promise<void> {
  const { clientId, clientSecret, signingSecret } = sandbox.slack.app();
  accepted(await admin('slack/save-app', { clientId, clientSecret, signingSecret }));
}

/** Ada allows the app on Slack's consent page, then confirms the workspace in the settings. */
async function connect({ sandbox, admin }: Story, team: string, user: string) {
  const { url, attempt, token } = accepted(await admin('slack/begin'));
  const back = sandbox.slack.authorize(url, { team, user, allow: true });
  const page = await sandbox.webTrigger(back, { method: 'GET' });
  const before = accepted(await admin('slack/get')).connections.length;
  const { connections } = accepted(await admin('slack/claim', { attempt, token }));
  return { page: await page.text(), before, connections };
}

async function openRetail(options: Parameters<typeof openStory>[0] = {}): Promise<Story> {
  const story = await openStory(options);
  await saveApp(story);
  await connect(story, RETAIL, 'U0ADA0002');
  return story;
}

it('connects a second workspace only after the administrator has confirmed it', async () => {
  const story = await openStory();
  await saveApp(story);

  const { page, before, connections } = await connect(story, RETAIL, 'U0ADA0002');

  expect(page).toContain('Almost done');
  expect(before).toBe(1);
  expect(connections).toMatchObject([
    { teamId: TEAM, isDefault: true },
    { teamId: RETAIL, isDefault: false },
  ]);
});

it('gives no two workspaces the same name', async () => {
  const story = await openStory();
  await saveApp(story);
  const name = defaultWorld.workspaces.find(({ teamId }) => teamId === RETAIL)?.name;
  accepted(await story.admin('slack/rename', { teamId: TEAM, name }));

  const { connections } = await connect(story, RETAIL, 'U0ADA0002');
  const renamed = await story.admin('slack/rename', { teamId: RETAIL, name: name?.toUpperCase() });

  expect(connections.map((each) => each.name)).toEqual([name, `${name} (2)`]);
  expect(renamed).toMatchObject({ ok: false, error: expect.stringContaining('Another workspace has this name') });
});

it('doesn’t blame the token if Slack is down during the test', async () => {
  const { sandbox, admin } = await openStory();
  sandbox.faults.add([{ at: 'slack:auth.test', kind: 'server-error', status: 503, times: 9 }]);

  const texts = accepted(await admin('slack/check', { teamId: TEAM })).lines.map(({ text }) => text);

  expect(texts).not.toEqual([]);
  for (const text of texts) expect(text).toContain('Slack didn’t answer');
});

/** Asks Dev, who is only in the second workspace, in a channel of the first. */
async function askDevInChannel(enterprise?: { id: string; name: string }) {
  const workspaces = defaultWorld.workspaces.map((each) => ({
    ...each,
    enterprise: each.teamId === TEAM ? enterprise : each.enterprise,
    members: each.members.map((member) => ({ ...member, email: member.email.toLowerCase() })),
  }));
  const story = await openRetail({ world: { ...defaultWorld, workspaces } });
  const { slack } = story.sandbox;
  const asDev = { team: TEAM, channel: RELEASES, user: DEV_IN_RETAIL.user };
  slack.join(asDev);
  await story.settle(1);
  accepted(await story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES }));
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('Ship it', [step(['dev'], { delivery })]);
  await story.start('Ship it');
  const ts = slack.messages(TEAM).find(({ channel }) => channel === RELEASES)?.ts ?? '';
  return { story, approve: () => slack.click({ ...asDev, ts, actionId: 'approve' }) };
}

it.each([
  ['a workspace on its own', undefined],
  ['a workspace of an organization', { id: 'E0LIGHT01', name: 'Lighthouse' }],
])('accepts a click from a second workspace in a channel that belongs to %s', async (_where, enterprise) => {
  const { story, approve } = await askDevInChannel(enterprise);

  await approve();
  await story.settle(1);

  expect(story.property()).toMatchObject({ state: 'approved' });
});

it.each([
  ['a confirmation', [], 'You approved'],
  ['a refusal', [PEOPLE.dev.accountId], 'Not recorded'],
])('sends %s in the person’s own workspace if it can’t be shown in the channel', async (_what, hiddenFrom, text) => {
  const { story, approve } = await askDevInChannel();
  story.sandbox.jira.hideProject('SHOP', hiddenFrom);
  story.sandbox.faults.add([{ at: 'slack:response_url', kind: 'server-error', status: 500, times: 9 }]);

  await approve();
  await story.settle(2);

  expect(story.sandbox.slack.messages(RETAIL).map(wordsOf)).toContainEqual(expect.stringContaining(text));
});

it('knows a linked person in every workspace of an organization', async () => {
  const { accountId, slack: user } = PEOPLE.ben;
  const ben = { userId: user, name: 'Ben Castle', email: 'castle@shops.example' };
  const workspaces = defaultWorld.workspaces.slice(0, 2).map((each) => ({
    ...each,
    enterprise: { id: 'E0LIGHT01', name: 'Lighthouse' },
    members: [...each.members.filter(({ userId }) => userId !== user), ben],
  }));
  const story = await openRetail({ world: { ...defaultWorld, workspaces } });
  const { sandbox } = story;
  const inRetail = { team: RETAIL, channel: 'C0TILLS01', user };
  accepted(await story.admin('people/link', { accountId, slackUser: user }));
  accepted(await story.admin('people/save-settings', { actTrust: 'admin' }));
  await story.define('Ship it', [step(['ben'])]);
  await story.start('Ship it');

  sandbox.slack.join(inRetail);
  await sandbox.slack.command({ ...inRetail, command: '/baton', text: 'list' });
  sandbox.slack.home(inRetail);
  await sandbox.drain();
  expect(sandbox.slack.messages(RETAIL).map(wordsOf).join()).toContain('SHOP-1');
  expect(JSON.stringify(sandbox.slack.open(inRetail).home)).toContain('SHOP-1');

  const { channel, ts } = story.message('ben');
  const { body } = sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user, actionId: 'approve' });
  const payload = JSON.parse(new URLSearchParams(body).get('payload') ?? '');
  const click = sandbox.slack.sign({ ...payload, team: { id: RETAIL } });
  await sandbox.webTrigger(click.url, click);
  await story.settle(1);
  expect(story.property()).toMatchObject({ state: 'approved' });
  expect(choicesOf(story.message('ben'))).not.toContain('approve');
});

it('verifies with a test message that clicks in Slack reach Baton', async () => {
  const story = await openStory();
  const { check, lines } = accepted(await story.admin('slack/check', { teamId: TEAM }));
  expect(lines).toContainEqual(expect.objectContaining({ check: 'round-trip', state: 'ok' }));
  expect(accepted(await story.admin('slack/check-back', { check }))).toMatchObject({ state: 'waiting' });

  await story.press('ada', 'finish-check');

  expect(accepted(await story.admin('slack/check-back', { check }))).toMatchObject({ state: 'ok' });
});

it('emails people while the app is uninstalled, and uses Slack again after it is reconnected', async () => {
  const story = await openRetail();
  const { sandbox } = story;
  sandbox.clock.advance(60_000);

  sandbox.slack.uninstall(TEAM);
  await story.settle(2);
  const { connections, warnings } = accepted(await story.admin('slack/get'));
  await story.start('Release approval');
  const mailed = story.mailsTo('ben').length;
  await connect(story, TEAM, PEOPLE.ada.slack);
  await story.start('Release approval');

  expect(connections.map(({ state }) => state)).toEqual(['uninstalled', 'healthy']);
  expect(warnings).toMatchObject([{ about: 'Lighthouse', remedy: expect.stringContaining('Authorize again') }]);
  const subjects = sandbox.mail.all().flatMap(({ to, subject }) => (to.address.startsWith('ada@') ? [subject] : []));
  expect(subjects).toEqual([expect.stringContaining('no longer connected')]);
  expect(mailed).toBe(1);
  expect(story.requests('ben')).toHaveLength(1);
});

it('notifies another administrator of a lost workspace if the one who connected it has left', async () => {
  const people = defaultWorld.people.map((each) => (each.name.startsWith('Ben') ? { ...each, admin: true } : each));
  const story = await openRetail({ world: { ...defaultWorld, people } });
  const { sandbox } = story;
  accepted(await story.admin('slack/rename', { teamId: TEAM, name: 'Main' }, 'ben'));
  sandbox.clock.advance(60_000);
  sandbox.jira.setActive(PEOPLE.ada.accountId, false);

  sandbox.slack.uninstall(TEAM);
  await story.settle(2);

  const told = sandbox.mail.all().filter(({ subject }) => subject.includes('no longer connected'));
  expect(told.map(({ to }) => to.address)).toEqual([expect.stringMatching(/^ben@/)]);
});

it('removes the buttons from messages that missed their update while Slack was disconnected', async () => {
  const story = await openStory();
  await saveApp(story);
  await story.start('Release approval');
  const status = async () =>
    accepted(await story.admin('notifications/list')).rows.find(({ kind }) => kind === 'request')?.status;
  story.sandbox.clock.advance(60_000);

  story.sandbox.slack.revoke(TEAM);
  await story.settle(2);
  await story.cancel('ada');
  const before = [story.requests('ben').map(choicesOf), await status()];
  await connect(story, TEAM, PEOPLE.ada.slack);
  await story.settle(2);

  expect(before).toEqual([[['approve', 'reject']], 'fallen-back']);
  expect(story.requests('ben').map(choicesOf)).toEqual([[]]);
  expect(await status()).toBe('fallen-back');
});

it('warns about private channels that Baton left when its token was revoked, until it is invited again', async () => {
  const story = await openStory();
  const { sandbox, admin } = story;
  const budget = { team: TEAM, channel: 'C0BUDGET1', user: PEOPLE.ada.slack };
  await saveApp(story);
  sandbox.slack.invite(budget);
  accepted(await admin('slack/set-channel', { teamId: TEAM, channel: budget.channel }));

  sandbox.slack.revoke(TEAM);
  await story.settle(2);
  await connect(story, TEAM, PEOPLE.ada.slack);
  const { warnings } = accepted(await admin('slack/get'));
  sandbox.slack.invite(budget);
  accepted(await admin('slack/check', { teamId: TEAM }));

  expect(warnings).toMatchObject([{ about: 'Lighthouse', text: expect.stringContaining('can’t post in #budget') }]);
  expect(accepted(await admin('slack/get')).warnings).toEqual([]);
});

it('uses a channel with people from other companies only after an administrator has agreed', async () => {
  const { admin } = await openStory();
  const launch = { teamId: TEAM, channel: 'C0LAUNCH1' };
  const { channels } = accepted(await admin('slack/channels', { teamId: TEAM, query: 'launch' }));

  const refused = await admin('slack/set-channel', launch);
  accepted(await admin('slack/confirm-channel', launch));
  const { connections, warnings } = accepted(await admin('slack/set-channel', launch));

  expect(channels).toMatchObject([{ id: launch.channel, isShared: true }]);
  expect(refused).toMatchObject({ ok: false, error: expect.stringContaining('People from other companies') });
  expect(connections).toMatchObject([{ defaultChannel: { id: launch.channel } }]);
  expect(warnings).toEqual([]);
});

it('warns when a channel in use is shared with another company', async () => {
  const story = await openStory();
  const { sandbox, admin } = story;
  accepted(await admin('slack/set-channel', { teamId: TEAM, channel: 'C0RELEASE' }));

  sandbox.slack.join({ team: TEAM, channel: 'C0RELEASE', user: 'U0EVE0001' });
  await story.settle(2);

  const { warnings } = accepted(await admin('slack/get'));
  expect(warnings).toMatchObject([{ text: expect.stringContaining('People from other companies are in #releases') }]);
});

it('shows people from another workspace by name, instead of mentioning an ID that is unknown there', async () => {
  const story = await openRetail();
  const { sandbox } = story;
  const csv = `accountId,slackUserId\n${PEOPLE.dev.accountId},${DEV_IN_RETAIL.user}\n`;
  accepted(await story.admin('people/import', { csv, apply: true }));
  await story.define('Both', [step(['ben', 'dev'])]);
  await story.start('Both');
  await story.press('ben', 'approve');
  const screen = () => sandbox.slack.open(DEV_IN_RETAIL);
  const messages = () => screen().conversations.flatMap((each) => each.messages);

  const [request] = messages();
  if (request === undefined) throw new Error('Dev has no message');
  const { channel, ts } = request;
  for (const action of ['view', 'approve']) {
    await sandbox.slack.click({ ...DEV_IN_RETAIL, channel, ts, ...clickFor(request, action) });
    await sandbox.drain();
  }
  sandbox.slack.home(DEV_IN_RETAIL);
  await sandbox.drain();

  const { home, views, names } = screen();
  const words = [...messages(), ...views, ...(home ? [home] : [])].map(wordsOf).join('\n');
  expect(words).toContain('Ben Castle approved');
  expect([...words.matchAll(/<@(\w+)>/g)].filter(([, id = '']) => !(id in names))).toEqual([]);
});

it('stores Slack tokens and secrets only in the secret store', async () => {
  const { sandbox } = await openRetail();
  const { clientSecret, signingSecret } = sandbox.slack.app();

  const rows = sandbox.kvs.dump(sandbox.world.site.installationId);

  expect(rows).toContainEqual({ key: 'slack', value: '(secret)' });
  expect(JSON.stringify(rows)).not.toMatch(new RegExp(`xox[a-z]-|${clientSecret}|${signingSecret}`));
});

it('names the disconnected workspace as the reason for an email', async () => {
  const story = await openRetail();
  await story.define('Go', [step(['ben'])]);
  story.sandbox.clock.advance(60_000);
  story.sandbox.slack.revoke(TEAM);
  await story.settle(2);

  await story.start('Go');

  expect(await story.history('fallen-back')).toMatchObject([
    { reason: expect.stringContaining('disconnected from Lighthouse') },
  ]);
});

it('warns as soon as Slack refuses a post because the channel is archived', async () => {
  const story = await openStory();
  accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
  await story.define('Go', [step(['ben'], { delivery: { mode: 'channel' } })]);
  await story.settle(2);
  story.sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'is_archived' },
    { at: 'slack:conversations.info', kind: 'slack-error', error: 'is_archived', times: 9 },
  ]);

  await story.start('Go');

  expect(accepted(await story.admin('slack/get')).warnings).toMatchObject([
    {
      text: expect.stringContaining('can’t post in #releases'),
      remedy: expect.stringMatching(/^Restore the channel in Slack/),
    },
  ]);
});

it('changes its advice for a lost channel when the cause changes', async () => {
  const { sandbox, admin } = await openStory();
  accepted(await admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));

  for (const [error, advice] of [
    ['is_archived', /^Restore the channel in Slack, or choose another/],
    ['channel_not_found', /is private, invite .* was deleted, choose another/],
    ['no_permission', /^Invite Baton/],
    ['undocumented', /if it is archived, invite .* or choose another/],
  ] as const) {
    sandbox.faults.clear();
    sandbox.faults.add([{ at: 'slack:conversations.info', kind: 'slack-error', error, times: 9 }]);
    accepted(await admin('slack/check', { teamId: TEAM }));

    expect(accepted(await admin('slack/get')).warnings).toMatchObject([{ remedy: expect.stringMatching(advice) }]);
  }
});

it('gives no advice about channels when Slack refuses the test’s direct message', async () => {
  const { sandbox, admin } = await openStory();
  sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'restricted_action' }]);

  expect(JSON.stringify(await admin('slack/check', { teamId: TEAM }))).toContain('let Baton send direct messages');
});

it('asks in a new default workspace at once', async () => {
  const story = await openStory();
  await story.define('First', [step(['ada'])]);
  await story.define('Second', [step(['ada'])]);
  await story.start('First', { by: 'ben' });
  await saveApp(story);
  await connect(story, RETAIL, 'U0ADA0002');
  accepted(await story.admin('slack/set-default', { teamId: RETAIL }));
  await story.settle(10);

  await story.start('Second', { by: 'ben' });

  expect(story.requests('ada')).toHaveLength(1);
  expect(story.sandbox.slack.messages(RETAIL).map(wordsOf)).toContainEqual(expect.stringContaining('Second'));
});

it.each<[string, (story: Story) => Promise<unknown>]>([
  ['the daily check', (story) => story.hours(25)],
  ['a test message', (story) => story.admin('slack/check', { teamId: RETAIL })],
])('shows a new workspace as not checked until %s confirms its token', async (_name, confirm) => {
  const story = await openStory();
  await saveApp(story);
  const { url, attempt, token } = accepted(await story.admin('slack/begin'));
  const back = story.sandbox.slack.authorize(url, { team: RETAIL, user: 'U0ADA0002', allow: true });
  await story.sandbox.webTrigger(back, { method: 'GET' });
  story.sandbox.faults.add([{ at: 'slack:auth.test', kind: 'server-error' }]);
  const isUnchecked = async () => accepted(await story.admin('slack/get')).connections[1]?.isUnchecked;

  accepted(await story.admin('slack/claim', { attempt, token }));
  expect(await isUnchecked()).toBe(true);

  await confirm(story);
  expect(await isUnchecked()).toBeUndefined();
});
