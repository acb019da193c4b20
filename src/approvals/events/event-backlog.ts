import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { INDEX_LAG_SECONDS } from '../../base/ledger/alarm';
import { taskDelaySeconds } from '../../base/ledger/judge';
import type { Ports, StoreRef } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { describeError, PausedError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { readOrThrow } from '../../base/shared/parse';
import type { KnownSubjectEvent, SubjectKey } from '../../site/subjects/core/model';
import { subjectTask } from '../../site/subjects/events/product-event';
import { backlogTask } from '../store/tasks';
import { type WaitingWork, waitingRef } from '../store/waiting-row';
import type { SubjectChanges } from './subject-changes';
import { nextSerial, type WaitingRows, withBackoff, withLane, without } from './waiting-rows';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'log'> & {
  waitingRows: Pick<WaitingRows, 'load' | 'change' | 'loadNextTurns'>;
  changes: Pick<SubjectChanges, 'onEvent'>;
};

type Rows = ReadonlyMap<string, unknown>;

/**
 * This allows 150 events a minute, but not all at once: one that starts an approval uses about 35 of the 1,000 calls that
 * the store allows in a second.
 */
const INLINE_PER_SLOT = 25;
const SLOT_MS = 10_000;
const READS_PER_RUN = 20;
const EVENTS_PER_RUN = 100;
const PAUSE_SECONDS = 20;
const MAX_CONCURRENT = 4;
const TTL_SECONDS = 3_600;
/** The time budget for handling an event, well within Forge's 25-second limit. */
const EVENT_MS = 8_000;
/** Long enough for the per-minute rate limits to reset. */
const POSTPONED_SECONDS = 60;
const EDITS_PER_ROW = 10;

/** The number of events that were handled inline in the current slot. One more marks a bulk change, for the whole minute. */
const PACE_REF = { key: 'events:pace' } as const;
const PAUSE_REF = { key: 'events:pause' } as const;

/** The waiting row is read with the rest, because a bulk change can't afford a second read for each event. */
export const backlogRefsOf = (event: KnownSubjectEvent): readonly StoreRef[] =>
  event.type === 'project-deleted' ? [PACE_REF] : [PACE_REF, waitingRef(event.subject)];

const pace = z.object({ minute: z.number(), slot: z.optional(z.number()), count: z.number() });
/** Earlier versions stored each event in a row of its own. */
const EARLIER_ROWS = { entity: 'subject', index: 'by-key', prefix: 'event:', limit: EVENTS_PER_RUN } as const;
const earlierRow = z.object({ data: z.object({ v: z.literal(1), event: subjectTask.schema }) });

/**
 * Handles events at once, except those of a bulk change. It works through these at a pace that leaves room for people.
 * The queue can't hold them, because it takes only 500 tasks a minute.
 */
export function createEventBacklog({ store, clock, queue, log, waitingRows, changes }: Deps) {
  const queueRun = (seconds: number, after?: string) =>
    queue.push('commands', backlogTask.of({ type: 'event-backlog', after }), seconds);

  async function add(
    event: KnownSubjectEvent,
    { finish = (waiting) => waiting, rows }: { finish?: (waiting: WaitingWork) => WaitingWork; rows?: Rows } = {},
  ): Promise<void> {
    if (event.type === 'project-deleted') return;
    await waitingRows.change(event.subject, (waiting) => finish(withEvent(waiting, event, clock.now())), rows);
  }

  const removeHandled = (subject: SubjectKey, done: WaitingWork['events']): Promise<void> =>
    waitingRows.change(subject, (waiting) => ({
      ...waiting,
      events: without(waiting.events, done),
      restsUntil: undefined,
    }));

  /** Concurrent events can be counted as one, which only lets a few more through. */
  async function admit(event: KnownSubjectEvent, rows: Rows): Promise<boolean> {
    const now = clock.now();
    const [minute, slot] = [Math.floor(now / MINUTE_MS), Math.floor(now / SLOT_MS)];
    const known = pace.safeParse(rows.get(PACE_REF.key)).data;
    const count = known?.minute === minute && (known.slot === slot || known.count > INLINE_PER_SLOT) ? known.count : 0;
    if (count >= INLINE_PER_SLOT) await add(event, { rows });
    // The run starts after the minute has ended, so that it finds all events of this minute.
    if (count === INLINE_PER_SLOT) await queueRun(MINUTE_MS / 1_000 + INDEX_LAG_SECONDS);
    if (count <= INLINE_PER_SLOT) {
      await store.setMany([{ ...PACE_REF, value: { minute, slot, count: count + 1 } }], TTL_SECONDS);
    }
    return count < INLINE_PER_SLOT;
  }

  /** The task has more time than an event, and retries. The row outlasts it, but holds up no others meanwhile. */
  async function postpone(event: KnownSubjectEvent, error: unknown): Promise<void> {
    const warn = (cause: unknown) => log.warn('event-postponed', { eventType: event.type, ...describeError(cause) });
    warn(error);
    await add(event, { finish: (waiting) => withBackoff(waiting, clock.now()) }).catch(warn);
    const delaySeconds = taskDelaySeconds(error, POSTPONED_SECONDS, { isBackground: true });
    await queue.push('commands', subjectTask.of(event), delaySeconds);
  }

  /** Handles a subject's waiting events in order. Returns how often the subject had to be read. */
  async function handleNow(
    { subject, events }: Pick<WaitingWork, 'subject' | 'events'>,
    until?: Instant,
  ): Promise<number> {
    const reads = await inParallel(1, events, ({ event, since }) =>
      changes.onEvent(event, { until, waitingSince: since }),
    );
    if (events.length > 0) await removeHandled(subject, events);
    return reads.filter(Boolean).length;
  }

  /** Returns what the turn has used of its run. A pause holds up all events. */
  async function takeTurn(subject: SubjectKey): Promise<{ events: number; reads: number }> {
    const { events = [] } = (await waitingRows.load(subject))?.data ?? {};
    const last = events.at(-1);
    if (last === undefined) return { events: 0, reads: 0 };
    try {
      return { events: events.length, reads: await handleNow({ subject, events }, clock.now() + EVENT_MS) };
    } catch (error) {
      if (error instanceof PausedError) throw error;
      await postpone(last.event, error);
      return { events: events.length, reads: 1 };
    }
  }

  async function adoptEarlierRows(): Promise<boolean> {
    const { rows } = await store.query(EARLIER_ROWS);
    await inParallel(1, rows, async ({ key, value }) => {
      await add(readOrThrow(earlierRow, value, 'stored event').data.event);
      await store.deleteEntity('subject', key);
    });
    return rows.length > 0;
  }

  return {
    handleNow,

    /** `rows` must have been read with `backlogRefsOf`. */
    async receive(event: KnownSubjectEvent, rows: Rows): Promise<void> {
      try {
        if (await admit(event, rows)) await changes.onEvent(event, { until: clock.now() + EVENT_MS });
      } catch (error) {
        await postpone(event, error);
      }
    },

    async runPostponed(event: KnownSubjectEvent): Promise<void> {
      const row = event.type === 'project-deleted' ? undefined : await waitingRows.load(event.subject);
      if (!row?.data.events.some((each) => isSame(each.event, event))) await changes.onEvent(event);
      if (row !== undefined) await handleNow(row.data);
    },

    async addAll(events: readonly KnownSubjectEvent[]): Promise<void> {
      await inParallel(MAX_CONCURRENT, events, (event) => add(event));
      if (events.length > 0) await queueRun(INDEX_LAG_SECONDS);
    },

    /** Queues a run in case the last task was lost. */
    async resume(isWaiting: boolean): Promise<void> {
      if ((await adoptEarlierRows()) || isWaiting) await queueRun(INDEX_LAG_SECONDS);
    },

    /** Gives the next people their turn, and queues the next run. */
    async run(after: string | undefined): Promise<void> {
      // Each minute of a bulk change queues a run. A run that arrives during the pause leaves the work to the next one.
      if (clock.now() < Number((await store.getMany([PAUSE_REF])).get(PAUSE_REF.key) ?? 0)) return;
      const hasAdopted = await adoptEarlierRows();
      const turns = await waitingRows.loadNextTurns('events', EVENTS_PER_RUN, after);
      if (turns.length === 0 && !hasAdopted) return;
      const used = { events: 0, reads: 0 };
      let last = after;
      await inParallel(MAX_CONCURRENT, turns, async ({ lane, subject }) => {
        if (used.reads >= READS_PER_RUN || used.events >= EVENTS_PER_RUN) return;
        last = lane;
        const { events, reads } = await takeTurn(subject);
        used.events += events;
        used.reads += reads;
      });
      const pausedUntil = clock.now() + (PAUSE_SECONDS - INDEX_LAG_SECONDS) * 1_000;
      await queueRun(PAUSE_SECONDS, last);
      await store.setMany([{ ...PAUSE_REF, value: pausedUntil }], TTL_SECONDS);
    },
  };
}

export type EventBacklog = ReturnType<typeof createEventBacklog>;

/** Many edits of one subject become a single edit of anything, so that its row stays small. */
function withEvent(waiting: WaitingWork, event: KnownSubjectEvent, now: Instant): WaitingWork {
  const edits = waiting.events.filter((each) => isEdit(each.event));
  const isFull = isEdit(event) && edits.length >= EDITS_PER_ROW;
  const replaced = isFull ? edits : waiting.events.filter((each) => isSame(each.event, event));
  const added = {
    event: isFull ? { ...event, edit: undefined, startsNothing: undefined, missedSince: undefined } : event,
    since: Math.min(now, ...replaced.map(({ since }) => since)),
    serial: nextSerial(waiting),
  };
  const by = event.type === 'subject-changed' ? event.by : undefined;
  return { ...withLane(waiting, by), events: [...without(waiting.events, replaced), added] };
}

/** Whether the event says nothing that the subject's state and history don't. */
const isEdit = (event: KnownSubjectEvent): boolean =>
  event.type === 'subject-changed' && event.told === undefined && event.copyOf === undefined;

/** Ignores undefined members, which the store drops. */
const isSame = (...events: readonly [KnownSubjectEvent, KnownSubjectEvent]): boolean =>
  isDeepStrictEqual(...(JSON.parse(JSON.stringify(events)) as [unknown, unknown]));
