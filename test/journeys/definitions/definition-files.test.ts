import { describe, expect, it, onTestFinished } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import type { DefinitionView, DraftCheck } from '../../../src/app/contract';
import { atLeast } from '../../support/field-story';
import { inConfluenceSpace, inJiraSpace, worldWithSpaceAdmins } from '../../support/space-admins';
import { accepted, openStory, PEOPLE, RELEASES, SHOP_1, type Story, step, TEAM } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const OTHER_AMOUNT = 'customfield_20001';
const STRANGER = '712020:zed-4f0b-4b51-9d2c-7c1e5a6b0000';

const numberField = (id: string, name: string) => ({
  id,
  name,
  type: 'number',
  schema: { type: 'number', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:float' },
});
const withFinance = (id: string, world: World = defaultWorld): World => ({
  ...world,
  groups: [...world.groups, { id, name: 'accounting', members: [cleo.accountId] }],
});

/** The ID that Amount has on the first site belongs to Story points here. */
const OTHER_SITE: World = {
  ...withFinance('group-there'),
  fields: [numberField(AMOUNT, 'Story points'), numberField(OTHER_AMOUNT, 'Amount')],
};

const ACCOUNTING = { type: 'group', groups: [{ id: 'group-here', name: 'accounting' }] };
const ORDER = {
  name: 'Order',
  steps: [step(['ben']), step([], { name: 'Finance', asks: ACCOUNTING, when: atLeast({ id: AMOUNT }, 100) })],
};

async function open(world: World = defaultWorld): Promise<Story> {
  const story = await openStory({ world });
  onTestFinished(() => story.sandbox.close());
  return story;
}

const fileOf = (stepParts: object, more: object = {}): string =>
  JSON.stringify({ name: 'Imported', steps: [step(['ben'], stepParts)], ...more });

async function preview(story: Story, json: string) {
  const { file } = accepted(await story.admin('definitions/check', { definition: json, isImport: true }));
  if (file === undefined) throw new Error('The file has no preview');
  return file;
}

it('finds an exported definition’s group and field by name on a site where they have other IDs', async () => {
  const here = await open(withFinance('group-here'));
  const id = accepted(await here.admin('definitions/save', { definition: ORDER })).id;
  const { json } = accepted(await here.admin('definitions/export', { id }));
  const there = await open(OTHER_SITE);

  const { form, missing, notes } = await preview(there, json);
  accepted(await there.admin('definitions/save', { definition: form, isImport: true }));
  await there.editItem(SHOP_1.id, ada.accountId, { [OTHER_AMOUNT]: 900, [AMOUNT]: 3 });
  await there.start('Order');

  expect([missing, notes]).toEqual([[], []]);
  expect(accepted(await there.decide('ben', 'approve')).state).toBe('pending');
  expect(accepted(await there.decide('cleo', 'approve')).state).toBe('approved');
});

it('says what an ID without a name is on this site', async () => {
  const story = await open(OTHER_SITE);

  const { form, missing, notes } = await preview(story, fileOf({ when: atLeast({ id: AMOUNT }) }));

  expect(missing).toEqual([]);
  expect(form.steps[0]?.when).toEqual(atLeast({ id: AMOUNT }));
  expect(notes).toEqual([
    `The file doesn’t name the field ${AMOUNT}. On this site, it is “Story points”. Check that you mean that one.`,
  ]);
});

it('warns of each ID without a name', async () => {
  const story = await open(OTHER_SITE);
  const json = fileOf({ when: atLeast({ id: AMOUNT }) }, { terms: { details: [OTHER_AMOUNT] } });

  const { notes } = await preview(story, json);

  expect(notes.toSorted()).toEqual([expect.stringContaining(AMOUNT), expect.stringContaining(OTHER_AMOUNT)]);
});

it('finds the approvers’ field of an older file by the name beside its ID', async () => {
  const story = await open();
  const asks = { type: 'field', field: { id: AMOUNT, name: 'Approvers' } };

  const { form } = accepted(await story.admin('definitions/save', { definition: fileOf({ asks }) }));

  expect(form.steps[0]?.asks).toMatchObject({ field: { name: 'Approvers', id: expect.not.stringMatching(AMOUNT) } });
});

it('lists what this site lacks, and saves neither the file nor its unchanged draft', async () => {
  const story = await open();
  // This site has a field with the file's ID, but under another name.
  const names = { [AMOUNT]: 'Budget', [STRANGER]: 'Zed Young' };
  const budget = { kind: 'field', name: 'Budget' };
  const zed = { kind: 'person', id: STRANGER, name: 'Zed Young' };
  const setBudget = { type: 'set-field', field: AMOUNT, value: '1' };
  const cases: readonly [missing: object, step: object, more?: object][] = [
    [{ kind: 'group', name: 'accounting' }, { asks: ACCOUNTING }],
    [{ kind: 'role', name: 'Buyers' }, { asks: { type: 'role', role: { id: '10101', name: 'Buyers' } } }],
    [zed, { asks: { type: 'user', people: [ben.accountId, STRANGER] } }],
    [zed, { deadline: { dueInMinutes: 600, escalate: [{ afterMinutes: 60, to: STRANGER }] } }],
    [zed, { when: { op: 'is', fact: 'field:assignee', values: [STRANGER] } }],
    [budget, { asks: { type: 'field', field: { id: AMOUNT, name: 'Budget' } } }],
    [budget, { when: atLeast({ id: AMOUNT }) }],
    [budget, {}, { startWhen: atLeast({ id: AMOUNT }) }],
    [budget, {}, { terms: { details: [AMOUNT] } }],
    [budget, {}, { terms: { changes: { parts: ['summary', AMOUNT] } } }],
    [budget, {}, { terms: { onApproved: [setBudget] } }],
    [{ kind: 'field', name: 'customfield_99999' }, { when: atLeast({ id: 'customfield_99999' }) }],
  ];

  for (const [lacking, stepParts, more] of cases) {
    const json = fileOf(stepParts, { ...more, names });
    const { form, missing } = await preview(story, json);

    expect(missing, json).toEqual([lacking]);
    for (const definition of [json, form])
      expect(await story.admin('definitions/save', { definition, isImport: true }), json).toMatchObject({ ok: false });
  }
});

it('gives a file, and an item of a setup, the defaults for the keys that they omit', async () => {
  const story = await open();
  const asks = { type: 'user', people: [ada.accountId, ben.accountId] };
  const steps = [{ name: 'Review', asks, quorum: { type: 'any' } }];
  accepted(await story.admin('definitions/save', { definition: JSON.stringify({ name: 'File', steps }) }));
  accepted(await story.admin('site/import', { item: { kind: 'definition', name: 'Setup', value: { steps } } }));

  for (const name of ['File', 'Setup']) {
    await story.start(name);
    expect(await story.decide('ada', 'approve')).toMatchObject({ ok: false });
    expect(accepted(await story.decide('ben', 'approve')).state).toBe('approved');
    await story.settle(10);
    await story.editItem(SHOP_1.id, ada.accountId, { summary: `Rewritten after ${name}` });
    await story.settle(10);
    expect(await story.approval()).toMatchObject({ definitionName: name, outdated: true });
  }
});

describe('a space’s admin', () => {
  const inChannel = (name: string) => ({ mode: 'channel', workspace: 'T0OTHER', channel: { id: 'C0OTHER', name } });

  it('gets groups by name, and only the channels that a Jira admin has confirmed', async () => {
    const story = await open(withFinance('group-there', worldWithSpaceAdmins));
    const json = fileOf({ asks: ACCOUNTING, delivery: inChannel('releases') });

    for (const settings of [inJiraSpace(story), inConfluenceSpace(story)]) {
      const { file } = accepted(await settings<DraftCheck>('check', { definition: json, isImport: true }));
      expect(file?.form.steps[0]).toMatchObject({
        asks: { groups: [{ id: 'group-there' }] },
        delivery: { mode: 'direct' },
      });
      expect(file?.notes).toEqual([expect.stringContaining('#releases')]);
    }

    accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
    const { form } = accepted(await inJiraSpace(story)<DefinitionView>('save', { definition: json }));
    expect(form.steps[0]?.delivery).toMatchObject({ mode: 'channel', workspace: TEAM, channel: { id: RELEASES } });
  });

  it('in Confluence imports and exports a definition that mentions Jira’s fields', async () => {
    const story = await open(worldWithSpaceAdmins);
    const policies = inConfluenceSpace(story);
    const terms = { changes: { parts: ['title', 'body', AMOUNT] } };

    const imported = accepted(await policies<DefinitionView>('save', { definition: fileOf({}, { terms }) }));
    const definition = { name: 'Copied', steps: [step(['ben'])], terms };
    const { id } = accepted(await policies<DefinitionView>('save', { definition }));

    expect(JSON.stringify(imported.form)).not.toContain(AMOUNT);
    expect(await policies('export', { id })).toMatchObject({ ok: true });
  });
});
