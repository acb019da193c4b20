import type { Clock, TaskQueue } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { PermanentError, TransientError, UnknownOutcomeError, unlessRefused } from '../../../base/shared/errors';
import { lazilyFor } from '../../../base/shared/lazily';
import { inSequence } from '../../../base/shared/parallel';
import { NEVER } from '../../../base/time/instant';
import type { Quota } from '../../../clients/atlassian/quota';
import type { Subjects } from '../../../site/subjects/subjects';
import { explanationOf } from '../../core/explanation';
import { isFailedWrite, mayNeedEarlyTry, nextDailyTryAt, withEarlyTry } from '../../core/failures/failed-writes';
import { awaitsReport, type Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { markDelivered, postpone, suppress } from '../../core/progress';
import { toDeliveryTasks } from '../due';
import type { NotificationStore } from '../store';

/** Comes back to the writes that Jira or Confluence has refused. `core/failures/failed-writes.ts` says when. */

type Deps = {
  clock: Clock;
  notifications: Pick<NotificationStore, 'replace'>;
  quota: Pick<Quota, 'admitBulk'>;
  subjects: Pick<Subjects, 'fetchIsArchived'>;
};

const OUTAGE_PAUSE_MS = 15 * MINUTE_MS;

/**
 * Runs before a task's rows are delivered, and returns those to deliver. It settles failed actions itself, because
 * delivering one would repeat it. A failed property is passed on, unless it has to wait.
 */
export async function reviewFailedWrites(
  deps: Deps,
  snapshot: Snapshot,
  rows: readonly Notification[],
): Promise<readonly Notification[]> {
  // The rows have one subject, so one answer does for all.
  const subjects = { fetchIsArchived: lazilyFor(deps.subjects.fetchIsArchived) };
  const reviewed = await inSequence(rows, async (row) => {
    // A property that hasn't been reported has a new state to write, which isn't routine work.
    const hasNewState = row.kind === 'state-property' && awaitsReport(row);
    if (!isFailedWrite(row) || row.claim !== undefined || hasNewState) return [row];
    const isDue = row.retryAt <= deps.clock.now();
    const wasReached = isDue && (await review({ ...deps, subjects }, snapshot, row));
    return wasReached || awaitsReport(row) ? [row] : [];
  });
  return reviewed.flat();
}

/** Returns false if the row was postponed. If another write to it comes first, that write stands. */
async function review(deps: Deps, snapshot: Snapshot, row: Notification): Promise<boolean> {
  const { clock, notifications } = deps;
  try {
    const waitsUntil = await findWait(deps, snapshot, row);
    if (waitsUntil !== undefined) await notifications.replace(postpone(row, waitsUntil));
    else if (row.kind === 'effect') await notifications.replace(await reviewAction(snapshot, row, clock.now()));
    return waitsUntil === undefined;
  } catch (error) {
    if (!(error instanceof TransientError || error instanceof UnknownOutcomeError)) throw error;
    await notifications.replace(postpone(row, clock.now() + OUTAGE_PAUSE_MS));
    return false;
  }
}

/** A try waits while the site's share of REST points is spent, and while the subject is archived. */
async function findWait(
  { clock, quota, subjects }: Deps,
  { subject }: Snapshot,
  row: Notification,
): Promise<Instant | undefined> {
  const bulkWait = await quota.admitBulk();
  if (bulkWait !== undefined) return bulkWait.until;
  const isArchived = subject && (await unlessRefused(subjects.fetchIsArchived(subject)));
  return isArchived ? nextDailyTryAt(row, clock.now()) : undefined;
}

async function reviewAction(snapshot: Snapshot, row: Notification, at: Instant): Promise<Notification> {
  const stillFailed = postpone(row, nextDailyTryAt(row, at));
  try {
    const result = (await snapshot.reviewAction?.(row)) ?? 'unrecognizable';
    switch (result) {
      case 'written':
        return markDelivered(
          { ...row, progress: { status: 'pending' }, reported: undefined, explanation: undefined },
          { shown: row.wanted, asks: false },
        );
      case 'already-made':
      case 'verdict-changed':
        return suppress(row, result);
      case 'missing':
        return stillFailed;
      case 'unrecognizable':
        return postpone(row, NEVER);
    }
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    return { ...stillFailed, progress: { status: 'dead', reason: error.code }, explanation: explanationOf(error) };
  }
}

type EarlyTryDeps = {
  clock: Clock;
  queue: Pick<TaskQueue, 'pushAll'>;
  notifications: Pick<NotificationStore, 'replace'>;
};

/** Comes back to these writes now, unless they have ended. A row that is changed at the same moment keeps its daily try. */
export async function tryEarly(
  { clock, queue, notifications }: EarlyTryDeps,
  rows: readonly Notification[],
): Promise<void> {
  const open = rows.filter(mayNeedEarlyTry);
  const stored = await inSequence(open, (row) => notifications.replace(withEarlyTry(row, clock.now())));
  const tasks = toDeliveryTasks(stored.filter((row) => row !== undefined));
  await queue.pushAll(
    'delivery',
    tasks.map((task) => ({ task })),
  );
}

/** For one call. The sweep spreads their tries over a few minutes. */
const MAX_RESUMED = 50;

/** Only in format 1 and earlier, a failed write is indexed as never due. Storing it again lets the sweep find it. */
export async function resumeAbandonedWrites(
  { clock, notifications }: Pick<Deps, 'clock' | 'notifications'>,
  rows: readonly Notification[],
): Promise<void> {
  const isLongOverdue = (row: Notification): boolean => row.retryAt < clock.now() - HOUR_MS;
  const abandoned = rows.filter((row) => isFailedWrite(row) && !awaitsReport(row) && isLongOverdue(row));
  await inSequence(abandoned.slice(0, MAX_RESUMED), (row) => notifications.replace(postpone(row, clock.now())));
}
