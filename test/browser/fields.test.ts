import { expect, it } from 'vitest';
import { createSandbox } from '../../sandbox/sandbox';
import { MORE_FIELDS, withMoreFields } from '../../sandbox/world/fields';
import { defaultWorld } from '../../sandbox/world/world';
import { atLeast, order } from '../support/field-story';
import { accepted, storyOf } from '../support/story';
import { addressOf, choose, pageForEach, press } from './page';

const opened = pageForEach({
  open: () => createSandbox({ clock: 'running', port: 0, log: () => undefined, world: withMoreFields(defaultWorld) }),
});

it('leads from an imported field of another space through Health to the right field', async () => {
  const { page, sandbox } = opened;
  const settings = addressOf('administration', sandbox, 'ada');
  const listed = async () => accepted(await storyOf(sandbox).admin('health/names'));
  const buffer = Buffer.from(JSON.stringify(order(atLeast(MORE_FIELDS.teamAmount))));
  await page.goto(`${settings}#/approvals/new`);
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'order.json', mimeType: 'application/json', buffer });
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
