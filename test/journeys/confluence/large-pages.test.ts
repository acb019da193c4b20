import { beforeEach, expect, it } from 'vitest';
import { MAX_PAGE_MB } from '../../../src/site/subjects/core/model';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, type Story, step } from '../../support/story';

const LONGEST = 'a'.repeat(MAX_PAGE_MB * 1_000_000 - '<p></p>'.length);

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Sign-off', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  return () => story.sandbox.close();
});

const edit = (text: string) => story.editPage(place.id, PEOPLE.ada.accountId, { text });

it('refuses to start on a page over the limit, and names the limit', async () => {
  await edit(`${LONGEST}a`);

  await expect(story.start('Sign-off', { place })).rejects.toThrow(`over ${MAX_PAGE_MB} MB`);
});

it('approves a page at the limit, and counts it as changed while it is larger', async () => {
  await edit(LONGEST);
  await story.start('Sign-off', { place });
  accepted(await story.decide('ben', 'approve', { place }));

  await edit(`${LONGEST}a`);
  expect((await story.approval('ada', place)).outdated).toBe(true);
  expect(JSON.stringify(await story.act('ada', { type: 'restart' }, place))).toContain('Split it');

  await edit(LONGEST);
  expect((await story.approval('ada', place)).outdated).toBe(false);
});
