import { expect, it } from 'vitest';
import { MORE_FIELDS, withMoreFields } from '../../sandbox/world/fields';
import { defaultWorld } from '../../sandbox/world/world';
import { atLeast, is, order } from '../support/field-story';
import { DEPARTMENT } from '../support/list-values';
import { openSandbox } from '../support/open-sandbox';
import { accepted, storyOf } from '../support/story';
import { addressOf, choose, pageForEach, press } from './page';

const opened = pageForEach({
  open: () => openSandbox({ clock: 'running', port: 0, world: withMoreFields(defaultWorld) }),
});

it('leads from an imported field of another space through Health to the right field', async () => {
  const { page, sandbox } = opened;
  const settings = addressOf('administration', sandbox, 'ada');
  const listed = async () => accepted(await storyOf(sandbox).admin('health/names'));
  const buffer = Buffer.from(JSON.stringify(order(atLeast(MORE_FIELDS.teamAmount))));
  await page.goto(`${settings}#/approvals/new`);
  await page.getByText('Import a file').click();
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'order.json', mimeType: 'application/json', buffer });
  await page.getByText('On this site, it is “Amount”').waitFor();
  await press(page, 'Open in the editor');
  await page.getByText('belongs to the space TRIP').waitFor();
  await press(page, 'Save');
  await expect.poll(listed).toHaveLength(1);

  await page.goto('about:blank');
  await page.goto(`${settings}#/health`);
  await page.getByText('A field doesn’t work in the definition “Order”').waitFor();
  await page.getByText('Open the definition').click();
  await page.getByRole('button', { name: /Amount \(TRIP\) is at least/ }).click();
  await page.getByRole('combobox', { name: 'Field' }).fill('Amount');
  await expect.poll(() => page.getByRole('listbox').getByRole('option').allTextContents()).toEqual(['Amount']);
  await choose(page, 'Field', 'Amount');
  await press(page, 'Save');

  await expect.poll(listed).toEqual([]);
});

async function editOrder(when: object) {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const { id } = accepted(await story.admin('definitions/save', { definition: order(when) }));
  return {
    open: () => page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals/${id}`),
    savedCondition: async () => accepted(await story.admin('definitions/get', { id })).form.steps[1]?.when,
  };
}

it('refuses to save a mistyped value', async () => {
  const { page } = opened;
  const { open, savedCondition } = await editOrder(is(DEPARTMENT, 'Engineering'));
  await open();
  await page.getByRole('button', { name: /Department is “Engineering”/ }).click();
  await page.getByRole('combobox', { name: 'Values' }).fill('Markting');
  await page.keyboard.press('Enter');

  await press(page, 'Save');
  await page
    .getByText(/“Markting”.*Marketing/)
    .first()
    .waitFor();
  expect(await savedCondition()).toMatchObject({ values: ['Engineering'] });
});

it.each([
  ['an option', is(DEPARTMENT, 'Engineering'), 'Wareh', 'Warehouse'],
  ['a status', { op: 'is', fact: 'status', values: ['Done'] }, 'In rev', 'In review'],
  ['a priority', { op: 'is', fact: 'priority', values: ['High'] }, 'Highe', 'Highest'],
  ['a group', is(MORE_FIELDS.groups, 'finance'), 'release', 'release-managers'],
])('offers Jira’s own values for %s', async (_, when, typed, offered) => {
  const { page } = opened;
  const { open, savedCondition } = await editOrder(when);
  await open();
  await page.getByRole('button', { name: new RegExp(`is “${when.values[0]}”`) }).click();

  await page.getByRole('combobox', { name: 'Values' }).fill(typed);
  await page.getByRole('option', { name: new RegExp(`^${offered}$`, 'i') }).click();
  await press(page, 'Save');

  const names = async () => JSON.stringify(await savedCondition()).toLowerCase();
  await expect.poll(names).toContain(`"${offered.toLowerCase()}"]`);
});

it('shows a renamed value by its new name, and saves it without a warning', async () => {
  const { page, sandbox } = opened;
  const { open, savedCondition } = await editOrder(is(DEPARTMENT, 'Engineering'));
  sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Research');
  await open();
  await page.getByRole('button', { name: /Department is “Research”/ }).click();
  await page.getByRole('combobox', { name: 'Values' }).fill('Marketing');
  await page.keyboard.press('Enter');

  await press(page, 'Save');

  await expect.poll(savedCondition).toMatchObject({ of: [{ values: ['Research', 'Marketing'] }] });
});
