import type { Clock } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { absenceAt } from '../../site/people/core/absence';
import type { Delegations } from '../../site/people/delegations';
import type { Pools } from '../definition/pools';
import { addPartnerPools } from '../definition/shared-work';
import type { Tables } from '../definition/tables';
import type { AssignmentQueries } from '../store/store';

/** Finds work that may move when people free up capacity, return, or change their hours. */

type Deps = {
  queries: Pick<AssignmentQueries, 'listIds' | 'listRestingIds'>;
  pools: Pick<Pools, 'loadAll' | 'list'>;
  tables: Pick<Tables, 'loadSpace' | 'loadVersion'>;
};

export type LeadDeps = { clock: Clock; delegations: Pick<Delegations, 'loadRules'> };

/** The work that could be offered to these people, up to `most` work items per pool. */
export async function findWorkToWake(
  deps: Deps,
  people: ReadonlySet<AccountId>,
  most: number,
): Promise<readonly string[]> {
  const lists = await inParallel(await findPoolsToWake(deps, people), (pool) => listUnplaced(deps, pool, most));
  return [...new Set(lists.flat())];
}

/** The pools whose work could be offered to these people. Empty if no work waits anywhere. */
export async function findPoolsToWake(deps: Deps, people: ReadonlySet<AccountId>): Promise<readonly string[]> {
  if (people.size === 0) return [];
  const hasUnplacedWork = (await listUnplaced(deps, undefined, 1)).length > 0;
  if (!hasUnplacedWork) return [];
  const theirPools = (await deps.pools.loadAll()).filter(({ members }) => members.some(({ id }) => people.has(id)));
  const poolIds = theirPools.map(({ id }) => id);
  return addPartnerPools(deps, poolIds);
}

/** The pools where this person's absence may change who decides: pools they lead, and pools whose lead is away. */
export async function findPoolsAffectedByAbsence(
  { pools, delegations, clock }: Deps & LeadDeps,
  person: AccountId,
): Promise<readonly string[]> {
  const allPools = await pools.loadAll();
  const rules = await delegations.loadRules(allPools.map(({ lead }) => lead));
  const isAway = (lead: AccountId): boolean => absenceAt(rules.get(lead) ?? [], clock.now()) !== undefined;
  return allPools.filter(({ lead }) => lead === person || isAway(lead)).map(({ id }) => id);
}

/** Work that is waiting, or offered to a person who is off duty. Without a pool, it covers the whole site. */
const listUnplaced = async ({ queries }: Deps, pool: string | undefined, most: number): Promise<readonly string[]> =>
  (await Promise.all([queries.listIds('waiting', { pool }, most), queries.listRestingIds({ pool }, most)])).flat();
