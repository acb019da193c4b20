import { queryPages } from '../../../base/ledger/paging';
import type { Store, TaskQueue } from '../../../base/ports';
import { ConflictError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { isShownInSlack } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { toDeliveryTasks } from '../due';
import type { NotificationStore } from '../store';

type Deps = { store: Store; notifications: NotificationStore; queue: TaskQueue };

const MAX_CONCURRENT = 4;

/**
 * Queues an update of every Slack message of the record that shows an older state, except replies in threads. Unlike an
 * engine's plan, this also reaches messages that are normally sent once and left alone, such as notices.
 */
export async function redrawAll({ store, notifications, queue }: Deps, { record, sequence }: Snapshot): Promise<void> {
  for await (const page of queryPages(store, { entity: 'notification', index: 'by-key', prefix: `${record}:` })) {
    const outdated = (await notifications.loadAll(page.map(({ key }) => key))).filter(
      (row) => row.kind !== 'channel-outcome' && isShownInSlack(row) && row.shown < sequence,
    );
    await inParallel(MAX_CONCURRENT, outdated, async (row) => {
      // Delivery updates a notice only if it has `isKept`. `wanted` is the sequence number of the state to show.
      const stored = await notifications.replace({ ...row, isKept: true, wanted: Math.max(row.wanted, sequence) });
      if (stored === undefined) throw new ConflictError(`notification ${row.key} changed`);
    });
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(outdated).map((task) => ({ task })),
    );
  }
}
