import type { Store } from '../../../base/ports';
import { isExternal } from '../../../base/shared/brand';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isDueAgain } from '../../core/obsolete';
import { revive } from '../../core/progress';
import { needsCopy } from '../sending/email-copies';
import { type NotificationStore, notificationKey } from '../store';
import { noteHiddenRequests } from './hidden-requests';

type Deps = { store: Pick<Store, 'getMany' | 'setMany'>; notifications: NotificationStore; access: SubjectAccess };

/**
 * Records which requests went to readers who cannot open the subject, and returns the missing-access notices that still
 * have to be sent. `unconfirmed` are the requests whose readers may have access after all.
 */
export async function prepareAccessNotices(
  { store, notifications, access }: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
): Promise<{ readonly notices: readonly PlannedNotification[]; readonly unconfirmed: ReadonlySet<string> }> {
  const unconfirmed = new Set<string>();
  const wanted = delivered.flatMap((row) => {
    if (!row?.hidden || !row.asks || row.recipient === undefined || isExternal(row.recipient)) return [];
    const notice = snapshot.accessNoticeFor?.(row);
    return notice === undefined ? [] : [{ row, reader: row.recipient, notice }];
  });
  const { subject } = snapshot;
  if (wanted.length === 0 || subject === undefined) return { notices: [], unconfirmed };
  await noteHiddenRequests(
    store,
    wanted.map(({ row }) => row),
  );

  const written = await store.getMany(
    notifications.refsTo(
      snapshot.record,
      wanted.map(({ notice }) => notice),
    ),
  );
  const needsDelivery = async (
    stored: Notification | undefined,
    { row, reader }: (typeof wanted)[number],
  ): Promise<boolean> => {
    // An earlier run may have crashed after sending the notice and before sending its email copy.
    if (stored !== undefined && !isDueAgain(stored, snapshot)) return needsCopy(stored);
    // The subject is also hidden when the product gives no answer, so check that the reader really has no access.
    if ((await access.fetchAccess(subject, reader)) !== 'no') {
      unconfirmed.add(row.key);
      return false;
    }
    if (stored !== undefined) await notifications.replace(revive(stored));
    return true;
  };
  const missing = new Map<string, PlannedNotification>();
  for (const each of wanted) {
    const { notice } = each;
    const key = notificationKey(snapshot.record, notice);
    const stored = written.has(key) ? notifications.parse(key, written.get(key)) : undefined;
    if (!missing.has(key) && (await needsDelivery(stored, each))) missing.set(key, notice);
  }
  return { notices: [...missing.values()], unconfirmed };
}
