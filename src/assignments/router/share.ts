import type { Ports } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';
import type { Instant } from '../../base/shared/brand';
import { hourOf } from '../../base/shared/durations';
import { withoutNewer } from '../../base/shared/newer-rows';
import { nextHour } from '../../clients/atlassian/share';
import { ASSIGNMENT_PREFIX, queueRankOf } from '../core/assignment';
import { type AssignmentTransition, set } from '../core/transition';
import { waitsForShare } from '../core/waiting/due';
import { assignmentCodec, type StoredAssignment } from '../store/store';
import type { RouterRun } from './run';

/**
 * Each site has an hourly share of REST points for bulk and routine work. New work that doesn't fit (`within-share.ts`)
 * is postponed to the start of the next hour. Its urgency, 0 for the highest priority, is added to that time in
 * milliseconds, so that the index of due work lists the most urgent first.
 */

const MAX_URGENCY = 999;
/** Waiting starts go first. One batch of the router can take all of a small share, and would do so hour after hour. */
const AFTER_STARTS_MS = 5_000;

export function waitForShare(transition: AssignmentTransition): AssignmentTransition {
  const urgency = Math.min(transition.next.search?.demand?.urgency ?? 0, MAX_URGENCY);
  const until = nextHour(transition.at) + AFTER_STARTS_MS + urgency;
  return set(transition, { postponed: { since: transition.at, until, isForShare: true } });
}

/** Returns the work that has waited for this hour, but doesn't fit into its share either, and so needn't be read. */
export async function findStillWaiting(
  { quota, at }: RouterRun,
  batch: readonly StoredAssignment[],
): Promise<readonly StoredAssignment[]> {
  const due = batch.filter(({ state }) => waitsForShare(state) && (state.postponed?.until ?? at) <= at);
  if (due.length === 0) return [];
  const rankOf = ({ state }: StoredAssignment): number => queueRankOf(state.item, state.search?.demand);
  const mostUrgentFirst = due.toSorted((a, b) => rankOf(a) - rankOf(b));
  const { shared: admittedCount } = await quota.loadRoom('routing');
  return mostUrgentFirst.slice(admittedCount);
}

/** Counts up to `most` work items that wait for the site's share. */
export async function countWaiting({ store, clock }: Pick<Ports, 'store' | 'clock'>, most: number): Promise<number> {
  const queryPostponedTo = (from: Instant) =>
    queryPages(store, {
      entity: 'assignment',
      index: 'by-due',
      range: { from, to: from + AFTER_STARTS_MS + MAX_URGENCY },
    });
  let count = 0;
  // Work that was postponed to this hour is still waiting if the router hasn't got to it yet.
  for (const hour of [hourOf(clock.now()), nextHour(clock.now())]) {
    for await (const rows of queryPostponedTo(hour)) {
      const assignments = rows.filter(({ key }) => key.startsWith(ASSIGNMENT_PREFIX));
      const stored = withoutNewer(assignments, ({ value }) => assignmentCodec.parse(value));
      count += stored.filter(({ state }) => waitsForShare(state)).length;
      if (count >= most) return most;
    }
  }
  return count;
}
