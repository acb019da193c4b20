import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import { otherPoolOf } from '../core/choose/either-pool';
import { hasPool } from '../core/choose/match';
import { canGetNewWork } from '../core/switches';
import type { Assignment } from '../schema/assignment-schema';
import type { PoolRule } from '../schema/table-schema';
import type { AssignmentQueries, StoredAssignment } from '../store/store';
import type { Pools } from './pools';
import type { Tables } from './tables';

/**
 * Two pools are partners if one is a rule's first pool, and the other its fallback pool. Waiting work is listed under
 * only one of them, but is "shared" if a member of the other can get it too.
 */

type PartnerDeps = { pools: Pick<Pools, 'list'>; tables: Pick<Tables, 'loadSpace' | 'loadVersion'> };

export type SharedWorkDeps = PartnerDeps & { queries: Pick<AssignmentQueries, 'listIds' | 'loadWaiting'> };

/** The rule under which work waits, and the pool that it is shared with. */
type WaitingTerms = { readonly rule: PoolRule; readonly otherPool?: string };

const MAX_PER_PARTNER = 300;

/** The work that waits in other pools, and that this pool's members can get too. Each pool's most urgent work is first. */
export async function loadSharedWork(deps: SharedWorkDeps, pool: string): Promise<readonly StoredAssignment[]> {
  if (!(await isAnyWorkWaiting(deps))) return [];
  const partners = (await addPartnerPools(deps, [pool])).filter((id) => id !== pool);
  const lists = await inParallel(partners, (id) => deps.queries.loadWaiting(id, MAX_PER_PARTNER));
  const loadTerms = openWaitingTerms(deps);
  const shared = await inParallel(lists.flat(), async (stored) =>
    (await loadTerms(stored.state))?.otherPool === pool ? [stored] : [],
  );
  return shared.flat();
}

const isAnyWorkWaiting = async ({ queries }: SharedWorkDeps): Promise<boolean> =>
  (await queries.listIds('waiting', {}, 1)).length > 0;

/** Returns a lookup that reads each space once. It finds nothing until the router has applied the current rules. */
export function openWaitingTerms(deps: PartnerDeps): (assignment: Assignment) => Promise<WaitingTerms | undefined> {
  const loadSpace = lazilyFor((id: string) => Promise.all([deps.tables.loadSpace(id), deps.pools.list()]));
  return async ({ item, routing, search }) => {
    if (routing === undefined || search?.phase.type !== 'waiting') return undefined;
    const [space, pools] = await loadSpace(item.space);
    if (!space?.isOn || space.tableVersion !== routing.table) return undefined;
    const rule = (await deps.tables.loadVersion(item.space, routing.table)).table.rules[routing.rule];
    if (!hasPool(rule)) return undefined;
    const otherPool = otherPoolOf(search, rule, routing.pool);
    return { rule, otherPool: canGetNewWork(pools, otherPool) ? otherPool : undefined };
  };
}

/** Returns these pools and their partners. */
export async function addPartnerPools(
  { pools, tables }: PartnerDeps,
  ids: readonly string[],
): Promise<readonly string[]> {
  const allPools = await pools.list();
  const spacesOfThesePools = allPools.filter(({ id }) => ids.includes(id)).flatMap(({ spaces }) => spaces);
  const spacesOfOtherPools = allPools.filter(({ id }) => !ids.includes(id)).flatMap(({ spaces }) => spaces);
  const sharedSpaces = [...new Set(spacesOfThesePools)].filter((space) => spacesOfOtherPools.includes(space));
  const rules = await inParallel(sharedSpaces, async (id) => {
    const space = await tables.loadSpace(id);
    return space?.isOn ? (await tables.loadVersion(id, space.tableVersion)).table.rules : [];
  });
  const pairs = rules.flat().map(({ pool, fallbackPool }) => [pool, fallbackPool].filter((id) => id !== undefined));
  const partners = pairs.filter((pair) => pair.some((id) => ids.includes(id))).flat();
  return [...new Set([...ids, ...partners])];
}
