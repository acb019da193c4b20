import { expect, it } from 'vitest';
import { companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { PEOPLE, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { pageForEach, press } from './page';
import { followRing, stepOn } from './ring';

const opened = pageForEach({
  path: '/',
  open: () => openSandbox({ world: companyWorld, clock: 'running', port: 0 }),
});

it('plays “A policy page” by the ring: raise a limit, ask a question, read the changes, approve, and tell Ben', async () => {
  const { page, sandbox } = opened;
  const slack = page.getByRole('region', { name: 'Slack of Cleo Dale' });
  const dialog = slack.getByRole('dialog', { name: 'Read and decide' });
  await page.setViewportSize({ width: 1440, height: 820 });
  await page.getByRole('tab').nth(1).click();

  await followRing(page, stepOn(page, 'Cleo sees what changed'));
  await slack.getByText('Changed since version 1 was approved').waitFor();
  const [before, after] = sandbox.confluence.page('50003')?.bodies ?? [];
  expect(after?.value).toBe(before?.value.replace('150&nbsp;', '450\u00a0'));
  await slack.getByRole('link', { name: 'Compare in Confluence' }).last().click();
  await expect.poll(() => page.locator('.document :is(del, ins)').allTextContents()).toEqual(['150', '450']);

  await followRing(page, dialog.getByText('When you stay overnight'));
  await dialog.locator('s', { hasText: '150' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await followRing(page);
  expect(await dialog.count()).toBe(0);
  await slack.getByText('Question answered: Travel and expenses').waitFor();
  await page.getByRole('region', { name: 'Slack of Ben Castle' }).getByText('Approved: Travel and expenses').waitFor();
});

it('leads back to Cleo if she rejects the edit, and can start the chapter again', async () => {
  const { page, sandbox } = opened;
  const place = { kind: 'page', id: '50003' } as const;
  await page.getByRole('tab', { name: 'A policy page' }).click();
  await followRing(page, stepOn(page, 'Cleo sees what changed'));
  await storyOf(sandbox).decide('cleo', 'reject', { place, comment: 'Too expensive.' });
  await stepOn(page, 'Cleo hasn’t approved').waitFor();
  await followRing(page, stepOn(page, 'Cleo sees what changed'));

  await press(page, 'Start this chapter again');
  await press(page, 'Start over');

  await stepOn(page, 'Ada wants better hotels').waitFor({ timeout: 60_000 });
  await page.getByRole('heading', { name: 'Travel and expenses' }).waitFor();
});

it('edits a description in place, attaches and removes files, and keeps a page’s markup inert', async () => {
  const { page, sandbox } = opened;
  const description = () => sandbox.jira.workItem('SHOP-2')?.descriptionAdf;
  const expected = JSON.parse(JSON.stringify(description()).replace('"389"', '"<b>399"'));
  await page.getByRole('switch', { name: 'Test controls' }).press('Space');
  await page.goto(`${sandbox.url}/#SHOP-2`);
  await page.getByRole('cell', { name: '389' }).waitFor();

  await press(page, 'Edit description');
  await page.getByText('389', { exact: true }).fill('<b>399');
  await press(page, 'Save description');
  await press(page, 'Remove quote.pdf');
  await page.getByLabel('File name').fill('invoice.pdf');
  await page.getByRole('button', { name: 'Attach', exact: true }).click();
  await page.getByRole('button', { name: 'Remove invoice.pdf' }).waitFor();
  expect(description()).toEqual(expected);
  expect(sandbox.jira.workItem('SHOP-2')?.attachments.map(({ name }) => name)).toEqual(['IMG_4821.jpg', 'invoice.pdf']);

  const storage = '<p onclick="x()"><a href="javascript:x()">Rates</a><img src="/x" /><script>x()</script></p>';
  await storyOf(sandbox).editPage('50001', PEOPLE.ada.accountId, { storage });
  await page.goto(`${sandbox.url}/#page-50001`);
  await expect.poll(() => page.locator('.document').innerHTML()).toBe('<p><a>Rates</a></p>');
});
