import { expect, it } from 'vitest';
import type { Sandbox } from '../../sandbox/sandbox';
import { withAuthor } from '../../sandbox/world/author';
import { defaultWorld } from '../../sandbox/world/world';
import { openSandbox } from '../support/open-sandbox';
import { accepted, storyOf } from '../support/story';
import { dialogOn, pageForEach } from './page';
import { followRing, stepOn } from './ring';

const MAX_CLICKS = 4;

/** An admin has only connected Slack. There is no definition. */
async function openFreshInstallation(): Promise<Sandbox> {
  const world = withAuthor(defaultWorld);
  const sandbox = await openSandbox({ world, prepare: false, clock: 'running', port: 0 });
  await sandbox.reinstall();
  const credentials = { botToken: world.workspaces[0]?.app.token, signingSecret: sandbox.signingSecret };
  accepted(await storyOf(sandbox).admin('slack/connect', credentials));
  return sandbox;
}

const opened = pageForEach({ path: '/', open: openFreshInstallation });

it('plays “Ask anyone”: an author without Jira gets a page approved, and the macro and space page show a later edit', async () => {
  const { page, sandbox } = opened;
  const macro = page.frameLocator('iframe[title="Approvals macro"]');
  const row = page.frameLocator('iframe[title="Approvals in Confluence"]').getByRole('row', { name: 'Remote work' });
  const dialog = dialogOn(page);
  const reach = (step: string) => stepOn(page, step).waitFor();
  await page.getByRole('tab', { name: 'Ask anyone' }).click();
  await page.getByRole('heading', { name: 'Remote work' }).waitFor();

  // The browser counts the clicks in every frame that opens from here on, and in the macro.
  let clicks = 0;
  const COUNT = `addEventListener('pointerdown', () => window.countClick(), true)`;
  await page.exposeFunction('countClick', () => clicks++);
  await page.addInitScript(COUNT);
  await macro.getByText('No approval yet').waitFor();
  for (const frame of page.frames()) await frame.evaluate(COUNT);

  await macro.getByRole('button', { name: 'Request approval' }).click();
  await dialog.getByRole('combobox', { name: 'Approvers' }).click();
  for (const name of ['Ben Castle', 'Cleo Dale']) {
    await page.keyboard.type(name.slice(0, 3));
    await dialog.getByRole('option', { name }).waitFor();
    await expect.poll(() => dialog.getByRole('option').count()).toBe(1);
    await page.keyboard.press('Enter');
  }
  await dialog.getByRole('button', { name: 'Request approval' }).click();
  await macro.getByText('Version 1 is waiting for approval').waitFor();
  expect(clicks).toBeGreaterThan(1);
  expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);

  await reach('Baton asks both in Slack');
  for (const name of ['Ben Castle', 'Cleo Dale']) {
    const slack = page.getByRole('region', { name: `Slack of ${name}` });
    await slack.getByRole('button', { name: 'Approve', exact: true }).click();
  }
  await macro.getByText('Approved, final at').waitFor();
  // Until the time to undo is over, the row says so too.
  await sandbox.travel(10 * 60_000);
  await followRing(page, stepOn(page, 'The list links to'));
  await row.getByText('Approved', { exact: true }).waitFor();
  await row.getByText('Ben Castle').waitFor();

  await followRing(page, stepOn(page, 'The new version isn’t approved'));
  await macro.getByText('Approval outdated').waitFor();
  await sandbox.drain();
  await followRing(page);
  await row.getByText('Hana Ito edited the page').waitFor();
  await row.getByText('Version 1').waitFor();
});
