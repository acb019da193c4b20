import { describe, expect, it } from 'vitest';
import { offerOf } from '../../../src/assignments/core/assignment';
import { berlin, nameOf, OFFICE_HOURS, read, SUPPORT_GROUP } from '../../support/help-desk';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk, LEA } from './given-desk';

const AGENTS = ['ana', 'bert', 'chloe'];
const TWO = ['ana', 'bert'];
const MINUTE_MS = 60_000;

describe('nights and weekends', () => {
  it('wakes no one on Sunday at 03:00, and offers the work on Monday at 09:00', async () => {
    const desk = await givenDesk({ startAt: berlin(20, '03:00'), pool: { hours: OFFICE_HOURS } });
    const id = await desk.report();
    expect(await desk.notes(id, 'lea')).toEqual({ ana: 'Off shift', bert: 'Off shift', chloe: 'Off shift' });

    await desk.story.hours(29);
    await desk.until(berlin(21, '08:59'));
    expect([...AGENTS, 'lea'].flatMap(desk.told)).toEqual([]);
    expect(desk.assignee(id)).toBeUndefined();

    await desk.after(desk.until(berlin(21, '09:00')));
    expect(desk.asked(id)).toBe('ana');
  });

  it('spreads eighteen work items evenly on Monday morning, the oldest first', async () => {
    const desk = await givenDesk({
      startAt: berlin(21, '08:00'),
      pool: { hours: OFFICE_HOURS },
      rule: { strategy: 'least-loaded' },
    });
    const ids = await desk.reportMany(18);

    await desk.until(berlin(21, '09:01'));

    expect(ids.slice(0, 4).map(desk.asked)).toEqual([...AGENTS, 'ana']);
    expect(AGENTS.map(desk.load)).toEqual([6, 6, 6]);
    expect(desk.told('bert')).toEqual([expect.stringContaining('6 work items')]);
  });

  it('splits a 30-minute time to accept into 10 minutes on Friday and 20 on Monday', async () => {
    const desk = await givenDesk({ startAt: berlin(18, '16:40'), pool: { hours: OFFICE_HOURS } });
    await desk.until(berlin(18, '16:50'));
    const id = await desk.report();
    expect(offerOf(desk.state(id))?.until).toBe(berlin(21, '09:20'));

    await desk.story.hours(64);
    await desk.until(berlin(21, '09:19'));
    expect([...AGENTS, 'lea'].flatMap(desk.told)).toHaveLength(1);

    await desk.after(desk.until(berlin(21, '09:20')));
    expect(desk.asked(id)).toBe('bert');
  });

  it('keeps the time to accept running outside working hours for the person on call', async () => {
    const desk = await givenDesk({ startAt: berlin(18, '16:40'), pool: { hours: OFFICE_HOURS } });
    await desk.onCall(desk.poolId, 'chloe');
    await desk.rules([{ pool: desk.poolId, strategy: 'on-call' }]);
    await desk.until(berlin(18, '16:50'));

    expect(offerOf(desk.state(await desk.report()))).toMatchObject({ to: CHLOE, until: berlin(18, '17:20') });
  });
});

describe('capacity', () => {
  it('offers waiting work when closing a duplicate frees capacity', async () => {
    const desk = await givenDesk({ agents: TWO, pool: { capacity: 1 } });
    const [original, duplicate, waiting] = [await desk.held(), await desk.report(), await desk.report()];
    expect(await desk.notes(waiting)).toEqual({ ana: 'Busy, 1 of 1 open', bert: 'Busy, 1 of 1 open' });

    await desk.after(desk.jira.close(duplicate, LEA, 'Duplicate'));

    expect(desk.told('bert')[0]).toMatch(/^Offer ended.*Lea closed this work item\.$/);
    expect([desk.asked(waiting), desk.load('bert'), desk.assignee(original)]).toEqual(['bert', 1, 'ana']);
  });

  it.each([1, 2, 3, 4, 5])(
    'gives the last free slot to only one of two simultaneous work items (seed %i)',
    async (seed) => {
      const desk = await givenDesk({ seed, agents: ['bert'], pool: { capacity: 1 } });
      desk.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'duplicate', times: 4 }]);
      const ids = await Promise.all([desk.create(), desk.create()]);

      for (let n = 0; n < 3; n += 1) await Promise.all([1, 2, 3, 4].map(desk.sandbox.step));
      await desk.story.settle(1);

      expect(ids.map(desk.asked).sort()).toEqual(['bert', undefined]);
      expect(desk.load('bert')).toBe(1);
    },
  );

  it('gives a half-time colleague half as much work', async () => {
    const people = [{ id: ANA }, { id: BERT }, { id: CHLOE, sharePercent: 50 }];
    const desk = await givenDesk({ pool: { people }, rule: { strategy: 'least-loaded' } });

    await desk.reportMany(10);
    expect(AGENTS.map(desk.load)).toEqual([4, 4, 2]);

    const last = (await desk.reportMany(16)).at(-1) ?? '';
    expect(await desk.notes(last)).toEqual({
      ana: 'Busy, 10 of 10 open',
      bert: 'Busy, 10 of 10 open',
      chloe: 'Busy, 5 of 5 open',
    });
  });
});

describe('fairness', () => {
  it('gives a half-time member four of twelve turns', async () => {
    const desk = await givenDesk({ pool: { capacity: 20, people: [{ id: ANA }, { id: BERT, sharePercent: 50 }] } });

    for (let n = 0; n < 12; n += 1) await desk.report();

    expect(TWO.map(desk.load)).toEqual([8, 4]);
  });

  it('prefers the person who knows a component only while they have at most two more work items', async () => {
    const desk = await givenDesk({ rule: { strategy: 'least-loaded', prefer: ['component'] } });
    const asked: unknown[] = [];

    for (let n = 0; n < 9; n += 1) asked.push(desk.asked(await desk.report({ components: [{ name: 'Payments' }] })));

    expect(asked).toEqual(AGENTS.flatMap((name) => [name, name, name]));
  });
});

describe('people', () => {
  it('reassigns the unstarted work of a person who left, and asks the lead about the rest', async () => {
    const desk = await givenDesk({ pool: { people: [], groups: [SUPPORT_GROUP] } });
    await desk.type('bert', 'away until friday');
    const [accepted, started, closed, offered] = [
      await desk.held(),
      await desk.held(),
      await desk.held(),
      await desk.report(),
    ];
    await desk.after(Promise.all([desk.jira.start(started, ANA), desk.jira.close(closed, ANA)]));
    await desk.type('bert', 'back');

    desk.jira.setMembers(SUPPORT_GROUP.id, [BERT]);
    await desk.after(desk.call('lea', 'pools/refresh', { id: desk.poolId }));

    expect([offered, accepted, started, closed].map(desk.asked)).toEqual(['bert', 'bert', undefined, undefined]);
    expect([started, closed].map(desk.assignee)).toEqual(['ana', 'ana']);
    expect(desk.told('lea')).toContainEqual(expect.stringContaining('Ana left Support with this work in progress'));
    expect(desk.told('lea')).toContainEqual(expect.stringContaining('Ana left Support, so Baton offered'));
  });

  it('notifies the lead once that a skill is missing, and routes as soon as a member has it', async () => {
    const desk = await givenDesk({ agents: TWO, rule: { skillsFrom: 'label' } });
    const id = await desk.report({ labels: ['Finnish'] });
    expect(desk.told('lea')).toEqual([expect.stringContaining('has the skill “Finnish”')]);

    await desk.story.settle(60);
    expect([desk.told('lea').length, desk.asked(id)]).toEqual([1, undefined]);

    await desk.pool({ people: [{ id: ANA }, { id: BERT, skills: ['finnish'] }] }, desk.poolId);
    expect([desk.asked(id), desk.buttons('lea')]).toEqual(['bert', ['assign', 'take-over']]);

    await desk.act(id, 'bert', { type: 'accept' });
    expect(desk.buttons('lea')).toEqual([]);
  });

  it('offers the work to each member once and then notifies the lead, even if it is edited in between', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    await desk.until(berlin(14, '09:35'));
    await desk.act(id, 'ana', DECLINE);
    await desk.after(desk.story.labelItem(id, EVA, { add: 'checkout' }));
    expect(offerOf(desk.state(id))).toMatchObject({ to: BERT, until: berlin(14, '10:05') });

    await desk.after(desk.until(berlin(14, '10:05')));
    await desk.act(id, 'chloe', DECLINE);
    expect(desk.told('lea')).toEqual([expect.stringContaining('Nobody in Support accepted')]);

    await desk.story.settle(120);
    expect([...AGENTS, 'lea'].map((name) => desk.told(name).length)).toEqual([1, 1, 1, 1]);
  });

  it.each([
    ['ana', false, AGENTS],
    ['lea', false, AGENTS],
    ['ana', true, ['bert', 'chloe', 'bert']],
  ])(
    'skips the reporter only if the rule excludes reporters (reporter: %s, excluded: %s)',
    async (by, excludesReporter, order) => {
      const desk = await givenDesk({ rule: { excludesReporter } });

      expect((await desk.reportMany(3, by)).map(desk.asked)).toEqual(order);
    },
  );

  it('records each offer and answer with its time, and omits unrelated edits', async () => {
    const desk = await givenDesk();
    await desk.until(berlin(14, '10:00'));
    const id = await desk.report();
    await desk.story.labelItem(id, EVA, { add: 'seen' });
    await desk.until(berlin(14, '10:40'));
    await desk.act(id, 'bert', ACCEPT);

    const minute = (at: unknown) => Math.floor((Number(at) - berlin(14, '10:00')) / MINUTE_MS);
    expect(desk.audit(id).map(({ type, at, to, who, by }) => [minute(at), type, nameOf(to ?? who ?? by)])).toEqual([
      [0, 'assignment.requested', undefined],
      [0, 'assignment.resolved', 'ana'],
      [30, 'assignment.rejected', 'ana'],
      [30, 'assignment.resolved', 'bert'],
      [40, 'assignment.accepted', 'bert'],
      [40, 'assignment.written', 'bert'],
    ]);
    expect(TWO.map(desk.load)).toEqual([0, 1]);
  });
});

describe('work items', () => {
  it('applies the first matching rule, and lists later matches in the explanation', async () => {
    const desk = await givenDesk();
    const ruleFor = async (name: string, id: string, fact: string) => ({
      when: { op: 'is', fact, values: [name] },
      pool: await desk.pool({ name, people: [{ id }] }),
    });
    const [payments, urgent] = [
      await ruleFor('Payments', BERT, 'field:components'),
      await ruleFor('Highest', CHLOE, 'priority'),
    ];
    const both = { components: [{ name: 'Payments' }], priority: { name: 'Highest' } };

    await desk.rules([payments, urgent, { pool: desk.poolId }]);
    expect((await desk.view(await desk.report(both)))?.explanation).toMatchObject({
      chosen: BERT,
      source: 'Rule 1, version 2. Rules 2 and 3 match too, but come later.',
    });

    await desk.rules([urgent, payments, { pool: desk.poolId }]);
    expect(desk.asked(await desk.report(both))).toBe('chloe');
  });

  it('stops routing when a senior engineer takes over in Jira', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(desk.jira.assign(id, EVA, EVA));
    expect(desk.told('ana')).toEqual([expect.stringContaining('Eva is now the assignee')]);
    expect([desk.buttons('ana'), desk.load('ana')]).toEqual([[], 0]);

    await desk.story.editItem(id, EVA, { priority: { name: 'Highest' } });
    await desk.story.hours(25);
    expect(desk.assignee(id)).toBe('eva');
    expect(desk.audit(id).at(-1)).toMatchObject({ type: 'assignment.overridden', to: EVA, by: EVA });
    expect(await desk.act(id, 'ana', ACCEPT)).toMatchObject({
      error: expect.stringContaining('Too late: SHOP-3 went to Eva ('),
    });
  });

  it('uses only one turn for a work item that triggers five events', async () => {
    const desk = await givenDesk();
    desk.sandbox.faults.add([{ at: 'event:avi:jira:created:issue', kind: 'duplicate' }]);
    const id = await desk.create();
    for (const add of ['sprint', 'rank', 'text']) await desk.story.labelItem(id, EVA, { add });

    expect([id, await desk.report(), await desk.report()].map(desk.asked)).toEqual(AGENTS);
    expect(desk.told('ana')).toHaveLength(1);
  });

  it('gives reopened work back to its holder without using a turn, unless they are away', async () => {
    const desk = await givenDesk();
    const [anas, berts] = [await desk.held(), await desk.held()];
    await desk.after(Promise.all([desk.jira.close(anas, ANA), desk.jira.close(berts, BERT)]));
    await desk.type('ana', 'away until friday');

    await desk.after(desk.jira.reopen(anas, EVA));
    await desk.after(desk.jira.reopen(berts, EVA));

    expect([desk.asked(anas), (await desk.notes(anas)).ana]).toEqual(['chloe', 'Not available']);
    expect(await desk.view(berts)).toMatchObject({ state: 'claimed', holder: BERT });
    expect(desk.asked(await desk.report())).toBe('bert');
  });

  it('sends a sub-task to the holder of its parent, and otherwise routes it in the usual order', async () => {
    const desk = await givenDesk({ agents: TWO, rule: { prefer: ['parent'] } });
    await desk.report({ assignee: { accountId: BERT } });
    const subtaskOf = (key: string) => desk.report({ issuetype: { name: 'Sub-task' }, parent: { key } });

    const { explanation } = (await desk.view(await subtaskOf('SHOP-3'))) ?? {};
    expect(read(explanation?.summary)).toContain('bert was next because they worked on the parent item');
    expect(desk.asked(await subtaskOf('SHOP-2'))).toBe('ana');

    await desk.type('bert', 'away until friday');
    expect(desk.asked(await subtaskOf('SHOP-3'))).toBe('ana');
  });

  it('routes moved work with its new space’s table, and keeps one history for both keys', async () => {
    const desk = await givenDesk();
    await desk.rules([{ pool: await desk.pool({ name: 'Warehouse', people: [{ id: CHLOE }] }) }], { space: 'WARE' });
    const id = await desk.held();

    await desk.after(desk.jira.move(id, 'WARE', EVA));

    expect([desk.asked(id), desk.load('ana')]).toEqual(['chloe', 0]);
    expect(desk.told('ana')).toEqual([
      expect.stringContaining('moved to WARE'),
      expect.stringContaining('moved to WARE. Baton offered this work item to Chloe'),
    ]);
    expect(desk.audit(id).flatMap(({ key }) => key ?? [])).toEqual(['SHOP-3', 'WARE-1']);
  });
});
