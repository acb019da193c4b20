import * as z from 'zod/mini';
import type { Clock, TaskQueue } from '../../../base/ports';
import { CLAIM_MS } from '../../../base/runtime/claim';
import { defineDocument } from '../../../base/runtime/define-document';
import { type DocumentStore, keyPart, retryOnConflict } from '../../../base/runtime/document';
import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { type ListRef, MAX_SINGLE_MESSAGES, type Notification } from '../../core/model';
import { listTask } from './tasks';

/**
 * Keeps a reader from being flooded. The first few messages of one kind within a minute are sent singly. Later ones
 * wait for a list, which is due once none has joined it for a minute, or after five minutes at most. One document for
 * each reader and kind holds only this timing: `collect.ts` finds the waiting rows themselves.
 */

/** A list is due once no row has joined it for this long. */
const STILL_MS = MINUTE_MS;
const LONGEST_WAIT_MS = 5 * MINUTE_MS;
/** Rows that join within this time share one write. */
const SAME_MOMENT_MS = 2_000;

const burstSchema = z.object({
  v: z.literal(1),
  /** The rows that were recently sent singly. */
  sent: z.array(z.object({ key: z.string(), at: z.number() })),
  /** The next list. `oldest` is when its oldest row was created. New rows postpone `dueAt`, up to `latestAt`. */
  waiting: z.optional(z.object({ oldest: z.number(), dueAt: z.number(), latestAt: z.number() })),
  /** Until this time, one invocation has the sole right to send the list. */
  sendingUntil: z.optional(z.number()),
});
type Burst = z.output<typeof burstSchema>;
type Waiting = NonNullable<Burst['waiting']>;

/** Stored under the entity `request` only because the rows of that entity expire. */
const documentOf = ({ reader, kind, topic }: ListRef) =>
  defineDocument({
    entity: 'request',
    key: `burst:${topic ?? kind}:${keyPart(reader)}`,
    schema: burstSchema,
    initial: { v: 1, sent: [] },
  });

/** `hasWaited` is set for a row whose quiet hours have ended, or whose list is late. */
type Arrival = { readonly row: Notification; readonly hasWaited: boolean };
/** `taskAt` is when the list's task has to run, unless one is already queued. */
type Change<T> = { readonly next: Burst; readonly result: T; readonly taskAt?: Instant };

export function createBursts({ store, clock, queue }: { store: DocumentStore; clock: Clock; queue: TaskQueue }) {
  async function change<T>(list: ListRef, decide: (burst: Burst, at: Instant) => Change<T>): Promise<T> {
    const document = documentOf(list);
    const { result, taskAt } = await retryOnConflict('burst of messages', async () => {
      const { version, data } = await document.load(store);
      const decided = decide(data, clock.now());
      const isStored = decided.next === data || (await document.save(store, { version, data: decided.next }));
      return isStored ? decided : undefined;
    });
    if (taskAt !== undefined) {
      const task = listTask.of({ type: 'message-list', reader: list.reader, kind: list.kind, topic: list.topic });
      await queue.push('commands', task, Math.max(0, Math.ceil((taskAt - clock.now()) / 1_000)));
    }
    return result;
  }

  return {
    /** Decides whether a row is sent singly now, or later in a list. */
    admit: (list: ListRef, arrival: Arrival): Promise<'now' | 'later'> =>
      change(list, (burst, at) => admit(burst, arrival, at)),

    /**
     * Runs `send` if the list is due, in one invocation at a time. If rows are left, `send` returns when to continue.
     */
    async whenDue(list: ListRef, send: (oldest: Instant) => Promise<Instant | undefined>): Promise<void> {
      const claimed = await change(list, claim);
      if (claimed === undefined) return;
      const againAt = await send(claimed.oldest);
      await change(list, (burst, at) => finish(burst, { claimed, againAt }, at));
    },
  };
}
export type Bursts = ReturnType<typeof createBursts>;

const newWait = ({ oldest, dueAt }: Omit<Waiting, 'latestAt'>, at: Instant): Waiting => ({
  oldest,
  dueAt,
  latestAt: at + LONGEST_WAIT_MS,
});

function admit(burst: Burst, { row, hasWaited }: Arrival, at: Instant): Change<'now' | 'later'> {
  const sentLastMinute = burst.sent.filter((message) => at - message.at < MINUTE_MS);
  const isAlreadyAdmitted = sentLastMinute.some(({ key }) => key === row.key);
  if (isAlreadyAdmitted) return { next: burst, result: 'now' };

  const { waiting } = burst;
  // The row joins the next list, unless that is so late that its task must have been lost.
  if (waiting !== undefined && at < waiting.dueAt + CLAIM_MS) {
    const joined = join(waiting, { row, hasWaited }, at);
    return { next: joined === waiting ? burst : { ...burst, waiting: joined }, result: 'later' };
  }

  // A row that was held before, or comes from a schedule or bulk action, is unlikely to be the only one.
  const expectsOthers = hasWaited || row.isOneOfMany || Boolean(row.listTries);
  if (!expectsOthers && sentLastMinute.length < MAX_SINGLE_MESSAGES)
    return { next: { ...burst, sent: [...sentLastMinute, { key: row.key, at }] }, result: 'now' };

  const dueAt = hasWaited ? at : at + STILL_MS;
  const oldest = Math.min(row.createdAt, waiting?.oldest ?? at);
  const next = { ...burst, sent: sentLastMinute, waiting: newWait({ oldest, dueAt }, at) };
  return { next, result: 'later', taskAt: dueAt };
}

/** A row postpones the list that it joins, unless it has already waited. */
function join(waiting: Waiting, { row, hasWaited }: Arrival, at: Instant): Waiting {
  const dueAt = hasWaited ? waiting.dueAt : Math.min(at + STILL_MS, waiting.latestAt);
  const oldest = Math.min(waiting.oldest, row.createdAt);
  const isWorthWriting = dueAt - waiting.dueAt >= SAME_MOMENT_MS || oldest !== waiting.oldest;
  return isWorthWriting ? { ...waiting, dueAt, oldest } : waiting;
}

/** Takes the right to send the list. A task that comes too early is queued again. */
function claim(burst: Burst, at: Instant): Change<Waiting | undefined> {
  const { waiting, sendingUntil = 0 } = burst;
  if (waiting === undefined) return { next: burst, result: undefined };
  const dueAt = Math.max(waiting.dueAt, sendingUntil);
  if (at < dueAt) return { next: burst, result: undefined, taskAt: dueAt };
  return { next: { ...burst, sendingUntil: at + CLAIM_MS }, result: waiting };
}

/** Releases the claim, and plans another list if rows may be left. */
function finish(
  { waiting, sent }: Burst,
  { claimed, againAt }: { claimed: Waiting; againAt: Instant | undefined },
  at: Instant,
): Change<undefined> {
  const wasJoinedDuringRun = waiting?.dueAt !== claimed.dueAt;
  // After the longest wait, rows may have joined up to the last moment, too late to be in the index.
  const hasReachedLongestWait = claimed.latestAt - claimed.dueAt < SAME_MOMENT_MS;
  const mayHaveMore = wasJoinedDuringRun || hasReachedLongestWait;
  if (againAt === undefined && !mayHaveMore) return { next: { v: 1, sent }, result: undefined };

  const dueAt = Math.min(againAt ?? Number.POSITIVE_INFINITY, at + STILL_MS);
  const next: Burst = { v: 1, sent, waiting: newWait({ oldest: (waiting ?? claimed).oldest, dueAt }, at) };
  return { next, result: undefined, taskAt: dueAt };
}
