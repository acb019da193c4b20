import { buffer as bytesOf } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { PEOPLE } from '../support/story';
import { addressOf, pageForEach } from './page';

const { ben } = PEOPLE;
const BY_ID = `Name;accountId;slackUserId\r\nGröße 合計 🚀;${ben.accountId};${ben.slack}\r\n`;
const BY_ADDRESS = `accountId;slackEmail\r\n${ben.accountId};größe@lighthouse.example\r\n`;
const READ = 'To be linked: 1. Linked before: 0. Refused: 0.';
const HOW_TO_SAVE = 'Save it as “CSV UTF-8”.';

const FILES: readonly (readonly [name: string, bytes: Buffer, shown: string])[] = [
  ['UTF-8', Buffer.from(BY_ID), READ],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${BY_ID}`), READ],
  ['Excel’s Unicode text', Buffer.from(`\ufeff${BY_ID}`, 'utf16le'), READ],
  ['big-endian UTF-16', Buffer.from(`\ufeff${BY_ID}`, 'utf16le').swap16(), READ],
  ['Windows-1252 in a column that isn’t read', Buffer.from(BY_ID.replace(' 合計 🚀', ''), 'latin1'), READ],
  ['Windows-1252 in an address', Buffer.from(BY_ADDRESS, 'latin1'), HOW_TO_SAVE],
  ['UTF-16 without a byte order mark', Buffer.from(BY_ID, 'utf16le'), HOW_TO_SAVE],
  ['nothing', Buffer.from(''), 'The first line must name the columns'],
];

const opened = pageForEach();

it('reads a file in each encoding that Excel writes, or says how to save it', async () => {
  const { page, sandbox } = opened;
  await page.goto(addressOf('settings', sandbox, 'ada'));

  for (const [name, buffer, shown] of FILES) {
    // Leaving the tab removes what the previous file showed.
    await page.getByRole('tab', { name: 'Slack and email', exact: true }).click();
    await page.getByRole('tab', { name: 'People', exact: true }).click();
    await page.getByText('Import or export links').click();
    await page.locator('input[type=file]').setInputFiles({ name: `${name}.csv`, mimeType: 'text/csv', buffer });

    await page.getByText(shown).waitFor();
  }
});

it('saves CSV with a byte order mark, and with the separator of the browser’s language', async () => {
  const { page, sandbox } = opened;
  await page.addInitScript("Object.defineProperty(navigator, 'language', { value: 'de-DE' })");
  await page.goto(addressOf('settings', sandbox, 'ada'));
  await page.getByRole('tab', { name: 'People', exact: true }).click();
  await page.getByText('Import or export links').click();

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export links' }).click();

  const bytes = await bytesOf(await (await download).createReadStream());
  expect(bytes.toString()).toMatch(/^\ufeffaccountId;slackUserId;team;trust;since\r\n/);
});
