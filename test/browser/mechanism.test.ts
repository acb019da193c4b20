import { expect, it } from 'vitest';
import { accepted, storyOf } from '../support/story';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach();

it('undoes the switch to Slack, and lets a person choose among the delivery methods that the admin allows', async () => {
  const { page, sandbox } = opened;
  const { admin, own } = storyOf(sandbox);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  await press(page, 'Go back to email');
  await page.getByText('The default is email').waitFor();
  await press(page, 'Change the notification mechanism');
  const form = page.getByRole('dialog');
  await form.getByRole('checkbox', { name: 'Slack', exact: true }).uncheck();
  await form.getByRole('button', { name: 'Save' }).press('Enter');
  await form.waitFor({ state: 'hidden' });
  expect(accepted(await admin('mechanism/get'))).toMatchObject({ usual: 'email', allowed: ['email', 'both'] });

  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);
  await page.getByRole('radio', { name: 'Email (default)' }).press('ArrowDown');

  await expect
    .poll(() => own('own-mechanism/get', 'ben'), { timeout: 20_000 })
    .toMatchObject({ value: { inUse: 'both' } });
  expect(await page.getByRole('radio', { name: 'Slack', exact: true }).count()).toBe(0);
});
