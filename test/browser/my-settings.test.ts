import { expect, it } from 'vitest';
import { DAY_MS } from '../../src/base/shared/durations';
import { accepted, storyOf } from '../support/story';
import { activate, button, pick } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

const opened = pageForEach({ testControls: true });

it('saves an absence without a delegate by keyboard', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('my-approvals', sandbox, 'ben'));

  await activate(page, 'Set as away');
  await activate(page, 'Save');
  await page.getByRole('form', { name: 'Absence' }).waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: 'Away, no delegate' }).waitFor();
  await focusOn(page.locator('section', { hasText: 'Absence and delegates' }));

  expect(await storyOf(sandbox).own('delegations/list', 'ben')).toMatchObject({ value: [{ to: [] }] });
});

it('labels a removed absence Cancelled if it was only planned, and Ended if it had begun', async () => {
  const { page, sandbox } = opened;
  const now = sandbox.clock.now();
  for (const from of [now, now + 7 * DAY_MS]) {
    const absence = { from, until: from + 2 * DAY_MS, definitions: 'all', to: [] };
    accepted(await storyOf(sandbox).own('delegations/save', 'ben', absence));
  }
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);
  const absences = page.getByRole('listitem', { name: 'Away, no delegate' });

  await absences.filter({ hasText: 'Upcoming' }).getByRole('button', { name: 'Remove' }).click();
  await absences.getByText('Cancelled').waitFor();
  await absences.filter({ hasText: 'Active' }).getByRole('button', { name: 'Remove' }).click();
  await absences.getByText('Ended').waitFor();

  expect(await absences.getByText('Cancelled').count()).toBe(1);
});

it('turns the daily digest on and off by keyboard', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);

  for (const name of ['Set up digest', 'Mon', 'Sun', 'Turn on']) await activate(page, name);
  await page.getByText('Next:').waitFor();
  expect(await storyOf(sandbox).own('digest/get', 'ben')).toMatchObject({ value: { plan: { days: [2, 3, 4, 5, 7] } } });
  await activate(page, 'Turn off');

  await button(page, 'Set up digest').waitFor();
  await focusOn(page.locator('section', { hasText: 'Daily digest' }));
});

it('links a Slack account from the reply to /baton link, without typing the code', async () => {
  const { page, sandbox } = opened;
  await storyOf(sandbox).command('ada', 'link');
  await page.goto(sandbox.url ?? '');

  await page.getByRole('button', { name: 'Show everyone' }).click();
  await page.getByRole('link', { name: 'Link your Atlassian account' }).click();
  const app = page.frameLocator('iframe[src*="my-approvals"]');
  await app.getByRole('button', { name: 'Continue' }).click();
  await app.getByRole('button', { name: 'Link account' }).press('Enter');

  await app.getByRole('button', { name: 'Remove link' }).waitFor();
});

it('fills in the code of a second link that is opened on the same page', async () => {
  const { page, sandbox } = opened;
  const address = `${addressOf('my-approvals', sandbox, 'ada')}#/settings/link`;
  const field = page.getByRole('textbox', { name: 'Code' });
  await page.goto(`${address}/FIRST111`);
  await expect.poll(() => field.inputValue()).toBe('FIRST111');

  await page.goto(`${address}/SECOND22`);

  await expect.poll(() => field.inputValue()).toBe('SECOND22');
});

it('sets quiet hours, refuses an empty period and a time zone that is only typed, and turns them off', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/settings`);

  await activate(page, 'Set quiet hours');
  await page.getByLabel('Quiet until').fill('18:00');
  await activate(page, 'Save');
  await page.getByText('Choose an end time that differs').waitFor();
  await page.getByLabel('Quiet until').clear();
  await activate(page, 'Save');
  await page.getByText('This must be a time of day such as 08:00.').waitFor();
  await page.getByLabel('Quiet until').fill('07:30');
  await page.getByRole('combobox', { name: 'Time zone' }).fill('Berlin');
  await page.getByLabel('Quiet until').focus();
  await button(page, 'Save').click();
  await page.getByText('Choose “Berlin” from the list, or delete it.').waitFor();
  await pick(page, 'Time zone', 'Europe/Berlin');
  await activate(page, 'Save');
  await page.getByText(/from 6:00.PM to 7:30.AM.*Berlin/).waitFor();
  expect(JSON.stringify(await storyOf(sandbox).openHome('ben'))).toContain('Quiet hours: 18:00 to 07:30');

  await activate(page, 'Turn off');
  await button(page, 'Set quiet hours').waitFor();
});
