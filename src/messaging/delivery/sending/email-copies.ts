import type { Store } from '../../../base/ports';
import { emailCopyKey } from '../../core/keys';
import { type Notification, type PlannedNotification, SLACK_COPY } from '../../core/model';
import { startsWithEmail } from '../../core/next-action';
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
  const wanted = delivered.flatMap((row) => (row !== undefined && needsCopy(row) ? [emailCopyKey(row)] : []));
  if (wanted.length === 0) return [];
  const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, wanted)));
  return wanted.filter((each) => existing(each) === undefined);
}

/** Hidden messages get no copy, because Jira doesn't email people who can't open the work item. */
export function needsCopy(row: Notification): boolean {
  const {
    route,
    progress: { status },
    hidden,
    unanswered,
    isResolved,
  } = row;
  // An outsider without an account has a row for each route already.
  const needsLink = row.outside === true && row.topic !== SLACK_COPY && !startsWithEmail(row);
  return (
    (route === 'both' || needsLink) &&
    (status === 'sent' || status === 'updated') &&
    !hidden &&
    !unanswered &&
    !isResolved
  );
}
