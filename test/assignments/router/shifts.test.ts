import { describe, expect, it } from 'vitest';
import { offerOf } from '../../../src/assignments/core/assignment';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ANA, BERT, EVA, givenDesk } from './given-desk';

const friday = (time: string) => berlin(18, time);
const shift = (from: string, to: string) => ({
  ...OFFICE_HOURS,
  hours: OFFICE_HOURS.hours.map(({ day }) => ({ day, from, to })),
});

/** Ana works until 14:00, and is offered a work item on Friday at 13:55. */
async function givenLateOffer({ bert = {}, rule = {}, before = async (_: Desk): Promise<unknown> => undefined } = {}) {
  const people = [
    { id: ANA, hours: shift('06:00', '14:00') },
    { id: BERT, hours: shift('14:00', '22:00'), ...bert },
  ];
  const desk = await givenDesk({ startAt: friday('13:45'), pool: { people }, rule: { acceptMinutes: 15, ...rule } });
  await before(desk);
  await desk.until(friday('13:55'));
  return { ...desk, id: await desk.report(), at: (time: string) => desk.after(desk.until(friday(time))) };
}
type Desk = Awaited<ReturnType<typeof givenDesk>>;

const endingsOf = (desk: Desk, id: string) =>
  desk.audit(id).flatMap(({ type, because }) => (type === 'assignment.rejected' ? [because] : []));

describe('at the end of a shift, an open offer', () => {
  it('moves to the next shift without counting as a miss, and says why', async () => {
    const { id, ...desk } = await givenLateOffer();
    await desk.at('13:59');
    expect(desk.asked(id)).toBe('ana');

    await desk.at('14:00');

    expect([desk.asked(id), desk.load('ana'), endingsOf(desk, id)]).toEqual(['bert', 0, ['off-shift']]);
    expect(desk.told('ana')).toEqual([expect.stringMatching(/Your shift ended.*offered this work item to Bert/)]);
    expect(read((await desk.view(id))?.explanation?.summary)).toContain('was asked before, but their shift ended');
  });

  it('announces its move in the message and in the panel', async () => {
    const { id, ...desk } = await givenLateOffer();

    expect(desk.told('ana')).toEqual([expect.stringMatching(/Your shift ends .*goes to a colleague/)]);
    expect((await desk.view(id, 'ana'))?.details.at(-1)).toContainEqual({ at: friday('14:00') });
    expect(read((await desk.view(id, 'eva'))?.details.at(-1))).toContain('’s shift ends');
  });

  it.each([
    ['the colleague has the same hours', { bert: { hours: shift('06:00', '14:00') } }],
    ['the time to accept ends first', { rule: { acceptMinutes: 5 } }],
  ])('doesn’t announce a move if %s', async (_, given) => {
    const { id, ...desk } = await givenLateOffer(given);

    expect(desk.told(desk.asked(id) ?? '')).toEqual([expect.not.stringContaining('shift')]);
  });

  it('shows a bystander the shift’s end as the reason, even if it moved later', async () => {
    const { id, ...desk } = await givenLateOffer({ bert: { hours: shift('16:00', '22:00') } });

    await desk.at('16:00');

    expect((await desk.view(id, 'eva'))?.explanation?.summary).toEqual(
      expect.arrayContaining([{ person: ANA }, { at: friday('14:00') }]),
    );
  });

  it('doesn’t give the shift as the reason if an absence ended it', async () => {
    const { id, ...desk } = await givenLateOffer();
    await desk.type('ana', 'away until tuesday');

    await desk.at('14:00');

    expect(desk.asked(id)).toBe('bert');
    expect(read((await desk.view(id, 'eva'))?.explanation?.summary)).toMatch(/^The rule/);
  });

  it('explains that it went to the fallback pool because the first pool declined', async () => {
    const { id, ...desk } = await givenLateOffer({
      before: async ({ pool, rules, poolId }) => {
        await pool({ people: [{ id: ANA }] }, poolId);
        await rules([{ pool: poolId, fallbackPool: await pool({ name: 'Seniors', people: [{ id: EVA }] }) }]);
      },
    });

    await desk.act(id, 'ana', { type: 'reassign' });

    expect(read((await desk.view(id))?.explanation?.summary)).toContain('so Baton asked the fallback pool');
  });

  it('stays until a colleague starts work', async () => {
    const { id, ...desk } = await givenLateOffer({ bert: { hours: shift('16:00', '22:00') } });
    await desk.at('15:59');
    expect(offerOf(desk.state(id))).toMatchObject({ to: ANA, until: berlin(21, '06:10') });
    expect((await desk.view(id))?.details.map(read)).toEqual([
      'Support',
      expect.stringContaining('or until a colleague can'),
    ]);

    await desk.at('16:00');

    expect(desk.asked(id)).toBe('bert');
  });

  it('stays until a colleague has free capacity', async () => {
    let held = '';
    const { id, ...desk } = await givenLateOffer({
      bert: { capacity: 1 },
      before: async ({ report }) => {
        held = await report({ assignee: { accountId: BERT } });
      },
    });
    await desk.at('15:00');
    expect(desk.asked(id)).toBe('ana');

    await desk.after(desk.jira.close(held, BERT));

    expect(desk.asked(id)).toBe('bert');
  });

  it('stays until an absent colleague returns early', async () => {
    const { id, ...desk } = await givenLateOffer({ before: ({ type }) => type('bert', 'away until tuesday') });
    await desk.at('15:00');
    expect(desk.asked(id)).toBe('ana');

    await desk.type('bert', 'back');

    expect(desk.asked(id)).toBe('bert');
  });

  it('moves on although the rules were published again', async () => {
    const { id, ...desk } = await givenLateOffer();
    await desk.rules([{ pool: desk.poolId, acceptMinutes: 20 }]);

    await desk.at('14:00');

    expect(desk.asked(id)).toBe('bert');
  });

  it('moves to the fallback pool if the first pool has gone home', async () => {
    const { id, ...desk } = await givenLateOffer({
      bert: { hours: shift('06:00', '12:00') },
      before: async ({ pool, rules, poolId }) =>
        rules([{ pool: poolId, fallbackPool: await pool({ name: 'Seniors', people: [{ id: EVA }] }) }]),
    });

    await desk.at('14:00');

    expect(desk.asked(id)).toBe('eva');
    expect(read((await desk.view(id))?.explanation?.summary)).toContain('Nobody in the first pool could');
  });

  it('stays with a person who was chosen by name', async () => {
    const { id, ...desk } = await givenLateOffer({ bert: { hours: shift('06:00', '14:00') } });
    await desk.act(id, 'ana', { type: 'reassign', to: BERT });
    await desk.pool({ people: [{ id: BERT, hours: shift('06:00', '14:00') }, { id: EVA }] }, desk.poolId);

    await desk.at('14:30');

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('an offer that moved on without a miss', () => {
  const toMonday = async (desk: Desk, time: string) => {
    await desk.story.hours(50);
    await desk.after(desk.until(berlin(21, time)));
  };

  it('returns in the person’s next shift, with the time that they had left', async () => {
    const { id, ...desk } = await givenLateOffer({ rule: { acceptMinutes: 600 } });

    await toMonday(desk, '06:00');

    const until = offerOf(desk.state(id))?.until ?? 0;
    expect([desk.asked(id), endingsOf(desk, id)]).toEqual(['ana', ['off-shift', 'off-shift']]);
    expect(Math.abs(until - berlin(22, '07:55'))).toBeLessThanOrEqual(60_000);
  });

  it('eventually expires for both shifts, and the lead is notified', async () => {
    const { id, ...desk } = await givenLateOffer({ rule: { acceptMinutes: 600 } });

    await toMonday(desk, '06:00');
    await desk.story.hours(27);

    expect(endingsOf(desk, id)).toEqual(['off-shift', 'off-shift', 'off-shift', 'timed-out', 'timed-out']);
    expect(desk.buttons('lea')).toContain('assign');
  });

  it('returns in the person’s next shift if the colleague declined', async () => {
    const { id, ...desk } = await givenLateOffer();
    await desk.at('14:00');
    await desk.act(id, 'bert', { type: 'reassign' });

    await toMonday(desk, '06:00');

    expect(desk.asked(id)).toBe('ana');
  });

  it('returns after a short absence if the colleague has gone home', async () => {
    const { id, ...desk } = await givenLateOffer({
      bert: { hours: shift('13:56', '13:58') },
    });
    await desk.type('ana', 'away until tuesday');
    await desk.at('13:58');
    expect(desk.asked(id)).toBe('bert');

    await desk.type('ana', 'back');

    expect([desk.asked(id), endingsOf(desk, id)]).toEqual(['ana', ['away', 'off-shift']]);
  });

  it('doesn’t return to a person who declined', async () => {
    const { id, ...desk } = await givenLateOffer({ rule: { acceptMinutes: 600 } });
    await desk.act(id, 'ana', { type: 'reassign' });

    await toMonday(desk, '06:30');

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('at the end of an on-call shift, an open offer', () => {
  async function givenRotation(layer: object, rule = {}) {
    const desk = await givenDesk({ startAt: friday('13:50') });
    const layers = [{ people: [ANA, BERT], start: '2026-12-17', unit: 'day', ...layer }];
    const rotation = { timeZone: 'Europe/Berlin', layers };
    accepted(await desk.after(desk.story.admin('schedule/save', { poolId: desk.poolId, rotation })));
    await desk.rules([{ pool: desk.poolId, strategy: 'on-call', ...rule }]);
    await desk.until(friday('13:55'));
    return { ...desk, id: await desk.report() };
  }

  it('moves to the next person on call', async () => {
    const { id, ...desk } = await givenRotation({ handOver: '14:00' });
    expect(desk.asked(id)).toBe('ana');

    await desk.after(desk.until(friday('14:00')));

    expect([desk.asked(id), endingsOf(desk, id)]).toEqual(['bert', ['off-shift']]);
  });

  it('returns to the first person when they are on call again', async () => {
    const { id, ...desk } = await givenRotation({ handOver: '14:00' }, { acceptMinutes: 30 * 60 });

    await desk.story.hours(25);

    expect([desk.asked(id), endingsOf(desk, id)]).toEqual(['ana', ['off-shift', 'off-shift']]);
  });

  it('expires on time if no one is on call next, and the lead is notified', async () => {
    const { id, ...desk } = await givenRotation({ handOver: '06:00', end: '14:00' });
    await desk.until(friday('14:24'));
    expect(desk.asked(id)).toBe('bert');

    await desk.until(friday('14:26'));

    expect([endingsOf(desk, id), desk.buttons('lea')]).toEqual([['timed-out'], ['assign', 'take-over']]);
  });
});

it.each(['before', 'after'])(
  'ends an offer at the start of an absence that was entered %s the offer',
  async (order) => {
    const desk = await givenDesk();
    const rule = { from: berlin(14, '09:40'), until: berlin(14, '12:00'), definitions: 'all', to: [] };
    const plan = async () => accepted(await desk.after(desk.call('ana', 'delegations/save', rule)));
    if (order === 'before') await plan();
    const id = await desk.report();
    if (order === 'after') await plan();
    await desk.until(berlin(14, '09:39'));
    expect(desk.asked(id)).toBe('ana');

    await desk.after(desk.until(berlin(14, '09:40')));

    expect([desk.asked(id), endingsOf(desk, id)]).toEqual(['bert', ['away']]);
  },
);
