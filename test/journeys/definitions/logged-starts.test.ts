import { describe, expect, it } from 'vitest';
import { MORE_FIELDS as F } from '../../../sandbox/world/fields';
import { atLeast, exists, is, not, openFieldStory } from '../../support/field-story';
import { accepted, PEOPLE, step } from '../../support/story';

const parent = { id: 'parent' };
const [NORTH, SOUTH] = [
  { id: '1', value: 'North, coast' },
  { id: '2', value: 'South' },
];
const [ONE, TWO] = [
  { id: '1', name: 'Spring 1' },
  { id: '2', name: 'Spring 2' },
];
const BEN = { accountId: PEOPLE.ben.accountId, displayName: 'Ben Castle' };
const CLEO = { accountId: PEOPLE.cleo.accountId, displayName: 'Cleo Dale' };
const FINANCE = { groupId: 'g-1', name: 'finance' };
const file = (id: string) => ({ id, filename: `offer ${id}.pdf` });
const link = (n: number) => ({
  id: String(n),
  type: { name: 'Blocks', inward: 'is blocked by', outward: 'blocks' },
  outwardIssue: { key: `SHOP-${n}` },
});

/** Both values meet the condition. */
describe.each<[what: string, startWhen: { fact: string }, first: unknown, second: unknown]>([
  ['the parent', is(parent, 'SHOP-2', 'SHOP-3'), { key: 'SHOP-2' }, { key: 'SHOP-3' }],
  ['links', exists(F.links), [link(2)], [link(2), link(3)]],
  ['attachments', exists(F.attachments), [file('1')], [file('1'), file('2')]],
  ['versions', is(F.versions, ONE.name), [ONE], [ONE, TWO]],
  ['sprints', is(F.sprint, ONE.name), [ONE, TWO], [ONE]],
  ['the due date', is(F.due, '2027-03-05', '2027-03-06'), '2027-03-05', '2027-03-06'],
  ['a date', is(F.start, '2027-03-05', '2027-03-06'), '2027-03-05', '2027-03-06'],
  ['a time', exists(F.launch), '2027-03-05T09:00:00.000+0000', '2027-03-05T10:00:00.000+0000'],
  ['an estimate', atLeast(F.estimate, 14_400), 14_400, 28_800],
  ['a number', atLeast(F.points, 5), 5.5, 8],
  ['an option', is(F.impact, NORTH.value, SOUTH.value), NORTH, SOUTH],
  ['options', is(F.markets, NORTH.value), [NORTH, SOUTH], [NORTH]],
  ['a cascading list', is(F.office, SOUTH.value), { ...SOUTH, child: NORTH }, SOUTH],
  ['labels', is(F.tags, 'legal'), ['legal', 'urgent'], ['legal']],
  ['people', is(F.testers, BEN.accountId), [BEN, CLEO], [BEN]],
  ['groups', is(F.groups, 'finance'), [FINANCE, { groupId: 'g-2', name: 'legal' }], [FINANCE]],
  ['a team', is(F.team, ONE.name, TWO.name), ONE, TWO],
])('a start condition on %s', (_what, startWhen, first, second) => {
  const field = { id: startWhen.fact.replace('field:', '') };

  async function defineAfter(value: unknown, condition: object = startWhen) {
    const story = await openFieldStory();
    await story.createItem(PEOPLE.ada.accountId, { summary: 'Checkout', issuetype: { name: 'Epic' } });
    await story.set(field, value);
    await story.define('Automatic', [step(['ben'])], { startWhen: condition });
    await story.settle(1);
    return story;
  }

  it('starts one approval when it becomes true', async () => {
    const story = await defineAfter(null);
    await story.set(field, first);
    expect(story.stored('approval')).toHaveLength(1);
    accepted(await story.decide('ben', 'reject', 'No'));
    await story.set(field, second);
    await story.settle(65);
    expect(story.stored('approval')).toHaveLength(1);
  });

  it('starts its opposite if the field is cleared and the event is lost', async () => {
    const story = await defineAfter(first, not(startWhen));
    // Lets the first hourly search pass.
    await story.settle(15);
    expect(story.stored('approval')).toHaveLength(0);
    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await story.set(field, Array.isArray(first) ? [] : null);
    expect(story.stored('approval')).toHaveLength(0);
    await story.hours(2);
    expect(story.stored('approval')).toHaveLength(1);
  });

  it('starts nothing if it was true before the definition', async () => {
    const story = await defineAfter(first);
    await story.set(field, second);
    expect(story.stored('approval')).toHaveLength(0);
  });
});
