import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import { openCheckout } from '../support/checkout';
import { addressOf, pageForEach } from './page';

let poolId: string;
const opened = pageForEach({
  async open() {
    const { sandbox, pool } = await openCheckout({ port: 0 });
    poolId = pool;
    return sandbox;
  },
});

/** Follows the link of an on-call message. */
async function openAs(name: string): Promise<void> {
  await opened.page.goto(
    `${addressOf('my-approvals', opened.sandbox, 'ada', { accountId: accountId(name) })}#/pools/${poolId}/on-call`,
  );
}

const press = (name: string): Promise<void> => opened.page.getByRole('button', { name, exact: true }).first().click();

it('lets the lead reorder the rotation, and two members swap a shift', async () => {
  const { page } = opened;
  await openAs('ada');
  await page.getByRole('heading', { name: 'Sam Reyes is on call' }).waitFor();
  await press('Edit rotation');
  await press('Move Priya Nair up');
  await press('Save');
  await page.getByRole('heading', { name: 'Priya Nair is on call' }).waitFor();

  await openAs('priya');
  await press('Swap shifts');
  await page.getByLabel('Who should cover for you?').fill('Tom');
  await page.getByRole('option', { name: 'Tom' }).click();
  await press('Send request');
  await page.getByRole('button', { name: 'Cancel request' }).waitFor();

  await openAs('tom');
  await press('Accept');
  await page.getByRole('heading', { name: 'You’re on call' }).waitFor();

  expect(await page.locator('[aria-current="time"]').textContent()).toContain('For Priya Nair');
  expect(await page.getByRole('button', { name: 'Edit rotation' }).count()).toBe(0);
});
