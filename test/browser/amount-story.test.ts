import { expect, it } from 'vitest';
import { companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { openChapter, pageForEach } from './page';
import { followRing, stepOn } from './ring';

const opened = pageForEach({
  path: '/',
  open: () => openSandbox({ world: companyWorld, clock: 'running', port: 0 }),
});

it('plays “The amount changes”: a late click is refused with the old and new amounts, and Finance is added', async () => {
  const { page, sandbox } = opened;
  const panel = page.frameLocator('.work-item iframe');
  const ben = page.getByRole('region', { name: 'Slack of Ben Castle' });
  const cleo = page.getByRole('region', { name: 'Slack of Cleo Dale' });
  const approve = { name: 'Approve', exact: true };
  const reach = (step: string) => followRing(page, stepOn(page, step));

  await openChapter(page, 'The amount changes');
  await reach('The order needs approval');
  await page.getByRole('heading', { name: 'Order barcode scanners' }).waitFor();
  await reach('Don’t approve yet');
  await ben.getByText(/^Amount\s*500$/).waitFor();
  await panel.getByText('Amount: 500').waitFor();
  await page.locator('.work-item').getByText('Baton approval: Waiting for approval').waitFor();

  await reach('Ben still sees the old amount');

  // The visitor takes their time.
  await sandbox.travel(10 * 60_000);
  await sandbox.drain();
  await reach('Baton noticed the change');
  await ben.getByText('Amount changed from 500 to 50,000').last().waitFor();
  await ben.getByText(/^Amount\s*50,000/).waitFor();
  expect(await cleo.getByRole('button', approve).count()).toBe(0);

  await followRing(page, ben.getByRole('dialog', { name: 'Approve the changed version?' }));
  await reach('Finance decides too');
  await cleo.getByText(/^Amount\s*50,000/).waitFor();
  await followRing(page);
});
