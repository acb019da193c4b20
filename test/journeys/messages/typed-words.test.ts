import { expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, step } from '../../support/story';

it('gives the requester a rejection whole, although another approver commented too', async () => {
  const story = await openStory();
  const objection = `Two problems\n- the price\n- the warranty, ${'and more, '.repeat(40)}the end`;
  await story.define('Review', [step(['ben', 'cleo'], { quorum: { type: 'all' } })]);
  await story.start('Review');

  accepted(await story.decide('cleo', 'approve', 'Fine\nby me'));
  accepted(await story.decide('ben', 'reject', objection));

  expect(wordsOf(story.message('ada'))).toContain(objection);
  expect(wordsOf(story.message('ada'))).toContain('“Fine by me”');
});
