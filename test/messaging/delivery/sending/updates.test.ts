import { describe, expect, it } from 'vitest';
import { ConflictError } from '../../../../src/base/shared/errors';
import {
  ADA,
  ANY,
  BEN,
  decision,
  definition,
  personOutsideSlack,
  RITA,
  slackMessage,
  terms,
  userStep,
} from '../../../support/builders';
import { asker, resubmission, withdrawal } from '../../../support/commands';
import { givenMessenger, MADE, refused, snapshotAfter, snapshotOf, timedOut, transient } from '../messenger';

const alone = snapshotOf([ADA]);

describe('a message update', () => {
  const later = snapshotOf([ADA, BEN], decision(BEN));

  async function givenPosted(answers: Parameters<typeof givenMessenger>[0]['answers'] = {}) {
    const first = snapshotOf();
    const messenger = givenMessenger({ snapshot: first, answers });
    await messenger.notify(first, [MADE]);
    messenger.calls.length = 0;
    messenger.moveTo(later);
    return messenger;
  }

  it('shows the newest state in the existing message', async () => {
    const { notify, calls, rowOf } = await givenPosted();

    await notify(later, [MADE]);

    expect(calls.sort()).toEqual(['update ada 3', 'update ben 3']);
    expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'updated' }, shown: 3, wanted: 3 });
  });

  it('is skipped for an older state', async () => {
    const { notify, calls } = await givenPosted();
    await notify(later, [MADE]);
    calls.length = 0;

    await notify(snapshotOf(), [MADE]);

    expect(calls).toEqual([]);
  });

  it.each([
    ['edit_window_closed', ['post ada 3', 'post ben 3'], { status: 'sent' }],
    ['channel_not_found', ['post ada 3', 'post ben 3'], { status: 'sent' }],
    ['message_not_found', ['post ada 3'], { status: 'dead', reason: 'message_not_found' }],
  ])(
    'that fails with %s is replaced by a new message if buttons are needed or the old ones would mislead',
    async (code, posts, ofBen) => {
      const { notify, wake, calls, rowOf } = await givenPosted({ update: refused(code) });

      await notify(later, [MADE]);
      await wake(ADA, BEN);

      expect(calls.sort()).toEqual([...posts, 'update ada 3', 'update ben 3']);
      expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'sent' }, shown: 3, lost: [{ channel: 'D1' }] });
      expect(await rowOf(BEN)).toMatchObject({ progress: ofBen });
    },
  );

  it('leads to an email if Slack also refuses a new message, unless the recipient has decided', async () => {
    const { notify, calls, rowOf } = await givenPosted({
      update: refused('channel_not_found'),
      post: ({ snapshot }) => snapshot.sequence === 3 && refused('channel_not_found')(),
    });

    await notify(later, [MADE]);

    expect(calls.filter((each) => each.startsWith('email'))).toEqual(['email ada 3']);
    expect(await rowOf(BEN)).toMatchObject({ progress: { status: 'dead', reason: 'channel_not_found' } });
  });

  it('becomes a new message if the old one was deleted and the recipient is asked again', async () => {
    const { notify, calls, rowOf } = await givenPosted({ update: refused('message_not_found') });
    await notify(later, [MADE]);
    calls.length = 0;

    await notify(snapshotOf([ADA, BEN], decision(BEN), withdrawal(BEN)), [MADE]);

    expect(calls).toContain('post ben 4');
    expect(await rowOf(BEN)).toMatchObject({ progress: { status: 'sent' }, asks: true });
  });

  it('is retried if Slack does not respond', async () => {
    const messenger = await givenPosted({ update: (_context, nth) => (nth <= 2 ? timedOut() : undefined) });

    await messenger.notify(later, [MADE]);
    messenger.clock.advance(5_000);
    await messenger.wake(ADA, BEN);

    expect(messenger.calls.length).toBe(4);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'updated' }, shown: 3 });
  });
});

describe('the inbox of a person', () => {
  const first = snapshotOf();
  const later = snapshotOf([ADA, BEN], decision(ADA));

  it.each([
    ['notified in Slack', {}],
    ['notified by email', { personOf: personOutsideSlack }],
    ['who could not be notified', { answers: { post: refused('x'), email: refused('y') } }],
  ])('%s contains only requests that they can still answer', async (_how, way) => {
    const messenger = givenMessenger({ snapshot: first, ...way });
    const inbox = async () => (await messenger.notifications.loadOpenRequests(ADA)).length;

    await messenger.notify(first, [MADE]);
    expect(await inbox()).toBe(1);
    messenger.moveTo(later);
    await messenger.notify(later, [MADE]);
    expect(await inbox()).toBe(0);
    await messenger.notify(first, [MADE]);
    expect(await inbox()).toBe(0);
  });
});

describe('a request that became obsolete before it was sent', () => {
  const either = definition({ steps: [userStep([ADA, BEN], ANY)], terms: terms({ undoMinutes: 10 }) });
  const over = snapshotAfter(either, decision(ADA));
  const again = snapshotAfter(either, decision(ADA), withdrawal(ADA));

  async function givenSuppressed(answers: Parameters<typeof givenMessenger>[0]['answers'] = {}) {
    const messenger = givenMessenger({ snapshot: over, answers });
    await messenger.notify(over, [MADE]);
    expect(await messenger.rowOf(BEN)).toMatchObject({ progress: { status: 'suppressed' }, asks: false });
    messenger.moveTo(again);
    return messenger;
  }

  it('is sent if the decision is withdrawn', async () => {
    const messenger = await givenSuppressed();

    await messenger.notify(again, [MADE]);

    expect(messenger.calls.filter((each) => each.includes(BEN))).toEqual([`post ben ${again.sequence}`]);
    expect(await messenger.rowOf(BEN)).toMatchObject({ progress: { status: 'sent' }, asks: true });
  });

  it('is emailed instead of posted again if the first post timed out', async () => {
    const first = snapshotAfter(either);
    const messenger = givenMessenger({
      snapshot: first,
      answers: { post: timedOut, email: () => transient(60_000)() },
    });
    await messenger.notify(first, [MADE]);
    messenger.moveTo(over);
    await messenger.notify(over, [MADE]);
    expect(await messenger.rowOf(BEN)).toMatchObject({
      progress: { status: 'suppressed', fallback: 'answer-not-seen' },
    });

    messenger.moveTo(again);
    messenger.clock.advance(60_000);
    await messenger.notify(again, [MADE]);

    const toBen = messenger.calls.filter((each) => each.includes(BEN)).map((each) => each.split(' ')[0]);
    expect(toBen).toEqual(['post', 'email', 'email']);
  });

  it('stays unsent as long as the decision is not withdrawn', async () => {
    const messenger = await givenSuppressed();

    await messenger.notify(over, [MADE]);

    expect(messenger.calls.filter((each) => each.includes(BEN))).toEqual([]);
  });
});

describe('an approver who is asked again', () => {
  const first = snapshotOf();
  const round = (...more: readonly Parameters<typeof snapshotOf>[1][]) =>
    snapshotOf([ADA, BEN], ...more.flatMap((each) => (each === undefined ? [] : [each])));
  const returned = decision(ADA, 'request-changes');
  const submitted = resubmission(asker(RITA), first.approval.basis);
  const RESUBMITTED = { sequence: 9, event: { type: 'step.resubmitted', step: 0, by: RITA } } as const;

  it('gets a new message, and the old one is updated', async () => {
    const messenger = givenMessenger({ snapshot: first });
    await messenger.notify(first, [MADE]);
    const second = round(returned, submitted);
    messenger.moveTo(second);
    messenger.calls.length = 0;

    await messenger.notify(second, [RESUBMITTED]);

    expect(messenger.calls.filter((each) => each.includes(BEN)).sort()).toEqual([
      `post ben ${second.sequence}`,
      `update ben ${second.sequence}`,
    ]);
    expect(await messenger.rowOf(BEN)).toMatchObject({ asks: false });
    expect(await messenger.rowOf(BEN, { round: 1 })).toMatchObject({ asks: true });
  });

  it('twice in a row gets one new message, for the latest round', async () => {
    const messenger = givenMessenger({ snapshot: first });
    await messenger.notify(first, [MADE]);
    const third = round(returned, submitted, returned, submitted);
    messenger.moveTo(third);
    messenger.calls.length = 0;

    await messenger.notify(third, [RESUBMITTED, { ...RESUBMITTED, sequence: 12 }]);

    expect(messenger.calls.filter((each) => each.includes(BEN)).sort()).toEqual([
      `post ben ${third.sequence}`,
      `update ben ${third.sequence}`,
    ]);
    expect(await messenger.rowOf(BEN, { round: 1 })).toMatchObject({
      progress: { status: 'suppressed', reason: 'asked-anew-before-sent' },
    });
  });
});

describe('a row claimed by another invocation', () => {
  const newer = snapshotOf([ADA, BEN], decision(BEN));
  const first = snapshotOf();

  it('is checked again when the claim expires', async () => {
    const messenger = givenMessenger({
      snapshot: first,
      answers: { post: () => messenger.runTask({ record: 'apr-1', rows: [messenger.keyFor(ADA)] }) },
    });
    messenger.moveTo(newer);

    await messenger.runTask({
      record: 'apr-1',
      planned: [{ kind: 'request', step: 0, recipient: ADA, round: 0 }],
    });

    expect(messenger.calls).toEqual(['post ada 3']);
    expect(messenger.queue.tasks.map(({ delaySeconds }) => delaySeconds)).toEqual([61]);
  });

  it('is updated to a newer state by the invocation that holds the claim', async () => {
    const messenger = givenMessenger({
      snapshot: first,
      answers: {
        async post({ row }) {
          if (row.recipient !== ADA) return;
          messenger.moveTo(newer);
          await messenger.wake(ADA);
        },
      },
    });

    await messenger.notify(first, [MADE]);

    expect(messenger.calls.filter((each) => each.includes('ada'))).toEqual(['post ada 2', 'update ada 3']);
    expect(await messenger.rowOf(ADA)).toMatchObject({ shown: 3, wanted: 3 });
  });

  it('is updated once for each newer state requested in the meantime', async () => {
    const newest = snapshotOf([ADA, BEN], decision(BEN), decision(ADA, 'reject'));
    const requested = [newer, newest];
    const requestNext = async () => {
      const next = requested.shift();
      if (next === undefined) return;
      messenger.moveTo(next);
      await messenger.wake(ADA);
    };
    const messenger = givenMessenger({
      snapshot: first,
      answers: { post: ({ row }) => (row.recipient === ADA ? requestNext() : undefined), update: requestNext },
    });

    await messenger.notify(first, [MADE]);

    expect(messenger.calls.filter((each) => each.includes('ada'))).toEqual([
      'post ada 2',
      'update ada 3',
      `update ada ${newest.sequence}`,
    ]);
  });

  it('is emailed once after the claim expires if that invocation crashed while posting', async () => {
    const neverEnds = new Promise(() => {});
    const messenger = givenMessenger({ snapshot: alone, answers: { post: () => neverEnds } });
    void messenger.notify(alone, [MADE]);
    await new Promise((resolve) => setImmediate(resolve));

    await messenger.wake(ADA);
    messenger.clock.advance(60_000);
    await messenger.wake(ADA);
    await messenger.wake(ADA);

    expect(messenger.calls).toEqual(['post ada 2', 'email ada 2']);
  });
});

describe('an unreliable store', () => {
  it('is retried until the outcome of a post is stored', async () => {
    let failures = 3;
    const messenger = givenMessenger({
      snapshot: alone,
      around: async ({ operation }, effect) => {
        if (operation === 'commit' && failures-- > 0) transient()();
        return effect();
      },
    });

    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['post ada 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'sent' } });
    expect(messenger.log.events().filter((event) => event === 'outcome-not-stored')).toHaveLength(3);
  });

  it('causes no second post if a write succeeds but its response is lost', async () => {
    let lost = 1;
    const messenger = givenMessenger({
      snapshot: alone,
      around: async ({ operation }, effect) => {
        const answer = effect();
        if (operation === 'commit' && lost-- > 0) transient()();
        return answer;
      },
    });

    await messenger.notify(alone, [MADE]);

    expect(messenger.calls).toEqual(['post ada 2']);
    expect(await messenger.rowOf(ADA)).toMatchObject({ progress: { status: 'sent' }, version: 2 });
  });

  it('causes a ConflictError, and leaves no claim, if the row changes on every attempt', async () => {
    const messenger = givenMessenger({
      snapshot: alone,
      around: async ({ operation }, effect) => (operation === 'commit' ? lose(effect) : effect()),
    });
    const lose = async <T>(effect: () => T): Promise<T> => {
      const row = await messenger.rowOf(ADA);
      if (row !== undefined) await messenger.notifications.replace(row);
      return effect();
    };
    const { claim: _, ...row } = {
      ...(await firstRow(messenger)),
      progress: { status: 'sent' as const },
      slack: slackMessage(),
      shown: 1,
    };
    await messenger.notifications.create(row);

    await expect(messenger.wake(ADA)).rejects.toBeInstanceOf(ConflictError);

    expect(messenger.calls).toEqual([]);
    expect((await messenger.rowOf(ADA))?.claim).toBeUndefined();
  });
});

async function firstRow({ keyFor }: ReturnType<typeof givenMessenger>) {
  const other = givenMessenger({ snapshot: alone });
  await other.notify(alone, [MADE]);
  const row = await other.rowOf(ADA);
  if (row === undefined) throw new Error('the row is there');
  return { ...row, key: keyFor(ADA), wanted: 2 };
}
