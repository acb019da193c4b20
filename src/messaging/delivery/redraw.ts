import { retryOnConflict } from '../../base/ledger/document';
import { canBeRedrawn } from '../core/next-action';
import type { NotificationStore } from './store';

/** Stores that a message needs an update whatever its row says, because a click may have changed it in Slack. */
export async function requestRedraw(
  notifications: Pick<NotificationStore, 'load' | 'replace'>,
  key: string,
): Promise<void> {
  await retryOnConflict(`notification ${key}`, async () => {
    const row = await notifications.load(key);
    if (row === undefined || row.redraw === 'owed' || !canBeRedrawn(row)) return true;
    return (await notifications.replace({ ...row, redraw: 'owed' })) && true;
  });
}
