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

/** Redraws the Slack messages of a record that no plan covers, such as its notices. Leaves out replies in threads. */
export async function redrawAll({ store, notifications, queue }: Deps, { record, sequence }: Snapshot): Promise<void> {
  for await (const page of queryPages(store, { entity: 'notification', index: 'by-key', prefix: `${record}:` })) {
    const behind = (await notifications.loadAll(page.map(({ key }) => key))).filter(
      (row) => row.kind !== 'channel-outcome' && isShownInSlack(row) && row.shown < sequence,
    );
    await inParallel(MAX_CONCURRENT, behind, async (row) => {
      const stored = await notifications.replace({ ...row, isKept: true, wanted: Math.max(row.wanted, sequence) });
      if (stored === undefined) throw new ConflictError(`notification ${row.key} changed`);
    });
    await queue.pushAll(
      'delivery',
      toDeliveryTasks(behind).map((task) => ({ task })),
    );
  }
}
