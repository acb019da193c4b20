import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { addOlderEntries, openHandedOver } from '../support/audited-work';
import { step, storyOf } from '../support/story';
import { activate, button, pickInMenu, pressOn, typeInto } from './keys';
import { addressOf, focusOn, pageForEach } from './page';

const opened = pageForEach({ open: async () => (await openHandedOver({ port: 0 })).sandbox });

async function openHistory(tab = 'timeline'): Promise<void> {
  const { page, sandbox } = opened;
  await (await page.context().newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId: 'UTC' });
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history/${tab}`);
}

async function search(text: string): Promise<void> {
  await typeInto(opened.page.getByRole('searchbox'), text);
  await opened.page.keyboard.press('Enter');
}

it('shows who had a work item between 10:00 and 11:00 on Tuesday, and why, after filling in four fields', async () => {
  await openHistory();
  const holders = opened.page.getByRole('region', { name: 'Who had it, and why' });

  await search('SHOP-3');
  await holders.getByLabel('Day', { exact: true }).fill('2026-10-13');
  await holders.getByLabel('From', { exact: true }).fill('10:00');
  await holders.getByLabel('To', { exact: true }).fill('11:00');

  await holders.getByText('Ben Castle accepted').waitFor();
  await expect
    .poll(() => holders.getByRole('listitem').allTextContents())
    .toEqual([
      expect.stringMatching(/^Ben Castle.*9:30.*10:20.*rule “Everything” \(version 1\).*their turn/s),
      expect.stringMatching(/^Cleo Dale.*10:20.*11:30.*Ben Castle asked to reassign.*expert/),
    ]);
});

it('navigates by keyboard from a person’s name to their work item and to the text of its message', async () => {
  const { page } = opened;
  await openHistory();

  await search('Cleo');
  await pressOn(button(page, 'SHOP-3 Cart is empty').first());
  const created = page.getByRole('article').filter({ hasText: 'Baton received the new work item' });
  await pressOn(created.getByRole('button', { name: 'To Ben Castle' }));

  await created.getByRole('blockquote').getByText('Cart is empty').waitFor();
  await focusOn(created.getByRole('button', { name: 'To Ben Castle' }));

  expect(await created.locator('header').textContent()).not.toContain('Correlation ID');
  await pickInMenu(page, 'the timeline', 'Show IDs');
  await created.locator('header').getByText('Correlation ID').waitFor();
});

it('downloads a long export that matches its recorded hash, and detects a modified file', async () => {
  const { page, sandbox } = opened;
  await addOlderEntries(storyOf(sandbox), 400);
  await openHistory('export');

  const [download] = await Promise.all([page.waitForEvent('download'), activate(page, 'Export')]);

  const bytes = await buffer(await download.createReadStream());
  await page.getByRole('cell', { name: createHash('sha256').update(bytes).digest('hex') }).waitFor();
  await focusOn(button(page, 'Export'));
  const picker = page.locator('input[type=file]');
  await picker.setInputFiles({ name: 'kept.csv', mimeType: 'text/csv', buffer: bytes });
  await page.getByText('kept.csv is unchanged').waitFor();
  await picker.setInputFiles({ name: 'cut.csv', mimeType: 'text/csv', buffer: bytes.subarray(0, -1) });
  await page.getByText('cut.csv matches no export').waitFor();
});

it('shows the approved values and the messages in an approval’s history', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])], { terms: { undoMinutes: 0 } });
  await story.start('Launch');
  await story.decide('ben', 'approve');
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history`);

  await pressOn(page.getByRole('button', { name: /Approval request/ }).first());
  await pressOn(page.locator('summary', { hasText: 'What happened' }));
  await activate(page, 'Approval history');
  await page.getByText(/^Messages \(\d+\)$/).click();

  await page.getByText(/^Summary: /).waitFor();
  await page.getByText('Message “Approval request” (Launch) to Ben Castle: Sent by direct message.').waitFor();
});
