import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { document, lines } from '../../../src/clients/atlassian/adf';
import { read } from '../../support/help-desk';
import { accepted, PEOPLE } from '../../support/story';
import { ACCEPT, BERT, CHLOE, EVA, givenDesk, LEA } from './given-desk';

const label = (name: string) => ({ op: 'is', fact: 'label', values: [name] });
const TRIAGE = { name: 'Triage', when: label('triage'), notYet: true };
const UNTRIAGED = { labels: ['triage'] };

async function givenTriage(rule: object = {}) {
  const desk = await givenDesk();
  await desk.rules([TRIAGE, { pool: desk.poolId, ...rule }]);
  return {
    ...desk,
    relabel: (id: string, ...labels: string[]) => desk.after(desk.jira.edit(id, { fields: { labels } }, EVA)),
  };
}

describe('a rule that says "not yet"', () => {
  it('offers the work item to no one, and routes it once a tested fact changes', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);
    const view = await desk.view(id);

    expect([desk.asked(id), view?.isBusy, read(view?.headline), view?.details.map(read)]).toEqual([
      undefined,
      false,
      'Not ready for routing',
      ['The rule “Triage” says not yet. Baton checks again when a label changes.'],
    ]);

    await desk.relabel(id);
    expect(desk.asked(id)).toBe('ana');
    expect(read((await desk.view(id))?.explanation?.summary)).toContain('waited under the rule “Triage” until <time>.');
  });

  it('withdraws an offer without counting a miss, and may ask the same person later', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    await desk.rules([TRIAGE, { pool: desk.poolId }]);
    const id = await desk.report();

    await desk.after(desk.jira.edit(id, { fields: UNTRIAGED }, EVA));

    expect([desk.buttons('ana'), desk.load('ana')]).toEqual([[], 0]);
    expect(desk.told('ana')).toEqual([expect.stringContaining('isn’t ready for routing yet')]);
    expect(desk.audit(id).map(({ type }) => type)).not.toContain('assignment.rejected');
    expect(desk.jira.workItem(id)?.properties['baton-assignment']).toEqual({ state: 'unassigned' });
    await desk.after(desk.jira.edit(id, { fields: { labels: [] } }, EVA));
    expect(desk.asked(id)).toBe('ana');
  });

  it('leaves accepted work with its holder, who can still hand it over', async () => {
    const desk = await givenTriage();
    const id = await desk.held();
    await desk.relabel(id, 'triage');
    expect(desk.assignee(id)).toBe('ana');

    await desk.act(id, 'ana', { type: 'reassign', reason: 'I’m busy' });

    expect(desk.asked(id)).toBe('bert');
  });

  it('defers an admin’s reassignment until the work item is ready, but applies a direct assignment at once', async () => {
    const desk = await givenTriage();
    const [requested, assigned] = [await desk.report(UNTRIAGED), await desk.report(UNTRIAGED)];

    await desk.act(requested, 'ada', { type: 'reassign', to: CHLOE });
    await desk.act(assigned, 'ada', { type: 'assign', to: BERT });
    expect([desk.asked(requested), desk.assignee(assigned)]).toEqual([undefined, 'bert']);

    await desk.relabel(requested);
    expect(desk.asked(requested)).toBe('chloe');
  });

  it('tells the lead once, then writes nothing while nothing changes, and is not listed as waiting', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);
    await desk.story.hours(9);
    const row = () => desk.story.stored('assignment').find(({ key }) => key === `asg-${id}`)?.value;
    const before = row();

    await desk.story.hours(50);

    expect([row(), before?.state, desk.told('lea')]).toEqual([
      before,
      'open',
      [expect.stringMatching(/^Work still waiting/)],
    ]);
  });

  it('spends no REST points on an edit that no rule depends on', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);

    const { usage } = await measured(desk.sandbox, () =>
      desk.after(desk.jira.edit(id, { fields: { description: document(...lines('More details')) } }, EVA)),
    );

    expect(usage.points).toBe(0);
  });

  it('keeps an assignee that a person chose in Jira, at creation or during the wait', async () => {
    const desk = await givenTriage();
    const early = await desk.report({ ...UNTRIAGED, assignee: { accountId: BERT } });
    const late = await desk.report(UNTRIAGED);
    await desk.after(desk.jira.assign(late, CHLOE, LEA));

    for (const id of [early, late]) await desk.relabel(id);

    expect([early, late].map((id) => [desk.assignee(id), desk.asked(id)])).toEqual([
      ['bert', undefined],
      ['chloe', undefined],
    ]);
  });

  it('takes a new work item back from its initial assignee only after the wait', async () => {
    const desk = await givenTriage({ takesBack: true });
    const id = await desk.report({ ...UNTRIAGED, assignee: { accountId: EVA } });
    expect(desk.asked(id)).toBeUndefined();

    await desk.relabel(id);

    expect(desk.asked(id)).toBe('ana');
  });

  it('routes the work item when the rule is removed', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);

    await desk.rules([{ pool: desk.poolId }]);

    expect(desk.asked(id)).toBe('ana');
  });

  it('remembers the work item while routing is turned off', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);
    await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: false }));
    await desk.relabel(id);

    await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: true }));
    await desk.story.settle(1);

    expect(desk.asked(id)).toBe('ana');
  });

  it('routes work that it held while an earlier rule’s pool was off, once that pool is back on', async () => {
    const desk = await givenDesk();
    await desk.rules([{ when: label('ready'), pool: desk.poolId }, { notYet: true }]);
    await desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position: 'off' }));
    const id = await desk.report({ labels: ['ready'] });
    expect(desk.asked(id)).toBeUndefined();

    await desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position: 'on' }));

    expect(desk.asked(id)).toBe('ana');
  });

  it('is back-tested with the state that ended the wait', async () => {
    const desk = await givenTriage();
    const [triaged, waiting] = [await desk.report(UNTRIAGED), await desk.report(UNTRIAGED)];
    await desk.relabel(triaged);
    const { table } = accepted(await desk.story.admin('routing/get', { space: 'SHOP' }));

    const { changes, matches } = accepted(await desk.story.admin('routing/test', { space: 'SHOP', table }));

    const changeOf = (id: string) => changes.find(({ key }) => key === desk.jira.workItem(id)?.key);
    expect([changeOf(triaged)?.rule, changeOf(waiting), matches[0]]).toEqual([1, undefined, 1]);
  });

  it.each([
    [{ notYet: true }, undefined],
    [{ strategy: 'round-robin' }, 'rules[0].pool'],
    [{ notYet: true, pool: 'POOL' }, 'rules[0].pool'],
    [{ notYet: true, fallbackPool: 'POOL' }, 'rules[0].fallbackPool'],
    [{ notYet: false, strategy: 'round-robin' }, 'rules[0].notYet'],
  ])('checks the rule %j', async (rule, field) => {
    const desk = await givenDesk();
    const rules = [{ name: 'All', ...JSON.parse(JSON.stringify(rule).replace('POOL', desk.poolId)) }];

    const { faults } = accepted(await desk.story.admin('routing/check', { space: 'SHOP', table: { rules } }));

    expect(faults.map((each) => each.field)).toEqual(field ? [field] : []);
  });
});

describe('a rule that waits before it assigns', () => {
  const WAITS = { needsAcceptance: false, waitSeconds: 30 };

  it('assigns only after the wait', async () => {
    const desk = await givenDesk({ rule: WAITS });
    const id = await desk.report();
    await desk.sandbox.travel(15_000);
    expect([desk.assignee(id), read((await desk.view(id))?.headline)]).toEqual([undefined, 'Waiting before routing']);

    await desk.sandbox.travel(10_000);

    expect(desk.assignee(id)).toBe('ana');
  });

  it.each([false, true])('reevaluates the rules with fresh facts after the wait (event lost: %s)', async (isLost) => {
    const desk = await givenDesk();
    const incidents = await desk.pool({ name: 'Incidents', people: [{ id: CHLOE }] });
    await desk.rules([
      { when: label('outage'), pool: incidents, ...WAITS },
      { pool: desk.poolId, ...WAITS },
    ]);
    const id = await desk.report();
    if (isLost) desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);

    await desk.after(desk.jira.edit(id, { fields: { labels: ['outage'] } }, EVA));
    await desk.sandbox.travel(15_000);

    expect([desk.assignee(id), desk.told('ana')]).toEqual(['chloe', []]);
  });

  it('ends the wait as soon as a rule with no wait matches', async () => {
    const desk = await givenDesk();
    await desk.rules([
      { when: label('outage'), pool: desk.poolId },
      { pool: desk.poolId, waitSeconds: 120 },
    ]);
    const id = await desk.report();

    await desk.after(desk.jira.edit(id, { fields: { labels: ['outage'] } }, EVA));

    expect(desk.asked(id)).toBe('ana');
  });

  it('starts the wait when a "not yet" rule stops applying', async () => {
    const desk = await givenTriage(WAITS);
    const id = await desk.report(UNTRIAGED);
    await desk.story.settle(5);

    await desk.relabel(id);
    expect(desk.assignee(id)).toBeUndefined();

    await desk.sandbox.travel(30_000);
    expect(desk.assignee(id)).toBe('ana');
  });

  it('does not wait again after a decline', async () => {
    const desk = await givenDesk({ rule: { waitSeconds: 30 } });
    const id = await desk.report();
    await desk.sandbox.travel(30_000);

    await desk.act(id, 'ana', { type: 'reassign' });

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('the automation action "Route a work item"', () => {
  type Desk = Awaited<ReturnType<typeof givenDesk>>;
  const route = (desk: Desk, workItemKey: unknown, accountId: string = PEOPLE.ada.accountId) =>
    desk.after(desk.sandbox.automate({ action: 'route-work-item', inputs: { workItemKey }, accountId }));

  it('routes a work item that is older than the rules, without the rule’s wait', async () => {
    const desk = await givenDesk({ rule: { waitSeconds: 120 } });
    const [old] = desk.jira
      .workItems()
      .filter(({ key, statusCategory }) => key.startsWith('SHOP') && statusCategory === 'new');

    expect(await route(desk, ` ${old?.key.toLowerCase()} `)).toMatchObject({
      output: { assignmentId: `asg-${old?.id}` },
    });
    expect(desk.asked(old?.id ?? '')).toBe('ana');
  });

  it('obeys a rule that says "not yet"', async () => {
    const desk = await givenTriage();
    const id = await desk.report(UNTRIAGED);

    await route(desk, desk.jira.workItem(id)?.key);

    expect(desk.asked(id)).toBeUndefined();
  });

  it('is refused in the same cases as Route again', async () => {
    const desk = await givenDesk();
    const [offered, started, hidden] = [await desk.report(), await desk.report(), await desk.report()];
    await desk.act(started, 'bert', ACCEPT);
    await desk.after(desk.jira.start(started, BERT));
    desk.jira.restrict(hidden, { users: [CHLOE] }, EVA);
    desk.jira.deny('SHOP', 'ASSIGN_ISSUES', [EVA]);
    const errorsOf = async (id: string, by?: string) => route(desk, desk.jira.workItem(id)?.key ?? id, by);
    const failure = (text: string) => ({ outcome: 'failed', errors: [expect.stringContaining(text)] });

    expect(await errorsOf(offered, EVA)).toMatchObject(failure('You can’t change who works on'));
    expect(await errorsOf(started)).toMatchObject(failure('work in progress'));
    expect(await errorsOf(hidden, BERT)).toMatchObject(failure('can’t open it'));
    expect(await errorsOf('SHOP-1, SHOP-2')).toMatchObject(failure('Enter the key of one work item'));
    expect(desk.asked(offered)).toBe('ana');
  });
});
