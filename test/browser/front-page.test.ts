import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { countOn, wordsOn } from './budget';
import { dialogOn, focusOn, openChapter, pageForEach, pressKeys } from './page';
import { followRing, stepOn } from './ring';

const opened = pageForEach({
  open: () => openSandbox({ world: companyWorld, clock: 'running', port: 0 }),
});

const slackOf = (name: string): Locator => opened.page.getByRole('region', { name: `Slack of ${name}` });

it('stays within its budget, and leads through the first chapter by the ring alone', async () => {
  const { page, sandbox } = opened;
  const panel = page.frameLocator('iframe[title="Approvals"]');
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${sandbox.url}/`);
  await page.getByText('Start here').waitFor();
  await panel.getByRole('button', { name: 'Change assignee' }).waitFor();
  expect(await page.getByRole('tablist', { name: 'Chapters' }).getByRole('tab').allTextContents()).toEqual([
    'Approve a release',
    'A policy page',
    'A vote',
    'A delegate',
    'Email fallback',
    'Route a bug',
    'Connect Slack',
  ]);
  expect(await wordsOn(page)).toBeLessThanOrEqual(180);
  expect(await countOn(page, 'a[href], button, input, select, textarea, summary')).toBeLessThanOrEqual(20);
  expect(await seriousFaults(page)).toEqual([]);

  const flag = page.getByRole('list', { name: 'Told in passing' }).getByRole('status');
  await followRing(page, flag.getByText('“Release approval” has started'));
  await flag.getByRole('button', { name: 'Dismiss' }).click();
  await flag.waitFor({ state: 'detached' });
  await followRing(page, stepOn(page, 'Step 3 of 5'));
  await slackOf('Ben Castle').getByText('You approved').first().waitFor();
  await slackOf('Cleo Dale').getByText('1 of 2 approvals').first().waitFor();
  await slackOf('Cleo Dale')
    .getByRole('button', { name: /^Abstain/ })
    .waitFor();
  await followRing(page, stepOn(page, 'Step 4 of 5'));

  for (const name of ['Ben Castle', 'Cleo Dale']) await slackOf(name).getByText('Approved: SHOP-1').first().waitFor();
  await expect.poll(() => page.getByRole('button', { name: /^(Approve|Reject)/ }).count()).toBe(0);
  await panel.getByText('Approved', { exact: true }).first().waitFor();
  await page.getByText('Release approval: approved', { exact: true }).waitFor();
  await followRing(page);
  const settings = page.frameLocator('iframe[title="Baton’s settings"]');
  await settings.getByRole('tab', { name: 'Notification History', selected: true }).waitFor();
  await settings.getByRole('row', { name: /Ben Castle.*UPDATED/ }).waitFor();
  await followRing(page, page.getByRole('tab', { name: 'A policy page', selected: true }));
  await expect.poll(() => slackOf('Ben Castle').count()).toBe(0);
});

it('leads back from another work item and to the ringed control by keyboard, in the dark at 400 px', async () => {
  const { page, sandbox } = opened;
  await page.setViewportSize({ width: 400, height: 1000 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${sandbox.url}/#SHOP-2`);
  await page.getByRole('tab', { name: 'Approve a release' }).focus();
  await pressKeys(page, 'Tab', 'Enter', 'Enter', 'Tab');
  await focusOn(page.getByRole('button', { name: 'Open SHOP-1' }));
  await pressKeys(page, 'Enter');
  await page.getByText('Start here').waitFor();
  await pressKeys(page, 'Tab', 'Enter', 'Enter');
  await dialogOn(page).getByRole('tab', { name: 'Use a definition' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await dialogOn(page).getByRole('button', { name: 'Cancel' }).press('Enter');

  await storyOf(sandbox).start('Release approval');
  await slackOf('Ben Castle').getByRole('button', { name: 'Approve' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
});

it('checks steps that were done elsewhere, shows only a chapter’s people, and remembers Test controls', async () => {
  const { page, sandbox } = opened;
  await storyOf(sandbox).start('Release approval');
  await storyOf(sandbox).decide('ben', 'approve');
  await page.goto(`${sandbox.url}/`);
  await stepOn(page, 'Step 3 of 5').waitFor();
  await openChapter(page, 'Route a bug');
  await slackOf('Sam Reyes').waitFor();
  expect(await slackOf('Cleo Dale').count()).toBe(0);

  await page.getByRole('switch', { name: 'Test controls' }).press('Space');
  await slackOf('Cleo Dale').waitFor();
  await page.reload();
  await page.getByRole('button', { name: '+1 h' }).waitFor();
});
