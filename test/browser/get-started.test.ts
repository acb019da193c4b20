import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { accepted, PEOPLE, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, tabTo } from './keys';
import { addressOf, openChapter, pageForEach } from './page';
import { shownByPoll } from './polls';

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

it('takes a visitor from a fresh installation to an approval in Slack in 6 clicks and 1 paste', async () => {
  await opened.page.clock.install();
  const { page, sandbox } = opened;
  const inputs: string[] = [];
  await page.context().exposeFunction('countInput', (type: string) => inputs.push(type));
  await page
    .context()
    .addInitScript('for (const type of ["pointerdown", "paste"]) addEventListener(type, () => countInput(type), true)');
  await page.goto(`${sandbox.url}/`);
  await page.frameLocator('iframe').first().getByRole('button', { name: 'Request approval' }).waitFor();
  await openChapter(page, 'Connect Slack');
  await page.getByRole('button', { name: 'Start with a fresh installation' }).click();
  const baton = page.frameLocator('iframe[title="Baton’s settings"]');
  const button = (name: string): Locator => baton.getByRole('button', { name, exact: true });
  await baton.getByText('0 of 3 done').waitFor();
  // Counts from here, in every frame and tab. Generating and copying the token happens on Slack's own site.
  inputs.length = 0;

  const apps = await popupOf(() => button('Get a token in Slack').click());
  await apps.getByText('xoxe.xoxp-').selectText();
  await apps.keyboard.press('ControlOrMeta+C');
  await page.keyboard.press('ControlOrMeta+V');
  await button('Create app').click();
  const consent = await popupOf(() => button('Connect a workspace').click());
  await consent.getByRole('button', { name: 'Allow' }).click();
  await shownByPoll(baton.getByText('You’re Ada Brook in Slack'));
  await baton.locator('input[value="SHOP-1"]').waitFor();
  await page.clock.fastForward(READING_MS);
  await button('Send test request').click();
  await shownByPoll(baton.getByText('Select Approve in Slack.'));
  await page.getByRole('button', { name: /^Approve/ }).click();

  await shownByPoll(baton.getByText('3 of 3 done'));
  await page.getByRole('tab', { name: /^✓.*Connect Slack/ }).waitFor();
  expect(inputs.toSorted()).toEqual(['paste', ...Array(6).fill('pointerdown')]);
  expect(await storyOf(sandbox).panel()).toMatchObject({ allowsDirect: true, definitions: [] });

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  await page.getByLabel('Action buttons').waitFor();
  expect(await page.getByText('Messages now go to Slack').count()).toBe(0);
});

it('keeps what was typed through every failure, and finishes an app that has no events yet', async () => {
  const page = await openFresh();
  const { faults, slack, clock } = opened.sandbox;
  const token = page.getByLabel('Configuration token');
  const names = page.getByText('Name and command');
  await names.click();
  await page.getByLabel('App name').fill('');
  await page.getByLabel('Command').fill('/eu');
  await names.click();
  await token.fill('xoxe.xoxp-1');
  await token.press('Enter');
  await page.getByText('1 to 35 letters').waitFor();
  await page.getByLabel('App name').fill('Baton EU');
  await page.getByText('Baton EU, /eu.').waitFor();
  await token.fill('xoxe-1-refresh');
  await token.press('Enter');
  await page.getByText('This is the refresh token.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  faults.add([
    { at: 'slack:apps.manifest.create', kind: 'slack-error', error: 'token_expired' },
    { at: 'slack:apps.manifest.create', kind: 'timeout', effect: 'before' },
    { at: 'slack:apps.manifest.update', kind: 'rate-limited' },
  ]);
  await token.fill('xoxe.xoxp-1');
  await token.press('Enter');
  await page.getByText('This token has expired.').waitFor();
  await token.press('Enter');
  await page.getByText('Slack may have created the app.').waitFor();
  clock.advance(60_000);
  await page.getByRole('button', { name: 'Create app again' }).dblclick();
  await page.getByText('it has no events yet').waitFor();
  await page.getByText('about once a minute').waitFor();
  await activate(page, 'Update app');

  await page.getByText('1 of 3 done').waitFor();
  expect(slack.counts()).toMatchObject({ 'apps.manifest.create': 1, 'apps.manifest.update': 1 });
  expect(slack.app().commands).toEqual(['/eu']);
});

it('renames the app with another paste, and then clears the token', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/slack`);
  await page.getByText('Slack app', { exact: true }).click();
  await page.getByText('Update or rename').click();
  const form = page.getByRole('form', { name: 'Update app' });
  await form.getByLabel('Command').fill('/eu');
  await form.getByLabel('Configuration token').fill('xoxe.xoxp-1');
  await activate(page, 'Update app');

  await expect.poll(() => form.getByLabel('Configuration token').inputValue(), { timeout: 20_000 }).toBe('');
  await expect.poll(() => form.getByLabel('Command').inputValue()).toBe('/eu');
  expect(sandbox.slack.app().commands).toEqual(['/eu']);
});

it('offers the manifest for copying, and says what to do if a Slack admin has to approve the app', async () => {
  await opened.page.clock.install();
  const page = await openFresh();
  const { clientId, clientSecret, signingSecret } = opened.sandbox.slack.app();
  await activate(page, 'Set up by hand');

  await page.getByText('If Slack hasn’t filled in the app').click();
  const manifest = await page.getByLabel('Manifest', { exact: true }).inputValue();
  expect(JSON.parse(manifest)).toMatchObject({ display_information: { name: 'Baton' } });

  await page.getByLabel('Client ID', { exact: true }).fill(clientId);
  await page.getByLabel('Client secret', { exact: true }).fill(clientSecret);
  await page.getByLabel('Signing secret', { exact: true }).fill(signingSecret);
  await activate(page, 'Continue');
  await (await popupOf(() => activate(page, 'Connect a workspace'))).close();
  await page.getByText('Connect again once the app is approved.').waitFor();
  opened.sandbox.clock.advance(3_600_000);
  await shownByPoll(page.getByText('If a Slack admin has to approve the app'));
});

it('explains each mistake and how to fix it, resumes after a reload, and works by keyboard alone', async () => {
  await opened.page.clock.install();
  const page = await openFresh();
  const story = storyOf(opened.sandbox);
  const { clientId, clientSecret, signingSecret } = opened.sandbox.slack.app();
  async function enter(label: string, text: string): Promise<void> {
    await tabTo(page.getByLabel(label, { exact: true }));
    await page.keyboard.insertText(text);
    await page.keyboard.press('Tab');
  }

  await activate(page, 'Set up by hand');
  await enter('Client ID', clientId);
  await enter('Client secret', signingSecret);
  await page.getByText('Slack doesn’t accept this secret.').waitFor();
  await enter('Client secret', clientSecret);
  await enter('Signing secret', 'the-verification-token');
  await activate(page, 'Continue');
  await page.locator('h2:focus', { hasText: 'Connect your workspace' }).waitFor();

  const connect = (): Promise<Page> => popupOf(() => activate(page, 'Connect a workspace'));
  await activate(await connect(), 'Cancel');
  await shownByPoll(page.getByText('You cancelled in Slack'));
  await activate(await connect(), 'Allow');
  await shownByPoll(page.getByText('2 of 3 done'));
  await page.reload();
  await page.locator('input[value="SHOP-1"]').waitFor();

  await page.getByText('asks only you, and approves nothing').waitFor();
  const sample = page.getByRole('figure', { name: 'Sample request in Slack' });
  await sample.waitFor();
  await activate(page, 'Send test request');
  await shownByPoll(page.getByText('Select Approve in Slack.'));
  expect(await sample.count()).toBe(0);
  await story.press('ada', 'approve');
  await shownByPoll(page.getByLabel('New signing secret', { exact: true }));
  await enter('New signing secret', signingSecret);
  await activate(page, 'Replace signing secret');
  await shownByPoll(page.getByText('Select Approve in Slack.'));
  await story.press('ada', 'approve');

  await shownByPoll(page.getByText('select Request approval, and choose who approves'));
  expect(await page.getByText(/checks passed|Event Subscriptions/).count()).toBe(0);
  expect(await seriousFaults(page)).toEqual([]);
  expect(accepted(await story.admin('slack/get')).signingSecrets).toHaveLength(1);

  // No Slack is beside this page, so no event arrives.
  await activate(page, 'Open Baton in Slack');
  await page.clock.fastForward(15_000);
  await page.getByText('turn on Event Subscriptions').waitFor();
});

it('sets up a definition if direct requests are off, and takes only two steps without Slack', async () => {
  await opened.page.clock.install();
  const page = await openFresh({ allowsDirect: false });
  await page.getByRole('figure', { name: 'Sample request in Slack' }).waitFor();
  expect(await page.getByText('100 emails a day').count()).toBe(0);
  await activate(page, 'Use email only');
  await page.getByText('100 emails a day').waitFor();
  expect(await page.getByText(/Sample request|with a button in Slack/).count()).toBe(0);
  await pickBen(page);
  await activate(page, 'Send test request');
  await shownByPoll(page.getByText('Baton emailed you a test request.'));

  accepted(await storyOf(opened.sandbox).decide('ada', 'approve'));

  await shownByPoll(page.getByText('2 of 2 done'));
  const started = await storyOf(opened.sandbox).start('Simple approval');
  expect(started.steps[0]?.approvers).toMatchObject([{ id: PEOPLE.ben.accountId }]);
});

it('promises pages once Confluence is connected, leads on to one, names its refused write, and waits through an outage', async () => {
  await opened.page.clock.install();
  const { page, sandbox } = opened;
  const at = 'confluence:POST /wiki/api/v2/footer-comments';
  async function sendAndApprove(button: string): Promise<void> {
    await activate(page, button);
    await shownByPoll(page.getByText('Select Approve in Slack.'));
    await storyOf(sandbox).press('ada', 'approve');
  }
  sandbox.confluence.setConnection('disconnected');
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/get-started`);
  await page.locator('input[value="SHOP-1"]').waitFor();
  await sendAndApprove('Send test request');
  await shownByPoll(page.getByText('Baton isn’t connected to Confluence. A site admin can connect it'));
  await page.getByText('open a work item, select').waitFor();

  sandbox.confluence.setConnection('connected');
  await page.evaluate(`dispatchEvent(new Event('visibilitychange'))`);
  await page.getByText('open a work item or page, select').waitFor();
  await shownByPoll(page.getByText('so test a page too'));
  await activate(page, 'Test a page');
  await page.locator('input[value*="/wiki/"]').waitFor();

  sandbox.faults.add([{ at, kind: 'server-error', status: 403 }]);
  await sendAndApprove('Send test request');
  await shownByPoll(page.getByText('Confluence refused Baton’s comment.'));
  await page.getByText('2 of 3 done').waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  sandbox.faults.add([{ at, kind: 'server-error', times: 99 }]);
  await sendAndApprove('Send again');
  await shownByPoll(page.getByText('Waiting for Confluence'));
  sandbox.faults.clear();
  await storyOf(sandbox).settle(2);
  await shownByPoll(page.getByText('3 of 3 done'));
});

it('tells an admin who decides in the panel why the test disappears', async () => {
  const { page, sandbox } = opened;
  accepted(await storyOf(sandbox).admin('trial/start', { key: 'SHOP-1', requestId: 'request-1' }));
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByRole('button', { name: /^Approve/ }).click();

  await page.locator(':focus', { hasText: 'That was only a test' }).waitFor();
  await expect.poll(() => page.getByRole('article').count()).toBe(0);
});
