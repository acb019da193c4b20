import type { SweepSource } from '../../base/ledger/sweep';
import { taskBody } from '../../base/ledger/task';
import { IN_OUTBOX } from '../../messaging/delivery/due';
import type { webhooksTask } from './tasks';

export const webhookSweep: SweepSource = {
  name: 'owed-webhooks',
  queue: 'commands',
  // One task serves all webhooks. Pass it the ID that was found, because that webhook may have been deleted.
  async find(store, _before, cursor) {
    const range = { from: IN_OUTBOX, to: IN_OUTBOX };
    const page = await store.query({ entity: 'notification', index: 'by-due', range, limit: 1, cursor });
    const ids = page.rows.map(({ value }) => String(Object(value).recipient));
    if (ids.length === 0) return { tasks: [], cursor: page.cursor };
    return { tasks: [taskBody<typeof webhooksTask>({ type: 'webhooks', ids })] };
  },
};
