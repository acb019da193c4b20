import { text } from 'node:stream/consumers';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { Approval } from '../../src/approvals/core/model';
import { openFilledSite } from '../support/filled-site';
import { createPage } from '../support/filled-space';
import { PEOPLE, SHOP_2, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { addressOf, choose, focusOn, openInConfluence, pageForEach, press } from './page';

async function exported(page: Page): Promise<readonly string[]> {
  const download = page.waitForEvent('download');
  await press(page, 'Export CSV');
  const file = await text(await (await download).createReadStream());
  return file.trim().split('\r\n').slice(1);
}

describe('a new site', () => {
  const opened = pageForEach();

  it('lists, filters, reminds, reassigns, and exports approvals, and shows where time goes', async () => {
    const { page, sandbox } = opened;
    const story = storyOf(sandbox);
    await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/all`);
    await page.getByText('No approvals yet').waitFor();

    const steps = [step(['ben'], { name: 'Manager' }), step(['cleo'], { name: 'Finance' })];
    await story.define('Budget', steps);
    const [gifts, salaries] = [createPage(story, '=Gifts'), createPage(story, 'Salaries')];
    for (const place of [undefined, SHOP_2, gifts, salaries]) await story.start('Budget', { place });
    await story.hours(3);
    for (const place of [gifts, salaries]) await story.decide('ben', 'approve', { place });
    await story.act('ada', { type: 'remind', step: 0 }, SHOP_2);
    await story.settle(0.1);
    await page.reload();
    await page.getByRole('radio', { name: '4 Open', checked: true }).waitFor();

    await page.getByRole('checkbox', { name: 'Select all' }).check();
    expect(await seriousFaults(page)).toEqual([]);
    await press(page, 'Remind');
    await focusOn(page.getByText(/^Sent 3 reminders\. SHOP-2 had one/));

    await press(page, 'Approver');
    await page.getByRole('option', { name: 'Ben Castle' }).click();
    await page.getByText('2 approvals').waitFor();
    await page.getByText('These counts are for all approvals. Your filters narrow only the list.').waitFor();
    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await press(page, 'Reassign…');
    await choose(page, 'To', 'Dev Ellis');
    await page.getByRole('textbox', { name: 'Reason' }).fill('Ben is away');
    await press(page, 'Reassign');
    await focusOn(page.getByText('Reassigned 2 approvals to Dev Ellis.').locator('..'));
    await expect.poll(() => page.getByRole('row', { name: /Dev Ellis Step 1: Manager/ }).count()).toBe(2);

    // Dev can't open the salaries, and may act on none of Cleo's approvals.
    sandbox.confluence.restrict(salaries.id, { users: [PEOPLE.ada.accountId], groups: [] }, PEOPLE.ada.accountId);
    await story.settle(0.1);
    await openInConfluence(opened, 'wiki-approvals', 'dev', { route: 'all/time' });
    await page.getByRole('heading', { name: 'Budget waits longest at Manager: typically 3 hours' }).waitFor();
    expect(await seriousFaults(page)).toEqual([]);
    expect(await exported(page)).toEqual([
      expect.stringMatching(/^"Budget","1","Manager","18\d","","1","2",/),
      expect.stringMatching(/^"Budget","2","Finance","","","0","1",/),
    ]);
    // Until an hour after the reminder, no one is offered another.
    await story.hours(1);
    await page.getByRole('link', { name: '1 open in Budget, 2. Finance' }).click();
    await page.getByRole('button', { name: 'Step: 2. Finance' }).waitFor();
    await page.getByRole('checkbox', { name: 'Select =Gifts' }).check();
    await page.getByText('Ask the requester or an admin of the space').waitFor();
    expect(await exported(page)).toEqual([
      expect.stringMatching(/^"","'=Gifts","POL","Budget","Ada Brook","Waiting","","Finance","Cleo Dale",/),
    ]);

    await page.getByRole('searchbox', { name: 'Search by key or title' }).fill('salaries');
    await page.getByText('No approvals match').waitFor();
    await page.goBack();
    await page.getByRole('row', { name: /=Gifts/ }).waitFor();
  }, 120_000);
});

describe('a site with many approvals', () => {
  const filling = { approvals: 1_200, subjects: 60, shape: (_: number, { pending }: { pending: Approval }) => pending };
  const opened = pageForEach({
    open: async () => (await openFilledSite(filling, { port: 0, clock: 'running' })).sandbox,
  });

  it('loads more rows, stops an export, and keeps searching before it reports no matches', async () => {
    const { page, sandbox } = opened;
    await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/all`);
    await page.getByText('25 of 100+').waitFor();
    const selectAll = page.getByRole('checkbox', { name: 'Select all 25 shown' });
    await selectAll.press('Space');
    await page.getByText('Only the rows that are shown are selected.').waitFor();
    await selectAll.press('Space');
    await press(page, 'Show more');
    await page.getByText('50 of 100+').waitFor();

    const files: string[] = [];
    page.on('download', (file) => files.push(file.suggestedFilename()));
    await press(page, 'Export CSV');
    await page.getByText(/^Exporting… \d+ rows/).waitFor();
    await press(page, 'Stop');
    await page.getByText('Exporting…').waitFor({ state: 'hidden' });
    await page.getByRole('button', { name: 'Continue export' }).waitFor();

    await page.getByRole('searchbox', { name: 'Search by key or title' }).fill('pallet');
    await page.getByText('None found so far').waitFor();
    expect(await page.getByText('No approvals match').count()).toBe(0);
    await press(page, 'Search further');
    await page.getByText('No approvals match').waitFor();

    await page.getByRole('tab', { name: 'Where time goes' }).click();
    await page.getByText('There are too many approvals to read at once').waitFor();
    await page.getByRole('link', { name: /^1,000\+ open/ }).waitFor();
    expect(files).toEqual([]);
  }, 120_000);
});
