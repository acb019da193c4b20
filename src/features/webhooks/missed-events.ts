import type { Store } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { createNotificationStore, MISSED_EVENTS } from '../../messaging/delivery/store';
import { reasonText } from './words';

/** `isCut` is true if there are more than `count`. `lastAt` and `reason` are those of the latest failure. */
export type MissedEvents = { count: number; isCut: boolean; lastAt: Instant; reason: string };

const MAX_COUNTED = 100;

/** Counts the events that a webhook never got, until an admin resends or dismisses them. Undefined if there are none. */
export async function countMissedEvents(store: Store, id: string): Promise<MissedEvents | undefined> {
  const page = await store.query({
    entity: 'notification',
    index: 'by-inbox',
    partition: [id, MISSED_EVENTS],
    descending: true,
    limit: MAX_COUNTED,
  });
  const failures = createNotificationStore(store)
    .parseListed(page.rows)
    .flatMap(({ progress, retryAt }) => (progress.status === 'dead' ? [{ at: retryAt, code: progress.reason }] : []));
  const [latest] = failures.toSorted((one, other) => other.at - one.at);
  if (latest === undefined) return undefined;
  return {
    count: failures.length,
    isCut: page.cursor !== undefined,
    lastAt: latest.at,
    reason: reasonText(latest.code),
  };
}
