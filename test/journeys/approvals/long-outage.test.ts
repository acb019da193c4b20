import { beforeEach, expect, it } from 'vitest';
import { DAY_MS } from '../../support/builders';
import { JIRA_DOWN } from '../../support/jira-outage';
import { wordsOf } from '../../support/slack-reading';
import { openStory, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

async function endOutageAfter(ms: number): Promise<void> {
  await story.settle(10);
  story.sandbox.clock.advance(ms);
  await story.settle(1);
  story.sandbox.faults.clear();
  await story.settle(20);
}

it.each([
  ['jira:*', SHOP_1],
  ['confluence:*', RETURN_POLICY],
])('counts a click that was made before the deadline, while %s failed for a day', async (at, place) => {
  await story.define('Launch', [step(['ben'], { deadline: { dueInMinutes: 60, onExpiry: 'reject' } })]);
  await story.start('Launch', { place });
  story.sandbox.faults.add([{ ...JIRA_DOWN, at }]);
  await story.press('ben', 'approve');
  await endOutageAfter(DAY_MS);

  expect(story.headlines('ada')).toEqual([expect.stringContaining('Approved')]);
  expect(wordsOf(story.message('ben'))).toContain('You approved');
});

it('tells the requester that the step ended before its request had arrived', async () => {
  await story.define('Launch', [step(['ben'], { deadline: { dueInMinutes: 60, onExpiry: 'reject' } })]);
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 120 }]);
  await story.start('Launch');
  story.sandbox.faults.add([JIRA_DOWN]);
  await endOutageAfter(DAY_MS);

  expect(story.messages('ada').map(wordsOf).join()).toMatch(/no sign that the request reached <@U0BEN0001> in time/);
});
