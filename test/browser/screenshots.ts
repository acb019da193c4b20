/** Writes every screen to .sandbox/screenshots, or those whose name contains the argument, and the README's pictures. */

import { chromium, type Page } from 'playwright-core';
import { storyOf } from '../support/story';
import { launchOptions } from './browser';
import { openBusyCompany } from './screens';
import { DISTINCT_SCREENS, openExternalPage, THEMES, viewsOf, WIDTHS } from './views';

const IN_README: Record<string, string | undefined> = {
  'administration/approvals/editor': 'editor',
  'my-approvals/load': 'team-load',
};

const [, , wanted = ''] = process.argv;
const { sandbox } = await openBusyCompany();
const browser = await chromium.launch(await launchOptions());

async function newPage(): Promise<Page> {
  const page = await browser.newPage({ locale: 'en-US', timezoneId: 'Europe/Berlin' });
  await page.clock.setSystemTime(sandbox.clock.now());
  return page;
}

async function save(page: Page, view: string, theme: string): Promise<void> {
  const name = view.toLowerCase().replace(/[^a-z]+/g, '-');
  for (const width of WIDTHS.toReversed()) {
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: `.sandbox/screenshots/${name}.${theme}.${width}.png`, fullPage: true });
  }
  if (theme === 'light' && view in IN_README)
    await page.screenshot({
      path: `docs/images/${IN_README[view]}.png`,
      clip: { x: 0, y: 0, width: 1090, height: 715 },
    });
}

async function saveStage(page: Page): Promise<void> {
  await sandbox.reset();
  await storyOf(sandbox).start('Release approval');
  await page.clock.setSystemTime(sandbox.clock.now());
  await page.setViewportSize({ width: 1500, height: 920 });
  await page.goto(`${sandbox.url}/#SHOP-1`);
  await page.frameLocator('.work-item iframe').getByText('Release approval').first().waitFor();
  await page.getByRole('region', { name: 'Slack of Cleo Dale' }).waitFor();
  await page.screenshot({ path: 'docs/images/sandbox.png' });
}

try {
  const page = await newPage();
  for (const screen of DISTINCT_SCREENS.filter(({ name }) => name.includes(wanted))) {
    for (const theme of THEMES) {
      for await (const view of viewsOf(page, sandbox, screen, theme)) await save(page, view, theme);
    }
  }
  await openExternalPage(page, sandbox);
  for (const colorScheme of THEMES.toReversed()) {
    await page.emulateMedia({ colorScheme });
    await save(page, 'external page', colorScheme);
  }
  await saveStage(page);
} finally {
  await browser.close();
  await sandbox.close();
}
