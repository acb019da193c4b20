import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import type { DefinitionView } from '../../../src/app/contract';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { is, openFieldStory } from '../../support/field-story';
import { DEPARTMENT, REQUEST_TYPES } from '../../support/list-values';
import { withServiceSpace } from '../../support/service-desk';
import { inJiraSpace, worldWithSpaceAdmins } from '../../support/space-admins';
import { accepted, PEOPLE, type PersonName, type Story, step } from '../../support/story';

/** A definition with a table, `instead`, and a rule, from its first save until it is exported. No approval runs here. */

const BY_DEPARTMENT = `field:${DEPARTMENT.id}`;
const BEN = PEOPLE.ben.accountId;
const CLEO = PEOPLE.cleo.accountId;

const users = (...names: readonly PersonName[]) => ({
  type: 'user',
  people: names.map((name) => PEOPLE[name].accountId),
});
const accounting = (id: string) => ({ type: 'group', groups: [{ id, name: 'accounting' }] });
const withAccounting = (id: string): World => ({
  ...defaultWorld,
  groups: [...defaultWorld.groups, { id, name: 'accounting', members: [] }],
});
const row = (value: string, asks: object = users('ben')) => ({ values: [value], asks });

function purchase(table: object = {}, { instead = users('ada') as object, terms = {} } = {}) {
  const rows = [row('Engineering'), row('Marketing', users('cleo'))];
  const asks = { type: 'table', fact: BY_DEPARTMENT, rows, otherwise: users('dev'), ...table };
  return {
    name: 'Order',
    scope: { type: 'chosen', projects: ['SHOP'] },
    steps: [step([], { name: 'Budget', asks, instead })],
    terms: { approveWhen: is(DEPARTMENT, 'Warehouse'), ...terms },
  };
}

const save = (story: Story, definition: unknown, more: object = {}) =>
  story.admin('definitions/save', { definition, ...more });
const check = async (story: Story, definition: unknown, more: object = {}) =>
  accepted(await story.admin('definitions/check', { definition, ...more }));
const open = async (story: Story, id: string) => accepted(await story.admin('definitions/get', { id }));
const rowsOf = ({ form }: Pick<DefinitionView, 'form'>) =>
  form.steps.flatMap(({ asks }) => (asks.type === 'table' ? asks.rows : []));

describe('saving', () => {
  it('gives rows and the rule their IDs, and follows a rename', async () => {
    const story = await openFieldStory();
    const { id } = accepted(await save(story, purchase()));
    story.sandbox.jira.renameValue(DEPARTMENT.id, '10202', 'Growth');
    story.sandbox.jira.renameValue(DEPARTMENT.id, '10203', 'Logistics');

    const view = await open(story, id);

    expect(rowsOf(view)).toMatchObject([
      { values: ['Engineering'], valueIds: [{ id: '10201' }] },
      { values: ['Growth'], valueIds: [{ id: '10202' }] },
    ]);
    expect(view.form.terms.approveWhen).toMatchObject({ values: ['Logistics'], valueIds: [{ id: '10203' }] });
  });

  it('refuses what only Jira knows to be wrong, with its row, both in a check and in a save', async () => {
    const story = await openFieldStory();
    const anywhere = { scope: { type: 'global' } };
    const cases: readonly [definition: object, field: string, problem: string][] = [
      [purchase({ rows: [row('Marketing'), row('Enginering')] }), 'steps[0].asks.rows[1].values', 'no “Enginering”'],
      [purchase({ fact: 'type', rows: [row('Task'), row('Tsak')] }), 'steps[0].asks.rows[1].values', 'no “Tsak”'],
      [
        { ...purchase({ fact: 'project', rows: [row('SHOP'), row('SHPO')] }), ...anywhere },
        'steps[0].asks.rows[1].values',
        'no “SHPO”',
      ],
      [
        purchase({}, { terms: { approveWhen: is(DEPARTMENT, 'Warhouse') } }),
        'terms.approveWhen.values',
        'no “Warhouse”',
      ],
    ];

    for (const [definition, field, problem] of cases) {
      const faults = [{ field, problem: expect.stringContaining(problem) }];
      expect(await check(story, definition)).toMatchObject({ faults });
      expect(await save(story, definition)).toMatchObject({ faults });
    }
  });

  it.each([
    ['a number', AMOUNT, '500'],
    ['a cascading select', MORE_FIELDS.office.id, 'Europe'],
  ])('refuses a table by %s, even in an import', async (_, id, value) => {
    const story = await openFieldStory();
    const definition = purchase({ fact: `field:${id}`, rows: [row(value)] });

    for (const isImport of [false, true])
      expect(await save(story, definition, { isImport })).toMatchObject({ faults: [{ field: 'steps[0].asks.fact' }] });
  });

  it('refuses the old and the new name of one value in two rows, even in an import', async () => {
    const story = await openFieldStory();
    const everywhere = (...values: string[]) => ({
      ...purchase({ fact: 'project', rows: values.map((value) => row(value)) }),
      scope: { type: 'global' },
    });
    story.sandbox.jira.renameProject('SHOP', 'STORE', PEOPLE.ada.accountId);

    const faults = [
      { field: 'steps[0].asks.rows[1].values', problem: expect.stringContaining('row 1 has that value') },
    ];
    expect(await check(story, everywhere('SHOP', 'STORE'), { isImport: true })).toMatchObject({ faults });
    expect(await save(story, everywhere('SHOP', 'STORE'), { isImport: true })).toMatchObject({ faults });
  });

  it('keeps the values that Baton can’t look up in doubt, and warns of them once', async () => {
    const story = await openFieldStory(withServiceSpace(defaultWorld));
    const definition = purchase({ fact: `field:${REQUEST_TYPES.id}`, rows: [row('Laptop'), row('Desk')] });

    expect((await check(story, definition)).warnings).toMatchObject([
      { text: expect.stringContaining('“Laptop” or “Desk”') },
    ]);
    expect(rowsOf(accepted(await save(story, definition)))).toMatchObject([
      { unconfirmed: ['Laptop'] },
      { unconfirmed: ['Desk'] },
    ]);
  });

  it('asks Jira about 200 rows in a few calls, and lists the definition without them', async () => {
    const story = await openFieldStory();
    const names = Array.from({ length: 200 }, (_, index) => `Department ${index}`);
    for (const name of names) story.sandbox.jira.addValue(DEPARTMENT.id, name);

    const saved = accepted(await save(story, purchase({ rows: names.map((name) => row(name)) })));
    const calls = story.sandbox.invocations().findLast(({ about }) => about === 'definitions/save')?.restCalls;

    expect(rowsOf(saved).filter(({ valueIds }) => valueIds?.length === 1)).toHaveLength(200);
    expect(calls?.length).toBeLessThan(30);
    expect(JSON.stringify(accepted(await story.admin('definitions/list')))).not.toContain('Department 1');
  });

  it('lets a space’s admin use all three', async () => {
    const story = await openFieldStory(worldWithSpaceAdmins);

    expect(rowsOf(accepted(await inJiraSpace(story)<DefinitionView>('save', { definition: purchase() })))).toHaveLength(
      2,
    );
  });
});

it('shows in Health a row’s value that Jira no longer has', async () => {
  const story = await openFieldStory();
  accepted(await save(story, purchase()));
  story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Marketing');

  expect(JSON.stringify(accepted(await story.admin('health/names')))).toContain('Marketing');
});

describe('another site', () => {
  const group = accounting('group-here');
  const definition = purchase(
    { rows: [row('Engineering'), row('Marketing', group)], otherwise: group },
    { instead: group },
  );

  async function exportBoth() {
    const here = await openFieldStory(withAccounting('group-here'));
    const { id } = accepted(await save(here, definition));
    const items = accepted(parseSiteFile(accepted(await here.admin('site/export')).json));
    const { json } = accepted(await here.admin('definitions/export', { id }));
    return { json, item: items.find(({ name }) => name === definition.name) };
  }

  it('finds the groups and values of a file and of a setup by name, or says once what it lacks', async () => {
    const { json, item } = await exportBoth();
    const there = await openFieldStory(withAccounting('group-there'));
    const lacking = await openFieldStory();

    expect(json + JSON.stringify(item)).not.toContain('valueIds');
    expect(accepted(await there.admin('site/preview', { item })).notes).toContain(
      'Approves without asking anyone if its rule applies.',
    );
    accepted(await there.admin('site/import', { item }));
    const fromSetup = await open(there, String(item?.value.id));
    const fromFile = accepted(await save(there, json, { id: fromSetup.id }));

    expect(fromFile.form).toEqual(fromSetup.form);
    expect(JSON.stringify(fromFile.form).match(/group-t?here/g)).toEqual(Array(3).fill('group-there'));
    expect(rowsOf(fromFile)[1]?.valueIds).toEqual([{ name: 'Marketing', id: '10202' }]);
    const missing = [{ kind: 'group', name: 'accounting' }];
    expect((await check(lacking, json)).file?.missing).toEqual(missing);
    expect(accepted(await lacking.admin('site/preview', { item })).missing).toEqual(missing);
    expect(await save(lacking, json)).toMatchObject({ ok: false });
  });
});

it('warns of a leaver in a row, lists the row on their page, and gives it to the owner of another', async () => {
  const story = await openFieldStory();
  const { id } = accepted(await save(story, purchase()));
  const places = [{ kind: 'definition', id }];
  story.sandbox.jira.setActive(BEN, false);
  await story.hours(25);
  const rolesOf = async (accountId: string) =>
    accepted(await story.admin('person/places', { accountId })).definitions.find((each) => each.id === id)?.roles;

  expect(accepted(await story.admin('definitions/activity')).deactivatedIds?.[id]).toEqual([BEN]);
  // Ada is asked if no one is left, so new approvals don't depend on Ben.
  expect(await rolesOf(BEN)).toEqual([{ role: 'row', rows: 1, stepName: 'Budget', isNeeded: false }]);
  expect(await rolesOf(PEOPLE.ada.accountId)).toContainEqual({ role: 'instead', stepName: 'Budget', isNeeded: false });

  accepted(
    await story.admin('replacement/start', { person: BEN, to: CLEO, reason: 'Left', places, requestId: 'request-1' }),
  );
  await story.settle(1);

  expect(await rolesOf(BEN)).toBeUndefined();
  expect(await rolesOf(CLEO)).toMatchObject([{ role: 'row', rows: 2 }]);
});
