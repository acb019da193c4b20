import { NEW_WORK_POINTS } from '../../clients/atlassian/share';
import { NO_ROSTER } from '../core/reconsider';
import { compareJobs } from '../core/step';
import { setSearch } from '../core/transition';
import type { HolderSearch } from '../schema/assignment-schema';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';
import { waitForShare } from './share';

const NEW_WORK: readonly HolderSearch['cause'][] = ['created', 'moved', 'reopened', 'asked'];

/**
 * Lets the least urgent new work wait for the next hour if the site's hourly share of REST points has no room for it.
 *
 * There are two allowances, both counted in work items. `room.free` is only for work that has just arrived, so that a
 * backlog can't crowd it out. All other work competes for `room.shared`, and is charged to the share.
 */
export async function admitWithinShare(
  { quota }: RouterRun,
  jobs: readonly StoredJob[],
): Promise<readonly StoredJob[]> {
  const newWork = jobs.filter(needsShare).toSorted(compareJobs);
  if (newWork.length === 0) return jobs;
  const room = await quota.loadRoom('routing');
  const free = newWork.filter((job) => !hasWaited(job)).slice(0, room.free);
  const competing = newWork.filter((job) => !free.includes(job));
  const waiting = new Set(competing.slice(room.shared));
  const chargedCount = competing.length - waiting.size;
  // Work that waits has cost a point, for the read that showed its rule and priority.
  await quota.spend({ routing: free.length, points: chargedCount * NEW_WORK_POINTS.routing + waiting.size });
  return jobs.map((job) => (waiting.has(job) ? toWaiting(job) : job));
}

/** Drops the match, so that no one is chosen, but keeps its `demand`, whose urgency sets the position in the queue. */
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
  if (match === undefined || search?.phase.type !== 'due') return false;
  const hasNamedTarget = search.to !== undefined || search.pool !== undefined;
  if (hasNamedTarget) return false;

  const hasHighestPriority = match.demand.urgency === 0;
  if (hasHighestPriority || match.rule.strategy === 'on-call' || match.rule.mode === 'shadow') return false;

  // A search gets its `demand` with its first choice, or when it begins to wait here.
  const isFirstChoice = stored.state.search?.demand === undefined || hasWaited(job);
  return NEW_WORK.includes(search.cause) && isFirstChoice;
}
