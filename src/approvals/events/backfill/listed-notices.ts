import type { TaskQueue } from '../../../base/ports';
import type { Notification } from '../../../messaging/core/model';
import { toDeliveryTasks } from '../../../messaging/delivery/due';
import type { NotificationStore } from '../../../messaging/delivery/store';
import type { Approval } from '../../core/model';
import { isAwaited } from '../../notify/planning/obsolete';

type Deps = { queue: TaskQueue; notifications: Pick<NotificationStore, 'loadNotices'> };

/**
 * A list finds a turn through its notice, and earlier versions marked fewer notices for that. Delivery corrects the
 * mark. Only notices that have arrived are queued, so that it sends nothing.
 */
export async function listNotices({ queue, notifications }: Deps, approval: Approval): Promise<undefined> {
  const notices = await notifications.loadNotices(approval.id, []);
  const unlisted = notices.filter((row) => !row.asks && !row.isCopy && hasArrived(row) && isAwaited(approval, row));
  for (const task of toDeliveryTasks(unlisted)) await queue.push('delivery', task);
  return undefined;
}

const hasArrived = ({ progress: { status } }: Notification): boolean =>
  status === 'sent' || status === 'updated' || status === 'fallen-back';
