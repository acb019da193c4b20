import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import type { DefinitionForm } from '../../src/app/contract';
import { GALLERY } from '../../src/approvals/definition/gallery';
import { readJson, writeJson } from '../../static/app/src/settings/definitions/read-json';
import { everything } from '../static/definition-forms';
import { DAY_MS } from '../support/builders';
import { accepted, step, storyOf, TEAM } from '../support/story';
import { ABANDON, SIGNED_OFF, shopItem, TO_DONE } from '../support/strict-site';
import { seriousFaults } from './axe';
import { addOption } from './keys';
import { addressOf, choose, holdCall, pageForEach, press } from './page';
import { atRest } from './rest';

/** The space that Jira's sidebar and top bar leave in a 1280 × 800 window. */
const FRAME = { width: 1048, height: 752 };

const opened = pageForEach();

const button = (name: string): Locator => opened.page.getByRole('button', { name, exact: true });
const focused = (control: Locator): Locator => control.and(opened.page.locator(':focus'));
const whole = (): Locator => opened.page.getByRole('region', { name: 'The whole approval' });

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
  await page.getByTitle('Details to show').press('Enter');
  await page.getByRole('combobox', { name: 'Details to show' }).fill('Prior');
  await page.getByRole('option', { name: 'Priority', exact: true }).click();
  await button('Save').click();

  const { terms } = await saved('Purchase');
  expect(terms.details).toEqual(['priority']);
  expect(terms.changes.parts).not.toContain('priority');
});

it('renames a definition, and sets a percentage as the quorum', async () => {
  const page = await openList();
  await press(page, 'Edit Release approval');
  await focused(button('Rename or describe')).press('Enter');
  await focused(page.getByLabel('Name', { exact: true })).fill('Launch');
  await page.getByTitle('Must approve').first().press('Space');
  await page.keyboard.press('ArrowDown');
  await page.getByRole('option', { name: 'A percentage…' }).click();
  await page.getByLabel('Percentage', { exact: true }).fill('60');
  await press(page, 'Save');

  expect((await saved('Launch')).steps[0]?.quorum).toEqual({ type: 'percent', percent: 60 });
});

it('moves a step by dragging and by keyboard, and undoes a removal', async () => {
  await storyOf(opened.sandbox).define(
    'Launch',
    ['Design', 'Legal', 'Finance'].map((name) => ({ ...step(['ben']), name })),
  );
  const page = await openList();
  await press(page, 'Edit Launch');
  await button('Move step 3').dragTo(page.getByRole('listitem', { name: 'Step 1' }));
  await pick('Step 2', 'Remove');
  await press(page, 'Undo');
  await page.getByRole('listitem', { name: 'Step 2' }).locator(':focus').waitFor();
  await button('Move step 2').press('ArrowDown');
  await focused(button('Move step 3')).waitFor();
  await press(page, 'Save');

  expect((await saved('Launch')).steps.map(({ name }) => name)).toEqual(['Finance', 'Legal', 'Design']);
});

it('leads to what an example leaves incomplete, and tests the draft beside the form', async () => {
  const page = await openList();
  await press(page, 'Create definition');
  await page.getByRole('img', { name: 'Development, Quality, and Product, then Release' }).waitFor();
  const examples = page.getByRole('button', { name: /^Use example/ });
  expect(await examples.count()).toBe(4);
  for (const fold of await page.locator('summary').all()) await fold.click();
  expect(await examples.count()).toBe(GALLERY.length);
  expect(await seriousFaults(page)).toEqual([]);
  await press(page, 'Use example Reporter sign-off');
  await press(page, 'the people in Reporter');
  await page.getByRole('combobox', { name: 'Ask' }).press('ArrowDown');
  await page.getByRole('option', { name: 'People', exact: true }).click();
  await press(page, 'Save');
  await page.getByText('Fix 2 problems to save').waitFor();
  await choose(page, 'Jira spaces', 'SHOP');
  await press(page, 'nobody yet');
  await choose(page, 'People', 'Cleo');

  await press(page, 'Test');
  await focused(page.getByLabel('Work item or page')).fill('SHOP-1');
  await page.keyboard.press('Enter');
  const test = page.getByRole('region', { name: 'Test run' });
  await test.getByText('Cleo Dale').last().waitFor();
  await test.getByRole('heading', { name: 'If Ada Brook requests it' }).waitFor();
  await choose(page, 'Requester (optional)', 'Ben Castle');
  await test.getByRole('heading', { name: 'If Ben Castle requests it' }).waitFor();
  await page.locator('summary', { hasText: 'Block a workflow transition' }).press('Enter');
  await page.getByText('add the rule “Approved in Baton” to the transition').waitFor();
  await press(page, 'Rename or describe');
  await page.getByLabel('Name', { exact: true }).fill('Acceptance');
  await test.getByText('You changed the definition since this test.').waitFor();
  await press(page, 'Save');

  expect((await saved('Acceptance')).scope).toMatchObject({ projects: ['SHOP'] });
  expect(opened.sandbox.slack.messages(TEAM)).toEqual([]);
});

it('warns in the test of what a strict workflow forbids, until the actions can succeed', async () => {
  const story = storyOf(opened.sandbox);
  const strictness = { transitions: [ABANDON], statuses: { 'In review': { isEditable: false } } };
  opened.sandbox.jira.setStrictness('SHOP', strictness);
  await story.define('Strict', [step(['ben'])], { terms: { onApproved: [SIGNED_OFF, { ...TO_DONE, to: 'Dnoe' }] } });
  const page = await openList();
  const writes = page.getByRole('region', { name: 'What Baton would change' });
  async function runAgain(expected: RegExp): Promise<void> {
    await button('Run').click();
    await writes.getByText(expected).waitFor();
  }
  await press(page, 'Edit Strict');
  await press(page, 'Test');
  await focused(page.getByLabel('Work item or page')).fill('SHOP-1');
  await runAgain(/no status with that name/);

  await press(page, 'When approved, move to Dnoe');
  await page.getByLabel('Status', { exact: true }).fill('Done');
  await runAgain(/Several transitions/);
  await page.getByLabel('Transition (optional)').fill('Finish');
  await runAgain(/would take the transition “Finish”/);
  expect(await seriousFaults(page)).toEqual([]);
  await press(page, 'Move earlier');
  await runAgain(/found nothing in its way/);
  await press(page, 'Save');

  expect((await saved('Strict')).terms.onApproved).toMatchObject([{ to: 'Done', via: 'Finish' }, SIGNED_OFF]);
  await story.start('Strict');
  await story.decide('ben', 'approve');
  await expect.poll(() => shopItem(story)).toMatchObject({ status: 'Done', labels: ['signed-off'] });
});

it('keeps every option when switching between JSON and the form, and stays in the JSON editor on a parse error', async () => {
  const page = await openList();
  const json = page.getByLabel('Definition as JSON');
  await press(page, 'Edit Purchase');
  await focused(button('Rename or describe')).waitFor();
  await pick('Purchase', 'Edit as JSON');
  await json.fill(writeJson(everything));
  await json.fill('{');
  await press(page, 'Save');
  await focused(json).waitFor();
  await press(page, 'Restore the last valid text');
  await press(page, 'Back to the form');
  await page.getByLabel('Name', { exact: true }).fill('Renamed');
  await pick('Renamed', 'Edit as JSON');

  expect(readJson(await json.inputValue())).toEqual({ ok: true, value: { ...everything, name: 'Renamed' } });
});

it('archives a definition in place after saying what that does, undoes that, and duplicates it', async () => {
  const page = await openList();
  await button('Edit Purchase').waitFor();
  await storyOf(opened.sandbox).start('Purchase');
  await pick('Purchase', 'Archive');
  const dialog = page.getByRole('dialog', { name: 'Archive “Purchase”?' });
  await dialog.getByText('Its open approval goes on, and can still be decided.').waitFor();
  await dialog.getByText('Workflow transitions that wait for it are refused').waitFor();
  await press(dialog, 'Archive');
  await button('Undo for Purchase').waitFor();
  await focused(button('More actions for Purchase')).waitFor();
  await press(page, 'Undo for Purchase');
  await button('Edit Purchase').waitFor();
  await pick('Purchase', 'Duplicate');
  await press(page, 'Save');

  await saved('Copy of Purchase');
  expect(await button('Edit Purchase').count()).toBe(1);
});

async function overrideDelivery(): Promise<Page> {
  const page = await openList();
  await press(page, 'Edit Release approval');
  await addOption(whole(), 'Slack workspace and channel');
  return page;
}

it('joins a definition’s channel when the definition is saved', async () => {
  const page = await overrideDelivery();
  await page.getByRole('combobox', { name: 'Workspace' }).waitFor({ state: 'attached' });
  await page.getByRole('radio', { name: /^Channel/ }).press('Space');
  await pick('Release approval', 'Check for problems');
  await page.getByText('Fix 1 problem to save').waitFor();
  await choose(page, 'Channel', 'shop-floor');
  await press(page, 'Use this channel');
  await page.getByText('Baton joins #shop-floor when you save.').waitFor();
  await button('Save').click();
  await press(page, 'Edit Release approval');
  await press(page, 'Asked in #shop-floor');

  await page.getByText('Baton is in #shop-floor.').waitFor();
});

it('links to Get started when Slack is not connected', async () => {
  accepted(await storyOf(opened.sandbox).admin('slack/delete', { teamId: TEAM }));
  const page = await overrideDelivery();
  await press(page, 'Set up Slack');
  await page.getByRole('dialog').getByRole('button', { name: 'Discard changes' }).click();

  await page.getByRole('heading', { name: 'Set up Baton' }).waitFor();
});

it('adds a picked field to the default watched fields, and lets an admin remove the other number fields', async () => {
  const when = { op: 'at-least', fact: 'field:customfield_10103', value: 1000 };
  const steps = [step(['ben']), step(['cleo'], { name: 'Finance', when }), step(['dev'], { name: 'Legal' })];
  await storyOf(opened.sandbox).define('Order', steps);
  const page = await openList();
  await press(page, 'Edit Order');

  await page.getByTitle('Content to watch').press('Enter');
  await page.getByText('Other number fields', { exact: true }).waitFor();
  await page.getByRole('combobox', { name: 'Content to watch' }).press('Backspace');
  await page.getByRole('combobox', { name: 'Content to watch' }).fill('Amount');
  await page.getByRole('option', { name: 'Amount', exact: true }).click();
  await press(page, 'Save');

  expect((await saved('Order')).terms.changes).toMatchObject({
    ignoreNumbers: true,
    parts: ['summary', 'description', 'title', 'body', 'customfield_10103'],
  });
});

const PEOPLE_CALL = '/rest/api/3/user/bulk';

it.each(['definitions/activity', 'choices/fields', 'direct/get', PEOPLE_CALL])(
  'draws the list in one piece if %s answers last',
  async (call) => {
    const { page, sandbox } = opened;
    const held = await holdCall(page, call);
    await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
    await expect.poll(held.count).toBeGreaterThan(0);
    await atRest(page);
    expect(await page.getByRole('row').count()).toBe(0);

    held.release();
    await button('Edit Purchase').waitFor();
    expect(await page.getByRole('table').textContent()).not.toMatch(/…|customfield|a Jira field/);
  },
);

it('asks for the list, its warnings, and the fields together, and shows the list if the warnings take long', async () => {
  const { page, sandbox } = opened;
  const list = await holdCall(page, 'definitions/list');
  const [activity, fields] = [await holdCall(page, 'definitions/activity'), await holdCall(page, 'choices/fields')];
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await expect.poll(() => [list, activity, fields].map(({ count }) => count())).toEqual([1, 1, 1]);

  list.release();
  fields.release();
  await button('Edit Purchase').waitFor();
  activity.release();
});

it.each(['choices/fields', PEOPLE_CALL])('draws the editor’s sentences once %s has answered', async (call) => {
  const { page, sandbox } = opened;
  const id = accepted(await storyOf(sandbox).admin('definitions/list')).find(({ name }) => name === 'Purchase')?.id;
  const held = await holdCall(page, call);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals/${id}`);
  await button('Rename or describe').waitFor();
  expect(await whole().count()).toBe(0);

  held.release();
  expect(await whole().textContent()).not.toMatch(/customfield|a Jira field/);
});

it('marks a deactivated person in the step that names them', async () => {
  const { sandbox } = opened;
  const escalate = [{ afterMinutes: 30, to: accountId('dev') }];
  await storyOf(sandbox).define('Launch', [
    { ...step(['dev']), name: 'Design' },
    {
      ...step(['ben']),
      name: 'Legal',
      deadline: { dueInMinutes: 60, remindBeforeMinutes: [], escalate, onExpiry: 'wait' },
    },
  ]);
  sandbox.jira.setActive(accountId('dev'), false);
  sandbox.clock.advance(DAY_MS);
  const page = await openList();
  await press(page, 'Edit Launch');
  const card = (name: string): Locator => page.getByRole('listitem', { name });
  await card('Step 1').getByText('Approvers: Dev Ellis is deactivated.').waitFor();
  await card('Step 2').getByText('Escalation: Dev Ellis is deactivated.').waitFor();

  await press(page, 'Dev Ellis');
  await choose(page, 'People', 'Cleo');
  await card('Step 1')
    .getByRole('button', { name: /Dev Ellis.*remove|remove.*Dev Ellis/i })
    .click();
  expect(await card('Step 1').getByText('is deactivated').count()).toBe(0);
});
