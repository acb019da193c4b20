/** Saves all screens (or those whose name contains the argument) to .sandbox/screenshots, and the README's images. */

import { chromium, type Page } from 'playwright-core';
import { companyWorld } from '../../sandbox/world/service-desk';
import { accountId } from '../../sandbox/world/world';
import { storyOf } from '../support/story';
import { launchOptions } from './browser';
import { openBusyCompany } from './screens';
import { DISTINCT_SCREENS, openExternalPage, THEMES, viewsOf, WIDTHS } from './views';

const HALF_OF_README = { x: 0, y: 0, width: 1090, height: 765 };

const [, , wanted = ''] = process.argv;
// A failure would be hard to find among the app's log lines.
console.info = () => undefined;
console.warn = () => undefined;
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
  if (theme === 'light' && view === 'administration/approvals/editor') {
    await page.evaluate('document.activeElement.blur()');
    await page.screenshot({ path: 'docs/images/editor.png', clip: HALF_OF_README });
  }
}

/** The README shows lists and charts of the company that `npm start` opens. */
async function saveReadme(page: Page): Promise<void> {
  await sandbox.reset({ world: companyWorld, past: true });
  await saveReport(page, 'all-approvals', 'all', 'Trade fair booth');
  await saveReport(page, 'where-time-goes', 'all/time', 'waits longest at');
  await saveStage(page);

  // Team load gets work that waits, and none that it would offer to route.
  const story = storyOf(sandbox);
  await story.assignItem('SHOP-2', accountId('ada'), accountId('ada'));
  for (const summary of ['Show the total before shipping', 'Remember the last address']) {
    await story.createItem(accountId('ada'), { summary, issuetype: { name: 'Story' } });
    await story.settle(4);
  }
  await saveReport(page, 'team-load', 'load', 'accepted in time');
}

async function saveReport(page: Page, image: string, route: string, text: string): Promise<void> {
  await page.clock.setSystemTime(sandbox.clock.now());
  await page.setViewportSize({ width: HALF_OF_README.width, height: HALF_OF_README.height });
  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${accountId('ada')}#/${route}`);
  await page.getByText(text).first().waitFor();
  await page.waitForLoadState('networkidle');
  await page.screenshot({ path: `docs/images/${image}.png`, animations: 'disabled' });
}

async function saveStage(page: Page): Promise<void> {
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
  await saveReadme(page);
} finally {
  await browser.close();
  await sandbox.close();
}
