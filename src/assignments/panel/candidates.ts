import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { NEVER } from '../../base/time/instant';
import { endOfAbsence } from '../../site/people/core/absence';
import type { Delegations } from '../../site/people/delegations';
import { spaceKeyOf } from '../core/assignment';
import { isOffShift } from '../core/choose/team';
import type { AssignabilityCheck } from '../definition/assignable';
import type { Pools } from '../definition/pools';
import { createRights } from '../definition/rights';
import type { Teams } from '../definition/teams';
import type { Assignment } from '../schema/assignment-schema';
import type { CandidateView } from './contract';

export type CandidateDeps = Pick<Ports, 'clock'> & {
  assignable: Pick<AssignabilityCheck, 'filterAssignable'>;
  delegations: Pick<Delegations, 'loadAbsences' | 'loadRules'>;
  pools: Pick<Pools, 'load' | 'list'>;
  teams: Pick<Teams, 'load'>;
  jira: Parameters<typeof createRights>[0];
};

/** Long enough that typing a name asks Jira about each person once, and short enough to notice a new permission. */
const MAX_AGE_MS = 5 * MINUTE_MS;

/**
 * Returns those of the people who can be assigned the work item. Being away and being off shift read the same, unless
 * the viewer may see that person's absences.
 */
export async function fetchCandidates(
  deps: CandidateDeps,
  { item, routing }: Assignment,
  people: readonly AccountId[],
  viewer: AccountId,
): Promise<readonly CandidateView[]> {
  const now = deps.clock.now();
  const [assignable, absences, teamAt] = await Promise.all([
    deps.assignable.filterAssignable(spaceKeyOf(item), people, MAX_AGE_MS),
    deps.delegations.loadAbsences(people, routing?.pool),
    routing && deps.teams.load(routing.pool, spaceKeyOf(item)),
  ]);
  const offShift = teamAt?.(now).members.filter(isOffShift) ?? [];
  const candidates = people.filter((id) => assignable.has(id));
  const absenceEndOf = (id: AccountId): Instant | undefined =>
    absences.get(id)?.find(({ from, until }) => from <= now && now < until)?.until;
  const away = candidates.filter((id) => absenceEndOf(id) !== undefined);
  const withVisibleAbsence = await filterVisibleAbsences(deps, away, viewer, routing?.pool);
  const rules = await deps.delegations.loadRules(withVisibleAbsence);

  return candidates.map((id): CandidateView => {
    const until = withVisibleAbsence.includes(id) ? absenceEndOf(id) : undefined;
    const isAvailable = !away.includes(id) && !offShift.some((member) => member.id === id);
    if (until === undefined || until === NEVER) return { id, isAvailable };
    return { id, isAvailable, backAt: until, timeZone: endOfAbsence({ until }, rules.get(id) ?? []).timeZone };
  });
}

async function filterVisibleAbsences(
  { jira, pools }: CandidateDeps,
  away: readonly AccountId[],
  viewer: AccountId,
  poolId: string | undefined,
): Promise<readonly AccountId[]> {
  const routingRights = createRights(jira, pools);
  if (away.length === 0 || (await routingRights.isAdmin())) return away;
  const pool = poolId === undefined ? undefined : await pools.load(poolId);
  const visible = pool && (await routingRights.listMembersWithVisibleAbsences(viewer, pool));
  return away.filter((id) => id === viewer || visible?.has(id));
}
