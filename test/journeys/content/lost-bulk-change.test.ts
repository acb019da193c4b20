import { afterEach, expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { defineLegal, importItems } from '../../support/bulk-change';
import { accepted, openStory, PEOPLE, type Story } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

it('recovers 1,000 lost starts in steps, within the rate limit of the store', async () => {
  story = await openStory({ startAt: Date.UTC(2026, 9, 12, 10), env: { BATON_SITE_POINTS: '3000' } });
  const { sandbox } = story;
  await story.settle(1);
  await defineLegal(story);
  sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]);
  await importItems(story, 1_000, { labels: ['legal'] });
  expect(story.stored('approval')).toEqual([]);

  await sandbox.travel(HOUR_MS);
  await story.settle(30);

  const { starts = 0 } = accepted(await story.admin('health/figures')).share ?? {};
  expect(starts + story.stored('approval').length).toBe(1_000);
});

it('finds a lost start although 1,000 other edited work items meet the condition', async () => {
  story = await openStory({ env: { BATON_SITE_POINTS: '600' } });
  story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 10_000 }]);
  const older = await importItems(story, 1);
  await importItems(story, 1_000, { labels: ['legal'] });
  const newer = await importItems(story, 1);
  await story.settle(1);
  await defineLegal(story);
  for (const id of [...older, ...newer]) await story.editItem(id, PEOPLE.dev.accountId, { labels: ['legal'] });

  // This share pays for five of the eleven pages an hour. The first approval adds a clause, whose search begins anew.
  await story.settle(5 * 60);

  expect(story.stored('approval')).toHaveLength(2);
}, 120_000);
