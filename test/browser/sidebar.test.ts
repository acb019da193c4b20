import type { FrameLocator, Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../sandbox/mail/api';
import { storyOf, TEAM } from '../support/story';
import { activate, pressOn, tabTo } from './keys';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach({ path: '/' });

async function openSettings(): Promise<{ sidebar: Locator; frame: FrameLocator }> {
  const { page } = opened;
  await page.getByRole('tab', { name: 'Baton’s settings' }).click();
  const frame = page.frameLocator('iframe[title="Baton’s settings"]');
  await frame.getByRole('heading', { name: 'Approval definitions', level: 1 }).waitFor();
  return { sidebar: page.getByRole('navigation', { name: 'Baton’s settings' }), frame };
}

it('opens a page for every entry that the manifest puts in the sidebar', async () => {
  const { sidebar, frame } = await openSettings();
  const titles = await sidebar.getByRole('button').allTextContents();
  expect(titles).toContain('Health');
  const headings: Record<string, string> = { 'Get started': 'Set up Baton', 'Routing rules': 'Set up routing' };

  for (const title of titles) {
    await sidebar.getByRole('button', { name: title }).click();
    await frame.getByRole('heading', { name: headings[title] ?? title, level: 1 }).waitFor();
  }
});

it('keeps unsaved changes and restores the sidebar selection when the admin chooses to keep editing', async () => {
  const { sidebar, frame } = await openSettings();
  await frame.getByRole('button', { name: 'Edit Release approval' }).click();
  await frame.getByRole('button', { name: 'Rename or describe' }).press('Enter');
  await frame.getByLabel('Name', { exact: true }).fill('Launch');

  await sidebar.getByRole('button', { name: 'Health' }).click();
  await frame.getByRole('button', { name: 'Keep editing' }).click();

  await sidebar.locator('[aria-current]', { hasText: 'Approval definitions' }).waitFor();
  expect(await frame.getByLabel('Name', { exact: true }).inputValue()).toBe('Launch');
});

it('reads the list of workspaces again only after 30 seconds', async () => {
  const { page } = opened;
  await page.clock.install();
  let reads = 0;
  page.on('request', (request) => {
    if (request.postData()?.includes('"slack/get"')) reads += 1;
  });
  const { sidebar, frame } = await openSettings();
  async function open(name: string): Promise<void> {
    await sidebar.getByRole('button', { name }).click();
    await frame.getByRole('heading', { name, level: 1 }).waitFor();
  }
  await open('Slack and email');
  await frame.getByRole('heading', { level: 2 }).first().waitFor();

  await open('History and audit');
  await frame.getByRole('button', { name: 'More actions for the history' }).waitFor();
  await open('Slack and email');
  await frame.getByRole('heading', { name: 'Workspaces' }).waitFor();
  expect(reads).toBe(1);

  await open('History and audit');
  await frame.getByRole('button', { name: 'More actions for the history' }).waitFor();
  await page.clock.fastForward(31_000);
  await open('Slack and email');
  await expect.poll(() => reads, { timeout: 20_000 }).toBe(2);
});

it('reads the list of workspaces again right after a change on another page', async () => {
  const { page, sandbox } = opened;
  await page.clock.setFixedTime(Date.now());
  const { sidebar, frame } = await openSettings();
  await sidebar.getByRole('button', { name: 'Slack and email' }).click();
  await frame.getByRole('heading', { name: 'Workspaces' }).waitFor();
  await storyOf(sandbox).admin('slack/rename', { teamId: TEAM, name: 'Head office' });

  await sidebar.getByRole('button', { name: 'Approval definitions' }).click();
  await frame.getByRole('button', { name: 'More actions for Purchase' }).click();
  await frame.getByRole('menuitem', { name: 'Archive' }).press('Enter');
  await frame.getByRole('dialog').getByRole('button', { name: 'Archive' }).click();
  await frame.getByRole('button', { name: 'Undo for Purchase' }).waitFor();
  await sidebar.getByRole('button', { name: 'Slack and email' }).click();

  await frame.getByRole('heading', { name: 'Head office' }).waitFor();
});

it('shows people without permission which admin can help', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('administration', sandbox, 'ben'));

  await page.getByRole('heading', { name: 'Only Jira admins can open this page', level: 1 }).waitFor();
  await page.getByText('Ada Brook can help.').waitFor();
});

it('says on each page that Slack is down, and links to Health', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  sandbox.faults.add(
    ['slack:chat.postMessage', 'slack:auth.test'].map((at) => ({ at, kind: 'server-error', times: 1_000 })),
  );
  await story.start('Release approval');
  await story.settle(10);
  const line = page.getByText('Slack can’t be reached, so requests arrive by email.');

  for (const [route, title] of [
    ['approvals', 'Approval definitions'],
    ['routing', 'Set up routing'],
    ['templates', 'Message templates'],
    ['people', 'People'],
  ]) {
    await page.goto(`${addressOf('administration', sandbox, 'ada')}#/${route}`);
    await page.getByRole('heading', { name: title, level: 1 }).waitFor();
    await line.waitFor();
  }
  // A page replaces the provisional heading, and the line with it, once its script has loaded.
  await page.getByRole('searchbox').or(page.getByRole('textbox')).waitFor();
  await press(page, 'See Health');

  await page.getByRole('heading', { name: 'Health', level: 1 }).waitFor();
  expect(await line.count()).toBe(0);
});

it('changes and tests the email service by keyboard', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  await pressOn(page.locator('summary', { hasText: 'Email service' }));
  await activate(page, 'Change service');
  await tabTo(page.getByLabel('API key'));
  await page.keyboard.type(`${SANDBOX_MAIL_KEY}\n`);
  await page.getByText('Email service saved').waitFor();
  await activate(page, 'Send test email');

  await page.getByText('Check your inbox.').waitFor();
  expect(sandbox.mail.all()).toHaveLength(1);
});
