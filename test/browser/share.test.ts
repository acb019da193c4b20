import { expect, it } from 'vitest';
import { defineLegal, importItems } from '../support/bulk-change';
import { openStory, type Story } from '../support/story';
import { seriousFaults } from './axe';
import { addressOf, pageForEach, press } from './page';

let story: Story;
const opened = pageForEach({
  async open() {
    story = await openStory({ port: 0, env: { BATON_SITE_POINTS: '100' } });
    return story.sandbox;
  },
});

it('shows when a bulk change will be done, while a colleague’s decision goes through', async () => {
  const { page, sandbox } = opened;
  await defineLegal(story);
  await story.start('Legal');
  await importItems(story, 70, { labels: ['legal'] });
  await story.settle(3);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByText(/Baton has \d+ approvals to start, and expects to be done by/).waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-72' }));
  await page.getByText('An automatic approval is waiting to start').waitFor();

  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));
  await press(page, 'Approve');
  await expect.poll(async () => (await story.approval()).state).toBe('approved');
});
