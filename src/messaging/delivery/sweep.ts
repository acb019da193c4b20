import type { SweepSource } from '../../base/runtime/sweep';
import { loadDueRows, toDeliveryTasks } from './due';

export const notificationSweep: SweepSource = {
  name: 'due-notifications',
  queue: 'delivery',
  async find(store, before, cursor) {
    const page = await loadDueRows(store, before, cursor);
    return { tasks: toDeliveryTasks(page.rows), cursor: page.cursor };
  },
};
