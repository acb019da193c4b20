import { describe, expect, it } from 'vitest';
import { read } from '../../support/help-desk';
import { ACCEPT, ANA, BERT, DECLINE, EVA } from './given-desk';
import { givenIncidents, UPDATED } from './given-incidents';

const BELONGS = 'The priority changed to Highest, so this work item now belongs to Incidents.';

describe('accepted work that now belongs to another pool', () => {
  it('stays with its holder, who is notified once', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();

    await desk.raise(id);
    await desk.lower(id);
    expect([desk.told('ana').at(-1), desk.buttons('ana')]).toEqual([expect.stringContaining('still the assignee'), []]);
    await desk.raise(id);
    await desk.after(desk.story.labelItem(id, EVA, { add: 'outage' }));

    expect([desk.assignee(id), desk.told('chloe')]).toEqual(['ana', []]);
    expect(desk.told('ana').slice(1)).toEqual([expect.stringContaining(BELONGS)]);
  });

  it('is handed over with one click in Slack, even in progress', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();
    await desk.after(desk.jira.start(id, ANA));
    await desk.raise(id);

    expect(await desk.press('ana', 'hand-over')).toContain('hand SHOP-3 over');
    expect([desk.assignee(id), desk.buttons('ana')]).toEqual(['ana', []]);
    await desk.act(id, 'chloe', ACCEPT);

    expect(desk.assignee(id)).toBe('chloe');
  });

  it('can be handed over in the panel by its holder, but not by a bystander', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();
    await desk.raise(id);
    const view = await desk.view(id, 'ana');
    expect([view?.details.map(read).at(-1), view?.actions[0]?.type]).toEqual([BELONGS, 'hand-over']);
    expect(await desk.act(id, 'eva', { type: 'hand-over' })).toMatchObject({ ok: false });

    await desk.act(id, 'ana', { type: 'hand-over' });

    expect(desk.asked(id)).toBe('chloe');
  });

  it('passes no work to that pool once it is off, and says why', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();
    await desk.raise(id);
    await desk.after(desk.story.admin('pools/switch', { id: desk.incidents, position: 'off' }));
    const error = expect.stringContaining('gets no new work');

    expect(await desk.press('ana', 'hand-over')).toEqual(error);
    for (const action of [{ type: 'hand-over' }, { type: 'reassign', pool: desk.incidents, reason: 'Theirs' }] as const)
      expect(await desk.act(id, 'ana', action)).toMatchObject({ error });
    expect(desk.told('chloe')).toEqual([]);
  });

  it('gives the change as the reason for a hand-over, and quotes no one', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();
    await desk.raise(id);

    await desk.press('ana', 'hand-over');

    const view = await desk.view(id, 'chloe');
    expect(view?.details.map(read).join()).toMatch(/priority changed to Highest\.,ana asks you to take over\./);
    expect(view?.details.map(read).join()).not.toContain('wrote');
    expect(read(view?.explanation?.summary)).toContain('The priority changed to Highest');
    expect(desk.told('chloe')).toEqual([expect.stringMatching(/asks you to take over\..*changed to Highest/s)]);
  });

  it('is noticed within an hour if the event is lost', async () => {
    const desk = await givenIncidents();
    const id = await desk.held();
    desk.sandbox.faults.add([{ at: UPDATED, kind: 'lost' }]);
    await desk.raise(id);

    await desk.story.settle(61);

    expect(desk.buttons('ana')).toEqual(['hand-over']);
  });

  it('is listed in one message after a bulk change, and handed over together', async () => {
    const desk = await givenIncidents({ pool: { people: [{ id: ANA }] }, rule: { needsAcceptance: false } });
    const ids = await desk.reportMany(6);

    await desk.after(Promise.all(ids.map((id) => desk.setPriority(id, 'Highest'))));
    // The first change of a burst doesn't wait for the others.
    expect(desk.told('ana').at(-1)).toContain('5 work items');
    await desk.press('ana', 'hand-over');

    expect(ids.filter((id) => desk.asked(id) === 'chloe')).toHaveLength(5);
  });
});

describe('a rule that hands work over', () => {
  const rule = { handsOver: true };

  it('offers unstarted work to the other pool, and leaves the assignee until someone accepts', async () => {
    const desk = await givenIncidents({ rule });
    const id = await desk.held();

    await desk.raise(id);
    expect([desk.asked(id), desk.assignee(id)]).toEqual(['chloe', 'ana']);
    await desk.act(id, 'chloe', ACCEPT);

    expect([desk.assignee(id), desk.load('ana')]).toEqual(['chloe', 0]);
  });

  it.each(['starts the work', 'gets it back by another change'])(
    'withdraws the offer if the holder %s',
    async (what) => {
      const desk = await givenIncidents({ rule });
      const id = await desk.held();
      await desk.raise(id);

      await (what === 'starts the work' ? desk.after(desk.jira.start(id, ANA)) : desk.lower(id));

      expect([desk.asked(id), desk.assignee(id), desk.buttons('chloe')]).toEqual([undefined, 'ana', []]);
    },
  );

  it('asks the lead if the other pool declines', async () => {
    const desk = await givenIncidents({ rule });
    const id = await desk.held();
    await desk.raise(id);

    await desk.act(id, 'chloe', DECLINE);

    expect([desk.assignee(id), desk.told('lea')]).toEqual(['ana', [expect.stringContaining('Nobody in Incidents')]]);
  });

  it.each([
    ['has started', (desk: Desk, id: string) => desk.after(desk.jira.start(id, ANA))],
    ['the lead assigned', (desk: Desk, id: string) => desk.act(id, 'lea', { type: 'assign', to: BERT })],
    ['was assigned in Jira', (desk: Desk, id: string) => desk.after(desk.jira.assign(id, BERT, EVA))],
    [
      'a colleague passed on',
      async (desk: Desk, id: string) => {
        await desk.act(id, 'ana', { type: 'reassign', reason: 'Busy' });
        await desk.act(id, 'bert', ACCEPT);
      },
    ],
  ])('only tells the holder about work that %s', async (_what, act) => {
    const desk = await givenIncidents({ rule });
    const id = await desk.held();
    await act(desk, id);

    await desk.raise(id);

    expect([desk.asked(id), desk.buttons(desk.assignee(id) ?? '')]).toEqual([undefined, ['hand-over']]);
  });
});

type Desk = Awaited<ReturnType<typeof givenIncidents>>;
