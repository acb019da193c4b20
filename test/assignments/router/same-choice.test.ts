import { expect, it } from 'vitest';
import { STRATEGIES, type Strategy } from '../../../src/assignments/core/codes';
import { poolRule } from '../../../src/assignments/schema/table-schema';
import { createDayRandom } from '../../simulation/random';
import { account, nameOf, OFFICE_HOURS } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, givenDesk } from './given-desk';

/**
 * Plays the same morning in shadow mode, in the rules' Test, and live. Each option has a rule of its own, which a label
 * selects. The rules share their pools, so one wrong choice also changes the later ones.
 */

const SEED = 7;
const PAYMENTS = { components: [{ name: 'Payments' }] };
const SUBTASK = { issuetype: { name: 'Sub-task' }, parent: { key: 'SHOP-3' } };

/** `fields` and `by` describe the work items that the option acts on. */
type Case = { rule?: (seniors: string) => object; fields?: object; by?: string };
type Preference = (typeof poolRule)['_zod']['output']['prefer'][number];

const OPTIONS: Record<Exclude<keyof typeof poolRule.shape, 'prefer'>, Case> = {
  name: {},
  when: {},
  strategy: {},
  notYet: { rule: () => ({ notYet: true, pool: undefined }) },
  pool: { rule: (seniors) => ({ pool: seniors }) },
  mode: { rule: () => ({ mode: 'suggest' }) },
  skills: { rule: () => ({ skills: ['Payments'] }) },
  skillsFrom: { rule: () => ({ skillsFrom: 'label' }) },
  // Publishing adds the IDs.
  skillIds: { rule: () => ({ skillsFrom: 'field:components' }), fields: PAYMENTS },
  excludesReporter: { rule: () => ({ excludesReporter: true }), by: 'ana' },
  needsAcceptance: { rule: () => ({ needsAcceptance: false }) },
  acceptMinutes: { rule: () => ({ acceptMinutes: 5 }) },
  fallbackPool: { rule: (seniors) => ({ fallbackPool: seniors, keepsCapacity: true }) },
  takesBack: { rule: () => ({ takesBack: true }), fields: { assignee: { id: BERT } } },
  comments: { rule: () => ({ comments: true }) },
  waitSeconds: { rule: () => ({ waitSeconds: 5 }) },
  handsOver: { rule: () => ({ handsOver: true }) },
  keepsCapacity: { rule: () => ({ keepsCapacity: true }) },
  startMinutes: { rule: () => ({ startMinutes: 400 }) },
};

const PREFERENCES: Record<Preference, Case> = {
  parent: { rule: () => ({ prefer: ['parent'] }), fields: SUBTASK },
  component: { rule: () => ({ prefer: ['component'] }), fields: PAYMENTS },
  reporter: { rule: () => ({ prefer: ['reporter'] }) },
};

const CASES: Record<string, Case> = { ...OPTIONS, ...PREFERENCES };

/** `closes` is the index of an earlier arrival that is resolved before this one comes. */
type Arrival = { label: string; assignee?: string; closes?: number };

function arrivalsOf(seed: number): readonly Arrival[] {
  const random = createDayRandom(seed);
  const shuffled = (labels: readonly string[]): Arrival[] =>
    random.some(labels, labels.length).map((label) => ({ label }));
  const withRoom = shuffled([...Object.keys(CASES), 'component', 'reporter', 'takesBack']);
  // Work is resolved only while nothing waits, because shadow mode makes no second choice for waiting work.
  const withCloses = withRoom.map((each, n) => (n === 8 || n === 14 ? { ...each, closes: random.int(1, n) } : each));
  const untilFull = shuffled(['name', 'when', 'keepsCapacity', 'keepsCapacity', 'excludesReporter', 'fallbackPool']);
  return [
    { label: 'name' },
    { label: 'name', assignee: CHLOE },
    ...withCloses,
    ...untilFull,
    ...shuffled(['fallbackPool', 'fallbackPool', 'keepsCapacity']),
  ];
}

/** Support has room for 25 work items, and Dora is away. Ana is on call there, with Chloe as her backup. */
async function givenMorning(strategy: Strategy, isShadow: boolean) {
  const skills = ['Payments', 'skillsFrom'];
  const people = [{ id: ANA }, { id: BERT, skills }, { id: CHLOE, skills, sharePercent: 50 }, { id: account('dora') }];
  const desk = await givenDesk({
    agents: ['ana', 'bert', 'chloe', 'dora', 'sam', 'sue'],
    pool: { people, capacity: 10, hours: OFFICE_HOURS },
  });
  const seniors = await desk.pool({
    name: 'Seniors',
    people: ['sam', 'sue'].map((name) => ({ id: account(name) })),
    hours: OFFICE_HOURS,
  });
  await desk.onCall(desk.poolId, 'ana', 'chloe');
  await desk.onCall(seniors, 'sam');
  await desk.type('dora', 'away for 14 days');
  const rules = Object.entries(CASES).map(([label, { rule }]) => ({
    when: { op: 'is', fact: 'label', values: [label] },
    pool: desk.poolId,
    strategy,
    ...rule?.(seniors),
  }));
  await desk.rules([...rules, { pool: desk.poolId, mode: 'off' }]);
  accepted(await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: true, isShadow })));

  const ids: string[] = [];
  for (const { label, assignee, closes } of arrivalsOf(SEED + STRATEGIES.indexOf(strategy))) {
    if (closes !== undefined) await desk.after(desk.jira.close(ids[closes] ?? '', account('lea')));
    const { fields, by } = CASES[label] ?? {};
    const id = await desk.report({ labels: [label], assignee: assignee && { id: assignee }, ...fields }, by);
    const phase = desk.state(id).search?.phase.type;
    if (phase === 'offered') await desk.act(id, desk.asked(id) ?? '', ACCEPT);
    if (phase === 'suggested') await desk.act(id, 'lea', { type: 'assign' });
    ids.push(id);
  }

  const line = (id: string, person: string | undefined): string =>
    `${desk.state(id).item.key} ${desk.jira.workItem(id)?.labels}: ${person ?? 'no one'}`;
  const choiceFor = (id: string) => desk.audit(id).findLast(({ type }) => type === 'assignment.resolved');
  return {
    choices: ids.map(choiceFor),
    named: ids.map((id) => line(id, choiceFor(id) ? nameOf(choiceFor(id)?.to) : desk.assignee(id))),
    async test() {
      const { table } = accepted(await desk.story.admin('routing/get', { space: 'SHOP' }));
      const { changes } = accepted(await desk.story.admin('routing/test', { space: 'SHOP', table }));
      return ids.map((id) => {
        const change = changes.find(({ key }) => key === desk.state(id).item.key);
        return line(id, change ? nameOf(change.after) : desk.assignee(id));
      });
    },
  };
}

it('has a case for every option of a rule', () => {
  expect([...Object.keys(OPTIONS), 'prefer'].sort()).toEqual(Object.keys(poolRule.shape).sort());
  expect(Object.keys(PREFERENCES)).toEqual(poolRule.shape.prefer.def.innerType.def.element.options);
});

it.each(STRATEGIES)('names the same people in shadow mode, in the Test, and live, under %s', async (strategy) => {
  const shadow = await givenMorning(strategy, true);
  const tested = await shadow.test();
  const live = await givenMorning(strategy, false);

  expect.soft(shadow.named, 'shadow mode').toEqual(live.named);
  expect.soft(tested, 'the Test').toEqual(live.named);
  // The morning is busy enough for the fallback pool to be asked, and for work to wait.
  expect(live.choices).toContainEqual(expect.objectContaining({ occasions: ['cover'] }));
  expect(live.choices).toContainEqual(expect.objectContaining({ outcome: 'waiting' }));
});
