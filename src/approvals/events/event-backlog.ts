import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import type { Ports, StoreRef } from '../../base/ports';
import { INDEX_LAG_SECONDS } from '../../base/runtime/alarm';
import { taskDelaySeconds } from '../../base/runtime/judge';
import { isTimeUp } from '../../base/runtime/time-left';
import type { Instant } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { describeError, OutOfTimeError, PausedError } from '../../base/shared/errors';
import { inParallel, inSequence } from '../../base/shared/parallel';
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
 * How many events are handled at once ("inline") in each ten-second slot. That allows 150 a minute, but spread out: one
 * that starts an approval uses nearly 40 of the 1,000 calls that the store allows in a second.
 */
const INLINE_PER_SLOT = 25;
const SLOT_MS = 10_000;
const READS_PER_RUN = 20;
const EVENTS_PER_RUN = 100;
const PAUSE_SECONDS = 20;
const TTL_SECONDS = 3_600;
/** Long enough for the per-minute rate limits to reset. */
const POSTPONED_SECONDS = 60;
const EDITS_PER_ROW = 10;

/** Counts the events of the current slot. A count above the limit marks a bulk change, until the minute ends. */
const PACE_REF = { key: 'events:pace' } as const;
/** Holds the time before which no further run of the backlog may begin. */
const PAUSE_REF = { key: 'events:pause' } as const;

/** The waiting row is read with the rest, because a bulk change can't afford a second read for each event. */
export const backlogRefsOf = (event: KnownSubjectEvent): readonly StoreRef[] =>
  event.type === 'project-deleted' ? [PACE_REF] : [PACE_REF, waitingRef(event.subject)];

const pace = z.object({ minute: z.number(), slot: z.optional(z.number()), count: z.number() });
/** Only in format 1 and earlier (no longer written): rows that each hold a single event. */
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
    { adjust = (waiting) => waiting, rows }: { adjust?: (waiting: WaitingWork) => WaitingWork; rows?: Rows } = {},
  ): Promise<void> {
    if (event.type === 'project-deleted') return;
    await waitingRows.change(event.subject, (waiting) => adjust(withEvent(waiting, event, clock.now())), rows);
  }

  const removeHandled = (subject: SubjectKey, done: WaitingWork['events']): Promise<void> =>
    waitingRows.change(subject, (waiting) => ({
      ...waiting,
      events: without(waiting.events, done),
      restsUntil: undefined,
    }));

  /**
   * Returns true if the event may be handled now, and otherwise adds it to the backlog. Concurrent events can be
   * counted as one, which only lets a few more through.
   */
  async function admitOrDefer(event: KnownSubjectEvent, rows: Rows): Promise<boolean> {
    const { minute, slot, count } = currentPace(rows, clock.now());
    const countEvent = () => store.setMany([{ ...PACE_REF, value: { minute, slot, count: count + 1 } }], TTL_SECONDS);
    if (count < INLINE_PER_SLOT) {
      await countEvent();
      return true;
    }

    await add(event, { rows });
    const beginsBulkChange = count === INLINE_PER_SLOT;
    if (beginsBulkChange) {
      // A list of messages is sent after a minute without news, so a pause that long would split it.
      await queueRun(PAUSE_SECONDS);
      // Runs end when nothing waits. This one starts after the minute has ended, so that it finds its last events.
      await queueRun(MINUTE_MS / 1_000 + INDEX_LAG_SECONDS);
      await countEvent();
    }
    return false;
  }

  /**
   * Hands a failed event to a task, which has more time and is retried. In case that task is lost, the event also goes
   * into the waiting row, which skips its turns for a while so that it holds up no others.
   */
  async function postpone(event: KnownSubjectEvent, error: unknown): Promise<void> {
    const warn = (cause: unknown) => log.warn('event-postponed', { eventType: event.type, ...describeError(cause) });
    warn(error);
    await add(event, { adjust: (waiting) => withBackoff(waiting, clock.now()) }).catch(warn);
    const usualSeconds = error instanceof OutOfTimeError ? 0 : POSTPONED_SECONDS;
    const delaySeconds = taskDelaySeconds(error, usualSeconds, { isBackground: true });
    await queue.push('commands', subjectTask.of(event), delaySeconds);
  }

  /**
   * Handles a subject's waiting events in order. Returns how often the subject had to be read. Those that were handled
   * leave the row even if a later one fails, or a long row might never end in time.
   */
  async function handleNow({ subject, events }: Pick<WaitingWork, 'subject' | 'events'>): Promise<number> {
    const handled: WaitingWork['events'][number][] = [];
    let reads = 0;
    try {
      for (const entry of events) {
        if (await changes.onEvent(entry.event, { waitingSince: entry.since })) reads += 1;
        handled.push(entry);
      }
    } finally {
      if (handled.length > 0) await removeHandled(subject, handled);
    }
    return reads;
  }

  /** Handles one subject's events, and returns what that used of the run's budget. A quota pause ends the whole run. */
  async function takeTurn(subject: SubjectKey): Promise<{ events: number; reads: number }> {
    const { events = [] } = (await waitingRows.load(subject))?.data ?? {};
    const last = events.at(-1);
    if (last === undefined) return { events: 0, reads: 0 };
    try {
      return { events: events.length, reads: await handleNow({ subject, events }) };
    } catch (error) {
      if (error instanceof PausedError) throw error;
      await postpone(last.event, error);
      return { events: events.length, reads: 1 };
    }
  }

  async function adoptEarlierRows(): Promise<boolean> {
    const { rows } = await store.query(EARLIER_ROWS);
    await inSequence(rows, async ({ key, value }) => {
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
        if (await admitOrDefer(event, rows)) await changes.onEvent(event);
      } catch (error) {
        await postpone(event, error);
      }
    },

    /**
     * Runs the task for a postponed event. The row may lack the event if storing it failed.
     * Only in format 1 and earlier (no longer written), a deleted project was queued this way too, without a row.
     */
    async runPostponed(event: KnownSubjectEvent): Promise<void> {
      const row = event.type === 'project-deleted' ? undefined : await waitingRows.load(event.subject);
      const isInRow = row?.data.events.some((entry) => isSame(entry.event, event));
      if (!isInRow) await changes.onEvent(event);
      if (row !== undefined) await handleNow(row.data);
    },

    async addAll(events: readonly KnownSubjectEvent[]): Promise<void> {
      await inParallel(events, (event) => add(event));
      if (events.length > 0) await queueRun(INDEX_LAG_SECONDS);
    },

    /** Queues a run in case the last task was lost. */
    async resume(isWaiting: boolean): Promise<void> {
      if ((await adoptEarlierRows()) || isWaiting) await queueRun(INDEX_LAG_SECONDS);
    },

    /**
     * Handles the next rows, and queues the next run. Each person's rows form a lane. `after` is the last one served.
     */
    async run(after: string | undefined): Promise<void> {
      // Each minute of a bulk change queues a run. A run that arrives during the pause leaves the work to the next one.
      if (clock.now() < Number((await store.getMany([PAUSE_REF])).get(PAUSE_REF.key) ?? 0)) return;
      const hasAdopted = await adoptEarlierRows();
      const turns = await waitingRows.loadNextTurns('events', EVENTS_PER_RUN, after);
      if (turns.length === 0 && !hasAdopted) return;
      const used = { events: 0, reads: 0 };
      let lastLane = after;
      await inParallel(turns, async ({ lane, subject }) => {
        if (used.reads >= READS_PER_RUN || used.events >= EVENTS_PER_RUN || isTimeUp(clock)) return;
        lastLane = lane;
        const { events, reads } = await takeTurn(subject);
        used.events += events;
        used.reads += reads;
      });
      const pausedUntil = clock.now() + (PAUSE_SECONDS - INDEX_LAG_SECONDS) * 1_000;
      await queueRun(PAUSE_SECONDS, lastLane);
      await store.setMany([{ ...PAUSE_REF, value: pausedUntil }], TTL_SECONDS);
    },
  };
}

export type EventBacklog = ReturnType<typeof createEventBacklog>;

/** The count starts over with each slot, or during a bulk change with the next minute. */
function currentPace(rows: Rows, now: Instant): z.output<typeof pace> {
  const minute = Math.floor(now / MINUTE_MS);
  const slot = Math.floor(now / SLOT_MS);
  const stored = pace.safeParse(rows.get(PACE_REF.key)).data;
  if (stored?.minute !== minute) return { minute, slot, count: 0 };
  const isBulkChange = stored.count > INLINE_PER_SLOT;
  return { minute, slot, count: stored.slot === slot || isBulkChange ? stored.count : 0 };
}

/**
 * Appends the event, in place of an identical one. To keep the row small, too many edits are merged into one event that
 * names no fields, which counts as a change of every field.
 */
function withEvent(waiting: WaitingWork, event: KnownSubjectEvent, now: Instant): WaitingWork {
  const edits = waiting.events.filter((entry) => isPlainEdit(entry.event));
  const isFull = isPlainEdit(event) && edits.length >= EDITS_PER_ROW;
  const replaced = isFull ? edits : waiting.events.filter((entry) => isSame(entry.event, event));
  const added = {
    event: isFull ? { ...event, edit: undefined, startsNothing: undefined, missedSince: undefined } : event,
    since: Math.min(now, ...replaced.map(({ since }) => since)),
    serial: nextSerial(waiting),
  };
  const by = event.type === 'subject-changed' ? event.by : undefined;
  return { ...withLane(waiting, by), events: [...without(waiting.events, replaced), added] };
}

/**
 * Whether the event can be merged. A page's label change or move (`told`) and a copy are known only from their event.
 */
const isPlainEdit = (event: KnownSubjectEvent): boolean =>
  event.type === 'subject-changed' && event.told === undefined && event.copyOf === undefined;

/** Ignores undefined members, which the store drops. */
const isSame = (...events: readonly [KnownSubjectEvent, KnownSubjectEvent]): boolean =>
  isDeepStrictEqual(...(JSON.parse(JSON.stringify(events)) as [unknown, unknown]));
