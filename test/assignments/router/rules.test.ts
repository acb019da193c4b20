import { describe, expect, it, onTestFinished } from 'vitest';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { openServiceDesk } from '../../support/service-desk';
import { accepted, PEOPLE } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk, LEA } from './given-desk';

describe('modes', () => {
  it('only records its choices in shadow mode, without using up real turns', async () => {
    const desk = await givenDesk({ rule: { mode: 'shadow' } });
    const [first, second] = [await desk.report(), await desk.report()];

    expect(read((await desk.view(second))?.explanation?.summary)).toContain('bert would be next');
    expect([desk.told('ana'), desk.load('ana'), desk.jira.workItem(first)?.properties]).toEqual([[], 0, {}]);

    await desk.rules([{ pool: desk.poolId }]);
    expect(desk.asked(await desk.report())).toBe('ana');
  });

  it('offers work again when an edit takes it out of a rule in shadow mode', async () => {
    const desk = await givenDesk();
    const when = { op: 'is', fact: 'label', values: ['trial'] };
    await desk.rules([{ name: 'Trial', when, pool: desk.poolId, mode: 'shadow' }, { pool: desk.poolId }]);
    const id = await desk.report();
    await desk.after(desk.jira.edit(id, { fields: { labels: ['trial'] } }, EVA));
    await desk.story.hours(8);
    expect(desk.asked(id)).toBeUndefined();

    await desk.after(desk.jira.edit(id, { fields: { labels: [] } }, EVA));

    expect(desk.asked(id)).toBeDefined();
  });

  it('assigns a suggested person when the lead confirms', async () => {
    const desk = await givenDesk({ rule: { mode: 'suggest' } });
    const id = await desk.report();
    expect([desk.told('ana'), desk.assignee(id)]).toEqual([[], undefined]);

    await desk.press('lea', 'confirm');

    expect([desk.told('ana'), desk.assignee(id)]).toEqual([[expect.stringMatching(/^Assigned to you/)], 'ana']);
  });

  it('offers the work instead of assigning it if the lead ignores a suggestion for a working day', async () => {
    const desk = await givenDesk({ rule: { mode: 'suggest', needsAcceptance: false, acceptMinutes: 240 } });
    const id = await desk.report();
    await desk.story.hours(7);
    expect([desk.told('ana'), desk.told('lea')]).toEqual([[], [expect.stringContaining('Without your decision by')]]);

    await desk.story.hours(2);
    expect([desk.buttons('ana'), desk.buttons('lea'), desk.assignee(id)]).toEqual([
      ['accept', 'reassign'],
      [],
      undefined,
    ]);

    await desk.act(id, 'ana', DECLINE);
    expect([desk.buttons('bert'), desk.load('ana')]).toEqual([['accept', 'reassign'], 0]);
  });

  it('assigns immediately if the rule does not require acceptance', async () => {
    const desk = await givenDesk({ rule: { needsAcceptance: false } });

    expect(desk.assignee(await desk.report())).toBe('ana');
  });

  it('skips a rule that is off', async () => {
    const desk = await givenDesk();
    const off = { pool: desk.poolId, mode: 'off', when: { op: 'exists', fact: 'type' } };
    await desk.rules([off, { pool: desk.poolId }]);

    expect(desk.state(await desk.report()).routing?.rule).toBe(1);
  });

  it('withdraws offers and routes nothing while routing is off for the space', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: false }));
    await desk.report();

    expect([desk.buttons('ana'), desk.load('ana'), desk.told('bert'), await desk.view(id)]).toEqual([[], 0, [], null]);
  });

  it('offers withdrawn work again when routing is turned back on', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    for (const isOn of [false, true]) await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn }));

    expect(desk.asked(id)).toBe('bert');
  });

  it('includes work assigned before routing began in a person’s load', async () => {
    expect((await givenDesk()).load('dev')).toBe(1);
  });
});

describe('a manually chosen assignee', () => {
  it('is kept if chosen when the work item was created', async () => {
    const desk = await givenDesk();
    const id = await desk.report({ assignee: { accountId: CHLOE } });

    expect([desk.asked(id), desk.load('chloe')]).toEqual([undefined, 1]);
  });

  it('is replaced once by a rule that takes work back', async () => {
    const desk = await givenDesk({ rule: { takesBack: true } });
    const id = await desk.held();

    await desk.after(desk.jira.assign(id, EVA, EVA));
    expect(desk.assignee(id)).toBe('ana');
    expect(desk.audit(id)).toContainEqual(expect.objectContaining({ how: 'taken-back', from: EVA, to: ANA }));

    await desk.after(desk.jira.assign(id, EVA, EVA));
    expect(desk.assignee(id)).toBe('eva');
  });

  it.each([
    ['the person who was asked', ANA, ANA],
    ['the lead’s choice', EVA, LEA],
  ])('is not replaced if they are %s', async (_who, to, by) => {
    const desk = await givenDesk({ rule: { takesBack: true } });
    const id = await desk.report();

    await desk.after(desk.jira.assign(id, to, by));

    expect(await desk.view(id)).toMatchObject({ state: 'claimed', holder: to });
  });

  describe('if only the rule for routine work takes it back', () => {
    const URGENT = { priority: { name: 'Highest' } };
    async function givenHeldWork() {
      const desk = await givenDesk({ agents: ['ana'], pool: { capacity: 1 } });
      const when = { op: 'is', fact: 'priority', values: ['Highest'] };
      await desk.rules([
        { when, pool: desk.poolId },
        { pool: desk.poolId, takesBack: true },
      ]);
      const id = await desk.held();
      const edit = (fields) => desk.after(desk.jira.edit(id, { fields }, EVA));
      return { desk, id, edit };
    }

    it('stays removed by an edit that makes the work urgent, and the panel says who removed them', async () => {
      const { desk, id, edit } = await givenHeldWork();

      await edit({ ...URGENT, assignee: null });

      expect((await desk.view(id))?.details.map(read)).toEqual([expect.stringMatching(/^eva removed the assignee/)]);
    });

    it('stays after an edit that chooses them and makes the work urgent', async () => {
      const { desk, id, edit } = await givenHeldWork();

      await edit({ ...URGENT, assignee: { accountId: EVA } });

      expect(await desk.view(id)).toMatchObject({ state: 'claimed', holder: EVA });
    });

    it('is still looked for if the work becomes urgent after Baton took it back', async () => {
      const { desk, id, edit } = await givenHeldWork();
      const other = await desk.report({ assignee: { accountId: ANA }, ...URGENT });
      await edit({ assignee: null });
      expect(desk.state(id).search).toMatchObject({ cause: 'take-back', phase: { type: 'waiting' } });

      await edit(URGENT);
      await desk.after(desk.jira.close(other, ANA));

      expect(desk.asked(id) ?? desk.assignee(id)).toBe('ana');
    });
  });

  it('is not replaced after being removed, until a person requests routing', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.jira.assign(id, undefined, EVA));
    await desk.story.hours(25);
    expect((await desk.view(id))?.details.map(read)).toEqual([expect.stringMatching(/^eva removed the assignee/)]);

    await desk.act(id, 'eva', { type: 'route-again' });

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('work that is not accepted', () => {
  it('goes to the fallback pool before the lead', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    await desk.rules([
      { pool: desk.poolId, fallbackPool: await desk.pool({ name: 'Seniors', people: [{ id: EVA }] }) },
    ]);
    const id = await desk.report();

    await desk.act(id, 'ana', DECLINE);
    expect([desk.asked(id), desk.told('lea')]).toEqual(['eva', []]);

    await desk.act(id, 'eva', DECLINE);
    expect(desk.told('lea')).toHaveLength(1);
  });

  it('goes to the next person immediately when the person asked marks themselves as away', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.type('ana', 'away until friday');

    expect(desk.asked(id)).toBe('bert');
  });

  it('stays with its holder when a hand-over offer expires', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', to: CHLOE, reason: 'Needs payments access' });
    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', 'ana']);

    await desk.story.settle(31);

    expect([desk.asked(id), desk.told('ana').at(-1)]).toEqual([undefined, expect.stringMatching(/^Still assigned/)]);
  });
});

describe('waiting work', () => {
  it('is offered by priority first, then by age', async () => {
    const desk = await givenDesk({ agents: ['ana'], pool: { capacity: 1 } });
    const [held, old, urgent] = [
      await desk.held(),
      await desk.report(),
      await desk.report({ priority: { name: 'Highest' } }),
    ];

    await desk.after(desk.jira.close(held, ANA));

    expect([old, urgent].map(desk.asked)).toEqual([undefined, 'ana']);
  });

  it('goes to the same person as its parent if both were waiting', async () => {
    const desk = await givenDesk({
      startAt: berlin(14, '08:50'),
      pool: { hours: OFFICE_HOURS },
      rule: { prefer: ['parent'] },
    });
    const ids = [
      await desk.report(),
      await desk.report({ issuetype: { name: 'Sub-task' }, parent: { key: 'SHOP-3' } }),
    ];

    await desk.until(berlin(14, '09:01'));

    expect(ids.map(desk.asked)).toEqual(['ana', 'ana']);
  });

  it('leaves the fallback pool when another rule applies', async () => {
    const desk = await givenDesk({ pool: { people: [{ id: ANA }] } });
    const poolOf = (name: string, id: string) => desk.pool({ name, people: [{ id }] });
    await desk.rules([
      { when: { op: 'exists', fact: 'label' }, pool: await poolOf('Labeled', CHLOE) },
      { pool: desk.poolId, fallbackPool: await poolOf('Seniors', BERT) },
    ]);
    const id = await desk.report();
    for (const name of ['ana', 'bert']) await desk.act(id, name, DECLINE);

    await desk.after(desk.story.labelItem(id, EVA, { add: 'urgent' }));

    expect(desk.asked(id)).toBe('chloe');
  });

  it('is reported to the lead at night if the person on call is busy and the rule enforces capacity', async () => {
    const desk = await givenDesk({ startAt: berlin(18, '22:00'), pool: { capacity: 1, hours: OFFICE_HOURS } });
    await desk.onCall(desk.poolId, 'ana');
    await desk.rules([{ pool: desk.poolId, strategy: 'on-call', keepsCapacity: true }]);
    await desk.held();

    await desk.report();

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Urgent · Assignee needed.*Nobody who is on call/)]);
  });

  it('is offered once an edit removes the skill that no member has', async () => {
    const desk = await givenDesk({ rule: { skillsFrom: 'label' } });
    const id = await desk.report({ labels: ['Finnish'] });

    await desk.after(desk.story.labelItem(id, EVA, { remove: 'Finnish' }));

    expect(desk.asked(id)).toBe('ana');
  });

  it('is reported to the lead once the time to accept has passed, measured in working hours', async () => {
    const desk = await givenDesk({ startAt: berlin(14, '08:00'), agents: ['ana'], pool: { hours: OFFICE_HOURS } });
    await desk.type('ana', 'away until friday');
    const id = await desk.report();

    await desk.until(berlin(14, '09:29'));
    expect(desk.told('lea')).toEqual([]);
    await desk.until(berlin(14, '09:31'));
    expect(desk.told('lea')).toEqual([expect.stringContaining('busy or not available')]);

    await desk.type('ana', 'back');
    expect(desk.asked(id)).toBe('ana');
  });
});

describe('progress', () => {
  it('ends the search when the assignee in Jira starts the work', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.pool({ people: [{ id: BERT }] }, desk.poolId);

    await desk.after(desk.jira.start(id, ANA));

    expect([await desk.view(id), desk.buttons('bert')]).toMatchObject([{ state: 'in-progress', holder: ANA }, []]);
  });

  it('leaves work with an assignee who reopens it after hours', async () => {
    const desk = await givenDesk({ startAt: berlin(14, '16:55'), pool: { hours: OFFICE_HOURS } });
    const id = await desk.held();
    await desk.until(berlin(14, '17:10'));
    await desk.after(desk.jira.close(id, ANA));

    await desk.after(desk.jira.reopen(id, ANA));

    expect(read((await desk.view(id))?.headline)).toBe('ana is the assignee');
  });

  it('removes the former lead’s actions when work moves to another space, and keeps the Jira property current', async () => {
    const desk = await givenDesk();
    await desk.rules([{ pool: await desk.pool({ name: 'Warehouse', lead: BERT }) }], { space: 'WARE' });
    const id = await desk.held();
    await desk.after(desk.jira.start(id, ANA));

    await desk.after(desk.jira.move(id, 'WARE', EVA));

    expect((await desk.view(id, 'lea'))?.actions).toEqual([]);
    expect(desk.jira.workItem(id)?.properties['baton-assignment']).toEqual({ state: 'in-progress' });
  });

  it('updates the state when the work item’s status or flag changes', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    const states: unknown[] = [];
    const changes = [
      () => desk.act(id, 'ana', ACCEPT),
      () => desk.jira.start(id, ANA),
      () => desk.jira.flag(id, true, ANA),
      () => desk.jira.flag(id, false, ANA),
      () => desk.jira.close(id, ANA),
    ];

    for (const change of changes) {
      await desk.after(change());
      states.push(desk.jira.workItem(id)?.properties['baton-assignment']);
    }

    expect(states).toMatchObject(
      ['claimed', 'in-progress', 'blocked', 'in-progress', 'closed'].map((state) => ({ state })),
    );
  });

  it('derives the state from the space’s status map', async () => {
    const desk = await givenDesk();
    const table = await desk.story.admin('routing/get', { space: 'SHOP' });
    const review = table.ok ? table.value.statuses.find(({ name }) => name === 'In review')?.id : undefined;
    await desk.rules([{ pool: desk.poolId }], { statusMap: { [String(review)]: 'blocked' } });
    const id = await desk.held();

    await desk.after(desk.jira.start(id, BERT));

    expect((await desk.view(id))?.state).toBe('blocked');
  });
});

it('counts how often each rule applied, unless Jira may hide some of those work items from the admin', async () => {
  const desk = await givenDesk({ rule: { name: 'Everything' } });
  await desk.report();
  const counts = async () => accepted(await desk.story.admin('routing/counts', { space: 'SHOP' })).rules;
  expect(await counts()).toEqual([{ name: 'Everything', count: 1 }]);

  desk.jira.limitToOwnWork('SHOP', [PEOPLE.ada.accountId]);

  expect(await counts()).toEqual([]);
});

it('counts in a service space, whose customers can browse only in the portal', async () => {
  const desk = await openServiceDesk();
  onTestFinished(() => desk.sandbox.close());
  await desk.rules([{ name: 'Everything', pool: await desk.pool() }]);
  await desk.report();

  const { rules } = accepted(await desk.story.admin('routing/counts', { space: 'HELP' }));

  expect(rules).toEqual([{ name: 'Everything', count: 1 }]);
});
