import type { Log, Store } from '../../../base/ports';
import { describeError } from '../../../base/shared/errors';
import { markOutOfDate } from '../../core/clicked';
import type { Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isReplaceableBy, messagesBefore } from '../../core/replaced';
import type { NotificationStore } from '../store';

type Deps = {
  log: Log;
  store: Pick<Store, 'getMany'>;
  notifications: NotificationStore;
  linkTo: (row: Notification) => Promise<string>;
};

/**
 * Marks the messages that a reminder replaces, and returns them for updating. Runs only after the reminder is posted,
 * so the reader is never left without buttons: if marking fails, both messages keep their buttons.
 */
export async function replaceEarlier(
  { log, store, notifications, linkTo }: Deps,
  { logFields }: Pick<Snapshot, 'logFields'>,
  reminder: Notification,
): Promise<readonly Notification[]> {
  const { record, key } = reminder;
  const before = messagesBefore(reminder);
  if (before.length === 0) return [];
  try {
    const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, before)));
    const earlier = before.flatMap((each) => existing(each) ?? []).filter((row) => isReplaceableBy(row, reminder));
    if (earlier.length === 0) return [];
    const by = await linkTo(reminder);
    const marked: Notification[] = [];
    for (const row of earlier) {
      const stored = await notifications.replace(
        markOutOfDate({ ...row, replaced: { ts: row.slack?.posted?.ts ?? '', by } }),
      );
      if (stored !== undefined) marked.push(stored);
    }
    return marked;
  } catch (error) {
    log.warn('message-not-replaced', { notification: key, ...logFields, ...describeError(error) });
    return [];
  }
}
