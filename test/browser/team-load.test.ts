import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { account, berlin, OFFICE_HOURS, openHelpDesk } from '../support/help-desk';
import { seriousFaults } from './axe';
import { activate, button, confirm, pick, pickInMenu } from './keys';
import { dialogOn, focusOn, pageForEach } from './page';

let desk: Awaited<ReturnType<typeof openHelpDesk>>;

/** Two days of work. The last work item, SHOP-7, is still on offer. */
const opened = pageForEach({
  async open() {
    desk = await openHelpDesk({ port: 0 });
    await desk.rules([{ pool: await desk.pool({ hours: OFFICE_HOURS, capacity: 4 }), acceptMinutes: 30 }]);
    for (const minutes of [40, 5, 12, 20]) {
      if (minutes === 20) await desk.until(berlin(15, '10:00'));
      const id = await desk.report();
      await desk.sandbox.travel(minutes * 60_000);
      const holder = desk.asked(id) ?? '';
      await desk.act(id, holder, { type: 'accept' });
      if (minutes > 15) await desk.after(desk.sandbox.jira.start(id, account(holder)));
    }
    await desk.report();
    return desk.sandbox;
  },
});

it('lets a lead read and download the figures, assign waiting work, and turn summaries off by keyboard', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('lea')}#/load`);
  await page.getByRole('button', { name: 'To accept Half within 12 min' }).waitFor();

  await pick(page, 'Period', 'Last 7 days');
  await page.getByText('Dec 9').first().waitFor();
  expect(page.url()).toMatch(/\/days=7$/);
  await activate(page, 'More actions for Offers');
  await page.keyboard.press('Enter');
  await page.getByRole('row', { name: 'Dec 14 3 0 1 0' }).waitFor();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    pickInMenu(page, 'How long it takes', 'Download CSV'),
  ]);
  expect((await text(await file.createReadStream())).replaceAll('"', '')).toContain('2026-12-14,3,720,2400');

  await activate(page, 'Assign SHOP-7');
  await pick(dialogOn(page), 'Person', 'Ana');
  await activate(dialogOn(page), 'Assign');
  await button(page, 'Assign SHOP-7').waitFor({ state: 'detached' });
  await page.locator('section:focus').waitFor();

  await activate(page, 'Change summaries');
  await pick(page, 'Send a summary', 'Never');
  await activate(page, 'Save');
  await page.getByText('The lead gets no summaries.').waitFor();
  await focusOn(button(page, 'Change summaries'));
});

it('shows a lead how often work was accepted in time, and routes existing work after a preview', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('lea')}#/load`);
  await page.getByRole('button', { name: 'Accepted in time 80% 4 of 5 offers' }).waitFor();
  await page.getByText('1 unassigned work item in SHOP: route it?').waitFor();
  await page.getByRole('row', { name: 'SHOP 1 0 0' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  await activate(page, 'Preview routing…');
  await page.getByRole('dialog').getByRole('row', { name: 'SHOP-2' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await confirm(page, 'Route 1 work item');
  await sandbox.travel(10_000);

  await page.getByText('Baton routed 1 work item in SHOP.').waitFor();
  await page.getByRole('button', { name: 'Assign SHOP-2' }).waitFor();
});
