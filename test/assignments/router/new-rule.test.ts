import { describe, expect, it } from 'vitest';
import { isEmptied } from '../../../src/assignments/core/assignment';
import { applyStop } from '../../../src/assignments/core/resume';
import { begin } from '../../../src/assignments/core/transition';
import type { OpenWorkView } from '../../../src/assignments/panel/contract';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, CHLOE, EVA, givenDesk } from './given-desk';
import { UPDATED } from './given-incidents';
import { FRIDAY } from './given-shifts';

const FOR_ON_CALL = 'The priority changed to Highest, so this work item is now for the person on call.';
const is = (fact: string, value: string) => ({ op: 'is', fact, values: [value] });

/** One pool with office hours, on Friday at 13:00. Routine work goes to Ana first, and Chloe is on call. */
async function givenOnePool({ urgent = {}, routine = {}, onCall = CHLOE } = {}) {
  const people = [ANA, BERT, CHLOE].map((id) => ({ id }));
  const desk = await givenDesk({ startAt: berlin(FRIDAY, '13:00'), pool: { people, hours: OFFICE_HOURS } });
  const { poolId: pool, story } = desk;
  const layers = [{ people: [onCall], start: '2026-12-16', handOver: '09:00' }];
  accepted(await story.admin('schedule/save', { poolId: pool, rotation: { timeZone: 'Europe/Berlin', layers } }));
  const table = {
    urgent: { name: 'Urgent', when: is('priority', 'Highest'), pool, strategy: 'on-call', ...urgent },
    billing: { name: 'Billing', when: is('label', 'billing'), pool },
    routine: { name: 'Routine', pool, ...routine },
  };
  await desk.rules(Object.values(table));
  const setPriority = (id: string, name: string) => desk.after(story.editItem(id, EVA, { priority: { name } }));
  return {
    ...desk,
    table,
    raise: (id: string) => setPriority(id, 'Highest'),
    lower: (id: string) => setPriority(id, 'Low'),
    to: (time: string) => desk.until(berlin(FRIDAY, time)),
    reminded: (id: string) => desk.audit(id).filter(({ type }) => type === 'assignment.reminded').length,
  };
}

type Desk = Awaited<ReturnType<typeof givenOnePool>>;

const heldAnd = (act: (desk: Desk, id: string) => Promise<unknown>) => async (desk: Desk) => {
  const id = await desk.held();
  await act(desk, id);
  return id;
};
const started = heldAnd((desk, id) => desk.after(desk.jira.start(id, ANA)));

const WAYS: Record<string, (desk: Desk) => Promise<string>> = {
  accepted: (desk) => desk.held(),
  'chosen by the lead': heldAnd((desk, id) => desk.act(id, 'lea', { type: 'assign', to: BERT })),
  'taken over': heldAnd((desk, id) => desk.act(id, 'bert', { type: 'take-over' })),
  'assigned in Jira': heldAnd((desk, id) => desk.after(desk.jira.assign(id, BERT, EVA))),
  'created with an assignee': (desk) => desk.report({ assignee: { accountId: BERT } }),
  'passed on': heldAnd(async (desk, id) => {
    await desk.act(id, 'ana', { type: 'reassign', to: BERT, reason: 'Busy' });
    await desk.act(id, 'bert', ACCEPT);
  }),
};

describe('work whose assignee is removed in Jira', () => {
  const LEAVE = { type: 'leave-unassigned' } as const;

  async function givenEmptied(hold = (desk: Desk) => desk.held()) {
    const desk = await givenOnePool({ urgent: { needsAcceptance: false }, routine: { acceptMinutes: 30 } });
    const id = await hold(desk);
    await desk.after(desk.jira.assign(id, undefined, ANA));
    async function listed() {
      const { leadTasks = [] } = accepted(await desk.call<OpenWorkView>('lea', 'assignments/offers'));
      return leadTasks.map(({ details }) => read(details.at(-1)));
    }
    return { desk, id, listed };
  }

  it.each(Object.entries({ ...WAYS, started }))(
    'goes on the lead’s list after the time to accept if it was %s',
    async (_how, hold) => {
      const { desk, id, listed } = await givenEmptied(hold);
      await desk.to('13:25');
      expect(await listed()).toEqual([]);

      await desk.to('13:40');

      expect(await listed()).toEqual(['ana removed the assignee.']);
      expect(desk.told('lea')).toEqual([expect.stringContaining('Assignee needed')]);
      expect([desk.asked(id), desk.assignee(id)]).toEqual([undefined, undefined]);
    },
  );

  it('stays unassigned for good if the lead says so', async () => {
    const { desk, id, listed } = await givenEmptied();
    await desk.to('13:40');
    expect(await desk.act(id, 'ana', LEAVE)).toMatchObject({ ok: false });

    expect(await desk.press('lea', 'leave-unassigned')).toMatch(/^You left SHOP-\d+ unassigned/);
    await desk.raise(id);
    await desk.to('15:00');

    expect([await listed(), desk.buttons('lea'), desk.asked(id)]).toEqual([[], [], undefined]);
  });

  it('leaves the list once someone takes it, and stays with them if the lead’s page is outdated', async () => {
    const { desk, id, listed } = await givenEmptied();
    await desk.to('13:40');

    await desk.after(desk.jira.assign(id, BERT, BERT));

    expect(await desk.act(id, 'lea', LEAVE)).toMatchObject({ ok: false });
    expect([await listed(), desk.assignee(id)]).toEqual([[], 'bert']);
  });

  it.each(['13:10', '19:00'])('is offered to the person on call if it becomes urgent at %s', async (time) => {
    const { desk, id } = await givenEmptied();
    await desk.to(time);

    await desk.raise(id);

    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', undefined]);
  });

  it('is offered to the person on call if it came with its assignee, and becomes urgent', async () => {
    const { desk, id } = await givenEmptied(WAYS['created with an assignee']);

    await desk.raise(id);

    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', undefined]);
  });

  it('is offered to the person on call if one edit empties it and makes it urgent, under newer rules', async () => {
    const desk = await givenOnePool();
    const id = await WAYS['created with an assignee'](desk);
    await desk.rules([desk.table.urgent, desk.table.routine]);
    await desk.to('19:00');

    await desk.after(desk.story.editItem(id, EVA, { assignee: null, priority: { name: 'Highest' } }));

    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', undefined]);
  });

  describe('under a rule that says "Nobody yet"', () => {
    const TRIAGE = { name: 'Triage', when: is('label', 'new'), notYet: true };

    /** The only rule with a pool is for the person on call. */
    async function givenEmptiedInTriage(time: string, priority: string) {
      const desk = await givenOnePool();
      await desk.rules([TRIAGE, desk.table.urgent, { name: 'Rest', notYet: true }]);
      await desk.to(time);
      const id = await desk.report({ assignee: { accountId: BERT }, labels: ['new'], priority: { name: priority } });
      await desk.after(desk.jira.assign(id, undefined, ANA));
      return { desk, id };
    }

    it.each([
      ['13:10', 1],
      ['19:00', 0],
    ])('reaches the lead only in working hours (%s)', async (time, count) => {
      const { desk } = await givenEmptiedInTriage(time, 'Low');

      await desk.story.hours(2);

      expect(desk.told('lea')).toHaveLength(count);
    });

    it('is offered to the person on call once it is ready', async () => {
      const { desk, id } = await givenEmptiedInTriage('19:00', 'Highest');
      expect(desk.asked(id)).toBeUndefined();

      await desk.after(desk.story.labelItem(id, EVA, { remove: 'new' }));

      expect(desk.asked(id)).toBe('chloe');
    });

    it('stays with the person whom the lead chooses', async () => {
      const { desk, id } = await givenEmptiedInTriage('13:10', 'Low');
      await desk.story.hours(1);

      accepted(await desk.act(id, 'lea', { type: 'assign', to: BERT }));
      await desk.story.hours(1);

      expect([desk.assignee(id), desk.buttons('lea')]).toEqual(['bert', []]);
    });
  });

  it('is paged at night if it is urgent, and its creation was not reported first', async () => {
    const desk = await givenOnePool();
    await desk.to('19:00');
    desk.sandbox.faults.add([{ at: UPDATED.replace('updated', 'created'), kind: 'lost' }]);
    const id = await desk.create({ assignee: { accountId: BERT }, priority: { name: 'Highest' } });
    await desk.after(desk.jira.assign(id, undefined, ANA));

    await desk.to('19:50');

    expect([desk.told('chloe').length, desk.told('lea').length]).toEqual([2, 1]);
  });

  it('wakes no one after an unrelated edit if its pool was off at the time', async () => {
    const desk = await givenOnePool();
    const turn = (position: string) => desk.after(desk.story.admin('pools/switch', { id: desk.poolId, position }));
    await turn('off');
    const id = await desk.report({ assignee: { accountId: BERT }, priority: { name: 'Highest' } });
    await desk.after(desk.jira.assign(id, undefined, ANA));
    await desk.to('19:00');
    await turn('on');

    await desk.after(desk.story.labelItem(id, EVA, { add: 'billing' }));
    await desk.story.hours(2);

    expect([desk.told('lea'), desk.told('chloe')]).toEqual([[], []]);
  });

  const PAUSES = {
    'its pool was off': (desk, isOn) =>
      desk.story.admin('pools/switch', { id: desk.poolId, position: isOn ? 'on' : 'off' }),
    'its space was in shadow mode': (desk, isOn) =>
      desk.story.admin('routing/switch', { space: 'SHOP', isOn: true, isShadow: !isOn }),
  };

  it.each(Object.entries(PAUSES))('reaches the lead on a working day if %s at the time', async (_why, turn) => {
    const desk = await givenOnePool();
    accepted(await desk.after(turn(desk, false)));
    const id = await desk.report({ assignee: { accountId: BERT }, priority: { name: 'Highest' } });
    await desk.after(desk.jira.assign(id, undefined, ANA));
    await desk.story.hours(30);

    accepted(await desk.after(turn(desk, true)));
    await desk.story.hours(36);
    expect([desk.told('lea'), desk.told('chloe')]).toEqual([[], []]);
    await desk.story.hours(5);

    expect([desk.told('lea'), desk.told('chloe')]).toEqual([[expect.stringContaining('Assignee needed')], []]);
    expect(desk.jira.workItem(id).properties['baton-assignment']).toMatchObject({ pool: 'Support' });
  });

  it('is offered to the person on call if it became urgent just before', async () => {
    const { desk, id } = await givenEmptied(heldAnd((held, heldId) => held.raise(heldId)));

    expect(desk.asked(id)).toBe('chloe');
  });

  it('wakes no one when an on-call rule is published for it', async () => {
    const { desk, id } = await givenEmptied();

    await desk.rules([{ ...desk.table.urgent, when: undefined }]);
    await desk.to('13:40');

    expect(desk.asked(id)).toBeUndefined();
  });

  it('is not routed when its space is turned off and on', async () => {
    const { desk, id } = await givenEmptied();
    await desk.to('13:40');

    const off = applyStop(begin(desk.state(id), { at: 0, sequence: 99 }), 'turned-off');

    expect(isEmptied(applyStop(off, undefined).next)).toBe(true);
  });
});

describe('work that waits because everyone is full', () => {
  const billingRule = ({ poolId }) => ({
    name: 'Billing',
    when: is('label', 'billing'),
    pool: poolId,
    acceptMinutes: 30,
  });
  const RESTARTS: Record<string, (desk: Awaited<ReturnType<typeof givenDesk>>, id: string) => Promise<unknown>> = {
    'someone routes it again': (desk, id) => desk.act(id, 'eva', { type: 'route-again' }),
    'its rule is renamed': (desk) => desk.rules([{ name: 'Renamed', pool: desk.poolId, acceptMinutes: 30 }]),
    'a higher rule is published for it': (desk) =>
      desk.rules([
        { ...billingRule(desk), when: is('type', 'Bug') },
        { name: 'Rest', pool: desk.poolId },
      ]),
    'an edit makes another rule match': (desk, id) => desk.after(desk.story.labelItem(id, EVA, { add: 'billing' })),
  };

  it.each(Object.entries(RESTARTS))('reaches the lead on time if %s meanwhile', async (_how, restart) => {
    const pool = { people: [{ id: ANA, capacity: 1 }], hours: OFFICE_HOURS };
    const desk = await givenDesk({ startAt: berlin(FRIDAY, '13:00'), pool });
    await desk.rules([billingRule(desk), { name: 'Rest', pool: desk.poolId, acceptMinutes: 30 }]);
    await desk.held();
    const id = await desk.report();
    await desk.until(berlin(FRIDAY, '13:25'));

    await restart(desk, id);
    await desk.until(berlin(FRIDAY, '13:28'));
    expect(desk.told('lea')).toEqual([]);
    await desk.until(berlin(FRIDAY, '13:40'));

    expect(desk.told('lea')).toEqual([expect.stringContaining('Assignee needed')]);
  });

  it('doesn’t reach the lead of another pool after hours', async () => {
    const pool = { people: [{ id: ANA, capacity: 1 }], hours: OFFICE_HOURS };
    const desk = await givenDesk({ startAt: berlin(FRIDAY, '13:00'), pool });
    const hours = { ...OFFICE_HOURS, hours: OFFICE_HOURS.hours.map((day) => ({ ...day, to: '14:00' })) };
    const early = await desk.pool({ ...pool, name: 'Early', lead: BERT, hours });
    await desk.rules([
      { ...billingRule(desk), pool: early, acceptMinutes: 240 },
      { pool: desk.poolId, acceptMinutes: 120 },
    ]);
    await desk.held();
    const id = await desk.report();

    await desk.after(desk.story.labelItem(id, EVA, { add: 'billing' }));
    await desk.until(berlin(FRIDAY, '18:00'));
    expect(desk.told('bert')).toEqual([]);
    await desk.story.hours(64);

    expect(desk.told('bert')).toEqual([expect.stringContaining('Assignee needed')]);
  });

  it('returns to its own pool when that is switched on again', async () => {
    const desk = await givenDesk({ pool: { people: [{ id: ANA, capacity: 1 }] } });
    const billing = await desk.pool({ name: 'Billing', people: [{ id: EVA }] });
    await desk.rules([{ name: 'Billing', when: is('label', 'billing'), pool: billing }, { pool: desk.poolId }]);
    await desk.held();
    const turn = (position: string) => desk.after(desk.story.admin('pools/switch', { id: billing, position }));
    await turn('off');
    const id = await desk.report({ labels: ['billing'] });
    await desk.story.hours(0.4);
    expect(desk.asked(id)).toBeUndefined();

    await turn('on');

    expect(desk.asked(id)).toBe('eva');
  });
});

describe('held work that an on-call rule of its own pool comes to match', () => {
  it.each(Object.entries({ ...WAYS, started }))('reaches the person on call if it was %s', async (_how, hold) => {
    const desk = await givenOnePool();
    const id = await hold(desk);
    const holder = desk.assignee(id) ?? '';
    await desk.to('19:00');

    await desk.raise(id);

    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', holder]);
    expect(desk.told(holder).at(-1)).toContain(FOR_ON_CALL);
  });

  it('moves at once if it needs no acceptance', async () => {
    const desk = await givenOnePool({ urgent: { needsAcceptance: false }, routine: { needsAcceptance: false } });
    const id = await desk.report();
    await desk.to('19:00');

    await desk.raise(id);

    expect(desk.assignee(id)).toBe('chloe');
  });

  it('stays with a holder who is at work until she hands it over, if its rule assigns without asking', async () => {
    const desk = await givenOnePool({ urgent: { needsAcceptance: false } });
    const id = await desk.held();
    await desk.raise(id);
    expect([desk.asked(id), (await desk.view(id, 'ana'))?.details.map(read).at(-1)]).toEqual([undefined, FOR_ON_CALL]);

    await desk.press('ana', 'hand-over');

    expect(desk.asked(id)).toBe('chloe');
  });

  it.each(['held', 'report'] as const)(
    'doesn’t rest with a chosen colleague who has gone home (%s)',
    async (create) => {
      const desk = await givenOnePool();
      await desk.to('16:55');
      const id = await desk[create]();
      await desk.act(id, 'ana', { type: 'reassign', to: BERT, reason: 'Busy' });
      await desk.to('19:00');

      await desk.raise(id);

      expect(desk.told('chloe')).toEqual([expect.stringMatching(/^Urgent · Work offered.*you’re on call/)]);
    },
  );

  it('asks a holder who is on call herself each time', async () => {
    const desk = await givenOnePool({ onCall: ANA });
    const id = await desk.held();
    await desk.to('19:00');

    for (const edit of [desk.raise, desk.lower, desk.raise]) await edit(id);

    expect([desk.asked(id), desk.told('ana').slice(2)]).toEqual([
      'ana',
      [expect.stringContaining('Do you have this?')],
    ]);
  });

  it.each([
    ['its holder is off duty', {}, '19:00'],
    ['its rule hands it over', { handsOver: true }, '14:00'],
  ])('is offered until it is lowered again if %s', async (_why, routine, time) => {
    const desk = await givenOnePool({ routine, urgent: { startMinutes: 30 } });
    const id = await desk.held();
    await desk.to(time);
    await desk.raise(id);
    await desk.after(desk.story.labelItem(id, EVA, { add: 'billing' }));
    expect([desk.asked(id), desk.told('chloe').length]).toEqual(['chloe', 1]);

    await desk.lower(id);
    await desk.to('21:00');

    expect([desk.asked(id), desk.assignee(id), desk.reminded(id), desk.told('lea')]).toEqual([undefined, 'ana', 0, []]);
  });

  describe.each(Object.entries({ accepted: (desk: Desk) => desk.held(), started }))('%s work', (_how, hold) => {
    it('wakes no one if publishing made the rule match, even after an unrelated edit', async () => {
      const desk = await givenOnePool({ urgent: { mode: 'off', startMinutes: 30 } });
      const { urgent, billing, routine } = desk.table;
      const id = await hold(desk);
      await desk.raise(id);
      await desk.to('19:00');

      await desk.rules([{ ...urgent, mode: 'automatic' }, billing, { ...routine, name: 'Other' }]);
      await desk.after(desk.story.labelItem(id, EVA, { add: 'billing' }));
      await desk.to('21:00');

      expect(['ana', 'chloe', 'lea'].map((name) => desk.told(name).length)).toEqual([1, 0, 0]);
    });

    it('wakes no one if a published rule tests another value of a field that was tested before', async () => {
      const desk = await givenOnePool();
      const { urgent, billing, routine } = desk.table;
      const id = await hold(desk);
      await desk.to('19:00');
      await desk.after(desk.story.labelItem(id, EVA, { add: 'outage' }));

      await desk.rules([{ ...urgent, when: is('label', 'outage') }, billing, routine]);
      await desk.story.settle(70);

      expect(desk.told('chloe')).toEqual([]);
    });

    it('follows an edit whose event is lost, although the rules were published since it was last read', async () => {
      const desk = await givenOnePool();
      const { urgent, billing, routine } = desk.table;
      const id = await hold(desk);
      await desk.rules([urgent, routine]);
      await desk.rules([urgent, billing, routine]);
      await desk.to('19:00');
      desk.sandbox.faults.add([{ at: UPDATED, kind: 'lost' }]);

      await desk.raise(id);
      await desk.story.settle(70);

      expect(desk.told('chloe')).not.toEqual([]);
    });

    it('follows an edit although the on-call rule has taken the place of its renamed rule', async () => {
      const desk = await givenOnePool();
      await desk.rules([desk.table.routine]);
      const id = await hold(desk);
      await desk.rules([desk.table.urgent, { ...desk.table.routine, name: 'Other' }]);
      await desk.to('19:00');

      await desk.raise(id);

      expect(desk.asked(id)).toBe('chloe');
    });
  });
});

describe('the time to start after an edit', () => {
  const urgent = { strategy: 'least-loaded', startMinutes: 30 };

  it.each(Object.entries(WAYS))(
    'is the new rule’s, counted from the edit, for work that was %s',
    async (_how, hold) => {
      const desk = await givenOnePool({ urgent });
      const id = await hold(desk);
      await desk.to('15:00');
      await desk.raise(id);

      await desk.to('15:28');
      expect(desk.reminded(id)).toBe(0);
      await desk.to('15:37');
      expect(desk.reminded(id)).toBe(1);
    },
  );

  it('counts from the edit if its event is lost', async () => {
    const desk = await givenOnePool({ urgent: { ...urgent, startMinutes: 90 } });
    const id = await desk.held();
    await desk.to('13:10');
    desk.sandbox.faults.add([{ at: UPDATED, kind: 'lost' }]);
    await desk.raise(id);

    await desk.story.settle(97);

    expect(desk.reminded(id)).toBe(1);
  });

  it('ends if the new rule has none, so that the lead isn’t told', async () => {
    const desk = await givenOnePool({ urgent });
    const id = await desk.held({ priority: { name: 'Highest' } });
    await desk.to('13:45');

    await desk.lower(id);
    await desk.to('15:00');

    expect([desk.told('ana').at(-1), desk.told('lea')]).toEqual([expect.stringContaining('No action needed'), []]);
  });

  it('counts working hours once the work is no longer for the person on call', async () => {
    const desk = await givenOnePool({ routine: { startMinutes: 30 }, urgent: { startMinutes: 30 } });
    await desk.to('19:00');
    const id = await desk.held({ priority: { name: 'Highest' } });

    await desk.lower(id);
    await desk.to('21:00');

    expect(desk.reminded(id)).toBe(0);
  });
});
