import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted } from '../support/story';
import { activate, confirm, pick } from './keys';
import { addressOf, pageForEach } from './page';

let checkout: Checkout;
const opened = pageForEach({
  async open() {
    checkout = await openCheckout({ port: 0 });
    return checkout.sandbox;
  },
});

it('lets the person on call ask a colleague to cover their shifts during an absence', async () => {
  const { page, sandbox } = opened;
  const from = sandbox.clock.now();
  accepted(
    await checkout.call('sam', 'delegations/save', { from, until: from + 3 * 86_400_000, definitions: 'all', to: [] }),
  );
  await page.goto(`${addressOf('my-approvals', sandbox, 'sam')}#/settings`);

  await pick(page, 'Who should cover your shifts?', 'Tom Okafor');
  await activate(page, 'Ask Tom Okafor');
  await page.getByText('Waiting for Tom Okafor to decide.').waitFor();

  const { swaps } = accepted(await checkout.call('tom', 'schedule/get', { poolId: checkout.pool }));
  expect(swaps).toMatchObject([{ by: accountId('sam'), status: 'open' }]);
});

it('imports an export that is too large to send whole, and lists what it skips', async () => {
  const { page, sandbox } = opened;
  const event = (...lines: readonly string[]): string => ['BEGIN:VEVENT', ...lines, 'END:VEVENT'].join('\r\n');
  const past = event('DTSTART:20240105T120000', 'DURATION:PT1H', `DESCRIPTION:${'Notes '.repeat(100)}`);
  const events = [
    ...Array.from({ length: 3_000 }, () => past),
    event('SUMMARY:Tom Okafor', 'DTSTART:20261012T090000', 'DURATION:P7D'),
    event('SUMMARY:Reminder', 'DTSTART:20261013T090000'),
  ];
  const buffer = Buffer.from(['BEGIN:VCALENDAR', ...events, 'END:VCALENDAR'].join('\r\n'));
  await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/pools/${checkout.pool}/on-call`);
  await page
    .getByRole('button', { name: /^More actions/ })
    .first()
    .click();
  await page.getByText('Import calendar').click();

  await page.getByLabel('File (.ics)').setInputFiles({ name: 'export.ics', mimeType: 'text/calendar', buffer });
  await page.getByText('Skipped: “Reminder” needs an end after its start.').waitFor();
  await page.getByText('3,000 past events are left out.').waitFor();
  await confirm(page, 'Import');

  await page.getByRole('heading', { name: 'Tom Okafor is on call' }).waitFor();
});
