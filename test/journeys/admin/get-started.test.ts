import { expect, it, onTestFinished } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { openApi } from '../../support/api-client';
import { accepted, openStory, PEOPLE, SHOP_1, SHOP_1_NAME, SHOP_2, type Story, step, TEAM } from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

/** Dev is a second admin, whose email address Slack doesn't know. */
async function open(): Promise<Story> {
  const people = defaultWorld.people.map((each) => ({ ...each, admin: each.admin || each.name === 'Dev Ellis' }));
  const story = await openStory({ world: { ...defaultWorld, people } });
  onTestFinished(() => story.sandbox.close());
  return story;
}

it('sends a repeated test request only once, replaces it with a newer one, and hides it from other admins', async () => {
  const story = await open();
  for (const requestId of ['request-1', 'request-1', 'request-2']) {
    accepted(await story.admin('trial/start', { key: ' shop-1 ', requestId }));
    await story.sandbox.drain();
  }

  expect(story.headlines('ada')).toEqual([
    expect.stringMatching(/cancelled/i),
    expect.stringContaining(`Approval requested: ${SHOP_1_NAME}`),
  ]);
  expect(accepted(await story.admin('trial/get', {}, 'dev'))).toEqual({ state: 'none' });
  expect(await story.admin('trial/start', { key: 'SHOP-99', requestId: 'request-3' })).toMatchObject({ field: 'key' });
});

it('links an admin to the Slack user who authorized Baton only when that admin asks for it', async () => {
  const story = await open();
  const { sandbox } = story;
  accepted(await story.admin('slack/save-app', sandbox.slack.app()));
  const begun = accepted(await story.admin('slack/begin', { teamId: TEAM }, 'dev'));
  await sandbox.webTrigger(sandbox.slack.authorize(begun.url, { team: TEAM, user: PEOPLE.ben.slack, allow: true }), {
    method: 'GET',
  });
  accepted(await story.admin('slack/claim', begun, 'dev'));

  expect(accepted(await story.admin('setup/me', {}, 'dev'))).toEqual({ state: 'missing', installer: 'Ben Castle' });
  expect((await story.admin('setup/link-me', {}, 'ada')).ok).toBe(false);
  expect(accepted(await story.admin('setup/link-me', {}, 'dev'))).toEqual({ state: 'found', name: 'Ben Castle' });
});

it.each([
  ['email', true],
  ['slack', false],
])(
  'reports whether email was the chosen method for the test request on a site that uses %s',
  async (usual, isEmailChosen) => {
    const story = await open();
    accepted(await story.admin('mechanism/save', { usual, allowed: [] }));
    accepted(await story.admin('trial/start', { key: 'SHOP-1', requestId: 'request-1' }, 'dev'));
    await story.settle(1);
    await story.decide('dev', 'approve');

    expect(accepted(await story.admin('trial/get'))).toEqual({ state: 'decided', via: 'jira', isEmailChosen });
  },
);

it('keeps a rejected work item rejected for searches, scripts, and webhooks after an approved test', async () => {
  const story = await open();
  await story.define('Go', [step(['ben'])]);
  await story.start('Go');
  accepted(await story.decide('ben', 'reject', 'Not yet'));
  await story.settle();
  await addWebhook(story);
  const api = await openApi(story);

  accepted(await story.admin('trial/start', { key: 'SHOP-1', requestId: 'request-1' }));
  await story.settle(1);
  await story.press('ada', 'approve');
  await story.settle();

  expect(accepted(await story.admin('trial/get')).state).toBe('decided');
  expect.soft(story.property()).toMatchObject({ state: 'rejected', states: ['rejected'] });
  expect.soft((await api.get('/v1/approvals?workItem=SHOP-1')).approvals).toMatchObject([{ state: 'rejected' }]);
  expect.soft(eventsAt(story.sandbox)).toEqual([]);
});

it.each([
  ['the admin', 'ada', undefined, undefined],
  ['a colleague', 'ben', undefined, { name: 'Ben Castle' }],
  ['the admin, while Slack is busy', 'ada', 'slack:users.info', {}],
  ['the admin, while Jira is busy', 'ada', 'jira:GET /rest/api/3/user/email/bulk', {}],
] as const)(
  'reports whether confirmation is needed for a workspace authorized by %s',
  async (_who, by, at, unverified) => {
    const { sandbox, admin } = await open();
    accepted(await admin('slack/save-app', sandbox.slack.app()));
    const begun = accepted(await admin('slack/begin'));
    if (at !== undefined) sandbox.faults.add([{ at, kind: 'rate-limited' }]);

    const back = sandbox.slack.authorize(begun.url, { team: TEAM, user: PEOPLE[by].slack, allow: true });
    await sandbox.webTrigger(back, { method: 'GET' });

    const ready = { state: 'ready', teamName: 'Lighthouse', again: true };
    expect(accepted(await admin('slack/attempt', begun))).toEqual({ ...ready, unverified });
  },
);

it('counts an email as sent only while “Use email only” is chosen, and offers the others to Slack later', async () => {
  const { sandbox, admin, define, start, history } = await open();
  await sandbox.reinstall();
  await define('Go', [step(['ben'])]);
  for (const [isEmailOnly, place] of [
    [true, SHOP_1],
    [false, SHOP_2],
  ] as const) {
    expect(accepted(await admin('setup/choose', { isEmailOnly }))).toMatchObject({ isEmailOnly });
    await start('Go', { place });
    await sandbox.travel(60_000);
  }
  expect((await history()).filter(({ kind }) => kind === 'request')).toMatchObject([
    { subject: 'SHOP-2', status: 'fallen-back' },
    { subject: 'SHOP-1', status: 'sent', surface: 'email' },
  ]);

  accepted(await admin('setup/choose', { isEmailOnly: true }));
  accepted(await admin('slack/create-app', { name: 'Baton', command: '/baton', token: 'xoxe.xoxp-1-made-up' }));
  const begun = accepted(await admin('slack/begin'));
  const back = sandbox.slack.authorize(begun.url, { team: TEAM, user: PEOPLE.ada.slack, allow: true });
  await sandbox.webTrigger(back, { method: 'GET' });
  accepted(await admin('slack/claim', begun));

  expect(accepted(await admin('setup/get'))).toMatchObject({ isEmailOnly: false, wasEmailOnly: true });
  expect(accepted(await admin('mechanism/get'))).toMatchObject({ usual: 'slack', isJustSwitched: true });
  expect(accepted(await admin('notifications/preview-slack')).rows).toMatchObject([
    { subject: expect.stringContaining('SHOP-2') },
  ]);
});
