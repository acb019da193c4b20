import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Sandbox } from '../../sandbox/sandbox';
import { companyWorld } from '../../sandbox/world/service-desk';
import { accountId } from '../../sandbox/world/world';
import { openSandbox } from '../support/open-sandbox';
import { openChapter, pageForEach } from './page';
import { followRing, stepOn } from './ring';

const DAY_MS = 86_400_000;

/** Opens the sandbox at the next midnight, during Omar's shift. */
async function open(): Promise<Sandbox> {
  const sandbox = await openSandbox({ world: companyWorld, clock: 'running', port: 0 });
  sandbox.clock.advance(DAY_MS - (sandbox.clock.now() % DAY_MS));
  return sandbox;
}

const opened = pageForEach({ path: '/', open });

const slackOf = (name: string): Locator => opened.page.getByRole('region', { name: `Slack of ${name}` });
const reach = (step: string): Promise<void> => followRing(opened.page, stepOn(opened.page, step));

async function acceptAs(name: string, because: RegExp): Promise<void> {
  const panel = opened.page.frameLocator('.work-item iframe');
  await reach(`Why ${name}?`);
  await panel.getByText(`Why ${name}?`).click();
  await panel.getByText(because).first().waitFor();
  await followRing(opened.page);
}

it('plays “A customer asks” by following the ring', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'A customer asks');
  await followRing(page);

  await page.frameLocator('.portal iframe').getByText('Approved').waitFor();
  expect(sandbox.jira.workItem('HELP-2')).toMatchObject({
    assignee: accountId('omar'),
    description: 'why she needs it',
  });
});

it('plays “Approve, then assign”, in which the rejected request is offered to no one', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'Approve, then assign');
  await reach('Cleo also needs a laptop');
  await page.frameLocator('.work-item iframe').getByText('Offered to no one').waitFor();
  await acceptAs('Omar Haddad', /waited for the approval/);

  expect(['HELP-2', 'HELP-3'].map((key) => sandbox.jira.workItem(key)?.assignee)).toEqual([
    undefined,
    accountId('omar'),
  ]);
  for (const name of ['Nora Lind', 'Omar Haddad']) expect(await slackOf(name).getByText('HELP-2').count()).toBe(0);
});

it('plays “The priority comes late”, from the agent on shift to the person on call', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'The priority comes late');
  await acceptAs('Yuki Tanaka', /priority changed to Highest/);

  expect(sandbox.jira.workItem('HELP-2')?.assignee).toBe(accountId('yuki'));
  expect(
    await slackOf('Omar Haddad')
      .getByRole('button', { name: /^Accept/ })
      .count(),
  ).toBe(0);
});

it('plays “A shift ends”, from the night shift to the day shift', async () => {
  const { page, sandbox } = opened;
  await openChapter(page, 'A shift ends');
  await reach('Baton asks the next agent');
  await slackOf('Omar Haddad').getByText('Your shift ended').first().waitFor();
  await acceptAs('Nora Lind', /asked before/);

  expect(sandbox.jira.workItem('HELP-2')?.assignee).toBe(accountId('nora'));
});
