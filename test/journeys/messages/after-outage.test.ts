import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { choicesOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

const POST = 'slack:chat.postMessage';
const DOWN: Fault = { at: 'slack:*', kind: 'server-error', times: 999 };

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Launch', [step(['ben'])]);
});
afterEach(() => story.sandbox.close());

/** Returns the key of Ben's request, which went by email. */
async function startDuring(fault: Fault): Promise<string> {
  story.sandbox.faults.add([fault]);
  await story.start('Launch');
  await story.settle(fault.kind === 'rate-limited' ? 16 : 1);
  story.sandbox.faults.clear();
  await story.settle(1);
  const [row] = await story.history('fallen-back');
  return row?.key ?? '';
}

const offered = async () => accepted(await story.admin('notifications/preview-slack', {})).rows.map(({ key }) => key);
const received = () => ({ posts: story.messages('ben').length, emails: story.mailsTo('ben').length });

async function send(key: string): Promise<number> {
  const { queued } = accepted(await story.admin('notifications/send-to-slack', { keys: [key] }));
  await story.settle(1);
  return queued;
}

it.each<[string, Fault]>([
  ['was down', DOWN],
  ['accepted nothing', { at: POST, kind: 'rate-limited', retryAfterSeconds: 30, times: 999 }],
])('posts a request once if it was emailed while Slack %s, and keeps it up to date', async (_title, fault) => {
  const key = await startDuring(fault);
  const { sent } = accepted(await story.admin('notifications/get', { key }));
  expect(await offered()).toEqual([key]);

  expect([await send(key), await send(key)]).toEqual([1, 0]);

  expect([received(), await offered()]).toEqual([{ posts: 1, emails: 1 }, []]);
  expect(accepted(await story.admin('notifications/get', { key }))).toMatchObject({
    sent,
    canSendToSlack: false,
    replayed: { by: PEOPLE.ada.accountId },
    reason: expect.stringContaining('It was sent to Slack later.'),
  });
  expect(choicesOf(story.message('ben'))).not.toEqual([]);
  await story.decide('ben', 'approve');
  await story.settle(1);
  expect(choicesOf(story.message('ben'))).toEqual([]);
});

it.each<[string, Fault]>([
  ['timed out', { at: POST, kind: 'timeout', effect: 'after' }],
  ['got internal_error', { at: POST, kind: 'slack-error', error: 'internal_error', effect: 'after' }],
])('refuses to resend a request if its original Slack post %s', async (_title, fault) => {
  const key = await startDuring(fault);

  expect([await offered(), await send(key), received()]).toEqual([[], 0, { posts: 1, emails: 1 }]);
});

it('refuses to resend a request that was decided in the meantime', async () => {
  const key = await startDuring(DOWN);
  await story.decide('ben', 'approve');

  expect([await offered(), await send(key), received().posts]).toEqual([[], 0, 0]);
});

it('drops a queued post if the request is decided before it is sent', async () => {
  const key = await startDuring(DOWN);
  story.sandbox.faults.add([{ at: POST, kind: 'rate-limited', retryAfterSeconds: 120 }]);
  await send(key);

  await story.decide('ben', 'approve');
  await story.settle(10);

  expect(received()).toEqual({ posts: 0, emails: 1 });
});

it('sends no second email if Slack is still down, and keeps the request available for resending', async () => {
  const key = await startDuring(DOWN);
  story.sandbox.faults.add([DOWN]);

  await send(key);

  expect([received(), await offered()]).toEqual([{ posts: 0, emails: 1 }, [key]]);
});

it('doesn’t offer to resend a request again if Slack never confirmed the first resend', async () => {
  const key = await startDuring(DOWN);
  story.sandbox.faults.add([{ at: POST, kind: 'timeout', effect: 'after' }]);

  await send(key);

  expect([received(), await offered()]).toEqual([{ posts: 1, emails: 1 }, []]);
});

it.each([
  ['wasn’t active yet', { deactivated: true }, { deactivated: false }],
  ['had another address', { email: 'b@other.example' }, { email: 'ben@lighthouse.example' }],
  ['was a guest', { guest: true }, { guest: false }],
])('posts a request once Baton can find a reader whose Slack user %s', async (_why, before, after) => {
  story.sandbox.slack.changeMember(TEAM, PEOPLE.ben.slack, before);
  await story.start('Launch');
  const key = (await story.history('fallen-back'))[0]?.key ?? '';
  const detail = async () => accepted(await story.admin('notifications/get', { key }));
  expect([(await detail()).canSendToSlack, await send(key)]).toEqual([false, 0]);

  story.sandbox.slack.changeMember(TEAM, PEOPLE.ben.slack, after);
  await story.hours(1);

  expect(await detail()).toMatchObject({
    canSendToSlack: true,
    needsLink: false,
    reason: expect.stringContaining('it can now'),
  });
  // No post has failed, so it isn't among those that an outage left.
  expect(await offered()).toEqual([]);
  expect([await send(key), await send(key), received()]).toEqual([1, 0, { posts: 1, emails: 1 }]);
  expect(await detail()).toMatchObject({ canSendToSlack: false, needsLink: false });
  await story.decide('ben', 'approve');
  await story.settle(1);
  expect(choicesOf(story.message('ben'))).toEqual([]);
});
