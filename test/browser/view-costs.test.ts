import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import type { Approval } from '../../src/approvals/core/model';
import { openFilledSite } from '../support/filled-site';
import { PEOPLE, RETURN_POLICY } from '../support/story';
import { addressOf, pageForEach, press } from './page';
import { measureScreen, openBusyCompany, SCREENS } from './screens';

describe('the settings', () => {
  const opened = pageForEach({ open: async () => (await openBusyCompany()).sandbox, allowed: /ERR_FAILED/ });

  async function view(route: string): Promise<number> {
    const screen = SCREENS.find(({ name }) => name === `administration/${route}`);
    if (screen === undefined) throw new Error(`there is no page ${route}`);
    return (await measureScreen(opened.page, opened.sandbox, screen)).points;
  }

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
  }, 120_000);
});
