import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { createPage, fillSpace, forgetLists, WATCHED } from '../support/filled-space';
import { PEOPLE, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { dialogOn, openInConfluence, pageForEach, press, pressKeys } from './page';

const opened = pageForEach();

it('filters a space’s approvals, keeps the filters in the URL, and exports the approvals', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Review', [step(['ben'])], WATCHED);
  await openInConfluence(opened, 'space-approvals', 'ada');
  await page.getByText('No approvals in this space yet').waitFor();
  await page.getByRole('button', { name: 'Approval definitions' }).waitFor();
  await page.getByRole('button', { name: 'Choose a page' }).click();
  await page.getByRole('button', { name: 'Request approval for Return policy' }).click();
  await dialogOn(page).getByRole('button', { name: 'Cancel' }).click();
  expect(await seriousFaults(page)).toEqual([]);

  const [edited, valid] = [createPage(story, '=Gifts'), createPage(story, 'Conduct')];
  for (const place of [edited, valid]) {
    await story.start('Review', { place });
    await story.decide('ben', 'approve', { place });
  }
  await story.editPage(edited.id, PEOPLE.cleo.accountId, { text: 'Changed.' });
  await story.settle(0.1);
  await openInConfluence(opened, 'space-approvals', 'cleo');
  await page.getByRole('heading', { name: 'Approvals in Policies' }).waitFor();
  await page.getByText(/^Cleo Dale edited the page on/).waitFor();
  expect(await page.getByRole('button', { name: 'Approval definitions' }).count()).toBe(0);

  await page.getByRole('button', { name: 'Valid until' }).press('Enter');
  expect(await seriousFaults(page)).toEqual([]);
  await pressKeys(page, 'ArrowDown', 'Enter');
  await page.getByText('No approvals match').waitFor();
  await page.getByRole('button', { name: 'Clear filters' }).click();
  await page.getByText('No approvals match').waitFor({ state: 'detached' });
  await page.getByRole('radio', { name: '1 Outdated' }).click();
  await page.getByRole('radio', { name: '1 Outdated', checked: true }).waitFor();
  await page.getByRole('searchbox', { name: 'Search by title' }).fill('gifts');
  await page.waitForURL(/show=outdated&search=gifts/);
  await page.reload();
  await page.getByRole('button', { name: 'Request approval for =Gifts' }).waitFor();
  expect(await page.getByRole('row').count()).toBe(2);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export CSV' }).click();
  const [, ...lines] = (await text(await (await download).createReadStream())).trim().split('\r\n');
  expect(lines).toEqual([
    expect.stringMatching(/^"'=Gifts","Review","Outdated","Cleo Dale edited[^"]+","1","Ben Castle",/),
  ]);

  await page.getByRole('radio', { name: '2 Pages' }).click();
  await page.getByRole('radio', { name: '2 Pages', checked: true }).waitFor();
  await page.getByRole('button', { name: 'Request approval for =Gifts' }).click();
  await dialogOn(page).getByText('Ben Castle').waitFor();
  await press(dialogOn(page), 'Request approval');
  await page.getByRole('row', { name: /Waiting for Ben Castle.*Version 1/ }).waitFor();

  await page.setViewportSize({ width: 400, height: 800 });
  await page.getByRole('button', { name: 'Definition', exact: true }).click();
  expect(await page.evaluate('[scrollX, document.documentElement.scrollWidth]')).toEqual([0, 400]);
  expect(await seriousFaults(page)).toEqual([]);
}, 90_000);

it('says that older approvals are still being added, and never that there are none', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await fillSpace(story, 110);
  await forgetLists(story);

  await openInConfluence(opened, 'space-approvals', 'ada');

  await page.getByText('Older approvals are still being added').waitFor();
  expect(await page.getByText('No approvals in this space yet').count()).toBe(0);
  await story.settle(1);
  await page.getByText('Older approvals are still being added').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Show more' }).click();
  await page.getByRole('row').nth(50).waitFor();
}, 90_000);
