import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { leadsOf } from '../core/assignment';
import type { Pools } from '../definition/pools';
import { isAnyWorkWaiting, loadSharedWork, type SharedWorkDeps } from '../definition/shared-work';
import { poolNameOf } from '../notify/words';
import type { SharedWorkView } from './contract';

export type SharedQuestionDeps = SharedWorkDeps & { pools: Pick<Pools, 'loadAll'> };

const MAX_CONCURRENT = 4;
const MAX_POOLS = 10;

/**
 * Counts the work that a lead's pools can get, but about which another lead was asked. It is no task of theirs, so
 * My work shows it when it loads, and its polls read nothing for it.
 */
export async function loadSharedQuestions(
  deps: SharedQuestionDeps,
  lead: AccountId,
): Promise<readonly SharedWorkView[]> {
  if (!(await isAnyWorkWaiting(deps))) return [];
  const ledPools = (await deps.pools.loadAll()).filter((pool) => pool.lead === lead).slice(0, MAX_POOLS);
  const lists = await inParallel(MAX_CONCURRENT, ledPools, async ({ id: poolId, name: pool }) => {
    const otherPools = (await loadSharedWork(deps, poolId))
      .filter(({ state }) => state.escalation !== undefined && !leadsOf(state.routing).includes(lead))
      .map(({ state }) => poolNameOf(state));
    const countIn = (otherPool: string): number => otherPools.filter((name) => name === otherPool).length;
    return [...new Set(otherPools)].map((otherPool) => ({ poolId, pool, otherPool, count: countIn(otherPool) }));
  });
  return lists.flat();
}
