import { afterEach, expect, it } from 'vitest';
import { crowd } from '../../../bench/crowd';
import { wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, type Story } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

const shown = (): string => wordsOf(story.modal('ada'));

it('paces the lookups of 100 unknown approvers, and keeps their results', async () => {
  story = await crowd(100);
  const people = Array.from({ length: 100 }, (_, n) => `UPERSON${n}`);
  const lookups = (): number => story.sandbox.slack.counts()['users.info'] ?? 0;
  await story.command('ada', 'request SHOP-1');
  const before = lookups();

  for (const count of [1, 2, 3, 60]) {
    const choice = { actionId: 'chosen.0', value: people.slice(0, count) };
    await story.sandbox.slack.click({ viewId: story.modal('ada').id, user: PEOPLE.ada.slack, ...choice });
    await story.sandbox.drain();
  }
  await story.submit('ada', { 'chosen.0': people });
  await story.settle(4);

  expect(shown()).toContain('and 96 others');
  // A lookup that Jira's rate limit interrupts starts again.
  expect(lookups() - before).toBeLessThanOrEqual(115);
});

it.each(['users.info', 'users.lookupByEmail'])('waits out a 429 of %s, both to fill and to send', async (method) => {
  story = await openStory();
  const limit = () => story.sandbox.faults.add([{ at: `slack:${method}`, kind: 'rate-limited', retryAfterSeconds: 3 }]);
  limit();
  await story.command('ada', 'request SHOP-1');
  await story.settle(1);
  limit();
  await story.submit('ada', { 'chosen.0': [PEOPLE.ben.slack] });
  expect(shown()).toContain('Sending your request');

  await story.settle(1);
  expect(shown()).toContain('Baton is asking Ben Castle');
});

it.each([3, 3_600])('returns the form if Slack keeps asking to wait %i seconds', async (retryAfterSeconds) => {
  story = await openStory();
  await story.command('ada', 'request SHOP-1');
  story.sandbox.faults.add([{ at: 'slack:users.info', kind: 'rate-limited', retryAfterSeconds, times: 1_000 }]);
  await story.submit('ada', { 'chosen.0': [PEOPLE.ben.slack] });
  await story.settle(2);

  expect(shown()).toContain('Try again in a minute');
});
