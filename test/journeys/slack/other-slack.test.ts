import { createHmac } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { createSandbox } from '../../../sandbox/sandbox';
import { fakeSlack } from '../../support/fake-slack';
import { openStory, PEOPLE, TEAM } from '../../support/story';

const { ben, cleo } = PEOPLE;
const SECRET = 'the signing secret of the other Slack';

async function openConnectedTo(SLACK_API_URL: string) {
  const story = await openStory({ port: 0, env: { SLACK_API_URL, SLACK_SIGNING_SECRET: SECRET } });
  onTestFinished(story.sandbox.close);
  return story;
}

it('posts to the Slack API at SLACK_API_URL and accepts clicks signed with SLACK_SIGNING_SECRET', async () => {
  const slack = await fakeSlack();
  onTestFinished(slack.close);
  const story = await openConnectedTo(`${slack.origin}/api`);
  await story.start('Release approval');
  const posts = slack.of('/api/chat.postMessage');
  expect(posts.map(({ body }) => new URLSearchParams(body).get('channel')).sort()).toEqual([ben.slack, cleo.slack]);
  expect(posts[0]?.authorization).toBe('Bearer xoxb-sandbox-lighthouse');
  expect(story.sandbox.slack.messages(TEAM)).toEqual([]);

  const request = new URLSearchParams(posts.find(({ body }) => body.includes(ben.slack))?.body);
  const value = /"value":"([^"]+)"/.exec(request.get('blocks') ?? '')?.[1];
  const payload = {
    type: 'block_actions',
    team: { id: TEAM },
    user: { id: ben.slack, team_id: TEAM },
    container: { type: 'message', message_ts: '1791792000.000100', channel_id: `D-${ben.slack}` },
    response_url: `${slack.origin}/response/1`,
    actions: [{ action_id: 'approve', action_ts: '1791792001.000000', type: 'button', value }],
  };
  const body = new URLSearchParams({ payload: JSON.stringify(payload) }).toString();
  const timestamp = String(Math.floor(story.sandbox.clock.now() / 1_000));
  const digest = createHmac('sha256', SECRET).update(`v0:${timestamp}:${body}`).digest('hex');
  const headers = { 'X-Slack-Request-Timestamp': timestamp, 'X-Slack-Signature': `v0=${digest}` };
  const answer = await fetch(story.sandbox.state().webTriggers[0]?.url ?? '', { method: 'POST', body, headers });
  await story.sandbox.drain();

  expect([answer.status, await answer.text()]).toEqual([200, '']);
  expect(slack.of('/response/1')[0]?.body).toContain('You approved SHOP-1.');
  expect(slack.of('/api/chat.update')).toHaveLength(2);
});

it('lets one sandbox use another sandbox’s Slack API', async () => {
  const { slack, url, close } = await createSandbox({ port: 0, prepare: false, log: () => {} });
  onTestFinished(close);
  const story = await openConnectedTo(`${url}/slack/api/`);

  await story.start('Release approval');

  expect(slack.messages(TEAM)).toHaveLength(2);
});
