import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { account, berlin, OFFICE_HOURS, openHelpDesk } from '../support/help-desk';
import { accepted, step } from '../support/story';
import { seriousFaults } from './axe';
import { activate, button, confirm, pick, pickInMenu, pressOn } from './keys';
import { dialogOn, focusOn, pageForEach, pressKeys } from './page';

let desk: Awaited<ReturnType<typeof openHelpDesk>>;
let pool: string;

/** Two days of work. The last work item, SHOP-7, is still on offer. */
const opened = pageForEach({
  async open() {
    desk = await openHelpDesk({ port: 0 });
    pool = await desk.pool({ hours: OFFICE_HOURS, capacity: 4 });
    await desk.rules([{ pool, acceptMinutes: 30 }]);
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
  await page.getByText('Half of the work was accepted within 12 minutes.').waitFor();
  await page.getByText(/ · Offered to .+ until /).waitFor();

  await activate(page, 'Last 30 days');
  await pressKeys(page, 'ArrowUp', 'Enter');
  await page.getByText('Dec 9').first().waitFor();
  await expect.poll(() => page.url()).toMatch(/\/days=7$/);
  await pressOn(page.locator('summary'));
  await page.getByRole('row', { name: 'To accept 12 min 40 min' }).waitFor();
  const [file] = await Promise.all([page.waitForEvent('download'), activate(page, 'Export CSV')]);
  const csv = (await text(await file.createReadStream())).replaceAll('"', '');
  const [titles = [], ...rows] = csv.split('\r\n').map((line) => line.split(','));
  expect(rows.map((cells) => Object.fromEntries(titles.map((title, n) => [title, cells[n]])))).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ Name: '2026-12-14', Accepted: '3', Missed: '1', 'To accept: median (seconds)': '720' }),
      expect.objectContaining({ Name: expect.stringMatching(/^Ana/), Capacity: '4', Declined: '0', 'Handed over': '' }),
      expect.objectContaining({ Name: 'SHOP', 'Never routed': '1', Offers: '' }),
    ]),
  );

  await activate(page, 'Assign SHOP-7');
  await pick(dialogOn(page), 'Person', 'Ana');
  await activate(dialogOn(page), 'Assign');
  await page.getByRole('heading', { name: 'Nothing is waiting' }).waitFor();
  await page.locator('section:focus').waitFor();

  await pickInMenu(page, 'Team load', 'Change summaries');
  await pick(page, 'Send a summary', 'Never');
  await confirm(page, 'Save');
  await focusOn(button(page, 'More actions for Team load'));
  await pickInMenu(page, 'Team load', 'Change summaries');
  await page.getByRole('dialog').getByText('Never', { exact: true }).waitFor();
});

it('shows a lead how often work was accepted in time, and routes existing work after a preview', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('lea')}#/load`);
  await page.getByRole('heading', { name: '4 of 5 offers were accepted in time' }).waitFor();
  await page.getByText('1 older work item in SHOP was never routed.').waitFor();
  await pressOn(page.locator('summary'));
  await page.getByRole('row', { name: 'Never routed 1' }).waitFor();
  expect(await page.getByRole('row', { name: 'Handed over' }).count()).toBe(0);
  await activate(page, 'Last 30 days');
  expect(await seriousFaults(page)).toEqual([]);
  await pressKeys(page, 'Escape');

  await activate(page, 'Preview routing…');
  await page.getByRole('dialog').getByRole('row', { name: 'SHOP-2' }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await confirm(page, 'Route 1 work item');
  await sandbox.travel(10_000);

  await page.getByText('Baton routed 1 work item in SHOP.').waitFor();
  await page.getByRole('button', { name: 'Assign SHOP-2' }).waitFor();
});

it('asks the lead in My work about work whose assignee was removed, and lets her leave it unassigned', async () => {
  const { page, sandbox } = opened;
  const id = await desk.report();
  const holder = desk.asked(id) ?? '';
  await desk.act(id, holder, { type: 'accept' });
  await desk.after(sandbox.jira.assign(id, undefined, account(holder)));
  await sandbox.travel(35 * 60_000);

  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('lea')}`);
  await page.getByText('removed the assignee.').waitFor();
  await pickInMenu(page, 'SHOP-8', 'Leave unassigned');

  await page.getByText('You left it unassigned').waitFor();
});

it('lists rejected work, warns before assigning it, and counts work in shadow mode as the summary does', async () => {
  const { page, sandbox } = opened;
  const definition = await desk.story.define('Spending', [step(['ben'])]);
  const labeled = (label: string) => ({ op: 'is', fact: 'label', values: [label] });
  const unapproved = { op: 'not', of: { op: 'is', fact: `approval:${definition}`, values: ['approved'] } };
  await desk.rules([
    { notYet: true, when: { op: 'all', of: [labeled('buy'), unapproved] } },
    { pool, mode: 'shadow', when: labeled('trial') },
    { pool },
  ]);
  const place = { kind: 'work-item', id: await desk.report({ labels: ['buy'] }) } as const;
  await desk.after(desk.story.start('Spending', { place }));
  accepted(await desk.after(desk.story.decide('ben', 'reject', { place, comment: 'Too dear' })));
  await desk.report({ labels: ['trial'] });

  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('ada')}#/load`);
  await page.getByText('Baton isn’t routing 2 unassigned work items in SHOP. You can route 1 now.').waitFor();
  await pressOn(page.locator('summary', { hasText: '1 work item waits under “not yet”' }));
  await page.getByText('The approval “Spending” was rejected.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await activate(page, 'Assign SHOP-8');

  await dialogOn(page).getByText('The approval “Spending” was rejected.').waitFor();
});

it('gives names a line of their own at 400 px, and labels the top of the chart', async () => {
  const { page, sandbox } = opened;
  await page.setViewportSize({ width: 400, height: 1_000 });
  await page.goto(`${sandbox.url}/apps/my-approvals/?accountId=${account('lea')}#/load`);
  const name = page.getByRole('listitem', { name: 'Ana' }).locator('> :first-child');

  expect((await name.boundingBox())?.width).toBeGreaterThan(240);
  await page.getByText('Most in a day: 4').waitFor();
});
