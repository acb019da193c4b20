import type { Locator } from 'playwright-core';
import { beforeEach, expect, it } from 'vitest';
import { companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { storyOf } from '../support/story';
import { choose, dialogOn, openChapter, pageForEach, press } from './page';

const opened = pageForEach({
  path: '/',
  open: () => openSandbox({ world: companyWorld, clock: 'running', port: 0 }),
});
beforeEach(() => opened.page.setViewportSize({ width: 1440, height: 820 }));

const windowOf = (name: string): Locator => opened.page.getByRole('region', { name });
const topOf = async (element: Locator) => (await element.boundingBox())?.y;

async function ask(...names: readonly string[]): Promise<void> {
  const { page } = opened;
  await press(page.frameLocator('iframe[title="Approvals"]'), 'Request approval');
  for (const name of names) await choose(dialogOn(page), 'Approvers', name);
  await press(dialogOn(page), 'Request approval');
}

it('shows a message, a post, and an email that no chapter expects, and moves no window', async () => {
  const { page, sandbox } = opened;
  const priya = windowOf('Slack of Priya');
  // Both people are typed and clicked faster than a double-click.
  await page.addInitScript(`Object.defineProperty(Event.prototype, 'timeStamp', { value: 0 })`);
  await ask('Priya', 'Dev Ellis');
  await page
    .frameLocator('iframe[title="Approvals"]')
    .getByText(/Waiting for Priya.* and Dev Ellis/)
    .waitFor();
  await expect.poll(() => topOf(priya)).toBeLessThan(300);
  const top = await topOf(priya);

  await fetch(`${sandbox.url}/slack/api/chat.postMessage`, {
    method: 'POST',
    headers: { authorization: `Bearer ${sandbox.world.workspaces[0]?.app.token}` },
    body: new URLSearchParams({ channel: 'C0RELEASE', text: 'Ready to ship' }),
  });
  await windowOf('Slack of Ben').getByText('Ready to ship').waitFor();
  expect(await topOf(priya)).toBe(top);
  await press(page, 'New email');
  await expect.poll(() => topOf(page.locator('.mails').getByText('to Dev Ellis').first())).toBeLessThan(820);

  await page.evaluate('scrollTo(0, 0)');
  await page.reload();
  await priya.getByRole('button', { name: 'Approve' }).first().waitFor();
  expect(await page.getByRole('button', { name: 'New email' }).count()).toBe(0);
});

it('keeps the chapter, the person, the tab, and its page after a reload', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'A vote');
  await page.getByLabel('You are').selectOption({ label: 'Ben Castle' });
  await page.getByRole('tab', { name: 'Baton', exact: true }).click();
  await press(page, 'Team load');

  await page.reload();

  await page.getByRole('tab', { name: 'A vote', selected: true }).waitFor();
  await page.locator('[aria-current="page"]', { hasText: 'Team load' }).waitFor();
  expect(await page.getByLabel('You are').locator('option:checked').textContent()).toBe('Ben Castle');
  expect(page.url()).toMatch(/#SHOP-1$/);
  await storyOf(sandbox).start('Release approval');
  await windowOf('Slack of Ben').getByRole('link', { name: 'Open in Jira' }).first().click();
  await page.getByRole('tab', { name: 'Work item', selected: true }).waitFor();
});

it('publishes a pasted page, has it approved, and shows what an edit changed', async () => {
  const { page } = opened;
  const pasted = '<b>Dogs</b> are welcome on Mondays.';
  const text = page.locator('.edit-page textarea');
  await page.getByRole('tab', { name: 'Confluence' }).click();
  await press(page, 'Create page');
  await page.getByLabel('Title').fill('Information security policy');
  await text.fill(pasted);
  await press(page, 'Publish');
  await page.getByText('Choose another title.').waitFor();
  expect(await text.inputValue()).toBe(pasted);
  await page.getByLabel('Title').fill('Office dogs');
  await press(page, 'Publish');
  await page.locator('.document').getByText(pasted).waitFor();

  await page.locator('.byline > button').click();
  await ask('Priya');
  await windowOf('Slack of Priya')
    .getByRole('button', { name: /^Approve/ })
    .first()
    .click();
  await windowOf('Slack of Priya').getByText('You approved').first().waitFor();
  await press(page, 'Edit');
  await text.fill(pasted.replace('Mondays', 'Fridays'));
  await press(page, 'Publish');
  await windowOf('Slack of Ada').getByText('Fridays').first().waitFor();
});
