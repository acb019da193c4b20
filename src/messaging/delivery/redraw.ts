import { retryOnConflict } from '../../base/runtime/document';
import type { Notification } from '../core/model';
import { canBeRedrawn } from '../core/next-action';
import { waitsForService } from '../core/waiting';
import type { NotificationStore } from './store';

/** Stores that a message needs an update whatever its row says, because a click may have changed it in Slack. */
export async function requestRedraw(
  notifications: Pick<NotificationStore, 'load' | 'replace'>,
  key: string,
): Promise<void> {
  await retryOnConflict<true | Notification>(`notification ${key}`, async () => {
    const row = await notifications.load(key);
    // An `owed` update hasn't begun yet, so it will cover this click too.
    if (row === undefined || row.redraw === 'owed' || !canBeRedrawn(row)) return true;
    // The person who clicked shouldn't have to sit out the pause of an update that waits for a service.
    const retryAt = waitsForService(row) ? 0 : row.retryAt;
    // After a lost race this is undefined, which causes a retry.
    return notifications.replace({ ...row, redraw: 'owed', retryAt });
  });
}
