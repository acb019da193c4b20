import { expect, it } from 'vitest';
import { step, storyOf } from '../support/story';
import { addWebhook, DEPLOYS, eventsAt } from '../support/webhooks';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach({ path: '/mail' });
const open = () => opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/automation/webhooks`);

async function chooseInMenu(name: string): Promise<void> {
  await press(opened.page, 'More actions for Deploys');
  await opened.page.getByRole('menuitem', { name }).press('Enter');
}

it('adds a webhook only with consent, shows its secret once, tests it, and deletes it with its host', async () => {
  const { page, sandbox } = opened;
  await open();
  await press(page, 'Add webhook');
  await page.getByLabel('Name').fill('Deploys');
  await page.getByLabel('URL').fill('deploys.example');
  await press(page, 'Add webhook');
  await page.getByText('starts with https://').waitFor();
  await page.getByLabel('URL').fill(DEPLOYS.url);
  await page.getByRole('checkbox', { name: 'Approvals' }).check();
  await press(page, 'Add webhook');
  await page.getByRole('button', { name: 'Reject' }).press('Enter');
  await page.getByText('Baton may not send to deploys.example yet').waitFor();
  expect(sandbox.egress.all()).toEqual([]);

  await press(page, 'Add webhook');
  await page.getByRole('button', { name: 'Allow', exact: true }).click();
  await page.locator('input[value^="whsec_"]:focus').waitFor();
  await press(page, 'I’ve copied it');
  await page.keyboard.press('Enter');
  await page.getByText('Working').waitFor();
  expect(eventsAt(sandbox)).toMatchObject([{ type: 'webhook.tested' }]);
  expect(await page.content()).not.toContain('whsec_');

  await chooseInMenu('Delete');
  await press(page, 'Delete');
  await page.getByText('No webhooks yet').waitFor();
  expect(sandbox.egress.all()).toEqual([]);
});

it('shows that a host is no longer allowed, and leads to the failed event', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await addWebhook(story, { events: ['approval.started'] });
  sandbox.egress.revoke(DEPLOYS.id);
  await story.define('Go', [step(['ben'])]);
  await story.start('Go');
  await story.settle(1);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByText('Open webhooks').first().click();
  await press(page, 'Allow and test');
  await press(page, 'Allow');
  await page.getByText('Deploys received the test event').waitFor();
  await chooseInMenu('Show in History');
  await page.getByRole('row', { name: /Deploys.*Failed/ }).waitFor();
});
