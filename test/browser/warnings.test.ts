import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { TEAM } from '../support/story';
import { confirm, pickInMenu } from './keys';
import { addressOf, pageForEach } from './page';

const opened = pageForEach({
  open: () => openSandbox({ world: companyWorld, past: true, port: 0 }),
});

async function open(module: string, route: string): Promise<Page> {
  await opened.page.goto(`${addressOf(module, opened.sandbox, 'ada')}#/${route}`);
  return opened.page;
}

async function follow(link: Locator): Promise<Page> {
  const [popup] = await Promise.all([opened.page.waitForEvent('popup'), link.click()]);
  return popup;
}

it('leads from Team load to blocked work, and from a pool’s warning to the member’s removal, and has no warning about correct rules', async () => {
  const page = await open('my-approvals', 'load');
  const search = await follow(page.getByRole('listitem', { name: 'Tom Okafor' }).getByRole('link'));
  await search.getByText(/Split parcels by warehouse.*Flagged/).waitFor();
  await pickInMenu(page, 'Tom Okafor', 'Edit');
  await page.getByRole('button', { name: 'Save' }).click();
  const warning = page.getByText('Lena Vogt is deactivated and gets no work.');
  await warning.waitFor();

  await pickInMenu(page, 'Lena Vogt', 'Remove from pool');
  await confirm(page, 'Remove');

  await page.getByRole('listitem', { name: 'Lena Vogt' }).waitFor({ state: 'detached' });
  await warning.waitFor({ state: 'detached' });

  await open('administration', 'routing');
  await page.getByText('Hardware needs approval').waitFor();
  expect(await page.getByText('can’t check whether').count()).toBe(0);
});

it.each([
  ['health', 'Authorize again'],
  ['get-started', 'Baton no longer has access to Lighthouse.'],
])(
  'shows a revoked token at once under %s, after a page had just seen the workspace connected',
  async (route, text) => {
    const page = await open('administration', 'slack');
    await page.getByText('Connected', { exact: true }).waitFor();
    opened.sandbox.slack.revoke(TEAM);
    await opened.sandbox.travel(1_000);

    await page.evaluate((hash) => {
      location.hash = hash;
    }, `#/${route}`);

    await page.getByText(text).first().waitFor({ timeout: 10_000 });
  },
);

it('lets the company authorize a revoked workspace again, and add another', async () => {
  opened.sandbox.slack.revoke(TEAM);
  await opened.sandbox.travel(1_000);
  const page = await open('administration', 'people');
  await page.getByRole('button', { name: 'Authorize again' }).click();
  await page.getByText('1 of 10 workspaces').waitFor();
  const advice = page.getByText('public distribution');
  const again = await follow(page.getByRole('button', { name: 'Authorize again' }));
  expect(await advice.count()).toBe(0);
  await again.getByRole('button', { name: 'Allow' }).click();
  await page.getByText('Connected', { exact: true }).waitFor();

  const consent = await follow(page.getByRole('button', { name: 'Connect a workspace' }));
  await advice.waitFor();
  await consent.getByLabel('Who are you').selectOption('T0RETAIL1/U0ADA0002');
  await consent.getByRole('button', { name: 'Allow' }).click();

  await page.getByRole('article', { name: 'Lighthouse Retail' }).waitFor();
});
