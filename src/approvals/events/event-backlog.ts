import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { INDEX_LAG_SECONDS } from '../../base/ledger/alarm';
import { type EntityPage, type EntityWrite, type Ports, WRITES_PER_COMMIT } from '../../base/ports';
import { MINUTE_MS } from '../../base/shared/durations';
import { TransientError } from '../../base/shared/errors';
import { inChunks, inParallel } from '../../base/shared/parallel';
import { readOrThrow } from '../../base/shared/parse';
import type { KnownSubjectEvent } from '../../site/subjects/core/model';
import { subjectTask } from '../../site/subjects/events/product-event';
import { backlogTask } from '../store/tasks';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'>;

/** An event that starts an approval uses about 35 of the 1,000 calls that the store allows in a second. */
const INLINE_PER_MINUTE = 25;
const READS_PER_RUN = 20;
const EVENTS_PER_RUN = 100;
const PAUSE_SECONDS = 20;
const MAX_CONCURRENT = 4;
const TTL_SECONDS = 3_600;

const PREFIX = 'event:';
/** The number of events that were handled inline in the current minute. */
export const PACE_REF = { key: 'events:pace' } as const;
const PAUSE_REF = { key: 'events:pause' } as const;

const pace = z.object({ minute: z.number(), count: z.number() });
const row = z.object({ data: z.object({ v: z.literal(1), event: subjectTask.schema }) });

/**
 * Holds the events of a bulk change, and works through them at a pace that leaves room for people. The queue can't hold
 * them, because it takes only 500 tasks a minute.
 */
export function createEventBacklog({ store, clock, queue }: Deps) {
  const queueRun = (seconds: number) => queue.push('commands', backlogTask.of({ type: 'event-backlog' }), seconds);
  const oldest = async (limit: number): Promise<EntityPage> =>
    store.query({ entity: 'subject', index: 'by-key', prefix: PREFIX, limit });

  function toWrite(event: KnownSubjectEvent): EntityWrite {
    const digest = createHash('sha256').update(JSON.stringify(event)).digest('hex').slice(0, 20);
    return {
      entity: 'subject',
      key: `${PREFIX}${clock.now()}:${digest}`,
      value: { version: 1, data: { v: 1, event } },
    };
  }

  /** Writes in batches, because a search can find as many events as the store allows calls in a second. */
  async function add(events: readonly KnownSubjectEvent[]): Promise<void> {
    // The store refuses a commit that names a key twice.
    const writes = new Map(events.map(toWrite).map((write) => [write.key, write]));
    await inParallel(MAX_CONCURRENT, inChunks(WRITES_PER_COMMIT, [...writes.values()]), async (batch) => {
      if ((await store.commit(batch)) === 'conflict') throw new TransientError('backlog: conflict');
    });
  }

  return {
    /**
     * Returns true if the event can be handled now, and otherwise stores it. `rows` must have been read with `PACE_REF`.
     * Concurrent events can be counted as one, which only lets a few more through.
     */
    async admit(event: KnownSubjectEvent, rows: ReadonlyMap<string, unknown>): Promise<boolean> {
      const minute = Math.floor(clock.now() / MINUTE_MS);
      const known = pace.safeParse(rows.get(PACE_REF.key)).data;
      const count = known?.minute === minute ? known.count : 0;
      if (count >= INLINE_PER_MINUTE) await add([event]);
      // The run starts after the minute has ended, so that it finds all events of this minute.
      if (count === INLINE_PER_MINUTE) await queueRun(MINUTE_MS / 1_000 + INDEX_LAG_SECONDS);
      if (count <= INLINE_PER_MINUTE) {
        await store.setMany([{ ...PACE_REF, value: { minute, count: count + 1 } }], TTL_SECONDS);
      }
      return count < INLINE_PER_MINUTE;
    },

    async addAll(events: readonly KnownSubjectEvent[]): Promise<void> {
      await add(events);
      if (events.length > 0) await queueRun(INDEX_LAG_SECONDS);
    },

    /** Queues a run if events are waiting, in case the last task was lost. */
    async resume(): Promise<void> {
      if ((await oldest(1)).rows.length > 0) await queueRun(0);
    },

    /** Handles the oldest events and queues the next run. `handle` returns whether it had to read the subject. */
    async run(handle: (event: KnownSubjectEvent) => Promise<boolean>): Promise<void> {
      // Each minute of a bulk change queues a run. A run that arrives during the pause leaves the work to the next one.
      if (clock.now() < Number((await store.getMany([PAUSE_REF])).get(PAUSE_REF.key) ?? 0)) return;
      const { rows, cursor } = await oldest(EVENTS_PER_RUN);
      if (rows.length === 0 && cursor === undefined) return;
      let reads = 0;
      await inParallel(MAX_CONCURRENT, rows, async ({ key, value }) => {
        if (reads >= READS_PER_RUN) return;
        if (await handle(readOrThrow(row, value, 'stored event').data.event)) reads += 1;
        await store.deleteEntity('subject', key);
      });
      const pausedUntil = clock.now() + (PAUSE_SECONDS - INDEX_LAG_SECONDS) * 1_000;
      await queueRun(PAUSE_SECONDS);
      await store.setMany([{ ...PAUSE_REF, value: pausedUntil }], TTL_SECONDS);
    },
  };
}

export type EventBacklog = ReturnType<typeof createEventBacklog>;
