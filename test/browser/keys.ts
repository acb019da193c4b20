import type { FrameLocator, JSHandle, Locator, Page } from 'playwright-core';

type Scope = Page | FrameLocator | Locator;

/** The tests are compiled without DOM types, so this declares the members they need. */
type Control = {
  isConnected: boolean;
  matches(selector: string): boolean;
  compareDocumentPosition(other: unknown): number;
  ownerDocument: { activeElement: unknown };
  DOCUMENT_POSITION_FOLLOWING: number;
};

const MAX_PRESSES = 60;

export const button = (scope: Scope, name: string): Locator => scope.getByRole('button', { name, exact: true });

async function handleOf(control: Locator): Promise<JSHandle> {
  await control.waitFor();
  return control.evaluateHandle((element): unknown => element);
}

/** Presses a key until the control has the focus. By default that is Tab, with Shift if the control is further up. */
export async function tabTo(control: Locator, key?: string): Promise<void> {
  let handle = await handleOf(control);
  for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
    const toward = await handle.evaluate((element: Control) => {
      if (!element.isConnected) return 'replaced';
      if (element.matches(':focus')) return undefined;
      const position = element.compareDocumentPosition(element.ownerDocument.activeElement ?? element);
      return position & element.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab';
    });
    if (toward === undefined) return;
    // A list that loads again replaces its controls.
    if (toward === 'replaced') handle = await handleOf(control);
    else await control.page().keyboard.press(key ?? toward);
  }
  throw new Error(`The keyboard does not reach ${control}`);
}

export async function pressOn(control: Locator, key = 'Enter'): Promise<void> {
  await tabTo(control);
  await control.page().keyboard.press(key);
}

export const activate = (scope: Scope, name: string): Promise<void> =>
  pressOn(scope.getByRole('button', { name, exact: true, disabled: false }));

/** Activates a button in the open dialog, and waits until the dialog has closed. */
export async function confirm(page: Page, name: string): Promise<void> {
  await activate(page.getByRole('dialog'), name);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** Replaces the text of a field. */
export async function typeInto(field: Locator, text: string): Promise<void> {
  await pressOn(field, 'ControlOrMeta+A');
  await field.page().keyboard.insertText(text);
}

/** Types into a select and picks the first match. */
export async function pick(scope: Scope, field: string, option: string): Promise<void> {
  const select = scope.getByRole('combobox', { name: field });
  await typeInto(select, option);
  await scope.getByRole('option').first().filter({ hasText: option }).waitFor();
  await select.page().keyboard.press('Enter');
}

export async function pickInMenu(page: Page, menu: string, item: string): Promise<void> {
  await activate(page, `More actions for ${menu}`);
  await tabTo(page.getByRole('menuitem', { name: item }), 'ArrowDown');
  await page.keyboard.press('Enter');
}

/** Adds an option to the sentence in this step, rule, or section. */
export async function addOption(scope: Scope, option: string): Promise<void> {
  await activate(scope, 'Add an option');
  const item = scope.getByRole('menuitem', { name: option, exact: true });
  await tabTo(item, 'ArrowDown');
  await item.page().keyboard.press('Enter');
}
