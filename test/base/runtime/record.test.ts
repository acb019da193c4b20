import { describe, expect, it } from 'vitest';
import { ConflictError, TransientError } from '../../../src/base/shared/errors';
import { START } from '../../support/fake-ports';
import type { StoreInterceptor } from '../../support/memory-store';
import { command, count, givenCounter } from './counters';

/** Makes a concurrent write before each of the first `times` commits. */
const withConflicts = (times: number, byOther: () => Promise<unknown>): StoreInterceptor => {
  let left = times;
  return async ({ operation }, effect) => {
    if (operation === 'commit' && left > 0) {
      left -= 1;
      await byOther();
    }
    return effect();
  };
};

describe('create()', () => {
  it('stores the state with its events, numbered from 1', async () => {
    const { counters } = await givenCounter('apr-1', 2);

    expect(await counters.load('apr-1')).toEqual({
      id: 'apr-1',
      version: 1,
      sequence: 2,
      state: 2,
      outbox: [
        { sequence: 1, at: START, correlation: 'c-first', event: { type: 'counted', to: 1 } },
        { sequence: 2, at: START, correlation: 'c-first', event: { type: 'counted', to: 2 } },
      ],
      commands: ['first'],
    });
  });

  it('returns the existing record if the id is taken', async () => {
    const { counters } = await givenCounter();

    const again = await counters.create('apr-1', command('second'), { next: 99, events: [] });

    expect(again).toMatchObject({ repeated: true, stored: { state: 1, commands: ['first'] } });
    expect(await counters.load('apr-1')).toEqual(again.stored);
  });

  it('finds the record on a retry after a lost response', async () => {
    const { through, counters } = await givenCounter();
    const lossy = through(async (_call, effect) => {
      effect();
      throw new TransientError('store: unreachable');
    });
    const decided = { next: 7, events: [] };

    await expect(lossy.create('apr-2', command('x'), decided)).rejects.toBeInstanceOf(TransientError);

    expect(await counters.create('apr-2', command('x'), decided)).toMatchObject({
      repeated: true,
      stored: { state: 7 },
    });
  });
});

describe('change()', () => {
  it('updates state, version, sequence and events in one write', async () => {
    const { through, clock } = await givenCounter();
    const writes: string[] = [];
    const counters = through(async ({ operation }, effect) => {
      writes.push(operation);
      return effect();
    });
    clock.advance(5);

    const changed = await counters.change('apr-1', command('second'), count(2));

    expect(writes).toEqual(['getEntity', 'commit']);
    expect(changed).toMatchObject({
      ok: true,
      value: { repeated: false, stored: { version: 2, sequence: 3, state: 3, commands: ['first', 'second'] } },
    });
    const stored = await counters.load('apr-1');
    expect(stored?.outbox.map(({ sequence, at, event }) => [sequence, at, event.to])).toEqual([
      [1, START, 1],
      [2, START + 5, 2],
      [3, START + 5, 3],
    ]);
  });

  it('passes the time and the next event number to the decision function', async () => {
    const { counters, clock } = await givenCounter('apr-1', 4);
    clock.advance(9);

    await counters.change('apr-1', command('second'), (state, now) => {
      expect(now).toEqual({ at: START + 9, sequence: 5 });
      return count()(state);
    });

    expect.assertions(1);
  });

  it('returns undefined for a missing record', async () => {
    const { counters } = await givenCounter();

    expect(await counters.change('apr-9', command('second'), count())).toBeUndefined();
  });

  it('writes nothing if the decision is refused', async () => {
    const { counters } = await givenCounter();
    const before = await counters.load('apr-1');

    const refused = await counters.change('apr-1', command('second'), count(1_000));

    expect(refused).toEqual({ ok: false, error: 'too-high' });
    expect(await counters.load('apr-1')).toEqual(before);
  });

  it('does nothing for a command that was already applied', async () => {
    const { counters } = await givenCounter();
    await counters.change('apr-1', command('second'), count());

    const again = await counters.change('apr-1', command('second'), count());

    expect(again).toMatchObject({ ok: true, value: { repeated: true, stored: { state: 2, version: 2 } } });
  });

  it('does not apply a command twice after a lost response', async () => {
    const { counters, through } = await givenCounter();
    const lossy = through(async ({ operation }, effect) => {
      const answer = effect();
      if (operation === 'commit') throw new TransientError('store: unreachable');
      return answer;
    });
    await expect(lossy.change('apr-1', command('second'), count())).rejects.toBeInstanceOf(TransientError);

    expect(await counters.change('apr-1', command('second'), count())).toMatchObject({ value: { repeated: true } });
    expect(await counters.load('apr-1')).toMatchObject({ state: 2, sequence: 2 });
  });

  it('remembers the last twenty commands', async () => {
    const { counters } = await givenCounter();
    for (let n = 1; n <= 20; n += 1) await counters.change('apr-1', command(`n-${n}`), count());

    const stored = await counters.load('apr-1');

    expect(stored?.commands).toEqual(Array.from({ length: 20 }, (_, n) => `n-${n + 1}`));
  });
});

describe('after a conflict, change()', () => {
  it('decides again on the latest state', async () => {
    const { counters, through } = await givenCounter();
    const seen: number[] = [];
    const racing = through(withConflicts(1, () => counters.change('apr-1', command('winner'), count(10))));

    const result = await racing.change('apr-1', command('loser'), (state) => {
      seen.push(state);
      return count()(state);
    });

    expect(seen).toEqual([1, 11]);
    expect(result).toMatchObject({
      ok: true,
      value: { stored: { state: 12, commands: ['first', 'winner', 'loser'] } },
    });
  });

  it('recognizes a concurrent run of the same command', async () => {
    const { counters, through } = await givenCounter();
    const racing = through(withConflicts(1, () => counters.change('apr-1', command('twin'), count())));

    expect(await racing.change('apr-1', command('twin'), count())).toMatchObject({ value: { repeated: true } });
    expect(await counters.load('apr-1')).toMatchObject({ state: 2 });
  });

  it('rethrows store errors', async () => {
    const { through } = await givenCounter();
    const failing = through(async ({ operation }, effect) => {
      if (operation === 'commit') throw new TransientError('store: 500');
      return effect();
    });

    await expect(failing.change('apr-1', command('second'), count())).rejects.toBeInstanceOf(TransientError);
  });

  it.each([
    ['six times', undefined, 5, 6],
    ['the configured number of times', 2, 1, 2],
  ])('tries %s before it throws a ConflictError', async (_name, attempts, survived, fatal) => {
    const { counters, through } = await givenCounter();
    let n = 0;
    const other = () => counters.change('apr-1', command(`other-${n++}`), count());
    const tried = (times: number, id: string) =>
      through(withConflicts(times, other)).change(
        'apr-1',
        command(id),
        count(),
        attempts === undefined ? {} : { attempts },
      );

    expect(await tried(survived, 'mine')).toMatchObject({ ok: true });
    await expect(tried(fatal, 'late')).rejects.toBeInstanceOf(ConflictError);
    expect((await counters.load('apr-1'))?.commands).not.toContain('late');
  });

  it('reloads the record if the caller passed in a stale copy', async () => {
    const { counters, through } = await givenCounter();
    const current = await counters.load('apr-1');
    await counters.change('apr-1', command('winner'), count(10));
    const calls: string[] = [];
    const counted = through(async ({ operation }, effect) => {
      calls.push(operation);
      return effect();
    });

    const result = await counted.change('apr-1', command('second'), count(), { current });

    expect(result).toMatchObject({ value: { stored: { state: 12 } } });
    expect(calls).toEqual(['commit', 'getEntity', 'commit']);
  });
});
