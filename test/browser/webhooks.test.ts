import { expect, it } from 'vitest';
import { SHOP_1, SHOP_2, step, storyOf } from '../support/story';
import { addWebhook, DEPLOYS, eventsAt } from '../support/webhooks';
import { activate, button, confirm, pickInMenu, pressOn, typeInto } from './keys';
import { addressOf, focusOn, pageForEach, press } from './page';

const opened = pageForEach({ allowed: /status of 400/ });
const open = () => opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/automation/webhooks`);

it('adds a webhook only with consent, shows its secret once, tests it, and removes its allowed host on deletion', async () => {
  const { page, sandbox } = opened;
  await open();
  await activate(page, 'Add webhook');
  await typeInto(page.getByLabel('Name'), 'Deploys');
  await typeInto(page.getByLabel('URL'), 'deploys.example');
  await activate(page.getByRole('dialog'), 'Add webhook');
  await page.getByText('starts with https://').waitFor();
  await typeInto(page.getByLabel('URL'), DEPLOYS.url);
  await pressOn(page.getByRole('checkbox', { name: 'Approvals' }), 'Space');
  await activate(page.getByRole('dialog'), 'Add webhook');
  await pressOn(page.getByRole('button', { name: 'Reject' }));
  await page.getByText('Baton may not send to deploys.example yet').waitFor();
  expect(sandbox.egress.all()).toEqual([]);

  await activate(page.getByRole('dialog'), 'Add webhook');
  await activate(page, 'Allow');
  await page.locator('input[value^="whsec_"]:focus').waitFor();
  await activate(page, 'I’ve copied it');
  await page.keyboard.press('Enter');
  await page.getByText('Working').waitFor();
  expect(eventsAt(sandbox)).toMatchObject([{ type: 'webhook.tested' }]);
  expect(await page.content()).not.toContain('whsec_');

  await pickInMenu(page, 'Deploys', 'Delete');
  await activate(page, 'Delete');
  await page.getByText('No webhooks yet').waitFor();
  await focusOn(button(page, 'Add webhook'));
  expect(sandbox.egress.all()).toEqual([]);
});

it('says why Atlassian failed to allow a host', async () => {
  const { page, sandbox } = opened;
  await addWebhook(storyOf(sandbox), { events: ['approval.started'] });
  sandbox.egress.revoke(DEPLOYS.id);
  await open();

  for (const [status, reason] of [
    [422, 'invalid or already listed'],
    [503, 'Try again in a few minutes'],
  ] as const) {
    sandbox.faults.add([{ at: 'egress:set', kind: 'server-error', status }]);
    await press(page, 'Allow and test');
    await press(page, 'Allow');
    await page.getByText(reason).waitFor();
  }
});

it('edits, pauses and resumes a webhook, and replaces its secret, by keyboard', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const oldSecret = await addWebhook(story, { events: ['approval.started'] });
  const menu = button(page, 'More actions for Releases');
  await open();
  await pickInMenu(page, 'Deploys', 'Edit');
  await typeInto(page.getByLabel('Name'), 'Releases');
  await page.keyboard.press('Enter');
  await focusOn(menu);

  await pickInMenu(page, 'Releases', 'Pause');
  await page.getByText('Paused').waitFor();
  await focusOn(menu);
  await story.start('Release approval');
  await story.settle(1);
  expect(eventsAt(sandbox)).toEqual([]);

  await pickInMenu(page, 'Releases', 'Replace secret');
  await confirm(page, 'Replace secret');
  await expect.poll(() => page.locator('input[value^="whsec_"]:focus').inputValue()).not.toBe(oldSecret);
  await pickInMenu(page, 'Releases', 'Resume');
  await page.getByText('Paused').waitFor({ state: 'detached' });
  await focusOn(menu);
  await story.settle(1);
  expect(eventsAt(sandbox)).toMatchObject([{ type: 'approval.started' }]);
});

it('shows that a host is no longer allowed, and links to the failed event', async () => {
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
  await pickInMenu(page, 'Deploys', 'Show in History');
  await page.getByRole('row', { name: /Deploys.*FAILED/ }).waitFor();
});

it('doesn’t call a webhook working while an event that it refused is still missing', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await addWebhook(story, { events: ['approval.started'] });
  for (const [status, place] of [
    [422, SHOP_1],
    [200, SHOP_2],
  ] as const) {
    sandbox.receiver.answer(status);
    await story.start('Release approval', { place });
    await story.settle(1);
  }

  await open();

  await page.getByText('Missed events').waitFor();
  await page.getByText('This webhook didn’t get 1 event. The receiver answered with status 422.').waitFor();
  await press(page, 'Show failed events');
  await page.getByRole('row', { name: /Deploys.*FAILED/ }).waitFor();
});
