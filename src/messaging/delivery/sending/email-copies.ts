import type { Store } from '../../../base/ports';
import { emailCopyKey } from '../../core/keys';
import { type Notification, type PlannedNotification, SLACK_COPY } from '../../core/model';
import { startsWithEmail } from '../../core/next-action';
import { readsFromOutside } from '../../core/stored-access';
import type { NotificationStore } from '../store';

type Deps = { store: Pick<Store, 'getMany'>; notifications: NotificationStore };

/**
 * The email copies still to be sent to readers who get both Slack and email. A copy waits for the Slack message: if
 * that message fails, the fallback email is sent instead of the copy. Copies have separate rows, so that a slow email
 * service doesn't delay updates.
 */
export async function planEmailCopies(
  { store, notifications }: Deps,
  record: string,
  delivered: readonly (Notification | undefined)[],
): Promise<readonly PlannedNotification[]> {
  const copies = delivered.flatMap((row) => (row !== undefined && needsCopy(row) ? [emailCopyKey(row)] : []));
  if (copies.length === 0) return [];
  const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, copies)));
  return copies.filter((copy) => existing(copy) === undefined);
}

/** A delivered message gets a copy if its route is both Slack and email, or if its reader is from outside. */
export function needsCopy(row: Notification): boolean {
  const { status } = row.progress;
  if (status !== 'sent' && status !== 'updated') return false;
  // The reader may not be able to open the work item, and Jira doesn't email such people.
  if (row.hidden) return false;
  // An earlier email was never confirmed, and may have arrived.
  if (row.unanswered) return false;
  // The state that the notice reports has ended.
  if (row.isResolved) return false;
  if (row.route === 'both') return true;

  // A Slack copy goes to a person without an account, whose email has a row of its own.
  const hasEmailAlready = row.topic === SLACK_COPY || startsWithEmail(row);
  return readsFromOutside(row) && !hasEmailAlready;
}
