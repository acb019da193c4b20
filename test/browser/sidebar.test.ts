import type { FrameLocator, Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { addressOf, pageForEach } from './page';

const opened = pageForEach();

async function openSettings(): Promise<{ sidebar: Locator; frame: FrameLocator }> {
  const { page } = opened;
  await page.getByRole('tab', { name: 'Baton’s settings' }).click();
  const frame = page.frameLocator('iframe[title="Baton’s settings"]');
  await frame.getByRole('heading', { name: 'Approvals', level: 1 }).waitFor();
  return { sidebar: page.getByRole('navigation', { name: 'Baton’s settings' }), frame };
}

it('opens a page for every entry that the manifest puts in the sidebar', async () => {
  const { sidebar, frame } = await openSettings();
  const titles = await sidebar.getByRole('button').allTextContents();
  expect(titles).toContain('Health');

  for (const title of titles) {
    await sidebar.getByRole('button', { name: title }).click();
    await frame.getByRole('heading', { name: title === 'Get started' ? 'Set up Baton' : title, level: 1 }).waitFor();
  }
});

it('keeps unsaved changes, and moves the sidebar back, when the admin decides to stay', async () => {
  const { sidebar, frame } = await openSettings();
  await frame.getByRole('button', { name: 'Edit Release approval' }).click();
  await frame.getByLabel('Name', { exact: true }).fill('Launch');

  await sidebar.getByRole('button', { name: 'Health' }).click();
  await frame.getByRole('button', { name: 'Keep editing' }).click();

  await sidebar.locator('[aria-current]', { hasText: 'Approvals' }).waitFor();
  expect(await frame.getByLabel('Name', { exact: true }).inputValue()).toBe('Launch');
});

it('tells people without permission who can help', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('administration', sandbox, 'ben'));

  await page.getByText('Only Jira admins can open this page').waitFor();
});
