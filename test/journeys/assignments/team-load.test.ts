import { describe, expect, it, onTestFinished } from 'vitest';
import type { LoadView, PeriodFigures } from '../../../src/assignments/team-load/contract';
import { givenNight, HIGHEST, type Night, SATURDAY } from '../../assignments/router/given-night';
import { APP_ID } from '../../support/atlassian-twins';
import { account, berlin, nameOf, OFFICE_HOURS, openHelpDesk } from '../../support/help-desk';
import { accepted } from '../../support/story';

let desk: Awaited<ReturnType<typeof openHelpDesk>>;
let pool: string;

async function open(draft: object = {}, rule: object = {}): Promise<void> {
  desk = await openHelpDesk();
  onTestFinished(() => desk.sandbox.close());
  pool = await desk.pool({ hours: OFFICE_HOURS, ...draft });
  await desk.rules([{ pool, acceptMinutes: 30, ...rule }]);
}

const figures = async (by = 'lea') => accepted(await desk.call<PeriodFigures>(by, 'load/figures', { pool, days: 7 }));
const now = async (by = 'lea') => accepted(await desk.call<LoadView>(by, 'load/now', { pool }));

async function acceptAfter(minutes: number): Promise<string> {
  const id = await desk.report();
  await desk.sandbox.travel(minutes * 60_000);
  accepted(await desk.act(id, desk.asked(id) ?? '', { type: 'accept' }));
  return id;
}

describe('the figures', () => {
  it('measure a work item’s wait from its creation, and a person’s response time from their offer', async () => {
    await open();
    for (const minutes of [40, 5, 12]) await acceptAfter(minutes);
    const fresh = await figures();

    expect(fresh.total).toMatchObject({
      offers: 4,
      accepted: 3,
      missed: 1,
      toRoute: { count: 3 },
      toAccept: { count: 3, medianSeconds: 720, p90Seconds: 2_400 },
    });
    expect(fresh.people.map(({ id, missed, toAnswer }) => [nameOf(id), missed, toAnswer?.medianSeconds])).toEqual([
      ['ana', 1, 720],
      ['bert', 0, 600],
      ['chloe', 0, 300],
    ]);
    await desk.story.hours(3);
    expect(await figures()).toEqual(fresh);
  });

  it('exclude nighttime hours, and count an acceptance on the day of its offer', async () => {
    await open();
    await desk.until(berlin(14, '16:50'));
    await acceptAfter(16 * 60 + 25);

    expect((await figures()).days.slice(-2)).toMatchObject([
      { date: '2026-12-14', offers: 1, accepted: 1 },
      { date: '2026-12-15', accepted: 0, toAccept: { medianSeconds: 25 * 60 } },
    ]);
  });

  it('include nighttime hours for a person on call', async () => {
    await open({}, { strategy: 'on-call' });
    await desk.onCall(pool, 'ana');
    await desk.until(berlin(14, '22:00'));
    await acceptAfter(7);

    expect((await figures()).total.toAccept?.medianSeconds).toBe(420);
  });

  it('show members only their own row, and are hidden from people outside the pool', async () => {
    await open();
    await acceptAfter(40);

    expect((await figures('bert')).people.map(({ id }) => nameOf(id))).toEqual(['bert']);
    for (const call of ['load/now', 'load/figures'])
      expect(await desk.call('eva', call, { pool, days: 7 })).toMatchObject({ ok: false });
    expect(await desk.call('lea', 'load/figures', { pool, days: 91 })).toMatchObject({ ok: false, field: 'days' });
  });
});

describe('the figures of incidents at night', () => {
  /** Ana is on call, and Bert and Chloe follow her in the rotation. Their pool has office hours. */
  async function givenOfficeHours(urgent: object = {}) {
    const night = await givenNight({ urgent });
    await night.pool({ name: 'Incidents', people: ROTATION, hours: OFFICE_HOURS }, night.incidents);
    return night;
  }
  const ROTATION = ['ana', 'bert', 'chloe'].map((name) => ({ id: account(name) }));
  const figuresOf = async (night: Night, id = night.incidents) =>
    accepted(await night.call<PeriodFigures>('lea', 'load/figures', { pool: id, days: 7 }));

  async function acceptIncident(night: Night, by: string, minutes: number): Promise<void> {
    const id = await night.report(HIGHEST);
    await night.story.settle(minutes);
    accepted(await night.act(id, by, { type: 'accept' }));
  }

  it('count each acceptance after paging has widened, in clock time', async () => {
    const night = await givenOfficeHours();
    await acceptIncident(night, 'chloe', 90);
    await acceptIncident(night, 'ana', 90);
    const { total, people } = await figuresOf(night);

    expect(total).toMatchObject({ offers: 7, accepted: 2, missed: 2, toAccept: { count: 2, medianSeconds: 90 * 60 } });
    expect(people.map(({ id, accepted, toAnswer }) => [nameOf(id), accepted, toAnswer?.medianSeconds])).toEqual([
      ['ana', 1, 90 * 60],
      ['bert', 0, undefined],
      ['chloe', 1, 70 * 60],
    ]);
  });

  it('still measure from the creation after two hours of repeated questions', async () => {
    const night = await givenOfficeHours({ acceptMinutes: 5 });
    const id = await night.report(HIGHEST);
    await night.until(berlin(SATURDAY, '06:00'));
    accepted(await night.act(id, 'bert', { type: 'accept' }));

    expect((await figuresOf(night)).total.toAccept).toMatchObject({ count: 1, medianSeconds: 4 * 3_600 });
  });

  it('count clock time for a colleague who was named', async () => {
    const night = await givenOfficeHours();
    const id = await night.report(HIGHEST);
    accepted(await night.act(id, 'ana', { type: 'reassign', to: account('chloe') }));
    await night.story.settle(7);
    accepted(await night.act(id, 'chloe', { type: 'accept' }));

    expect((await figuresOf(night)).total.toAccept?.medianSeconds).toBe(7 * 60);
  });
});

describe('the current load', () => {
  it('counts a work item once while its holder is handing it over', async () => {
    await open();
    const id = await acceptAfter(1);
    await desk.type('ana', 'away until friday');
    await desk.press('ana', 'hand-over-work');
    const { openCount, pool: view } = await now();

    expect([desk.asked(id), view.members.map(({ open }) => open), openCount]).toEqual(['bert', [1, 1, 0], 1]);
  });

  it('lists only waiting work that Jira shows to the viewer', async () => {
    await open();
    const [secret, plain] = [await desk.report(), await desk.report()];
    await desk.after(
      desk.sandbox.jira.restrict(secret, { users: [APP_ID, account('ana'), account('eva')] }, account('eva')),
    );

    expect((await now('ana')).waiting.map(({ id }) => id)).toEqual([secret, plain]);
    expect((await now('lea')).waiting.map(({ id }) => id)).toEqual([plain]);
  });

  it('counts work in progress for the holder, not the recipient, during a hand-over', async () => {
    await open();
    const id = await acceptAfter(1);
    await desk.after(desk.sandbox.jira.start(id, account('ana')));
    await desk.act(id, 'ana', { type: 'reassign', reason: 'Training' });

    expect((await now()).progress).toMatchObject({
      [account('ana')]: { inProgress: 1 },
      [account('bert')]: { inProgress: 0 },
    });
    expect((await figures()).total.toStart?.count).toBe(1);
  });
});
