import { expect, it } from 'vitest';
import { MACRO_LINE } from '../../sandbox/confluence/macro';
import { PEOPLE, RETURN_POLICY as place, step, storyOf } from '../support/story';
import { addressOf, dialogOn, pageForEach, press } from './page';

const opened = pageForEach();

it('shows a refused transition in the panel, and runs it again', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Go', [step(['ben'])], {
    terms: { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }] },
  });
  sandbox.faults.add([
    { at: 'jira:POST /rest/api/3/issue/{id}/transitions', kind: 'server-error', status: 400, times: 1 },
  ]);
  await story.start('Go');
  await story.decide('ben', 'approve');
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  const failure = page.getByText('Baton couldn’t change the status to Done.');
  await failure.waitFor();

  await press(page, 'Try again');

  await failure.waitFor({ state: 'detached' });
  await sandbox.drain();
  expect(sandbox.jira.workItem('SHOP-1')?.status).toBe('Done');
});

it('submits again from the macro in one dialog', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.editPage(place.id, PEOPLE.ada.accountId, { text: MACRO_LINE });
  await story.start('Policy page', { place });
  await story.decide('ben', 'request-changes', { place, comment: 'Sixty days.' });
  await page.goto(`${sandbox.url}/#page-${place.id}`);
  const macro = page.frameLocator('iframe[title="Approvals macro"]');

  await press(macro, 'Submit again…');
  await dialogOn(page).getByRole('textbox').fill('Thirty is the law.');
  await press(dialogOn(page), 'Submit again');

  await macro.getByText('is waiting for approval').waitFor();
});

it('names the special cases that follow and those that don’t when a request is reworded', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/templates/approval.request`);
  const message = page.getByRole('textbox', { name: 'Message', exact: true });
  const hint = page.getByText(/“Automatic start” uses this text too.*still have the default text: Vote,/);
  await message.waitFor();
  expect(await hint.count()).toBe(0);

  await message.fill('Please have a look.');

  await hint.waitFor();
  for (const name of ['Edit “To a delegate”', 'Edit “In a channel”'])
    await page.getByRole('button', { name }).waitFor();
});

it('stops saying how long an approval is valid once it is outdated', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const terms = { undoMinutes: 0, changes: { onChange: 'ask-again' }, validity: { days: 365 } };
  await story.define('Go', [step(['ben'])], { terms });
  await story.start('Go');
  await story.decide('ben', 'approve');
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  await page.getByText('Valid until').waitFor();

  await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  await page.reload();

  await page.getByText('Outdated: changed since it was approved', { exact: true }).waitFor();
  expect(await page.getByText('Valid until').count()).toBe(0);
});

it('keeps an objection in view after the approval is cancelled', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Legal', [step(['ben', 'cleo'], { quorum: { type: 'any' }, comment: 'on-reject' })]);
  await story.start('Legal');
  await story.decide('ben', 'reject', 'Clause 7 makes us liable.');
  await story.cancel('ada');

  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));

  await page.getByText('Cancelled', { exact: true }).waitFor();
  await expect.poll(() => page.getByText('Clause 7 makes us liable.').isVisible()).toBe(true);
});
