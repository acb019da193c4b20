import { expect, it } from 'vitest';
import { seriousFaults } from './axe';
import { pageForEach } from './page';
import { openBusyCompany } from './screens';
import { DISTINCT_SCREENS, THEMES, viewsOf, WIDTHS } from './views';

const opened = pageForEach({ path: '/mail', open: async () => (await openBusyCompany()).sandbox });

const OVERFLOW = 'document.documentElement.scrollWidth - innerWidth';

it.each(DISTINCT_SCREENS)('$name passes axe and fits the window: light and dark, wide and narrow', async (screen) => {
  const { page, sandbox } = opened;
  const faults: string[] = [];
  async function check(where: string, width: number) {
    await page.setViewportSize({ width, height: 800 });
    faults.push(...(await seriousFaults(page)).map((fault) => `${where}, ${width}: ${fault}`));
    if ((await page.evaluate<number>(OVERFLOW)) > 0) faults.push(`${where}, ${width}: scrolls sideways`);
  }

  for (const theme of THEMES) {
    for await (const view of viewsOf(page, sandbox, screen, theme)) {
      for (const width of WIDTHS) await check(`${view}, ${theme}`, width);
    }
  }

  expect(faults).toEqual([]);
});
