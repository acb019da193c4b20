import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { accepted, PEOPLE, RELEASES, storyOf, TEAM } from '../support/story';
import { activate, pickInMenu, pressOn } from './keys';
import { addressOf, focusOn, holdCall, pageForEach } from './page';
import { shownByPoll } from './polls';

const RETAIL = { team: 'T0RETAIL1', user: 'U0ADA0002' };

const opened = pageForEach();

const tab = (name: string) => opened.page.getByRole('tab', { name, exact: true });

async function openTab(name: string): Promise<Page> {
  const { page, sandbox } = opened;
  await page.goto(addressOf('settings', sandbox, 'ada'));
  await tab(name).click();
  return page;
}

/** Clicks a link or button that opens a new browser tab. */
async function follow(link: Locator): Promise<Page> {
  const [popup] = await Promise.all([opened.page.waitForEvent('popup'), link.click()]);
  await popup.waitForLoadState();
  return popup;
}

async function chooseChannel(within: Locator, field: string, name: string): Promise<void> {
  await within.getByRole('combobox', { name: field }).fill(name);
  await opened.page.getByRole('option', { name: `#${name}`, exact: true }).click();
  await opened.page.getByRole('button', { name: 'Use this channel' }).click();
}

it('creates the Slack app and connects a second workspace, even if the page is reloaded meanwhile', async () => {
  await opened.page.clock.install();
  const page = await openTab('Slack and email');
  const { clientId, clientSecret, signingSecret } = opened.sandbox.slack.app();
  const create = page.getByRole('button', { name: 'Create Slack app' });
  await page.getByText('Slack app', { exact: true }).click();
  await page.getByText('Credentials', { exact: true }).click();
  const app = await follow(create);
  const shown = await app.locator('main').textContent();
  expect([clientId, clientSecret, signingSecret].filter((each) => !shown?.includes(each))).toEqual([]);
  await page.getByLabel('Client ID').fill(clientId);
  await page.getByLabel('Client secret').fill(clientSecret);
  const credentials = page.getByRole('form', { name: 'Credentials of the Slack app' });
  await credentials.getByLabel('Signing secret').fill(signingSecret);
  await credentials.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Change credentials' }).waitFor();

  const consent = await follow(page.getByRole('button', { name: 'Connect a workspace' }));
  await openTab('Slack and email');
  const apps = await follow(page.getByRole('button', { name: 'Open your Slack apps' }));
  await apps.getByRole('link', { name: 'Manage Distribution' }).click();
  await apps.getByRole('button', { name: 'Activate Public Distribution' }).click();
  await apps.getByText('Public distribution is active').waitFor();
  await consent.getByLabel('Who are you').selectOption(`${RETAIL.team}/${RETAIL.user}`);
  await consent.getByRole('button', { name: 'Allow' }).click();
  await consent.getByText('Almost done').waitFor();

  const retail = page.getByRole('article', { name: 'Lighthouse Retail' });
  await shownByPoll(retail);
  await retail.getByRole('button', { name: 'Send a test message' }).click();
  await retail.getByText('Baton found you in Slack.').waitFor();
});

it('counts the open requests before a workspace is removed', async () => {
  await storyOf(opened.sandbox).start('Release approval');
  const page = await openTab('Slack and email');

  await pickInMenu(page, 'Lighthouse', 'Remove');

  await page.getByText(/\d (request, offer, or notice is|requests, offers, and notices are) open there/).waitFor();
});

it('asks for the bot token in a revoked workspace’s card if no credentials are stored', async () => {
  const { sandbox } = opened;
  sandbox.slack.revoke(TEAM);
  await storyOf(sandbox).settle(1);
  const workspace = (await openTab('Slack and email')).getByRole('article', { name: 'Lighthouse' });

  await workspace.getByRole('button', { name: 'Authorize again' }).click();
  await workspace.getByLabel('Bot token').and(workspace.locator('input')).fill('xoxb-wrong');
  await workspace.getByLabel('Signing secret').fill(sandbox.slack.app().signingSecret);
  await workspace.getByRole('button', { name: 'Save token' }).click();

  await workspace.getByText('Slack does not accept this token').waitFor();
});

it('connects a workspace authorized by a colleague only after the admin confirms it', async () => {
  await opened.page.clock.install();
  const { sandbox } = opened;
  const { admin } = storyOf(sandbox);
  await admin('slack/save-app', sandbox.slack.app());
  await admin('slack/delete', { teamId: TEAM });
  const page = await openTab('Slack and email');
  async function allowAsBen(): Promise<void> {
    const [consent] = await Promise.all([page.waitForEvent('popup'), activate(page, 'Connect a workspace')]);
    await consent.getByLabel('Who are you').selectOption(`${TEAM}/${PEOPLE.ben.slack}`);
    await consent.getByRole('button', { name: 'Allow' }).click();
    await shownByPoll(page.getByText('Ben Castle allowed Baton'));
  }

  await allowAsBen();
  await activate(page, 'Don’t connect');
  await allowAsBen();
  expect(await admin('slack/get')).toMatchObject({ value: { connections: [] } });
  await activate(page, 'Connect');

  await page.getByRole('article', { name: 'Lighthouse', exact: true }).waitFor();
});

it('shows no control until the notice above them is known, so that none moves under the pointer', async () => {
  const { page, sandbox } = opened;
  const mechanism = await holdCall(page, 'mechanism/get');
  const answered = page.waitForResponse((response) => response.request().postData()?.includes('"slack/get"') === true);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  await answered;
  await page.waitForTimeout(500);
  expect(await page.getByLabel('Action buttons').count()).toBe(0);

  mechanism.release();
  await page.getByLabel('Action buttons').waitFor();
  expect(await page.getByRole('button', { name: 'Go back to email' }).count()).toBe(1);
});

it('requires a default channel before channel delivery can be saved, and tests Slack in both directions', async () => {
  await opened.page.clock.install();
  const page = await openTab('Slack and email');
  const { sandbox } = opened;
  const lighthouse = page.getByRole('article', { name: 'Lighthouse', exact: true });
  const form = page.getByRole('tabpanel', { name: 'General' });

  await form.getByLabel('Action buttons').uncheck();
  await form.getByRole('radio', { name: 'Both' }).click();
  await form.getByRole('radio', { name: 'Both', checked: true }).waitFor();
  const needsChannel = form.getByText('Choose a default channel');
  await needsChannel.waitFor();
  await chooseChannel(form, 'Default channel', 'releases');
  await page.getByText('Delivery mode saved').waitFor();
  await expect.poll(() => needsChannel.count()).toBe(0);
  await form.getByRole('button', { name: 'Save' }).click();
  await page.getByText('Message settings saved').waitFor();

  await lighthouse.getByRole('button', { name: 'Send a test message' }).click();
  const lines = lighthouse.getByRole('list', { name: 'Result of the test' }).getByRole('listitem');
  await lines.filter({ hasText: 'Select the button in the message' }).waitFor();
  const { channel, ts } = sandbox.slack.messages(TEAM).at(-1) ?? { channel: '', ts: '' };
  await sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ada.slack, actionId: 'finish-check' });
  await shownByPoll(lines.filter({ hasText: 'Slack’s answer arrived.' }));
  expect((await lines.allTextContents()).filter((line) => !line.startsWith('Works'))).toEqual([]);

  await openTab('Slack and email');
  await form.waitFor();
  expect(await form.getByLabel('Action buttons').isChecked()).toBe(false);
  expect(await form.getByRole('radio', { name: 'Both' }).isChecked()).toBe(true);
  await form.getByText('Direct requests always go by direct message.').waitFor();
});

it('previews a file of linked accounts, imports it by keyboard, and lists people who can’t be reached in Slack', async () => {
  await storyOf(opened.sandbox).start('Purchase');
  const page = await openTab('People');
  const { ben, cleo } = PEOPLE;
  const lines = [
    'Name;accountId;slackUserId',
    `Größe, Ben;${ben.accountId};${ben.slack}`,
    `Dale, Cleo;${cleo.accountId};${ben.slack}`,
    `Nobody;712020:x;${cleo.slack}`,
  ];

  const excelText = Buffer.from(`\ufeff${lines.join('\r\n')}`, 'utf16le');
  const file = { name: 'links.csv', mimeType: 'text/csv', buffer: excelText };
  await pressOn(page.locator('summary', { hasText: 'Import or export links' }));
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), activate(page, 'Import links')]);
  await chooser.setFiles(file);
  await page.getByText('To be linked: 1. Linked before: 0. Refused: 2.').waitFor();
  await activate(page, 'Link 1 person');
  await page.getByText('Linked: 1.', { exact: false }).waitFor();
  await pressOn(page.getByRole('link', { name: 'Ben Castle' }));
  await pressOn(page.locator('summary', { hasText: 'Linked to' }));
  await activate(page, 'Remove link');
  await page.getByText('Matched to').waitFor();

  await pressOn(page.getByRole('link', { name: 'People' }));
  const rows = page.getByRole('region', { name: 'List of people' }).getByRole('row');
  await pressOn(page.getByLabel('Not linked to Slack'), 'Space');
  await rows.filter({ hasText: 'Ben Castle' }).waitFor({ state: 'detached' });
  expect(await rows.filter({ hasText: 'Dev Ellis' }).textContent()).toMatch(/Gets email instead/);
});

it('names each pair in the preview of a file of links, and warns of someone else’s Slack user', async () => {
  const page = await openTab('People');
  const { ben, cleo, dev } = PEOPLE;
  const buffer = Buffer.from(`accountId,slackUserId\n${dev.accountId},${ben.slack}\n${cleo.accountId},${cleo.slack}`);
  await pressOn(page.locator('summary', { hasText: 'Import or export links' }));
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), activate(page, 'Import links')]);

  await chooser.setFiles({ name: 'links.csv', mimeType: 'text/csv', buffer });

  await page.getByRole('row', { name: /Dev Ellis Ben Castle This Slack user is Ben Castle’s/ }).waitFor();
  await page.getByRole('row', { name: /Cleo Dale Cleo Dale$/ }).waitFor();
  await page.getByRole('button', { name: 'Link 2 people' }).dblclick();
  await page.getByText('Linked: 2. Linked before: 0.').waitFor();
});

it('says why a search finds no channel, and marks a default channel in shadow mode', async () => {
  const { admin } = storyOf(opened.sandbox);
  for (const call of ['slack/confirm-channel', 'slack/set-channel', 'slack/shadow-channel'] as const)
    accepted(await admin(call, { teamId: TEAM, channel: RELEASES }));
  const page = await openTab('Slack and email');

  await page.getByText('This channel is in shadow mode').waitFor();
  await page.getByRole('combobox', { name: 'Default channel' }).fill('board-only');
  await page
    .getByText(/\/invite, and search again\. Archived channels aren’t listed/)
    .first()
    .waitFor();
});

it('lists problems that need an administrator, with a link that works by keyboard', async () => {
  const page = await openTab('Health');
  await page.getByText('Baton is working').waitFor();
  expect(await page.getByText(/needs? your attention/).count()).toBe(0);

  opened.sandbox.slack.revoke(TEAM);
  const problem = page.getByRole('listitem').filter({ hasText: 'Baton’s access was revoked.' });
  await expect
    .poll(
      async () => {
        await activate(page, 'Refresh');
        return problem.count();
      },
      { timeout: 20_000, interval: 500 },
    )
    .toBe(1);
  await activate(problem, 'Authorize again');

  await focusOn(page.getByRole('tabpanel', { name: 'Slack and email' }));
  expect(await tab('Slack and email').getAttribute('aria-selected')).toBe('true');
});

it.each([
  ['administration', 'Approval definitions'],
  ['get-started', 'Set up Baton'],
])('opens from the entry "%s" in Jira’s settings', async (module, title) => {
  const { page, sandbox } = opened;
  await page.goto(addressOf(module, sandbox, 'ada'));

  await page.getByRole('heading', { name: title, exact: true }).waitFor();
});

it('shows approvals in the issue context, which is on every work item', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));

  await page.getByRole('button', { name: 'Request approval' }).waitFor();
});

it('edits the contacts under Site settings', async () => {
  const story = storyOf(opened.sandbox);
  const page = await openTab('Site settings');

  await page.getByRole('button', { name: 'Edit contacts' }).click();
  await page.getByRole('combobox', { name: 'Contacts' }).fill('Ben');
  await page.getByRole('option', { name: 'Ben Castle' }).click();
  await page.getByRole('button', { name: 'Save', exact: true }).click();

  await page.getByText('Ada Brook, Ben Castle', { exact: true }).waitFor();
  expect(await story.admin('slack/contacts')).toMatchObject({ value: { isChosen: true } });
});
