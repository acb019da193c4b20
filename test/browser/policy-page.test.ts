import { expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { dialogOn, pageForEach, startApproval } from './page';

const opened = pageForEach({ testControls: true, path: '/#page-50001' });

it('submits a page again from its byline, after changes were requested in Slack', async () => {
  const { page } = opened;
  const byline = page.frameLocator('iframe[title="Approvals"]');
  const slackOf = (name: string) => page.getByRole('region', { name: `Slack of ${name}` });
  await page.getByRole('button', { name: 'Approvals' }).click();
  await startApproval(byline, 'Policy page');
  await page.getByRole('button', { name: /^Waiting for \d approver/ }).waitFor();

  await slackOf('Ben Castle')
    .getByRole('button', { name: /^Request changes/ })
    .click();
  const form = slackOf('Ben Castle').getByRole('dialog');
  await form.getByRole('textbox').fill('Sixty days, please');
  await form.getByRole('button', { name: 'Request changes' }).click();
  await form.waitFor({ state: 'detached' });
  await slackOf('Ben Castle').getByText('You requested changes to').waitFor();

  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Text').fill('Customers may return goods within sixty days.');
  await page.getByRole('button', { name: 'Publish' }).click();
  await page.getByRole('button', { name: 'Changes requested' }).click();
  await byline.getByText('Sixty days, please').waitFor();
  await byline.getByRole('button', { name: 'Submit again' }).click();
  await dialogOn(page).getByLabel('Note (optional)').fill('Changed to sixty days.');
  await dialogOn(page).getByRole('button', { name: 'Submit again' }).click();
  await slackOf('Ben Castle').getByText('Changed to sixty days.').first().waitFor();
  await byline.locator('ins', { hasText: 'sixty' }).waitFor();
});

it('lets people edit, label, restrict, delete and restore pages', async () => {
  const { page, sandbox } = opened;
  const { ada, ben } = PEOPLE;
  await page.goto(`${sandbox.url}/#page-50002`);
  await page.getByLabel('You are').selectOption(ben.accountId);

  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Text').fill('Passwords live in the password manager.');
  await page.getByLabel(/^Minor edit/).check();
  await page.getByRole('button', { name: 'Publish' }).click();
  await page.getByText('version 2 by Ben Castle').waitFor();
  await page.getByLabel('New label').fill('reviewed');
  await page.getByRole('button', { name: 'Add' }).click();
  await page.getByRole('button', { name: 'Remove label reviewed' }).waitFor();
  const edited = sandbox.confluence.page('50002');
  expect(edited).toMatchObject({ version: 2, labels: ['policy', 'security', 'reviewed'] });
  expect(edited?.history[0]).toMatchObject({ by: ben.accountId, minorEdit: true });

  await page.getByRole('button', { name: 'Move to trash' }).click();
  await page.getByText('You can’t open this page.').waitFor();
  await page.getByRole('button', { name: 'Restore' }).click();
  await page.getByRole('heading', { name: 'Information security policy' }).waitFor();
  sandbox.confluence.restrict('50002', { users: [ada.accountId] }, ada.accountId);
  await page.reload();
  await page.getByLabel('You are').selectOption(ben.accountId);
  await page.getByText('You can’t open this page.').waitFor();
});

it('shows an approver a restricted page only after they were added under Restrictions', async () => {
  const { page, sandbox } = opened;
  const ben = page.getByRole('region', { name: 'Slack of Ben Castle' });
  async function letBenView(mayView: boolean): Promise<void> {
    await page.getByRole('checkbox', { name: 'Ben Castle' }).setChecked(mayView);
    await Promise.all([
      page.waitForResponse(`${sandbox.url}/sandbox/confluence/restrict`),
      page.getByRole('button', { name: 'Apply' }).click(),
    ]);
  }
  await page.getByText('Restrictions').click();
  await letBenView(false);
  await page.getByRole('button', { name: 'Approvals' }).click();
  await startApproval(page.frameLocator('iframe[title="Approvals"]'), 'Policy page');
  await ben.getByText('a page you can’t open').waitFor();

  await letBenView(true);
  await ben.getByRole('button', { name: 'Check again' }).click();

  await ben.getByText('Approval requested: Return policy').waitFor();
});
