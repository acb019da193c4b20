import type { AccountId } from '../../base/shared/brand';
import { inChunks, inParallel } from '../../base/shared/parallel';
import type { Workers } from '../core/choose/team';
import { compareJobs, decideJobs, type RouterStep } from '../core/step';
import { set, setSearch } from '../core/transition';
import { checkDelegates } from './delegate-access';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';

export type StoredStep = StoredJob & RouterStep;

/** One denied access check changes all later choices, so only a few choices are checked at a time. */
const CHECKED_AT_ONCE = 10;

/**
 * Decides the jobs in order. Checking in Jira who may see a work item costs 3 points per person, so only the chosen
 * people are checked. If time runs out, the remaining jobs are left out.
 */
export async function planSteps(
  run: RouterRun,
  jobs: readonly StoredJob[],
  before: Workers,
): Promise<readonly StoredStep[]> {
  const workers = new Map(before);
  const planned: StoredStep[] = [];
  for (const some of inChunks(CHECKED_AT_ONCE, jobs.toSorted(compareJobs))) {
    if (planned.length > 0 && run.isLate() && some.every(({ match }) => match !== undefined)) break;
    for (const step of await decideAndCheckAccess(run, some, workers)) {
      planned.push(step);
      for (const [id, worker] of step.workers) workers.set(id, worker);
    }
  }
  return planned;
}

async function decideAndCheckAccess(
  run: RouterRun,
  jobs: readonly StoredJob[],
  workers: Workers,
): Promise<readonly StoredStep[]> {
  const steps = decideJobs(jobs, workers);
  const checked = await inParallel(CHECKED_AT_ONCE, [...jobs.entries()], async ([n, job]) => {
    const withChoice = await check(run, job, chosenIn(steps[n]));
    return withChoice === job ? checkDelegates(run, job, (steps[n] ?? job).transition) : withChoice;
  });
  if (checked.every((job, n) => job === jobs[n])) return steps;
  // Denied access is stored with the work item, so the next run can resume from here.
  return run.isLate()
    ? decideJobs(
        checked.map((job) => ({ ...job, match: undefined })),
        workers,
      )
    : decideAndCheckAccess(run, checked, workers);
}

function chosenIn(step: RouterStep | undefined): AccountId | undefined {
  const paged = step?.transition.events
    .filter((event) => event.type === 'assignment.paged')
    .find(({ isFirst }) => isFirst);
  if (paged !== undefined) return paged.to;
  const resolved = step?.transition.events.findLast((event) => event.type === 'assignment.resolved');
  return resolved?.outcome === 'shadow' ? undefined : resolved?.to;
}

/** Returns the same job if the choice is still valid. */
async function check(run: RouterRun, job: StoredJob, chosen: AccountId | undefined): Promise<StoredJob> {
  const { transition, roster, stored } = job;
  try {
    if (chosen === undefined) return job;
    const access = await run.fetchAccess(transition.next, chosen);
    // Detect a hidden work item here: waiting work isn't reread, and Jira sends no event when Baton loses access.
    if (access === 'subject-hidden')
      return { ...job, match: undefined, transition: run.markHidden(transition, stored.state.postponed?.since) };
    if (access !== 'yes' && access !== 'no' && !transition.next.isAccessUnknown)
      return { ...job, transition: set(transition, { isAccessUnknown: true }) };
    if (access !== 'no') return job;
    return {
      ...job,
      transition: setSearch(transition, { hiddenFrom: [...(transition.next.search?.hiddenFrom ?? []), chosen] }),
      roster: { ...roster, hiddenFrom: [...roster.hiddenFrom, chosen] },
    };
  } catch (error) {
    return { ...job, match: undefined, transition: run.postpone(transition, error, stored.state.postponed?.since) };
  }
}
