import { retryOnConflict } from '../../../base/ledger/document';
import { causedBy } from '../../../base/ledger/tracing';
import type { Clock, TaskQueue } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { type ListRef, MAX_SINGLE_MESSAGES, type Notification } from '../../core/model';
import type { ListEntry, Notifier, Snapshot } from '../../core/notifier';
import { markClaimed } from '../../core/progress';
import { unlessNearDeadline } from '../../core/quiet';
import { toDeliveryTasks } from '../due';
import { checkReadersAccess } from '../hiding/hide-subject';
import type { NotificationStore } from '../store';
import { awaitsList, holdForRest, listEntryOf, releaseFromList } from './rows';

export type CollectorDeps = {
  clock: Clock;
  queue: TaskQueue;
  notifications: NotificationStore;
  access: SubjectAccess;
  loadSnapshot: Notifier['snapshot'];
};

/** A row that is still needed, and whose reader can open its subject. */
export type ListMember = { readonly row: Notification; readonly snapshot: Snapshot; readonly entry: ListEntry };

export const ROWS_AT_ONCE = 8;
/** Checking stops at either limit, so that the rest of the task's 55 seconds is enough to send the list. */
const CHECKED = { rows: 300, ms: 20_000 };
const ROWS_WORTH_SENDING = 40;

/** Finds the rows that wait for a reader's list, and hands those that can't be in it back to delivery. */
export function createCollector({ clock, queue, notifications, access, loadSnapshot }: CollectorDeps) {
  async function collect(
    list: ListRef,
    { oldest, quietUntil }: { oldest: Instant; quietUntil: Instant | undefined },
  ): Promise<{ members: readonly ListMember[]; hasMore: boolean }> {
    const at = clock.now();
    // Quiet hours hold a row for less than a day.
    const unsent = await notifications.loadUnsent(list, Math.min(oldest, at) - DAY_MS);
    const waiting = await holdEarlyRows(unsent.filter((row) => awaitsList(row, at)));
    if (waiting.length <= MAX_SINGLE_MESSAGES) {
      await sendSingly(waiting);
      return { members: [], hasMore: false };
    }

    const found = await checkUntil(at + CHECKED.ms, waiting.slice(0, CHECKED.rows), quietUntil);
    await sendSingly(waiting.filter((_, index) => found[index] === 'alone'));
    await queueDelivery(waiting.filter((_, index) => found[index] === 'quiet'));
    return {
      members: found.filter((each) => typeof each === 'object'),
      hasMore: waiting.length > CHECKED.rows || found.includes('unchecked'),
    };
  }

  /** Holds a day's rows back while more are to come, and returns those that go now. The oldest speaks for all. */
  async function holdEarlyRows(waiting: readonly Notification[]): Promise<readonly Notification[]> {
    const daily = waiting.filter(({ isDaily }) => isDaily).toSorted((one, other) => one.createdAt - other.createdAt);
    const [oldest] = daily;
    if (oldest === undefined) return waiting;
    const snapshot = await loadSnapshot(oldest.record);
    const until = await snapshot?.findRestOfDayWait?.(oldest);
    if (until === undefined) return waiting;

    const unheld = daily.filter(({ waitsFor, retryAt }) => waitsFor !== 'rest-of-day' || retryAt <= clock.now());
    await inParallel(ROWS_AT_ONCE, unheld, (row) => changeWaiting(row, (each) => holdForRest(each, until)));
    return waiting.filter(({ isDaily }) => !isDaily);
  }

  /** A late failure ends the list early. Starting over would pay for each check again, and meet the same rate limit. */
  function checkUntil(end: Instant, all: readonly Notification[], quietUntil: Instant | undefined) {
    let hasFailed = false;
    return inParallel(ROWS_AT_ONCE, [...all.entries()], async ([index, row]) => {
      if (hasFailed || clock.now() > end) return 'unchecked';
      try {
        return await check(row, quietUntil);
      } catch (error) {
        if (!(error instanceof TransientError) || index < ROWS_WORTH_SENDING) throw error;
        hasFailed = true;
        return 'unchecked';
      }
    });
  }

  async function check(row: Notification, quietUntil: Instant | undefined): Promise<ListMember | 'alone' | 'quiet'> {
    const snapshot = await loadSnapshot(row.record);
    const entry = snapshot && listEntryOf(row, snapshot, clock.now());
    if (snapshot === undefined || entry === undefined) return 'alone';
    const isFallback = row.progress.status === 'pending' && row.progress.fallback !== undefined;
    if (!isFallback && unlessNearDeadline(quietUntil, snapshot.deadlineOf?.(row)) !== undefined) return 'quiet';

    const asNew = markClaimed(row, 'post', clock.now());
    const mayOpen = await causedBy(row.cause?.correlation, () => checkReadersAccess(access, asNew, snapshot));
    return mayOpen === 'yes' ? { row, snapshot, entry } : 'alone';
  }

  /** Returns undefined if the row no longer waits. */
  async function changeWaiting(
    row: Notification,
    change: (present: Notification) => Notification | undefined,
  ): Promise<Notification | undefined> {
    let present: Notification | undefined = row;
    const { stored } = await retryOnConflict<{ stored?: Notification }>(`notification ${row.key}`, async () => {
      const next = present && awaitsList(present, clock.now()) ? change(present) : undefined;
      if (next === undefined) return {};
      const written = await notifications.replace(next);
      if (written !== undefined) return { stored: written };
      present = await notifications.load(row.key);
      return undefined;
    });
    return stored;
  }

  async function sendSingly(all: readonly Notification[]): Promise<void> {
    await inParallel(ROWS_AT_ONCE, all, (row) => changeWaiting(row, (each) => releaseFromList(each, clock.now())));
    await queueDelivery(all);
  }

  const queueDelivery = (all: readonly Notification[]): Promise<void> =>
    queue.pushAll(
      'delivery',
      toDeliveryTasks(all).map((task) => ({ task })),
    );

  return { collect, changeWaiting, sendSingly, queueDelivery };
}
