import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import { companyWorld } from '../../sandbox/world/service-desk';
import type { Approval } from '../../src/approvals/core/model';
import { openFilledSite } from '../support/filled-site';
import { openSandbox } from '../support/open-sandbox';
import { PEOPLE, RETURN_POLICY } from '../support/story';
import { seriousFaults } from './axe';
import { wordsOn } from './budget';
import { activate, pressOn } from './keys';
import { addressOf, focusOn, pageForEach, press } from './page';
import { measureScreen, openBusyCompany, SCREENS } from './screens';

async function pointsOf({ page, sandbox }: ReturnType<typeof pageForEach>, route: string): Promise<number> {
  const screen = SCREENS.find(({ name }) => name === `administration/${route.split('/')[0]}`);
  if (screen === undefined) throw new Error(`there is no page ${route}`);
  return (await measureScreen(page, sandbox, { ...screen, route })).points;
}

describe('a company with a past', () => {
  const opened = pageForEach({
    open: () => openSandbox({ world: companyWorld, past: true, port: 0 }),
  });

  // One test, because playing the past is slow.
  it('keeps Health and History short, and leads from a failed message to its fix by keyboard', async () => {
    const { page, sandbox } = opened;
    await sandbox.drain();
    // The first view of a day also fills the daily caches.
    expect(await pointsOf(opened, 'health')).toBeLessThanOrEqual(35);
    expect(await pointsOf(opened, 'health')).toBeLessThanOrEqual(15);
    expect(await wordsOn(page)).toBeLessThanOrEqual(100);

    const rows = page.locator('td > button');
    expect(await pointsOf(opened, 'history')).toBe(6);
    expect(await wordsOn(page)).toBeLessThanOrEqual(400);
    expect(await rows.count()).toBe(25);
    await press(page, 'Load more');
    await expect.poll(() => rows.count()).toBe(50);

    expect(await pointsOf(opened, `history/messages/person=${PEOPLE.dev.accountId}`)).toBeLessThanOrEqual(15);
    await page
      .getByText('Dev Ellis hasn’t been asked about FIN-13 yet. Step 2, Finance, opens after Manager')
      .waitFor();
    await page.getByRole('region', { name: 'Details' }).getByText('Their address is dev@lighthouse.example.').waitFor();
    await activate(page, 'More actions for the history');
    expect(await seriousFaults(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await pressOn(page.locator('summary', { hasText: 'Message text' }), 'Escape');
    await focusOn(rows.first());
    await page.keyboard.press('Enter');
    await activate(page, 'Link Dev to Slack');
    await page.waitForURL(/people\/.*\/slack$/);
  }, 120_000);
});

describe('the settings', () => {
  const opened = pageForEach({ open: async () => (await openBusyCompany()).sandbox, allowed: /ERR_FAILED/ });

  const view = (route: string) => pointsOf(opened, route);

  it('shows Health within its budget, and notices a deactivated person at once', async () => {
    expect(await view('health')).toBeLessThanOrEqual(15);

    opened.sandbox.jira.setActive(PEOPLE.ben.accountId, false);
    await view('health');

    await opened.page.getByRole('button', { name: 'Replace Ben' }).waitFor();
  });

  it('reads the titles of History in the page, or else in the app, and hides what the admin can’t open', async () => {
    const { page, sandbox } = opened;
    const rows = () => page.locator('tbody button').allTextContents();
    expect(await view('history')).toBe(6);
    expect((await rows()).join()).not.toContain('can’t open');

    const { accountId } = PEOPLE.ben;
    sandbox.confluence.restrict(RETURN_POLICY.id, { users: [accountId, APP_ACCOUNT.accountId] }, accountId);
    await view('history');
    const shown = await rows();
    expect(shown.join()).toContain('A page you can’t open');

    await page.route('**/__bridge*', (route) =>
      route.request().postData()?.includes('bulkfetch') ? route.abort() : route.continue(),
    );
    await view('history');
    expect(await rows()).toEqual(shown);
  });
});

describe('All approvals', () => {
  const filling = { approvals: 300, subjects: 60, shape: (_: number, { pending }: { pending: Approval }) => pending };
  const opened = pageForEach({
    open: async () => (await openFilledSite(filling, { port: 0, clock: 'running' })).sandbox,
  });

  async function download(button: string): Promise<{ name: string; lines: readonly string[] }> {
    const [file] = await Promise.all([opened.page.waitForEvent('download'), press(opened.page, button)]);
    return { name: file.suggestedFilename(), lines: (await text(await file.createReadStream())).trim().split('\r\n') };
  }

  it('finds a space by typing, and continues an export that had to wait', async () => {
    const { page, sandbox } = opened;
    await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/all`);
    await press(page, 'Space');
    await page.getByText('Type a name to find other spaces.').waitFor();
    await page.keyboard.type('wareh');
    await page.getByText('Keep typing').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: /^Space: Warehouse/ }).waitFor();
    await page.getByText('Page 1', { exact: true }).waitFor({ state: 'detached' });
    await page.getByText('25 of 100+').waitFor();

    sandbox.quota.leave(1_000);
    const part = await download('Export CSV');
    expect([part.name, part.lines.length]).toEqual(['approvals-open-partial.csv', 96]);

    await sandbox.travel(70 * 60_000);
    const whole = await download('Continue export');
    expect([whole.name, whole.lines.length]).toEqual(['approvals-open.csv', 151]);
    expect(whole.lines[0]).toContain('"Started at (UTC)"');
    expect(whole.lines[1]).toMatch(/"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d"/);

    await press(page, 'Clear filters');
    sandbox.jira.delete('SHOP-2', PEOPLE.ada.accountId);
    await press(page, 'Export a period…');
    await page.getByLabel('First day').fill('2020-01-01');
    await page.getByLabel('Last day').fill('2019-12-31');
    await press(page, 'Export');
    await page.getByText('Choose a last day that isn’t before the first.').waitFor();
    await page.getByLabel('Last day').fill('2099-12-31');
    const period = await download('Export');
    expect([period.name, period.lines.length]).toEqual(['approvals-2020-01-01-to-2099-12-31.csv', 303]);
    expect(period.lines.filter((line) => line.startsWith('"","","","Copied","","Approved"'))).toHaveLength(1);
    await page.getByText(/1 row has no key or title.*only in the audit export/).waitFor();
  }, 120_000);
});
