import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import type { Notification } from '../../messaging/core/model';
import { awaitedServiceOf } from '../../messaging/core/waiting';
import type { Services } from '../module';
import type { ProductHealth } from './contract';

export const PRODUCTS = ['jira', 'confluence'] as const;

type WaitingMessage = { readonly kind: 'message'; readonly product: ProductHealth['product']; readonly since: Instant };

/** The messages that wait for a product. It needn't be their subject's: Jira also knows the readers of a page. */
export const waitingMessagesIn = (rows: readonly Notification[]): readonly WaitingMessage[] =>
  rows.flatMap((row) => {
    const { kind, waitingSince: since } = row;
    const product = PRODUCTS.find((each) => each === awaitedServiceOf(row));
    // History doesn't list properties, and the lines of a list have rows of their own.
    const isCounted = kind !== 'state-property' && kind !== 'list';
    return isCounted && product !== undefined && since !== undefined ? [{ kind: 'message', product, since }] : [];
  });

export async function* listWaitingMessages({
  store,
  notifications,
}: Pick<Services, 'store' | 'notifications'>): AsyncIterable<readonly WaitingMessage[]> {
  const query = { entity: 'notification', index: 'by-status', partition: ['pending'], descending: true } as const;
  for await (const page of queryPages(store, query)) yield waitingMessagesIn(notifications.parseListed(page));
}
