import { expect, it } from 'vitest';
import { routingWorld } from '../../sandbox/world/checkout';
import { openSandbox } from '../support/open-sandbox';
import { openChapter, pageForEach, press, startApproval } from './page';
import { endOfChapter, stepOn } from './ring';

const opened = pageForEach({
  path: '/',
  open: () => openSandbox({ world: routingWorld, clock: 'running', port: 0 }),
});

it('plays “The amount changes”: a late click is refused with the old and new amounts, and Finance is added', async () => {
  const { page, sandbox } = opened;
  const panel = page.frameLocator('.work-item iframe');
  const ben = page.getByRole('region', { name: 'Slack of Ben Castle' });
  const cleo = page.getByRole('region', { name: 'Slack of Cleo Dale' });
  const approve = { name: 'Approve', exact: true };
  const reach = (step: string) => stepOn(page, step).waitFor();

  await openChapter(page, 'The amount changes');
  await press(page, 'Create the order');
  await page.getByRole('heading', { name: 'Order barcode scanners' }).waitFor();
  await startApproval(panel, 'Equipment order');
  await ben.getByText(/^Amount\s*500$/).waitFor();
  await panel.getByText('Amount: 500').waitFor();

  await press(page, 'Lose the next event');
  await reach('The order grows');
  await page.getByRole('spinbutton', { name: 'Amount' }).fill('50000');
  await press(page, 'Save');
  await reach('Ben still sees the old amount');

  // The visitor takes their time.
  await sandbox.travel(10 * 60_000);
  await sandbox.drain();
  await ben.getByRole('button', approve).click();
  await reach('Baton noticed the change');
  await ben.getByText('Amount changed from 500 to 50,000').last().waitFor();
  await ben.getByText(/^Amount\s*50,000/).waitFor();
  expect(await cleo.getByRole('button', approve).count()).toBe(0);

  await ben.getByRole('button', approve).click();
  await ben.getByRole('dialog', { name: 'Approve the changed version?' }).getByRole('button', approve).click();
  await cleo.getByText(/^Amount\s*50,000/).waitFor();
  await cleo.getByRole('button', approve).click();
  await endOfChapter(page).waitFor();
});
