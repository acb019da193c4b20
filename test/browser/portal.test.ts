import { expect, it } from 'vitest';
import { createSandbox } from '../../sandbox/sandbox';
import { CUSTOMER, companyWorld } from '../../sandbox/world/service-desk';
import { step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { wordsOn } from './budget';
import { pageForEach } from './page';

const opened = pageForEach({
  testControls: true,
  open: () => createSandbox({ port: 0, world: companyWorld, log: () => {} }),
});

it('shows a customer the verdict of their request with one call', async () => {
  const { page, sandbox } = opened;
  const startWhen = { op: 'is', fact: 'project', values: ['HELP'] };
  await storyOf(sandbox).define('Hardware order', [step(['ben'])], { startWhen, terms: { portal: true } });
  await page.goto(`${sandbox.url}/#portal/`);
  await page.getByLabel('You are').selectOption(CUSTOMER.accountId);
  const form = page.getByRole('form', { name: 'Raise a request' });
  await form.getByLabel('Summary').fill('A laptop for design work');
  await form.getByLabel('Summary').press('Enter');
  await page.waitForURL(/HELP-2/);
  await sandbox.drain();
  await page.frameLocator('iframe[title="Approvals in the portal"]').getByText('Waiting for approval').waitFor();

  await page.goto('about:blank');
  const calls: string[] = [];
  page.on('request', (request) => calls.push(...(request.postData()?.match(/"(invoke|fetchProduct)"/g) ?? [])));
  await page.goto(`${sandbox.url}/apps/portal-request/?accountId=${CUSTOMER.accountId}&issueKey=HELP-2`);
  await expect.poll(() => wordsOn(page)).toBe(5);
  expect(await seriousFaults(page)).toEqual([]);
  expect(calls).toHaveLength(1);
});
