import type { Clock, TaskQueue } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import { isTimeUp } from '../../../base/runtime/time-left';
import { causedBy } from '../../../base/runtime/tracing';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, MAX_DELAY_SECONDS } from '../../../base/shared/durations';
import { TransientError, UnavailableError } from '../../../base/shared/errors';
import { inParallelUpTo } from '../../../base/shared/parallel';
import type { Access } from '../../../site/subjects/core/access';
import { type ListRef, MAX_SINGLE_MESSAGES, type Notification } from '../../core/model';
import { type ListEntry, type Notifier, type Snapshot, urgencyOf } from '../../core/notifier';
import { markClaimed } from '../../core/progress';
import { hasFailedInSlack } from '../../core/quiet';
import { toStoredAccess } from '../../core/stored-access';
import { judgeOutage } from '../../core/waiting';
import { toDeliveryTasks } from '../due';
import { checkReadersAccess, type ReadersAccessDeps } from '../hiding/hide-subject';
import { computeQuietUntil, type ReaderHours } from '../reader-hours';
import type { NotificationStore } from '../store';
import { awaitsList, holdDuringOutage, holdForRestOfDay, listEntryOf, releaseFromList } from './rows';

export type CollectorDeps = ReadersAccessDeps & {
  clock: Clock;
  queue: TaskQueue;
  notifications: NotificationStore;
  loadSnapshot: Notifier['snapshot'];
};

/** A row that is still needed. Unless its reader can open the subject, `entry` doesn't name it. */
export type ListMember = {
  readonly row: Notification;
  readonly snapshot: Snapshot;
  readonly entry: ListEntry;
  readonly readerAccess: Access;
};

/** A row that needs an answer from a service that is down. */
type BlockedRow = Pick<ListMember, 'row' | 'snapshot'> & { readonly outage: UnavailableError };

/** A row joins the list, waits for a service, goes alone, waits for quiet hours to end, or is left for the next list. */
type RowCheck = ListMember | BlockedRow | 'alone' | 'quiet' | 'unchecked';

export const ROWS_AT_ONCE = 8;
/** Leaves enough of the task's time to claim the rows, and to store that they were sent. */
const MAX_CHECKED_ROWS = 300;
const ROWS_WORTH_SENDING = 40;
/** Looking back this much further finds the rows that waited for quiet hours, or for working hours over a long weekend. */
const LONGEST_WAIT_MS: Record<ListRef['kind'], number> = { request: DAY_MS, reminder: 4 * DAY_MS, notice: 4 * DAY_MS };

/** Finds the rows that wait for a reader's list, and hands those that can't be in it back to delivery. */
export function createCollector(deps: CollectorDeps) {
  const { clock, queue, notifications, loadSnapshot } = deps;
  /** `oldest` is when the oldest waiting row was created. `hasMore` says that rows are left for another list. */
  async function collect(
    list: ListRef,
    { oldest, reader }: { oldest: Instant; reader: ReaderHours },
  ): Promise<{ members: readonly ListMember[]; hasMore: boolean }> {
    const at = clock.now();
    const unsent = await notifications.loadUnsent(list, Math.min(oldest, at) - LONGEST_WAIT_MS[list.kind]);
    const waiting = await holdEarlyRows(unsent.filter((row) => awaitsList(row, at)));
    if (waiting.length <= MAX_SINGLE_MESSAGES) {
      await sendSingly(waiting);
      return { members: [], hasMore: false };
    }

    const results = await checkInTime(waiting.slice(0, MAX_CHECKED_ROWS), reader);
    await sendSingly(waiting.filter((_, index) => results[index] === 'alone'));
    await queueDelivery(waiting.filter((_, index) => results[index] === 'quiet'));
    const checked = results.filter((result) => typeof result === 'object');
    await waitForService(checked.filter((result) => 'outage' in result));
    return {
      members: checked.filter((result) => 'entry' in result),
      hasMore: waiting.length > MAX_CHECKED_ROWS || results.includes('unchecked'),
    };
  }

  /**
   * A day's renewals or lapses (`isDaily`) should make one list, so they are held while more are to come. Only the
   * oldest one's record is asked whether that is so. Returns the rows that go now.
   */
  async function holdEarlyRows(waiting: readonly Notification[]): Promise<readonly Notification[]> {
    const daily = waiting.filter(({ isDaily }) => isDaily).toSorted((one, other) => one.createdAt - other.createdAt);
    const [oldest] = daily;
    if (oldest === undefined) return waiting;
    const snapshot = await loadSnapshot(oldest.record);
    const until = await snapshot?.findRestOfDayWait?.(oldest);
    if (until === undefined) return waiting;

    const unheld = daily.filter(({ waitsFor, retryAt }) => waitsFor !== 'rest-of-day' || retryAt <= clock.now());
    await inParallelUpTo(ROWS_AT_ONCE, unheld, (row) =>
      changeWaiting(row, (latestRow) => holdForRestOfDay(latestRow, until)),
    );
    return waiting.filter(({ isDaily }) => !isDaily);
  }

  /**
   * Checks rows until the time is up. Any error but an outage fails the task, unless it is temporary and enough rows
   * came before it. Then the list goes out with those, because starting over would meet the same rate limit.
   */
  function checkInTime(rows: readonly Notification[], reader: ReaderHours): Promise<readonly RowCheck[]> {
    let hasFailed = false;
    return inParallelUpTo(ROWS_AT_ONCE, [...rows.entries()], async ([index, row]) => {
      if (hasFailed || isTimeUp(clock)) return 'unchecked';
      try {
        return await checkRow(row, reader);
      } catch (error) {
        if (!(error instanceof TransientError) || index < ROWS_WORTH_SENDING) throw error;
        hasFailed = true;
        return 'unchecked';
      }
    });
  }

  async function checkRow(row: Notification, reader: ReaderHours): Promise<RowCheck> {
    const snapshot = await loadSnapshot(row.record);
    const entry = snapshot && listEntryOf(row, snapshot, clock.now());
    if (snapshot === undefined || entry === undefined) return 'alone';
    // Quiet hours hold back only a row's first attempt.
    if (!hasFailedInSlack(row) && (await computeQuietUntil(row, snapshot, reader, clock.now())) !== undefined)
      return 'quiet';

    return checkReader(row, snapshot, entry).catch((error: unknown) => {
      if (error instanceof UnavailableError) return { row, snapshot, outage: error };
      throw error;
    });
  }

  async function checkReader(row: Notification, snapshot: Snapshot, entry: ListEntry): Promise<RowCheck> {
    // This claim isn't stored. It makes the access check treat the row as a new message.
    const asNew = markClaimed(row, 'post', clock.now());
    const readerAccess = await causedBy(row.cause?.correlation, () => checkReadersAccess(deps, asNew, snapshot));
    // Ordinary delivery stores the reason.
    if (await snapshot.findReasonToWithhold?.({ ...row, ...toStoredAccess(readerAccess) })) return 'alone';
    const visibleEntry = asVisible(entry, readerAccess);
    return visibleEntry === undefined ? 'alone' : { row, snapshot, entry: visibleEntry, readerAccess };
  }

  /**
   * Changes a row that waits for a list, and retries after a lost race. Returns undefined if nothing was changed, such
   * as when the row no longer waits.
   */
  async function changeWaiting(
    row: Notification,
    change: (latestRow: Notification) => Notification | undefined,
  ): Promise<Notification | undefined> {
    let latestRow: Notification | undefined = row;
    const { stored } = await retryOnConflict<{ stored?: Notification }>(`notification ${row.key}`, async () => {
      if (latestRow === undefined || !awaitsList(latestRow, clock.now())) return {};
      const next = change(latestRow);
      if (next === undefined) return {};
      const written = await notifications.replace(next);
      if (written !== undefined) return { stored: written };
      latestRow = await notifications.load(row.key);
      return undefined;
    });
    return stored;
  }

  /** Of the rows that are due together, one gets a task. It starts the next list, which takes the others along. */
  async function waitForService(blocked: readonly BlockedRow[]): Promise<void> {
    const at = clock.now();
    const held = await inParallelUpTo(ROWS_AT_ONCE, blocked, ({ row, snapshot, outage }) => {
      const verdict = judgeOutage(outage, { ...row, ...urgencyOf(snapshot, row) }, at);
      return changeWaiting(row, (latestRow) => holdDuringOutage(latestRow, verdict, at));
    });
    const byDueTime = new Map(held.filter((row) => row !== undefined).map((row) => [row.retryAt, row]));
    const tasks = [...byDueTime.values()].map(({ record, key, retryAt }) => ({
      task: { record, rows: [key] },
      delaySeconds: Math.min(MAX_DELAY_SECONDS, Math.ceil((retryAt - at) / 1_000)),
    }));
    await queue.pushAll('delivery', tasks);
  }

  /** Sends each row as a message of its own. After `queueDelivery` alone, a row could still join a later list. */
  async function sendSingly(rows: readonly Notification[]): Promise<void> {
    await inParallelUpTo(ROWS_AT_ONCE, rows, (row) =>
      changeWaiting(row, (latestRow) => releaseFromList(latestRow, clock.now())),
    );
    await queueDelivery(rows);
  }

  const queueDelivery = (rows: readonly Notification[]): Promise<void> =>
    queue.pushAll(
      'delivery',
      toDeliveryTasks(rows).map((task) => ({ task })),
    );

  return { collect, changeWaiting, sendSingly, queueDelivery, waitForService };
}

/** The line as its reader may see it. Undefined if it can't be in their list. */
function asVisible(entry: ListEntry, readerAccess: Access): ListEntry | undefined {
  if (readerAccess === 'yes') return entry;
  // A handover can go to a site's contacts, who needn't have access to any of its subjects.
  const mayBeUnnamed = readerAccess === 'unknown' || entry.topic === 'handover';
  return mayBeUnnamed && entry.unnamed !== undefined ? { ...entry, ...entry.unnamed } : undefined;
}
