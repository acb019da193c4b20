import { beforeEach, expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { pageForEach } from './page';

const opened = pageForEach({ testControls: true, path: '/' });

// The sandbox refuses a panel's requests if the panel is removed while it is loading.
beforeEach(() =>
  opened.page.frameLocator('iframe[title="Approvals"]').getByRole('button', { name: 'Request approval' }).waitFor(),
);

it('hides a restricted work item from other people until the restriction is removed', async () => {
  const { page, sandbox } = opened;
  await page.getByRole('tab', { name: 'People and access' }).click();
  const readers = page.getByRole('group', { name: 'Readers' });

  for (const name of ['Ben Castle', 'Baton']) await readers.getByLabel(name).uncheck();
  await page.getByRole('button', { name: 'Restrict to these' }).click();
  await expect.poll(() => sandbox.jira.workItem('SHOP-1')?.readers).not.toContain(PEOPLE.ben.accountId);
  await page.getByLabel('You are').selectOption({ label: 'Ben Castle' });

  await page.getByText('This work item isn’t there for Ben Castle.').waitFor();
  await page.getByRole('button', { name: 'Remove restriction' }).click();
  await page.getByRole('heading', { name: 'Release checkout 2.4 on Thursday' }).waitFor();
});

it('moves a work item, archives a channel, and deactivates a person', async () => {
  const { page, sandbox } = opened;
  await page.getByRole('tab', { name: 'People and access' }).click();

  await page
    .getByRole('tabpanel', { name: 'People and access' })
    .getByRole('button', { name: 'Move to Warehouse' })
    .click();
  await expect.poll(() => sandbox.jira.workItem('10001')?.key).toBe('WARE-1');
  await page.getByRole('button', { name: 'Archive #releases', exact: true }).click();
  await page.getByRole('button', { name: 'Unarchive #releases', exact: true }).waitFor();
  await page.getByRole('button', { name: 'Deactivate Dev Ellis' }).click();
  await page.getByRole('button', { name: 'Reactivate Dev Ellis' }).waitFor();
});

it('shows the panel on a work item only after the panel has been added to it', async () => {
  const { page } = opened;
  await page.getByRole('tab', { name: 'People and access' }).click();

  await page.getByLabel('Panel on every work item').click();
  await page.locator('iframe[title="Approvals"]').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Add approvals' }).click();

  await page.frameLocator('iframe[title="Approvals"]').getByRole('button').first().waitFor();
});
