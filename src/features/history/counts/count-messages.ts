import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import type { MessageCounts, RowCount } from '../contract';
import { COUNT_FILTERS, EXACT_UP_TO, type RowDeps, type RowTimes, readNewestRows } from './rows';
import { type StoredCount, storedCounts } from './stored-counts';
import { loadUnsettled, oldestChange } from './unsettled';

/**
 * Counts the rows since `from` for History. The newest rows are read, and the older ones come from the hourly count in
 * `recount.ts`. So it takes more than one page of each status only if that many rows are new since that count.
 */
export async function countMessages(deps: RowDeps & Pick<Ports, 'store'>, from: Instant): Promise<MessageCounts> {
  const range = { from, to: NEVER };
  const [{ data }, unsettled] = await Promise.all([storedCounts.load(deps.store), loadUnsettled(deps, range)]);

  async function count(id: keyof MessageCounts): Promise<RowCount> {
    const stored = data[id];
    const trustedBefore = stored ? Math.min(stored.until, oldestChange(stored.unsettled, unsettled, from)) : 0;
    const reachesStored = ({ cutAt = 0 }: RowTimes): boolean => cutAt < trustedBefore;
    const isEnough = (read: RowTimes): boolean => reachesStored(read) || read.times.length > EXACT_UP_TO;
    const newest = await readNewestRows(deps, COUNT_FILTERS[id], range, isEnough);
    if (newest.cutAt === undefined) return { value: newest.times.length, isCut: false };
    if (stored === undefined || !reachesStored(newest)) return { value: newest.times.length, isCut: true };
    const older = countStored(stored, from, newest.cutAt);
    return { value: newest.times.length + older.value, isCut: older.isCut };
  }

  const [delivered, fallenBack, dead] = await Promise.all([count('delivered'), count('fallenBack'), count('dead')]);
  return { delivered, fallenBack, dead };
}

function countStored(stored: StoredCount, from: Instant, to: Instant): RowCount {
  const { times, cutAt } = stored.rows;
  const isCut = cutAt === undefined ? from < stored.from : from <= cutAt;
  return { value: times.filter((at) => from <= at && at <= to).length, isCut };
}
