import { queryPages } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { hourOf } from '../../base/shared/durations';
import { nextHour } from '../../clients/atlassian/share';
import { ASSIGNMENT_PREFIX, queueRankOf } from '../core/assignment';
import { type AssignmentTransition, set } from '../core/transition';
import { waitsForShare } from '../core/waiting/due';
import { assignmentCodec, type StoredAssignment } from '../store/store';
import type { RouterRun } from './run';

const MAX_URGENCY = 999;

/** The urgency is added in milliseconds, so that the index of due work lists the most urgent first. */
export function waitForShare(t: AssignmentTransition): AssignmentTransition {
  const until = nextHour(t.at) + Math.min(t.next.search?.demand?.urgency ?? 0, MAX_URGENCY);
  return set(t, { postponed: { since: t.at, until, isForShare: true } });
}

/** Returns the work that has waited for this hour, but doesn't fit into its share either, and so needn't be read. */
export async function findStillWaiting(
  { quota, at }: RouterRun,
  all: readonly StoredAssignment[],
): Promise<readonly StoredAssignment[]> {
  const due = all.filter(({ state }) => waitsForShare(state) && (state.postponed?.until ?? at) <= at);
  if (due.length === 0) return [];
  const placeOf = ({ state }: StoredAssignment): number => queueRankOf(state.item, state.search?.demand);
  return due.toSorted((a, b) => placeOf(a) - placeOf(b)).slice((await quota.loadRoom('routing')).shared);
}

/** Counts up to `most` work items that wait for the site's share. */
export async function countWaiting({ store, clock }: Pick<Ports, 'store' | 'clock'>, most: number): Promise<number> {
  const dueAt = (from: Instant) =>
    queryPages(store, { entity: 'assignment', index: 'by-due', range: { from, to: from + MAX_URGENCY } });
  let count = 0;
  for (const hour of [hourOf(clock.now()), nextHour(clock.now())]) {
    for await (const rows of dueAt(hour)) {
      const assignments = rows.filter(({ key }) => key.startsWith(ASSIGNMENT_PREFIX));
      count += assignments.filter(({ value }) => waitsForShare(assignmentCodec.parse(value).state)).length;
      if (count >= most) return most;
    }
  }
  return count;
}
