import { expect, it } from 'vitest';
import { AMOUNT } from '../../sandbox/world/definitions';
import { CATEGORY, DEPARTMENT } from '../../sandbox/world/purchases';
import { companyWorld } from '../../sandbox/world/service-desk';
import { accountId } from '../../sandbox/world/world';
import { openSandbox } from '../support/open-sandbox';
import { accepted, storyOf } from '../support/story';
import { addressOf, choose, pageForEach, press } from './page';

const opened = pageForEach({
  testControls: true,
  open: () => openSandbox({ world: companyWorld, clock: 'running', port: 0 }),
});

it('asks once for each answer of “Purchase by department”, and saves it everywhere that it belongs', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals/new/purchase-by-department`);
  await page.getByText('Still to fill in').waitFor();

  await press(page, 'In which Jira spaces?');
  await choose(page, 'Jira spaces', 'SHOP');
  await press(page, 'Which field has the amount?');
  await choose(page, 'Field', 'Amount');
  await press(page, 'Which field has the department?');
  await choose(page, 'Field', 'Department');
  await press(page, 'Who owns each department’s budget?');
  await press(page, 'Paste from a spreadsheet');
  await page.getByLabel('Two columns').fill('Sales\tPriya Nair');
  await press(page, 'Add to the table');
  await page.getByText('Added 1 row').waitFor();
  await press(page, 'Who decides for any other department?');
  await choose(page, 'Approvers for Anything else', 'Dev Ellis');
  await press(page, 'Who is the CFO?');
  await choose(page, 'People', 'Cleo');
  await press(page, 'The CFO from 25,000?');
  await page.getByLabel('Number').fill('30000');

  expect(await page.getByText('Still to fill in').count()).toBe(0);
  expect(await page.getByRole('button', { name: /000\?$/ }).allTextContents()).toEqual([
    'The budget owner from 5,000?',
  ]);
  await press(page, 'Save');
  await page.getByRole('button', { name: 'Edit Purchase by department' }).waitFor();

  const { admin } = storyOf(sandbox);
  const listed = accepted(await admin('definitions/list')).find(({ name }) => name === 'Purchase by department');
  const cfo = { people: [accountId('cleo')] };
  const amount = (value: number) => ({ of: [{ fact: `field:${AMOUNT}`, value }] });
  expect(accepted(await admin('definitions/get', { id: listed?.id })).form).toMatchObject({
    steps: [
      { instead: cfo },
      { when: amount(5_000), asks: { rows: [{ values: ['Sales'] }] }, instead: cfo },
      { when: amount(30_000), asks: cfo },
    ],
    terms: { approveWhen: amount(500) },
  });
});

it('lets a visitor enter an order’s department, category, and amount, and change them', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${sandbox.url}/`);
  const jira = page.getByRole('region', { name: 'Jira and Confluence' });
  const form = jira.getByRole('form', { name: 'Report a work item' });
  const fields = () => sandbox.jira.workItems().find(({ summary }) => summary === 'Licenses')?.fields;

  await jira.getByRole('button', { name: 'Report a work item' }).click();
  await form.getByLabel('Summary').fill('Licenses');
  await form.getByLabel('Department').selectOption('Marketing');
  await form.getByLabel('Category').selectOption('Software');
  await form.getByLabel('Amount').fill('7000');
  await form.getByRole('button', { name: /^Create in/ }).click();
  await jira.getByRole('heading', { name: 'Licenses' }).waitFor();
  expect(fields()).toMatchObject({ [AMOUNT]: 7_000, [DEPARTMENT.id]: '10202', [CATEGORY.id]: { value: 'Software' } });

  await jira.getByLabel('Department').selectOption('None');
  await jira.getByLabel('Amount').fill('');
  await jira.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => [fields()?.[AMOUNT], fields()?.[DEPARTMENT.id]]).toEqual([undefined, undefined]);
});
