import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { accepted, PEOPLE, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, tabTo } from './keys';
import { addressOf, pageForEach } from './page';

const opened = pageForEach();
/** The page ignores a click right after another one in the same place. */
const READING_MS = 1_000;

async function openFresh({ allowsDirect = true } = {}): Promise<Page> {
  const { page, sandbox } = opened;
  await sandbox.reinstall();
  if (!allowsDirect) accepted(await storyOf(sandbox).admin('direct/save', { isOn: false }));
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/get-started`);
  return page;
}

async function popupOf(open: () => Promise<void>): Promise<Page> {
  const [popup] = await Promise.all([opened.page.waitForEvent('popup'), open()]);
  await popup.waitForLoadState();
  return popup;
}

async function pickBen(page: Page): Promise<void> {
  await activate(page, 'Use example Simple approval');
  await page.keyboard.type('Ben');
  await expect.poll(() => page.getByRole('option').allTextContents(), { timeout: 20_000 }).toEqual(['Ben Castle']);
  await page.keyboard.press('Enter');
  await activate(page, 'Create approval');
  await page.locator('h2:focus', { hasText: 'Try it' }).waitFor();
  await page.locator('input[value="SHOP-1"]').waitFor();
}

it('takes a visitor from a fresh installation to an approval in Slack in 5 clicks', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${sandbox.url}/`);
  await page.frameLocator('iframe').first().getByRole('button', { name: 'Request approval' }).waitFor();
  await page.getByRole('tab', { name: 'Set up Baton' }).click();
  await page.getByRole('button', { name: 'Start with a fresh installation' }).click();
  const baton = page.frameLocator('iframe[title="Baton’s settings"]');
  const button = (name: string): Locator => baton.getByRole('button', { name, exact: true });
  await baton.getByText('0 of 4 done').waitFor();
  const frame = page.frame({ url: /administration/ });
  await frame?.evaluate('clicks = 0; addEventListener("pointerdown", () => clicks++)');

  const app = await popupOf(() => button('Create Slack app').click());
  for (const value of await app.locator('dd code').all()) {
    await value.click();
    await app.keyboard.press('ControlOrMeta+C');
    await page.keyboard.press('ControlOrMeta+V');
  }
  await baton.getByText('✓ Works').last().waitFor();
  await button('Continue').click();
  const consent = await popupOf(() => button('Connect a workspace').click());
  await consent.getByRole('button', { name: 'Allow' }).click();
  await baton.getByText('You’re Ada Brook in Slack').waitFor();
  await button('Continue').click();
  await baton.locator('input[value="SHOP-1"]').waitFor();
  await button('Send test request').click({ delay: READING_MS });
  await baton.getByText('Select Approve in Slack.').waitFor();
  await page.getByRole('button', { name: /^Approve/ }).click();

  await baton.getByText('4 of 4 done').waitFor();
  await page.getByRole('tab', { name: /^✓.*Set up Baton/ }).waitFor();
  expect(await frame?.evaluate('clicks')).toBe(5);
  expect(await storyOf(sandbox).panel()).toMatchObject({ allowsDirect: true, definitions: [] });
});

it('explains each mistake and how to fix it, resumes after a reload, and works by keyboard alone', async () => {
  const page = await openFresh();
  const story = storyOf(opened.sandbox);
  const { clientId, clientSecret, signingSecret } = opened.sandbox.slack.app();
  async function enter(label: string, text: string): Promise<void> {
    await tabTo(page.getByLabel(label, { exact: true }));
    await page.keyboard.insertText(text);
    await page.keyboard.press('Tab');
  }

  await enter('Client ID', clientId);
  await enter('Client secret', signingSecret);
  await page.getByText('Slack doesn’t accept this secret.').waitFor();
  await enter('Client secret', clientSecret);
  await enter('Signing secret', 'the-verification-token');
  await activate(page, 'Continue');
  await page.locator('h2:focus', { hasText: 'Connect your workspace' }).waitFor();

  const connect = (): Promise<Page> => popupOf(() => activate(page, 'Connect a workspace'));
  await activate(await connect(), 'Cancel');
  await page.getByText('You cancelled in Slack').waitFor();
  await activate(await connect(), 'Allow');
  await page.getByText('2 of 4 done').waitFor();
  await activate(page, 'Continue');
  await page.getByText('3 of 4 done').waitFor();
  await page.reload();
  await page.locator('input[value="SHOP-1"]').waitFor();

  await activate(page, 'Send test request');
  await page.getByText('Select Approve in Slack.').waitFor();
  await story.press('ada', 'approve');
  await enter('New signing secret', signingSecret);
  await activate(page, 'Replace signing secret');
  await page.getByText('Select Approve in Slack.').waitFor();
  await story.press('ada', 'approve');

  await page.getByText('select Request approval, and choose who approves').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  expect(accepted(await story.admin('slack/get')).signingSecrets).toHaveLength(1);
});

it('sets up a definition if direct requests are off, and takes only two steps without Slack', async () => {
  const page = await openFresh({ allowsDirect: false });
  await activate(page, 'Use email only');
  await pickBen(page);
  await activate(page, 'Send test request');
  await page.getByText('Baton emailed you a test request.').waitFor();

  accepted(await storyOf(opened.sandbox).decide('ada', 'approve'));

  await page.getByText('2 of 2 done').waitFor();
  const started = await storyOf(opened.sandbox).start('Simple approval');
  expect(started.steps[0]?.approvers).toMatchObject([{ id: PEOPLE.ben.accountId }]);
});
