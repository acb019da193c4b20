import { expect, it } from 'vitest';
import { openStory, PEOPLE, RELEASES, step, TEAM } from '../../support/story';

it.each([
  ['away for 2 hours', 'You’re away'],
  ['back', 'already available'],
  ['link', 'Link your Atlassian account'],
  ['list', 'Waiting for you'],
  ['request SHOP-1', 'Try again'],
  ['dance', 'What you can type'],
])('answers `/baton %s` once after Slack has stopped waiting', async (text, answer) => {
  const story = await openStory();
  const { sandbox } = story;
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  sandbox.assumptions.set('slack', true);
  sandbox.faults.add([{ at: 'queue:deliver:*', kind: 'duplicate', times: 2 }]);

  const typed = { team: TEAM, channel: RELEASES, user: PEOPLE.ben.slack, command: '/baton', text };
  expect(await sandbox.slack.command(typed)).toMatchObject({ status: 200, body: '' });
  await story.settle(2);

  expect(story.whispers('ben')).toEqual([expect.stringContaining(answer)]);
});
