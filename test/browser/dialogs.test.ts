import type { FrameLocator, Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { step, storyOf } from '../support/story';
import { addWebhook } from '../support/webhooks';
import { activate, button, pickInMenu } from './keys';
import { addressOf, dialogOn, focusOn, holdCall, pageForEach, pressKeys } from './page';

const opened = pageForEach();

const openSettings = (route: string) =>
  opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/${route}`);

/** Submits twice at once, tries every way to dismiss or resubmit the dialog, and then lets the request through. */
async function submitAndInterfere(dialog: Locator | FrameLocator, call: string): Promise<void> {
  const { page } = opened;
  const form = dialog.locator('form');
  const request = await holdCall(page, call);
  await form.evaluate((element: { requestSubmit(): void }) => {
    element.requestSubmit();
    element.requestSubmit();
  });
  await expect.poll(request.count, { timeout: 20_000 }).toBeGreaterThan(0);

  await pressKeys(page, 'Control+Enter', 'Escape');
  for (const control of await dialog.getByRole('button').all()) await control.click({ force: true });
  await page.mouse.click(5, 5);
  // After a click on the backdrop, the dialog restores its focus on a timer.
  await page.waitForTimeout(200);
  await pressKeys(page, 'Escape');

  expect(await form.count()).toBe(1);
  request.release();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(request.count()).toBe(1);
}

it('keeps "Create token" open while submitting, and then shows the secret', async () => {
  const { page } = opened;
  await openSettings('automation');
  await activate(page, 'Create token');
  await page.getByLabel('Name').fill('Deploy pipeline');

  await submitAndInterfere(page.getByRole('dialog'), 'api/add-token');

  expect(await page.getByLabel('Token', { exact: true }).inputValue()).not.toBe('');
});

it('asks before Escape discards typed text in a dialog of the settings', async () => {
  const { page } = opened;
  const name = page.getByLabel('Name');
  await openSettings('automation');
  await activate(page, 'Create token');
  await name.fill('Deploy pipeline');

  await pressKeys(page, 'Escape');
  await focusOn(button(page, 'Keep editing'));
  await pressKeys(page, 'Escape');
  await focusOn(name);
  expect(await name.inputValue()).toBe('Deploy pipeline');
  await pressKeys(page, 'Escape');
  await activate(page, 'Discard');

  await name.waitFor({ state: 'detached' });
  await focusOn(button(page, 'Create token'));
});

it('keeps "Replace secret" open while submitting, and then shows the secret', async () => {
  const { page, sandbox } = opened;
  await addWebhook(storyOf(sandbox), { events: ['approval.started'] });
  await openSettings('automation/webhooks');
  await pickInMenu(page, 'Deploys', 'Replace secret');

  await submitAndInterfere(page.getByRole('dialog'), 'webhooks/replace-secret');

  await page.locator('input[value^="whsec_"]').waitFor();
});

it('keeps "Edit retention" open while submitting', async () => {
  const { page } = opened;
  await openSettings('changes');
  await activate(page, 'Edit retention');
  await page.getByLabel('Days to keep notifications').fill('90');

  await submitAndInterfere(page.getByRole('dialog'), 'retention/save');

  await page.getByText('90 days after its approval').waitFor();
});

it('keeps "Reject" open in the product’s modal while submitting', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));
  await button(page, 'Reject').click();
  await dialogOn(page).getByRole('textbox').fill('No rollback plan');

  await submitAndInterfere(dialogOn(page), 'approvals/decide');

  await page.getByRole('blockquote').getByText('No rollback plan').waitFor();
});

it('lets an approver ask in the panel, and the requester answer there', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));
  await button(page, 'More actions for Launch').click();
  await page.getByRole('menuitem', { name: 'Ask a question' }).click();
  const dialog = dialogOn(page);
  await dialog.getByRole('button', { name: 'Send question' }).click();
  await dialog.getByText('Enter a question.').waitFor();
  await dialog.getByRole('textbox').fill('Is <b>mobile</b> included?');
  await dialog.getByText('Everyone who can open').waitFor();
  await pressKeys(page, 'Escape');
  await focusOn(button(dialog, 'Keep editing'));
  await pressKeys(page, 'Enter');
  await focusOn(dialog.getByRole('textbox'));
  await dialog.getByRole('button', { name: 'Send question' }).click();
  await page.getByRole('blockquote').getByText('Is <b>mobile</b> included?').waitFor();

  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByLabel('Your answer appears here for everyone').fill('Not yet.');
  await button(page, 'Send answer').click();

  await page.getByRole('blockquote').getByText('Not yet.').waitFor();

  await story.cancel('ada');
  await page.getByRole('blockquote').getByText('Not yet.').waitFor({ state: 'detached' });
});
