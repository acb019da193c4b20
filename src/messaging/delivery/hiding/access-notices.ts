import type { Store } from '../../../base/ports';
import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isDueAgain } from '../../core/obsolete';
import { revive } from '../../core/progress';
import { mayLackAccess } from '../../core/stored-access';
import { needsCopy } from '../sending/email-copies';
import { type NotificationStore, notificationKey } from '../store';
import { noteHiddenRequests } from './hidden-requests';

type Deps = { store: Pick<Store, 'getMany' | 'setMany'>; notifications: NotificationStore };

/** An open request whose reader may lack access, and the notice that reports its reader's missing access. */
type HiddenRequest = { readonly row: Notification; readonly reader: PersonId; readonly notice: PlannedNotification };

/**
 * Records which requests went to readers who cannot open the subject, and returns the missing-access notices that still
 * have to be sent. `unconfirmed` are the requests whose readers may have access after all.
 */
export async function prepareAccessNotices(
  { store, notifications }: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
): Promise<{ readonly notices: readonly PlannedNotification[]; readonly unconfirmed: ReadonlySet<string> }> {
  const unconfirmed = new Set<string>();
  const requests = hiddenRequestsIn(delivered, snapshot);
  const { subject, record } = snapshot;
  if (requests.length === 0 || subject === undefined) return { notices: [], unconfirmed };
  await noteHiddenRequests(
    store,
    requests.map(({ row }) => row),
  );

  const notices = requests.map(({ notice }) => notice);
  const findStored = notifications.existing(record, await store.getMany(notifications.refsTo(record, notices)));
  const noticesToSend = new Map<string, PlannedNotification>();
  for (const request of requests) {
    const { row, notice } = request;
    const key = notificationKey(record, notice);
    const stored = findStored(notice);
    if (noticesToSend.has(key)) continue;

    const decision = await prepareNotice(notifications, snapshot, request, stored);
    if (decision === 'send') noticesToSend.set(key, notice);
    if (decision === 'unconfirmed') unconfirmed.add(row.key);
  }
  return { notices: [...noticesToSend.values()], unconfirmed };
}

/** Decides whether a notice has to be delivered. If its `stored` row was suppressed and is needed again, revives it. */
async function prepareNotice(
  notifications: NotificationStore,
  snapshot: Snapshot,
  { row, reader }: HiddenRequest,
  stored: Notification | undefined,
): Promise<'send' | 'skip' | 'unconfirmed'> {
  const isAlreadyHandled = stored !== undefined && !isDueAgain(stored, snapshot);
  // An earlier run may have crashed after sending the notice and before sending its email copy.
  if (isAlreadyHandled) return needsCopy(stored) ? 'send' : 'skip';
  // The subject is also hidden when the product gives no answer, so check that the reader really has no access.
  const access = isExternal(reader) ? 'no' : await snapshot.awaitedAccess?.fetchAccess(row);
  if (access === 'deactivated') return 'skip';
  if (access !== 'no') return 'unconfirmed';
  if (stored !== undefined) await notifications.replace(revive(stored));
  return 'send';
}

function hiddenRequestsIn(rows: readonly (Notification | undefined)[], snapshot: Snapshot): readonly HiddenRequest[] {
  return rows.flatMap((row) => {
    if (row === undefined || !mayLackAccess(row) || !row.asks) return [];
    if (row.recipient === undefined) return [];
    const notice = snapshot.accessNoticeFor?.(row);
    return notice === undefined ? [] : [{ row, reader: row.recipient, notice }];
  });
}
