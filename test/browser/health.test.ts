import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import { MINUTE_MS } from '../../src/base/shared/durations';
import { JIRA_DOWN, JIRA_MOSTLY_DOWN } from '../support/jira-outage';
import { PEOPLE, RETURN_POLICY, SHOP_1_NAME, SHOP_2, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { activate, button, pressOn, typeInto } from './keys';
import { addressOf, focusOn, holdCall, pageForEach } from './page';
import { atRest } from './rest';

const opened = pageForEach();

it('shows an outage and the day’s message counts, and saves the retention period by keyboard', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben', 'cleo', 'dev'])]);
  await story.start('Launch');
  await story.hours(3);
  sandbox.faults.add([{ at: 'slack:*', kind: 'server-error', times: 999 }]);
  await story.start('Launch', { place: SHOP_2 });
  await story.settle(10);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByText('Slack hasn’t been reachable since').waitFor();
  await page.getByText('3 messages went by email since then.').waitFor();
  await pressOn(page.locator('summary', { hasText: 'Details' }));
  await pressOn(page.locator('summary', { hasText: 'Show as a table' }));
  await expect.poll(() => page.locator('td[data-label="Fell back"]').allTextContents()).toEqual(['1', '3']);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/changes`);
  await activate(page, 'Edit retention');
  await typeInto(page.getByLabel('Days to keep notifications'), '90');
  await activate(page, 'Save');
  await page.getByText('90 days after its approval').waitFor();
  await focusOn(button(page, 'Edit retention'));
});

it('shows what waits for Jira, and only the outage while Jira can’t confirm the admin', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.start('Release approval');
  sandbox.faults.add(JIRA_MOSTLY_DOWN);
  await story.press('ben', 'approve');
  await story.settle(2);
  const headings = () => page.getByRole('tabpanel').getByRole('heading').allTextContents();

  await page.clock.install();
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByText('Jira: no answer').waitFor();
  await expect.poll(headings).toEqual(['Jira isn’t responding', 'Waiting until Jira is back', '1 decision']);
  expect(await seriousFaults(page)).toEqual([]);

  sandbox.faults.clear();
  sandbox.faults.add([JIRA_DOWN]);
  await page.clock.fastForward(MINUTE_MS);
  await page.getByText('once Jira can confirm that you’re an admin').waitFor();
  await expect.poll(headings).toEqual(['Jira isn’t responding']);

  sandbox.faults.clear();
  await story.settle(6);
  await page.clock.fastForward(MINUTE_MS);
  await page.getByText('Baton is working').waitFor();
});

it('refreshes History and its warning while a message waits, and then stops', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 600 }]);
  await story.start('Launch', { place: RETURN_POLICY });
  sandbox.faults.add([{ ...JIRA_DOWN, at: 'confluence:*' }]);
  await story.settle(12);
  // The sandbox's faults don't affect what the page itself reads.
  await page.route('**/__bridge*', (route) =>
    route.request().postData()?.includes('/wiki/api/v2/pages') ? route.fulfill({ json: {} }) : route.continue(),
  );

  await page.clock.install();
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history`);
  const line = page.getByText('Some messages are waiting because Confluence didn’t respond.');
  await line.waitFor();
  await page.getByRole('row', { name: /title not available.*WAITING for Confluence/ }).waitFor();

  sandbox.faults.clear();
  await story.settle(6);
  await page.clock.fastForward(MINUTE_MS);
  await line.waitFor({ state: 'detached' });
  await page.getByRole('row', { name: /Ben Castle.*SENT/ }).waitFor();

  await atRest(page);
  const held = [await holdCall(page, 'health/services'), await holdCall(page, 'notifications/view')];
  await page.clock.fastForward(2 * MINUTE_MS);
  await atRest(page);
  expect(held.map(({ count }) => count())).toEqual([0, 0]);
});

it('resends requests in Slack that were emailed during an outage', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben', 'cleo'])]);
  sandbox.faults.add([{ at: 'slack:*', kind: 'server-error', times: 999 }]);
  await story.start('Launch');
  await story.settle(2);
  sandbox.faults.clear();
  await story.settle(3);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  const offer = page.getByText('2 open requests went by email');
  await offer.waitFor();
  await activate(page, 'Send to Slack');
  await page.getByRole('cell', { name: 'Cleo Dale' }).waitFor();
  await activate(page, 'Send 2 messages');
  await offer.waitFor({ state: 'detached' });
  await story.settle(1);

  expect([story.messages('ben').length, story.mailsTo('ben').length]).toEqual([1, 1]);
});

it('lists an approver who can’t open the work item, until they get access', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const users = [PEOPLE.ada.accountId, APP_ACCOUNT.accountId];
  await story.define('Launch', [step(['cleo'])]);
  sandbox.jira.restrict('SHOP-1', { users }, PEOPLE.ada.accountId);
  await story.start('Launch');

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  const finding = page.getByText('Cleo Dale has no access to 1 approval');
  await finding.waitFor();

  sandbox.jira.restrict('SHOP-1', { users: [...users, PEOPLE.cleo.accountId] }, PEOPLE.ada.accountId);
  await activate(page, 'Refresh');
  await finding.waitFor({ state: 'detached' });
});

it('names a stuck approval only if the admin can open it', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [
    step(['ben'], { exclude: ['assignee'], asks: { type: 'field', field: { id: 'assignee', name: 'Assignee' } } }),
  ]);
  await story.start('Launch');
  await story.settle(1);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByRole('heading', { name: SHOP_1_NAME }).waitFor();
  sandbox.jira.restrict('SHOP-1', { users: [PEOPLE.ben.accountId, APP_ACCOUNT.accountId] }, PEOPLE.ben.accountId);
  await activate(page, 'Refresh');
  await page.getByRole('heading', { name: 'A work item you can’t open' }).waitFor();
});

it('names the permission that Baton lacks', async () => {
  const { page, sandbox } = opened;
  await fetch(`${sandbox.url}/sandbox/jira/browse-users`, { method: 'POST', body: '{"granted":false}' });
  await storyOf(sandbox).start('Release approval');

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);

  await page.getByText('Baton needs the “Browse users and groups” permission').waitFor();
});

it('lists a type name that doesn’t exist in Jira, and links to the definition', async () => {
  const { page, sandbox } = opened;
  const steps = [step(['cleo'], { when: { op: 'is', fact: 'type', values: ['Incident'] } })];
  await storyOf(sandbox).admin('definitions/save', { definition: { name: 'Launch', steps }, isImport: true });

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await page.getByText('Baton can’t find the type “Incident” in Jira.').waitFor();
  await activate(page, 'Open the definition');

  await page.getByRole('heading', { name: 'Launch', level: 1 }).waitFor();
});

it('counts rate-limited writes to Jira, and reruns a failed action from History', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const at = 'jira:POST /rest/api/3/issue/{id}/transitions';
  await story.define('Launch', [step(['ben'])], {
    terms: { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }] },
  });
  sandbox.faults.add([
    { at, kind: 'rate-limited', retryAfterSeconds: 1, times: 8 },
    { at, kind: 'server-error', status: 400 },
  ]);
  await story.start('Launch');
  await story.decide('ben', 'approve');
  await story.settle(2);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await pressOn(page.locator('summary', { hasText: 'Details' }));
  const limits = page.getByRole('row').filter({ hasText: 'Jira’s rate limit' });
  expect(await limits.locator('td[data-label="24 hours"]').textContent()).toBe('8');

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/history/messages/status=dead`);
  await page.reload();
  await page
    .getByRole('row', { name: /FAILED/ })
    .getByRole('button')
    .click();
  await page.getByText('Jira refused it').waitFor();
  await page.getByText('Fix the cause, then select Try again.').waitFor();
  await activate(page, 'Try again');

  await expect.poll(() => sandbox.jira.workItem('SHOP-1')?.status, { timeout: 20_000 }).toBe('Done');
});

it('cancels the approval of a work item that an admin says was deleted, and keeps the other', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  await story.start('Launch', { place: SHOP_2 });
  sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 2 }]);
  for (const key of ['SHOP-1', 'SHOP-2']) sandbox.jira.delete(key, PEOPLE.ada.accountId);
  sandbox.clock.advance(8 * 86_400_000);
  await story.hours(1);

  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/health`);
  await activate(page, 'It was deleted…');
  await page.getByRole('checkbox', { name: /SHOP-2/ }).check();
  expect(await seriousFaults(page)).toEqual([]);
  await activate(page, 'Cancel approval');

  await page.getByText('Approval cancelled').waitFor();
  expect(await story.admin('approvals/stuck', {})).toMatchObject({
    value: { rows: [{ subject: { url: expect.stringMatching(/SHOP-1$/) } }] },
  });
});

/** Runs in the page. Notes each control that is drawn in another place than before. */
const WATCH_CONTROLS = `
  const places = new WeakMap();
  window.moved = [];
  (function watch() {
    for (const control of document.querySelectorAll('a[href], button, input, summary')) {
      if (!control.checkVisibility()) continue;
      const { x, y } = control.getBoundingClientRect();
      const [place, before] = [Math.round(x) + ',' + Math.round(y), places.get(control)];
      if (before && before !== place) moved.push(control.textContent + ': ' + before + ' to ' + place);
      places.set(control, place);
    }
    requestAnimationFrame(watch);
  })()`;

it('leads with what needs attention, and moves no control while slow calls arrive', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [step(['ben']), step(['dev'], { name: 'Finance' })]);
  await story.define('Audit', [step(['cleo'])]);
  await story.start('Launch', { by: 'cleo' });
  sandbox.jira.setActive(PEOPLE.dev.accountId, false);
  await story.decide('ben', 'approve');
  sandbox.jira.restrict('SHOP-2', { users: [PEOPLE.ada.accountId, APP_ACCOUNT.accountId] }, PEOPLE.ada.accountId);
  await story.start('Audit', { place: SHOP_2 });
  await story.settle(10);
  await page.addInitScript(WATCH_CONTROLS);
  await page.route('**/__bridge*', async (route) => {
    await setTimeout(500);
    await route.continue();
  });
  async function expectStill(address: string, lastText: string): Promise<void> {
    for (const width of [1_200, 400]) {
      await page.goto('about:blank');
      await page.setViewportSize({ width, height: 1_200 });
      await page.goto(address);
      await page.getByText(lastText).waitFor();
      await atRest(page);
      expect.soft(await page.evaluate('moved'), `${lastText} at ${width} px`).toEqual([]);
    }
  }
  const health = `${addressOf('administration', sandbox, 'ada')}#/health`;

  await expectStill(addressOf('my-approvals', sandbox, 'ada'), 'Dev Ellis is deactivated');
  await expectStill(health, 'Cleo Dale has no access');
  const headings = await page.getByRole('tabpanel').getByRole('heading').allTextContents();
  expect.soft(headings.slice(0, 2)).toEqual(['2 things need your attention', 'Dev Ellis is deactivated']);
  await page.getByText('Baton is working').waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  sandbox.faults.add([{ at: 'slack:*', kind: 'server-error', times: 999 }]);
  await story.start('Release approval');
  await story.settle(10);
  await expectStill(health, 'went by email since then');
}, 120_000);
