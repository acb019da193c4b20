import { pagesOf } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { hourOf } from '../../base/shared/durations';
import { NEW_WORK_POINTS, nextHour } from '../../clients/atlassian/share';
import { ASSIGNMENT_PREFIX, placeInLine } from '../core/assignment';
import { NO_ROSTER } from '../core/reconsider';
import { compareJobs } from '../core/step';
import { type AssignmentTransition, set, setSearch } from '../core/transition';
import { waitsForShare } from '../core/waiting/due';
import type { HolderSearch } from '../schema/assignment-schema';
import { assignmentCodec, type StoredAssignment } from '../store/store';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';

const NEW_WORK: readonly HolderSearch['cause'][] = ['created', 'moved', 'reopened', 'asked'];
const MAX_URGENCY = 999;

/** The urgency is added in milliseconds, so that the index of due work lists the most urgent first. */
export function waitForShare(t: AssignmentTransition): AssignmentTransition {
  const until = nextHour(t.at) + Math.min(t.next.search?.demand?.urgency ?? 0, MAX_URGENCY);
  return set(t, { postponed: { since: t.at, until, isForShare: true } });
}

/** Returns the work that has waited for this hour, but doesn't fit into its share either, and so needn't be read. */
export async function stillWaiting(
  { quota, at }: RouterRun,
  all: readonly StoredAssignment[],
): Promise<readonly StoredAssignment[]> {
  const due = all.filter(({ state }) => waitsForShare(state) && (state.postponed?.until ?? at) <= at);
  if (due.length === 0) return [];
  const placeOf = ({ state }: StoredAssignment): number => placeInLine(state.item, state.search?.demand);
  return due.toSorted((a, b) => placeOf(a) - placeOf(b)).slice((await quota.roomFor('routing')).shared);
}

/** Lets the least urgent new work wait if the site's share has no room for all of it. */
export async function withinShare({ quota }: RouterRun, jobs: readonly StoredJob[]): Promise<readonly StoredJob[]> {
  const wanted = jobs.filter(needsShare).toSorted(compareJobs);
  if (wanted.length === 0) return jobs;
  const room = await quota.roomFor('routing');
  const free = wanted.filter((job) => !hasWaited(job)).slice(0, room.free);
  const waiting = new Set(wanted.filter((job) => !free.includes(job)).slice(room.shared));
  const shared = wanted.length - free.length - waiting.size;
  // Work that waits has cost a point, for the read that showed its rule and priority.
  await quota.spend({ routing: free.length, points: shared * NEW_WORK_POINTS.routing + waiting.size });
  return jobs.map((job) => (waiting.has(job) ? toWaiting(job) : job));
}

const toWaiting = ({ stored, transition, match }: StoredJob): StoredJob => ({
  stored,
  transition: waitForShare(setSearch(transition, { demand: match?.demand })),
  roster: NO_ROSTER,
});

const hasWaited = ({ stored }: StoredJob): boolean => stored.state.postponed?.isForShare === true;

/** Only the first choice of a search can wait, and not if a person has named who should get the work. */
function needsShare(job: StoredJob): boolean {
  const { match, stored } = job;
  const { search } = job.transition.next;
  if (match === undefined || search?.phase.type !== 'due' || (search.to ?? search.pool) !== undefined) return false;
  if (match.demand.urgency === 0 || match.rule.strategy === 'on-call' || match.rule.mode === 'shadow') return false;
  return NEW_WORK.includes(search.cause) && (stored.state.search?.demand === undefined || hasWaited(job));
}

/** Counts up to `most` work items that wait for the site's share. */
export async function countWaiting({ store, clock }: Pick<Ports, 'store' | 'clock'>, most: number): Promise<number> {
  const dueAt = (from: Instant) =>
    pagesOf(store, { entity: 'assignment', index: 'by-due', range: { from, to: from + MAX_URGENCY } });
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
