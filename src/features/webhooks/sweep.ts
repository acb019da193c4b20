import type { SweepSource } from '../../base/runtime/sweep';
import { taskBody } from '../../base/runtime/task';
import { IN_OUTBOX } from '../../messaging/delivery/due';
import type { webhooksTask } from './tasks';

/** Queues the sender if any webhook event is waiting. One task serves all webhooks, so one row is enough to tell. */
export const webhookSweep: SweepSource = {
  name: 'owed-webhooks',
  queue: 'commands',
  async find(store, _before, cursor) {
    // All waiting webhook events are indexed under this one artificial due time.
    const range = { from: IN_OUTBOX, to: IN_OUTBOX };
    const page = await store.query({ entity: 'notification', index: 'by-due', range, limit: 1, cursor });
    // The recipient is the webhook's ID. The task needs it to discard the events if that webhook was deleted.
    const ids = page.rows.map(({ value }) => String(Object(value).recipient));
    if (ids.length === 0) return { tasks: [], cursor: page.cursor };
    return { tasks: [taskBody<typeof webhooksTask>({ type: 'webhooks', ids })] };
  },
};
