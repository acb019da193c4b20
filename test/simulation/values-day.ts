import type { SandboxOptions } from '../../sandbox/model';
import { DAY_MS } from '../../src/base/shared/durations';
import { is, not } from '../support/field-story';
import { account, openHelpDesk } from '../support/help-desk';
import { COMPONENTS, DEPARTMENT } from '../support/list-values';
import { accepted, type Place, step } from '../support/story';
import { prepareOwnSite } from './own-site';
import type { VALUE_KINDS } from './own-site-tally';
import { createDayRandom, type Random } from './random';
import { repeatably } from './repeatable';
import type { Verdict } from './verdict';

/**
 * A day on which an admin renames and deletes options and components, while people order things and report bugs. The
 * promises go by the option or component that each work item really has, whatever it is called.
 */

type Outcome = Pick<Verdict, 'broken' | 'tally'>;
type Kind = (typeof VALUE_KINDS)[number][0];
type Desk = Awaited<ReturnType<typeof openHelpDesk>>;

type Value = { readonly field: string; readonly id: string; name: string; wasRenamed?: true; deletedAt?: number };
type Order = { readonly place: Place; readonly department: Value; readonly startedAt: number };

const ACTIONS = 16;

export const judgeValuesDay = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  repeatably(seed, async () => {
    const desk = await openHelpDesk({ seed, app });
    const records = prepareOwnSite(desk.sandbox);
    return records.addTo(await play(desk, createDayRandom(seed)).finally(() => desk.sandbox.close()));
  });

async function defineOrder({ story }: Desk, when: ReturnType<typeof is | typeof not>): Promise<void> {
  await story.define('Order', [step(['ben']), step(['cleo'], { name: 'Security', when })]);
}

/** The editor refuses a name that Jira doesn't have, so the typo is an option, which its admin deletes afterward. */
async function defineWithTypo(desk: Desk): Promise<void> {
  const typo = desk.sandbox.jira.addValue(DEPARTMENT.id, 'Reserch');
  await defineOrder(desk, is(DEPARTMENT, 'Reserch'));
  desk.sandbox.jira.deleteValue(DEPARTMENT.id, typo);
  await desk.story.hours(25);
}

async function play(desk: Desk, random: Random): Promise<Outcome> {
  const { story, sandbox } = desk;
  const broken: string[] = [];
  const tally = new Map<Kind, number>();
  const count = (kind: Kind) => tally.set(kind, (tally.get(kind) ?? 0) + 1);
  const promise = (isKept: boolean, otherwise: string) => isKept || broken.push(`list values: ${otherwise}`);

  const create = (field: string, name: string): Value => ({ field, name, id: sandbox.jira.addValue(field, name) });
  const departments = ['Legal', 'Sales', 'Research', 'Design'].map((name) => create(DEPARTMENT.id, name));
  const components = ['Invoices', 'Login', 'Reports'].map((name) => create(COMPONENTS.id, name));
  const existing = (values: readonly Value[]) => values.filter(({ deletedAt }) => deletedAt === undefined);
  const namesOf = (values: readonly Value[]) => values.map(({ name }) => name);

  // Cleo's step is for the `tested` departments or, if negated, for all others. Ana gets the `routed` component.
  const tested = random.some(departments, random.int(1, 2));
  const routed = random.pick(components);
  const isNegated = random.chance(0.3);
  const isMistyped = !isNegated && random.chance(0.15);
  const comparison = is(DEPARTMENT, ...namesOf(tested));
  const when = isNegated ? not(comparison) : comparison;
  await (isMistyped ? defineWithTypo(desk) : defineOrder(desk, when));
  const [own, rest] = [
    await desk.pool({ name: 'Own', people: [{ id: account('ana'), capacity: 50 }] }),
    await desk.pool({ name: 'Rest', people: [{ id: account('bert'), capacity: 50 }] }),
  ];
  await desk.rules([{ when: is(COMPONENTS, routed.name), pool: own }, { pool: rest }]);
  sandbox.faults.add([{ at: 'queue:deliver:*', kind: random.pick(['duplicate', 'reorder'] as const), times: 40 }]);

  const open: Order[] = [];
  const approved: Order[] = [];
  let renames = 0;

  function rename(): void {
    const value = random.pick(existing([...departments, ...components, ...tested, ...tested, routed, routed]));
    renames += 1;
    value.name = `Renamed ${renames}`;
    value.wasRenamed = true;
    sandbox.jira.renameValue(value.field, value.id, value.name);
  }

  function remove(): void {
    const values = random.pick([departments, departments, components]);
    if (existing(values).length <= 2) return;
    const value = random.pick(
      existing([...values, ...values.filter((each) => tested.includes(each) || each === routed)]),
    );
    value.deletedAt = sandbox.clock.now();
    sandbox.jira.deleteValue(value.field, value.id);
  }

  async function order(): Promise<void> {
    const department = random.pick(existing(departments));
    const id = await desk.report({
      project: { key: 'WARE' },
      issuetype: { name: 'Task' },
      [DEPARTMENT.id]: { id: department.id },
    });
    const place = { kind: 'work-item', id } as const;
    open.push({ place, department, startedAt: sandbox.clock.now() });
    await story.start('Order', { place });
  }

  /** Undefined if either is right, because Baton may keep Jira's answer about a deleted value for a day. */
  function needsSecurity({ department, startedAt }: Order): boolean | undefined {
    if (isMistyped) return true;
    const wasTested = tested.includes(department);
    // A step that was needed at the start stays. One that wasn't joins if the work item has lost its value.
    if (isNegated) return !wasTested || department.deletedAt !== undefined;
    if (wasTested) return true;
    if (existing(tested).length > 0) return false;
    const goneAt = Math.max(...tested.map(({ deletedAt = 0 }) => deletedAt));
    return goneAt <= startedAt || goneAt < sandbox.clock.now() - DAY_MS ? true : undefined;
  }

  async function approve(): Promise<void> {
    const next = open.shift();
    if (next === undefined) return;
    const { place, department } = next;
    const isNeeded = needsSecurity(next);
    const decide = (by: 'ben' | 'cleo') => desk.after(story.decide(by, 'approve', { place }));
    const first = await decide('ben');
    // An open order that has lost its department has changed, so its approver has to look again.
    accepted(first.ok || department.deletedAt === undefined ? first : await decide('ben'));
    const wasAsked = (await story.approval('ada', place)).state !== 'approved';
    promise(wasAsked || isNeeded !== true, `an order for ${department.name} was approved without its step`);
    promise(!wasAsked || isNeeded !== false, `an order for ${department.name} was given a needless step`);
    countOrder(next, isNeeded);
    if (wasAsked) accepted(await decide('cleo'));
    approved.push(next);
  }

  function countOrder({ department }: Order, isNeeded: boolean | undefined): void {
    if (tested.includes(department) && department.wasRenamed) count('order with a renamed option');
    const namesNoValue = isMistyped || existing(tested).length === 0;
    if (isNeeded && !isNegated && namesNoValue) count('order whose condition names no value');
  }

  async function reportBug(): Promise<void> {
    const component = random.pick(existing([...components, routed]));
    const id = await desk.report({ components: [{ id: component.id }] });
    await story.settle(1);
    promise(
      desk.asked(id) === (component === routed ? 'ana' : 'bert'),
      `a bug in ${component.name} went to the wrong pool`,
    );
    if (component === routed && component.wasRenamed) count('bug with a renamed component');
  }

  const actions = [rename, rename, remove, order, order, approve, reportBug, () => story.hours(random.pick([1, 25]))];
  for (let done = 0; done < ACTIONS; done += 1) {
    sandbox.clock.advance(1_000);
    await random.pick(actions)();
  }
  await order();
  while (open.length > 0) await approve();
  rename();
  await story.hours(25);

  for (const { place, department } of approved) {
    const { state, outdated } = await story.approval('ada', place);
    promise(state === 'approved' && !outdated, `an order for ${department.name} didn’t stay approved`);
    if (department.deletedAt !== undefined) count('approved order whose option was deleted');
  }
  const toldOf = (texts: readonly string[]) => texts.filter((text) => text.includes('which Jira doesn’t have')).length;
  const gone = isMistyped ? 1 : tested.length - existing(tested).length;
  const toOwner = toldOf(story.messages('ada').map(({ text }) => text));
  promise(toOwner <= gone && toOwner >= Math.min(gone, 1), `the owner got ${toOwner} notices of ${gone} values`);
  const toLead = toldOf(desk.told('lea'));
  promise(toLead === Number(routed.deletedAt !== undefined), `the lead got ${toLead} notices of the component`);
  if (toOwner + toLead > 0) count('notice of a value that Jira doesn’t have');
  return { broken, tally };
}
