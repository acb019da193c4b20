import { describe, expect, it } from 'vitest';
import type { OfferView } from '../../../src/assignments/panel/contract';
import { berlin } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ACCEPT, DECLINE } from './given-desk';
import { givenShifts, SATURDAY } from './given-shifts';

const INCIDENT = { priority: { name: 'Highest' } };

const givenNight = (incidents?: object) => givenShifts({ at: berlin(SATURDAY, '02:00'), incidents });

describe('an unanswered on-call question', () => {
  it('repeats and widens for two hours, goes to the lead hourly, and is left to the summary after a day', async () => {
    const desk = await givenNight();
    const id = await desk.report(INCIDENT);
    const counts: number[][] = [];
    for (const time of ['02:09', '02:11', '02:21', '02:31', '04:30', '05:30']) {
      await desk.to(SATURDAY, time);
      counts.push(desk.count('chloe', 'dev', 'lea'));
    }
    expect(counts).toEqual([
      [1, 0, 0],
      [2, 1, 0],
      [3, 2, 1],
      [4, 3, 2],
      [13, 12, 11],
      [13, 12, 12],
    ]);
    expect(desk.told('chloe').map((text) => text.split(':')[0])).toEqual([
      ...Array(12).fill('Asked again'),
      'Urgent · Work offered',
    ]);
    await desk.to(20, '12:00');
    expect([desk.count('chloe', 'dev', 'lea'), desk.summary()]).toEqual([
      [13, 12, 33],
      expect.stringContaining('1 work item waiting'),
    ]);

    await desk.press('chloe', 'accept');

    expect([desk.assignee(id), desk.buttons('dev')]).toEqual(['chloe', []]);
  });

  it.each(['chloe', 'dev'])('ends when %s accepts while the backup has the offer', async (name) => {
    const desk = await givenNight();
    await desk.onCall(desk.onCallPool, 'chloe', 'dev');
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, '02:12');

    await desk.press(name, 'accept');
    await desk.to(SATURDAY, '03:00');

    expect([desk.assignee(id), desk.count('chloe', 'dev', 'lea')]).toEqual([name, [2, 1, 0]]);
  });

  it.each([
    ['the backup has the offer', '02:12'],
    ['the lead is asked', '02:25'],
  ])('is in My work of everyone who can accept while %s', async (_when, time) => {
    const desk = await givenNight();
    await desk.onCall(desk.onCallPool, 'chloe', 'dev');
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, time);
    const offersOf = async (name: string) =>
      accepted(await desk.call<{ offers: OfferView[] }>(name, 'assignments/offers')).offers;
    const all = () => Promise.all(['chloe', 'dev', 'ana'].map(offersOf));
    const before = await all();
    expect(before).toMatchObject([[{ workItemId: id }], [{ workItemId: id }], []]);

    await desk.act(id, 'chloe', ACCEPT, { round: before[0]?.[0]?.round });

    expect([desk.assignee(id), await all()]).toEqual(['chloe', [[], [], []]]);
  });

  it('counts an answer that crosses a repeat, but none from a person who wasn’t asked', async () => {
    const desk = await givenNight();
    const id = await desk.report(INCIDENT);
    const round = (await desk.view(id, 'chloe'))?.round;
    await desk.to(SATURDAY, '02:12');

    expect(await desk.act(id, 'ana', ACCEPT)).toMatchObject({ ok: false });
    await desk.act(id, 'chloe', ACCEPT, { round });

    expect(desk.assignee(id)).toBe('chloe');
  });

  // The lead also hears of the gap that an absence leaves.
  it.each([
    ['declines', 2],
    ['goes away', 3],
  ])('goes on without a person who %s', async (what, toLead) => {
    const desk = await givenNight();
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, '02:12');

    await (what === 'declines' ? desk.act(id, 'chloe', DECLINE) : desk.type('chloe', 'away for 3 hours'));
    await desk.to(SATURDAY, '02:31');

    expect([desk.count('chloe', 'dev', 'lea'), desk.buttons('chloe')]).toEqual([[2, 3, toLead], []]);
    expect(desk.told('chloe').at(-1)).toMatch(/Baton asked .* to choose an assignee/);
  });

  it('goes to the lead at once if the person on call can’t be asked, and then to the rotation', async () => {
    const desk = await givenNight();
    await desk.type('chloe', 'away for 3 hours');
    await desk.report(INCIDENT);
    expect(desk.buttons('lea')).toEqual(['assign', 'take-over']);

    await desk.to(SATURDAY, '02:12');

    expect(desk.count('chloe', 'dev')).toEqual([0, 1]);
  });

  it('repeats all work items in one message, at least five minutes apart', async () => {
    const desk = await givenNight({ acceptMinutes: 2 });
    const ids: string[] = [];
    for (const time of ['02:00', '02:01', '02:03']) {
      await desk.to(SATURDAY, time);
      ids.push(await desk.report(INCIDENT));
    }
    await desk.to(SATURDAY, '02:21');
    expect([desk.count('chloe'), desk.told('chloe').at(-1)]).toEqual([
      [3 + 4],
      expect.stringContaining('3 work items'),
    ]);
    expect(desk.told('lea').at(-1)).toContain('3 work items');

    await desk.press('chloe', 'accept-all');

    expect(ids.map(desk.assignee)).toEqual(['chloe', 'chloe', 'chloe']);
  });

  it('ends when the work item is no longer an incident', async () => {
    const desk = await givenNight();
    const id = await desk.report(INCIDENT);
    await desk.to(SATURDAY, '02:12');

    await desk.setPriority(id, 'Low');
    await desk.to(SATURDAY, '02:35');

    expect([desk.count('chloe', 'dev'), desk.buttons('chloe'), desk.buttons('dev')]).toEqual([[2, 1], [], []]);
  });
});
