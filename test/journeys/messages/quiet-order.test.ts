import { expect, it } from 'vitest';
import { accepted, openStory, step } from '../../support/story';

it('sends a request before its reminder when quiet hours end', async () => {
  const story = await openStory();
  accepted(await story.own('quiet-hours/save', 'ben', { from: '07:00', to: '10:00', timeZone: 'UTC' }));
  await story.define('Check', [step(['ben'])]);
  await story.start('Check');
  await story.settle(7);
  accepted(await story.act('ada', { type: 'remind', step: 0 }));

  await story.settle(125);

  const sent = story
    .stored('notification')
    .map(({ value }) => Object(value.data))
    .filter(({ kind }) => kind === 'approval-request' || kind === 'reminder');
  const sentAt = (kind: string): number => sent.find((row) => row.kind === kind)?.sent?.at;
  expect(sentAt('reminder')).toBeGreaterThan(sentAt('approval-request'));
  expect(sentAt('reminder') - sentAt('approval-request')).toBeLessThan(3 * 60_000);
});
