import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import type { DefinitionRow, DefinitionView } from '../../src/app/contract';
import { DEPARTMENT } from '../support/list-values';
import { openSandbox } from '../support/open-sandbox';
import { inJiraSpace, worldWithSpaceAdmins } from '../support/space-admins';
import { accepted, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, button, pick, pressOn } from './keys';
import { addressOf, focusOn, pageForEach, pressKeys } from './page';

const opened = pageForEach({ open: () => openSandbox({ port: 0, world: worldWithSpaceAdmins }) });

const picker = (values: string): Locator => opened.page.getByRole('combobox', { name: `Approvers for ${values}` });

it('lets a space admin build a table by keyboard, from a paste and with pickers', async () => {
  const { page, sandbox } = opened;
  sandbox.jira.addValue(DEPARTMENT.id, 'Tax');
  await page.goto(`${addressOf('space-routing', sandbox, 'ben', { project: 'SHOP' })}#/definitions/new`);
  await activate(page, 'Start from scratch');
  await focusOn(page.getByLabel('Name', { exact: true }));
  await page.keyboard.insertText('Orders');
  await activate(page, 'nobody yet');
  await pressOn(page.getByRole('combobox', { name: 'Ask' }), 'ArrowDown');
  await pressKeys(page, 'End', 'Enter');
  await pick(page, 'Field', 'Department');

  await activate(page, 'Paste from a spreadsheet');
  await page.keyboard.insertText('Department\tOwner\r\nengineering\tEllis, Dev\r\nMarketing\tJo Doe\r\n');
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.getByText('Select Add to the table, or Close.').waitFor();
  await activate(page, 'Add to the table');
  await page.getByText('Row 3 (Marketing): No active person, group, or role is named “Jo Doe”.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await activate(page, 'Close');

  await page.getByText('2 values have no row').waitFor();
  await activate(page, 'Add the missing values');
  await focusOn(picker('Warehouse'));
  await pick(page, 'Approvers for Warehouse', 'finance');
  await page.keyboard.press('Enter');
  await focusOn(picker('Tax'));
  await activate(page, 'Remove Tax');
  await focusOn(button(page, 'Remove Warehouse'));
  await page.keyboard.press('Tab');
  await pick(page, 'Approvers for Anything else', 'Administrators');

  await pick(page, 'Field', 'Work type');
  await pick(page, 'Field', 'Priority');
  await page.getByText('Removed 3 rows for Department.').waitFor();
  await activate(page, 'Undo');
  await page.keyboard.press('ControlOrMeta+Enter');
  await focusOn(picker('Marketing'));
  await page
    .getByRole('row', { name: /Marketing/ })
    .getByText('Add at least one person.')
    .waitFor();
  expect(await page.getByRole('table').getByRole('combobox').count()).toBe(1);
  await page.setViewportSize({ width: 400, height: 800 });
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);
  expect(await seriousFaults(page)).toEqual([]);
  await pick(page, 'Approvers for Marketing', 'Ada');
  await page.keyboard.press('ControlOrMeta+Enter');

  await page.getByText('The approver for its Department').waitFor();
  await activate(page, 'Edit Orders');
  await button(page, 'the approver for its Department').waitFor();
  await expect
    .poll(() => page.getByRole('row').allTextContents())
    .toEqual([
      'DepartmentApprovers',
      'EngineeringDev Ellis',
      'MarketingAda Brook',
      'Warehousefinance (group)',
      'Anything else (1 value)Administrators (role)',
    ]);
  expect(await page.getByText('Unsaved changes').count()).toBe(0);
  expect(await seriousFaults(page)).toEqual([]);
  const call = inJiraSpace(storyOf(sandbox));
  const id = accepted(await call<readonly DefinitionRow[]>('list')).find(({ space }) => space)?.id;
  expect(accepted(await call<DefinitionView>('get', { id })).form.steps[0]?.asks).toMatchObject({
    rows: [{ values: ['Engineering'], asks: { people: [accountId('dev')] } }, {}, { asks: { type: 'group' } }],
  });
});
