/**
 * Saves all screens to .sandbox/screenshots, and the pictures in docs/images. With the argument `docs`, it saves only
 * those pictures. With any other argument, it saves only the screens whose name contains it, and the external page.
 */

import type { Page } from 'playwright-core';
import { openCheckout } from '../support/checkout';
import { saveDocsPictures } from './docs-pictures';
import { launchBrowser } from './launch';
import { PANEL_STATES, reachState } from './panel-states';
import { atRest, watchTraffic } from './rest';
import { openBusyCompany } from './screens';
import { DISTINCT_SCREENS, openExternalPage, THEMES, viewsOf, WIDTHS } from './views';

const [, , wanted = ''] = process.argv;
// A failure would be hard to find among the app's log lines.
console.info = () => undefined;
console.warn = () => undefined;
const browser = await launchBrowser();

async function save(page: Page, view: string, theme: string): Promise<void> {
  const name = view.toLowerCase().replace(/[^a-z]+/g, '-');
  for (const width of WIDTHS.toReversed()) {
    await page.setViewportSize({ width, height: 800 });
    await page.screenshot({ path: `.sandbox/screenshots/${name}.${theme}.${width}.png`, fullPage: true });
  }
}

async function saveScreens(): Promise<void> {
  const { sandbox } = await openBusyCompany();
  const page = await browser.newPage({ locale: 'en-US', timezoneId: 'Europe/Berlin' });
  try {
    await page.clock.setSystemTime(sandbox.clock.now());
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
  } finally {
    await page.close();
    await sandbox.close();
  }
}

async function savePanelStates(): Promise<void> {
  for (const [name, state] of Object.entries(PANEL_STATES)) {
    const view = `panel-state-${name}`;
    if (!view.includes(wanted)) continue;
    const company = await openCheckout({ port: 0 });
    const page = await browser.newPage({ locale: 'en-US', timezoneId: 'Europe/Berlin' });
    try {
      await watchTraffic(page);
      const address = await reachState(page, company, state);
      for (const theme of THEMES) {
        await page.goto(`${address}&theme=${theme}`);
        await page
          .getByRole('button', { name: /^Request (approval|again|now)$/ })
          .first()
          .waitFor();
        await atRest(page);
        await save(page, view, theme);
      }
    } finally {
      await page.close();
      await company.sandbox.close();
    }
  }
}

try {
  await savePanelStates();
  if (wanted !== 'docs') await saveScreens();
  if (wanted === 'docs' || wanted === '') await saveDocsPictures(browser);
} finally {
  await browser.close();
}
