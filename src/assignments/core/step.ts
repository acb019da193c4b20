import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import type { Assignment } from '../schema/assignment-schema';
import { peopleCountedFor, queueRankOf } from './assignment';
import type { Resolution } from './choose/resolve';
import { IDLE, type Workers, withDecline, withTurn, withWork } from './choose/team';
import { conclude, NO_ROSTER, type RoutingJob } from './reconsider';
import { type AssignmentTransition, set } from './transition';
import { advancePaging } from './waiting/paging';

/** A change to one work item, plus the workers whose load or turn it affects. Both are stored together. */
export type RouterStep = { readonly transition: AssignmentTransition; readonly workers: Workers };

/** People who no longer have the work item, but whose load still includes it. */
export const peopleToUncount = (assignment: Assignment): readonly AccountId[] =>
  assignment.counted.filter((id) => !peopleCountedFor(assignment).includes(id));

/** Jobs that only update a load come first, then jobs that free up capacity, then the rest by their place in line. */
export function compareJobs(a: RoutingJob, b: RoutingJob): number {
  const stage = ({ match, transition }: RoutingJob) =>
    match === undefined ? 0 : 2 - Math.min(1, peopleToUncount(transition.next).length);
  const [one, other] = [a.transition.next.item, b.transition.next.item];
  return (
    stage(a) - stage(b) ||
    queueRankOf(one, a.match?.demand) - queueRankOf(other, b.match?.demand) ||
    one.createdAt - other.createdAt ||
    Number(one.id) - Number(other.id)
  );
}

/** Decides the jobs in order, each based on the loads that result from the earlier jobs. */
export function decideJobs<J extends RoutingJob>(jobs: readonly J[], before: Workers): readonly (J & RouterStep)[] {
  const workers = new Map(before);
  return jobs.map((job) => {
    const step = countDeclines(updateLoads(conclude(job, workers), workers), job);
    for (const [id, worker] of step.workers) workers.set(id, worker);
    if (job.roster === NO_ROSTER) return { ...job, ...step };
    const paged = advancePaging(step.transition, job.roster.teams, workers);
    for (const [id, worker] of paged.workers) workers.set(id, worker);
    return { ...job, transition: paged.transition, workers: new Map([...step.workers, ...paged.workers]) };
  });
}

function updateLoads({ turn, ...t }: Resolution, all: Workers): RouterStep {
  const { counted, item } = t.next;
  const carriers = peopleCountedFor(t.next);
  const changed = [...peopleToUncount(t.next), ...carriers.filter((id) => !counted.includes(id))];
  const workers = new Map(changed.map((id) => [id, withWork(all.get(id) ?? IDLE, item.id, carriers.includes(id))]));
  if (turn !== undefined)
    workers.set(turn.person, withTurn(workers.get(turn.person) ?? all.get(turn.person) ?? IDLE, turn));
  return { transition: changed.length === 0 ? t : set(t, { counted: carriers }), workers };
}

/** A declined offer leaves the person's load, but counts as a turn until their next working day. */
function countDeclines(step: RouterStep, { transition: { next, at }, roster }: RoutingJob): RouterStep {
  const workers = new Map(step.workers);
  for (const [id, worker] of step.workers) {
    const declinedAt = next.asks.findLast(({ kind, to }) => kind === 'offer' && to === id)?.declinedAt;
    if (declinedAt === undefined) continue;
    const until = roster.teams.get(next.routing?.pool ?? '')?.nextDay(id, declinedAt) ?? declinedAt + DAY_MS;
    workers.set(id, withDecline(worker, next.item.id, until, at));
  }
  return { ...step, workers };
}
