import { expect, it } from 'vitest';
import { CUSTOMER, companyWorld } from '../../sandbox/world/service-desk';
import { openSandbox } from '../support/open-sandbox';
import { accepted, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { wordsOn } from './budget';
import { pageForEach } from './page';

const opened = pageForEach({
  testControls: true,
  open: () => openSandbox({ port: 0, world: companyWorld }),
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

it('lets a customer submit again with the keyboard, and keeps a note that is refused', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const startWhen = { op: 'is', fact: 'project', values: ['HELP'] };
  const steps = [step(['ben'], { allow: { requestChanges: true } })];
  await story.define('Hardware order', steps, { startWhen, terms: { portal: true } });
  const { id, key } = sandbox.jira.raise('HELP', { summary: 'A laptop' }, CUSTOMER.accountId);
  await story.settle(1);
  await story.press('ben', 'request-changes-form');
  await story.submit('ben', { comment: 'Would last year’s model do?' });
  await page.goto(`${sandbox.url}/#portal/${key}`);
  await page.getByLabel('You are').selectOption(CUSTOMER.accountId);
  const box = page.frameLocator('.portal iframe');
  const note = box.getByLabel('Your note');
  async function send(text: string): Promise<void> {
    await note.fill(text);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  }

  await box.getByText('Would last year’s model do?').waitFor();
  await send('a'.repeat(2_001));
  await box.getByRole('alert').getByText('Shorten your reply').waitFor();
  expect(await note.inputValue()).toHaveLength(2_001);
  await send('Yes, that is fine.');
  await box.locator(':focus', { hasText: 'You submitted your request again' }).waitFor();
  await box.getByText('Waiting for approval').waitFor();

  await sandbox.drain();
  accepted(await story.decide('ben', 'approve', { place: { kind: 'work-item', id }, comment: 'Only this once.' }));
  await story.settle(1);
  await page.getByRole('heading', { name: 'A laptop', exact: true }).click();
  await page.getByRole('button', { name: '+1 min' }).click();
  await box.getByText('Approved').waitFor();
  expect(JSON.stringify(sandbox.jira.workItem(key)?.comments)).toContain('Ben Castle');
  await page.locator('.portal .comments').getByText('Yes, that is fine.').waitFor();
  expect(await page.locator('.portal').textContent()).not.toMatch(/Only this once|in Jira on/);
});
