import type { Locator } from 'playwright-core';
import { atRest } from './rest';

/** The limit of any other wait for an element. Skipped time counts toward it, so a page that polls too rarely fails. */
const TIMEOUT_MS = 20_000;
const SKIP_MS = 2_000;
const MAX_SKIPPED_MS = 6_000;

/**
 * Waits for an element that one of the page's next polls shows, and skips the time until then. Call
 * `page.clock.install` before the page loads.
 */
export async function shownByPoll(element: Locator): Promise<void> {
  const page = element.page();
  let skippedMs = 0;
  while (skippedMs < MAX_SKIPPED_MS && !(await element.isVisible())) {
    await page.clock.fastForward(SKIP_MS);
    await atRest(page);
    skippedMs += SKIP_MS;
  }
  await element.waitFor({ timeout: TIMEOUT_MS - skippedMs });
}
