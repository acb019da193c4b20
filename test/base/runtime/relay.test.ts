import { describe, expect, it } from 'vitest';
import { auditKey, createAudit, toEntry } from '../../../src/base/runtime/audit';
import { createRelay } from '../../../src/base/runtime/relay';
import { ConflictError, TransientError, UnreadableError } from '../../../src/base/shared/errors';
import { ok } from '../../../src/base/shared/result';
import { fakeLog, START } from '../../support/fake-ports';
import { type Counters, type CounterWorld, command, count, givenCounter, type StoredCounter } from './counters';

type DispatchEvents = (sequences: readonly number[], stored: StoredCounter) => Promise<void> | void;

function relayOver(counters: Counters, dispatchEvents: DispatchEvents = () => {}) {
  return createRelay({
    records: counters,
    dispatchEvents: async (stored, events) =>
      dispatchEvents(
        events.map(({ sequence }) => sequence),
        stored,
      ),
    explain: ({ id }, entry) => toEntry(id, entry, 'ada'),
    log: fakeLog(),
  });
}

const auditOf = ({ memory }: CounterWorld) => [...memory.all('audit').keys()].sort();
const keys = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, n) => auditKey('apr-1', from + n));

describe('the relay', () => {
  it('dispatches events, then removes them and writes their audit entries in one commit', async () => {
    const world = await givenCounter('apr-1', 2);
    const calls: unknown[] = [];
    const watched = world.through(async ({ operation, keys: named }, effect) => {
      calls.push([operation, ...named]);
      return effect();
    });

    await relayOver(watched, (sequences) => void calls.push(['reassigned', ...sequences])).run('apr-1');

    expect(calls).toEqual([
      ['getEntity', 'apr-1'],
      ['reassigned', 1, 2],
      ['commit', 'apr-1', ...keys(1, 2)],
    ]);
    expect(await world.counters.load('apr-1')).toMatchObject({
      outbox: [],
      sequence: 2,
      version: 2,
      commands: ['first'],
    });
  });

  it.each([
    [0, []],
    [1, [3]],
  ])('calls onOvertaken only if new events arrive during dispatch (new events: %i)', async (more, reported) => {
    const { counters: records } = await givenCounter('apr-1', 2);
    const overtaken: number[] = [];
    const relay = createRelay({
      records,
      async dispatchEvents({ id, state }, outbox) {
        const events = outbox.slice(0, more).map(({ event }) => event);
        await records.change(id, { id: 'later', correlation: 'c' }, () => ok({ next: state, events }));
      },
      onOvertaken: async (_stored, _events, { sequence }) => void overtaken.push(sequence),
      explain: ({ id }, entry) => toEntry(id, entry, 'ada'),
      log: fakeLog(),
    });

    await relay.run('apr-1');

    expect(overtaken).toEqual(reported);
  });

  it('dispatches events once if it runs twice', async () => {
    const world = await givenCounter('apr-1', 2);
    const handed: number[] = [];
    const relay = relayOver(world.counters, (sequences) => void handed.push(...sequences));
    await relay.run('apr-1');
    const audit = new Map(world.memory.all('audit'));

    await relay.run('apr-1');

    expect(handed).toEqual([1, 2]);
    expect(world.memory.all('audit')).toEqual(audit);
  });

  it('dispatches events again after a crash, with one audit entry each', async () => {
    const world = await givenCounter('apr-1', 2);
    const handed: number[] = [];
    const dispatchEvents: DispatchEvents = (sequences) => void handed.push(...sequences);
    const dying = world.through(async ({ operation }, effect) => {
      if (operation === 'commit') throw new TransientError('died');
      return effect();
    });
    await expect(relayOver(dying, dispatchEvents).run('apr-1')).rejects.toBeInstanceOf(TransientError);

    await relayOver(world.counters, dispatchEvents).run('apr-1');

    expect(handed).toEqual([1, 2, 1, 2]);
    expect(auditOf(world)).toEqual(keys(1, 2));
  });

  it('keeps events and writes no audit entries if dispatching fails', async () => {
    const world = await givenCounter('apr-1', 2);
    const relay = relayOver(world.counters, () => Promise.reject(new TransientError('queue: 500')));

    await expect(relay.run('apr-1')).rejects.toBeInstanceOf(TransientError);

    expect((await world.counters.load('apr-1'))?.outbox.length).toBe(2);
    expect(auditOf(world)).toEqual([]);
  });

  it('commits more than twenty events in several batches', async () => {
    const world = await givenCounter('apr-1', 45);
    const handed: number[][] = [];

    await relayOver(world.counters, (sequences) => void handed.push([...sequences])).run('apr-1');

    expect(handed.map((each) => [each[0], each.at(-1)])).toEqual([
      [1, 20],
      [21, 40],
      [41, 45],
    ]);
    expect(auditOf(world)).toEqual(keys(1, 45));
    expect(await world.counters.load('apr-1')).toMatchObject({ outbox: [], sequence: 45 });
  });

  it('keeps events that were added while it was running', async () => {
    const world = await givenCounter();

    await relayOver(world.counters, async () => {
      await world.counters.change('apr-1', command('second'), count());
    }).run('apr-1');

    const stored = await world.counters.load('apr-1');
    expect(stored).toMatchObject({ state: 2, commands: ['first', 'second'] });
    expect(stored?.outbox.map(({ sequence }) => sequence)).toEqual([2]);
    expect(auditOf(world)).toEqual(keys(1, 1));
  });

  it('stops if another run has already removed the events', async () => {
    const world = await givenCounter();

    await relayOver(world.counters, () => relayOver(world.counters).run('apr-1')).run('apr-1');

    expect(await world.counters.load('apr-1')).toMatchObject({ outbox: [], version: 2 });
  });

  it('throws a ConflictError if every commit conflicts', async () => {
    const world = await givenCounter();
    let n = 0;
    const racing = world.through(async ({ operation }, effect) => {
      if (operation === 'commit') await world.counters.change('apr-1', command(`n-${n++}`), count());
      return effect();
    });

    await expect(relayOver(racing).run('apr-1')).rejects.toBeInstanceOf(ConflictError);
  });

  it('ignores a missing record', async () => {
    const world = await givenCounter();

    await expect(relayOver(world.counters).run('apr-9')).resolves.toBeUndefined();
  });
});

describe('the audit log', () => {
  it.each([
    [1, 'apr-1#000001'],
    [123_456, 'apr-1#123456'],
  ])('builds a sortable key for event %d', (sequence, key) => {
    expect(auditKey('apr-1', sequence)).toBe(key);
  });

  it('returns the requested entries with all details', async () => {
    const world = await givenCounter('apr-1', 3);
    await relayOver(world.counters).run('apr-1');

    const found = await createAudit({ store: world.memory }).read('apr-1', [1, 3, 9]);

    expect([...found.keys()]).toEqual([1, 3]);
    expect(found.get(3)).toEqual({
      record: 'apr-1',
      sequence: 3,
      at: START,
      actor: 'ada',
      correlation: 'c-first',
      event: { type: 'counted', to: 3 },
    });
  });

  it('stores the UTC day of each entry', async () => {
    const world = await givenCounter();
    await relayOver(world.counters).run('apr-1');

    expect(world.memory.all('audit').get(auditKey('apr-1', 1))).toMatchObject({
      day: '2026-03-02',
      actor: 'ada',
      person: 'ada',
    });
  });

  it('throws for an entry in an unknown format', async () => {
    const { memory } = await givenCounter();
    memory.seed('audit', auditKey('apr-1', 1), { record: 'apr-1', data: { v: 2 } });

    await expect(createAudit({ store: memory }).read('apr-1', [1])).rejects.toBeInstanceOf(UnreadableError);
  });
});
