import type { Store } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { accessIn } from '../../core/stored-access';
import type { NotificationStore } from '../store';

/**
 * A person can lose access after their request was sent, and no event says so. Whichever check finds that out sets
 * `isAccessLost` on the request's row. The notice about missing access, its end, and Health all go by that one row.
 */

type Deps = { store: Pick<Store, 'getMany'>; notifications: NotificationStore };

/**
 * Checks the readers of those delivered messages that contradict their request's row, such as a reminder that had to
 * hide its subject. Returns the requests that were checked. Without `mayHaveNotice`, no one is known to lack access.
 */
export async function followAccessChanges(
  deps: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
  mayHaveNotice: boolean,
): Promise<readonly Notification[]> {
  const rows = delivered.filter((row) => row !== undefined);
  const denied = rows.filter((row) => row.kind !== 'request' && accessIn(row) === 'no');
  const shown = rows.filter((row) => !row.hidden && (row.isAccessLost || (mayHaveNotice && row.kind === 'reminder')));
  const isFor = (messages: readonly Notification[], { recipient }: PlannedNotification): boolean =>
    messages.some((row) => row.recipient === recipient);
  if (denied.length + shown.length === 0) return [];

  const planned = snapshot.awaitedAccess?.requests().filter((request) => isFor([...denied, ...shown], request));
  const requests = await loadRequests(deps, snapshot, planned ?? []);
  const inDoubt = requests.filter((request) => request.isAccessLost || isFor(denied, request));
  return recheckAccess(deps, snapshot, inDoubt);
}

/** The rows of these requests that still ask their readers. */
export async function loadRequests(
  { store, notifications }: Deps,
  { record }: Snapshot,
  planned: readonly PlannedNotification[],
): Promise<readonly Notification[]> {
  if (planned.length === 0) return [];
  const findStored = notifications.existing(record, await store.getMany(notifications.refsTo(record, planned)));
  return planned.flatMap((request) => findStored(request) ?? []).filter(({ asks }) => asks);
}

/** Returns the rows whose readers have lost access, or have just regained it. Unknown access changes nothing. */
export async function recheckAccess(
  { notifications }: Deps,
  { awaitedAccess }: Snapshot,
  requests: readonly Notification[],
): Promise<readonly Notification[]> {
  const checked = await inParallelUpTo(MANY_AT_ONCE, requests, async (request) => {
    // This request already hides its subject, and its next update checks again.
    if (accessIn(request) === 'no' && !request.isAccessLost) return [];
    const access = (await awaitedAccess?.fetchAccess(request)) ?? 'unknown';
    if (access === 'unknown' || access === 'deactivated') return [];
    if (access === 'yes' && !request.isAccessLost) return [];
    return [await saveAccess(notifications, request, access === 'no' || undefined)];
  });
  return checked.flat();
}

async function saveAccess(
  notifications: NotificationStore,
  request: Notification,
  isAccessLost: true | undefined,
): Promise<Notification> {
  if (request.isAccessLost === isAccessLost) return request;
  return retryOnConflict(`notification ${request.key}`, async () => {
    const latest = await notifications.load(request.key);
    return latest === undefined ? request : notifications.replace({ ...latest, isAccessLost });
  });
}
