import type { Store, TaskQueue } from '../../../base/ports';
import { queryPages } from '../../../base/runtime/paging';
import { ConflictError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { isShownInSlack, type Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { toDeliveryTasks } from '../due';
import type { NotificationStore } from '../store';

type Deps = { store: Store; notifications: NotificationStore; queue: TaskQueue };

/**
 * Queues an update of every Slack message of the record that shows an older state, except replies in threads. Unlike an
 * engine's plan, this also reaches messages that are normally sent once and left alone, such as notices.
 */
export async function redrawAll(deps: Deps, { record, sequence }: Snapshot): Promise<void> {
  for await (const page of queryPages(deps.store, { entity: 'notification', index: 'by-key', prefix: `${record}:` })) {
    const outdated = (await deps.notifications.loadAll(page.map(({ key }) => key))).filter(
      (row) => row.kind !== 'channel-outcome' && isShownInSlack(row) && row.shown < sequence,
    );
    await redrawRows(deps, outdated, sequence);
  }
}

/** Queues an update of these messages, even of those that are normally left alone. */
export async function redrawRows(
  { notifications, queue }: Deps,
  rows: readonly Notification[],
  sequence: number,
): Promise<void> {
  await inParallel(rows, async (row) => {
    // Delivery updates a notice only if it has `isKept`. `wanted` is the sequence number of the state to show.
    const stored = await notifications.replace({ ...row, isKept: true, wanted: Math.max(row.wanted, sequence) });
    if (stored === undefined) throw new ConflictError(`notification ${row.key} changed`);
  });
  await queue.pushAll(
    'delivery',
    toDeliveryTasks(rows).map((task) => ({ task })),
  );
}
