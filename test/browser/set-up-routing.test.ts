import { expect, it } from 'vitest';
import { openSandbox } from '../support/open-sandbox';
import { worldWithTwoSpaceAdmins as world } from '../support/space-pool';
import { PEOPLE } from '../support/story';
import { seriousFaults } from './axe';
import { countOn, wordsOn } from './budget';
import { activate, button, pick, pressOn, typeInto } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

const opened = pageForEach({ open: () => openSandbox({ world, clock: 'running', port: 0 }) });

const PICKER = 'Who takes the work?';

it('lets a space admin set up routing from nothing by keyboard, within the page’s budget', async () => {
  const { page, sandbox } = opened;
  sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [PEOPLE.dev.accountId]);
  await sandbox.jira.create(
    { project: { key: 'SHOP' }, issuetype: { name: 'Bug' }, summary: 'Old' },
    PEOPLE.ada.accountId,
  );
  await sandbox.travel(60_000);
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/pools`);
  await button(page, 'Set up routing in SHOP').waitFor();
  expect(await button(page, 'Set up routing in WARE').count()).toBe(0);

  await page.goto(addressOf('space-routing', sandbox, 'ben', { project: 'SHOP' }));
  await activate(page, 'Publish');
  await focusOn(page.getByRole('combobox', { name: PICKER }));
  await page.keyboard.type('Dev E');
  await page.getByText('Nobody by that name can be assigned in SHOP').waitFor();
  await page.keyboard.press('Escape');
  for (const name of ['Ada', 'release-managers']) await pick(page, PICKER, name);
  await pressOn(page.getByRole('switch'), 'Space');
  await page.getByText('If Priority is “Highest”, ask the person on call.').waitFor();
  await page.getByText('An assignee set by hand has to accept too').waitFor();
  await page.getByRole('list', { name: 'First turns' }).getByText('Cleo Dale').waitFor();
  await page.getByText('3 of the last 3 work items').waitFor();
  await page.getByText('New pool: Lighthouse shop').waitFor();
  expect(await wordsOn(page)).toBeLessThanOrEqual(200);
  expect(await countOn(page, 'input, [role="switch"], span[role="button"]')).toBeLessThanOrEqual(15);

  await activate(page, '10 work items');
  const capacity = page.getByRole('textbox', { name: 'Capacity' });
  await typeInto(capacity, '0');
  await page.keyboard.press('Escape');
  await activate(page, 'Publish');
  await focusOn(capacity);
  expect(await seriousFaults(page)).toEqual([]);
  await typeInto(capacity, '5');
  await activate(page, 'Publish');

  await page.getByText('Version 1, published by Ben Castle').waitFor();
  await focusOn(page.getByRole('main'));
  await button(page, 'Preview routing…').waitFor();
  await page.getByText(/: Ada Brook, Ben Castle, and Cleo Dale\./).waitFor();
  await page.getByRole('link', { name: /^Edit the pool/ }).press('Enter');
  await page.waitForURL(/pools\/.*\/edit$/);
});
