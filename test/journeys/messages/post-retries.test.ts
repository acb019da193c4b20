import { afterEach, beforeEach, expect, it } from 'vitest';
import type { FaultKind } from '../../../sandbox/faults';
import { accepted, openStory, RELEASES, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Go', [step(['ben'])]);
});
afterEach(() => story.sandbox.close());

const http = (status: number, effect?: 'after'): FaultKind => ({ kind: 'server-error', status, effect });

it.each<[string, FaultKind, number, messages: number, emails: number]>([
  ['HTTP 500', http(500), 1, 1, 0],
  ['HTTP 502', http(502), 3, 1, 0],
  ['HTTP 503', http(503), 3, 1, 0],
  ['HTTP 599', http(599), 3, 1, 0],
  ['HTTP 504', http(504), 4, 0, 1],
  ['HTTP 500 although it arrived', http(500, 'after'), 1, 2, 0],
  ['HTTP 502 although it arrived', http(502, 'after'), 9, 4, 1],
  ['no answer', { kind: 'timeout', effect: 'before' }, 1, 0, 1],
  ['internal_error', { kind: 'slack-error', error: 'internal_error' }, 1, 0, 1],
  ['fatal_error although it arrived', { kind: 'slack-error', error: 'fatal_error', effect: 'after' }, 1, 1, 1],
])('settles a post within 30 seconds after %s (%#)', async (_what, fault, times, messages, emails) => {
  story.sandbox.faults.add([{ ...fault, at: 'slack:chat.postMessage', times }]);

  await story.start('Go');
  await story.settle(0.5);

  expect([story.messages('ben').length, story.mailsTo('ben').length]).toEqual([messages, emails]);
});

const failPosts = (times: number) => story.sandbox.faults.add([{ ...http(502), at: 'slack:chat.postMessage', times }]);

it('repeats a reply in a thread', async () => {
  await story.define('Ask', [
    step(['ben'], { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } }),
  ]);
  await story.start('Ask');
  failPosts(3);
  await story.decide('ben', 'approve');
  await story.settle(30);

  expect(story.messages('ben').filter(({ threadTs }) => threadTs !== undefined)).toHaveLength(1);
  expect(await story.history('dead')).toEqual([]);
});

it.each([
  [3, 2, 0],
  [4, 1, 1],
])('settles a digest after %i server errors', async (times, messages, emails) => {
  await story.start('Go');
  accepted(await story.own('digest/save', 'ben', { at: '08:03', days: [1], timeZone: 'UTC' }));
  failPosts(times);
  await story.settle(21);

  expect([story.messages('ben').length, story.sandbox.mail.all().length]).toEqual([messages, emails]);
});

it.each([
  [2, 4, 0],
  [999, 3, 4],
])('settles a list after %i server errors', async (times, messages, emails) => {
  for (let n = 0; n < 7; n += 1) await story.start('Go');
  failPosts(times);
  await story.settle(2);

  expect([story.messages('ben').length, story.mailsTo('ben').length]).toEqual([messages, emails]);
});
