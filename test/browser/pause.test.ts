import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { LISTENING_POLL_MS } from '../../static/app/src/polling/schedule';
import { seriousFaults } from './axe';
import { addressOf, dialogOn, pageForEach, press } from './page';
import { openBusyCompany, openScreen, SCREENS } from './screens';

const opened = pageForEach({ open: async () => (await openBusyCompany()).sandbox });

const PAUSED = /^Baton is paused until \d+:\d\d\s[AP]M$/;
const DETAILS = 'shared by all sites that use Baton';

/** Uses up the quota, and lets Baton find out. */
async function pause(): Promise<void> {
  const { sandbox } = opened;
  sandbox.quota.leave(0);
  const accountId = sandbox.world.people[0]?.accountId ?? '';
  await sandbox.invoke({ module: 'settings', functionKey: 'retention/get', payload: {}, accountId });
}

async function endPause(): Promise<void> {
  const { page, sandbox } = opened;
  sandbox.clock.advance(sandbox.quota.state().resetsAt - sandbox.clock.now());
  await page.clock.fastForward(30_000);
  await page.getByText(PAUSED).first().waitFor({ state: 'detached' });
}

function recordCalls(page: Page): readonly string[] {
  const calls: string[] = [];
  page.on('request', (request) => {
    const { cmd, data } = request.postDataJSON() ?? {};
    if (cmd === 'invoke') calls.push(data.functionKey);
  });
  return calls;
}

/** The settings pages share their frame, and so do the forms of each other module type. */
const ONE_OF_EACH = SCREENS.filter(
  ({ module: { type } }, index) =>
    type === 'jira:globalPage' || SCREENS.findIndex(({ module }) => module.type === type) === index,
);

// Customers aren't told about the pause.
const TOLD_SCREENS = ONE_OF_EACH.filter(({ module }) => module.place !== 'portal');

it('shows when Baton’s pause ends on each kind of screen, without an error', async () => {
  const { page, sandbox } = opened;
  const shown = (text: string | RegExp) => page.getByText(text).filter({ visible: true }).count();
  await pause();

  for (const screen of TOLD_SCREENS) {
    await openScreen(page, sandbox, screen);
    const isSettings = ['jira:adminPage', 'jira:projectSettingsPage'].includes(screen.module.type);

    expect.soft(await shown(PAUSED), screen.name).toBe(1);
    expect.soft(await shown(DETAILS), screen.name).toBe(isSettings ? 1 : 0);
    expect.soft(await shown(/Couldn’t|went wrong|UTC\b.*limit/), screen.name).toBe(0);
    if (isSettings) expect.soft(await page.getByRole('button').count(), screen.name).toBe(0);
    expect.soft(await seriousFaults(page), screen.name).toEqual([]);
  }
});

it('shows only the banner on a settings page, repeats no call, and loads the page when the pause ends', async () => {
  const { page, sandbox } = opened;
  await pause();
  await page.clock.install();
  const calls = recordCalls(page);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await page.getByRole('alert').getByText(PAUSED).waitFor();
  await expect.poll(() => calls).toContain('definitions/list');

  await page.clock.runFor(20_000);
  expect(calls.filter((name) => name === 'definitions/list').length).toBeLessThanOrEqual(2);
  await endPause();

  await page.getByText('Release approval').first().waitFor();
});

it('keeps the page and a typed value if the pause begins while an admin is working', async () => {
  const { page, sandbox } = opened;
  await page.clock.install();
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/automation`);
  await press(page, 'Create token');
  await page.getByLabel('Name').fill('Deploy pipeline');
  await pause();

  await press(page, 'Create');
  await page.getByRole('dialog').getByText('Try again then.').waitFor();
  await page.getByText(DETAILS).waitFor();
  await endPause();

  expect(await page.getByLabel('Name').inputValue()).toBe('Deploy pipeline');
  await press(page, 'Try again');
  await page
    .getByRole('cell', { name: 'Deploy pipeline' })
    .or(page.getByRole('rowheader', { name: 'Deploy pipeline' }))
    .first()
    .waitFor();
});

it('keeps the approvals in an open panel, and shows the pause in its dialogs too', async () => {
  const { page, sandbox } = opened;
  await page.clock.install();
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));
  await page.getByRole('article').first().waitFor();

  await pause();
  sandbox.clock.advance(60_000);
  await page.clock.fastForward(LISTENING_POLL_MS);
  await page.getByText(PAUSED).waitFor();
  expect(await page.getByRole('article').count()).toBeGreaterThan(0);
  expect(await seriousFaults(page)).toEqual([]);

  await press(page, 'Reject');
  await dialogOn(page).getByText(PAUSED).waitFor();
  await endPause();
});
