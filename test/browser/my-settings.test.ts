import { expect, it } from 'vitest';
import { storyOf } from '../support/story';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach({ path: '/mail' });

it('saves an absence without a delegate', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('my-approvals', sandbox, 'ben'));

  await page.getByRole('button', { name: 'Set as away' }).click();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('form', { name: 'Absence' }).waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: 'Away, no delegate' }).waitFor();

  expect(await storyOf(sandbox).own('delegations/list', 'ben')).toMatchObject({ value: [{ to: [] }] });
});

it('turns the daily digest on and off', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);

  for (const name of ['Set up digest', 'Mon', 'Sun', 'Turn on']) await press(page, name);
  await page.getByText('Next:').waitFor();
  expect(await storyOf(sandbox).own('digest/get', 'ben')).toMatchObject({ value: { plan: { days: [2, 3, 4, 5, 7] } } });
  await press(page, 'Turn off');

  await page.getByRole('button', { name: 'Set up digest' }).waitFor();
});

it('links a Slack account from the answer to /baton link, without typing the code', async () => {
  const { page, sandbox } = opened;
  await storyOf(sandbox).command('ada', 'link');
  await page.goto(sandbox.url ?? '');

  await page.getByRole('link', { name: 'Link your Atlassian account' }).click();
  const app = page.frameLocator('iframe[src*="my-approvals"]');
  await app.getByRole('button', { name: 'Continue' }).click();
  await app.getByRole('button', { name: 'Link account' }).press('Enter');

  await app.getByRole('button', { name: 'Remove the link' }).waitFor();
});
