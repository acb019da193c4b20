import { describe, expect, it, onTestFinished } from 'vitest';
import { openDocuments } from '../../../sandbox/documents';
import { createJiraStore } from '../../../sandbox/jira/store';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { APP_ID } from '../../support/atlassian-twins';
import { is, not, openFieldStory, order } from '../../support/field-story';
import { forgetMember } from '../../support/fill-store';
import { COMPONENTS, DEPARTMENT, LIST_KINDS, setUpList } from '../../support/list-values';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, SHOP_2, type Story, step } from '../../support/story';

const ENGINEERING = { value: 'Engineering' };
const MARKETING = { value: 'Marketing' };
const EVERYWHERE = { scope: { type: 'global' } };
const watching = ({ id }: { id: string }) => ({ terms: { changes: { onChange: 'ask-again', parts: [id] } } });

const save = async (story: Story, definition: object, id?: string) =>
  accepted(await story.admin('definitions/save', { id, definition })).id;
const warningsAbout = async (story: Story, definition: object) =>
  accepted(await story.admin('definitions/check', { definition })).warnings?.map(({ text }) => text);
const unmatched = async (story: Story) =>
  accepted(await story.admin('health/names')).flatMap((each) => each.unmatched.map(({ name }) => name));
const notices = (story: Story, to: 'ada' | 'ben' = 'ada') =>
  story
    .messages(to)
    .map(wordsOf)
    .filter((text) => /which Jira doesn’t have|Condition not checked/.test(text));
const stepStates = async (story: Story) => (await story.approval()).steps.map(({ state }) => state);

/** Lets cached answers expire and the daily jobs run, without the hours in between. */
async function skipDays(story: Story, days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    story.sandbox.clock.advance(86_400_000);
    await story.settle(20);
  }
}

/** Starts an order on SHOP-1 and on SHOP-2. No value may be reported as missing. */
async function expectFinanceOnlyForShop1(story): Promise<void> {
  await story.start('Order');
  await story.start('Order', { place: SHOP_2 });

  expect(await story.reachesFinance()).toBe(true);
  expect(await story.reachesFinance(SHOP_2)).toBe(false);
  expect(await story.approval('ada', SHOP_2)).toMatchObject({ state: 'approved', outdated: false });
  expect([await unmatched(story), notices(story)]).toEqual([[], []]);
}

describe.each(LIST_KINDS)('a step’s condition on a $kind', (kind) => {
  const when = is(kind.field, kind.names[0]);

  async function openOrders(condition: object = when, more: object = {}) {
    const story = await openFieldStory();
    const list = setUpList(story.sandbox, kind);
    await save(story, order(condition, more));
    return { story, list };
  }

  it('matches a value that was renamed before any work item had it', async () => {
    const { story, list } = await openOrders();
    list.rename();
    await story.set(kind.field, list.named());
    await story.editItem(SHOP_2.id, PEOPLE.dev.accountId, { [kind.field.id]: list.other() });

    await expectFinanceOnlyForShop1(story);
  });

  it('takes neither a rename nor a deletion of the work item’s value for an edit, unlike another value', async () => {
    const { story, list } = await openOrders(not(when), watching(kind.field));
    await story.set(kind.field, list.named());
    await story.start('Order');

    list.rename();
    await story.press('ben', 'approve');
    list.rename('Third name');
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');

    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
    expect(story.audited().map((entry) => JSON.stringify(entry))).not.toContainEqual(
      expect.stringContaining('fields.changed'),
    );

    list.delete();
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');
    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });

    await story.set(kind.field, list.other());
    expect(await story.approval()).toMatchObject({ outdated: true });
  });

  it('starts automatically when a work item gets the renamed value, and only then', async () => {
    const story = await openFieldStory();
    const list = setUpList(story.sandbox, kind);
    await story.define('Order', [step(['ben'])], { startWhen: when });
    await story.set(kind.field, list.other());
    list.rename();
    await story.set({ id: 'summary' }, 'Unrelated');
    expect(story.stored('approval')).toHaveLength(0);

    await story.set(kind.field, list.named());

    expect(story.stored('approval')).toHaveLength(1);
  });
});

describe('a renamed value', () => {
  it.each([
    ['an option', DEPARTMENT, 'Engineering', { value: 'Platform' }, MARKETING],
    ['a component', COMPONENTS, 'Payments', [{ name: 'Platform' }], [{ name: 'Search' }]],
  ])('matches in a definition for the whole site, if it is %s', async (_, field, name, renamed, other) => {
    const story = await openFieldStory();
    await save(story, order(is(field, name), EVERYWHERE));
    story.sandbox.jira.renameValue(field.id, name, 'Platform');
    await story.set(field, renamed);
    await story.editItem(SHOP_2.id, PEOPLE.dev.accountId, { [field.id]: other });

    await expectFinanceOnlyForShop1(story);
  });

  it('shows the new name in the editor, and goes on matching after the next save', async () => {
    const story = await openFieldStory();
    const id = await save(story, order(is(DEPARTMENT, 'Engineering')));
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Platform');

    const { form } = accepted(await story.admin('definitions/get', { id }));
    await save(story, form, id);
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Platform', 'Third name');
    await story.set(DEPARTMENT, { value: 'Third name' });
    await story.start('Order');

    expect(form.steps[1]?.when).toMatchObject({ values: ['Platform'] });
    expect(await story.reachesFinance()).toBe(true);
  });
});

describe('a name that exists nowhere', () => {
  const typo = order(is(DEPARTMENT, 'Enginering'));

  it('is refused in the form and warned of in a file, with real values', async () => {
    const story = await openFieldStory();
    const offer = 'Choose one that exists, such as “Engineering”, “Marketing”, or “Warehouse”.';

    const { error } = await story.admin('definitions/save', { definition: typo });
    const { warnings } = accepted(await story.admin('definitions/check', { definition: typo, isImport: true }));

    expect(error).toContain(`must exist in Jira, which has no “Enginering”. ${offer}`);
    expect(warnings).toMatchObject([{ text: `“Department” has no value “Enginering” in Jira. ${offer}` }]);
    expect(await warningsAbout(story, order(is(DEPARTMENT, 'engineering')))).toBeUndefined();
  });

  it.each(['lists', 'omits'])(
    'asks the step, tells the owner once, and still ends in "approved", if Jira %s the field',
    async (listing) => {
      const story = await openFieldStory();
      if (listing === 'omits') story.sandbox.jira.unlistField(DEPARTMENT.id, [APP_ID]);
      await story.importDefinition(typo);
      await story.set(DEPARTMENT, ENGINEERING);

      await story.start('Order');
      await story.start('Order', { place: SHOP_2 });
      const atOnce = notices(story);
      expect(await story.reachesFinance()).toBe(true);
      accepted(await story.decide('cleo', 'approve'));
      await story.hours(50);

      expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
      expect(atOnce).toEqual([
        expect.stringContaining('The definition “Order” names “Enginering” in Department, which Jira doesn’t have.'),
      ]);
      expect(notices(story)).toEqual(atOnce);
    },
  );

  it.each(['type', 'status', 'priority'])('asks the step if it is a %s too', async (fact) => {
    const story = await openFieldStory();
    await story.importDefinition(order({ op: 'is', fact, values: ['Mistyped'] }));

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(true);
    expect(notices(story)).toHaveLength(1);
  });

  it('starts nothing, and its opposite starts as usual', async () => {
    const story = await openFieldStory();
    const when = is(DEPARTMENT, 'Enginering');
    const label = { op: 'is', fact: 'label', values: ['order'] };
    await story.importDefinition({
      name: 'Never',
      steps: [step(['ben'], { when })],
      startWhen: { op: 'all', of: [label, when] },
    });
    await story.importDefinition({
      name: 'Always',
      steps: [step(['cleo'], { when })],
      startWhen: { op: 'all', of: [label, not(when)] },
    });

    await story.labelItem('SHOP-1', PEOPLE.dev.accountId, { add: 'order' });
    await story.settle(5);

    expect([(await story.inbox('ben')).length, (await story.inbox('cleo')).length]).toEqual([0, 1]);
  });

  it('is reported in one list for many definitions, and again only for another value', async () => {
    const story = await openFieldStory();
    for (let count = 1; count <= 14; count += 1) await story.importDefinition({ ...typo, name: `Order ${count}` });
    await save(story, { ...order(is(DEPARTMENT, 'Warehouse')), name: 'Stock' });

    await skipDays(story, 2);
    story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Warehouse');
    await skipDays(story, 2);

    expect(notices(story)).toEqual([
      expect.stringContaining('So do 4 more. Health lists them all.'),
      expect.stringMatching(/^The definition “Stock” names “Warehouse” in Department, which Jira doesn’t have.\nWhat/),
    ]);
  });

  it('is warned of if no value contains it', async () => {
    const story = await openFieldStory();
    const contains = (text: string) => order({ ...is(DEPARTMENT, text), op: 'contains' });

    expect(await warningsAbout(story, contains('Markt'))).toEqual([
      expect.stringContaining(
        'no value of “Department” that contains “Markt”. Choose one that exists, such as “Marketing”',
      ),
    ]);
    expect(await warningsAbout(story, contains('market'))).toBeUndefined();
  });
});

describe('a deleted value', () => {
  it('is no edit of a field that is only watched, unlike a value that a person removes', async () => {
    const story = await openFieldStory();
    await story.define('Order', [step(['ben'])], watching(COMPONENTS));
    await story.set(COMPONENTS, [{ name: 'Payments' }, { name: 'Search' }]);
    await story.start('Order');
    accepted(await story.decide('ben', 'approve'));

    story.sandbox.jira.deleteValue(COMPONENTS.id, 'Payments');
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');
    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });

    await story.set(COMPONENTS, []);
    expect(await story.approval()).toMatchObject({ outdated: true });
  });

  it.each([
    ['Search', 'Search'],
    ['Payments', ''],
  ])('neither hides nor adds to an edit from Payments to Search, if %s is deleted', async (deleted, after) => {
    const story = await openFieldStory();
    await story.define('Order', [step(['ben'])], { terms: { changes: { onChange: 'tell', parts: [COMPONENTS.id] } } });
    await story.set(COMPONENTS, [{ name: 'Payments' }]);
    await story.start('Order');
    await story.set(COMPONENTS, [{ name: 'Search' }]);
    accepted(await story.decide('ben', 'approve'));

    story.sandbox.jira.deleteValue(COMPONENTS.id, deleted);
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');
    await story.set(COMPONENTS, []);

    const changes = [{ name: 'Components', before: 'Payments', after }];
    expect(story.stored('approval')).toMatchObject([{ value: { data: { approval: { changed: { changes } } } } }]);
  });

  it.each([
    ['option', DEPARTMENT, 'Engineering', MARKETING],
    ['component', COMPONENTS, 'Payments', [{ name: 'Search' }]],
  ])('asks the step if it was the condition’s only %s, and says why', async (_, field, name, other) => {
    const story = await openFieldStory();
    await save(story, order(is(field, name)));
    await story.set(field, other);
    story.sandbox.jira.deleteValue(field.id, name);

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(true);
    expect(wordsOf(story.message('cleo'))).toContain('its condition names a value that Jira doesn’t have');
    expect(await unmatched(story)).toEqual([name]);
  });

  it('beside one that exists leaves the step out, and is reported', async () => {
    const story = await openFieldStory();
    await save(story, order(is(DEPARTMENT, 'Engineering', 'Warehouse')));
    story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Warehouse');
    await story.set(DEPARTMENT, MARKETING);

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
    await skipDays(story, 1);
    expect([await unmatched(story), notices(story).length]).toEqual([['Warehouse'], 1]);
  });

  it.each([
    ['after', [step(['ben']), step(['cleo'], { name: 'Finance', when: is(DEPARTMENT, 'Engineering') })]],
    ['before', [step(['cleo'], { name: 'Finance', when: is(DEPARTMENT, 'Engineering') }), step(['ben'])]],
  ])('adds a step %s the open one only when the approval would close', async (_, steps) => {
    const story = await openFieldStory();
    await story.define('Order', steps);
    await story.set(DEPARTMENT, MARKETING);
    await story.start('Order');
    story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Engineering');

    await story.hours(25);
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');
    expect([await stepStates(story), story.messages('cleo')]).toEqual([expect.arrayContaining(['left-out']), []]);

    accepted(await story.decide('ben', 'approve'));
    await story.settle(1);
    expect((await story.approval()).state).toBe('pending');
    await story.press('cleo', 'approve');
    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
  });

  it('adds no step to an approval that is rejected, and outdates none that is approved', async () => {
    const story = await openFieldStory();
    await save(story, order(is(DEPARTMENT, 'Engineering')));
    await story.start('Order');
    await story.start('Order', { place: SHOP_2 });
    accepted(await story.decide('ben', 'approve'));
    story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Engineering');
    await story.hours(25);

    await story.set({ id: 'summary' }, 'Makes Baton read the work item');
    accepted(await story.decide('ben', 'reject', { place: SHOP_2, comment: 'Too dear' }));

    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
    expect([(await story.approval('ada', SHOP_2)).state, story.messages('cleo')]).toEqual(['rejected', []]);
  });

  it('still outdates an approval if a person had removed it from the work item', async () => {
    const story = await openFieldStory();
    await save(story, order(not(is(DEPARTMENT, 'Engineering'))));
    await story.set(DEPARTMENT, ENGINEERING);
    await story.start('Order');
    accepted(await story.decide('ben', 'approve'));

    await story.set(DEPARTMENT, null);
    story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Engineering');
    await skipDays(story, 1);
    await story.set({ id: 'summary' }, 'Makes Baton read the work item');

    expect(await story.approval()).toMatchObject({ outdated: true });
  });
});

it('tells the owner once that a start condition tests a deleted field', async () => {
  const story = await openFieldStory();
  await story.define('Order', [step(['ben'])], { startWhen: is(MORE_FIELDS.quote, 'Large') });
  story.sandbox.jira.deleteField(MORE_FIELDS.quote.id);

  await story.hours(50);

  expect(notices(story)).toEqual([expect.stringContaining(`“Order” names the field ${MORE_FIELDS.quote.id}, which`)]);
});

it('warns of no field that works, although Jira doesn’t list it', async () => {
  const story = await openFieldStory();
  const definition = order(is(DEPARTMENT, 'Engineering'));
  await save(story, definition);
  await story.define('Campaign', [step(['ben'])], { startWhen: is(DEPARTMENT, 'Marketing') });
  story.sandbox.jira.unlistField(DEPARTMENT.id, [APP_ID, PEOPLE.ada.accountId]);
  await skipDays(story, 2);
  await story.set(DEPARTMENT, ENGINEERING);

  expect(accepted(await story.admin('health/names'))).toEqual([]);
  expect((await warningsAbout(story, definition)) ?? []).toEqual([]);
  await expectFinanceOnlyForShop1(story);
});

describe('values of several spaces', () => {
  it('leaves the step out in silence if only another space has the value', async () => {
    const story = await openFieldStory();
    story.sandbox.jira.addValue(COMPONENTS.id, 'Forklifts', { project: 'WARE' });
    await save(story, order(is(COMPONENTS, 'Forklifts'), EVERYWHERE));

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
    await story.hours(25);
    expect([await unmatched(story), notices(story)]).toEqual([[], []]);
  });

  it('doesn’t begin to match another space’s value that has the new name', async () => {
    const story = await openFieldStory();
    const { jira } = story.sandbox;
    const create = (key: string, id: string) =>
      story.createItem(PEOPLE.dev.accountId, { project: { key }, summary: 'Order', components: [{ id }] });
    const docs = jira.addValue(COMPONENTS.id, 'Docs', { project: 'WARE' });
    const misc = jira.addValue(COMPONENTS.id, 'Misc', { project: 'SHOP' });
    const [renamed, namesake] = [await create('WARE', docs), await create('SHOP', misc)];
    await story.settle(1);
    await save(story, order(not(is(COMPONENTS, 'Docs')), EVERYWHERE));
    jira.renameValue(COMPONENTS.id, docs, 'Misc');
    await skipDays(story, 1);

    const reached = [];
    for (const id of [renamed, namesake]) {
      const place = { kind: 'work-item', id } as const;
      await story.start('Order', { place });
      reached.push(await story.reachesFinance(place));
    }

    expect(reached).toEqual([false, true]);
  });

  it('matches both values if a new one takes the old name', async () => {
    const story = await openFieldStory();
    const id = await save(story, order(is(DEPARTMENT, 'Engineering')));
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Platform');
    story.sandbox.jira.addValue(DEPARTMENT.id, 'Engineering');

    const { form } = accepted(await story.admin('definitions/get', { id }));

    expect(form.steps[1]?.when).toMatchObject({ values: ['Engineering', 'Platform'] });
  });
});

describe('saved IDs', () => {
  it('are dropped with their name, and can’t be supplied', async () => {
    const story = await openFieldStory();
    const id = await save(story, order(is(DEPARTMENT, 'Engineering')));
    await save(story, order({ ...is(DEPARTMENT, 'Warehouse'), valueIds: [{ name: 'Warehouse', id: '10201' }] }), id);
    await story.set(DEPARTMENT, ENGINEERING);

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
  });

  it('are left out of an export, which has the new name', async () => {
    const story = await openFieldStory();
    const id = await save(story, order(is(DEPARTMENT, 'Engineering')));
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Platform');

    const { json } = accepted(await story.admin('definitions/export', { id }));

    expect(json).toContain('Platform');
    expect(json).not.toMatch(/valueIds|10201/);
  });

  it('are added to an older definition within a day', async () => {
    const story = await openFieldStory();
    await save(story, order(is(DEPARTMENT, 'Engineering')));
    await forgetMember(story, 'definition', 'valueIds');
    await skipDays(story, 1);
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Platform');
    await story.set(DEPARTMENT, MARKETING);

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
  });

  it('let an action set a renamed option, which is no edit', async () => {
    const story = await openFieldStory();
    const onApproved = [{ type: 'set-field', field: DEPARTMENT.id, value: 'Engineering' }];
    await story.define('Order', [step(['ben'])], { terms: { ...watching(DEPARTMENT).terms, onApproved } });
    await story.start('Order');
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Engineering', 'Platform');

    await story.press('ben', 'approve');
    await story.settle(5);

    expect(story.sandbox.jira.workItem('SHOP-1')?.fields[DEPARTMENT.id]).toBe('10201');
    expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
  });
});

describe('a value that Baton can’t look up', () => {
  const sprint = (name: string) => [{ id: 7, name, state: 'active', boardId: 1 }];
  const definition = order(is(MORE_FIELDS.sprint, 'Sprint 7'));

  it('is compared by name, and the editor says so', async () => {
    const story = await openFieldStory();
    expect(await warningsAbout(story, definition)).toEqual([
      'Baton can’t check whether “Sprint” has the value “Sprint 7”. Make sure that it is spelled as in Jira.',
    ]);
    await save(story, definition);

    await story.start('Order');

    expect([await story.reachesFinance(), await unmatched(story)]).toEqual([false, []]);
  });

  it('is then compared by the ID that a matching work item showed', async () => {
    const story = await openFieldStory();
    await save(story, definition);
    await story.editItem(SHOP_2.id, PEOPLE.dev.accountId, { [MORE_FIELDS.sprint.id]: sprint('Sprint 7') });
    await story.start('Order', { place: SHOP_2 });
    await story.set(MORE_FIELDS.sprint, sprint('Launch'));

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(true);
  });

  it.each([
    ['warns of unknown values', []],
    ['validates nothing', [{ at: 'jira:POST /rest/api/3/jql/parse', kind: 'server-error', status: 403, times: 100 }]],
  ])('follows an option that is renamed before its first use, if Jira %s', async (_, faults) => {
    const story = await openFieldStory();
    story.sandbox.faults.add(faults);
    await save(story, order(is(DEPARTMENT, 'Warehouse')));
    story.sandbox.jira.renameValue(DEPARTMENT.id, 'Warehouse', 'Logistics');
    await story.set(DEPARTMENT, { value: 'Logistics' });

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(true);
  });

  it.each([503, 403])('includes an option while Jira answers with %i', async (status) => {
    const story = await openFieldStory();
    await save(story, order(is(DEPARTMENT, 'Engineering')));
    await story.set(DEPARTMENT, MARKETING);
    story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/jql/parse', kind: 'server-error', status, times: 100 }]);

    await story.start('Order');

    expect(await story.reachesFinance()).toBe(false);
    expect(story.sandbox.faults.list()[0]?.times).toBeLessThan(100);
  });
});

/** Stores the options in one write, because `addValue` copies the whole list for each one. */
async function openWithDepartments(length: number): Promise<Story> {
  const { sandbox: original } = await openFieldStory();
  const documents = openDocuments(':memory:', original.snapshot());
  const options = Array.from({ length }, (_, count) => ({ id: String(80_000 + count), name: `Team ${count}` }));
  createJiraStore({ documents, clock: original.clock }).setValues(DEPARTMENT.id, options);
  const story = await openStory({ from: documents.snapshot() });
  documents.close();
  onTestFinished(() => story.sandbox.close());
  return story;
}

it('finds an option among 5,000', async () => {
  const story = await openWithDepartments(5_000);
  await save(story, order(is(DEPARTMENT, 'Team 4999')));
  story.sandbox.jira.renameValue(DEPARTMENT.id, 'Team 4999', 'Last team');
  await story.editItem(SHOP_1.id, PEOPLE.dev.accountId, { [DEPARTMENT.id]: { value: 'Last team' } });
  await story.settle(5);

  await story.start('Order');
  accepted(await story.decide('ben', 'approve'));
  await story.settle(1);

  expect([(await story.inbox('cleo')).length, notices(story)]).toEqual([1, []]);
});

it('starts an approval in which two steps test for the same value', async () => {
  const story = await openFieldStory();
  const when = is(DEPARTMENT, 'Engineering');
  await story.define('Twice', [step(['ben']), step(['cleo'], { when }), step(['dev'], { when })]);
  await story.set(DEPARTMENT, MARKETING);
  await skipDays(story, 1);

  await story.start('Twice');
  await story.decide('ben', 'approve');

  expect(await story.approval()).toMatchObject({ state: 'approved' });
});
