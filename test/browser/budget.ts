import type { Page } from 'playwright-core';

const sum = (counts: readonly number[]): number => counts.reduce((all, each) => all + each, 0);

/** Only screen readers get the result of a search. */
const VISIBLE_TEXT = `document.body?.innerText.replace(document.getElementById('search-result')?.textContent ?? '', '') ?? ''`;

/** Counts the words in the page and its frames, including those below the window. */
export async function wordsOn(page: Page): Promise<number> {
  const texts = await Promise.all(page.frames().map((frame) => frame.evaluate<string>(VISIBLE_TEXT)));
  return sum(texts.map((text) => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length));
}

/** Counts the visible elements that match in the page and its frames. */
export const countOn = async (page: Page, selector: string): Promise<number> =>
  sum(await Promise.all(page.frames().map((frame) => frame.locator(selector).filter({ visible: true }).count())));
