import * as z from 'zod/mini';
import { CLAIM_MS } from '../../../base/ledger/claim';
import { defineDocument } from '../../../base/ledger/define-document';
import { type DocumentStore, keyPart, retryOnConflict } from '../../../base/ledger/document';
import type { Clock, TaskQueue } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { type ListRef, MAX_SINGLE_MESSAGES, type Notification } from '../../core/model';
import { listTask } from './tasks';

/** A list is due once no row has joined it for this long. */
const STILL_MS = MINUTE_MS;
const LONGEST_WAIT_MS = 5 * MINUTE_MS;
/** Rows that join within this time share one write. */
const SAME_MOMENT_MS = 2_000;

const burstSchema = z.object({
  v: z.literal(1),
  /** The latest rows that went at once. */
  sent: z.array(z.object({ key: z.string(), at: z.number() })),
  /** `oldest` is when the oldest of the waiting rows was created. */
  waiting: z.optional(z.object({ oldest: z.number(), dueAt: z.number(), latestAt: z.number() })),
  sendingUntil: z.optional(z.number()),
});
type Burst = z.output<typeof burstSchema>;
type Waiting = NonNullable<Burst['waiting']>;

/** The entity `request` is the one whose rows expire. */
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

/** Counts each reader's messages of one kind, and says when their list is due. The rows themselves know that they wait. */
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
    admit: (list: ListRef, arrival: Arrival): Promise<'now' | 'later'> =>
      change(list, (burst, at) => admit(burst, arrival, at)),

    /** Runs `send` if the list is due, in one invocation at a time. It returns when to continue, if rows are left. */
    async whenDue(list: ListRef, send: (oldest: Instant) => Promise<Instant | undefined>): Promise<void> {
      const claimed = await change(list, claim);
      if (claimed === undefined) return;
      const againAt = await send(claimed.oldest);
      await change(list, (burst, at) => finish(burst, { claimed, againAt }, at));
    },
  };
}
export type Bursts = ReturnType<typeof createBursts>;

const waitUntil = (dueAt: Instant, oldest: Instant, at: Instant): Waiting => ({
  oldest,
  dueAt,
  latestAt: at + LONGEST_WAIT_MS,
});

function admit(burst: Burst, { row, hasWaited }: Arrival, at: Instant): Change<'now' | 'later'> {
  const sent = burst.sent.filter((each) => at - each.at < MINUTE_MS);
  if (sent.some(({ key }) => key === row.key)) return { next: burst, result: 'now' };

  const { waiting } = burst;
  // A list that is later than this has lost its task, and must not hold up new messages.
  if (waiting !== undefined && at < waiting.dueAt + CLAIM_MS) {
    const joined = join(waiting, { row, hasWaited }, at);
    return { next: joined === waiting ? burst : { ...burst, waiting: joined }, result: 'later' };
  }
  if (!hasWaited && !row.isOneOfMany && !row.listTries && sent.length < MAX_SINGLE_MESSAGES)
    return { next: { ...burst, sent: [...sent, { key: row.key, at }] }, result: 'now' };

  const opened = waitUntil(hasWaited ? at : at + STILL_MS, Math.min(row.createdAt, waiting?.oldest ?? at), at);
  return { next: { ...burst, sent, waiting: opened }, result: 'later', taskAt: opened.dueAt };
}

function join(waiting: Waiting, { row, hasWaited }: Arrival, at: Instant): Waiting {
  const dueAt = hasWaited ? waiting.dueAt : Math.min(at + STILL_MS, waiting.latestAt);
  const oldest = Math.min(waiting.oldest, row.createdAt);
  return dueAt - waiting.dueAt < SAME_MOMENT_MS && oldest === waiting.oldest ? waiting : { ...waiting, dueAt, oldest };
}

function claim(burst: Burst, at: Instant): Change<Waiting | undefined> {
  const { waiting, sendingUntil = 0 } = burst;
  const dueAt = waiting && Math.max(waiting.dueAt, sendingUntil);
  if (dueAt === undefined || at < dueAt) return { next: burst, result: undefined, taskAt: dueAt };
  return { next: { ...burst, sendingUntil: at + CLAIM_MS }, result: waiting };
}

function finish(
  { waiting, sent }: Burst,
  { claimed, againAt }: { claimed: Waiting; againAt: Instant | undefined },
  at: Instant,
): Change<undefined> {
  // Rows that joined just before or during the run may not have been in the index yet.
  const mayHaveMore = waiting?.dueAt !== claimed.dueAt || claimed.latestAt - claimed.dueAt < SAME_MOMENT_MS;
  if (againAt === undefined && !mayHaveMore) return { next: { v: 1, sent }, result: undefined };

  const dueAt = Math.min(againAt ?? Number.POSITIVE_INFINITY, at + STILL_MS);
  const next: Burst = { v: 1, sent, waiting: waitUntil(dueAt, (waiting ?? claimed).oldest, at) };
  return { next, result: undefined, taskAt: dueAt };
}
