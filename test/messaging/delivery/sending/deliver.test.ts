import { describe, expect, it } from 'vitest';
import type { NumberedEvent } from '../../../../src/approvals/notify/planning/plan';
import { withTimeLimit } from '../../../../src/base/runtime/time-left';
import { InvalidInputError, TransientError } from '../../../../src/base/shared/errors';
import {
  ADA,
  BEN,
  CLEO,
  cancelBy,
  crowd,
  decision,
  definition,
  EVE,
  externalStep,
  personOutsideSlack,
  RITA,
  terms,
  userStep,
} from '../../../support/builders';
import { asker, delegate, reminder, staffing } from '../../../support/commands';
import { givenMessenger, MADE, refused, snapshotAfter, snapshotOf, timedOut, transient } from '../messenger';

const alone = snapshotOf([ADA]);
describe('a first notification', () => {
  it('creates and claims its row in one write, is posted, and stores the message’s location', async () => {
    const calls: string[] = [];
    const messenger = givenMessenger({
      snapshot: alone,
      around: async ({ operation, keys }, effect) => {
        if (keys.includes(messenger.keyFor(ADA))) calls.push(operation);
        return effect();
      },
      answers: {
        post: async ({ row }) => expect(await messenger.rowOf(ADA)).toEqual(row),
      },
    });

    await messenger.notify(alone, [MADE]);

    expect(calls).toEqual(['getMany', 'createEntity', 'commit']);
    expect(await messenger.rowOf(ADA)).toMatchObject({
      progress: { status: 'sent' },
      slack: { user: 'U-ada', posted: { channel: 'D1' } },
      shown: 2,
      wanted: 2,
    });
  });

  it('isn’t claimed near the end of a function, which Forge might end before the claim is released', async () => {
    const writes: string[] = [];
    const messenger = givenMessenger({
      snapshot: alone,
      around: async ({ operation, keys }, effect) => {
        if (operation !== 'getMany' && keys.includes(messenger.keyFor(ADA))) writes.push(operation);
        return effect();
      },
    });
    const now = messenger.clock.now();

    await withTimeLimit({ startedAt: now - 50_000, endsAt: now + 5_000 }, () => messenger.notify(alone, [MADE]));

    expect([writes, messenger.calls]).toEqual([['createEntity'], []]);
    expect((await messenger.rowOf(ADA))?.claim).toBeUndefined();
  });

  it('is sent once if it is requested twice', async () => {
    const messenger = givenMessenger({ snapshot: alone });

    await Promise.all([messenger.notify(alone, [MADE]), messenger.notify(alone, [MADE])]);
    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['post ada 2']);
  });

  it('is emailed to a person without a Slack user, with the reason on the row', async () => {
    const messenger = givenMessenger({ snapshot: alone, personOf: personOutsideSlack });

    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['email ada 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({
      progress: { status: 'fallen-back', reason: 'no-slack-user' },
    });
  });

  it('is suppressed for a person who has already decided', async () => {
    const settled = snapshotOf([ADA, BEN], decision(ADA));
    const messenger = givenMessenger({ snapshot: settled });

    await messenger.notify(settled, [MADE]);

    expect(messenger.calls).toEqual(['post ben 3']);
    expect(await messenger.rowOf(ADA)).toMatchObject({
      progress: { status: 'suppressed', reason: 'decided-before-sent' },
    });
  });
});

describe('an external approver', () => {
  const outside = snapshotAfter([externalStep(['eve@partner.example'])]);

  it('gets one email, which is recorded as sent', async () => {
    const messenger = givenMessenger({ snapshot: outside });

    await messenger.notify(outside, [MADE]);
    await messenger.notify(outside, [MADE]);

    expect(messenger.calls).toEqual([`email ${EVE} 2`]);
    expect(await messenger.rowOf(EVE)).toMatchObject({ progress: { status: 'sent' }, asks: true });
  });

  it.each([
    ['is refused', refused('no-mail-api'), 'no-mail-api'],
    ['times out', timedOut, 'answer-not-seen'],
  ])('gets no second email if the first %s', async (_what, email, reason) => {
    const messenger = givenMessenger({ snapshot: outside, answers: { email } });

    await messenger.notify(outside, [MADE]);
    messenger.clock.advance(3_600_000);
    await messenger.wake(EVE);
    await messenger.notify(outside, [MADE]);

    expect(messenger.calls).toEqual([`email ${EVE} 2`, 'post rita 2']);
    expect(await messenger.rowOf(EVE)).toMatchObject({ progress: { status: 'dead', reason } });
  });

  it('is recorded as possibly emailed if the approval was settled between two attempts', async () => {
    const messenger = givenMessenger({ snapshot: outside, answers: { email: transient() } });
    await messenger.notify(outside, [MADE]);

    const settled = snapshotAfter([externalStep(['eve@partner.example'])], cancelBy(RITA));
    await messenger.notify(settled, [MADE]);

    expect(await messenger.rowOf(EVE)).toMatchObject({
      progress: { status: 'suppressed', reason: 'settled-while-sending' },
    });
  });
});

describe('the people looked up for a message', () => {
  it('are the requester, the recipients, the people they stand in for, and those who decided', async () => {
    const snapshot = snapshotAfter(
      [userStep([ADA, BEN]), externalStep(['eve@partner.example'])],
      staffing([[ADA, delegate(CLEO)], BEN]),
      decision(BEN),
    );
    const messenger = givenMessenger({ snapshot });

    await messenger.notify(snapshot, [MADE]);

    expect([...messenger.asked].sort()).toEqual([ADA, BEN, CLEO, RITA]);
  });

  it('include the person a delegate stands in for, even if only the delegate is notified', async () => {
    const snapshot = snapshotAfter([userStep([ADA])], staffing([[ADA, delegate(CLEO)]]));
    const messenger = givenMessenger({ snapshot });

    await messenger.runTask({
      record: 'apr-1',
      planned: [{ kind: 'request', step: 0, recipient: CLEO, round: 0 }],
    });

    expect([...messenger.asked].sort()).toEqual([ADA, CLEO, RITA]);
  });
});

describe('the effects of an outcome', () => {
  const label = { type: 'add-label', label: 'approved' } as const;
  const settled = snapshotAfter(
    definition({ steps: [userStep([ADA])], terms: terms({ onApproved: [label, label] }) }),
    decision(ADA),
  );
  const SETTLED = { sequence: 6, event: { type: 'approval.settled', outcome: 'approved' } } as const;

  it('are each applied once if the outcome is delivered twice', async () => {
    const messenger = givenMessenger({ snapshot: settled });

    await messenger.notify(settled, [SETTLED]);
    await messenger.notify(settled, [SETTLED]);

    expect(messenger.calls.filter((each) => each.startsWith('effect'))).toHaveLength(2);
    const effects = messenger.all().filter(({ kind }) => kind === 'effect');
    expect(effects.map(({ progress, round }) => [progress.status, round]).sort()).toEqual([
      ['sent', 0],
      ['sent', 1],
    ]);
  });

  it('are retried after a timeout, flagged as possibly applied already, before the next one begins', async () => {
    let lost = 1;
    const messenger = givenMessenger({
      snapshot: settled,
      answers: { effect: () => (lost-- > 0 ? timedOut() : undefined) },
    });
    await messenger.notify(settled, [SETTLED]);
    const rows = messenger.all().filter(({ kind }) => kind === 'effect');
    expect(rows.map(({ progress }) => progress.status)).toEqual(['pending', 'pending']);

    messenger.clock.advance(5_000);
    await messenger.runTask({ record: 'apr-1', rows: rows.map(({ key }) => key) });

    expect(messenger.calls.filter((each) => each.startsWith('may exist'))).toEqual([
      'may exist: false',
      'may exist: true',
      'may exist: false',
    ]);
    const after = messenger.all().filter(({ kind }) => kind === 'effect');
    expect(after.map(({ progress }) => progress.status)).toEqual(['sent', 'sent']);
  });

  it('are marked as failed, with no email, if Jira or Confluence refuses them', async () => {
    const messenger = givenMessenger({ snapshot: settled, answers: { effect: refused('no-such-transition') } });

    await messenger.notify(settled, [SETTLED]);

    expect(messenger.calls.filter((each) => each.startsWith('email'))).toEqual([]);
    expect(messenger.all().filter(({ kind }) => kind === 'effect')).toMatchObject([
      { progress: { status: 'dead', reason: 'no-such-transition' } },
      { progress: { status: 'dead', reason: 'no-such-transition' } },
    ]);
  });
});

describe('the subject property', () => {
  it('is written for each newer state and never for an older one', async () => {
    const messenger = givenMessenger({ snapshot: alone, answers: { property: () => {} } });
    const later = snapshotOf([ADA], decision(ADA));
    const written = () => messenger.calls.filter((each) => each.startsWith('property'));

    await messenger.notify(alone, [MADE]);
    messenger.moveTo(later);
    await messenger.notify(later, [MADE]);
    await messenger.notify(alone, [MADE]);

    expect(written()).toEqual(['property state-property 2', `property state-property ${later.sequence}`]);
  });
});

describe('a notification to many recipients', () => {
  it('is delivered immediately if it has up to twelve rows, including the property', async () => {
    const snapshot = snapshotOf(crowd(11));
    const { notify, queue, calls } = givenMessenger({ snapshot });

    await notify(snapshot, [MADE]);

    expect(calls.length).toBe(11);
    expect(queue.tasks).toEqual([]);
  });

  it('is split into tasks of ten rows if it has thirteen rows or more', async () => {
    const snapshot = snapshotOf(crowd(12));
    const { notify, runTask, queue, calls } = givenMessenger({ snapshot });

    await notify(snapshot, [MADE]);

    expect(calls).toEqual([]);
    const tasks = queue.take('delivery');
    expect(tasks.map(({ task }) => Array.isArray(task.planned) && task.planned.length)).toEqual([10, 3]);
    for (const { task } of tasks) await runTask(task);
    expect(new Set(calls).size).toBe(12);
  });

  it('stores all rows before it queues the tasks', async () => {
    const people = crowd(13);
    const snapshot = snapshotOf(people);
    const messenger = givenMessenger({ snapshot });

    await messenger.notify(snapshot, [MADE]);
    messenger.queue.take('delivery');

    const rows = await Promise.all(people.map((person) => messenger.rowOf(person)));
    expect(rows.map((row) => row?.progress.status)).toEqual(people.map(() => 'pending'));
    expect(rows.every((row) => row?.claim === undefined)).toBe(true);
  });

  it('reaches the other recipients if one delivery fails unexpectedly', async () => {
    const snapshot = snapshotOf(crowd(3));
    const messenger = givenMessenger({
      snapshot,
      around: async ({ operation, keys }, effect) => {
        if (operation === 'createEntity' && keys.includes(messenger.keyFor(crowd(1)[0] ?? ADA))) transient()();
        return effect();
      },
    });

    await expect(messenger.notify(snapshot, [MADE])).rejects.toBeInstanceOf(TransientError);

    expect(messenger.calls.sort()).toEqual(['post person-1 2', 'post person-2 2']);
  });
});

describe('a delivery that fails', () => {
  it('with a temporary error is retried after 2, 4 and 5 seconds, and then emailed', async () => {
    const messenger = givenMessenger({ snapshot: alone, answers: { post: transient() } });

    await messenger.notify(alone, [MADE]);

    for (const seconds of [2, 4, 5]) {
      expect(messenger.queue.take('delivery')).toMatchObject([{ delaySeconds: seconds }]);
      messenger.clock.advance(seconds * 1_000);
      await messenger.wake(ADA);
    }

    expect(messenger.calls).toEqual([...Array(4).fill('post ada 2'), 'email ada 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'fallen-back', reason: 'post-failed' } });
  });

  it('because of a rate limit is retried after the requested wait', async () => {
    const messenger = givenMessenger({
      snapshot: alone,
      answers: { post: (_context, nth) => (nth === 1 ? transient(42_000)() : undefined) },
    });
    await messenger.notify(alone, [MADE]);

    await messenger.wake(ADA);
    expect(messenger.calls.length).toBe(1);
    messenger.clock.advance(42_000);
    await messenger.wake(ADA);

    expect(messenger.queue.tasks.map(({ delaySeconds }) => delaySeconds)).toEqual([42]);
    expect(messenger.calls.length).toBe(2);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'sent' } });
  });

  it('permanently is immediately followed by an email', async () => {
    const messenger = givenMessenger({ snapshot: alone, answers: { post: refused('account_inactive') } });

    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['post ada 2', 'email ada 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({
      progress: { status: 'fallen-back', reason: 'account_inactive' },
    });
  });

  it('permanently both in Slack and by email is marked as failed', async () => {
    const messenger = givenMessenger({
      snapshot: alone,
      answers: { post: refused('account_inactive'), email: refused('jira-404') },
    });

    await messenger.notify(alone, [MADE]);

    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'dead', reason: 'jira-404' } });
    // The notice to the requester fails on both routes too.
    expect(messenger.log.events().filter((event) => event === 'delivery-failed')).toHaveLength(4);
  });

  it('with a timeout in Slack is followed by an email, never by a second post', async () => {
    const messenger = givenMessenger({ snapshot: alone, answers: { post: timedOut } });

    await messenger.notify(alone, [MADE]);
    messenger.clock.advance(3_600_000);
    await messenger.wake(ADA);
    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['post ada 2', 'email ada 2']);
  });

  it('with a timeout on the email is marked as failed, with no second email', async () => {
    const messenger = givenMessenger({ snapshot: alone, answers: { post: timedOut, email: timedOut } });

    await messenger.notify(alone, [MADE]);
    messenger.clock.advance(3_600_000);
    await messenger.wake(ADA);

    expect(messenger.calls).toEqual(['post ada 2', 'email ada 2', 'post rita 2', 'email rita 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'dead', reason: 'answer-not-seen' } });
  });

  it('while writing a comment looks for the comment before writing it again', async () => {
    const closed = snapshotOf([ADA], decision(ADA));
    const messenger = givenMessenger({
      snapshot: closed,
      answers: { comment: (_context, nth) => (nth === 1 ? transient()() : undefined) },
    });

    await messenger.notify(closed, [{ sequence: 5, event: { type: 'approval.settled', outcome: 'approved' } }]);

    expect(messenger.calls.filter((each) => each.startsWith('comment')).length).toBe(2);
    expect(messenger.calls).toContain('may exist: true');
  });
});

describe('a delivery task', () => {
  it('for a missing approval is logged and dropped', async () => {
    const { runTask, moveTo, log } = givenMessenger({ snapshot: alone });
    moveTo(undefined);

    await runTask({ record: 'apr-1', rows: ['x'] });

    expect(log.events()).toEqual(['delivery-without-record']);
  });

  it('with an unknown shape is refused', async () => {
    const { runTask } = givenMessenger({ snapshot: alone });

    await expect(runTask({ rows: [] })).rejects.toBeInstanceOf(InvalidInputError);
  });

  it('for missing rows does nothing', async () => {
    const { wake, calls } = givenMessenger({ snapshot: alone });

    await wake(ADA, BEN);

    expect(calls).toEqual([]);
  });
});

describe('a reminder', () => {
  const reminded = snapshotOf([ADA, BEN], reminder(asker(RITA)));
  const over = snapshotOf([ADA, BEN], reminder(asker(RITA)), cancelBy(RITA));
  const remindedBy = { type: 'account', accountId: RITA } as const;
  const REMINDED: NumberedEvent = { sequence: 3, event: { type: 'step.reminded', step: 0, number: 1, by: remindedBy } };
  const CANCELLED: NumberedEvent = {
    sequence: 4,
    event: { type: 'approval.closed', outcome: 'cancelled', by: remindedBy },
  };

  it('is updated once in Slack when the approval is canceled', async () => {
    const messenger = givenMessenger({ snapshot: reminded });
    await messenger.notify(reminded, [REMINDED]);
    messenger.calls.length = 0;

    await messenger.notify(over, [CANCELLED]);
    await messenger.notify(over, [CANCELLED]);

    const key = messenger.keyFor(ADA, { kind: 'reminder', round: 1 });
    expect(messenger.calls.filter((each) => each.startsWith('update'))).toEqual(['update ada 5', 'update ben 5']);
    expect(await messenger.notifications.load(key)).toMatchObject({ progress: { status: 'updated' } });
  });

  it('is not created by a cancellation', async () => {
    const messenger = givenMessenger({ snapshot: over });

    await messenger.notify(over, [CANCELLED]);

    expect(await messenger.notifications.load(messenger.keyFor(ADA, { kind: 'reminder', round: 1 }))).toBeUndefined();
  });
});
