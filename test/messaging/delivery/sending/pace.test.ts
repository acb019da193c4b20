import { describe, expect, it } from 'vitest';
import { CLAIM_MS } from '../../../../src/base/runtime/claim';
import { type AccountId, type Instant, toApprovalId, toSlackTeamId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { toDeliveryTasks } from '../../../../src/messaging/delivery/due';
import type { Pauses } from '../../../../src/messaging/delivery/sending/deliver-batch';
import { ADA, BEN, crowd, decision } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { NO_STALLS } from '../../../support/no-stalls';
import { givenMessenger, MADE, snapshotOf, transient } from '../messenger';

const TEAM = toSlackTeamId('T1');
const SITE = { mode: 'direct', workspaces: [{ team: TEAM }] } as const;
const alone = snapshotOf([ADA]);
const manyReaders = snapshotOf(crowd(11));

type Messenger = ReturnType<typeof givenMessenger>;

const takeRetries = ({ queue }: Messenger) =>
  queue.take('delivery').map(({ task, delaySeconds }) => ({ rows: [task.rows].flat().length, delaySeconds }));

/** Slack accepts no posts before `until`. */
function pausing(until: Instant) {
  const pause = { until, read: [] as string[] };
  const pauses: Pauses = {
    refs: (teams) => teams.map((team) => ({ key: `pause-of-${team}` })),
    learn: (_teams, values) => pause.read.push(...values.keys()),
    until: () => pause.until,
    stalls: NO_STALLS,
  };
  return { pause, pauses };
}

describe('rows that have to wait', () => {
  it('until the same time are queued together, ten per task', async () => {
    const messenger = givenMessenger({ snapshot: manyReaders, answers: { post: transient(42_000) } });

    await messenger.notify(manyReaders, [MADE]);

    expect(takeRetries(messenger)).toEqual([
      { rows: 10, delaySeconds: 42 },
      { rows: 1, delaySeconds: 42 },
    ]);
  });

  it('until different times are queued in separate tasks', async () => {
    const snapshot = snapshotOf(crowd(4));
    const messenger = givenMessenger({
      snapshot,
      answers: { post: (_context, nth) => transient(nth % 2 === 0 ? 10_000 : 20_000)() },
    });

    await messenger.notify(snapshot, [MADE]);

    expect(takeRetries(messenger)).toEqual([
      { rows: 2, delaySeconds: 20 },
      { rows: 2, delaySeconds: 10 },
    ]);
  });

  it('are queued again even if another row fails unexpectedly', async () => {
    const snapshot = snapshotOf([ADA, BEN]);
    const messenger = givenMessenger({
      snapshot,
      answers: { post: transient(42_000) },
      around: async ({ operation, keys }, effect) => {
        if (operation === 'createEntity' && keys.includes(messenger.keyFor(BEN))) throw new RangeError('a defect');
        return effect();
      },
    });

    await expect(messenger.notify(snapshot, [MADE])).rejects.toBeInstanceOf(RangeError);

    expect(takeRetries(messenger)).toEqual([{ rows: 1, delaySeconds: 42 }]);
  });
});

it('puts rows of different approvals into separate tasks', () => {
  const [one, other] = [toApprovalId('apr-1'), toApprovalId('apr-2')];
  const due = Array.from({ length: 23 }, (_, n) => ({ key: `row-${n}`, record: n % 2 === 0 ? one : other }));

  const tasks = toDeliveryTasks(due);

  expect(tasks.map(({ record, rows }) => [record, rows?.length])).toEqual([
    [one, 10],
    [one, 2],
    [other, 10],
    [other, 1],
  ]);
  expect(tasks.flatMap(({ rows }) => rows).toSorted()).toEqual(due.map(({ key }) => key).toSorted());
});

describe('a person whose Slack user is not known yet', () => {
  async function given(retryAfterMs: number) {
    const unresolved = (accountId: AccountId) => ({ accountId, slack: { type: 'unresolved', retryAfterMs } }) as const;
    const writes: string[] = [];
    const messenger = givenMessenger({
      snapshot: alone,
      personOf: unresolved,
      around: async ({ operation, keys }, effect) => {
        const isAda = keys.includes(messenger.keyFor(ADA));
        if (isAda && (operation === 'createEntity' || operation === 'commit')) writes.push(operation);
        return effect();
      },
    });
    await messenger.notify(alone, [MADE]);
    return { ...messenger, messenger, writes };
  }

  it('has their row created as already deferred, without a delivery attempt', async () => {
    const { messenger, writes, calls, rowOf } = await given(60_000);

    expect(writes).toEqual(['createEntity']);
    expect(calls).toEqual([]);
    const row = await rowOf(ADA);
    expect(row).toMatchObject({ progress: { status: 'pending' }, attempts: 0, retryAt: START + 60_000 });
    expect(row?.claim).toBeUndefined();
    expect(takeRetries(messenger)).toEqual([{ rows: 1, delaySeconds: 60 }]);
  });

  it('costs one write for each failed lookup and none in between', async () => {
    const { messenger, writes, clock, wake } = await given(60_000);
    takeRetries(messenger);

    await wake(ADA);
    expect([writes.length, takeRetries(messenger).length]).toEqual([1, 0]);
    for (let time = 1; time <= 20; time += 1) {
      clock.advance(60_000);
      await wake(ADA);
      expect([writes.length, takeRetries(messenger).length]).toEqual([1 + time, 1]);
    }
    expect(messenger.calls).toEqual([]);
  });

  it('costs no extra write if the wait is only seconds', async () => {
    const { messenger, writes, clock, wake } = await given(10_000);

    for (let time = 1; time <= 5; time += 1) {
      expect([writes, takeRetries(messenger)]).toEqual([['createEntity'], [{ rows: 1, delaySeconds: 10 }]]);
      clock.advance(10_000);
      await wake(ADA);
    }
  });
});

describe('a rate limit that another invocation ran into', () => {
  it('is read in the same batch as the rows, and defers posts without claiming them', async () => {
    const { pause, pauses } = pausing(START + 30_000);
    let reads = 0;
    const messenger = givenMessenger({
      snapshot: alone,
      site: SITE,
      pauses,
      around: async ({ operation, keys }, effect) => {
        if (operation === 'getMany' && keys.includes(`pause-of-${TEAM}`)) reads += 1;
        return effect();
      },
    });

    await messenger.notify(alone, [MADE]);
    expect([messenger.calls, reads]).toEqual([[], 1]);
    expect((await messenger.rowOf(ADA))?.claim).toBeUndefined();
    expect(takeRetries(messenger)).toEqual([{ rows: 1, delaySeconds: 30 }]);

    messenger.clock.advance(30_000);
    await messenger.wake(ADA);
    expect(messenger.calls).toEqual(['post ada 2']);
    expect(pause.read).toContain(messenger.keyFor(ADA));
  });

  it('defers updates too', async () => {
    const { pause, pauses } = pausing(0);
    const messenger = givenMessenger({ snapshot: alone, site: SITE, pauses });
    await messenger.notify(alone, [MADE]);
    const later = snapshotOf([ADA], decision(ADA));
    messenger.moveTo(later);
    pause.until = START + 30_000;

    await messenger.notify(later, [MADE]);
    expect(messenger.calls).toEqual(['post ada 2']);
    messenger.clock.advance(30_000);
    await messenger.wake(ADA);

    expect(messenger.calls).toEqual(['post ada 2', `update ada ${later.sequence}`]);
  });

  it('defers all remaining rows if it occurs in the middle of a batch', async () => {
    const { pause, pauses } = pausing(0);
    const messenger = givenMessenger({
      snapshot: manyReaders,
      site: SITE,
      pauses,
      answers: {
        post() {
          pause.until = START + 30_000;
          transient(30_000)();
        },
      },
    });

    await messenger.notify(manyReaders, [MADE]);

    expect(messenger.calls.length).toBe(4);
    expect(takeRetries(messenger).map(({ rows }) => rows)).toEqual([10, 1]);
  });
});

it('leaves rows to another invocation if time runs short', async () => {
  const people = crowd(12);
  const snapshot = snapshotOf(people);
  const messenger = givenMessenger({ snapshot, answers: { post: () => messenger.clock.advance(4_000) } });
  await messenger.notify(snapshot, [MADE]);
  const [first] = messenger.queue.take('delivery');

  await messenger.runTask(first?.task);

  expect(messenger.calls.length).toBeLessThan(10);
  const left = takeRetries(messenger);
  expect(left).toEqual([{ rows: 10 - messenger.calls.length, delaySeconds: 1 }]);
  expect(messenger.all().every(({ claim }) => claim === undefined)).toBe(true);
});

describe('the outcome of a successful post while the store refuses writes', () => {
  async function given(refusals: number) {
    let left = refusals;
    const waits: number[] = [];
    const messenger = givenMessenger({
      snapshot: alone,
      wait: async (maxMs) => {
        waits.push(maxMs);
        messenger.clock.advance(maxMs);
      },
      around: async ({ operation, keys }, effect) => {
        if (operation === 'commit' && keys.includes(messenger.keyFor(ADA)) && --left >= 0) {
          throw new TransientError('store: TOO_MANY_REQUESTS', { retryAfterMs: 5_000 });
        }
        return effect();
      },
    });
    const told = await messenger.notify(alone, [MADE]).then(
      () => 'told',
      () => 'failed',
    );
    return { ...messenger, told, waits };
  }

  it('is stored once writes succeed again, without an email', async () => {
    const { calls, rowOf, told, waits } = await given(7);

    expect([told, calls]).toEqual(['told', ['post ada 2']]);
    expect(waits).toEqual([250, 500, 1_000, 2_000, 4_000, 5_000, 5_000]);
    expect(await rowOf(ADA)).toMatchObject({ progress: { status: 'sent' }, shown: 2 });
  });

  it('is abandoned well before the claim expires', async () => {
    const { clock, calls, rowOf, told, waits } = await given(Number.POSITIVE_INFINITY);

    expect([told, calls]).toEqual(['failed', ['post ada 2']]);
    expect(clock.now() - START).toBeLessThan(35_001);
    expect(waits.length).toBeLessThanOrEqual(12);
    expect(await rowOf(ADA)).toMatchObject({ claim: { doing: 'post', until: START + CLAIM_MS } });
  });
});
