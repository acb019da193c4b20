import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { DefinitionForm } from '../../src/app/contract';
import { everything } from '../static/definition-forms';
import { accepted, PEOPLE, step, storyOf, TEAM } from '../support/story';
import { activate, tabTo } from './keys';
import { addressOf, choose, pageForEach, press } from './page';

/** The space that Jira's sidebar and top bar leave in a 1280 × 800 window. */
const FRAME = { width: 1048, height: 752 };

const opened = pageForEach();

const button = (name: string): Locator => opened.page.getByRole('button', { name, exact: true });
const focused = (control: Locator): Locator => control.and(opened.page.locator(':focus'));
const unfold = (title: string): Promise<void> =>
  opened.page.locator('summary', { hasText: title }).first().press('Enter');

async function openList(): Promise<Page> {
  const { page, sandbox } = opened;
  await page.setViewportSize(FRAME);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await button('Edit Purchase').waitFor();
  return page;
}

async function pick(menu: string, item: string): Promise<void> {
  await press(opened.page, `More actions for ${menu}`);
  await opened.page.getByRole('menuitem', { name: item }).press('Enter');
}

/** Waits until the list is back, with the focus on the definition. */
async function saved(name: string): Promise<DefinitionForm> {
  await focused(button(`Edit ${name}`)).waitFor();
  const { admin } = storyOf(opened.sandbox);
  const id = accepted(await admin('definitions/list')).find((each) => each.name === name)?.id;
  return accepted(await admin('definitions/get', { id })).form;
}

it('saves the fields shown as details without adding them to the watched fields', async () => {
  const page = await openList();
  await button('Edit Purchase').click();
  await unfold('Details to show');
  await page.getByRole('combobox', { name: 'Fields that requests show' }).fill('Prior');
  await page.getByRole('option', { name: 'Priority', exact: true }).click();
  await button('Save').click();

  const { terms } = await saved('Purchase');
  expect(terms.details).toEqual(['priority']);
  expect(terms.changes.parts).not.toContain('priority');
});

it('renames a definition, and offers the rarer quorums under Other', async () => {
  const page = await openList();
  await press(page, 'Edit Release approval');
  await focused(button('Rename or describe')).press('Enter');
  await focused(page.getByLabel('Name', { exact: true })).fill('Launch');
  await page.getByRole('radio', { name: 'Other…' }).first().press('Space');
  await page.getByLabel('Percentage').fill('60');
  await press(page, 'Save');

  expect((await saved('Launch')).steps[0]?.quorum).toEqual({ type: 'percent', percent: 60 });
});

it('suggests a deadline in working days, after which the step keeps waiting', async () => {
  const page = await openList();
  await button('Edit Purchase').click();
  await unfold('More options');
  await page.getByRole('checkbox', { name: 'Set a deadline' }).press('Space');
  await page.getByText('Keep waiting and remind daily').waitFor();
  await page.getByRole('spinbutton', { name: 'Due in' }).fill('3');
  await page
    .getByText(/due in 3 working days/i)
    .first()
    .waitFor({ state: 'attached' });
  await button('Save').click();

  const { deadline } = (await saved('Purchase')).steps[0] ?? {};
  expect(deadline).toMatchObject({
    dueInMinutes: 4_320,
    inWorkingDays: true,
    onExpiry: 'wait',
    timeZone: expect.any(String),
  });
});

it('creates and reorders two steps by keyboard alone, on one screen', async () => {
  const page = await openList();
  const { keyboard } = page;
  async function addApprover(name: string): Promise<void> {
    await tabTo(page.getByRole('combobox', { name: 'People' }).last());
    await keyboard.insertText(name);
    await page.getByRole('option', { name }).waitFor();
    await keyboard.press('Enter');
  }

  await activate(page, 'Create definition');
  await activate(page, 'Start from scratch');
  await focused(page.getByLabel('Name', { exact: true })).waitFor();
  await keyboard.insertText('Launch');
  await addApprover('Ben');
  await activate(page, 'Add step');
  await focused(page.getByLabel('Step name')).waitFor();
  await keyboard.insertText('Legal');
  await addApprover('Cleo');
  await tabTo(button('Move step 1'), 'Shift+Tab');
  await keyboard.press('ArrowDown');
  await focused(button('Move step 2')).waitFor();
  expect((await page.getByRole('main').boundingBox())?.height).toBeLessThanOrEqual(FRAME.height);
  await activate(page, 'Save');

  expect((await saved('Launch')).steps).toMatchObject([
    { name: 'Legal', asks: { people: [PEOPLE.cleo.accountId] } },
    { name: 'Approval', asks: { people: [PEOPLE.ben.accountId] } },
  ]);
});

it('moves a step by dragging, and undoes a removal', async () => {
  await storyOf(opened.sandbox).define(
    'Launch',
    ['Design', 'Legal', 'Finance'].map((name) => ({ ...step(['ben']), name })),
  );
  const page = await openList();
  await press(page, 'Edit Launch');
  await button('Move step 3').dragTo(page.getByRole('listitem', { name: 'Step 1' }));
  await pick('Step 2', 'Remove');
  await press(page, 'Undo');
  await focused(page.getByLabel('Step name')).waitFor();
  await press(page, 'Save');

  expect((await saved('Launch')).steps.map(({ name }) => name)).toEqual(['Finance', 'Design', 'Legal']);
});

it('expands the sections that a template leaves incomplete, and tests the draft beside the form', async () => {
  const page = await openList();
  await press(page, 'Create definition');
  await press(page, 'Use example Reporter sign-off');
  await page.getByRole('combobox', { name: 'Approvers' }).press('ArrowDown');
  await page.getByRole('option', { name: 'People', exact: true }).click();
  await press(page, 'Save');
  await page.getByText('Fix 2 problems to save').waitFor();
  await choose(page, 'People', 'Cleo');
  await choose(page, 'Jira spaces', 'SHOP');

  await press(page, 'Test');
  await focused(page.getByLabel('Work item or page')).fill('SHOP-1');
  await page.keyboard.press('Enter');
  const test = page.getByRole('region', { name: 'Test run' });
  await test.getByText('Cleo Dale').last().waitFor();
  await page.getByLabel('Name', { exact: true }).fill('Acceptance');
  await test.getByText('You changed the definition since this test.').waitFor();
  await press(page, 'Save');

  expect((await saved('Acceptance')).scope).toMatchObject({ projects: ['SHOP'] });
  expect(opened.sandbox.slack.messages(TEAM)).toEqual([]);
});

it('keeps every option when switching between JSON and the form, and stays in the JSON editor on a parse error', async () => {
  const page = await openList();
  const json = page.getByLabel('Definition as JSON');
  await press(page, 'Edit Purchase');
  await pick('Purchase', 'Edit as JSON');
  await json.fill(JSON.stringify(everything));
  await json.fill('{');
  await press(page, 'Save');
  await focused(json).waitFor();
  await press(page, 'Restore the last valid text');
  await press(page, 'Back to the form');
  await page.getByLabel('Name', { exact: true }).fill('Renamed');
  await pick('Purchase', 'Edit as JSON');

  expect(JSON.parse(await json.inputValue())).toEqual({ ...everything, name: 'Renamed' });
});

it('archives a definition in place, undoes that, and duplicates it', async () => {
  const page = await openList();
  await pick('Purchase', 'Archive');
  await button('Undo for Purchase').waitFor();
  await focused(button('More actions for Purchase')).waitFor();
  await press(page, 'Undo for Purchase');
  await button('Edit Purchase').waitFor();
  await pick('Purchase', 'Duplicate');
  await press(page, 'Save');

  await saved('Copy of Purchase');
  expect(await button('Edit Purchase').count()).toBe(1);
});

it('saves an action and a holiday, and focuses the newly added action', async () => {
  const page = await openList();
  await press(page, 'Edit Purchase');
  await unfold('After the decision');
  await press(page, 'Add action');
  await focused(page.getByRole('combobox', { name: 'Action' })).waitFor();
  await page.getByLabel('Label', { exact: true }).last().fill('declined');
  await unfold('Messages and hours');
  await page.getByLabel('Count only working hours').press('Space');
  await page.getByLabel('Add a holiday').first().fill('2030-12-24');
  await page.keyboard.press('Enter');
  await button('Remove Dec 24, 2030').waitFor();
  await press(page, 'Save');

  expect((await saved('Purchase')).terms).toMatchObject({
    onRejected: [{ label: 'declined' }],
    calendar: { holidays: ['2030-12-24'] },
  });
});

async function overrideDelivery(): Promise<Page> {
  const page = await openList();
  await press(page, 'Edit Release approval');
  await unfold('Messages and hours');
  await page.getByLabel('Override the default delivery').press('Space');
  return page;
}

it('joins a definition’s channel when the definition is saved', async () => {
  const page = await overrideDelivery();
  await page.getByRole('radio', { name: /^Channel/ }).press('Space');
  await pick('Release approval', 'Check for problems');
  await button('Delivery, channel').waitFor();
  await choose(page, 'Channel', 'shop-floor');
  await press(page, 'Use this channel');
  await page.getByText('Baton joins #shop-floor when you save.').waitFor();
  await button('Save').click();
  await press(page, 'Edit Release approval');
  await unfold('Asked in #shop-floor');

  await page.getByText('Baton is in #shop-floor.').waitFor();
});

it('links to the Slack page when Slack is not connected', async () => {
  accepted(await storyOf(opened.sandbox).admin('slack/delete', { teamId: TEAM }));
  const page = await overrideDelivery();
  await press(page, 'Connect Slack');
  await page.getByRole('dialog').getByRole('button', { name: 'Discard changes' }).click();

  await page.getByRole('heading', { name: 'Slack and email' }).waitFor();
});

it('warns about an unwatched field that a step depends on, and adds it to the default watched fields when picked', async () => {
  const when = { op: 'at-least', fact: 'field:customfield_10103', value: 1000 };
  const steps = [step(['ben']), step(['cleo'], { name: 'Finance', when }), step(['dev'], { name: 'Legal' })];
  await storyOf(opened.sandbox).define('Order', steps);
  const page = await openList();
  await press(page, 'Edit Order');
  const warning = page.getByText('The steps depend on Amount');
  await warning.waitFor();

  await unfold('Notify approvers');
  await page.getByRole('combobox', { name: 'Content to watch' }).fill('Amount');
  await page.getByRole('option', { name: 'Amount', exact: true }).click();
  await press(page, 'Require new decisions after a change');
  await warning.waitFor({ state: 'detached' });
  await press(page, 'Save');

  expect((await saved('Order')).terms.changes).toMatchObject({
    onChange: 'ask-again',
    parts: ['summary', 'description', 'title', 'body', 'customfield_10103'],
  });
});
