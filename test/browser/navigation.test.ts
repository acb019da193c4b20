import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted, RETURN_POLICY } from '../support/story';
import { pickInMenu, pressOn, typeInto } from './keys';
import { addressOf, focusOn, openInConfluence, pageForEach } from './page';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openCheckout({ port: 0 });
    return company.sandbox;
  },
});

const heading = (name: string, level = 1) => opened.page.getByRole('heading', { name, level, exact: true }).waitFor();
const tab = (name: string) => opened.page.getByRole('tab', { name });
const route = (): string => new URL(opened.page.url()).hash.slice('#/'.length);

it('finds a page by its title, and keeps the search across History tabs', async () => {
  const { page, sandbox } = opened;
  await company.start('Policy page', { place: RETURN_POLICY });
  await company.start('Release approval');
  const search = page.getByRole('searchbox');
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history/timeline/q=SHOP-1`);
  await page.getByRole('heading', { name: /^SHOP-1 /, level: 2 }).waitFor();

  await typeInto(search, 'return pol');
  await page.keyboard.press('Enter');
  await heading('Return policy', 2);
  await focusOn(search);
  await pressOn(tab('Timeline'), 'ArrowRight');
  await page.getByRole('row', { name: 'Return policy' }).first().waitFor();
  await expect.poll(() => page.getByRole('row', { name: 'SHOP-1' }).count()).toBe(0);
  await page.keyboard.press('ArrowRight');
  await page.locator('form').getByText('Return policy').first().waitFor();

  await typeInto(search, 'no such title');
  await page.keyboard.press('Enter');
  await page.getByText('Nothing that you can open matches “no such title”').waitFor();
  await page.goBack();
  await expect.poll(() => search.inputValue()).toBe('return pol');
});

it('keeps a filter when a second one follows before the product reports the address', async () => {
  const { page } = opened;
  await company.start('Policy page', { place: RETURN_POLICY });
  await page.addInitScript(
    `addEventListener('hashchange', (event) => window.isSlow && event.stopImmediatePropagation())`,
  );
  await openInConfluence(opened, 'space-approvals', 'ada');
  const search = page.getByRole('searchbox');
  await search.waitFor();

  await page.evaluate('window.isSlow = true');
  await page.getByRole('radio', { name: '1 Open' }).click();
  await search.fill('return');
  await expect.poll(route).toBe('pages/show=open&search=return');

  await page.evaluate(`window.isSlow = false; dispatchEvent(new Event('hashchange'))`);
  await page.goBack();
  await expect.poll(() => search.inputValue()).toBe('');
  await page.goForward();
  await expect.poll(() => search.inputValue()).toBe('return');
});

it('links from a rule to its pool, and lists a switch under Health only while it is off', async () => {
  const { page, sandbox } = opened;
  accepted(await company.editPool({ people: [{ id: accountId('sam') }, { id: accountId('tom') }] }));
  await page.goto(addressOf('space-routing', sandbox, 'priya', { project: 'SHOP' }));
  await pickInMenu(page, 'rule 1', 'Open the pool Checkout');
  await heading('Checkout');
  await pressOn(tab('Members'), 'End');
  await page.getByRole('heading', { name: /on call/, level: 2 }).waitFor();
  await expect.poll(route).toBe(`pools/${company.pool}/on-call`);

  const open = page.getByRole('link', { name: 'Open Switches' });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByRole('list', { name: 'Services' }).waitFor();
  expect(await open.count()).toBe(0);
  accepted(await company.admin('pools/switch', { id: company.pool, position: 'off' }));
  await page.reload();
  await page.getByText('Routing is off for the pool Checkout.').waitFor();
  await pressOn(open);
  await heading('Site settings');
  await expect.poll(() => tab('Switches').getAttribute('aria-selected')).toBe('true');
});
