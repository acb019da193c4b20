import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import type { Assignment } from '../schema/assignment-schema';
import { hasOutdatedShadowLoad, peopleCountedFor, queueRankOf } from './assignment';
import type { Resolution } from './choose/resolve';
import { type ShadowPlacement, withoutShadowChoice, withShadowChoice } from './choose/shadow-load';
import { IDLE, type Workers, withDecline, withTurn, withWork } from './choose/team';
import { conclude, NO_ROSTER, type RoutingJob } from './reconsider';
import { type AssignmentTransition, set } from './transition';
import { advancePaging } from './waiting/paging';

/** Orders the work items of one router run, and decides them one by one while it keeps everyone's load current. */

/** A change to one work item, plus the workers whose load or turn it affects. Both are stored together. */
export type RouterStep = { readonly transition: AssignmentTransition; readonly workers: Workers };

/** People who no longer have the work item, but whose load still includes it. */
export const peopleToUncount = (assignment: Assignment): readonly AccountId[] =>
  assignment.counted.filter((id) => !peopleCountedFor(assignment).includes(id));

/** Jobs that only update a load come first, then jobs that free up capacity, then the rest by their place in line. */
export function compareJobs(a: RoutingJob, b: RoutingJob): number {
  const itemA = a.transition.next.item;
  const itemB = b.transition.next.item;
  return (
    stageOf(a) - stageOf(b) ||
    queueRankOf(itemA, a.match?.demand) - queueRankOf(itemB, b.match?.demand) ||
    itemA.createdAt - itemB.createdAt ||
    Number(itemA.id) - Number(itemB.id)
  );
}

function stageOf({ match, transition }: RoutingJob): number {
  if (match === undefined) return 0;
  const freesCapacity = peopleToUncount(transition.next).length > 0;
  return freesCapacity ? 1 : 2;
}

/** Decides the jobs in order, each based on the loads that result from the earlier jobs. */
export function decideJobs<J extends RoutingJob>(jobs: readonly J[], before: Workers): readonly (J & RouterStep)[] {
  const workers = new Map(before);
  return jobs.map((job) => {
    const { shadowChoice, ...resolution } = conclude(job, workers);
    const step = countDeclines(updateShadowLoads(updateLoads(resolution, workers), shadowChoice, workers), job);
    for (const [id, worker] of step.workers) workers.set(id, worker);
    if (job.roster === NO_ROSTER) return { ...job, ...step };
    // Repeats any unanswered on-call offers.
    const paged = advancePaging(step.transition, job.roster, workers);
    for (const [id, worker] of paged.workers) workers.set(id, worker);
    return { ...job, transition: paged.transition, workers: new Map([...step.workers, ...paged.workers]) };
  });
}

function updateLoads({ turn, ...transition }: Resolution, all: Workers): RouterStep {
  const { counted, item } = transition.next;
  const toCount = peopleCountedFor(transition.next);
  const changed = [...peopleToUncount(transition.next), ...toCount.filter((id) => !counted.includes(id))];
  const workers = new Map(changed.map((id) => [id, withWork(all.get(id) ?? IDLE, item.id, toCount.includes(id))]));
  if (turn !== undefined)
    workers.set(turn.person, withTurn(workers.get(turn.person) ?? all.get(turn.person) ?? IDLE, turn));
  return { transition: changed.length === 0 ? transition : set(transition, { counted: toCount }), workers };
}

/** Counts a new choice of shadow mode, and ends the count of one that is replaced or outdated. */
function updateShadowLoads(step: RouterStep, choice: ShadowPlacement | undefined, all: Workers): RouterStep {
  const { next, at } = step.transition;
  if (choice === undefined && !hasOutdatedShadowLoad(next)) return step;
  const workers = new Map(step.workers);
  const workerOf = (id: AccountId) => workers.get(id) ?? all.get(id) ?? IDLE;
  const former = next.shadowLoad?.person;
  if (former !== undefined) workers.set(former, withoutShadowChoice(workerOf(former), next.item.id));
  const counted = set(step.transition, { shadowLoad: choice && { person: choice.person, replaces: next.holder?.id } });
  // Some work takes no capacity from the start, such as work that arrives waiting for a customer.
  if (choice === undefined || hasOutdatedShadowLoad(counted.next))
    return { transition: set(counted, { shadowLoad: undefined }), workers };
  workers.set(choice.person, withShadowChoice(workerOf(choice.person), next.item.id, choice, at));
  return { transition: counted, workers };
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
