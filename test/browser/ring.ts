import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Locator, Page } from 'playwright-core';

export const stepOn = (page: Page, hasText: string): Locator => page.locator('[aria-current="step"]', { hasText });
export const endOfChapter = (page: Page): Locator => page.locator('.step.finished');

type Spot = { x: number; y: number; tip: string; step: string };

/** The middle of the ring, or of the button that stands in for it while its control is out of sight. */
const SPOT = `(() => {
  const ring = document.querySelector('.ring:popover-open, .to-ring.needed');
  if (ring === null) return undefined;
  const { x, y, width, height } = ring.getBoundingClientRect();
  const step = document.querySelector('.step-text').textContent;
  return { x: x + width / 2, y: y + height / 2, tip: ring.textContent, step };
})()`;
const STEADY_MS = 250;
const PATIENCE_MS = 40_000;
/** A new message can push the ring out of sight again, which brings back the same button in the same place. */
const AGAIN_MS = 3_000;

/** Plays a visitor who only clicks inside the ring and does what its tip says, until `goal` shows. */
export async function followRing(page: Page, goal: Locator = endOfChapter(page)): Promise<void> {
  let before: Spot | undefined;
  let used: Spot | undefined;
  let clickedAt = 0;
  for (let usedAt = Date.now(); Date.now() - usedAt < PATIENCE_MS; await setTimeout(STEADY_MS)) {
    const spot = await page.evaluate<Spot | undefined>(SPOT);
    if (await goal.isVisible()) return;
    const isNew = !isDeepStrictEqual(spot, used);
    const isAgain = spot?.tip === 'Show what’s next' && Date.now() - clickedAt > AGAIN_MS;
    if (spot !== undefined && isDeepStrictEqual(spot, before) && (isNew || isAgain)) {
      await use(page, spot);
      clickedAt = Date.now();
      if (isNew) [used, usedAt] = [spot, clickedAt];
    }
    before = spot;
  }
  throw new Error(`The ring leads nowhere after ${JSON.stringify(used)}`);
}

async function use(page: Page, { x, y, tip }: Spot): Promise<void> {
  await page.mouse.click(x, y);
  const [, text] = /^Type (.*)/.exec(tip) ?? [];
  const [, choice] = /^Choose “(.*)”/.exec(tip) ?? [];
  if (text !== undefined) {
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.insertText(text);
  }
  const [, from, to = ''] = /^Change (.*) to (.*)/.exec(tip) ?? [];
  if (from !== undefined) {
    const field = page.locator(':focus');
    await field.fill(String(await field.textContent()).replace(from, to));
  }
  // The browser draws the options of its own lists, where no ring can go.
  if (choice !== undefined && (await page.locator('select:focus').isVisible())) {
    await page.keyboard.type(choice);
    await page.keyboard.press('Enter');
  }
}
