import { expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { MORE_FIELDS as F } from '../../../sandbox/world/fields';
import { defaultWorld } from '../../../sandbox/world/world';
import { atLeast, openFieldStory, order } from '../../support/field-story';
import { accepted, PEOPLE, SHOP_1, SHOP_2 } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const amount = { id: AMOUNT };
const WRONG = order(atLeast(F.teamAmount));
const IN_BOTH = { scope: { type: 'chosen', projects: ['SHOP', 'TRIP'] } };
const REFUSED = { ok: false, faults: [{ problem: expect.stringContaining('belongs to the space TRIP') }] };
const ABOUT_AMOUNT = expect.stringContaining('Amount');

it.each([
  [undefined, ['Amount', 'Amount (TRIP)']],
  [
    ['SHOP', 'TRIP'],
    ['Amount', 'Amount (TRIP)'],
  ],
  [['SHOP'], ['Amount']],
])('offers the fields that the spaces %j can have', async (projects, expected) => {
  const story = await openFieldStory();
  const names = accepted(await story.admin('choices/fields', { projects })).map(({ name }) => name);
  expect(names.filter((name) => name.startsWith('Amount')).sort()).toEqual(expected);
});

it.each([
  ['tests', WRONG],
  ['starts on', order(atLeast(amount), { startWhen: atLeast(F.teamAmount) })],
  ['shows', order(atLeast(amount), { terms: { details: [F.teamAmount.id] } })],
  ['watches', order(atLeast(amount), { terms: { changes: { parts: [F.teamAmount.id] } } })],
])('refuses a definition that %s another space’s field', async (_use, definition) => {
  const story = await openFieldStory();
  expect(await story.admin('definitions/save', { definition })).toMatchObject(REFUSED);
});

it('warns about an imported definition, lists it in Health, and saves it again', async () => {
  const story = await openFieldStory();
  const { id, version } = await story.importDefinition(WRONG);
  const checked = accepted(await story.admin('definitions/check', { id, definition: WRONG }));
  expect(checked).toMatchObject({ warnings: [{ text: ABOUT_AMOUNT }] });
  accepted(await story.admin('definitions/save', { id, version, definition: WRONG }));
  expect(accepted(await story.admin('health/names'))).toMatchObject([{ id, fields: [ABOUT_AMOUNT] }]);
});

it('accepts a rule on another space’s field only from an import, and lists it in Health', async () => {
  const story = await openFieldStory();
  const pool = accepted(
    await story.admin('pools/save', { pool: { name: 'Buyers', lead: ADA, people: [{ id: ADA }] } }),
  );
  const other = { name: 'Other', pool: pool.id, strategy: 'round-robin' };
  const rules = [{ ...other, name: 'Large', when: atLeast(F.teamAmount) }, other];
  const input = { space: 'SHOP', version: 0, table: { rules } };
  expect(await story.admin('routing/save', input)).toMatchObject(REFUSED);
  accepted(await story.admin('routing/save', { ...input, isImport: true }));
  accepted(await story.admin('routing/save', { ...input, version: 1 }));
  expect(accepted(await story.admin('health/names'))).toMatchObject([{ name: 'SHOP', fields: [ABOUT_AMOUNT] }]);
});

it('asks Finance despite the wrong Amount, and tells the owner once per version', async () => {
  const story = await openFieldStory();
  const { id, version } = await story.importDefinition(WRONG);
  await story.set(amount, 50_000);
  for (const place of [SHOP_1, SHOP_2]) {
    await story.start('Order', { place });
    expect(await story.reachesFinance(place)).toBe(true);
  }
  expect(story.ownerNotices()).toEqual([ABOUT_AMOUNT]);

  accepted(await story.admin('definitions/save', { id, version, definition: order(atLeast(F.teamAmount, 2_000)) }));
  accepted(await story.cancel('ada'));
  await story.start('Order');
  await story.reachesFinance();
  expect(story.ownerNotices()).toHaveLength(2);
});

it.each(['a restart', 'an undo'])('still asks Finance after %s', async (event) => {
  const story = await openFieldStory();
  await story.importDefinition({ ...WRONG, terms: { undoMinutes: 5 } });
  await story.start('Order');
  accepted(await story.decide('ben', 'reject', 'No'));
  accepted(await (event === 'an undo' ? story.withdraw('ben') : story.act('ada', { type: 'restart' })));
  expect(await story.reachesFinance()).toBe(true);
  expect(story.ownerNotices()).toHaveLength(1);
});

it.each([
  ['SHOP', 50, amount, false],
  ['SHOP', 50_000, amount, true],
  ['TRIP', 50, F.teamAmount, false],
  ['TRIP', 50_000, F.teamAmount, true],
])('goes by %s’s own Amount of %d if both are tested', async (space, value, field, isAsked) => {
  const story = await openFieldStory();
  const definition = order({ op: 'any', of: [atLeast(amount), atLeast(F.teamAmount)] }, IN_BOTH);
  accepted(await story.admin('definitions/save', { definition }));
  if (space !== 'SHOP') await story.moveToProject(SHOP_1.id, ADA, space);
  await story.set(field, value);
  await story.start('Order');
  expect([await story.reachesFinance(), story.ownerNotices()]).toEqual([isAsked, []]);
});

it.each(['moves to another space', 'loses the deleted field'])('asks Finance if the work item %s', async (event) => {
  const story = await openFieldStory();
  await story.importDefinition({ ...WRONG, ...IN_BOTH });
  await story.moveToProject(SHOP_1.id, ADA, 'TRIP');
  await story.set(F.teamAmount, 50);
  if (event.startsWith('loses')) story.sandbox.jira.deleteField(F.teamAmount.id);
  await story.start('Order');
  if (event.startsWith('moves')) await story.moveToProject(SHOP_1.id, ADA, 'SHOP');
  await story.settle(5);
  expect(await story.reachesFinance()).toBe(true);
  expect(story.ownerNotices()).toHaveLength(1);
});

it('picks, saves, and starts among 5,000 fields, and spends no point on an unrelated edit', async () => {
  const fields = Array.from({ length: 5_000 }, (_, n) => ({
    ...(n % 2 === 0 ? F.points : F.teamAmount),
    id: `customfield_${20_000 + n}`,
    name: `Budget of cost center ${n % 500}`,
  }));
  const story = await openFieldStory({ ...defaultWorld, fields });
  const budget = { id: 'customfield_24998' };
  const choices = accepted(await story.admin('choices/fields'));
  expect(choices.map(({ id }) => id)).toContain(budget.id);
  expect(JSON.stringify(choices).length).toBeLessThan(5_000_000);
  accepted(
    await story.admin('definitions/save', { definition: order(atLeast(budget), { startWhen: atLeast(budget) }) }),
  );
  await story.settle(1);
  await story.set(budget, 50_000);
  expect(await story.reachesFinance()).toBe(true);

  // Lets the hourly sweep pass, so that its searches aren't counted.
  await story.settle(15);
  const before = story.sandbox.invocations().length;
  await story.editItem(SHOP_2.id, ADA, { customfield_20000: 1 });
  await story.settle(1);
  expect(
    story.sandbox
      .invocations()
      .slice(before)
      .flatMap(({ restCalls }) => restCalls),
  ).toEqual([]);
  expect(story.sandbox.invocations().filter(({ outcome }) => outcome !== 'returned')).toEqual([]);
});
