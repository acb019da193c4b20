import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { runChainStep } from '../../base/runtime/background/chain';
import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { describeError, UnreadableError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { readOrThrow } from '../../base/shared/parse';
import { NEVER } from '../../base/time/instant';
import { byPrefix } from '../../messaging/bridge/engine';
import { isInOutbox, isShownInSlack, type Notification } from '../../messaging/core/model';
import { nextDueAt } from '../../messaging/core/next-action';
import { WHEN_CONNECTED } from '../../messaging/core/progress';
import { toEvidenceWrite } from '../../messaging/delivery/history/evidence';
import { createNotificationStore } from '../../messaging/delivery/store';
import type { Services } from '../module';
import { loadPolicy } from './policy';
import { retentionTask } from './tasks';

type CloseTimeLookup = (record: string) => Promise<Instant>;

export type Retention = {
  /** Runs one step over the rows created since `from`, and queues the next step. Each daily run starts again from 0. */
  run(from: Instant, queuedAt?: Instant): Promise<void>;
};

/**
 * A step ends when it reaches any of these limits. With the pause, this leaves most of the store's capacity for users.
 */
const STEP = { ms: 15_000, rows: 300 };
const PAUSE_SECONDS = 30;

const indexed = z.object({ createdAt: z.number(), dueAt: z.optional(z.number()) });

/** Deletes the notifications of records that closed long enough ago. */
export function createRetention(
  ports: Pick<Ports, 'store' | 'clock' | 'queue' | 'log'>,
  closedAt: CloseTimeLookup,
): Retention {
  const { store, clock, log } = ports;
  const notifications = createNotificationStore(store);

  async function* listCreatedBetween(from: Instant, to: Instant): AsyncGenerator<{ key: string; value: unknown }> {
    for await (const page of queryPages(store, { entity: 'notification', index: 'by-time', range: { from, to } }))
      yield* page;
  }

  /** A row's retention period starts when its record closes. Returns `NEVER` for a row that must be kept. */
  async function loadRetentionStart(key: string, value: unknown, loadClosedAt: CloseTimeLookup): Promise<Instant> {
    try {
      const row = notifications.parse(key, value);
      return isInUse(row, readOrThrow(indexed, value, 'stored notification').dueAt)
        ? NEVER
        : await loadClosedAt(row.record);
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
      log.error('notification-kept', { notification: key, ...describeError(error) });
      return NEVER;
    }
  }

  async function run(from: Instant, queuedAt?: Instant): Promise<void> {
    const { days, startsAt } = (await loadPolicy(ports)).data;
    const cutoff = clock.now() - days * DAY_MS;
    if (clock.now() < startsAt || from > cutoff) return;
    await runChainStep(ports, { kind: 'retention', queuedAt }, async () => {
      const next = await deleteBatch(from, cutoff);
      if (next === undefined) return undefined;
      return {
        task: (at) => retentionTask.of({ type: 'retention', from: next, queuedAt: at }),
        pauseSeconds: PAUSE_SECONDS,
      };
    });
  }

  /** Returns where the next step begins, if any rows are left. */
  async function deleteBatch(from: Instant, cutoff: Instant): Promise<Instant | undefined> {
    const deadline = clock.now() + STEP.ms;
    const loadClosedAt = lazilyFor(closedAt);
    let rowsRead = 0;
    for await (const { key, value } of listCreatedBetween(from, cutoff)) {
      const { createdAt } = readOrThrow(indexed, value, 'stored notification');
      const isLimitReached = rowsRead >= STEP.rows || clock.now() >= deadline;
      // Forge's cursors must not be stored, so the next step resumes from a timestamp. That timestamp must be later
      // than `from`, or the step would make no progress.
      if (isLimitReached && createdAt > from) return createdAt;
      rowsRead += 1;
      if ((await loadRetentionStart(key, value, loadClosedAt)) <= cutoff) await remove(key, value);
    }
    return undefined;
  }

  /** Keeps the evidence of a message in the audit log, and only then deletes its row. */
  async function remove(key: string, listed: unknown): Promise<void> {
    // The index lags. Its copy may be out of date, or name a person who has just been erased.
    const row = await notifications.load(key);
    if (row?.version !== notifications.parse(key, listed).version) return;
    const write = toEvidenceWrite(row);
    if (write === undefined || (await store.commit([write])) === 'committed')
      await store.deleteEntity('notification', key);
  }

  return { run };
}

/** `indexedDueAt` is when the sweep finds the row. */
function isInUse(row: Notification, indexedDueAt: Instant | undefined): boolean {
  // An open request is kept. A list doesn't count as one, because some of its lines never close.
  if (row.asks && row.kind !== 'list') return true;
  // So is a webhook event that hasn't been sent yet.
  if (isInOutbox(row)) return true;
  // A wrong mark is tried without end, so its warning has to stay until it can say "No action needed".
  if (row.failure?.mark !== undefined && isShownInSlack(row) && !row.isResolved) return true;
  // Only in format 1 and earlier, a failed write is stored as never due, so the sweep never finds it.
  if (indexedDueAt === NEVER) return false;
  // A row with a delivery or update ahead is kept, unless that waits for Slack to be connected again.
  return (nextDueAt(row) ?? NEVER) < WHEN_CONNECTED;
}

/** Returns `NEVER` for a record of an unknown type, so that its notifications are kept. */
export const createCloseTimeLookup =
  (services: Services): CloseTimeLookup =>
  async (record) =>
    byPrefix(services.recordTypes, record)?.closedAt(services, record) ?? NEVER;
