import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { SETTING_KEYS, SLACK_SETTINGS } from '../../src/messaging/workspaces/settings';
import { adfOf } from '../support/outsiders';
import { wordsOf } from '../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step, storyOf } from '../support/story';
import { activate, button, pressOn } from './keys';
import { addressOf, holdCall, pageForEach } from './page';
import { shownByPoll } from './polls';
import { atRest } from './rest';

const opened = pageForEach();
const DESCRIPTION = 'New payment page, tested on staging.';
const BOXES = SETTING_KEYS.filter((key) => typeof SLACK_SETTINGS[key].default === 'boolean');
const COMBINATIONS = Array.from({ length: 2 ** BOXES.length }, (_, bits) =>
  Object.fromEntries(BOXES.map((key, index) => [key, (bits & (1 << index)) !== 0])),
);

async function open(route: string): Promise<Page> {
  const { page, sandbox } = opened;
  await page.goto('about:blank');
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/${route}`);
  return page;
}

const describeItem = (story: Story) =>
  story.editItem('SHOP-1', PEOPLE.ada.accountId, { description: adfOf(DESCRIPTION) });

/** Sends a new site's first request, and returns its buttons with their colors, and whether it quotes the work item. */
async function sendRealRequest(settings) {
  const story = await openStory();
  await describeItem(story);
  accepted(await story.admin('slack/save-settings', settings));
  await story.define('Order', [step(['ben', 'cleo'])]);
  await story.start('Order');
  const request = story.message('ben');
  await story.sandbox.close();
  const buttons = request.blocks
    .flatMap(({ type, elements, accessory }) => (type === 'actions' ? elements : (accessory ?? [])))
    .filter(({ type }) => type === 'button' || type === 'overflow')
    .map(({ type, text, style = 'default' }) => [type === 'overflow' ? '⋯' : text.text, style]);
  return { buttons, hasQuote: wordsOf(request).includes(DESCRIPTION) };
}

const readSample = async (sample: Locator) => ({
  buttons: await sample
    .locator('[data-button]')
    .evaluateAll((all) => all.map(({ textContent, dataset }) => [textContent, dataset.button])),
  hasQuote: await sample.getByText(DESCRIPTION).isVisible(),
});

const placesOf = async (controls: Locator) => Promise.all((await controls.all()).map((each) => each.boundingBox()));

it('shows the buttons and the quote of a real request in the sample, and moves no box, however the boxes are set', async () => {
  const real = [];
  for (const settings of COMBINATIONS) real.push(await sendRealRequest(settings));
  const page = await open('slack');
  const sample = page.getByRole('figure', { name: 'Sample request with these settings' });
  const places = await placesOf(page.getByRole('checkbox'));

  for (const [index, settings] of COMBINATIONS.entries()) {
    for (const key of BOXES) await page.getByLabel(SLACK_SETTINGS[key].label).setChecked(settings[key]);

    await expect.poll(() => readSample(sample), { message: JSON.stringify(settings) }).toEqual(real[index]);
    expect(await sample.getByText('Later, in a channel').isVisible()).toBe(settings.commentsInChannels);
    expect(await placesOf(page.getByRole('checkbox'))).toEqual(places);
  }
});

it('turns on Titles only before Slack is connected, and keeps the description out of the first message', async () => {
  await opened.page.clock.install();
  await opened.sandbox.reinstall();
  await describeItem(storyOf(opened.sandbox));
  const sent: string[] = [];
  opened.sandbox.slack.listen(({ body }) => sent.push(body));
  const page = await open('slack');
  await pressOn(page.getByLabel('Titles only'), 'Space');
  await activate(page, 'Save');
  await page.getByText('Message settings saved').waitFor();

  await activate(page, 'Set up Slack');
  await page.getByLabel('Configuration token').fill('xoxe.xoxp-1');
  await activate(page, 'Create app');
  const [consent] = await Promise.all([page.waitForEvent('popup'), activate(page, 'Connect a workspace')]);
  await activate(consent, 'Allow');
  await shownByPoll(page.locator('input[value="SHOP-1"]'));
  await activate(page, 'Send test request');
  await shownByPoll(page.getByText('Select Approve in Slack.'));

  expect(wordsOf(storyOf(opened.sandbox).message('ada'))).toContain('SHOP-1');
  expect(sent.filter((body) => body.includes('staging'))).toEqual([]);
});

it('moves no control when the delivery mode is changed', async () => {
  await opened.page.setViewportSize({ width: 400, height: 2400 });
  const page = await open('slack');
  const places = await placesOf(page.locator('input:visible'));

  await page.getByRole('radio', { name: 'Channel' }).click();
  await page.getByRole('radio', { name: 'Channel', checked: true }).waitFor();

  await page.getByText('default channel can read titles. If a member with an account can’t open a space').waitFor();
  expect(await placesOf(page.locator('input:visible'))).toEqual(places);
});

it.each([
  ['slack', 'mail/get', 'Send a test message'],
  ['get-started', 'trial/suggest', 'Send test request'],
  ['get-started', 'setup/me', 'Send test request'],
])('moves no control of the page %s when %s answers late', async (route, call, name) => {
  const { page } = opened;
  await page.setViewportSize({ width: 400, height: 1200 });
  const late = await holdCall(page, call);
  await open(route);
  const controls = page.locator('button:visible, summary:visible, input:visible');
  const before = await placesOf(controls);

  late.release();
  await expect.poll(late.count).toBeGreaterThan(0);
  await page.waitForTimeout(500);
  await button(page, name).waitFor();
  await atRest(page);

  expect(await placesOf(controls)).toEqual(expect.arrayContaining(before));
});
