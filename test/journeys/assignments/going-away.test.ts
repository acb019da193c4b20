import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { LeaveView } from '../../../src/assignments/on-call/absence/contract';
import { buildGoingAwayContent } from '../../../src/assignments/on-call/absence/message';
import { toAccountId } from '../../../src/base/shared/brand';
import { confirming } from '../../support/confirming';
import { account, berlin, openHelpDesk, slackUser } from '../../support/help-desk';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { utcDay } from '../../support/spread-team';
import { accepted, TEAM } from '../../support/story';

let desk: Awaited<ReturnType<typeof openHelpDesk>>;
let poolId: string;
/** Ana has accepted this work item on Monday, December 14, and hasn't started it. */
let id: string;

beforeEach(async () => {
  desk = await openHelpDesk();
  poolId = await desk.pool();
  await desk.rules([{ pool: poolId }]);
  id = await desk.report();
  await desk.press('ana', 'accept');
});
afterEach(() => desk.sandbox.close());

const minutes = (count: number) => desk.sandbox.travel(count * 60_000);
const messagesOf = (name: string): readonly string[] =>
  desk.sandbox.slack
    .open({ team: TEAM, user: slackUser(name) })
    .conversations.flatMap(({ messages }) => messages)
    .map(wordsOf);
const offersToHandOver = (): readonly string[] =>
  messagesOf('ana').filter((text) => text.startsWith('While you’re away'));
const absenceButtons = (): readonly string[] =>
  desk.sandbox.slack
    .messages(TEAM)
    .flatMap(actionsOf)
    .filter((action) => action === 'hand-over-work' || action === 'ask-to-cover');
const toLead = (): readonly string[] => messagesOf('lea').filter((text) => text.startsWith('Assignee needed'));
const duties = async () => accepted(await desk.call<readonly LeaveView[]>('ana', 'absence/duties'));

async function goAway(period: string): Promise<void> {
  await desk.type('ana', `away ${period}`);
  await minutes(1);
}

describe('unstarted work', () => {
  it('is listed in Slack once, and can be reassigned by its holder without involving the lead', async () => {
    await goAway('until 28 dec');
    await goAway('until 28 dec');
    expect(offersToHandOver()).toEqual([expect.stringContaining('Voucher is applied twice')]);

    expect(await desk.press('ana', 'hand-over-work')).toContain('offering 1 work item');
    expect(messagesOf('bert').join()).not.toMatch(/away/i);
    await desk.press('bert', 'accept');
    await minutes(30);

    expect([desk.assignee(id), toLead()]).toEqual(['bert', []]);
  });

  it.each([
    ['it is reassigned', 1, () => desk.press('ana', 'hand-over-work')],
    ['it is started', 65, () => desk.sandbox.jira.start(id, account('ana'))],
    ['the person is back', 1, () => desk.type('ana', 'back')],
    ['the absence is over', 65, () => desk.sandbox.clock.advance(20 * 86_400_000)],
  ])('loses its button once %s', async (_, wait, change) => {
    await goAway('until 28 dec');
    expect(absenceButtons()).toEqual(['hand-over-work']);

    await change();
    await minutes(wait);

    expect(absenceButtons()).toEqual([]);
  });

  it('is no longer listed once it is started, if it arrived while the message was held up', async () => {
    const later = await desk.report({ summary: 'Refund is missing' });
    desk.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 300 }]);
    await goAway('from wednesday until friday');
    await desk.after(desk.story.editItem(later, account('eva'), { assignee: { accountId: account('ana') } }));
    await minutes(10);
    expect(offersToHandOver()).toEqual([expect.stringContaining('Refund is missing')]);

    await desk.sandbox.jira.start(later, account('ana'));
    await minutes(65);

    expect(offersToHandOver()).toEqual([expect.not.stringContaining('Refund is missing')]);
  });

  it('is listed anew if one work item takes the place of another', async () => {
    const later = await desk.report({ summary: 'Refund is missing' });
    await goAway('from wednesday until friday');

    await desk.after(desk.story.editItem(later, account('eva'), { assignee: { accountId: account('ana') } }));
    await desk.sandbox.jira.start(id, account('ana'));
    await minutes(65);

    expect(offersToHandOver()).toEqual([expect.stringContaining('Refund is missing')]);
    expect(offersToHandOver().join()).not.toContain('Voucher');
  });

  it('loses its button while Baton can’t open it', async () => {
    await goAway('from friday until 28 dec');

    desk.sandbox.jira.restrict(id, { users: [account('ana'), account('eva')] }, account('eva'));
    await minutes(26 * 60);

    expect([absenceButtons(), await duties()]).toEqual([[], []]);
  });

  it('isn’t listed for a person who has left the pool that gave it to them', async () => {
    await goAway('from wednesday until friday');
    const pool = { name: 'Support', lead: account('lea'), people: [{ id: account('bert') }] };

    accepted(await confirming((shown) => desk.call('lea', 'pools/save', { id: poolId, version: 1, pool, ...shown })));

    expect(await duties()).toEqual([]);
  });

  it('stays with a person who has lost access to it, and the answer says why', async () => {
    await goAway('from wednesday until friday');

    desk.sandbox.jira.restrict(id, { users: [account('eva'), APP_ACCOUNT.accountId] }, account('eva'));

    expect(await desk.press('ana', 'hand-over-work')).toContain(
      'Baton couldn’t confirm that you can open 1 work item, so it stays with you. Ask your lead.',
    );
  });

  it('keeps its button only in the newer message if the absence gets other dates', async () => {
    await goAway('until friday');
    await goAway('until 28 dec');

    expect(absenceButtons()).toEqual(['hand-over-work']);
  });

  it('is listed in My settings, and can be reassigned there', async () => {
    await goAway('from wednesday until friday');
    expect(await duties()).toMatchObject([{ work: [{ title: 'Voucher is applied twice' }], shifts: [] }]);

    accepted(await desk.after(desk.call('ana', 'absence/hand-over', { poolId })));

    expect([desk.asked(id), await duties()]).toEqual(['bert', []]);
  });

  it.each([
    ['automatic', 2],
    ['shadow', 1],
  ])(
    'counts work that was created with its assignee at once, as the lead will, if its rule is %s',
    async (mode, count) => {
      const when = { op: 'is', fact: 'priority', values: ['Low'] };
      await desk.rules([{ pool: poolId, when, mode }, { pool: poolId }]);
      await desk.report({ priority: { name: 'Low' }, assignee: { accountId: account('ana') } });
      const absence = { from: desk.sandbox.clock.now(), until: berlin(28, '00:00'), definitions: 'all', to: [] };

      accepted(await desk.call('ana', 'delegations/save', absence));

      expect((await duties()).flatMap(({ work }) => work)).toHaveLength(count);
      await minutes(15);
      expect(offersToHandOver()).toEqual([expect.stringContaining(`You haven’t started ${count} work item`)]);
      expect(toLead()).toHaveLength(count);
    },
  );

  it('can be reassigned in My settings at once, if it was created with its assignee', async () => {
    const created = await desk.report({ assignee: { accountId: account('ana') } });
    const absence = { from: desk.sandbox.clock.now(), until: berlin(28, '00:00'), definitions: 'all', to: [] };
    accepted(await desk.call('ana', 'delegations/save', absence));

    const answer = accepted(await desk.after(desk.call('ana', 'absence/hand-over', { poolId })));

    expect(answer).toContain('offering 2 work items');
    expect([desk.asked(id), desk.asked(created)].sort()).toEqual(['bert', 'chloe']);
  });

  it('appears only as a count in My settings if the person can’t open it', async () => {
    await goAway('until 28 dec');

    desk.sandbox.jira.restrict(id, { users: [account('eva')] }, account('eva'));

    expect(await duties()).toMatchObject([{ work: [], moreWork: 1 }]);
  });

  it.each(['no', 'unknown'] as const)(
    'appears only as a count in Slack, without a button, if Jira’s access check returns “%s”',
    async (answer) => {
      const access = { fetchAccess: async () => answer };

      const content = await buildGoingAwayContent(access, toAccountId(account('ana')), {
        work: [desk.state(id)],
        shifts: [],
      });

      expect(JSON.stringify(content)).not.toContain('Voucher');
      expect(content.buttons).toEqual([]);
    },
  );

  it('causes no message for an absence of a few hours', async () => {
    await goAway('for 5 hours');
    await minutes(30);

    expect([offersToHandOver(), toLead()]).toEqual([[], []]);
  });
});

describe('the lead', () => {
  it.each([
    ['the person', () => goAway('for 2 weeks')],
    [
      'the lead',
      () =>
        desk.call('lea', 'pools/set-away', { id: poolId, person: account('ana'), backOn: utcDay(berlin(28, '12:00')) }),
    ],
  ])('is alerted to work left behind after %s entered an absence, until the person is back', async (_, enter) => {
    await enter();
    await minutes(5);
    expect([offersToHandOver().length, toLead()]).toEqual([1, []]);

    await minutes(10);
    expect(toLead()).toEqual([expect.stringContaining('isn’t available for a day or more, and hasn’t started')]);

    await desk.type('ana', 'back');
    await minutes(1);
    expect([toLead(), desk.assignee(id)]).toEqual([[], 'ana']);
  });

  it('is alerted to work left behind when a planned absence begins', async () => {
    await goAway('from 15:00 until friday');
    await desk.until(Date.parse('2026-12-14T14:55Z'));
    expect(toLead()).toEqual([]);

    await minutes(10);

    expect(toLead()).toHaveLength(1);
  });

  it('isn’t asked again after leaving the work with the person', async () => {
    await goAway('until 28 dec');
    await minutes(15);

    accepted(await desk.act(id, 'lea', { type: 'assign', to: account('ana') }));
    await minutes(30);

    expect(toLead()).toEqual([]);
  });

  it('sees “Not available” instead of “Away” in the routing explanation for a member they added', async () => {
    const people = ['ana', 'bert', 'chloe', 'eva'].map((name) => ({ id: account(name) }));
    accepted(
      await desk.call('lea', 'pools/save', {
        id: poolId,
        version: 1,
        pool: { name: 'Support', lead: account('lea'), people },
      }),
    );
    for (const name of ['eva', 'chloe']) await desk.type(name, 'away for 1 hour');

    expect(await desk.notes(await desk.report(), 'lea')).toMatchObject({ eva: 'Not available', chloe: 'Away' });
  });
});

describe('shifts', () => {
  beforeEach(async () => {
    await desk.onCall(poolId, 'ana');
    await goAway('from wednesday until friday');
  });

  it('go to a colleague who is asked in Slack and accepts', async () => {
    expect(offersToHandOver()).toEqual([expect.stringContaining('You’re on call from')]);

    await desk.press('ana', 'ask-to-cover');
    await desk.submit('ana', { colleague: account('chloe') });
    await desk.press('chloe', 'accept-swap');

    expect(await duties()).toMatchObject([{ shifts: [] }]);
    expect(absenceButtons()).toEqual(['hand-over-work']);
  });

  it('are listed with their new times once a colleague has taken a part', async () => {
    const part = { poolId, from: '2026-12-16T00:00', until: '2026-12-17T12:00', person: account('chloe') };

    accepted(await desk.call('lea', 'schedule/override', part));
    await minutes(65);

    const [{ shifts }] = await duties();
    expect(shifts[0].from).toBeGreaterThan(Date.parse('2026-12-17'));
    expect(offersToHandOver()).toEqual([expect.stringContaining(`on call from <!date^${shifts[0].from / 1000}^`)]);
  });

  it('aren’t redrawn every hour while one of them runs', async () => {
    await minutes(2 * 24 * 60);
    const before = offersToHandOver();
    expect(before).toEqual([expect.stringContaining('You’re on call from')]);

    await minutes(3 * 60);

    expect(offersToHandOver()).toEqual(before);
  });

  it('have no button while no colleague is available for all of them', async () => {
    for (const name of ['bert', 'chloe']) await desk.type(name, 'away from thursday for 1 day');
    await minutes(1);

    expect(absenceButtons()).toEqual(['hand-over-work']);
    expect(offersToHandOver()).toEqual([expect.stringContaining('Ask for single swaps')]);
  });

  it('can be offered in My settings, but only to a member who is available', async () => {
    await desk.type('bert', 'away from thursday for 1 day');
    const from = Date.parse('2026-12-16');
    const ask = (name: string) => desk.call('ana', 'absence/ask-to-cover', { poolId, from, person: account(name) });

    expect([(await ask('bert')).ok, (await ask('eva')).ok, (await ask('chloe')).ok]).toEqual([false, false, true]);
    expect(await duties()).toMatchObject([
      {
        shifts: [{ from, until: Date.parse('2026-12-18') }],
        colleagues: [account('chloe')],
        asked: [account('chloe')],
      },
    ]);
  });
});
