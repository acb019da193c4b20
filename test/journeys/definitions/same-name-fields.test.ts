import { expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { MORE_FIELDS as F } from '../../../sandbox/world/fields';
import { defaultWorld } from '../../../sandbox/world/world';
import { atLeast, openFieldStory, order } from '../../support/field-story';
import { wordsOf } from '../../support/slack-reading';
import { inJiraSpace, worldWithSpaceAdmins } from '../../support/space-admins';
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
  expect(wordsOf(story.message('cleo'))).toContain('Amount: unknown');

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

it('asks Finance if the amount is in the space’s own field, and the site’s is tested', async () => {
  const story = await openFieldStory();
  accepted(await story.admin('definitions/save', { definition: order(atLeast(amount), IN_BOTH) }));
  await story.moveToProject(SHOP_1.id, ADA, 'TRIP');
  await story.set(F.teamAmount, 50_000);
  await story.start('Order');
  expect([await story.reachesFinance(), story.ownerNotices()]).toEqual([true, [ABOUT_AMOUNT]]);
  expect(accepted(await story.admin('health/names'))).toMatchObject([{ fields: [expect.stringContaining('TRIP')] }]);
});

it('leaves Finance out, without a warning, if its condition is limited to the field’s space', async () => {
  const story = await openFieldStory();
  const of = [{ op: 'is', fact: 'project', values: ['TRIP'] }, atLeast(F.teamAmount)];
  accepted(await story.admin('definitions/save', { definition: order({ op: 'all', of }, IN_BOTH) }));
  await story.start('Order');
  expect([await story.reachesFinance(), accepted(await story.admin('health/names'))]).toEqual([false, []]);
});

it('tells an owner who can’t open the work item about the field, but not the title', async () => {
  const story = await openFieldStory();
  await story.importDefinition({ ...WRONG, startWhen: atLeast(amount) });
  story.sandbox.jira.hideProject('SHOP', [ADA]);
  await story.set(amount, 50_000);
  expect(story.ownerNotices()).toEqual([ABOUT_AMOUNT]);
  expect(story.ownerNotices().join()).not.toContain('checkout');
});

it('tells the contacts if the owner has left', async () => {
  const story = await openFieldStory();
  await story.importDefinition({ ...WRONG, startWhen: atLeast(amount) });
  story.sandbox.jira.setAdmin(PEOPLE.cleo.accountId, true);
  accepted(await story.admin('slack/save-contacts', { accounts: [PEOPLE.cleo.accountId] }));
  story.sandbox.jira.setActive(ADA, false);
  await story.hours(25);
  await story.set(amount, 50_000);
  expect(story.messages('cleo').map(wordsOf)).toEqual([ABOUT_AMOUNT]);
});

it('refuses a space’s admin another space’s field, and doesn’t name one that is hidden from them', async () => {
  const bonus = { ...F.teamAmount, id: 'customfield_7', name: 'Bonus' };
  const story = await openFieldStory({ ...worldWithSpaceAdmins, fields: [bonus] });
  const definition = order(atLeast(bonus));
  expect(await inJiraSpace(story)('save', { definition })).toMatchObject(REFUSED);

  story.sandbox.jira.hideProject('TRIP', [PEOPLE.ben.accountId]);
  const run = JSON.stringify(await inJiraSpace(story)('dry-run', { definition, subject: SHOP_1 }));
  expect(run).toContain('Asked anyway');
  expect(run).not.toContain('Bonus');
});

it('asks Finance if Jira refuses to list its fields', async () => {
  const story = await openFieldStory();
  await story.importDefinition(WRONG);
  story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/field', kind: 'server-error', status: 403, times: 9 }]);
  await story.start('Order');
  expect(await story.reachesFinance()).toBe(true);
});

it.each([
  ['SHOP', AMOUNT],
  ['TRIP', F.teamAmount.id],
])('imports another site’s Amount as the one that %s has', async (space, expected) => {
  const story = await openFieldStory();
  const { name, ...value } = order(atLeast({ id: 'customfield_7' }), { scope: { type: 'chosen', projects: [space] } });
  accepted(
    await story.admin('site/import', { item: { kind: 'definition', name, value, names: { customfield_7: 'Amount' } } }),
  );
  expect(
    story
      .stored('definition')
      .map((each) => JSON.stringify(each))
      .find((each) => each.includes('"Order"')),
  ).toContain(`field:${expected}`);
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
