import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { restore } from '../../stored/fixtures';
import { account, berlin } from '../../support/help-desk';
import { ofType } from '../../support/service-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, DECLINE, EVA } from './given-desk';
import { FRIDAY, givenShifts, MONDAY, SATURDAY, shift } from './given-shifts';

const UNASKED = { needsAcceptance: false, startMinutes: 15 };
const FOUR_HOURS = ofType('problem');

const LOW = { priority: { name: 'Low' } };
const WITH_ANA = { ...LOW, assignee: { accountId: ANA } };

describe.each(['on-call', 'least-loaded'])(
  'work that comes to belong to its holder’s own pool, under %s',
  (strategy) => {
    it.each([
      ['15:00', 'chloe'],
      // An assignee who is at work is asked first whether they have urgent work.
      ['10:00', strategy === 'on-call' ? 'dev' : undefined],
    ])('uses the holder’s hours in that pool, at %s', async (time, asked) => {
      const desk = await givenShifts({ at: berlin(FRIDAY, '09:00'), pool: { hours: undefined } });
      const people = [{ id: account('dev'), hours: shift('06:00', '14:00') }, { id: account('chloe') }];
      const own = await desk.pool({ name: 'Billing', people });
      const layers = [
        { people: [account('chloe')], current: account('chloe'), start: '2026-12-16', handOver: '09:00' },
      ];
      accepted(
        await desk.story.admin('schedule/save', { poolId: own, rotation: { timeZone: 'Europe/Berlin', layers } }),
      );
      const when = { op: 'is', fact: 'priority', values: ['Highest'] };
      await desk.rules([{ when, pool: own, strategy, acceptMinutes: 10 }, { pool: desk.support }]);
      const id = await desk.report({ ...LOW, assignee: { accountId: account('dev') } });
      await desk.to(FRIDAY, time);

      await desk.setPriority(id, 'Highest');
      await desk.story.settle(5);

      expect(desk.asked(id)).toBe(asked);
    });
  },
);

describe.each(['accepted', 'created with an assignee'])('work that was %s and becomes an incident', (how) => {
  async function givenRaised(time: string) {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:00') });
    const id = await (how === 'accepted' ? desk.held(LOW) : desk.report(WITH_ANA));
    await desk.to(FRIDAY, time);
    await desk.setPriority(id, 'Highest');
    return { desk, id };
  }

  it('is offered to the person on call at once if its holder has gone home', async () => {
    const { desk, id } = await givenRaised('15:00');
    expect(desk.told('chloe')).toEqual([expect.stringMatching(/changed to Highest\..*isn’t available in time/s)]);
    expect(desk.assignee(id)).toBe('ana');

    await desk.press('chloe', 'accept');

    expect([desk.assignee(id), desk.told('ana').at(-1)]).toEqual(['chloe', expect.stringContaining('took over')]);
  });

  it('tells the lead why it is urgent if no one accepts', async () => {
    const { desk } = await givenRaised('15:00');

    await desk.to(FRIDAY, '15:21');

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Urgent · Assignee needed.*changed to Highest/s)]);
  });

  it('asks a holder who is at work first, and then the person on call', async () => {
    const { desk, id } = await givenRaised('13:10');
    await desk.to(FRIDAY, '13:19');
    expect(desk.asked(id)).toBe('ana');

    await desk.to(FRIDAY, '13:21');

    expect(desk.asked(id)).toBe('chloe');
  });

  it('is left alone again when the change is undone', async () => {
    const { desk, id } = await givenRaised('15:00');

    await desk.setPriority(id, 'Low');
    await desk.story.settle(30);

    expect([desk.buttons('chloe'), desk.count('bert', 'dev', 'lea'), desk.state(id).routing?.pool]).toEqual([
      [],
      [0, 0, 0],
      desk.support,
    ]);
  });
});

it('offers a lowered incident to its new pool if its holder is only on call there', async () => {
  const desk = await givenShifts({ at: berlin(FRIDAY, '13:00') });
  const layers = [{ people: [ANA], current: ANA, start: '2026-12-16', handOver: '09:00' }];
  const rotation = { timeZone: 'Europe/Berlin', layers };
  accepted(await desk.story.admin('schedule/save', { poolId: desk.support, rotation }));
  const id = await desk.report({ priority: { name: 'Highest' } });
  await desk.after(desk.story.editItem(id, ANA, { assignee: { accountId: ANA } }));
  await desk.to(FRIDAY, '15:00');

  await desk.setPriority(id, 'Low');
  await desk.story.settle(5);

  expect([desk.assignee(id), desk.asked(id)]).toEqual(['ana', 'bert']);
});

describe('held work without a pool', () => {
  const at = berlin(FRIDAY, '15:00');

  it('reaches the person on call even if the edit’s event is lost', async () => {
    const desk = await givenShifts({ at, incidents: { acceptMinutes: 120 } });
    const id = await desk.report(WITH_ANA);
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.setPriority(id, 'Highest');

    await desk.to(FRIDAY, '16:30');

    expect(desk.asked(id)).toBe('chloe');
  });

  it('reaches the person on call if it was assigned under "not yet"', async () => {
    const first = [{ name: 'Triage', notYet: true, when: { op: 'is', fact: 'priority', values: ['Low'] } }];
    const desk = await givenShifts({ at, first });
    const id = await desk.report(WITH_ANA);

    await desk.setPriority(id, 'Highest');

    expect(desk.asked(id)).toBe('chloe');
  });

  it('costs no call and no write for an edit that no rule concerns', async () => {
    const desk = await givenShifts({ at });
    const id = await desk.report(WITH_ANA);
    const before = desk.story.stored('assignment');

    const { usage } = await measured(desk.sandbox, async () => {
      await desk.after(desk.story.labelItem(id, EVA, { add: 'printer' }));
      await desk.setPriority(id, 'Medium');
    });

    expect([usage.points, desk.story.stored('assignment')]).toEqual([0, before]);
  });
});

describe('unstarted work at the end of a shift', () => {
  it('moves to the next shift if Baton assigned it without acceptance', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55'), rule: UNASKED });
    const id = await desk.report();
    expect(desk.assignee(id)).toBe('ana');

    await desk.to(FRIDAY, '14:01');

    expect([desk.assignee(id), desk.count('bert', 'lea')]).toEqual(['bert', [1, 0]]);
    expect(desk.told('ana').slice(1)).toEqual([expect.stringContaining('doesn’t count as missed')]);
    const { total } = accepted(await desk.story.admin('load/figures', { pool: desk.support, days: 1 }));
    expect(total).toMatchObject({ missed: 0, startedLate: 0 });
  });

  it('waits for the first person at work, and wakes no one', async () => {
    const desk = await givenShifts({ at: berlin(17, '21:55'), rule: UNASKED });
    const id = await desk.report();
    await desk.to(FRIDAY, '05:59');
    expect([desk.assignee(id), desk.count('ana', 'bert', 'lea')]).toEqual(['bert', [0, 1, 0]]);

    await desk.to(FRIDAY, '06:01');

    expect(desk.assignee(id)).toBe('ana');
  });

  it('is only offered if a person chose the holder', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55'), rule: UNASKED });
    const id = await desk.report({ assignee: { accountId: ANA } });

    await desk.to(FRIDAY, '14:01');

    expect([desk.assignee(id), desk.asked(id)]).toEqual(['ana', 'bert']);
  });

  it('stays until it is due with a person who took it after their shift', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '15:00'), rule: UNASKED });
    const id = await desk.report();
    await desk.act(id, 'ana', { type: 'take-over' });
    await desk.to(FRIDAY, '15:14');
    expect(desk.asked(id)).toBeUndefined();

    await desk.to(FRIDAY, '15:16');

    expect(desk.asked(id)).toBe('bert');
  });

  it('stays if it has started, even if that event was lost', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55'), rule: UNASKED });
    const id = await desk.report();
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.setStatus(id, 'In progress', 'ana');

    await desk.to(FRIDAY, '14:30');

    expect([desk.assignee(id), desk.count('bert')]).toEqual(['ana', [0]]);
  });

  it('stays if the lead says that it can wait, until its priority changes', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55'), rule: { startMinutes: 120 } });
    const id = await desk.held();
    await desk.to(FRIDAY, '14:01');
    await desk.act(id, 'bert', DECLINE);
    expect(desk.told('lea')).toEqual([expect.stringContaining('If it can wait, choose the same assignee.')]);
    await desk.act(id, 'lea', { type: 'assign', to: ANA });
    await desk.to(FRIDAY, '15:00');
    expect(desk.state(id).search).toBeUndefined();

    await desk.setPriority(id, 'High');
    await desk.story.settle(6);

    expect(desk.asked(id)).toBe('bert');
  });

  it('is no longer offered once the holder is back, and isn’t offered twice for one due time', async () => {
    const desk = await givenShifts({ at: berlin(17, '13:55'), rule: { startMinutes: 15, acceptMinutes: 600 } });
    const id = await desk.held();
    await desk.to(FRIDAY, '06:01');
    expect([desk.asked(id), desk.buttons('bert')]).toEqual([undefined, []]);

    await desk.to(FRIDAY, '14:30');

    expect(desk.count('bert')).toEqual([1]);
  });

  it('is offered the next day if only its holder, who leads the pool, has heard of it', async () => {
    const desk = await givenShifts({ at: berlin(17, '13:55'), rule: { startMinutes: 15 }, pool: { lead: ANA } });
    const id = await desk.held();
    desk.sandbox.jira.restrict(id, { users: [APP_ACCOUNT.accountId, ANA, EVA] }, EVA);
    await desk.to(FRIDAY, '07:00');
    expect([desk.count('bert'), desk.state(id).search]).toEqual([[0], undefined]);
    desk.sandbox.jira.restrict(id, undefined, EVA);

    await desk.to(FRIDAY, '14:05');

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('an SLA', () => {
  it.each([
    ['Baton', {}],
    ['the reporter', { assignee: { accountId: ANA } }],
  ])('warns a holder whom %s chose once, with a quarter of its time left', async (_who, fields) => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '07:00'), rule: { needsAcceptance: false } });
    await desk.report({ ...FOUR_HOURS, ...fields });
    const warnings = () => desk.told('ana').filter((text) => text.startsWith('SLA at risk'));
    await desk.to(FRIDAY, '09:59');
    expect(warnings()).toHaveLength(0);
    await desk.to(FRIDAY, '10:01');
    expect(warnings()).toHaveLength(1);

    await desk.to(FRIDAY, '13:00');

    expect([warnings().length, desk.count('bert', 'lea')]).toEqual([1, [0, 0]]);
  });

  it('is watched after a reply whose event overtakes that of the question', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:20') });
    const id = await desk.held(FOUR_HOURS);
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'delay', delayMs: 120_000 }]);
    await desk.setStatus(id, 'Waiting for customer', 'ana');
    await desk.setStatus(id, 'Waiting for support', 'eva');
    await desk.to(FRIDAY, '13:24');
    expect(desk.state(id).item.progress).toBe('in-progress');

    await desk.to(FRIDAY, '14:01');

    expect(desk.asked(id)).toBe('bert');
  });

  it('asks the next shift to take over started work, and the lead if no one is at work', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:00') });
    const id = await desk.held(ofType('help'));
    await desk.setStatus(id, 'In progress', 'ana');
    await desk.setStatus(id, 'Waiting for customer', 'ana');
    await desk.to(FRIDAY, '16:00');
    expect(desk.asked(id)).toBeUndefined();
    await desk.setStatus(id, 'Waiting for support', 'eva');
    await desk.act(id, 'bert', ACCEPT);
    expect([desk.assignee(id), desk.count('lea')]).toEqual(['bert', [0]]);

    await desk.to(FRIDAY, '22:01');

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Assignee needed.*isn’t available in time/s)]);
  });
});

describe('work under "not yet"', () => {
  const first = [{ name: 'Triage', notYet: true, when: { op: 'is', fact: 'label', values: ['triage'] } }];

  it.each([
    ['after a working day', {}, '17:59', '18:01'],
    ['before its SLA is breached', FOUR_HOURS, '12:59', '13:01'],
  ])('is reported to the lead once, %s', async (_when, fields, before, after) => {
    const at = berlin(FRIDAY, '10:00');
    const desk = await givenShifts({ at, first });
    const id = await desk.report({ labels: ['triage'], priority: { name: 'Highest' }, ...fields });
    await desk.to(FRIDAY, before);
    expect(desk.count('lea')).toEqual([0]);
    await desk.to(FRIDAY, after);
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Work still waiting.*“Triage”/s)]);

    await desk.to(SATURDAY, '12:00');

    const { notYet } = accepted(await desk.story.admin('load/now', { pool: desk.onCallPool }));
    expect(notYet).toEqual({
      count: 1,
      oldestSince: expect.closeTo(at, -5),
      isCut: false,
      items: [expect.objectContaining({ id })],
    });
    expect(desk.summary()).toContain('1 work item not ready for routing since');
    await desk.after(desk.story.labelItem(id, EVA, { remove: 'triage' }));
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^No action needed/)]);
  });
});

describe('after an upgrade', () => {
  it('lists overdue work only in the summary, and attends to work that becomes due later', async () => {
    const desk = await givenShifts({ at: berlin(17, '06:30') });
    const [overdue, later] = [await desk.held(FOUR_HOURS), await desk.held(ofType('help'))];
    await desk.to(17, '11:00');
    const asBefore = (value: unknown) =>
      JSON.parse(JSON.stringify(value, (name, each) => (name === 'attention' || name === 'lookAt' ? undefined : each)));
    await restore(
      desk.sandbox,
      desk.story.stored('assignment').map(({ key, value }) => ({ entity: 'assignment', key, value: asBefore(value) })),
    );
    accepted(await desk.story.admin('reconciliation/start'));

    await desk.to(17, '14:05');
    expect([overdue, later].map(desk.asked)).toEqual([undefined, 'bert']);
    await desk.setStatus(later, 'Resolved', 'bert');
    await desk.to(FRIDAY, '11:00');

    expect([desk.count('lea'), desk.summary()]).toEqual([
      [0],
      expect.stringContaining('1 work item assigned and overdue.'),
    ]);
  });
});

describe('watching held work', () => {
  it('makes no call and no write until the next due time, even when shifts end', async () => {
    const desk = await givenShifts({ at: berlin(16, '07:00') });
    const id = await desk.held(ofType('hardware'));
    const version = () => desk.story.stored('assignment').find(({ key }) => key === `asg-${id}`)?.value.version;
    // The first comparison with Jira records the time of Baton's own write.
    accepted(await desk.story.admin('reconciliation/start'));
    await desk.story.settle(5);
    const before = version();

    const { invocations } = await measured(desk.sandbox, () => desk.to(16, '23:00'));
    await desk.to(FRIDAY, '12:55');

    const calls = invocations.flatMap(({ restCalls }) => restCalls.map(({ label }) => label));
    expect([version(), calls.filter((label) => /\/issue\/|viewissue/.test(label))]).toEqual([before, []]);
  });

  it('keeps an assignment with an SLA and its warning within 22 REST points', async () => {
    const desk = await givenShifts({ at: berlin(MONDAY, '07:00'), rule: { startMinutes: 15 } });
    // The first work item pays for looking up the people.
    await desk.setStatus(await desk.held(), 'Resolved', 'ana');
    let id = '';
    const start = await measured(desk.sandbox, async () => {
      id = await desk.report(FOUR_HOURS);
      await desk.press('ana', 'accept');
      await desk.setStatus(id, 'In progress', 'ana');
    });
    await desk.to(MONDAY, '10:00');

    const end = await measured(desk.sandbox, async () => {
      await desk.to(MONDAY, '10:02');
      expect(desk.told('ana').at(-1)).toMatch(/^SLA at risk/);
      await desk.setStatus(id, 'Resolved', 'ana');
    });

    expect(start.usage.points + end.usage.points).toBeLessThanOrEqual(22);
  });

  it('moves 500 work items within two minutes of the end of a shift, in one message per person', async () => {
    const incidents = { when: { op: 'is', fact: 'label', values: ['outage'] } };
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:40'), rule: { ...UNASKED, startMinutes: 60 }, incidents });
    const ids: string[] = [];
    for (let n = 1; n <= 500; n += 1) {
      // The highest priority doesn't wait for the site's share of the hour.
      ids.push(await desk.create({ ...ofType('question'), priority: { name: 'Highest' } }));
      if (n % 20 === 0) await desk.sandbox.travel(1_000);
    }
    await desk.to(FRIDAY, '13:59');
    const heldBy = (name: string) => ids.filter((id) => desk.assignee(id) === name).length;
    const before = desk.told('ana').length;
    expect(heldBy('ana')).toBe(500);

    await desk.to(FRIDAY, '14:02');
    expect(heldBy('bert')).toBe(500);
    await desk.to(FRIDAY, '14:10');

    expect([...desk.told('ana').slice(before), ...desk.told('bert')]).toEqual([
      expect.stringMatching(/^Reassigned: 500 work items/),
      expect.stringMatching(/^Assigned to you: 500 work items/),
    ]);
  }, 120_000);
});
