import { expect, it } from 'vitest';
import { storyOf } from '../support/story';
import { pageForEach, press, startApproval } from './page';

const opened = pageForEach({ path: '/' });

it('plays “Slack is down”: Ben gets one email, and the admin sees why', async () => {
  const { page, sandbox } = opened;
  const settings = page.frameLocator('iframe[title="Baton’s settings"]');
  await page.getByRole('tab', { name: 'Slack is down' }).click();
  await press(page, 'Take Slack down');
  await page.getByRole('link', { name: 'SHOP-2', exact: true }).click();
  await startApproval(page.frameLocator('.work-item iframe'), 'Purchase');

  await press(page, 'Open Health 15 minutes later');
  await settings.getByText('Slack hasn’t been reachable since').first().waitFor();
  await press(page, 'Open the history');
  await settings.getByRole('row', { name: /Ben Castle.*Emailed instead/ }).waitFor();
  await press(page, 'Bring Slack back');
  await page.getByText('That is the whole story.').waitFor();

  const story = storyOf(sandbox);
  await story.hours(1);
  expect([story.mailsTo('ben').length, story.messages('ben').length]).toEqual([1, 0]);
});
