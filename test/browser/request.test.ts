import type { FrameLocator, Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import { REMOTE_WORK, withAuthor } from '../../sandbox/world/author';
import { defaultWorld } from '../../sandbox/world/world';
import { defineMany } from '../support/many-definitions';
import { openSandbox } from '../support/open-sandbox';
import { accepted, PEOPLE, RETURN_POLICY, SHOP_2, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { button } from './keys';
import { addressOf, choose, dialogOn, focusOn, pageForEach, press, pressKeys } from './page';

const opened = pageForEach({
  testControls: true,
  allowed: /net::ERR_FAILED/,
  open: () => openSandbox({ world: withAuthor(defaultWorld), clock: 'running', port: 0 }),
});

const NOTE = 'We need these before the January inventory.';
const DAY_MS = 86_400_000;

const dayIn = (days: number): string => new Date(opened.sandbox.clock.now() + days * DAY_MS).toISOString().slice(0, 10);
const picker = (name = 'Approvers'): Locator => dialogOn(opened.page).getByRole('combobox', { name });

async function openDialog(module: string, place: Record<string, string>): Promise<FrameLocator> {
  const { page, sandbox } = opened;
  await page.setViewportSize({ width: place.theme ? 400 : 800, height: 700 });
  await page.goto(addressOf(module, sandbox, 'ada', place));
  await press(page, 'Request approval');
  await focusOn(dialogOn(page).getByRole('combobox').first());
  return dialogOn(page);
}

/** Chooses by keyboard, because the page ignores a click right after another one in the same place. */
async function add(field: string, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    await picker(field).fill(name);
    await dialogOn(opened.page).getByRole('option').first().filter({ hasText: name }).waitFor();
    await picker(field).press('Enter');
  }
}

async function faultsInDialog(page: Page): Promise<readonly string[]> {
  const frame = await (await page.locator('iframe[title="Dialog"]').elementHandle())?.contentFrame();
  return frame ? seriousFaults(frame) : ['no dialog'];
}

it('lets an author without Jira ask two colleagues in three clicks on a fresh installation', async () => {
  const { page, sandbox } = opened;
  await sandbox.reinstall();
  await page.goto(`${sandbox.url}/#page-${REMOTE_WORK.id}`);
  await page.getByLabel('You are').selectOption(REMOTE_WORK.author);
  const byline = page.frameLocator('iframe[title="Approvals"]');
  const dialog = dialogOn(page);

  await button(page, 'Approvals').click();
  await byline.getByText('Slack isn’t connected, so approvers get email.').waitFor();
  await button(byline, 'Request approval').click();
  await focusOn(picker());
  await dialog.getByText('Remote work, version 1').waitFor();
  await add('Approvers', 'Ben');
  expect(await dialog.getByRole('tab').or(dialog.getByRole('radio')).count()).toBe(0);
  await add('Approvers', 'Cleo');
  await button(dialog, 'Request approval').dblclick({ delay: 60 });

  await byline.getByRole('article', { name: 'Direct request to Ben Castle and Cleo Dale' }).waitFor();
  expect((await storyOf(sandbox).look({ kind: 'page', id: REMOTE_WORK.id })).approvals).toMatchObject([
    { steps: [{ needed: 2 }] },
  ]);
});

it('shows each error next to its field, keeps all input, and lists the request beside another one', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const other = { definitionId: 'def-direct', chosen: [{ step: 0, people: [PEOPLE.dev.accountId] }] };
  accepted(await story.at(SHOP_2, 'approvals/start', 'ada', { ...other, requestId: 'other-request' }));
  const dialog = await openDialog('approval-context', { issueKey: 'SHOP-2' });
  const [note, due] = [dialog.getByLabel('Note (optional)'), dialog.getByLabel('Due date (optional)')];
  async function expectRefusal(field: Locator, text: string): Promise<void> {
    await press(dialog, 'Request approval');
    await dialog.getByRole('alert').getByText(text).waitFor();
    await focusOn(field);
  }

  await expectRefusal(picker(), 'Choose at least one approver.');
  await add('Approvers', 'Dev');
  await dialog.getByText('A request to Dev Ellis is already open.').waitFor();
  await button(dialog, 'Request anyway').waitFor();
  await pressKeys(page, 'Backspace');
  await add('Approvers', 'Ben', 'Cleo');
  await dialog.getByRole('radio', { name: 'Anyone' }).check();
  await picker().fill('sam@vendor.example');
  await dialog.getByText('Only a definition can ask an email address').first().waitFor();
  await note.fill(NOTE);
  await expectRefusal(picker(), 'Only a definition can ask an email address');
  expect(await picker().inputValue()).toBe('sam@vendor.example');
  await add('Approvers', 'Ada');
  await expectRefusal(picker(), 'You can’t approve your own request.');
  await pressKeys(page, 'Backspace');
  expect(await due.inputValue()).not.toBe('');
  await due.clear();
  await due.pressSequentially('12');
  await expectRefusal(due, 'Enter a complete date');
  await due.fill(dayIn(-2));
  await expectRefusal(due, 'Choose today or a later date.');
  expect(await faultsInDialog(page)).toEqual([]);
  await due.fill(dayIn(3));
  await pressKeys(page, 'Escape');
  await focusOn(button(dialog, 'Keep editing'));
  await pressKeys(page, 'Escape');
  await focusOn(due);
  await press(dialog, 'Request approval');

  const card = page.getByRole('article', { name: 'Direct request to Ben Castle and Cleo Dale' });
  await card.getByText(NOTE).waitFor();
  await card.getByRole('heading', { name: /, due / }).waitFor();
  await page.getByRole('article', { name: 'Direct request to Dev Ellis' }).waitFor();
  expect(await story.approval('ada', SHOP_2)).toMatchObject({ dueOn: dayIn(3), steps: [{ needed: 1 }] });
  expect(await seriousFaults(page)).toEqual([]);
  await sandbox.drain();
  await page.goto(`${addressOf('my-approvals', sandbox, 'ben')}#/approvals`);
  await page.getByRole('blockquote').getByText(NOTE).waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/approvals`);
  await page.getByRole('tab', { name: 'Waiting for others' }).click();
  await page.getByRole('blockquote').getByText(NOTE).waitFor();
});

it('warns about absence and missing access, and starts one approval after a pause and a lost answer', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const { ada, ben } = PEOPLE;
  sandbox.jira.restrict('SHOP-2', { users: [ada.accountId, ben.accountId, APP_ACCOUNT.accountId] }, ada.accountId);
  const from = sandbox.clock.now();
  accepted(await story.own('delegations/save', 'ben', { from, until: from + 14 * DAY_MS, definitions: 'all', to: [] }));
  await page.clock.install();
  const dialog = await openDialog('approval-context', { issueKey: 'SHOP-2', theme: 'dark' });
  await add('Approvers', 'Ben');
  await dialog.getByText('Ben Castle: Not available, back on').waitFor();
  await add('Approvers', 'Cleo');
  await dialog.getByLabel('Note (optional)').fill(NOTE);
  await dialog.getByText(/^Cleo Dale can’t open this work item\./).waitFor();
  expect(await faultsInDialog(page)).toEqual([]);

  sandbox.quota.leave(0);
  await press(dialog, 'Request approval');
  await dialog.getByText('Try again then.').waitFor();
  sandbox.clock.advance(sandbox.quota.state().resetsAt - sandbox.clock.now());
  await page.clock.fastForward(30_000);
  await dialog.getByText('is running again').waitFor();
  await page.route('**/__bridge*', async (route) => {
    if (!route.request().postData()?.includes('"approvals/start"')) return route.continue();
    await route.fetch();
    await route.abort();
  });
  await press(dialog, 'Try again');
  await dialog.getByText('Check your connection').waitFor();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await press(dialog, 'Request approval');

  await focusOn(page.getByRole('article'));
  await page.getByRole('article').getByText('Not available, back on').waitFor();
  expect((await story.look(SHOP_2)).approvals).toMatchObject([{ note: NOTE, steps: [{ needed: 2 }] }]);
});

it('shows who a definition will ask and why it skips a step, and preselects it the next time', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await story.define('Equipment', [
    step([], { name: 'Manager', asks: { type: 'chosen' }, deadline: { dueInMinutes: 2_880, inWorkingDays: true } }),
    step(['cleo', 'dev'], { name: 'Finance', quorum: { type: 'any' } }),
    step(['dev'], { name: 'CFO', when: { op: 'is', fact: 'priority', values: ['Highest'] } }),
  ]);
  const dialog = await openDialog('approval-context', { issueKey: 'SHOP-2' });
  await dialog.getByLabel('Note (optional)').fill(NOTE);
  await dialog.getByRole('tab', { name: 'Use a definition' }).click();
  await choose(dialog, 'Definition', 'Equipment');

  await dialog.getByText('You choose who approves. Due in 2 working days.').waitFor();
  await dialog.getByText('Cleo Dale or Dev Ellis').waitFor();
  await dialog.getByText(/^Only if Priority is Highest\. Skipped for now: Priority is /).waitFor();
  await press(dialog, 'Request approval');
  await focusOn(picker('Manager'));
  await add('Manager', 'Ben');
  expect(await faultsInDialog(page)).toEqual([]);
  await press(dialog, 'Request approval');

  await page.getByRole('article', { name: 'Equipment' }).getByText(NOTE).waitFor();
  expect((await story.approval('ada', SHOP_2)).steps[0]?.approvers).toMatchObject([{ id: PEOPLE.ben.accountId }]);
  await press(page, 'Request approval');
  await dialog.getByText('This approval is already running').waitFor();
  await pressKeys(page, 'Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
});

it('lets an admin choose the fields of direct requests and turn them off', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await press(page, 'Edit fields');
  await choose(page, 'Details to show', 'Priority');
  await choose(page, 'Fields to watch', 'Labels');
  expect(await seriousFaults(page)).toEqual([]);
  await press(page, 'Save');
  await page.getByText('Watches Labels').waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await press(page, 'Turn off direct requests');

  await page.getByText('Lets anyone ask colleagues').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  expect(accepted(await storyOf(sandbox).admin('direct/get'))).toEqual({
    isOn: false,
    details: ['priority'],
    watched: ['labels'],
  });
  const dialog = await openDialog('approval-context', { issueKey: 'SHOP-2' });
  await picker('Definition').waitFor();
  expect(await dialog.getByRole('tab').count()).toBe(0);
});

it('saves steps that ask the people the requester chooses, and the page’s owner', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const id = await story.define('Sign-off', [step(['ben']), step(['cleo'], { name: 'Owner' })]);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await press(page, 'Edit Sign-off');
  for (const [approver, kind, explanation] of [
    ['Ben Castle', 'People the requester chooses', 'can’t start automatically'],
    ['Cleo Dale', 'The page’s owner', 'owns the Confluence page'],
  ] as const) {
    await press(page, approver);
    await page.getByRole('combobox', { name: 'Ask' }).press('ArrowDown');
    await page.getByRole('option', { name: kind }).click();
    await page.getByText(explanation).waitFor();
    expect(await seriousFaults(page)).toEqual([]);
  }
  await press(page, 'Save');

  await focusOn(button(page, 'Edit Sign-off'));
  const { steps } = accepted(await story.admin('definitions/get', { id })).form;
  expect(steps.map(({ asks }) => asks)).toEqual([{ type: 'chosen' }, { type: 'page-owner' }]);
});

it('shows the list of names above the fields below it', async () => {
  const dialog = await openDialog('approval-context', { issueKey: 'SHOP-2' });
  await add('Approvers', 'Ben', 'Cleo');
  const segment = await dialog.getByRole('radio', { name: 'Everyone' }).boundingBox();
  await picker().fill('Dev');
  await dialog.getByRole('option', { name: 'Dev Ellis' }).waitFor();

  await opened.page.mouse.click((segment?.x ?? 0) + 20, (segment?.y ?? 0) + 3);

  await dialog.getByRole('listbox').waitFor({ state: 'detached' });
  await dialog.getByText('Dev Ellis', { exact: true }).waitFor();
});

it('shows the note above the buttons, and names a decision that got no answer', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const definitionId = await story.define('Sign-off', [step(['ben'])]);
  accepted(await story.at(SHOP_2, 'approvals/start', 'ada', { definitionId, note: NOTE, requestId: 'request-1' }));
  await page.route('**/__bridge*', (route) =>
    route.request().postData()?.includes('approvals/decide') ? route.abort() : route.continue(),
  );
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-2' }));
  expect(await page.getByRole('article', { name: 'Sign-off' }).textContent()).toContain(`${NOTE}ApproveReject`);

  await press(page, 'Approve');
  await page.getByText('Couldn’t confirm your approval').waitFor();
  await press(page, 'Reject');
  await dialogOn(page).getByRole('textbox').fill('Too late');
  await press(dialogOn(page), 'Reject');
  await dialogOn(page).getByText('Couldn’t confirm your rejection').waitFor();
});

it('loads the definitions in the dialog if many apply', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  await defineMany(story);
  accepted(await story.admin('direct/save', { isOn: false }));
  const loaded = page.waitForRequest((request) => request.postData()?.includes('approvals/list') === true);

  const dialog = await openDialog('approval-byline', { contentId: RETURN_POLICY.id });
  await loaded;
  await dialog.getByRole('combobox').fill('Review 17');
  await dialog.getByRole('combobox').press('Enter');
  await dialog.getByText('Ben Castle').waitFor();
  await button(dialog, 'Request approval').press('Enter');

  await page.getByRole('article', { name: 'Review 17' }).waitFor();
});
