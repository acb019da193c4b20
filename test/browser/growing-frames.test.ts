import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { step, storyOf } from '../support/story';
import { button } from './keys';
import { pageForEach, press } from './page';

const HEIGHT = 500;
const opened = pageForEach();

async function open(place: string, title: string) {
  const { page, sandbox } = opened;
  await page.setViewportSize({ width: 1500, height: HEIGHT });
  await page.goto(`${sandbox.url}/#${place}`);
  const frame = page.locator(`iframe[title="${title}"]`);
  return { frame, app: frame.contentFrame() };
}

async function expectInView(element: Locator): Promise<void> {
  const isInView = async () => {
    const box = await element.boundingBox();
    return box !== null && box.y >= 0 && box.y + box.height <= HEIGHT;
  };
  await expect.poll(isInView, { timeout: 5_000 }).toBe(true);
}

it('keeps Save and dialogs in view while the page around a long editor scrolls', async () => {
  const steps = Array.from({ length: 20 }, (_, n) => step(['ben'], { name: `Step ${n}` }));
  await storyOf(opened.sandbox).define('Order', steps);
  const { frame, app } = await open('settings/approvals', 'Baton’s settings');
  await press(app, 'Edit Order');
  await press(app, 'Rename or describe');
  await app.getByLabel('Name', { exact: true }).fill('Big order');
  await opened.page.keyboard.press('Escape');

  await button(app, 'Add step').focus();
  expect((await frame.boundingBox())?.y).toBeLessThan(-HEIGHT);
  await expectInView(button(app, 'Save'));

  await opened.page.keyboard.press('Escape');
  await expectInView(app.getByRole('dialog'));
});

it('keeps the actions for selected rows in view at the top of a long list', async () => {
  const story = storyOf(opened.sandbox);
  await story.define('Order', [step(['ben'])]);
  for (let n = 0; n < 15; n += 1) await story.start('Order');
  const { app } = await open('my-approvals/all', 'Baton in Jira');

  await app.getByRole('checkbox', { name: 'Select all' }).check();
  await expectInView(app.getByText('15 selected'));
});
