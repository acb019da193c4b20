import { expect, it } from 'vitest';
import { AMOUNT } from '../../sandbox/world/definitions';
import { atLeast } from '../support/field-story';
import { openSandbox } from '../support/open-sandbox';
import { accepted, step, storyOf } from '../support/story';
import { addressOf, pageForEach, press } from './page';

const STRANGER = '712020:zed-4f0b-4b51-9d2c-7c1e5a6b0000';
const FILE = {
  name: 'Order',
  steps: [
    step([], { name: 'Budget', asks: { type: 'user', people: [STRANGER] } }),
    step([], {
      name: 'Finance',
      asks: { type: 'group', groups: [{ id: 'group-1', name: 'accounting' }] },
      when: atLeast({ id: 'customfield_20001' }),
    }),
  ],
  terms: { details: [AMOUNT] },
  names: { [STRANGER]: 'Zed Young', customfield_20001: 'Total' },
};

const opened = pageForEach({ open: () => openSandbox({ clock: 'running', port: 0 }) });

it('says what a file names that this site lacks, and doesn’t save it unchanged', async () => {
  const { page, sandbox } = opened;
  const buffer = Buffer.from(JSON.stringify(FILE));
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals/new`);
  await page.getByText('Import a file').click();
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'order.json', mimeType: 'application/json', buffer });

  await page.getByText('Zed Young has no active account here.').waitFor();
  await page.getByText('This site needs a group named “accounting”.').waitFor();
  await page.getByText('This site needs a field named “Total”.').waitFor();
  await page.getByText('On this site, it is “Amount”.').waitFor();
  await press(page, 'Fix in the editor');
  await page.getByRole('status').getByText('This site needs a field named “Total”.').waitFor();
  await press(page, 'Save');

  await page
    .getByRole('alert')
    .getByText(/3 problems/)
    .waitFor();
  const names = accepted(await storyOf(sandbox).admin('definitions/list')).map(({ name }) => name);
  expect(names).not.toContain('Order');
});

it('confirms the channel of an imported definition with one click, in every place that uses it', async () => {
  const { page, sandbox } = opened;
  const delivery = { mode: 'channel', channel: { id: 'C0SHOPFLR', name: 'shop-floor' } };
  const file = { name: 'Floor plan', steps: [step(['ben'], { delivery })], terms: { delivery } };
  const buffer = Buffer.from(JSON.stringify(file));
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals/new`);
  await page.getByText('Import a file').click();
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer });
  await press(page, 'Save');
  await page.getByText('Fix 2 problems').waitFor();

  await press(page, 'Confirm #shop-floor');

  await page.getByText(/Fix \d problem/).waitFor({ state: 'detached' });
  await press(page, 'Save');
  const names = async () => accepted(await storyOf(sandbox).admin('definitions/list')).map(({ name }) => name);
  await expect.poll(names, { timeout: 20_000 }).toContain('Floor plan');
});
