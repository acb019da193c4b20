import type { Locator } from 'playwright-core';
import { beforeEach, expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import { DAY_MS } from '../support/builders';
import type { Checkout } from '../support/checkout';
import { RETURN_POLICY, step } from '../support/story';
import { pageForEach } from './page';
import { openBusyCompany, openScreen, SCREENS } from './screens';
import { openExternalPage } from './views';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openBusyCompany();
    return company.sandbox;
  },
});

// 640 px is a window of 1280 px at 200% zoom.
beforeEach(async () => {
  await opened.page.setViewportSize({ width: 640, height: 800 });
  await opened.page.emulateMedia({ forcedColors: 'active', reducedMotion: 'reduce' });
  await opened.page.clock.setSystemTime(opened.sandbox.clock.now());
});

async function open(name: string): Promise<void> {
  const screen = SCREENS.find((each) => each.name === name);
  if (screen === undefined) throw new Error(`There is no screen ${name}`);
  await openScreen(opened.page, opened.sandbox, screen);
  expect.soft(await opened.page.evaluate('document.documentElement.scrollWidth'), name).toBeLessThanOrEqual(640);
}

const styleOf = (elements: Locator, property: string, pseudo?: string): Promise<string> =>
  elements
    .first()
    .evaluate(
      (element, [name, part]) =>
        element.ownerDocument.defaultView?.getComputedStyle(element, part).getPropertyValue(name) ?? '',
      [property, pseudo] as const,
    );

/** Ignores opacity, which forced colors keep: white on white looks the same at any opacity. */
async function expectDistinct(property: string, one: string, other: string): Promise<void> {
  const colorOf = async (selector: string) =>
    (await styleOf(opened.page.locator(selector), property)).match(/\d+, \d+, \d+/)?.[0];
  expect.soft(await colorOf(one), one).not.toBe(await colorOf(other));
}

const expectEdge = async (element: Locator): Promise<void> =>
  expect.soft(await styleOf(element, 'border-left-style')).toBe('solid');

it('shows choices, edges, charts, and whole rows in high contrast at 200% zoom', async () => {
  const { page, sandbox } = opened;
  await company.define('Audit', [step(['dev'])]);
  await company.start('Audit');
  sandbox.jira.setActive(accountId('dev'), false);
  sandbox.clock.advance(DAY_MS);
  await company.hours(2);
  await page.clock.setSystemTime(sandbox.clock.now());

  await open('my-approvals/all');
  expect.soft(await page.getByText('Dev Ellis is deactivated').first().isVisible()).toBe(true);
  expect.soft(await page.locator('thead').getByRole('checkbox').isVisible()).toBe(true);
  await expectDistinct('background-color', 'label:has(:checked)', 'body');
  await expectDistinct('background-color', '[aria-selected=true]', '[aria-selected=false]');
  await page.locator('tbody').getByRole('checkbox').first().press('Space');
  await expectEdge(page.getByText('1 selected').locator('..'));
  await page.locator('tbody [aria-haspopup]').first().press('Enter');
  await expectEdge(page.getByRole('menu'));

  await open('space-approvals');
  expect.soft(await page.locator('tbody').getByText('Policy page').isVisible()).toBe(true);

  await open('administration/slack');
  await expectDistinct('background-color', 'label:has([type=radio]:checked)', 'body');

  await open('my-approvals/settings');
  const dot = await styleOf(page.getByRole('radio', { checked: true }), 'background-color', '::after');
  expect.soft(dot).toBe(await styleOf(page.locator('body'), 'color'));

  await open('administration/approvals');
  const primary = page.getByRole('button', { name: 'Create definition' });
  expect.soft(await styleOf(primary, 'outline-style')).toBe('solid');

  await open('my-approvals/load');
  await expectDistinct('background-color', 'li [role=img] > span[style*=background]', 'body');

  await open('my-approvals/pools');
  await page.getByRole('link', { name: 'Checkout' }).press('Enter');
  await page.getByRole('tab', { name: 'On call' }).press('Enter');
  await expectDistinct('border-top-color', '[aria-current=time]', 'ol button[aria-current=false]');
  const week = await page.locator('ol:has([aria-current=time])').boundingBox();
  expect.soft((week?.x ?? 0) + (week?.width ?? 640)).toBeLessThan(640);

  await open('administration/routing');
  await page.getByRole('combobox').first().press('ArrowDown');
  await expectEdge(page.getByRole('listbox'));
  expect.soft(await styleOf(page.getByRole('option', { selected: true }), 'box-shadow')).toContain('inset');

  await open('sign-offs');
  await openExternalPage(page, sandbox);
  // Otherwise, the browser puts a plate behind the label, in the label's own color.
  expect(await styleOf(page.getByRole('button', { name: 'Approve' }), 'forced-color-adjust')).toBe('none');
  await page.evaluate(`document.querySelector('h1').innerHTML = '<del>Ritz</del> <ins>Hostel</ins>'`);
  expect(await page.locator('h1').ariaSnapshot()).toMatch(/\[removed: Ritz ?\] \[added: Hostel ?\]/);
});

it('tells a screen reader that a word was removed, and what each search found', async () => {
  const { page } = opened;
  await company.editPage(RETURN_POLICY.id, accountId('ada'), { text: 'Parking is not paid.' });
  await company.define('Parking', [step(['ben'])]);
  await company.start('Parking', { place: RETURN_POLICY });
  await company.editPage(RETURN_POLICY.id, accountId('ada'), { text: 'Parking is paid.' });
  await company.settle(2);
  await open('approval-byline');
  expect(await page.locator('#root').ariaSnapshot()).toMatch(/\[removed: not ?\]/);

  const announced = () => page.locator('body > [role=status]').textContent();
  const searches = {
    'my-approvals/approvals': 'Return',
    'my-approvals/all': 'Return',
    'space-approvals': 'Return',
    'administration/history': 'SHOP-3',
    'administration/people': 'Ben',
    'administration/templates': 'reminder',
  };
  async function search(text: string): Promise<void> {
    await page.getByRole('searchbox').fill(text);
    await page.keyboard.press('Enter');
  }
  for (const [screen, text] of Object.entries(searches)) {
    await open(screen);
    await search('zzzz');
    await expect.poll(announced, { message: screen }).toBe('No results');
    await search(text);
    await expect.poll(announced, { message: screen }).toMatch(/^\d+ result/);
  }
});
