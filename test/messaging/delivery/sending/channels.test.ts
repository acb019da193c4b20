import { describe, expect, it } from 'vitest';
import { CLAIM_MS } from '../../../../src/base/runtime/claim';
import { type AccountId, toSlackTeamId, toSlackUserId } from '../../../../src/base/shared/brand';
import type { Site } from '../../../../src/messaging/core/delivery';
import { nextAction } from '../../../../src/messaging/core/next-action';
import { notificationKey } from '../../../../src/messaging/delivery/store';
import {
  ADA,
  BEN,
  CLEO,
  crowd,
  decision,
  definition,
  EVE,
  externalStep,
  personInSlack,
  personOutsideSlack,
  RITA,
  step,
  terms,
  userStep,
} from '../../../support/builders';
import { addition, asker, reminder, resubmission, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { givenMessenger, MADE, refused, snapshotAfter, snapshotOf, timedOut, transient } from '../messenger';

const channel = { id: 'C-releases', name: 'releases' };
const inMode = (mode: Site['mode']): Site => ({ mode, workspaces: [{ team: toSlackTeamId('T1'), channel }] });
const TOGETHER = inMode('channel');
const first = snapshotOf();
const OVER = { sequence: 9, event: { type: 'approval.settled', outcome: 'approved' } } as const;

type Setting = Omit<Parameters<typeof givenMessenger>[0], 'snapshot'> & { snapshot?: typeof first };

function given({ snapshot = first, site = TOGETHER, ...more }: Setting = {}) {
  const messenger = givenMessenger({ snapshot, site, ...more });
  const key = (kind: 'channel-request' | 'channel-outcome', index = 0, round = 0) =>
    notificationKey(snapshot.approval.id, { kind, step: index, round });
  return {
    ...messenger,
    request: (index = 0, round = 0) => messenger.notifications.load(key('channel-request', index, round)),
    outcome: (index = 0, round = 0) => messenger.notifications.load(key('channel-outcome', index, round)),
    lastReply: (step = 0) =>
      messenger.notifications.load(
        notificationKey(snapshot.approval.id, { kind: 'channel-outcome', step, round: 0, topic: `decided-${START}` }),
      ),
    wakeChannel: (round = 0) =>
      messenger.runTask({ record: snapshot.approval.id, rows: [key('channel-request', 0, round)] }),
    async runQueue() {
      for (const { task } of messenger.queue.take('delivery')) await messenger.runTask(task);
    },
  };
}

const elsewhere = (id: AccountId) => {
  const person = personInSlack(id);
  return id === BEN ? { ...person, slack: { ...person.slack, team: toSlackTeamId('T2') } } : person;
};

describe('a request in a channel', () => {
  it('replaces direct messages but still appears in each inbox', async () => {
    const { notify, calls, request, rowOf, notifications } = given();

    await notify(first, [MADE]);

    expect(calls).toEqual(['post channel-request 2']);
    expect(await request()).toMatchObject({
      progress: { status: 'sent' },
      slack: { team: 'T1', channel, posted: { channel: channel.id } },
      asks: false,
    });
    expect(await rowOf(ADA)).toMatchObject({
      progress: { status: 'suppressed', reason: 'told-in-channel' },
      slack: { team: 'T1', user: 'U-ada' },
      asks: true,
    });
    expect(await notifications.loadOpenRequests(ADA)).toHaveLength(1);
  });

  it.each([
    ['people in another workspace', elsewhere, 'post ben 2'],
    [
      'people without Slack',
      (id: AccountId) => (id === BEN ? personOutsideSlack(id) : personInSlack(id)),
      'email ben 2',
    ],
  ])('sends %s their own message instead', async (_who, personOf, told) => {
    const { notify, calls } = given({ personOf });

    await notify(first, [MADE]);

    expect(calls).toEqual(['post channel-request 2', told]);
  });

  it('sends external approvers an email instead', async () => {
    const snapshot = snapshotAfter([externalStep(['eve@partner.example'])]);
    const { notify, calls } = given({ snapshot });

    await notify(snapshot, [MADE]);

    expect(calls).toEqual(['post channel-request 2', `email ${EVE} 2`]);
  });

  it('is posted in addition to direct messages if the site setting is "both"', async () => {
    const { notify, calls } = given({ site: inMode('both') });

    await notify(first, [MADE]);

    expect(calls.sort()).toEqual(['post ada 2', 'post ben 2', 'post channel-request 2']);
  });

  it('is posted once if it is delivered several times at once', async () => {
    const { notify, calls } = given({ site: inMode('both') });

    await Promise.all([notify(first, [MADE]), notify(first, [MADE])]);
    await notify(first, [MADE]);

    expect(calls.sort()).toEqual(['post ada 2', 'post ben 2', 'post channel-request 2']);
  });

  it('is updated after a decision, which gets one reply', async () => {
    const { notify, calls, moveTo } = given();
    await notify(first, [MADE]);
    const later = snapshotOf([ADA, BEN], decision(BEN));
    moveTo(later);
    calls.length = 0;

    await notify(later, [MADE]);

    expect(calls).toEqual([`update channel-request ${later.sequence}`, `post channel-outcome ${later.sequence}`]);
  });

  it('is posted again after a resubmission, and the old message is updated', async () => {
    const { notify, calls, moveTo, request } = given();
    await notify(first, [MADE]);
    const again = snapshotOf(
      [ADA, BEN],
      decision(ADA, 'request-changes'),
      resubmission(asker(RITA), first.approval.basis),
    );
    moveTo(again);
    calls.length = 0;

    await notify(again, [{ sequence: 9, event: { type: 'step.resubmitted', step: 0, by: RITA } }]);

    expect(calls.sort()).toEqual([
      `post channel-request ${again.sequence}`,
      `update channel-request ${again.sequence}`,
    ]);
    expect(await request(0, 1)).toMatchObject({ progress: { status: 'sent' } });
  });

  it('is followed by direct reminders', async () => {
    const reminded = snapshotOf([ADA, BEN], reminder(asker(RITA)));
    const { notify, calls } = given();
    await notify(first, [MADE]);
    calls.length = 0;

    await notify(reminded, [
      { sequence: 3, event: { type: 'step.reminded', step: 0, number: 1, by: { type: 'account', accountId: RITA } } },
    ]);

    expect(calls.sort()).toEqual([`post ada ${reminded.sequence}`, `post ben ${reminded.sequence}`]);
  });

  it('uses the step’s delivery setting rather than the site’s', async () => {
    const own = [step({ delivery: { mode: 'channel' } }), userStep([CLEO])];
    const snapshot = snapshotAfter(own, decision(ADA), decision(BEN));
    const { notify, calls } = given({ snapshot: snapshotAfter(own), site: inMode('direct') });
    await notify(snapshotAfter(own), [MADE]);

    await notify(snapshot, [{ sequence: 5, event: { type: 'step.opened', step: 1 } }]);

    expect(calls).toEqual(['post channel-request 2', `post cleo ${snapshot.sequence}`]);
  });

  it('is posted once even if its recipients are split across several tasks', async () => {
    const snapshot = snapshotOf(crowd(13));
    const { notify, calls, runQueue, request } = given({ snapshot });

    await notify(snapshot, [MADE]);
    expect(await request()).toMatchObject({ progress: { status: 'pending' }, slack: { channel } });
    await runQueue();

    expect(calls).toEqual(['post channel-request 2']);
  });

  it('is suppressed once obsolete, and posted if the decision is withdrawn', async () => {
    const either = definition({ steps: [userStep([ADA, BEN], { type: 'any' })], terms: terms({ undoMinutes: 10 }) });
    const over = snapshotAfter(either, decision(ADA));
    const again = snapshotAfter(either, decision(ADA), withdrawal(ADA));
    const { notify, calls, moveTo, request } = given({ snapshot: over });
    await notify(over, [MADE]);
    expect(await request()).toMatchObject({ progress: { status: 'suppressed', reason: 'settled-before-sent' } });
    moveTo(again);

    await notify(again, [MADE]);

    expect(calls).toEqual([`post channel-request ${again.sequence}`]);
  });
});

describe('a person outside the channel', () => {
  const onlyAda = async () => [toSlackUserId('U-ada')];

  it('gets a direct message, with the reason on the row', async () => {
    const { notify, calls, request, rowOf } = given({ membersIn: onlyAda });

    await notify(first, [MADE]);

    expect(calls).toEqual(['post channel-request 2', 'post ben 2']);
    expect(await request()).toMatchObject({ audience: { members: [ADA], others: [BEN] } });
    expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'suppressed', reason: 'told-in-channel' } });
    expect(await rowOf(BEN)).toMatchObject({ progress: { status: 'sent' }, directly: 'not-in-channel' });
  });

  it('is looked up once, and later membership changes do not matter', async () => {
    const asked: unknown[] = [];
    let there = ['U-ada'];
    const { notify, calls, moveTo } = given({
      async membersIn(users, place) {
        asked.push([place.team, place.channel.id, users]);
        return there.map(toSlackUserId);
      },
    });
    await notify(first, [MADE]);
    there = ['U-ben'];
    const later = snapshotOf([ADA, BEN], reminder(asker(RITA)));
    moveTo(later);

    await notify(first, [MADE]);
    await notify(later, [MADE]);

    expect(asked).toEqual([['T1', channel.id, ['U-ada', 'U-ben']]]);
    expect(calls).toEqual([
      'post channel-request 2',
      'post ben 2',
      ...[`update channel-request ${later.sequence}`, `update ben ${later.sequence}`],
    ]);
  });

  it('gets one direct message even if the channel message is delayed', async () => {
    const { notify, calls, clock, runQueue, rowOf } = given({
      membersIn: onlyAda,
      answers: {
        post: ({ row }, nth) => (row.kind === 'channel-request' && nth === 1 ? transient(30_000)() : undefined),
      },
    });

    await notify(first, [MADE]);
    expect(await rowOf(BEN)).toMatchObject({ progress: { status: 'sent' } });
    clock.advance(30_000);
    await runQueue();

    expect(calls).toEqual(['post channel-request 2', 'post ben 2', 'post channel-request 2']);
    expect(await rowOf(ADA)).toMatchObject({ progress: { reason: 'told-in-channel' } });
  });

  it('is looked up when added later, without looking up the others again', async () => {
    const asked: unknown[] = [];
    const added = snapshotAfter([userStep([ADA, BEN])], addition(CLEO));
    const { notify, calls, moveTo, request } = given({
      async membersIn(users) {
        asked.push(users);
        return users.filter((each) => each !== 'U-cleo');
      },
    });
    await notify(first, [MADE]);
    moveTo(added);

    await notify(added, [{ sequence: 4, event: { type: 'approver.added', step: 0, by: RITA, who: CLEO, reason: '' } }]);

    expect(asked).toEqual([['U-ada', 'U-ben'], ['U-cleo']]);
    expect(calls).toContain(`post cleo ${added.sequence}`);
    expect(await request()).toMatchObject({ audience: { members: [ADA, BEN], others: [CLEO] } });
  });

  it('is not looked up again after each decision in a step with many approvers', async () => {
    const people = crowd(13);
    const snapshot = snapshotOf(people);
    const [decider = ADA] = people;
    const [absent = ADA] = people.slice(-1);
    let looked = 0;
    const { notify, calls, runQueue, rowOf, moveTo } = given({
      snapshot,
      async membersIn(users) {
        looked += 1;
        return users.filter((each) => each !== `U-${absent}`);
      },
    });

    await notify(snapshot, [MADE]);
    await runQueue();
    const before = looked;
    const later = snapshotOf(people, decision(decider));
    moveTo(later);
    await notify(later, [MADE]);
    await runQueue();

    expect(calls.slice(0, 2)).toEqual(['post channel-request 2', `post ${absent} 2`]);
    expect([before, looked]).toEqual([1, 1]);
    expect(await rowOf(absent)).toMatchObject({ directly: 'not-in-channel' });
  });

  it.each([
    ['Slack does not answer', transient()],
    ['Slack refuses to answer', refused('missing_scope')],
    ['Slack finds no members', async () => []],
  ])('gets a direct message, like every other approver, if %s', async (_why, membersIn) => {
    const { notify, calls, request } = given({ membersIn });

    await notify(first, [MADE]);
    await notify(first, [MADE]);

    expect(calls.sort()).toEqual(['post ada 2', 'post ben 2', 'post channel-request 2']);
    expect(await request()).toMatchObject({
      progress: { status: 'sent' },
      audience: { members: [], others: [ADA, BEN] },
    });
  });

  it('is not looked up once the approval is closed', async () => {
    const over = snapshotAfter([userStep([ADA])], decision(ADA));
    const { notify, calls, log } = given({ snapshot: over, membersIn: transient() });

    await notify(over, [MADE]);

    expect([log.lines.filter(({ level }) => level !== 'info'), calls]).toEqual([[], []]);
  });

  it('gets a direct message if the decision is withdrawn', async () => {
    const either = definition({ steps: [userStep([ADA, BEN], { type: 'any' })], terms: terms({ undoMinutes: 10 }) });
    const over = snapshotAfter(either, decision(ADA));
    const again = snapshotAfter(either, decision(ADA), withdrawal(ADA));
    const { notify, calls, moveTo } = given({ snapshot: over, membersIn: onlyAda });
    await notify(over, [MADE]);
    moveTo(again);

    await notify(again, [MADE]);

    expect(calls).toEqual([`post channel-request ${again.sequence}`, `post ben ${again.sequence}`]);
  });
});

describe('switching the site’s delivery setting during an approval', () => {
  const later = snapshotOf([ADA, BEN], decision(BEN));

  it('to direct messages still updates the channel message, and asks no one again', async () => {
    const { notify, calls, moveTo, setSite } = given();
    await notify(first, [MADE]);
    setSite(inMode('direct'));
    moveTo(later);

    await notify(later, [MADE]);

    expect(calls).toEqual([
      'post channel-request 2',
      `update channel-request ${later.sequence}`,
      `post channel-outcome ${later.sequence}`,
    ]);
  });

  it('to a channel posts nothing there for people who were asked directly', async () => {
    const { notify, calls, moveTo, setSite, request } = given({ site: inMode('direct') });
    await notify(first, [MADE]);
    setSite(TOGETHER);
    moveTo(later);

    await notify(later, [MADE]);

    expect(calls.filter((each) => each.includes('channel'))).toEqual([]);
    expect(await request()).toBeUndefined();
  });
});

describe('a channel that cannot be used', () => {
  const bySurface = (calls: readonly string[]) => calls.map((each) => each.split(' ').slice(0, 2).join(' ')).sort();

  it.each(['not_in_channel', 'is_archived', 'channel_not_found', 'restricted_action'])(
    'falls back to direct messages after the error %s, and records the reason',
    async (code) => {
      const { notify, calls, clock, runQueue, request, rowOf } = given({
        answers: { post: ({ row }) => (row.kind === 'channel-request' ? refused(code)() : undefined) },
      });

      await notify(first, [MADE]);
      clock.advance(2_000);
      await runQueue();

      expect(bySurface(calls)).toEqual(['post ada', 'post ben', 'post channel-request']);
      expect(await request()).toMatchObject({ progress: { status: 'fallen-back', reason: code } });
      expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'sent' } });
    },
  );

  it.each<[string, Site, string]>([
    ['no channel is chosen', { mode: 'channel', workspaces: [{ team: toSlackTeamId('T1') }] }, 'no-channel'],
    ['no workspace is connected', { mode: 'channel', workspaces: [] }, 'not-connected'],
  ])('is not tried if %s', async (_why, site, reason) => {
    const { notify, calls, clock, wakeChannel, request } = given({ site });

    await notify(first, [MADE]);
    clock.advance(2_000);
    await wakeChannel();

    expect(bySurface(calls)).toEqual(['post ada', 'post ben']);
    expect(await request()).toMatchObject({ progress: { status: 'fallen-back', reason } });
  });

  it('falls back to direct messages, even for people already considered notified through the channel', async () => {
    let limited = true;
    const { notify, calls, clock, runQueue, rowOf } = given({
      answers: {
        post: ({ row }) => {
          if (row.kind !== 'channel-request') return;
          if (limited) transient(30_000)();
          refused('not_in_channel')();
        },
      },
    });
    await notify(first, [MADE]);
    expect(await rowOf(ADA)).toMatchObject({ progress: { reason: 'told-in-channel' } });

    limited = false;
    clock.advance(30_000);
    await runQueue();
    clock.advance(2_000);
    await runQueue();
    await runQueue();

    expect(bySurface(calls).slice(0, 2)).toEqual(['post ada', 'post ben']);
    expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'sent' }, directly: 'not_in_channel', asks: true });
  });

  it('is not retried after an unconfirmed post, and each recipient gets one direct message instead', async () => {
    const { notify, calls, clock, runQueue, wakeChannel, request } = given({
      answers: { post: ({ row }) => (row.kind === 'channel-request' ? timedOut() : undefined) },
    });

    await notify(first, [MADE]);
    clock.advance(2_000);
    await runQueue();
    clock.advance(3_600_000);
    await wakeChannel();
    await notify(first, [MADE]);

    expect(bySurface(calls)).toEqual(['post ada', 'post ben', 'post channel-request']);
    expect(await request()).toMatchObject({ progress: { status: 'fallen-back', reason: 'answer-not-seen' } });
  });

  it('falls back to direct messages once the claim expires if an invocation crashed while posting', async () => {
    const neverEnds = new Promise(() => {});
    const { notify, calls, clock, wake, wakeChannel, runQueue } = given({
      answers: { post: ({ row }) => (row.kind === 'channel-request' ? neverEnds : undefined) },
    });
    void notify(first, [MADE]);
    await new Promise((resolve) => setImmediate(resolve));
    // The relay runs again and finds the row claimed.
    await notify(first, [MADE]);
    await wake(ADA, BEN);
    expect(bySurface(calls)).toEqual(['post channel-request']);

    clock.advance(CLAIM_MS);
    await wakeChannel();
    clock.advance(2_000);
    await wakeChannel();
    await runQueue();

    expect(bySurface(calls)).toEqual(['post ada', 'post ben', 'post channel-request']);
  });

  it('falls back to direct messages for the remaining people if an invocation failed halfway', async () => {
    let deaths = 1;
    const { notify, calls, clock, wakeChannel, runQueue, request } = given({
      answers: {
        post: ({ row }, nth) => {
          if (row.kind === 'channel-request') (nth === 1 ? transient(1_000) : refused('is_archived'))();
        },
      },
      around: async ({ operation, keys }, effect) => {
        const isBen = keys.length === 1 && keys[0] === benKey();
        if (operation === 'commit' && isBen && deaths-- > 0) transient()();
        return effect();
      },
    });
    const benKey = () => notificationKey(first.approval.id, { kind: 'request', step: 0, recipient: BEN, round: 0 });
    await notify(first, [MADE]);

    for (let round = 0; round < 4; round += 1) {
      clock.advance(10_000);
      await wakeChannel();
      await runQueue();
    }

    expect(bySurface(calls).slice(0, 2)).toEqual(['post ada', 'post ben']);
    expect(await request()).toMatchObject({ progress: { status: 'fallen-back' } });
  });

  it('leaves the channel request pending until every recipient has a row', async () => {
    const { notify, clock, wakeChannel, request, rowOf, runQueue, log } = given({
      answers: { post: ({ row }) => (row.kind === 'channel-request' ? refused('is_archived')() : undefined) },
      around: async ({ operation, keys }, effect) => {
        if (operation === 'createEntity' && keys.includes(benKey()) && isDown) transient()();
        return effect();
      },
    });
    let isDown = true;
    const benKey = () => notificationKey(first.approval.id, { kind: 'request', step: 0, recipient: BEN, round: 0 });

    await expect(notify(first, [MADE])).rejects.toThrow();
    clock.advance(2_000);
    await wakeChannel();
    expect(await request()).toMatchObject({ progress: { status: 'pending', fallback: 'is_archived' } });
    expect(log.lines.map(({ fields }) => fields?.code)).toContain('rows-not-written');
    isDown = false;
    await notify(first, [MADE]);
    clock.advance(60_000);
    await wakeChannel();
    await runQueue();

    expect(await request()).toMatchObject({ progress: { status: 'fallen-back' } });
    expect(await rowOf(BEN)).toMatchObject({ progress: { status: 'sent' } });
  });

  it('falls back to direct messages for approvers added later', async () => {
    const added = snapshotAfter([userStep([ADA, BEN])], addition(CLEO));
    const { notify, calls, clock, runQueue, moveTo } = given({
      answers: { post: ({ row }) => (row.kind === 'channel-request' ? refused('is_archived')() : undefined) },
    });
    await notify(first, [MADE]);
    clock.advance(2_000);
    await runQueue();
    moveTo(added);

    await notify(added, [{ sequence: 4, event: { type: 'approver.added', step: 0, by: RITA, who: CLEO, reason: '' } }]);

    expect(calls).toContain(`post cleo ${added.sequence}`);
  });
});

describe('the outcome in a channel', () => {
  const closed = snapshotOf([ADA], decision(ADA));
  const alone = snapshotOf([ADA]);

  it('is posted once, in the request’s thread', async () => {
    const { notify, calls, moveTo, request, lastReply } = given({ snapshot: alone });
    await notify(alone, [MADE]);
    moveTo(closed);

    await notify(closed, [MADE, OVER]);
    await notify(closed, [MADE, OVER]);

    expect(calls.filter((each) => each.includes('channel'))).toEqual([
      'post channel-request 2',
      `update channel-request ${closed.sequence}`,
      `post channel-outcome ${closed.sequence}`,
    ]);
    const thread = (await request())?.slack?.posted?.ts;
    expect(await lastReply()).toMatchObject({ progress: { status: 'sent' }, slack: { team: 'T1', channel, thread } });
  });

  it('is posted in the first request’s thread if none of the many later rounds reached the channel', async () => {
    const returned = [decision(ADA, 'request-changes'), resubmission(asker(RITA), alone.approval.basis)];
    const approved = snapshotOf([ADA], ...Array(15).fill(returned).flat(), decision(ADA));
    const { notify, moveTo, outcome, runQueue } = given({ snapshot: alone });
    await notify(alone, [MADE]);
    moveTo(approved);

    await notify(approved, [OVER]);
    await runQueue();

    expect((await outcome())?.progress.status).toBe('sent');
  });

  it('is posted below the last request if several steps used the channel', async () => {
    const steps = [userStep([ADA]), userStep([BEN])];
    const both = snapshotAfter(steps, decision(ADA), decision(BEN));
    const { notify, outcome, lastReply, moveTo } = given({ snapshot: snapshotAfter(steps) });
    await notify(snapshotAfter(steps), [MADE]);
    const second = snapshotAfter(steps, decision(ADA));
    moveTo(second);
    await notify(second, [{ sequence: 4, event: { type: 'step.opened', step: 1 } }]);
    moveTo(both);

    await notify(both, [OVER]);

    expect([await outcome(0), await outcome(1), (await lastReply(1))?.progress.status]).toEqual([
      undefined,
      undefined,
      'sent',
    ]);
  });

  it('is not posted if the request never reached the channel', async () => {
    const directly = given({ snapshot: closed, site: inMode('direct') });
    const refusedThere = given({ snapshot: alone, answers: { post: refused('is_archived') } });
    await refusedThere.notify(alone, [MADE]);
    refusedThere.moveTo(closed);

    await directly.notify(closed, [OVER]);
    await refusedThere.notify(closed, [OVER]);

    expect([await directly.outcome(), await refusedThere.outcome()]).toEqual([undefined, undefined]);
  });

  it('is not posted again if Slack’s response was lost', async () => {
    const { notify, calls, clock, moveTo, lastReply } = given({
      snapshot: alone,
      answers: { post: ({ row }) => (row.kind === 'channel-outcome' ? timedOut() : undefined) },
    });
    await notify(alone, [MADE]);
    moveTo(closed);
    await notify(closed, [OVER]);
    clock.advance(3_600_000);

    await notify(closed, [OVER]);

    expect(calls.filter((each) => each.startsWith('post channel-outcome'))).toHaveLength(1);
    const row = await lastReply();
    expect(row).toMatchObject({ progress: { status: 'dead', reason: 'answer-not-seen' } });
    expect(row && nextAction(row, clock.now())).toEqual({ type: 'nothing' });
  });
});
