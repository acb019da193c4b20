import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { isFailedChange } from '../../messaging/core/failures/failure';
import { isMissedEvent, type Notification } from '../../messaging/core/model';
import type { Notifier } from '../../messaging/core/notifier';
import { findReplayObstacle, markReplayed } from '../../messaging/core/replay';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { Replay } from './replay';
import { toReplayWrite } from './replay-log';

type Deps = Pick<Ports, 'clock' | 'queue' | 'correlation'> & {
  notifications: Pick<NotificationStore, 'load' | 'replace'>;
  loadSnapshot: Notifier['snapshot'];
  replay: Pick<Replay, 'sendToSlack'>;
};

export const CHOICES = ['send', 'dismiss'] as const;

/** Applies an admin's choice. Returns the reason if it was refused. */
export type UnconfirmedResolver = (
  key: string,
  choice: (typeof CHOICES)[number],
  by: AccountId,
) => Promise<string | undefined>;

const CHANGED = 'This message has changed in the meantime. Check its status.';

const mayHaveArrived = (row: Notification): boolean => findReplayObstacle(row, undefined) === 'may-have-arrived';

export const canDismiss = (row: Notification): boolean =>
  (mayHaveArrived(row) || isFailedChange(row) || isMissedEvent(row)) && !row.isDismissed;

/**
 * Lets an admin resolve a message that may have arrived, or dismiss a failed change or event. Baton never resends such a message
 * automatically.
 */
export function createUnconfirmedResolver({
  clock,
  queue,
  correlation,
  notifications,
  loadSnapshot,
  replay,
}: Deps): UnconfirmedResolver {
  /** For a request that was emailed after Slack didn't confirm its post. */
  async function repeatPost(row: Notification, by: AccountId): Promise<string | undefined> {
    const withUnconfirmed = true;
    const queued = await replay.sendToSlack([row.key], by, withUnconfirmed);
    return queued > 0 ? undefined : CHANGED;
  }

  /** For a message that Baton has given up on, although an unconfirmed attempt may have arrived. */
  async function resend(row: Notification, by: AccountId): Promise<string | undefined> {
    const snapshot = await loadSnapshot(row.record);
    if (snapshot === undefined || snapshot.obsoleteReason(row) !== undefined || snapshot.isStale?.(row)) {
      return 'The message is no longer needed. Select Dismiss instead.';
    }
    const at = clock.now();
    const entry = toReplayWrite(row, snapshot.subject, { at, actor: by, correlation });
    const saved = await notifications.replace(markReplayed(row, by, at), [entry]);
    if (saved === undefined) return CHANGED;
    await queue.push('delivery', { record: row.record, rows: [row.key] });
    return undefined;
  }

  async function dismiss(row: Notification): Promise<string | undefined> {
    if (row.isDismissed) return undefined;
    if (!canDismiss(row)) return CHANGED;
    const saved = await notifications.replace({ ...row, isDismissed: true });
    return saved === undefined ? CHANGED : undefined;
  }

  return async function resolve(key, choice, by) {
    const row = await notifications.load(key);
    if (row === undefined) return CHANGED;
    if (choice === 'send') return mayHaveArrived(row) ? resend(row, by) : repeatPost(row, by);
    return dismiss(row);
  };
}
