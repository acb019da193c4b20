import type { Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import type { Status } from '../../../messaging/core/model';
import type { NotificationStore } from '../../../messaging/delivery/store';
import type { MessageCounts } from '../contract';
import { type HistoryFilter, statusesOf, toRowFilter } from '../filter';

export type RowDeps = { store: Pick<Store, 'query'>; notifications: Pick<NotificationStore, 'parseListed'> };

/** The filter that each count links to. Rows are counted with it, so that a count equals the rows that it lists. */
export const COUNT_FILTERS: Record<keyof MessageCounts, HistoryFilter> = {
  delivered: { result: 'delivered' },
  fallenBack: { status: 'fallen-back' },
  dead: { status: 'dead' },
};

/** A count is exact up to this many rows. */
export const EXACT_UP_TO = 1_000;
export const PAGE_SIZE = 100;
/** A count reads no more pages than this, because many rows of a status can be comments or webhook events. */
export const MAX_PAGES = 40;

/**
 * `times` says when each row was created. It has every row that is newer than `cutAt`, and no other. Without `cutAt`,
 * it has all rows of the period.
 */
export type RowTimes = { readonly times: readonly Instant[]; readonly cutAt?: Instant };

/** `rowsRead` includes the rows that the filter leaves out. */
export type RowReading = RowTimes & { readonly pagesRead: number; readonly rowsRead: number };

/** `reachedAt` is when the last row read was created. More rows of that instant may follow. */
type StatusProgress = { readonly status: Status; readonly cursor?: string; readonly reachedAt: Instant };

/** Reads the rows that match a filter, newest first: one page of each status, and then more until `isEnough`. */
export async function readNewestRows(
  { store, notifications }: RowDeps,
  filter: HistoryFilter,
  range: { from: Instant; to: Instant },
  isEnough: (reading: RowReading) => boolean,
): Promise<RowReading> {
  const matches = toRowFilter(filter, () => 'unknown');
  const times: Instant[] = [];
  let pagesRead = 0;
  let rowsRead = 0;

  /** Returns nothing once the status has no more rows. */
  async function readPage({ status, cursor, reachedAt }: StatusProgress): Promise<readonly StatusProgress[]> {
    const query = { entity: 'notification', index: 'by-status', partition: [status], descending: true } as const;
    const page = await store.query({ ...query, range, cursor, limit: PAGE_SIZE });
    const rows = notifications.parseListed(page.rows);
    times.push(...rows.filter(matches).map(({ createdAt }) => createdAt));
    pagesRead += 1;
    rowsRead += page.rows.length;
    if (page.cursor === undefined) return [];
    return [{ status, cursor: page.cursor, reachedAt: rows.at(-1)?.createdAt ?? reachedAt }];
  }

  const statuses = statusesOf(filter) ?? [filter.status ?? []].flat();
  let unfinished = (await Promise.all(statuses.map((status) => readPage({ status, reachedAt: range.to })))).flat();
  for (;;) {
    const [furthestBehind, ...others] = unfinished.toSorted((one, other) => other.reachedAt - one.reachedAt);
    if (furthestBehind === undefined) return { times, pagesRead, rowsRead };
    const cutAt = furthestBehind.reachedAt;
    const reading = { times: times.filter((at) => at > cutAt), cutAt, pagesRead, rowsRead };
    if (pagesRead >= MAX_PAGES || isEnough(reading)) return reading;
    unfinished = [...others, ...(await readPage(furthestBehind))];
  }
}
