import type { Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import type { Notification } from '../../messaging/core/model';
import { createNotificationStore, OUTBOXES } from '../../messaging/delivery/store';
import { eventSequence } from './keys';

export type WebhookOutbox = { readonly rows: readonly Notification[]; readonly isCut: boolean };

const PAGE_SIZE = 100;

/**
 * Returns a webhook's oldest unsent events: new ones first, then those that have failed. The index may be out of date.
 */
export async function loadWebhookOutbox(store: Store, id: string): Promise<WebhookOutbox> {
  const { parse } = createNotificationStore(store);
  async function loadOldest(list: string): Promise<readonly Notification[]> {
    const found: Notification[] = [];
    for await (const page of queryPages(store, { entity: 'notification', index: 'by-inbox', partition: [id, list] })) {
      found.push(...page.map(({ key, value }) => parse(key, value)));
      if (found.length >= PAGE_SIZE) break;
    }
    return found;
  }
  const [fresh, tried] = await Promise.all([loadOldest(OUTBOXES.fresh), loadOldest(OUTBOXES.tried)]);
  return {
    rows: [...inSendOrder(fresh), ...inSendOrder(tried)],
    isCut: Math.max(fresh.length, tried.length) >= PAGE_SIZE,
  };
}

const inSendOrder = (rows: readonly Notification[]): readonly Notification[] =>
  [...rows].sort((one, other) => one.retryAt - other.retryAt || eventSequence(one) - eventSequence(other));
