import { expect, it, onTestFinished } from 'vitest';
import { companyWorld } from '../../../sandbox/world/service-desk';
import { openStory, TEAM } from '../../support/story';

it.each([
  ['on a Friday morning', '2027-01-01T09:20Z'],
  ['on a Monday afternoon', '2026-10-12T15:00Z'],
  ['just after midnight', '2026-10-14T00:00:20Z'],
  ['on a Sunday', '2026-10-18T12:00Z'],
])('posts nothing by itself right after a past that ends %s', async (_when, time) => {
  const startAt = Date.parse(time);
  const { sandbox } = await openStory({ past: true, world: companyWorld, startAt });
  onTestFinished(sandbox.close);

  await sandbox.travel(60_000);

  const messages = sandbox.slack.messages(TEAM);
  expect(messages).not.toEqual([]);
  expect(messages.filter(({ postedAt }) => postedAt >= startAt).map(({ text }) => text)).toEqual([]);
});
