import { describe, expect, it } from 'vitest';
import { berlin, OFFICE_HOURS } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ACCEPT, ANA, BERT, DECLINE, EVA, givenDesk } from './given-desk';

const SATURDAY = berlin(19, '10:00');

/** Ana is the first pool, and Eva is the fallback pool. */
async function givenFallback({ startAt = SATURDAY, first = {}, second = {}, rule = {} }) {
  const desk = await givenDesk({ startAt, pool: { people: [{ id: ANA }], hours: OFFICE_HOURS, ...first } });
  const fallbackPool = await desk.pool({ name: 'Seniors', people: [{ id: EVA }], ...second });
  await desk.rules([{ pool: desk.poolId, fallbackPool, ...rule }]);
  return { ...desk, fallbackPool };
}

async function givenWeekdayRotation() {
  const desk = await givenFallback({ rule: { strategy: 'on-call' }, second: { hours: OFFICE_HOURS } });
  const layers = [{ people: [ANA], start: '2026-12-07', handOver: '09:00', end: '17:00', days: [1, 2, 3, 4, 5] }];
  const rotation = { timeZone: 'Europe/Berlin', layers };
  accepted(await desk.after(desk.story.admin('schedule/save', { poolId: desk.poolId, rotation })));
  await desk.onCall(desk.fallbackPool, 'eva');
  return desk;
}

describe('the person on call', () => {
  it('is asked about an incident although routine work fills their capacity', async () => {
    const desk = await givenDesk({ agents: ['ana'], pool: { capacity: 1 } });
    await desk.onCall(desk.poolId, 'ana');
    const when = { op: 'is', fact: 'priority', values: ['Highest'] };
    await desk.rules([{ when, pool: desk.poolId, strategy: 'on-call' }, { pool: desk.poolId }]);
    await desk.held();

    const ids = [await desk.report(), await desk.report({ priority: { name: 'Highest' } })];

    expect(ids.map(desk.asked)).toEqual([undefined, 'ana']);
  });
});

describe('the fallback pool', () => {
  it('is asked on Saturday if it is on call and the first rotation covers only weekdays', async () => {
    const desk = await givenWeekdayRotation();

    expect(desk.asked(await desk.report())).toBe('eva');
  });

  it('can decline on-call work, which goes to the lead at once and to the first pool on Monday', async () => {
    const desk = await givenWeekdayRotation();
    const id = await desk.report();

    await desk.act(id, 'eva', DECLINE);
    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Urgent · Assignee needed.*Nobody is on call/)]);

    await desk.story.hours(46);
    await desk.until(berlin(21, '09:01'));
    expect(desk.asked(id)).toBe('ana');
  });

  it('doesn’t defer the question to the lead if it can’t take the work either', async () => {
    const hoursFrom = (from: string, to: string) => ({
      ...OFFICE_HOURS,
      hours: OFFICE_HOURS.hours.map(({ day }) => ({ day, from, to })),
    });
    const desk = await givenFallback({
      startAt: berlin(16, '10:00'),
      first: { people: [{ id: ANA }, { id: BERT, hours: hoursFrom('18:00', '20:00') }] },
      second: { people: [{ id: EVA, hours: hoursFrom('18:00', '20:00') }], hours: OFFICE_HOURS },
      rule: { acceptMinutes: 120 },
    });
    const id = await desk.report();
    await desk.act(id, 'ana', DECLINE);
    await desk.until(berlin(16, '11:30'));
    await desk.type('bert', 'away for 14 days');
    await desk.story.settle(15);
    expect([desk.state(id).routing?.pool, desk.told('lea')]).toEqual([desk.fallbackPool, []]);

    await desk.until(berlin(16, '12:10'));

    expect(desk.told('lea')).toEqual([expect.stringMatching(/^Assignee needed/)]);
  });

  it.each([{}, { hours: OFFICE_HOURS }])('is not woken by a rule that isn’t on call (%#)', async (second) => {
    const desk = await givenFallback({ second });
    await desk.onCall(desk.fallbackPool, 'eva');

    expect(desk.asked(await desk.report())).toBeUndefined();
  });

  it.each([
    ['08:20', 'eva'],
    ['08:40', undefined],
  ])(
    'is asked only if the time to accept would run out before the first pool starts work (%s)',
    async (time, asked) => {
      const desk = await givenFallback({ startAt: berlin(14, time) });

      expect(desk.asked(await desk.report())).toBe(asked);
    },
  );

  it.each(['08:00', '08:20', '08:55'])(
    'passes the offer to its next member when a shift ends at %s, even though the first pool starts work soon',
    async (time) => {
      const hoursOf = (from: string, to: string) => ({ timeZone: 'Europe/Berlin', hours: [{ day: 1, from, to }] });
      const people = [
        { id: EVA, hours: hoursOf('06:00', time) },
        { id: BERT, hours: hoursOf(time, '12:00') },
      ];
      const desk = await givenFallback({
        startAt: berlin(14, '07:50'),
        second: { people },
        rule: { acceptMinutes: 69 },
      });
      const id = await desk.report();
      expect(desk.asked(id)).toBe('eva');

      await desk.until(berlin(14, time) + 60_000);

      expect(desk.asked(id)).toBe('bert');
    },
  );

  it('is asked when its own working hours begin', async () => {
    const hours = { timeZone: 'Europe/Berlin', hours: [{ day: 6, from: '11:07', to: '15:00' }] };
    const desk = await givenFallback({ second: { hours } });
    const id = await desk.report();

    await desk.after(desk.until(berlin(19, '11:07')));

    expect(desk.asked(id)).toBe('eva');
  });

  it('is asked as soon as one of its members has free capacity', async () => {
    const desk = await givenFallback({ second: { capacity: 1 } });
    const [held, waiting] = [await desk.held(), await desk.report()];

    await desk.after(desk.jira.close(held, EVA));

    expect(desk.asked(waiting)).toBe('eva');
  });

  it('is asked as soon as it gets a member with the skill that the first pool lacks', async () => {
    const desk = await givenFallback({ startAt: berlin(14, '10:00'), rule: { skillsFrom: 'label' } });
    const id = await desk.report({ labels: ['Finnish'] });

    await desk.pool({ name: 'Seniors', people: [{ id: BERT, skills: ['Finnish'] }] }, desk.fallbackPool);

    expect(desk.asked(id)).toBe('bert');
  });
});

describe('a fallback member who is only on call, under a rule that isn’t on call', () => {
  async function givenNightPool(people: readonly object[] = [{ id: EVA }]) {
    const desk = await givenFallback({ startAt: berlin(14, '10:00'), second: { people } });
    await desk.onCall(desk.fallbackPool, 'eva');
    return { ...desk, id: await desk.report() };
  }

  it.each(['declines', 'misses the offer'])('is skipped in favor of the lead if the first pool %s', async (answer) => {
    const { id, ...desk } = await givenNightPool();

    await (answer === 'declines' ? desk.act(id, 'ana', DECLINE) : desk.story.settle(31));

    expect([desk.told('eva'), desk.buttons('lea')]).toEqual([[], ['assign', 'take-over']]);
  });

  it('is passed over for a member with working hours, and then for the lead', async () => {
    const { id, ...desk } = await givenNightPool([{ id: EVA }, { id: BERT, hours: OFFICE_HOURS }]);

    await desk.act(id, 'ana', DECLINE);
    expect(desk.asked(id)).toBe('bert');
    await desk.act(id, 'bert', DECLINE);

    expect([desk.told('eva'), desk.buttons('lea')]).toEqual([[], ['assign', 'take-over']]);
  });

  it('is not asked if a fallback colleague reassigns the offer to someone who then declines', async () => {
    const { id, ...desk } = await givenNightPool([{ id: EVA }, { id: BERT, hours: OFFICE_HOURS }]);
    await desk.act(id, 'ana', DECLINE);
    await desk.act(id, 'bert', { type: 'reassign', to: ANA });

    await desk.act(id, 'ana', DECLINE);

    expect(desk.told('eva')).toEqual([]);
  });

  it('is not asked to take a hand-over that the first pool declines', async () => {
    const { id, ...desk } = await givenNightPool([{ id: EVA }]);
    await desk.act(id, 'ana', ACCEPT);
    await desk.pool({ people: [{ id: ANA }, { id: BERT }] }, desk.poolId);
    await desk.act(id, 'ana', { type: 'reassign', reason: 'I’m busy' });

    await desk.act(id, 'bert', DECLINE);

    expect([desk.told('eva'), desk.state(id).withdrawn]).toEqual([[], 'not-accepted']);
  });

  it('is asked if a person chooses that pool', async () => {
    const { id, ...desk } = await givenNightPool();

    await desk.act(id, 'ana', { type: 'reassign', pool: desk.fallbackPool });

    expect(desk.asked(id)).toBe('eva');
  });
});
