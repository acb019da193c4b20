import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { MINUTE_MS } from '../../src/base/shared/durations';
import type { Checkout } from '../support/checkout';
import { PEOPLE } from '../support/story';
import { addressOf, pageForEach, press } from './page';
import { openBusyCompany } from './screens';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openBusyCompany();
    return company.sandbox;
  },
});

/** Returns the page, and a growing list of its calls to the app. */
async function openPanel(by: string, issueKey = 'SHOP-1'): Promise<{ page: Page; calls: string[] }> {
  const { page, sandbox } = opened;
  const calls: string[] = [];
  page.on('request', (request) => {
    const { cmd, data } = request.postDataJSON() ?? {};
    if (cmd === 'invoke' && data.functionKey !== 'site/pause') calls.push(data.functionKey);
  });
  await page.goto(addressOf('approval-context', sandbox, by, { issueKey }));
  await page.getByRole('article').first().waitFor();
  return { page, calls };
}

const pointsSpent = (): number => opened.sandbox.quota.state().usedByThisSite;

const LOSE_SIGNALS = { at: 'realtime:deliver', kind: 'lost', times: 1_000 } as const;

const cleosDecision = (page: Page) =>
  page
    .getByRole('listitem')
    .filter({ hasText: 'Cleo Dale' })
    .getByText(/^Approved/);

/** Opens the panel of a new approval, and stops its clock once it has subscribed. */
async function openPendingPanel() {
  await company.start('Release approval', { place: { kind: 'work-item', id: '10002' } });
  await company.settle(1);
  await opened.page.clock.install();
  const panel = await openPanel('ada', 'SHOP-2');
  await panel.page.clock.pauseAt(Date.now() + MINUTE_MS);
  return panel;
}

/** Lets the page's time pass, and gives its calls real time to arrive. */
async function pass(page: Page, ms: number): Promise<void> {
  await page.clock.runFor(ms);
  await page.waitForTimeout(500);
}

it('makes one call in two idle minutes, and shows a decision from Slack as soon as it hears of it', async () => {
  const { page, calls } = await openPendingPanel();
  await pass(page, MINUTE_MS);
  expect(calls).toEqual(['panel/watch']);

  await company.press('cleo', 'approve');

  await expect.poll(() => pass(page, 200).then(() => cleosDecision(page).count())).toBeGreaterThan(0);
});

it('follows a decision with every signal lost, and polls every 30 seconds from then on', async () => {
  opened.sandbox.faults.add([LOSE_SIGNALS]);
  const { page, calls } = await openPendingPanel();
  await company.press('cleo', 'approve');
  await pass(page, 2 * MINUTE_MS);
  expect(calls).toEqual(['panel/watch']);

  await pass(page, 2 * MINUTE_MS);
  await expect.poll(() => pass(page, 200).then(() => cleosDecision(page).count())).toBeGreaterThan(0);
  await company.decide('ben', 'reject', { place: { kind: 'work-item', id: '10002' }, comment: 'Not this week' });
  await pass(page, 30_000);

  await expect.poll(() => pass(page, 200).then(() => page.getByText('Not this week').count())).toBeGreaterThan(0);
});

it('shows a decision at once to a viewer who comes back from Slack, with every signal lost', async () => {
  opened.sandbox.faults.add([LOSE_SIGNALS]);
  const { page } = await openPendingPanel();
  await company.press('cleo', 'approve');

  await page.evaluate(`window.dispatchEvent(new Event('focus'))`);

  await expect.poll(() => pass(page, 200).then(() => cleosDecision(page).count())).toBeGreaterThan(0);
});

it.each(['realtime:sign', 'realtime:subscribe'])('polls every 30 seconds if %s fails', async (at) => {
  opened.sandbox.faults.add([{ at, kind: 'rate-limited', times: 100 }]);
  const { page } = await openPendingPanel();
  await pass(page, 1_000);
  await company.press('cleo', 'approve');

  await pass(page, 30_000);

  await expect.poll(() => pass(page, 200).then(() => cleosDecision(page).count())).toBeGreaterThan(0);
});

it('stops polling for an inactive viewer, and catches up when they return', async () => {
  await opened.page.clock.install();
  const { page, calls } = await openPanel('ada');
  const lastPoll = page.waitForResponse((response) => response.request().postData()?.includes('panel/watch') === true);
  await page.clock.fastForward(31 * MINUTE_MS);
  await lastPoll;
  await company.decide('ben', 'reject', 'Not this week');
  calls.length = 0;

  await page.clock.fastForward(60 * MINUTE_MS);
  await page.waitForTimeout(500);
  expect(calls).toEqual([]);

  await page.mouse.move(50, 50);
  await page.getByText('Not this week').waitFor();
});

it('spends no REST points when the viewer switches windows', async () => {
  const { page, calls } = await openPanel('ada', 'SHOP-3');
  const before = pointsSpent();

  for (let count = 0; count < 4; count += 1) {
    await page.waitForTimeout(300);
    await page.evaluate(`document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`);
  }

  await expect.poll(() => calls.length).toBeGreaterThan(1);
  expect(pointsSpent()).toBe(before);
});

it('tells a viewer who has lost access so, and shows them nothing new', async () => {
  const { page } = await openPanel('cleo');
  opened.sandbox.jira.hideProject('SHOP', [PEOPLE.cleo.accountId]);

  await company.decide('ben', 'approve');

  await page.getByText('You can’t open this work item in Jira.').waitFor();
  expect(await page.getByRole('article').count()).toBe(0);
});

it('checks the viewer’s permissions only when the assignment’s menu opens', async () => {
  const { page, calls } = await openPanel('ben', 'SHOP-3');
  expect(calls).not.toContain('assignments/view');

  await press(page, 'More actions for the assignment');
  await page.getByRole('menuitem', { name: 'Take over' }).press('Enter');

  await page.getByText('You’re the assignee').waitFor();
  await page.getByRole('button', { name: 'Reassign…' }).waitFor();
});

it('offers an admin’s actions in the menu of another person’s approval', async () => {
  await company.cancel('ada');
  await company.start('Purchase', { by: 'dev' });
  const { page } = await openPanel('ada');

  await press(page, 'More actions for Purchase');

  await page.getByRole('menuitem', { name: 'Cancel approval' }).waitFor();
});

it('says that it is out of date while the quota is low, and refreshes on request', async () => {
  const { page } = await openPanel('ada');
  opened.sandbox.quota.leave(1_000);
  await company.decide('ben', 'reject', 'Not this week');

  await page.getByText('This may be out of date').waitFor();
  await press(page, 'Refresh');

  await page.getByText('Not this week').waitFor();
});

it('keeps its content during a pause, and shows what has changed once the pause ends', async () => {
  const { sandbox } = opened;
  await opened.page.clock.install();
  const { page } = await openPanel('ada');
  await page.clock.pauseAt(Date.now() + MINUTE_MS);
  await company.decide('ben', 'reject', 'Not this week');
  sandbox.quota.leave(0);
  await page.clock.resume();

  await page.getByText('Baton is paused until').waitFor();
  await page.getByRole('article', { name: 'Release approval' }).waitFor();
  sandbox.clock.advance(sandbox.quota.state().resetsAt - sandbox.clock.now());
  await page.clock.fastForward(30_000);

  await page.getByText('Not this week').waitFor();
});
