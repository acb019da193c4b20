import { expect, it } from 'vitest';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, SHOP_1_NAME, type Story, step, TEAM } from '../../support/story';

const POST = 'slack:chat.postMessage';

async function requestTo(story: Story, person: PersonName) {
  const rows = await story.history();
  return rows.find(({ recipient, kind }) => kind === 'request' && recipient === PEOPLE[person].accountId);
}

async function startForBen(story: Story): Promise<void> {
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');
}

it('emails an approver who has no Slack user, and accepts their decision in the panel', async () => {
  const story = await openStory();

  await story.start('Purchase');

  const [mail] = story.sandbox.mail.all();
  expect(story.sandbox.mail.all()).toHaveLength(1);
  expect(mail?.subject).toMatch(/^Approval requested: SHOP-1 Release checkout 2\.4 on Thursday$/);
  expect(mail?.text).toContain('Ada Brook needs your approval.');
  expect(mail?.text).toContain('https://lighthouse.atlassian.net/browse/SHOP-1');
  expect(mail?.text).toMatch(/Link your account to get these in Slack: https:\S+\/jira\/apps\/\S+\/settings/);
  expect(await requestTo(story, 'dev')).toMatchObject({
    surface: 'email',
    status: 'fallen-back',
    reason: 'No Slack user has this person’s email address.',
  });
  await story.press('ben', 'approve');
  await story.decide('dev', 'approve');
  expect(wordsOf(story.message('ben'))).toContain('Dev Ellis approved');
  expect(story.comments()).toHaveLength(1);
  expect(story.sandbox.mail.all()).toHaveLength(1);
});

it('emails every approver while no Slack workspace is connected', async () => {
  const story = await openStory({ prepare: false });
  await story.define('Release approval', [step(['ben', 'cleo'])]);

  await story.start('Release approval');

  expect([story.mailsTo('ben').length, story.mailsTo('cleo').length]).toEqual([1, 1]);
  expect((await story.panel()).slackConnected).toBe(false);
  expect((await requestTo(story, 'ben'))?.reason).toBe('Slack wasn’t connected at the time.');
});

it('leaves mentions out of the outcome comment, because Jira would email those people again', async () => {
  const story = await openStory();
  await story.define('Both', [step(['ben', 'dev'])]);
  await story.start('Both');

  await story.decide('ben', 'approve');
  await story.decide('dev', 'approve');
  await story.settle();

  expect(JSON.stringify(story.comments())).toContain('Dev Ellis');
  expect(story.sandbox.mail.ofProducts()).toEqual([]);
});

it.each(['not-approved', 'not-enabled'] as const)(
  'emails approvers at once if Jira refuses to reveal email addresses: %s',
  async (refusal) => {
    const story = await openStory();
    story.sandbox.jira.refuseEmails(refusal);

    await startForBen(story);

    expect(story.mailsTo('ben')).toHaveLength(1);
    expect((await requestTo(story, 'ben'))?.reason).toContain('Jira doesn’t give Baton email addresses.');
  },
);

it('waits for the delay that Slack requests, then posts once', async () => {
  const story = await openStory();
  story.sandbox.faults.add([{ at: POST, kind: 'rate-limited', retryAfterSeconds: 40 }]);

  await startForBen(story);
  story.sandbox.clock.advance(39_000);
  await story.sandbox.drain();
  expect(story.messages('ben')).toHaveLength(0);
  expect((await requestTo(story, 'ben'))?.status).toBe('pending');
  await story.settle();

  expect(story.messages('ben')).toHaveLength(1);
  expect(story.sandbox.mail.all()).toEqual([]);
  expect((await requestTo(story, 'ben'))?.status).toBe('sent');
});

it.each([
  ['before', 0],
  ['after', 1],
] as const)('falls back to email without reposting if a post times out %s taking effect', async (effect, posted) => {
  const story = await openStory();
  story.sandbox.faults.add([{ at: POST, kind: 'timeout', effect }]);

  await startForBen(story);
  await story.settle();

  expect([story.messages('ben').length, story.mailsTo('ben').length]).toEqual([posted, 1]);
});

it('accepts a click on a message whose post was never confirmed, and updates that message', async () => {
  const story = await openStory();
  story.sandbox.faults.add([{ at: POST, kind: 'timeout', effect: 'after' }]);
  await startForBen(story);

  const { told } = await story.press('ben', 'approve');

  expect(told).toBe('You approved SHOP-1. The approval is complete.');
  expect(choicesOf(story.message('ben'))).toEqual([]);
  expect(wordsOf(story.message('ben'))).toContain(`Approved: ${SHOP_1_NAME}`);
});

it('falls back to email when Slack has revoked the token, and tells administrators to reconnect', async () => {
  const story = await openStory();
  story.sandbox.slack.revoke(TEAM);

  await startForBen(story);

  expect(story.mailsTo('ben')).toHaveLength(1);
  expect((await requestTo(story, 'ben'))?.reason).toBe('Slack wasn’t connected at the time.');
  expect(accepted(await story.admin('slack/get')).warnings).toMatchObject([
    { about: 'Lighthouse', remedy: expect.stringMatching(/again/) },
  ]);
});

it('reports a request as failed when neither Slack nor email works, and still accepts the decision', async () => {
  const story = await openStory();
  story.sandbox.faults.add([
    { at: POST, kind: 'slack-error', error: 'channel_not_found' },
    { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', times: 9 },
  ]);

  await startForBen(story);
  await story.settle(60);

  expect(await story.history('dead')).toMatchObject([
    { kind: 'request', recipient: PEOPLE.ben.accountId, reason: expect.stringMatching(/./) },
  ]);
  expect(await story.decide('ben', 'approve')).toMatchObject({ ok: true, value: { state: 'approved' } });
});
