import { expect, it } from 'vitest';
import { defineLegal, importItems } from '../../support/bulk-change';
import { openStory, PEOPLE } from '../../support/story';

it('sends a list in parts if Jira’s rate limit stops its access checks', async () => {
  const story = await openStory();
  const ids = await importItems(story, 120);
  await defineLegal(story);
  for (const id of ids) {
    await story.labelItem(id, PEOPLE.ada.accountId, { add: 'legal' });
    await story.sandbox.travel(100);
  }

  await story.settle(10);

  const sizes = story.headlines('ben').map((each) => Number(/^(\d+) approvals/.exec(each ?? '')?.[1] ?? 1));
  expect(sizes.reduce((sum, size) => sum + size)).toBe(ids.length);
  expect(sizes.filter((size) => size > 1)).toHaveLength(2);
});
