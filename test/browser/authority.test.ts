import { expect, it } from 'vitest';
import type { ApprovalView } from '../../src/app/contract';
import { accepted, PEOPLE, SHOP_2, step, storyOf } from '../support/story';
import { addressOf, choose, dialogOn, pageForEach, press } from './page';

const { ben, cleo, dev } = PEOPLE;
const opened = pageForEach();

async function chooseAction(name: string): Promise<void> {
  await opened.page.getByRole('button', { name: /^More actions for/ }).click();
  await opened.page.getByRole('menuitem', { name }).press('Enter');
}

const askedIn = ({ steps }: ApprovalView) => steps[0]?.approvers.flatMap(({ id, left }) => (left ? [] : [id]));

it('lets the requester of a direct request remove a person and change the due date', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const chosen = [{ step: 0, people: [ben.accountId, dev.accountId] }];
  accepted(
    await story.onItem('approvals/start', 'cleo', { definitionId: 'def-direct', chosen, requestId: 'request-0' }),
  );
  await sandbox.drain();
  await page.goto(addressOf('approval-context', sandbox, 'cleo', { issueKey: 'SHOP-1' }));
  const dialog = dialogOn(page);
  const dueOn = new Date(sandbox.clock.now() + 3 * 86_400_000).toISOString().slice(0, 10);

  await chooseAction('Remove an approver');
  await choose(dialog, 'Approver', 'Dev');
  await press(dialog, 'Remove');
  await page.getByText('You removed an approver').waitFor();
  await chooseAction('Change the due date');
  await dialog.getByRole('textbox', { name: 'Due date' }).fill(dueOn);
  await press(dialog, 'Save');
  await page.getByText('You changed the due date').waitFor();

  const approval = await story.approval('cleo');
  expect([askedIn(approval), approval.dueOn]).toEqual([[ben.accountId], dueOn]);
});

it('asks before it reassigns someone into a second step, in the panel and in bulk', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Budget', [step(['ben'], { name: 'Manager' }), step(['cleo'], { name: 'Finance' })]);
  await story.define('Travel', [step(['ben'])]);
  await story.start('Budget');
  await story.start('Travel', { place: SHOP_2 });
  await story.start('Budget', { place: SHOP_2 });
  await story.settle(0.1);
  const warning = 'Cleo Dale also has a say in another step';

  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  const dialog = dialogOn(page);
  await chooseAction('Reassign');
  await choose(dialog, 'New approver', 'Cleo');
  await dialog.getByLabel('Reason').fill('Ben is away');
  await press(dialog, 'Reassign');
  await dialog.getByText(warning).waitFor();
  expect(askedIn(await story.approval())).toEqual([ben.accountId]);
  await press(dialog, 'Reassign anyway');
  await page.getByText('You reassigned').waitFor();
  expect(askedIn(await story.approval())).toEqual([cleo.accountId]);

  await story.settle(0.1);
  await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/all`);
  await press(page, 'Approver');
  await page.getByRole('option', { name: 'Ben Castle' }).click();
  await page.getByText('2 approvals').waitFor();
  await page.getByRole('checkbox', { name: 'Select all' }).check();
  await press(page, 'Reassign…');
  await choose(page, 'To', 'Cleo Dale');
  await page.getByRole('textbox', { name: 'Reason' }).fill('Ben is away');
  await press(page, 'Reassign');
  await page.getByText(warning).waitFor();
  expect(askedIn(await story.approval('ada', SHOP_2))).toEqual([ben.accountId]);
  await press(page, 'Reassign anyway');
  await page.getByText('Reassigned 2 approvals to Cleo Dale.').waitFor();
});

it('warns a voter that voting to reject would also end an earlier approval', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Launch', [
    step(['ben'], { vote: { options: [{ name: 'Go' }, { name: 'Stop', rejects: true }] } }),
  ]);
  await story.start('Launch');
  accepted(await story.decide('ben', 'vote', { options: [0] }));
  await story.start('Launch');
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));

  await page.getByRole('button', { name: /^Vote/ }).press('Enter');

  await dialogOn(page).getByText('A rejection also ends the approval from').waitFor();
});

it('lets a Jira admin remove an approver with a reason, and extend a definition’s due date', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Budget', [step(['ben', 'dev'], { deadline: { dueInMinutes: 60 } })]);
  await story.start('Budget', { by: 'cleo' });
  await page.goto(addressOf('approval-context', sandbox, 'ada', { issueKey: 'SHOP-1' }));
  const dialog = dialogOn(page);
  const twoDaysOn = sandbox.clock.now() + 2 * 86_400_000;

  await chooseAction('Remove an approver');
  await choose(dialog, 'Approver', 'Dev');
  await press(dialog, 'Remove');
  await dialog.getByText('Enter a reason.').waitFor();
  await dialog.getByLabel('Reason').fill('Changed teams');
  await press(dialog, 'Remove');
  await page.getByText('Removed by Ada Brook: “Changed teams”').waitFor();
  await chooseAction('Extend the due date');
  await dialog.getByLabel('New due date').fill(new Date(twoDaysOn + 86_400_000).toISOString().slice(0, 10));
  await press(dialog, 'Extend');
  await page.getByText('You changed the due date').waitFor();

  expect((await story.approval()).steps[0]?.dueAt).toBeGreaterThan(twoDaysOn);
});
