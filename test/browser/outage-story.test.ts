import { expect, it } from 'vitest';
import { storyOf } from '../support/story';
import { pageForEach } from './page';
import { followRing, stepOn } from './ring';

const opened = pageForEach({ path: '/' });

it('plays “Email fallback”: Ben gets one email, and the admin sees why', async () => {
  const { page, sandbox } = opened;
  const settings = page.frameLocator('iframe[title="Baton’s settings"]');
  await page.getByRole('tab', { name: 'Email fallback' }).click();

  await followRing(page, stepOn(page, 'Admins see what is down'));
  await settings.getByText('Slack hasn’t been reachable since').first().waitFor();
  await followRing(page, stepOn(page, 'Ben’s row'));
  await settings.getByRole('row', { name: /Ben Castle.*Emailed instead/ }).waitFor();
  const warning = settings.getByText('Slack can’t be reached');
  await warning.waitFor();
  await followRing(page);

  await warning.waitFor({ state: 'detached' });
  await settings.getByRole('row', { name: /Ben Castle.*Emailed instead/ }).waitFor();
  await page.getByRole('button', { name: 'Health', exact: true }).click();
  await settings.getByText('Baton is working').waitFor();

  const story = storyOf(sandbox);
  await story.hours(1);
  expect([story.mailsTo('ben').length, story.messages('ben').length]).toEqual([1, 0]);
});
