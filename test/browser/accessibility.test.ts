import { expect, it } from 'vitest';
import { seriousFaults } from './axe';
import { pageForEach } from './page';
import { openBusyCompany } from './screens';
import { DISTINCT_SCREENS, openExternalPage, THEMES, viewsOf, WIDTHS } from './views';

const opened = pageForEach({ open: async () => (await openBusyCompany()).sandbox });

const OVERFLOW = 'document.documentElement.scrollWidth - innerWidth';

async function checkWidths(where: string) {
  const { page } = opened;
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 800 });
    expect.soft(await seriousFaults(page), `${where}, ${width}`).toEqual([]);
    expect.soft(await page.evaluate(OVERFLOW), `${where}, ${width}`).toBeLessThanOrEqual(0);
  }
}

it.each(DISTINCT_SCREENS)('$name passes axe and fits wide and narrow windows in both themes', async (screen) => {
  for (const theme of THEMES) {
    for await (const view of viewsOf(opened.page, opened.sandbox, screen, theme))
      await checkWidths(`${view}, ${theme}`);
  }
});

it('the page for external approvers passes axe and fits wide and narrow windows in both themes', async () => {
  await openExternalPage(opened.page, opened.sandbox);
  for (const colorScheme of THEMES) {
    await opened.page.emulateMedia({ colorScheme });
    await checkWidths(colorScheme);
  }
});
