import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import type { DefinitionForm } from '../../src/app/contract';
import { definedStep, definedTerms } from '../../src/approvals/schema/definition-contract';
import { poolRule } from '../../src/assignments/schema/table-schema';
import { type Checkout, openCheckout } from '../support/checkout';
import { accepted, step, storyOf } from '../support/story';
import { seriousFaults } from './axe';
import { countOn, wordsOn } from './budget';
import { activate, addOption, button, pick, pickInMenu, pressOn, typeInto } from './keys';
import { addressOf, choose, focusOn, pageForEach, press, pressKeys } from './page';

/** Inputs, underlined words, and options that are set. */
const FIELDS = 'input, textarea, span[role="button"]';
const RENEWS_EDITS = 'When an approved page is edited, ask its approvers again';

let checkout: Checkout;
const opened = pageForEach({
  async open() {
    checkout = await openCheckout({ port: 0 });
    return checkout.sandbox;
  },
});

async function open(route: string): Promise<Page> {
  await opened.page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/${route}`);
  return opened.page;
}

const card = (name: string): Locator => opened.page.getByRole('listitem', { name });
const whole = (): Locator => opened.page.getByRole('region', { name: 'The whole approval' });
const input = (label: string): Locator => opened.page.getByLabel(label, { exact: true });

/** Chooses with the arrow keys, in a select that has no search and stands on its first option. */
async function select(field: string, option: string): Promise<readonly string[]> {
  const { page } = opened;
  await pressOn(page.getByRole('combobox', { name: field }), 'ArrowDown');
  await page.getByRole('option', { name: option, exact: true }).waitFor();
  const options = await page.getByRole('option').allTextContents();
  await pressKeys(page, ...Array<string>(options.indexOf(option)).fill('ArrowDown'), 'Enter');
  return options;
}

/** Quicker than `addOption`, which walks there with the keys. */
async function add(scope: Locator, ...options: readonly string[]): Promise<void> {
  for (const name of options) {
    await button(scope, 'Add an option').press('Enter');
    await scope.getByRole('menuitem', { name, exact: true }).press('Enter');
  }
}

async function save(name: string): Promise<DefinitionForm> {
  await opened.page.keyboard.press('ControlOrMeta+Enter');
  await focusOn(button(opened.page, `Edit ${name}`));
  const id = accepted(await checkout.admin('definitions/list')).find((each) => each.name === name)?.id;
  return accepted(await checkout.admin('definitions/get', { id })).form;
}

it('builds three steps from nothing by keyboard, within 200 words and 30 fields', async () => {
  const page = await open('approvals/new');
  async function finishStep(number: number, name: string, amount: string): Promise<void> {
    await addOption(card(`Step ${number}`), 'Only if…');
    await pick(page, 'Field', 'Amount');
    await expect.poll(() => input('Number').inputValue()).toBe('');
    await typeInto(input('Number'), amount);
    await pickInMenu(page, `Step ${number}`, 'Rename');
    await typeInto(input('Step name'), name);
  }
  await activate(page, 'Start from scratch');
  await focusOn(input('Name'));
  await whole().getByText(RENEWS_EDITS).waitFor();
  await page.keyboard.insertText('Hardware order');
  await activate(page, 'any space');
  await select('Available in', 'Selected spaces');
  await pick(page, 'Jira spaces', 'SHOP');
  await activate(page, 'someone requests it');
  await page.keyboard.press('ArrowRight');
  await pick(page, 'Field', 'Work type');
  await pick(page, 'Values', 'Task');

  await activate(page, 'nobody yet');
  await pick(page, 'People', 'Tom');
  await activate(page, 'Add step');
  expect(await select('Ask', 'People in a field')).toEqual([
    ...['People', 'A group', 'A role in the space'],
    ...[
      'The requester’s manager',
      'People the requester chooses',
      'People in a field',
      'An email address in a field',
      'Email addresses',
      'A table, by a field’s value',
    ],
  ]);
  await pick(page, 'Field', 'Approvers');
  await finishStep(2, 'Budget', '1000');
  await activate(page, 'Add step');
  for (const name of ['Cleo', 'Dev']) await pick(page, 'People', name);
  await activate(card('Step 3'), 'All of them');
  await select('Must approve', 'One of them');
  await finishStep(3, 'Finance', '5000');
  await addOption(card('Step 3'), 'Don’t allow requesting changes');
  await addOption(whole(), 'Action when approved');
  await typeInto(input('Label'), 'ready');
  await activate(page, 'the people in Approvers');

  await page.getByText('Then ask Cleo Dale and Dev Ellis. One of them must approve.').waitFor();
  await page
    .getByText('Requests show Amount. If Summary, Description, Approvers, Amount, or 2 others changes, ask again.')
    .waitFor();
  expect(await page.getByText(/requester can’t approve/i).count()).toBe(1);
  expect(await wordsOn(page)).toBeLessThanOrEqual(200);
  expect(await countOn(page, FIELDS)).toBeLessThanOrEqual(30);
  await page.setViewportSize({ width: 400, height: 800 });
  await activate(card('Step 2'), 'Add an option');
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);
  expect(await seriousFaults(page)).toEqual([]);
  await pressKeys(page, 'Escape', 'Escape');
  await focusOn(button(page, 'the people in Approvers'));

  expect(await save('Hardware order')).toMatchObject({
    scope: { projects: ['SHOP'] },
    startWhen: { of: [{ fact: 'type', values: ['Task'] }] },
    steps: [
      { deadline: { dueInMinutes: 2_880, inWorkingDays: true, onExpiry: 'wait', timeZone: expect.any(String) } },
      { name: 'Budget', when: { of: [{ op: 'at-least', value: 1000 }] } },
      { name: 'Finance', quorum: { type: 'any' }, allow: { requestChanges: false }, when: { of: [{ value: 5000 }] } },
    ],
  });
  await page.getByText('Tom Okafor, then the people in Approvers, then Cleo Dale or Dev Ellis').waitFor();
});

it('names each wrong value at its words, leads to the first, and keeps what was typed', async () => {
  const page = await open(`approvals/${await checkout.define('Order', [step(['ben'])])}`);
  await add(whole(), 'Time to undo');
  await input('Time to undo').fill('');
  await input('Time to undo').fill('90');
  await add(card('Step 1'), 'Deadline', 'Escalation');
  await press(page, 'Ben Castle');
  await select('Ask', 'Email addresses');
  await page.getByRole('combobox', { name: 'Email addresses' }).fill('eve@');
  // The first Escape closes the list of suggestions, and the second the form.
  await pressKeys(page, 'Escape', 'Escape');
  await focusOn(button(page, 'eve@'));
  await press(page, 'Save');

  await focusOn(page.getByRole('combobox', { name: 'Email addresses' }));
  await card('Step 1')
    .getByText(/^Escalation: /)
    .waitFor();
  await whole()
    .getByText(/^Time to undo: .*60/)
    .waitFor();
  await expect
    .poll(() => page.locator('[data-wrong="true"]').allTextContents())
    .toEqual(['eve@', 'Escalate to … after 1 working day', '90 minutes to undo']);
  expect(await seriousFaults(page)).toEqual([]);

  await page.keyboard.press('Backspace');
  await page.keyboard.insertText('eve@partner.example');
  await button(page, 'Save').click();
  await focusOn(page.getByRole('combobox', { name: 'Escalate to' }));
  await press(page, 'Remove');
  await focusOn(button(card('Step 1'), 'Add an option'));
  await press(page, 'Save');
  await focusOn(input('Time to undo'));
  await input('Time to undo').fill('9');

  expect(await save('Order')).toMatchObject({
    steps: [{ asks: { emails: ['eve@partner.example'] }, deadline: { escalate: [] } }],
    terms: { undoMinutes: 9 },
  });
});

/** The members of a schema that have the same value in both objects. A new member is among them until it is edited. */
const unchanged = ({ shape }: { shape: object }, before: unknown, after: unknown): readonly string[] =>
  Object.keys(shape).filter((key) => JSON.stringify(Object(before)[key]) === JSON.stringify(Object(after)[key]));

it('reaches every setting of a step and of the whole approval', async () => {
  const plain = { allow: {}, comment: 'never', exclude: [], quorum: { type: 'all' } };
  const id = await checkout.define('Order', [step(['ben']), step(['cleo'], { name: 'Finance', ...plain })]);
  const before = accepted(await checkout.admin('definitions/get', { id })).form;
  const page = await open(`approvals/${id}`);
  const second = card('Step 2');
  await add(card('Step 1'), 'Fail after a number of rejections');
  await press(page, 'Then');
  await page.keyboard.press('ArrowRight');
  await pickInMenu(page, 'Step 2', 'Rename');
  await input('Step name').fill('Board');
  await press(page, 'Cleo Dale');
  await choose(page, 'People', 'Dev');
  await page.getByRole('switch').press('Space');
  await input('Allowed domains').fill('lighthouse.example');
  await page.keyboard.press('Enter');
  await press(page, 'All of them');
  await select('Must approve', 'At least…');
  await add(second, 'Only if…');
  await select('Comparison', 'has a value');
  await add(second, 'Deadline', 'Reminder', 'Reminder', 'Escalation');
  await choose(page, 'Escalate to', 'Tom');
  await add(second, 'Who can’t approve');
  await page.keyboard.press('Space');
  await add(second, 'If no one is left, ask…');
  await choose(page, 'Then ask', 'finance');
  await add(second, 'Make it a vote');
  await input('Option 1').fill('Tuesday');
  await input('Option 2').fill('Thursday');
  await second.getByText('Vote on “Tuesday” or “Thursday”', { exact: true }).waitFor();
  await add(second, 'Require a comment', 'Allow requesting changes', 'Allow abstaining', 'Slack channel');

  await press(page, 'filled-in number fields');
  await choose(page, 'Details to show', 'Priority');
  await page.getByTitle('Content to watch').press('Enter');
  await page.getByText('New pictures are only listed.').waitFor();
  for (const label of ['Ignore minor edits of a page', 'Ignore white space']) await input(label).press('Space');
  await whole().getByText('unless the author doesn’t notify watchers').waitFor();
  await press(page, 'notify approvers');
  await pressKeys(page, 'ArrowDown', 'End', 'Enter');
  for (const [outcome, label] of [
    ['rejected', 'no'],
    ['approved', 'second'],
    ['approved', 'first'],
  ] as const) {
    await add(whole(), `Action when ${outcome}`);
    await input('Label').fill(label);
  }
  await press(page, 'Move earlier');
  await add(whole(), 'Approve without asking if…');
  await choose(page, 'Field', 'Labels');
  await select('Comparison', 'has a value');
  await add(
    whole(),
    'Time to undo',
    'Limit how long it’s valid',
    'Slack workspace and channel',
    'Show in the portal',
    'Tell others when approved',
    'Working hours and holidays',
  );
  await input('Add a holiday').fill('2030-12-24');
  await page.keyboard.press('Escape');

  const { steps, terms } = await save('Order');
  expect(unchanged(definedStep, before.steps[1], steps[1])).toEqual([]);
  expect(unchanged(definedTerms, before.terms, terms)).toEqual([]);
  expect(steps).toMatchObject([
    { quorum: { fail: 1 } },
    {
      allow: { requestChanges: true, abstain: true },
      instead: { type: 'group', groups: [{ name: 'finance' }] },
      vote: { options: [{ rejects: false }, { rejects: false }] },
      deadline: { remindBeforeMinutes: [60, 1_440, 720], escalate: [{ to: accountId('tom') }] },
    },
  ]);
  expect(terms).toMatchObject({
    changes: { onChange: 'ask-again', ignoreMinorEdits: true, ignoreWhitespace: false },
    onApproved: [{ label: 'first' }, { label: 'second' }],
    calendar: { holidays: ['2030-12-24'] },
  });
});

it('shows an open rule within 12 fields, and reaches every setting of a rule', async () => {
  const { draft } = accepted(await checkout.call('ada', 'pools/get', { id: checkout.pool }));
  accepted(await checkout.call('ada', 'pools/save', { pool: { ...draft, name: 'Nordics' } }));
  const page = await open('routing/rules/space=SHOP');
  await card('Rule 1').getByTitle('Condition').press('Enter');
  await focusOn(card('Rule 1').getByRole('combobox').first());
  expect(await countOn(page, `[aria-label="Rule 1"] :is(${FIELDS})`)).toBeLessThanOrEqual(12);

  const rule = card('Rule 2');
  await press(page, 'Add rule');
  await choose(page, 'Values', 'Task');
  await button(rule, 'the least busy person').press('Enter');
  await select('Who gets it', 'The person on call');
  await rule.getByText('An assignee set by hand has to accept too').waitFor();
  await button(rule, 'Checkout').press('Enter');
  await choose(page, 'Pool', 'Nordics');
  await add(rule, 'Required skills');
  await page.keyboard.insertText('German');
  await add(rule, 'Skills from a field');
  await choose(page, 'Field', 'Labels');
  await add(rule, 'Who to prefer');
  await page.keyboard.press('Space');
  await add(rule, 'Never choose the reporter', 'Respect capacity on call', 'Wait before choosing someone');
  await add(
    rule,
    'Fallback pool',
    'Time to start',
    'Replace an assignee',
    'Hand over unstarted work',
    'Explain the choice',
  );
  await button(rule, '30 minutes').press('Enter');
  await page.getByRole('textbox').fill('45');
  await page.getByRole('checkbox').press('Space');
  await pickInMenu(page, 'rule 2', 'Change mode');
  await page.keyboard.press('ArrowDown');
  await pickInMenu(page, 'rule 2', 'Rename');
  await input('Name').fill('Tasks');
  await press(page, 'Publish');

  await page.getByText('Version 2').first().waitFor();
  const { rules } = accepted(await checkout.admin('routing/get', { space: 'SHOP' })).table;
  const plain = poolRule.parse({ name: 'Work type is Task', pool: checkout.pool, strategy: 'least-loaded' });
  // A rule that says “not yet” has none of the other settings, and Baton looks up the IDs of skills itself.
  expect(unchanged(poolRule, plain, rules[1])).toEqual(['notYet', 'skillIds']);
});

it('asks a manager and an address without Jira, and says what they will see', async () => {
  opened.sandbox.slack.setManager({ team: 'T0LIGHT01', user: 'U0BEN0001', manager: null, editable: true });
  const page = await open(`approvals/${await checkout.define('Order', [step(['ben']), step(['cleo'])])}`);
  await activate(page, 'Ben Castle');
  await select('Ask', 'The requester’s manager');
  await activate(page, 'Cleo Dale');
  await card('Step 1').getByText('People can edit the Slack field Manager themselves.').waitFor();
  await select('Ask', 'An email address in a field');
  await pick(page, 'Field', 'Manager email');
  await pressOn(page.getByRole('switch'), 'Space');
  await typeInto(input('Allowed domains'), 'Lighthouse.example');
  await page.keyboard.press('Enter');
  await page.getByText('They’ll see Summary and Description.').waitFor();
  expect(await seriousFaults(page)).toEqual([]);
  await activate(page, 'the address in Manager email');
  await button(page, 'Includes people without Jira, at Lighthouse.example').waitFor();

  expect((await save('Order')).steps).toMatchObject([
    { asks: { type: 'manager', field: 'Manager' } },
    { asks: { field: { id: 'customfield_10106' } }, outsiders: { domains: ['lighthouse.example'] } },
  ]);
});

it('saves an imported definition whose field holds no approvers, with a warning', async () => {
  const page = await open('approvals/new');
  const steps = [step([], { asks: { type: 'field', field: { id: 'description', name: 'Description' } } })];
  const buffer = Buffer.from(JSON.stringify({ name: 'Imported', steps }));
  await page.getByText('Import a file').click();
  await page.getByLabel('File (JSON)').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  await page.getByText('Step Review will be stuck').waitFor();
  await press(page, 'Save');
  await expect
    .poll(async () => JSON.stringify(await storyOf(opened.sandbox).admin('definitions/list')))
    .toContain('Imported');
});

it('leaves edits alone in a saved definition until the option is added', async () => {
  const id = await checkout.define('Handbook', [step(['ben'])], { terms: { changes: { onChange: 'ask-again' } } });
  await open(`approvals/${id}`);

  await add(whole(), RENEWS_EDITS);

  expect((await save('Handbook')).terms.changes.renew).toBe(true);
});

it('does not offer to send edited pages back if silence approves', async () => {
  const steps = [step(['ben'], { deadline: { dueInMinutes: 60, onExpiry: 'approve' } })];
  const terms = { changes: { onChange: 'ask-again' } };
  await open(`approvals/${await checkout.define('Handbook', steps, { terms })}`);

  await button(whole(), 'Add an option').press('Enter');

  await whole().getByRole('menu').waitFor();
  expect(await whole().getByText(RENEWS_EDITS).count()).toBe(0);
});

it('doesn’t save “One of them” once a step has one approver, and the choice is hidden', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const id = await story.define('Sign-off', [step(['ben', 'cleo'], { quorum: { type: 'any' } })]);
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);
  await activate(page, 'Edit Sign-off');
  await activate(page, 'Ben Castle and Cleo Dale');
  await page.getByRole('combobox', { name: 'People' }).press('Backspace');
  await page.getByText('Ask Ben Castle.').waitFor();
  await activate(page, 'Save');

  await focusOn(button(page, 'Edit Sign-off'));
  expect(accepted(await story.admin('definitions/get', { id })).form.steps[0]?.quorum).toEqual({ type: 'all' });
});

it('doesn’t say that voters can request changes', async () => {
  const vote = { options: [{ name: 'Tuesday' }, { name: 'Thursday' }] };
  const steps = [step(['ben'], { allow: { requestChanges: true } }), step(['cleo'], { name: 'Day', vote })];
  const page = await open(`approvals/${await checkout.define('Release day', steps)}`);

  await page.getByText('approvers can request changes except in a vote').waitFor();
});
