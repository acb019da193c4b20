import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import type { PeriodFigures } from '../../../src/assignments/team-load/contract';
import { HOUR_MS } from '../../support/builders';
import { berlin, slackUser } from '../../support/help-desk';
import { JIRA_DOWN } from '../../support/jira-outage';
import { actionsOf } from '../../support/slack-reading';
import { accepted, RELEASES, TEAM } from '../../support/story';
import { ANA, givenDesk } from './given-desk';
import { givenShifts, SATURDAY } from './given-shifts';

type Desk = Pick<Awaited<ReturnType<typeof givenDesk>>, 'story' | 'sandbox' | 'audit'>;

const INCIDENT = { priority: { name: 'Highest' } };
const NO_RELAY: Fault = { at: 'queue:deliver:relay', kind: 'lost', times: 999 };

const givenAna = (pool?: object) =>
  givenDesk({ pool: { people: [{ id: ANA }], ...pool }, rule: { acceptMinutes: 10 } });

const endingsOf = (desk: Desk, id: string) =>
  desk
    .audit(id)
    .filter(({ because }) => because === 'timed-out')
    .map(({ isUndelivered }) => (isUndelivered ? 'undelivered' : 'missed'));

/** Jira stays down for these hours and 20 minutes. Returns five minutes after it is back. */
async function sitOut({ story, sandbox }: Desk, hours: number): Promise<void> {
  await story.settle(20);
  sandbox.clock.advance(hours * HOUR_MS);
  await story.settle(1);
  sandbox.faults.clear();
  await story.settle(5);
}

describe('an offer that runs out', () => {
  it.each([
    ['alone', 1, undefined],
    ['in a bundle', 6, undefined],
    ['in a channel', 1, { id: RELEASES, name: 'releases', workspace: TEAM }],
  ])('is missed if it arrived %s', async (_how, count, channel) => {
    const desk = await givenAna({ channel });
    if (channel) accepted(await desk.story.admin('pools/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    const ids = await desk.reportMany(count);
    await desk.story.settle(11);
    expect(ids.flatMap((id) => endingsOf(desk, id))).toEqual(Array(count).fill('missed'));
  });

  it.each([1, 6])('is made again if Jira went down before it was sent, for %i work items', async (count) => {
    const desk = await givenAna();
    desk.sandbox.faults.add([NO_RELAY]);
    const ids = await desk.reportMany(count);
    await desk.story.settle(2);
    desk.sandbox.faults.clear();
    desk.sandbox.faults.add([JIRA_DOWN]);
    await sitOut(desk, 0);

    // The first offer of a burst goes alone, and the others form a bundle.
    for (const { channel, ts, blocks } of desk.messages('ana')) {
      const actionId = actionsOf({ blocks }).find((id) => id.startsWith('accept'));
      if (actionId)
        await desk.after(desk.sandbox.slack.click({ team: TEAM, channel, ts, user: slackUser('ana'), actionId }));
    }

    expect(ids.flatMap((id) => endingsOf(desk, id))).toEqual(Array(count).fill('undelivered'));
    expect([ids.map(desk.assignee), desk.told('lea')]).toEqual([Array(count).fill('ana'), []]);
  });

  it.each([1, 6])('isn’t sent while the router has yet to end it, for %i work items', async (count) => {
    const desk = await givenAna();
    desk.sandbox.faults.add([NO_RELAY]);
    await desk.reportMany(count);
    await desk.story.settle(2);
    desk.sandbox.faults.clear();
    desk.sandbox.faults.add([{ ...NO_RELAY, at: 'queue:deliver:commands' }]);
    desk.sandbox.clock.advance(HOUR_MS);
    await desk.story.settle(1);
    expect(desk.told('ana')).toEqual([]);

    desk.sandbox.faults.clear();
    await desk.story.settle(6);
    expect(desk.told('ana')).toHaveLength(1);
  });

  it('goes to the lead if it is late twice', async () => {
    const desk = await givenAna();
    desk.sandbox.faults.add([NO_RELAY]);
    const id = await desk.report();
    await sitOut(desk, 0);
    expect([endingsOf(desk, id), desk.buttons('lea')[0]]).toEqual([['undelivered', 'undelivered'], 'assign']);
  });

  it('moves on without a miss if every route failed', async () => {
    const desk = await givenAna();
    desk.sandbox.faults.add([
      { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'channel_not_found' },
      { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400 },
      { at: 'mail:*', kind: 'server-error', status: 400 },
    ]);
    const id = await desk.report();
    await desk.story.settle(11);
    expect([endingsOf(desk, id), desk.buttons('lea')[0]]).toEqual([['undelivered'], 'assign']);
    const figures = await desk.call<PeriodFigures>('lea', 'load/figures', { pool: desk.poolId, days: 7 });
    expect(accepted(figures).total).toMatchObject({ offers: 1, missed: 0, moved: 1 });
  });
});

describe.each([0, 24])('within five minutes of an outage of %i hours and 20 minutes', (hours) => {
  it('offers a new incident, and repeats an unanswered one to the lead', async () => {
    const desk = await givenShifts({ at: berlin(SATURDAY, '02:00') });
    await desk.report(INCIDENT);
    await desk.to(SATURDAY, '02:22');
    const id = await desk.create({ ...INCIDENT, summary: 'Shop is offline' });
    desk.sandbox.faults.add([JIRA_DOWN]);
    await sitOut(desk, hours);

    expect([desk.asked(id), desk.count('lea')]).toEqual(['chloe', [2]]);
    expect(desk.told('chloe').join()).toContain('Shop is offline');
  });

  it('assigns the work that was accepted meanwhile', async () => {
    const desk = await givenAna();
    const id = await desk.report();
    desk.sandbox.faults.add([JIRA_DOWN]);
    await desk.press('ana', 'accept');
    await sitOut(desk, hours);

    expect([desk.assignee(id), endingsOf(desk, id)]).toEqual(['ana', []]);
  });
});
