import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { Checkout } from '../support/checkout';
import { PEOPLE, step } from '../support/story';
import { addressOf, choose, dialogOn, focusOn, isLeftOf, pageForEach, press, pressKeys } from './page';
import { measureScreen, openBusyCompany, SCREENS, stopPolling } from './screens';

let company: Checkout;
const opened = pageForEach({
  async open() {
    company = await openBusyCompany();
    return company.sandbox;
  },
});

async function openPanel(by: string, issueKey = 'SHOP-1'): Promise<Page> {
  await opened.page.goto(addressOf('approval-context', opened.sandbox, by, { issueKey }));
  await opened.page.getByRole('article').first().waitFor();
  return opened.page;
}

const button = (name: string): Locator => opened.page.getByRole('button', { name, exact: true });
const headings = (): Promise<string[]> => opened.page.locator('h2').allTextContents();
const WAITING_FOR_YOU = expect.stringMatching(/^Waiting for you/);

async function chooseAction(name: string, approval = 'Release approval'): Promise<void> {
  await press(opened.page, `More actions for ${approval}`);
  await opened.page.getByRole('menuitem', { name }).press('Enter');
}

it.each(SCREENS.filter(({ name }) => name === 'approval-context'))(
  'shows the approval and the assignment, with people’s names, using one call and at most 120 KB of script',
  async (screen) => {
    const { page, sandbox } = opened;
    await stopPolling(page);

    const { calls, scriptBytes } = await measureScreen(page, sandbox, screen);

    expect(calls).toEqual(['panel/watch']);
    expect(scriptBytes).toBeLessThanOrEqual(120_000);
    expect(await headings()).toEqual([WAITING_FOR_YOU, 'Waiting for Sam Reyes to accept']);
    await page.getByText('Requested by Ada Brook').waitFor();
  },
);

it('automatically loads the missing data if the first response is incomplete', async () => {
  const result = { ok: true, value: { view: { viewer: PEOPLE.ben.accountId, names: {} } } };
  await opened.page.route('**/__bridge*', (route) =>
    route.request().postData()?.includes('panel/watch') ? route.fulfill({ json: { result } }) : route.continue(),
  );

  const page = await openPanel('ben', 'SHOP-3');

  await page.getByText('Requested by Ada Brook').waitFor();
  await page.getByText('Waiting for Sam Reyes to accept').waitFor();
});

it('lists the approval that is waiting for the viewer first, and keeps it in place once it is decided', async () => {
  await company.define('Legal', [step(['cleo'])]);
  await company.start('Legal');
  await openPanel('sam', 'SHOP-3');
  expect(await headings()).toEqual(['Work offered to you', expect.stringMatching(/^Waiting for Ben Castle/)]);
  await opened.page.setViewportSize({ width: 300, height: 800 });
  await openPanel('ben');
  const reject = await button('Reject').boundingBox();

  await button('Approve').dblclick({ delay: 150 });

  expect(isLeftOf(reject, await button('Undo').boundingBox())).toBe(true);
  await expect
    .poll(() => opened.page.locator('header + .facts li:first-child').allTextContents())
    .toEqual(['Release approval', 'Legal']);
  await button('Undo').click();
  await button('Approve').waitFor();
});

it('moves the focus off Approve, so that a second press can’t decide the next step', async () => {
  await company.cancel('ada');
  await company.define('Twice', [step(['ben']), step(['ben'], { name: 'Again' })]);
  await company.start('Twice');
  const page = await openPanel('ben');

  await press(page, 'Approve');
  await page.locator('[aria-current="step"]').getByText('Again').waitFor();

  await focusOn(page.getByRole('article', { name: 'Twice' }));
});

it('rejects by keyboard alone, and keeps the comment of a closed dialog only for that dialog', async () => {
  const page = await openPanel('ben');
  const comment = dialogOn(page).getByRole('textbox');

  await pressKeys(page, 'Tab', 'Tab', 'Tab', 'Enter');
  await focusOn(comment);
  await page.keyboard.type('No rollback plan');
  await pressKeys(page, 'Escape');
  await focusOn(button('Reject'));
  await chooseAction('Approve with a comment', 'Release approval');
  expect(await comment.inputValue()).toBe('');
  await press(dialogOn(page), 'Cancel');
  await press(page, 'Reject');
  await focusOn(comment);
  await pressKeys(page, 'Control+Enter');

  await focusOn(page.getByRole('article', { name: 'Release approval' }));
  await page.getByRole('blockquote').getByText('No rollback plan').waitFor();
  expect((await company.approval()).state).toBe('rejected');

  await page.reload();
  await page.getByRole('article').filter({ hasText: 'You rejected it' }).getByText('No rollback plan').waitFor();
});

it('shows no card that repeats Jira, and keeps its actions', async () => {
  const page = await openPanel('ben');
  await press(page, 'Change assignee');
  await page.getByRole('menuitem', { name: 'Take over' }).waitFor();
  expect(await headings()).toEqual([WAITING_FOR_YOU]);

  await openPanel('ben', 'SHOP-2');
  await button('Find an assignee').waitFor();
  expect(await headings()).toEqual([WAITING_FOR_YOU]);
  await press(page, 'Find an assignee');
  await focusOn(page.getByRole('article', { name: 'Assignment' }));
});

it('warns before starting a duplicate of a running approval, and shows the new one first, with the focus', async () => {
  const page = await openPanel('ada');
  const dialog = dialogOn(page);

  await press(page, 'Request approval');
  await focusOn(dialog.getByRole('combobox'));
  await dialog.getByRole('button', { name: 'Show it' }).waitFor();
  await pressKeys(page, 'Tab', 'Enter');
  await dialog.getByText('Ben Castle and Cleo Dale').waitFor();
  await press(dialog, 'Request approval');

  const cards = page.getByRole('article', { name: 'Release approval' });
  await cards.nth(1).waitFor();
  await focusOn(cards.first());
});

it('explains only once why an approval can’t start, and starts it after the cause is fixed', async () => {
  const { jira } = opened.sandbox;
  const ada = PEOPLE.ada.accountId;
  await company.define('Legal', [step(['cleo'])]);
  const page = await openPanel('ada');
  const dialog = dialogOn(page);
  const refusal = dialog.getByText(/^Baton can’t/);
  jira.restrict('SHOP-1', { users: [ada] }, ada);

  await press(page, 'Request approval');
  await focusOn(dialog.getByRole('combobox'));
  await page.keyboard.type('Legal');
  await pressKeys(page, 'Enter');
  const ofPreview = await refusal.elementHandle();
  await press(dialog, 'Request approval');
  await ofPreview?.waitForElementState('hidden');
  expect(await refusal.count()).toBe(1);

  jira.restrict('SHOP-1', undefined, ada);
  await press(dialog, 'Request approval');
  await focusOn(page.getByRole('article', { name: 'Legal' }));
});

it('reassigns and cancels an approval, and shows the reassignment in the history', async () => {
  const page = await openPanel('ada');
  const dialog = dialogOn(page);

  await chooseAction('Reassign');
  await press(dialog, 'Reassign');
  await dialog.getByText('Enter a reason.').waitFor();
  await choose(dialog, 'New approver', 'Dev');
  await choose(dialog, 'Instead of', 'Cleo');
  await dialog.getByLabel('Reason').fill('Cleo is traveling');
  await press(dialog, 'Reassign');
  await page.getByText('Dev Ellis', { exact: true }).waitFor();
  await chooseAction('Cancel approval');
  await focusOn(dialog.getByLabel('Reason (optional)'));
  await page.keyboard.type('The release is postponed');
  await pressKeys(page, 'Tab', 'Tab', 'Enter');
  await page.getByText('You cancelled this approval: The release is postponed').waitFor();
  await page.getByText('Cancelled', { exact: true }).waitFor();
  await chooseAction('History');

  await dialog.getByText('Cleo is traveling').waitFor();
});

it('records a vote, and lets the moderator break the tie', async () => {
  const vote = {
    options: [{ name: 'Red' }, { name: 'Blue' }],
    choice: 'single',
    moderator: PEOPLE.ben.accountId,
    tie: 'moderator',
  };
  await company.define('Color', [step(['ben', 'cleo'], { vote })]);
  await company.start('Color');
  await company.decide('cleo', 'vote', { options: [0] });
  const page = await openPanel('ben');
  const dialog = dialogOn(page);

  await press(page, 'Vote');
  await dialog.getByRole('radio', { name: 'Blue' }).check();
  await press(dialog, 'Vote');
  await press(page, 'Close vote');
  await dialog.getByRole('radio', { name: 'Red' }).check();
  await company.withdraw('cleo');
  await press(dialog, 'Close vote');

  await dialog.getByText('The votes have changed').waitFor();
  await dialog.getByText('“Blue” wins.').waitFor();
  expect((await company.approval()).state).toBe('pending');
  await press(dialog, 'Close vote');
  await page.getByRole('listitem').getByText('BlueWins with 1 vote').waitFor();
});

it('says once what changed since the viewer was asked, and approves only after a confirmation', async () => {
  await company.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  const page = await openPanel('ben');
  await page.getByText('Changed since you were asked').waitFor();
  expect(await page.getByRole('article').getByText('Twice the price').count()).toBe(1);

  await press(page, 'Approve');
  await dialogOn(page).getByRole('heading', { name: 'Approve the changed version?' }).waitFor();
  await dialogOn(page).getByText('This work item changed after you were asked.').waitFor();
  await press(dialogOn(page), 'Approve');

  await page.getByRole('article').getByText('You approved').waitFor();
});

it('opens a long dialog at its top, and lets a screen reader hear its question and its warning', async () => {
  const paragraphs = (limit: number) => ({
    type: 'doc',
    version: 1,
    content: ['Hotels', 'Meals', 'Taxis', 'Gifts'].map((name) => ({
      type: 'paragraph',
      content: [{ type: 'text', text: `${name} may cost ${limit} euros. ${'Keep the receipt. '.repeat(9)}` }],
    })),
  });
  await company.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Limits', description: paragraphs(450) });
  const page = await openPanel('ben');

  await press(page, 'Approve');

  const form = dialogOn(page).getByRole('form', { name: /^Approve the changed version\?/ });
  const comment = form.getByRole('textbox');
  await focusOn(comment);
  const scrolling = await form
    .locator('> div')
    .evaluate((part) => [part.scrollTop, part.scrollHeight > part.clientHeight]);
  expect(scrolling).toEqual([0, true]);
  const description = () =>
    comment.evaluate((field) =>
      field
        .getAttribute('aria-describedby')
        .split(' ')
        .map((id) => field.ownerDocument.getElementById(id).textContent)
        .join(' '),
    );
  expect(await description()).toMatch(/This work item changed after you were asked\.\s+Ctrl\+Enter sends\.$/);
  await comment.fill('x'.repeat(1_900));
  await expect.poll(description).toContain('100 characters left.');
});

it('refuses the first decision after each edit, from a button or a dialog, and keeps the comment', async () => {
  // The panel must not hear of the edits by itself.
  company.sandbox.faults.add([{ at: 'realtime:deliver', kind: 'lost', times: 1_000 }]);
  const page = await openPanel('ben');
  await company.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Twice the price' });
  await press(page, 'Approve');
  await page.getByText('Read the new version').waitFor();
  await page.getByRole('status').getByText('to “Twice the price”').waitFor();

  await press(page, 'Reject');
  await dialogOn(page).getByRole('textbox').fill('Too expensive');
  await company.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Half the price' });
  await press(dialogOn(page), 'Reject');
  await press(dialogOn(page), 'Go back and read');
  await page.getByRole('status').getByText('to “Half the price”').waitFor();

  await press(page, 'Reject');
  await press(dialogOn(page), 'Reject');
  await page.getByRole('article').getByText('Too expensive').waitFor();
});

it('asks for the step of an added approver only if the approval has several', async () => {
  await company.define('Review', [step(['ben'], { name: 'First' }), step(['cleo'], { name: 'Second' })]);
  await company.start('Review');
  const page = await openPanel('ada');
  async function countStepPickers(approval: string): Promise<number> {
    await chooseAction('Add an approver', approval);
    await dialogOn(page).getByRole('combobox', { name: 'New approver' }).waitFor();
    return dialogOn(page).getByLabel('Step', { exact: true }).count();
  }

  expect(await countStepPickers('Release approval')).toBe(0);
  await press(dialogOn(page), 'Cancel');
  expect(await countStepPickers('Review')).toBe(1);
});
