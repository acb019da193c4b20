import { describe, expect, it } from 'vitest';
import type { QueueName } from '../../../src/base/ports';
import { createSweep, type SweepSource } from '../../../src/base/runtime/sweep';
import { TransientError } from '../../../src/base/shared/errors';
import { fakeClock, fakeLog, fakeQueue, START, taskQueue } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const tasks = (count: number, name = 'task') => Array.from({ length: count }, (_, nth) => ({ [name]: nth }) as never);

/** Creates a source that pages by cursor. The first page has no cursor. */
function source(
  name: string,
  pages: Readonly<Record<string, Awaited<ReturnType<SweepSource['find']>>>>,
  { queue = 'relay' as QueueName, graceMs = 0 } = {},
) {
  const asked: unknown[] = [];
  const found = {
    name,
    queue,
    graceMs,
    async find(_store: unknown, before: number, cursor = 'first') {
      asked.push([before, cursor]);
      return pages[cursor] ?? { tasks: [] };
    },
  };
  return { ...(found as SweepSource), asked };
}

function given() {
  const [log, queue] = [fakeLog(), fakeQueue()];
  return {
    sweep: createSweep({ store: createMemoryStore({ clock: fakeClock() }), clock: fakeClock(), log, queue }),
    log,
    queue,
  };
}

const failing = (name: string): SweepSource => ({
  name,
  queue: 'relay',
  find: () => Promise.reject(new TransientError('store: 429')),
});

describe('the sweep', () => {
  it('looks for work older than the grace period', async () => {
    const lost = source('owed-events', {}, { graceMs: 30_000 });

    expect(await given().sweep([lost])).toBe(0);
    expect(lost.asked).toEqual([[START - 30_000, 'first']]);
  });

  it('starts all searches before any of them returns', async () => {
    const started: string[] = [];
    let answer = () => {};
    const answered = new Promise<void>((resolve) => {
      answer = resolve;
    });
    const waiting = (name: string): SweepSource => ({
      name,
      queue: 'relay',
      async find() {
        started.push(name);
        await answered;
        return { tasks: [] };
      },
    });

    const swept = given().sweep(['a', 'b', 'c', 'd'].map(waiting));

    expect(started).toEqual(['a', 'b', 'c', 'd']);
    answer();
    await swept;
  });

  it('follows the cursor past empty pages', async () => {
    const { sweep, queue, log } = given();
    const due = source('due', {
      first: { tasks: [{ a: 1 }, { b: 1 }] as never, cursor: 'second' },
      second: { tasks: [], cursor: 'third' },
      third: { tasks: [{ c: 1 }] as never },
    });

    expect(await sweep([due])).toBe(3);
    expect(queue.tasks.map(({ task }) => task)).toEqual([{ a: 1 }, { b: 1 }, { c: 1 }]);
    expect(log.lines).toEqual([
      { level: 'warn', event: 'work-resumed', fields: { leftover: 'due', tasks: 3, isMoreLeft: false } },
    ]);
  });

  it('spreads tasks over the time until the next sweep, and leaves the remaining ones for that sweep', async () => {
    const { sweep, queue, log } = given();

    expect(await sweep([source('due', { first: { tasks: tasks(500) } })])).toBe(120);

    const delays = queue.tasks.map(({ delaySeconds }) => delaySeconds);
    expect(delays.slice(0, 9)).toEqual([0, 2, 4, 6, 10, 12, 14, 16, 20]);
    expect(Math.max(...delays)).toBe(296);
    expect(log.lines).toMatchObject([{ fields: { isMoreLeft: true } }]);
  });

  it('gives each source an equal share and passes unused capacity to the others', async () => {
    const { sweep, queue } = given();

    await sweep([
      source('many', { first: { tasks: tasks(500, 'many') } }),
      source('few', { first: { tasks: tasks(10, 'few') } }),
      source('others', { first: { tasks: tasks(500, 'others') } }, { queue: 'commands' }),
    ]);

    const count = (name: string) => queue.tasks.filter(({ task }) => name in task).length;
    expect([count('many'), count('few'), count('others')]).toEqual([55, 10, 55]);
  });

  it('continues with the other sources if one search fails', async () => {
    const { sweep, queue, log } = given();

    await sweep([failing('broken'), source('due', { first: { tasks: tasks(1) } })]);

    expect(queue.tasks).toHaveLength(1);
    expect(log.events()).toEqual(['search-failed', 'work-resumed']);
  });

  it('continues with the other sources if one source’s tasks can’t be queued', async () => {
    const pushed: string[] = [];
    const queue = taskQueue(async (name) => {
      if (name === 'relay') throw new TransientError('queue: 429');
      pushed.push(name);
    });
    const log = fakeLog();

    await createSweep({ store: createMemoryStore({ clock: fakeClock() }), clock: fakeClock(), log, queue })([
      source('owed', { first: { tasks: tasks(1) } }),
      source('due', { first: { tasks: tasks(1) } }, { queue: 'commands' }),
    ]);

    expect(pushed).toEqual(['commands']);
    expect(log.events()).toEqual(['work-not-resumed', 'work-resumed']);
  });
});
