import { afterEach, expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { defineLegal, importItems } from '../../support/bulk-change';
import { accepted, openStory, type Story } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

it('recovers 1,000 lost starts with one search, within the rate limit of the store', async () => {
  story = await openStory({ startAt: Date.UTC(2026, 9, 12, 10), env: { BATON_SITE_POINTS: '3000' } });
  const { sandbox } = story;
  await story.settle(1);
  await defineLegal(story);
  sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]);
  await importItems(story, 1_000, { labels: ['legal'] });
  expect(story.stored('approval')).toEqual([]);

  await sandbox.travel(HOUR_MS);
  const searches = sandbox.invocations().filter(({ restPoints }) => restPoints >= 1_000);
  await story.settle(30);

  const { starts = 0 } = accepted(await story.admin('health/figures')).share ?? {};
  expect(searches).toHaveLength(1);
  expect(starts + story.stored('approval').length).toBe(1_000);
});
