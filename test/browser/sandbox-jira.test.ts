import { expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { pageForEach } from './page';

const opened = pageForEach({ testControls: true, path: '/' });

it('lets a visitor report, take, flag, close, reopen and move a work item', async () => {
  const { page, sandbox } = opened;
  const jira = page.getByRole('region', { name: 'Jira and Confluence' });
  const press = (name: string) => jira.getByRole('button', { name, exact: true }).click();
  const summary = 'The cart is empty after signing in';

  await press('Report a work item');
  await jira.getByLabel('Summary').fill(summary);
  await jira.getByLabel('Priority').selectOption('Highest');
  await press('Create in SHOP');
  await jira.getByRole('heading', { name: summary }).waitFor();
  for (const name of ['Assign to me', 'Add flag', 'Close', 'Reopen', 'Move to Warehouse']) await press(name);
  await jira.getByRole('button', { name: 'Move to Lighthouse shop' }).waitFor();

  expect(sandbox.jira.workItems().filter((item) => item.summary === summary)).toMatchObject([
    {
      key: expect.stringMatching(/^WARE-/),
      type: 'Bug',
      priority: 'Highest',
      status: 'To do',
      flagged: true,
      assignee: PEOPLE.ada.accountId,
    },
  ]);
});
