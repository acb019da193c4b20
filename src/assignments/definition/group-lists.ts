import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { createCache } from '../../base/runtime/cache';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import type { Pool } from '../schema/pool-schema';

/** A pool stores a copy of its groups' members. Reading them again costs two REST points for each. */

/** Up to this many members, a list costs about as much as looking up the groups of a few people. */
const SHORT_LIST = 25;

export const isLongList = (members: ReadonlySet<AccountId>): boolean => members.size > SHORT_LIST;

/** The members who leave the pool when they leave its groups, because it doesn't have them by name. */
export function groupMembersOf({ people, members }: Pool): ReadonlySet<AccountId> {
  const named = new Set(people.filter(({ viaGroup }) => !viaGroup).map(({ id }) => id));
  return new Set(members.map(({ id }) => id).filter((id) => !named.has(id)));
}

/** When the groups were last read, and the sum of their sizes then. */
const lastList = z.object({ at: z.number(), size: z.number() });

export const lastListKey = (pool: string): string => `pool-list:${pool}`;

/** An entry outlasts the time between two daily lookups. */
export const createLastLists = (deps: Pick<Ports, 'store' | 'clock'>) => createCache(deps, lastList, 2 * DAY_MS);
