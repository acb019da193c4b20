import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Sandbox } from '../../sandbox/sandbox';
import { routingWorld } from '../../sandbox/world/checkout';
import { accountId } from '../../sandbox/world/world';
import { openSandbox } from '../support/open-sandbox';
import { openChapter, pageForEach } from './page';
import { followRing, stepOn } from './ring';

const DAY_MS = 86_400_000;

/** Opens the sandbox at the next midnight, when no member has working hours. */
async function open(): Promise<Sandbox> {
  const sandbox = await openSandbox({ world: routingWorld, clock: 'running', port: 0 });
  sandbox.clock.advance(DAY_MS - (sandbox.clock.now() % DAY_MS));
  return sandbox;
}

const opened = pageForEach({ path: '/', open });

const slackOf = (name: string): Locator => opened.page.getByRole('region', { name: `Slack of ${name}` });
const reach = (hint: string): Promise<void> => followRing(opened.page, stepOn(opened.page, hint));

it('plays “Route a bug” at night, from the bug report to a manual reassignment', async () => {
  const { page, sandbox } = opened;
  const priya = slackOf('Priya Nair');
  await page.getByRole('tab', { name: 'Route a bug' }).click();

  await reach('Why Sam Reyes?');
  await page.frameLocator('.work-item iframe').getByText('Why Sam Reyes?').click();
  await reach('Sam’s message');
  expect(sandbox.jira.workItem('SHOP-3')?.assignee).toBe(accountId('sam'));

  await reach('Priya’s Slack');
  await reach('assign the bug to Ben');
  await expect.poll(() => sandbox.jira.workItem('SHOP-3')?.assignee).toBe(accountId('priya'));

  await reach('Baton follows Jira');
  await priya
    .getByText(/Ben Castle is now the assignee/)
    .first()
    .waitFor();
  await followRing(page);
  await page.frameLocator('iframe[title="Baton in Jira"]').getByRole('heading', { name: 'Team load' }).waitFor();
  expect(await slackOf('Lena Vogt').count()).toBe(0);
  await page.getByRole('switch', { name: 'Test controls' }).click();
  await page.getByRole('button', { name: 'Show everyone' }).click();
  await slackOf('Lena Vogt').waitFor();
});

it('plays “Nobody accepts”, from the person on call to the lead', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'Nobody accepts');
  await reach('Baton tells Ada');

  for (const name of ['Sam Reyes', 'Priya Nair'])
    await slackOf(name).getByText('Nobody has accepted yet').last().waitFor();
  await followRing(page);

  expect(sandbox.jira.workItem('SHOP-3')?.assignee).toBe(accountId('sam'));
});

it('plays “A bad day”, in which exactly one offer is sent, by email', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'A bad day');

  await followRing(page);

  expect(sandbox.mail.all().filter(({ subject }) => subject.includes('SHOP-3'))).toHaveLength(1);
  expect(await slackOf('Sam Reyes').getByText('Work offered').count()).toBe(0);
});
