import type { HolderSearch } from '../../schema/assignment-schema';
import type { PoolRule } from '../../schema/table-schema';
import { type SearchAttempt, wasSentTo } from './attempt';
import type { Team } from './team';

/**
 * Work waits in one pool, whose lead is asked about it. But it goes to the first member with room, in the rule's first
 * pool or in its fallback pool.
 * Work that a person sent to a pool waits only for that one.
 */

/** The pool that can also get the work that waits in `pool`. */
export function otherPoolOf(search: HolderSearch, rule: PoolRule, pool: string): string | undefined {
  if (wasSentTo(search, pool)) return undefined;
  if (pool === rule.pool) return rule.fallbackPool;
  return pool === rule.fallbackPool ? rule.pool : undefined;
}

/** The rule's first pool, if the search has moved on to the fallback pool, and can still come back to it. */
export function firstPoolBehind({ search, rule, team, teams, isFirstPoolStopped }: SearchAttempt): Team | undefined {
  const canComeBack = otherPoolOf(search, rule, team.id) === rule.pool && !isFirstPoolStopped;
  return canComeBack ? teams.get(rule.pool) : undefined;
}
