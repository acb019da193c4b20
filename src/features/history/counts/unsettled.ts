import type { Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import { type RowDeps, type RowTimes, readNewestRows } from './rows';

/**
 * A row can enter or leave a count long after it was created: a waiting message is sent, or an admin resends a failed
 * one. So a stored count remembers these unsettled rows, and is trusted only up to the oldest one that has changed.
 */

export type Unsettled = Readonly<Record<'pending' | 'dead', RowTimes>>;

/** Reads one page of each status. */
export async function loadUnsettled(deps: RowDeps, range: { from: Instant; to: Instant }): Promise<Unsettled> {
  async function loadFirstPage(status: keyof Unsettled): Promise<RowTimes> {
    const { times, cutAt } = await readNewestRows(deps, { status }, range, () => true);
    return { times, cutAt };
  }
  const [pending, dead] = await Promise.all([loadFirstPage('pending'), loadFirstPage('dead')]);
  return { pending, dead };
}

/** When the oldest row that has changed was created, among those since `from`. `NEVER` if none has. */
export const oldestChange = (before: Unsettled, now: Unsettled, from: Instant): Instant =>
  Math.min(oldestDifference(before.pending, now.pending, from), oldestDifference(before.dead, now.dead, from));

function oldestDifference(before: RowTimes, now: RowTimes, from: Instant): Instant {
  const cutAt = Math.max(before.cutAt ?? 0, now.cutAt ?? 0);
  const countAt = ({ times }: RowTimes, at: Instant): number => times.filter((time) => time === at).length;
  const comparable = [...before.times, ...now.times].filter((at) => at >= from && at > cutAt);
  const changed = comparable.filter((at) => countAt(before, at) !== countAt(now, at));
  // If rows have left a list that was cut, older ones may have left it too.
  const hasLostRows = changed.some((at) => countAt(before, at) > countAt(now, at));
  return hasLostRows && before.cutAt !== undefined ? from : Math.min(NEVER, ...changed);
}
