import type { Clock } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { absenceAt } from '../../site/people/core/absence';
import type { Delegations } from '../../site/people/delegations';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import type { AssignmentQueries } from '../store/store';

/** Finds work that may move when people free up capacity, return, or change their hours. */

type Deps = {
  queries: Pick<AssignmentQueries, 'listIds' | 'listRestingIds'>;
  pools: Pick<Pools, 'loadAll' | 'list'>;
  tables: Pick<Tables, 'loadSpace' | 'loadVersion'>;
};

export type LeadDeps = { clock: Clock; delegations: Pick<Delegations, 'loadRules'> };

const MAX_CONCURRENT = 4;

/** The work that could be offered to these people, up to `most` work items per pool. */
export async function findWorkToWake(
  deps: Deps,
  people: ReadonlySet<AccountId>,
  most: number,
): Promise<readonly string[]> {
  const lists = await inParallel(MAX_CONCURRENT, await findPoolsToWake(deps, people), (pool) =>
    listUnplaced(deps, pool, most),
  );
  return [...new Set(lists.flat())];
}

/** The pools whose work could be offered to these people. Empty if no work waits anywhere. */
export async function findPoolsToWake(deps: Deps, people: ReadonlySet<AccountId>): Promise<readonly string[]> {
  if (people.size === 0 || (await listUnplaced(deps, undefined, 1)).length === 0) return [];
  const theirs = (await deps.pools.loadAll()).filter(({ members }) => members.some(({ id }) => people.has(id)));
  return addPartnerPools(
    deps,
    theirs.map(({ id }) => id),
  );
}

/** The pools where this person's absence may change who decides: pools they lead, and pools whose lead is away. */
export async function findPoolsAffectedByAbsence(
  { pools, delegations, clock }: Deps & LeadDeps,
  person: AccountId,
): Promise<readonly string[]> {
  const all = await pools.loadAll();
  const rules = await delegations.loadRules(all.map(({ lead }) => lead));
  const isAway = (lead: AccountId): boolean => absenceAt(rules.get(lead) ?? [], clock.now()) !== undefined;
  return all.filter(({ lead }) => lead === person || isAway(lead)).map(({ id }) => id);
}

const listUnplaced = async ({ queries }: Deps, pool: string | undefined, most: number): Promise<readonly string[]> =>
  (await Promise.all([queries.listIds('waiting', { pool }, most), queries.listRestingIds({ pool }, most)])).flat();

/** Work is listed under one pool, but a rule can pass it between its first pool and its fallback pool. */
export async function addPartnerPools({ pools, tables }: Deps, ids: readonly string[]): Promise<readonly string[]> {
  const listed = await pools.list();
  const spacesOf = (areOwn: boolean) => listed.flatMap(({ id, spaces }) => (ids.includes(id) === areOwn ? spaces : []));
  const shared = [...new Set(spacesOf(true))].filter((space) => spacesOf(false).includes(space));
  const rules = await inParallel(MAX_CONCURRENT, shared, async (id) => {
    const space = await tables.loadSpace(id);
    return space?.isOn ? (await tables.loadVersion(id, space.tableVersion)).table.rules : [];
  });
  const pairs = rules.flat().map(({ pool, fallbackPool }) => [pool, fallbackPool].filter((id) => id !== undefined));
  return [...new Set([...ids, ...pairs.filter((pair) => pair.some((id) => ids.includes(id))).flat()])];
}
