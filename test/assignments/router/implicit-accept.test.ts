import { describe, expect, it } from 'vitest';
import { berlin, SUPPORT_GROUP, slackUser } from '../../support/help-desk';
import { TEAM } from '../../support/story';
import { ANA, BERT, DECLINE, EVA, givenDesk } from './given-desk';
import { givenIncidents, UPDATED } from './given-incidents';
import { FRIDAY, givenShifts, SATURDAY } from './given-shifts';

type Desk = Pick<Awaited<ReturnType<typeof givenDesk>>, 'sandbox' | 'audit'>;

const INCIDENT = { priority: { name: 'Highest' } };
const [SUPPORT, PROGRESS, CUSTOMER] = ['Waiting for support', 'In progress', 'Waiting for customer'];
const START = '11';

const FAULTS = {
  'on time': [],
  late: [{ at: UPDATED, kind: 'delay', delayMs: 40 * 60_000 }],
  repeated: [{ at: UPDATED, kind: 'duplicate' }],
  lost: [{ at: UPDATED, kind: 'lost' }],
} as const;

const lose = ({ sandbox }: Desk) => sandbox.faults.add(FAULTS.lost);
const eventsOf = (desk: Desk, id: string) =>
  desk.audit(id).flatMap(({ type }) => (type === 'assignment.repaired' ? [] : String(type).replace('assignment.', '')));

describe('a person who is offered work, and starts it in Jira', () => {
  it.each(Object.entries(FAULTS))('has accepted it if the event is %s', async (_how, faults) => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add(faults);

    await desk.jira.start(id, ANA);
    await desk.story.settle(45);

    expect([desk.assignee(id), desk.told('bert'), desk.buttons('ana')]).toEqual(['ana', [], ['reassign']]);
    expect(eventsOf(desk, id)).toEqual(['requested', 'resolved', 'accepted', 'started', 'written']);
    expect(desk.audit(id).slice(2, 4)).toMatchObject([{ by: ANA }, { by: ANA }]);
  });

  it('is found by the hourly search', async () => {
    const desk = await givenDesk({ rule: { acceptMinutes: 600 } });
    const id = await desk.report();
    lose(desk);

    await desk.jira.start(id, ANA);
    await desk.story.hours(3);

    expect([desk.assignee(id), desk.audit(id).some(({ cause }) => cause === 'missed-event')]).toEqual(['ana', true]);
  });

  it.each(['on time', 'lost'] as const)('has accepted if the workflow assigns them (event %s)', async (how) => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add(FAULTS[how]);

    await desk.jira.transition(id, { transition: START, fields: { assignee: { accountId: ANA } } }, ANA);
    await desk.story.settle(35);

    expect([desk.assignee(id), eventsOf(desk, id).slice(2)]).toEqual(['ana', ['accepted', 'written', 'started']]);
  });

  it('has accepted if a colleague’s edit is the first to report the new status', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    lose(desk);
    await desk.after(desk.jira.start(id, ANA));

    await desk.after(desk.story.editItem(id, EVA, { summary: 'Voucher' }));

    expect(desk.assignee(id)).toBe('ana');
  });

  it('has accepted if they sent it back, and both events arrive after a later edit', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add([{ at: UPDATED, kind: 'delay', delayMs: 120_000, times: 2 }]);
    await desk.after(desk.jira.start(id, ANA));
    await desk.after(desk.jira.reopen(id, ANA));
    await desk.after(desk.story.editItem(id, EVA, { summary: 'Voucher' }));

    await desk.story.settle(3);

    expect(desk.assignee(id)).toBe('ana');
  });

  it('keeps it if they go away before Baton has heard of the start', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    lose(desk);
    await desk.after(desk.jira.start(id, ANA));

    await desk.type('ana', 'away for 3 hours');

    expect([desk.assignee(id), desk.told('bert')]).toEqual(['ana', []]);
  });

  it('takes it from a holder who handed it over', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', reason: 'Busy' });

    await desk.after(desk.jira.start(id, BERT));

    expect([desk.assignee(id), desk.load('ana'), desk.told('ana').at(-1)]).toEqual([
      'bert',
      0,
      expect.stringMatching(/^Reassigned/),
    ]);
  });

  it('keeps it if the new status belongs to another pool’s rule', async () => {
    const desk = await givenIncidents();
    const when = { op: 'is', fact: 'status', values: ['In review'] };
    await desk.rules([{ name: 'Reviews', when, pool: desk.incidents }, ...desk.table]);
    const id = await desk.report();

    await desk.after(desk.jira.start(id, ANA));

    expect([desk.assignee(id), desk.told('chloe'), desk.buttons('ana')]).toEqual(['ana', [], ['hand-over']]);
  });
});

describe('a transition accepts nothing', () => {
  it('if a colleague makes it', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(desk.jira.start(id, BERT));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'ana']);
  });

  it('if it leads to a to-do status', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    await desk.after(desk.jira.start(id, EVA));
    lose(desk);
    await desk.after(desk.jira.reopen(id, ANA));

    await desk.after(desk.jira.start(id, EVA));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'ana']);
  });

  it('if it sets another assignee', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.after(desk.jira.transition(id, { transition: START, fields: { assignee: { accountId: EVA } } }, ANA));

    expect([desk.assignee(id), eventsOf(desk, id).slice(2)]).toEqual(['eva', ['overridden', 'started']]);
  });

  it('if the offer has moved on', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    await desk.story.settle(31);

    await desk.after(desk.jira.start(id, ANA));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'bert']);
  });

  it('if it was made before the offer', async () => {
    const desk = await givenDesk({ agents: ['ana'], pool: { capacity: 1 } });
    const [first, id] = [await desk.held(), await desk.report()];
    lose(desk);
    await desk.after(desk.jira.start(id, ANA));
    await desk.after(desk.jira.close(first, ANA));

    await desk.after(desk.story.editItem(id, EVA, { summary: 'Voucher' }));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'ana']);
  });

  it('if the person has declined, even while that answer still waits for its check', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    await desk.press('ana', 'reassign');
    const [view] = desk.sandbox.slack.open({ team: TEAM, user: slackUser('ana') }).views;
    await desk.sandbox.slack.submit({ viewId: view?.id ?? '', user: slackUser('ana'), values: {} });
    desk.sandbox.clock.advance(500);

    await desk.after(desk.jira.start(id, ANA));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'bert']);
  });

  it('if the person has left the pool’s group', async () => {
    const desk = await givenDesk({ pool: { people: [], groups: [SUPPORT_GROUP] } });
    const id = await desk.report();
    await desk.story.settle(10);
    desk.jira.setMembers(SUPPORT_GROUP.id, [BERT]);

    await desk.after(desk.jira.start(id, ANA));

    expect([desk.assignee(id), desk.asked(id)]).toEqual([undefined, 'bert']);
  });
});

describe('in a service space', () => {
  it.each([
    ['the person on call', 'chloe', '02:05', [1, 0, 0]],
    ['the person on call, after their time to accept,', 'chloe', '02:15', [2, 1, 0]],
    ['the next person in the rotation', 'dev', '02:15', [2, 1, 0]],
    ['the lead', 'lea', '02:25', [3, 2, 1]],
  ])('paging ends when %s starts the incident, even if the event is lost', async (_who, name, time, counts) => {
    const desk = await givenShifts({ at: berlin(SATURDAY, '02:00') });
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, time);
    lose(desk);

    await desk.setStatus(id, PROGRESS, name);
    await desk.to(SATURDAY, '02:45');

    expect([desk.assignee(id), desk.count('chloe', 'dev', 'lea')]).toEqual([name, counts]);
  });

  it('paging goes on if a person who declined starts the incident', async () => {
    const desk = await givenShifts({ at: berlin(SATURDAY, '02:00') });
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, '02:12');
    await desk.act(id, 'chloe', DECLINE);

    await desk.setStatus(id, PROGRESS, 'chloe');

    expect([desk.assignee(id), desk.buttons('dev')]).toEqual([undefined, ['accept', 'reassign']]);
  });

  it.each([0, 1, 2])('counts asking the customer as accepting, if %i events are lost', async (lost) => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '10:00') });
    const id = await desk.report();
    for (let n = 0; n < lost; n += 1) lose(desk);

    await desk.setStatus(id, CUSTOMER, 'ana');
    await desk.setStatus(id, SUPPORT, 'eva');
    await desk.to(FRIDAY, '10:35');

    expect([desk.assignee(id), desk.count('lea')]).toEqual(['ana', [0]]);
  });

  it('the next shift isn’t asked about work that was started, even if the event is lost', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55') });
    const id = await desk.report();
    lose(desk);

    await desk.setStatus(id, PROGRESS, 'ana');
    await desk.to(FRIDAY, '14:05');

    expect([desk.assignee(id), desk.count('bert')]).toEqual(['ana', [0]]);
  });

  it('a colleague who is asked to take over does so by starting the work', async () => {
    const desk = await givenShifts({ at: berlin(FRIDAY, '13:55'), rule: { startMinutes: 15 } });
    const id = await desk.held();
    await desk.to(FRIDAY, '14:01');

    await desk.setStatus(id, PROGRESS, 'bert');

    expect([desk.assignee(id), desk.state(id).search]).toEqual(['bert', undefined]);
  });
});
