import type { AccountId, Instant } from '../../../base/shared/brand';
import { isFromPool, isOfferedOffDuty, isWaiting, pagesIn } from '../assignment';
import type { RoutingJob } from '../reconsider';
import { isFirstAboveMedianLoad } from './route';
import { nextAtWork, type Team } from './team';

/** Says for which pools and people it matters, in one decided job, who is a member right now. */

export type PoolChoice = { readonly team: Team; readonly person: AccountId };

/** The people whom the job chooses or pages as members of a pool, even if only in shadow mode. */
export function poolChoicesIn({ transition: { next, events }, roster }: RoutingJob): readonly PoolChoice[] {
  const choices = events.filter((event) => event.type === 'assignment.resolved');
  const paged = events.filter((event) => event.type === 'assignment.paged').map(({ to }) => to);
  const pages = pagesIn(next).filter(({ to }) => paged.includes(to));
  return [...choices, ...pages].flatMap(({ to: person, pool, why }) => {
    const team = roster.teams.get(pool);
    return team !== undefined && person !== undefined && isFromPool(why) ? [{ team, person }] : [];
  });
}

/** The pools that are on duty but have no one for the work, so that it waits, or goes to the fallback pool. */
export function shortPoolsIn({ transition: { next, events, at }, roster, match }: RoutingJob): readonly Team[] {
  if (match === undefined) return [];
  const { pool, fallbackPool } = match.rule;
  const choice = events.findLast((event) => event.type === 'assignment.resolved');
  const hasFoundNoOne = isWaiting(next) || isOfferedOffDuty(next) || (choice !== undefined && choice.to === undefined);
  const hasFallenBack = choice !== undefined && choice.pool === fallbackPool;
  if (!hasFoundNoOne && !hasFallenBack) return [];
  const ids = hasFoundNoOne ? [pool, fallbackPool, next.search?.pool] : [pool];
  return [...roster.teams.values()].filter((team) => ids.includes(team.id) && isOnDuty(team, at));
}

/** Someone who has just joined has no skills yet, and no shift on call. */
export const suitsNewcomer = ({ match }: RoutingJob): boolean =>
  match !== undefined && match.rule.strategy !== 'on-call' && !match.demand.skills?.length;

/**
 * The pools in which a newcomer would have come before the chosen person. A newcomer joins the end of the line with the
 * pool's median load, so that happens only if the person has more than that.
 */
export function poolsFavoringNewcomerIn({ transition: { events }, roster }: RoutingJob): readonly Team[] {
  const choices = events.filter((event) => event.type === 'assignment.resolved');
  return choices.flatMap(({ pool, why, candidates }) =>
    why === 'least-loaded' && isFirstAboveMedianLoad(candidates) ? (roster.teams.get(pool) ?? []) : [],
  );
}

/** An empty pool is on duty in its working hours, which are also its lead's. */
function isOnDuty(team: Team, at: Instant): boolean {
  if (team.members.length === 0) return nextAtWork(team, team.lead) <= at;
  return team.members.some(({ layer, isWorking, isOnlyOnCall }) => layer !== undefined || (isWorking && !isOnlyOnCall));
}
