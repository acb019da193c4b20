import { NEW_WORK_POINTS } from '../../clients/atlassian/share';
import { NO_ROSTER } from '../core/reconsider';
import { compareJobs } from '../core/step';
import { setSearch } from '../core/transition';
import type { HolderSearch } from '../schema/assignment-schema';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';
import { waitForShare } from './share';

const NEW_WORK: readonly HolderSearch['cause'][] = ['created', 'moved', 'reopened', 'asked'];

/** Lets the least urgent new work wait if the site's share has no room for all of it. */
export async function admitWithinShare(
  { quota }: RouterRun,
  jobs: readonly StoredJob[],
): Promise<readonly StoredJob[]> {
  const wanted = jobs.filter(needsShare).toSorted(compareJobs);
  if (wanted.length === 0) return jobs;
  const room = await quota.loadRoom('routing');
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
