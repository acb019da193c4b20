import { isTimeUp } from '../../base/runtime/time-left';
import type { AccountId } from '../../base/shared/brand';
import { UnavailableError } from '../../base/shared/errors';
import { alongside, inChunks, inParallelUpTo } from '../../base/shared/parallel';
import type { Workers } from '../core/choose/team';
import { compareJobs, decideJobs, type RouterStep } from '../core/step';
import { set, setSearch } from '../core/transition';
import { checkDelegates } from './delegate-access';
import type { GroupChecks } from './group-checks';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';

/**
 * Chooses a person for each job that has a `match`, the most urgent first, and counts each choice toward the loads that
 * the next one sees. Asking Jira who may see a work item costs 3 points per person, so Baton chooses first, checks only
 * the chosen person, and chooses again if they have no access, or have left the pool's groups. No assignment is saved
 * here.
 */

/** A decided job, with the workers whose load it changes. */
export type StoredStep = StoredJob & RouterStep;

export type PlanningRun = RouterRun & { readonly groupChecks: GroupChecks };

/** Enough for a pool's list of members to be refreshed. */
const REFRESH_MS = 15_000;

/** One denied access check changes all later choices, so only a few choices are checked at a time. */
const CHECKED_AT_ONCE = 10;

/**
 * If time runs out, the remaining choices are left out. Jobs that need no choice sort first, and are always planned.
 */
export async function planSteps(
  run: PlanningRun,
  jobs: readonly StoredJob[],
  initialWorkers: Workers,
): Promise<readonly StoredStep[]> {
  const workers = new Map(initialWorkers);
  const planned: StoredStep[] = [];
  for (const chunk of inChunks(CHECKED_AT_ONCE, jobs.toSorted(compareJobs))) {
    const hasOnlyChoices = chunk.every(({ match }) => match !== undefined);
    const hasMadeChoice = planned.some(({ match }) => match !== undefined);
    if (hasMadeChoice && run.isLate() && hasOnlyChoices) break;
    for (const step of await decideAndCheckAccess(run, chunk.map(run.groupChecks.withoutLeavers), workers)) {
      planned.push(step);
      run.groupChecks.noteUse(step);
      for (const [id, worker] of step.workers) workers.set(id, worker);
    }
  }
  return planned;
}

/** Decides the jobs until all checks pass. A check returns the very same job if it passes, or else a corrected one. */
async function decideAndCheckAccess(
  run: PlanningRun,
  jobs: readonly StoredJob[],
  workers: Workers,
): Promise<readonly StoredStep[]> {
  const steps = decideJobs(jobs, workers);
  const results = await inParallelUpTo(CHECKED_AT_ONCE, [...jobs.entries()], async ([index, job]) => {
    const step = steps[index];
    if (step !== undefined && asksLeadTooSoon(run, step)) return awaitRefresh(run, job);
    const checkedJob = await alongside(checkChosenPerson(run, job, step), step && run.groupChecks.check(step));
    if (checkedJob !== job) return checkedJob;
    return checkDelegates(run, job, (step ?? job).transition);
  });
  const checkedJobs = results.map(run.groupChecks.withoutLeavers);
  const haveAllPassed = checkedJobs.every((job, index) => job === jobs[index]);
  if (haveAllPassed) return steps;
  // Denied access is stored with the work item, so the next run can resume from here.
  if (run.isLate()) return decideJobs(checkedJobs.map(withoutChoice), workers);
  return decideAndCheckAccess(run, checkedJobs, workers);
}

/** The job's changes so far are still stored, but no person is chosen for it. */
const withoutChoice = (job: StoredJob): StoredJob => ({ ...job, match: undefined });

/** If someone has just turned out to have left, someone else may have joined. On-call work can't wait to find out. */
function asksLeadTooSoon({ groupChecks }: PlanningRun, step: StoredStep): boolean {
  const { match, stored, transition } = step;
  if (match === undefined || match.rule.strategy === 'on-call' || stored.state.postponed !== undefined) return false;
  return groupChecks.awaitsRefresh(step) && transition.events.some(({ type }) => type === 'assignment.escalated');
}

const awaitRefresh = ({ at }: RouterRun, job: StoredJob): StoredJob => ({
  ...withoutChoice(job),
  transition: set(job.transition, { postponed: { since: at, until: at + REFRESH_MS } }),
});

/** The person whom the step adds to an unanswered on-call question, or else the person whom it picks for the work. */
function personChosenIn(step: RouterStep | undefined): AccountId | undefined {
  const events = step?.transition.events ?? [];
  const newlyPaged = events.filter((event) => event.type === 'assignment.paged').find(({ isFirst }) => isFirst);
  if (newlyPaged !== undefined) return newlyPaged.to;
  const choice = events.findLast((event) => event.type === 'assignment.resolved');
  // Shadow mode shows its person nothing, so it spends points only where a security level may change the choice.
  const isUnrestricted = step?.transition.next.item.security === undefined;
  return choice?.outcome === 'shadow' && isUnrestricted ? undefined : choice?.to;
}

async function checkChosenPerson(run: RouterRun, job: StoredJob, step: RouterStep | undefined): Promise<StoredJob> {
  const person = personChosenIn(step);
  if (person === undefined) return job;
  const { transition, stored } = job;
  const failingSince = stored.state.postponed?.since;
  try {
    const access = await run.fetchAccess(transition.next, person);
    if (access === 'yes') return job;
    if (access === 'no') return excludePerson(job, person);
    // Detect a hidden work item here: waiting work isn't reread, and Jira sends no event when Baton loses access.
    if (access === 'subject-hidden')
      return { ...withoutChoice(job), transition: run.markHidden(transition, failingSince) };
    return withUnknownAccess(job);
  } catch (error) {
    // A page can't wait for a Jira that stays too slow for this check. Its delivery checks access again.
    const staysTooSlow = failingSince !== undefined && error instanceof UnavailableError && isTimeUp(run.clock);
    const isPage = step?.transition.next.routing?.isOnCall === true && step.transition.next.search !== undefined;
    if (staysTooSlow && isPage) return withUnknownAccess(job);
    return { ...withoutChoice(job), transition: run.postpone(transition, error, failingSince) };
  }
}

/** Jira didn't say. The choice stands, once the assignment notes that being chosen doesn't prove access. */
const withUnknownAccess = (job: StoredJob): StoredJob =>
  job.transition.next.isAccessUnknown ? job : { ...job, transition: set(job.transition, { isAccessUnknown: true }) };

function excludePerson(job: StoredJob, person: AccountId): StoredJob {
  const { transition, roster } = job;
  return {
    ...job,
    transition: setSearch(transition, { hiddenFrom: [...(transition.next.search?.hiddenFrom ?? []), person] }),
    roster: { ...roster, hiddenFrom: [...roster.hiddenFrom, person] },
  };
}
