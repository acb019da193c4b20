import type { Locator, Page } from 'playwright-core';

const MAX_TABS = 60;

/** Reaches a control with the Tab key alone. */
export async function tabTo(control: Locator, key = 'Tab'): Promise<void> {
  await control.waitFor();
  for (let tabs = 0; tabs < MAX_TABS; tabs += 1) {
    if ((await control.and(control.page().locator(':focus')).count()) > 0) return;
    await control.page().keyboard.press(key);
  }
  throw new Error(`Tab does not reach ${control}`);
}

export async function activate(page: Page, button: string, key?: string): Promise<void> {
  await tabTo(page.getByRole('button', { name: button, exact: true }), key);
  await page.keyboard.press('Enter');
}
