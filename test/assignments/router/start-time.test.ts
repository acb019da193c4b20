import { describe, expect, it } from 'vitest';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { ANA, BERT, givenDesk } from './given-desk';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

const rule = { startMinutes: 60 };

const reminders = (desk: Desk) =>
  ['ana', 'bert', 'lea'].filter((name) => desk.told(name).some((text) => text.startsWith('Work not started')));

const starts = (desk: Desk, id: string) =>
  desk.audit(id).flatMap(({ type, isInTime }) => (type === 'assignment.started' ? [isInTime] : []));

describe('the time to start', () => {
  it('reminds the holder once it has passed, and notifies the lead after twice that time', async () => {
    const desk = await givenDesk({ rule });
    const id = await desk.held();
    await desk.story.settle(58);
    expect([reminders(desk), (await desk.view(id))?.details.map(read)]).toEqual([
      [],
      ['Accepted <time>.', 'The time to start ends <time>.'],
    ]);

    await desk.story.settle(5);
    expect(reminders(desk)).toEqual(['ana']);
    await desk.story.hours(6);

    expect(desk.told('ana').slice(1)).toEqual([expect.stringContaining('The time to start has passed')]);
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Work not started.*Baton reminded/s)]);
  });

  it.each([
    [30, [], true],
    [70, ['ana'], false],
  ])(
    'ends when the work starts after %i minutes, and records whether it started in time',
    async (minutes, told, isInTime) => {
      const desk = await givenDesk({ rule });
      const id = await desk.held();
      await desk.story.settle(minutes);
      expect(reminders(desk)).toEqual(told);

      await desk.after(desk.jira.start(id, ANA));
      await desk.story.hours(3);

      expect([reminders(desk), starts(desk, id)]).toEqual([[], [isInTime]]);
      expect(desk.told('ana').filter((text) => text.startsWith('No action needed'))).toHaveLength(told.length);
    },
  );

  it('reminds no one if the event for the start was lost', async () => {
    const desk = await givenDesk({ rule: { startMinutes: 10 } });
    const id = await desk.held();
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.jira.start(id, ANA);

    await desk.story.settle(25);

    expect([reminders(desk), starts(desk, id)]).toEqual([[], [true]]);
  });

  it('counts only working hours', async () => {
    const desk = await givenDesk({ rule, pool: { hours: OFFICE_HOURS }, startAt: berlin(14, '16:30') });
    await desk.held();
    await desk.until(berlin(15, '09:25'));
    expect(reminders(desk)).toEqual([]);

    await desk.until(berlin(15, '09:40'));

    expect(reminders(desk)).toEqual(['ana']);
  });

  it('keeps running outside working hours for the person on call', async () => {
    const onCall = { ...rule, strategy: 'on-call' };
    const desk = await givenDesk({ rule: onCall, pool: { hours: OFFICE_HOURS }, startAt: berlin(14, '22:00') });
    await desk.onCall(desk.poolId, 'ana');
    await desk.held();

    await desk.story.settle(125);

    expect(reminders(desk)).toEqual(['ana', 'lea']);
  });

  it('lets the person on call hear of work that was given to a colleague who is off duty', async () => {
    const onCall = { ...rule, strategy: 'on-call' };
    const desk = await givenDesk({ rule: onCall, pool: { hours: OFFICE_HOURS }, startAt: berlin(14, '22:00') });
    await desk.onCall(desk.poolId, 'ana');
    const id = await desk.held();

    await desk.story.assignItem(id, ANA, BERT);
    await desk.story.settle(65);

    expect(desk.told('ana').length).toBeGreaterThan(1);
  });

  it('stops while a rule says "not yet", until that rule is removed', async () => {
    const desk = await givenDesk();
    const routine = { pool: desk.poolId, ...rule };
    await desk.rules([{ notYet: true, when: { op: 'is', fact: 'label', values: ['triage'] } }, routine]);
    const id = await desk.held();
    await desk.after(desk.story.labelItem(id, BERT, { add: 'triage' }));
    await desk.story.hours(3);
    expect(reminders(desk)).toEqual([]);

    await desk.rules([routine]);
    await desk.story.settle(65);

    expect(reminders(desk)).toEqual(['ana']);
  });

  it('begins again for a new holder', async () => {
    const desk = await givenDesk({ rule });
    const id = await desk.held();
    await desk.story.settle(50);
    await desk.after(desk.jira.assign(id, BERT, BERT));
    await desk.story.settle(50);
    expect(reminders(desk)).toEqual([]);

    await desk.story.settle(15);

    expect(reminders(desk)).toEqual(['bert']);
  });

  it('asks a colleague to take over if the holder is away', async () => {
    const desk = await givenDesk({ rule });
    const id = await desk.held();
    await desk.type('ana', 'away until friday');

    await desk.story.settle(1);

    expect([desk.asked(id), desk.assignee(id)]).toEqual(['bert', 'ana']);
  });

  it.each(['the work item is closed', 'routing is turned off'])('reminds no one after %s', async (cause) => {
    const desk = await givenDesk({ rule });
    const id = await desk.held();
    if (cause === 'the work item is closed') await desk.after(desk.jira.close(id, ANA));
    else await desk.after(desk.story.admin('routing/switch', { space: 'SHOP', isOn: false }));

    await desk.story.hours(3);

    expect(reminders(desk)).toEqual([]);
  });
});
