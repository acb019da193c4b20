import { describe, expect, it } from 'vitest';
import type { AssignmentEvent } from '../../../src/assignments/schema/event-schema';
import { pool as poolSchema } from '../../../src/assignments/schema/pool-schema';
import { assignmentCodec } from '../../../src/assignments/store/store';
import { matchesOf } from '../../../src/assignments/team-load/core/matches';
import { samplesOf } from '../../../src/assignments/team-load/core/samples';
import { createMetrics } from '../../../src/assignments/team-load/metrics';
import type { Store } from '../../../src/base/ports';
import { toAuditWrite } from '../../../src/base/runtime/audit';
import { toAccountId } from '../../../src/base/shared/brand';
import { fakeClock, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { officeHoursIn } from '../../support/spread-team';
import { assignment, HOUR_MS, item, NOW } from '../core/given-assignment';

const ANA = toAccountId('ana');
const BERT = toAccountId('bert');
const POOL = poolSchema.parse({ id: 'pool-1', name: 'Support', lead: 'lea', members: [] });
const CHOICE = {
  type: 'assignment.resolved',
  to: ANA,
  table: 1,
  rule: 0,
  ruleName: 'constructor',
  pool: POOL.id,
  candidates: [],
} as const;
const EVENTS = {
  created: { type: 'assignment.requested', cause: 'created', key: 'SHOP-1' },
  asked: { type: 'assignment.requested', cause: 'asked', key: 'SHOP-1' },
  offered: { ...CHOICE, outcome: 'offered' },
  assigned: { ...CHOICE, outcome: 'assigned' },
  waiting: { ...CHOICE, outcome: 'waiting' },
  shadow: { ...CHOICE, outcome: 'shadow' },
  accepted: { type: 'assignment.accepted', by: ANA },
  declined: { type: 'assignment.rejected', who: ANA, because: 'declined' },
  away: { type: 'assignment.rejected', who: ANA, because: 'away' },
  chosen: { type: 'assignment.reassigned', to: ANA, how: 'chosen' },
  overridden: { type: 'assignment.overridden', to: ANA },
  released: { type: 'assignment.released', by: ANA },
  started: { type: 'assignment.started' },
  startedInTime: { type: 'assignment.started', isInTime: true },
  startedLate: { type: 'assignment.started', isInTime: false },
  reminded: { type: 'assignment.reminded', who: ANA, to: ANA },
  offShift: { type: 'assignment.rejected', who: ANA, because: 'off-shift' },
  changed: { type: 'assignment.withdrawn', because: 'changed' },
  handedOver: { type: 'assignment.reassigned', from: ANA, to: BERT, how: 'accepted' },
  timedOut: { type: 'assignment.rejected', who: ANA, because: 'timed-out' },
  pagedAgain: { type: 'assignment.paged', to: ANA },
  bertPaged: { type: 'assignment.paged', to: BERT, isFirst: true, pool: POOL.id },
  bertAccepted: { type: 'assignment.accepted', by: BERT },
  bertDeclined: { type: 'assignment.rejected', who: BERT, because: 'declined' },
} satisfies Record<string, AssignmentEvent>;

it.each<[readonly (keyof typeof EVENTS)[], string]>([
  [['created', 'offered', 'accepted', 'started', 'started'], 'routed offered taken accepted started'],
  [
    ['created', 'offered', 'declined', 'asked', 'offered', 'accepted'],
    'routed offered declined offered taken accepted',
  ],
  [['created', 'assigned', 'asked', 'offered', 'accepted'], 'routed offered accepted'],
  [['created', 'offered', 'away', 'waiting', 'overridden'], 'routed offered moved overridden'],
  [['created', 'offered', 'released', 'asked', 'offered', 'accepted'], 'routed offered offered accepted'],
  [['created', 'waiting', 'chosen'], 'routed'],
  [['created', 'asked', 'offered', 'accepted'], 'offered accepted'],
  [['created', 'offered', 'offShift', 'offered', 'changed', 'changed'], 'routed offered moved offered moved'],
  [['created', 'offered', 'accepted', 'changed'], 'routed offered taken accepted'],
  [['asked', 'assigned', 'startedInTime'], 'started-in-time'],
  [['asked', 'assigned', 'startedLate'], 'started-late'],
  [['asked', 'assigned', 'reminded', 'reminded', 'startedLate'], 'started-late'],
  [['asked', 'assigned', 'reminded', 'handedOver', 'startedInTime'], 'started-late handed-over started-in-time'],
  [['asked', 'offered', 'timedOut', 'waiting', 'bertPaged', 'bertAccepted'], 'offered missed offered accepted'],
  [['asked', 'offered', 'timedOut', 'waiting', 'pagedAgain', 'accepted'], 'offered missed offered accepted'],
  [['asked', 'offered', 'timedOut', 'waiting', 'pagedAgain', 'declined'], 'offered missed'],
  [['asked', 'waiting', 'bertPaged', 'offered', 'bertDeclined', 'accepted'], 'offered offered declined accepted'],
  [['asked', 'offered', 'accepted', 'asked', 'waiting', 'accepted'], 'offered accepted'],
  [['created', 'shadow', 'overridden', 'started'], ''],
])('turns the events %j into the measures "%s"', (names, measures) => {
  const entries = names.map((name) => ({ at: NOW, event: EVENTS[name] }));
  expect(
    samplesOf(entries, NOW)
      .map(({ measure }) => measure)
      .join(' '),
  ).toBe(measures);
});

it('leaves work in its pool if a rule in shadow mode would choose another', () => {
  const samplesWith = (...dryRun: readonly AssignmentEvent[]) => {
    const events = [EVENTS.created, EVENTS.offered, EVENTS.accepted, ...dryRun, EVENTS.overridden, EVENTS.started];
    const entries = events.map((event) => ({ at: NOW, event }));
    return samplesOf(entries, NOW);
  };

  expect(samplesWith(EVENTS.asked, { ...EVENTS.shadow, pool: 'pool-2' })).toEqual(samplesWith());
});

it('counts a hand-over for the pool that had the work item', () => {
  const events = [
    EVENTS.assigned,
    EVENTS.asked,
    { ...EVENTS.offered, pool: 'pool-2' },
    EVENTS.accepted,
    EVENTS.handedOver,
  ];
  const entries = events.map((event) => ({ at: NOW, event }));

  expect(samplesOf(entries, NOW).at(-1)).toMatchObject({ measure: 'handed-over', pool: POOL.id });
});

it.each([
  ['missed their offer', [EVENTS.offered, EVENTS.timedOut], [EVENTS.accepted]],
  ['was added by paging', [], [EVENTS.bertPaged, EVENTS.bertAccepted]],
])(
  'counts the yes of a person who %s for their pool, while the work waits in the fallback pool',
  (_, before, after) => {
    const events = [EVENTS.created, ...before, { ...EVENTS.waiting, pool: 'pool-2' }, ...after];
    const entries = events.map((event) => ({ at: NOW, event }));

    expect(new Set(samplesOf(entries, NOW).map(({ pool }) => pool))).toEqual(new Set([POOL.id]));
  },
);

it('counts a work item once for each rule that applied, unless it has a security level', () => {
  const events = [
    EVENTS.created,
    EVENTS.offered,
    EVENTS.declined,
    EVENTS.offered,
    { ...EVENTS.offered, ruleName: 'Bugs' },
  ];
  const entries = events.map((event, at) => ({ at, event }));

  expect(matchesOf(entries, { space: '1' })).toEqual([
    { space: '1', rule: 'constructor', at: 1 },
    { space: '1', rule: 'Bugs', at: 4 },
  ]);
  expect(matchesOf(entries, { space: '1', security: '10' })).toEqual([]);
});

function givenLog() {
  const [clock, queue] = [fakeClock(NOW + HOUR_MS), fakeQueue()];
  const store = createMemoryStore({ clock });
  const metrics = (some: Partial<Store> = {}) =>
    createMetrics({ store: { ...store, ...some }, clock, queue, pools: { load: async () => POOL } });

  /** Stores a work item that was created and offered at the time `at`. */
  async function offer(id: number, at: number, { isRelayed = true } = {}): Promise<void> {
    const record = `asg-${id}`;
    const events = [EVENTS.created, EVENTS.offered].map((event, n) => ({
      sequence: n + 1,
      at,
      correlation: 'c',
      event,
    }));
    const state = assignment({ item: item({ id: String(id), createdAt: at }) });
    const stored = { id: record, version: 1, sequence: 2, state, outbox: isRelayed ? [] : events, commands: [] };
    await store.commit([
      { entity: 'assignment', key: record, value: { ...assignmentCodec.write(stored), version: 1 } },
      ...(isRelayed ? events : []).map((each) =>
        toAuditWrite({ ...each, record, actor: 'system', list: 'assignment' }),
      ),
    ]);
  }
  return {
    store,
    clock,
    queue,
    metrics,
    offer,
    figures: () => metrics().loadFigures(POOL, { first: '2026-12-14', last: '2026-12-14' }),
  };
}

it('counts every time in the hours of the person who has the work, and not in the pool’s', async () => {
  const createdAt = Date.parse('2026-12-14T10:00+01:00');
  const people = [{ id: ANA, hours: officeHoursIn('Europe/Berlin') }];
  const pool = poolSchema.parse({ ...POOL, hours: officeHoursIn('America/New_York'), people });
  const clock = fakeClock(createdAt + 2 * HOUR_MS);
  const store = createMemoryStore({ clock });
  const minutes = { created: 0, offered: 2, accepted: 30, started: 40 };
  const state = assignment({ item: item({ id: '1', createdAt }) });
  const stored = { id: 'asg-1', version: 1, sequence: 4, state, outbox: [], commands: [] };
  await store.commit([
    { entity: 'assignment', key: 'asg-1', value: { ...assignmentCodec.write(stored), version: 1 } },
    ...(['created', 'offered', 'accepted', 'started'] as const).map((name, index) => {
      const entry = { sequence: index + 1, at: createdAt + minutes[name] * 60_000, event: EVENTS[name] };
      return toAuditWrite({ ...entry, correlation: 'c', record: 'asg-1', actor: 'system', list: 'assignment' });
    }),
  ]);

  const metrics = createMetrics({ store, clock, queue: fakeQueue(), pools: { load: async () => pool } });
  const { total, people: rows } = await metrics.loadFigures(pool, { first: '2026-12-14', last: '2026-12-14' });

  const times = [total.toRoute, total.toAccept, total.toStart, total.toAnswer, rows[0]?.toAnswer];
  expect(times.map((time) => Number(time?.medianSeconds) / 60)).toEqual([2, 30, 40, 28, 28]);
});

describe('a metrics update', () => {
  it('counts each event once, even after a crash followed by two concurrent runs', async () => {
    const { metrics, offer, figures, clock, store } = givenLog();
    await offer(1, NOW);
    const createEntity: Store['createEntity'] = (entity, key, value) =>
      key === 'progress' ? Promise.reject(new Error('died')) : store.createEntity(entity, key, value);
    await expect(metrics({ createEntity }).update()).rejects.toThrow('died');
    await offer(2, clock.now());
    clock.advance(HOUR_MS);
    await Promise.all([metrics().update(), metrics().update()]);

    expect((await figures()).total.offers).toBe(2);
  });

  it('counts a space’s stored and newer work items by rule, for 30 days', async () => {
    const { metrics, offer, clock } = givenLog();
    const { space } = item();
    await offer(1, NOW);
    await metrics().update();
    clock.advance(48 * HOUR_MS);
    await offer(2, clock.now());

    expect(await metrics().loadRuleCounts(space)).toEqual({
      since: '2026-12-14',
      rules: [{ name: 'constructor', count: 2 }],
    });
    expect(await metrics().loadRuleCounts('other')).toEqual({ rules: [] });
    clock.advance(29 * 24 * HOUR_MS);
    expect(await metrics().loadRuleCounts(space)).toMatchObject({ since: '2026-12-16', rules: [{ count: 1 }] });
  });

  it('counts repairs, which are stored in a separate audit list', async () => {
    const { metrics, figures, store } = givenLog();
    const event: AssignmentEvent = { type: 'assignment.repaired', cause: 'late-write', key: 'SHOP-1', pool: POOL.id };
    await store.commit([
      toAuditWrite({ record: 'asg-1', sequence: 5, at: NOW, actor: 'system', correlation: 'c', list: 'repair', event }),
    ]);
    await metrics().update();

    expect((await figures()).total.repairs).toBe(1);
  });

  it('waits for an event that is relayed hours late', async () => {
    const { metrics, offer, figures, clock } = givenLog();
    await offer(1, NOW, { isRelayed: false });
    await offer(2, NOW + 1);
    clock.advance(5 * HOUR_MS);
    await metrics().update();
    await offer(1, NOW);
    await metrics().update();

    expect((await figures()).total.offers).toBe(2);
  });

  it('catches up in steps after skipped runs, and reports how far it has counted', async () => {
    const { metrics, offer, figures, clock, queue } = givenLog();
    for (let n = 0; n < 500; n += 1) await offer(n, NOW + Math.floor(n / 170));
    clock.advance(100 * HOUR_MS);
    expect(await figures()).toMatchObject({ countedUntil: NOW + 1, total: { offers: 170 } });

    do await metrics().update();
    while (queue.take('commands').length > 0);
    expect(await figures()).toMatchObject({ countedUntil: undefined, total: { offers: 500 } });
  });
});
