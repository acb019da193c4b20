import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Store } from '../../../base/ports';
import { createCache } from '../../../base/runtime/cache';
import { type AccountId, type PersonId, toAccountId } from '../../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../../base/shared/durations';
import { inSequence } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Principals, SpaceHolders } from '../../../clients/atlassian/confluence/permissions';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { withoutErased } from '../../people/core/erasure';
import { ERASED, erasedIn } from '../../people/erased';

type Deps = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<Jira, 'fetchGroupMembers' | 'fetchUserGroups' | 'fetchRoleActors'>;
  confluence: Pick<Confluence, 'fetchPermissionHolders'>;
};

/** Every kind of list is cached in this shape. `isCut` marks one that may lack entries. */
const cacheEntry = z.object({
  list: z.object({
    users: z.array(z.pipe(z.string(), z.transform(toAccountId))),
    groups: z.array(z.string()),
    others: z.optional(z.array(z.string())),
    isCut: z.optional(z.boolean()),
    hasOddEntry: z.optional(z.boolean()),
  }),
});

/** Kept short, because a person's groups determine whether a message to them may name the subject. */
const GROUPS_OF_PERSON_MS = 600_000;

/**
 * Each entry of a list costs REST points. A group with more members than this is usually longer than the list of one
 * person's groups.
 */
const TYPICAL_GROUPS_PER_PERSON = 10;

/** Pass this as `maxAgeMs` to `fetchSpaceHolders` to take whatever is cached, and never ask Confluence. */
export const CACHED_ONLY = Number.POSITIVE_INFINITY;

/** Hashed, because personal space keys contain characters that aren't allowed in store keys. */
const keyOf = (keyParts: readonly string[]): string =>
  `people-list:${createHash('sha256').update(JSON.stringify(keyParts)).digest('hex')}`;

/**
 * Caches groups, group members, roles and space permissions. The lists are shared by all callers and are at most an
 * hour old, unless the caller sets a different limit.
 */
export function createPeopleLists({ store, clock, jira, confluence }: Deps) {
  const cache = createCache<{ list: Principals }>({ store, clock }, cacheEntry, DAY_MS);

  /**
   * Returns the cached list if it is within `maxAgeMs`, and otherwise reads it again. A list that is older than that,
   * but under an hour old, is still used if `isStillValid` confirms it.
   */
  async function fetchThroughCache(
    keyParts: readonly string[],
    read: () => Promise<Principals>,
    maxAgeMs = HOUR_MS,
    isStillValid?: (list: Principals) => Promise<boolean>,
  ): Promise<Principals> {
    const key = keyOf(keyParts);
    const stored = await store.getMany([{ key }, ERASED.ref]);
    const maskErased = (list: Principals) => withoutErased(list, erasedIn(list, stored));
    const fresh = cache.valueIn(stored.get(key), maxAgeMs);
    if (fresh !== undefined) return maskErased(fresh.list);
    const older = cache.valueIn(stored.get(key), HOUR_MS)?.list;
    if (older !== undefined && (await isStillValid?.(older))) return maskErased(older);

    const list = maskErased(await read());
    await cache.put([[key, { list }]]);
    return list;
  }

  /** Lookups that run side by side share one read of a space. */
  const pendingSpaceReads = new Map<string, Promise<SpaceHolders>>();

  async function fetchAndCacheSpace(
    spaceId: string,
    wanted: keyof SpaceHolders,
    stored: Parameters<typeof erasedIn>[1],
  ): Promise<SpaceHolders> {
    const found = await confluence.fetchPermissionHolders(spaceId, wanted);
    const holders = withoutErased(found, erasedIn(found, stored));
    await cache.put(
      Object.entries(holders).map(([permission, list]) => [keyOf(['holders', spaceId, permission]), { list }]),
    );
    return holders;
  }

  /** A space is expensive to read, so one read serves all its permissions, for an hour at least. */
  async function fetchSpaceHolders(
    spaceId: string,
    permission: keyof SpaceHolders,
    maxAgeMs = HOUR_MS,
  ): Promise<Principals> {
    const key = keyOf(['holders', spaceId, permission]);
    const stored = await store.getMany([{ key }, ERASED.ref]);
    const fresh = cache.valueIn(stored.get(key), Math.max(maxAgeMs, HOUR_MS))?.list;
    if (fresh !== undefined) return withoutErased(fresh, erasedIn(fresh, stored));
    if (maxAgeMs === CACHED_ONLY) return { users: [], groups: [] };

    const read =
      pendingSpaceReads.get(spaceId) ??
      fetchAndCacheSpace(spaceId, permission, stored).finally(() => pendingSpaceReads.delete(spaceId));
    pendingSpaceReads.set(spaceId, read);
    // A shared read that was made for another permission can lack this one.
    return (await read)[permission] ?? fetchSpaceHolders(spaceId, permission, maxAgeMs);
  }

  async function fetchGroups(account: AccountId, maxAgeMs = GROUPS_OF_PERSON_MS): Promise<readonly string[]> {
    const read = async () => ({ users: [], groups: await jira.fetchUserGroups(account) });
    return (await fetchThroughCache(['groups', account], read, maxAgeMs)).groups;
  }

  /**
   * Returns a group's members, or undefined if they are more than `limit`. With `only`, `maxAgeMs` applies just to the
   * membership of those people, and the rest of the list can be an hour old. For example, to confirm one approver in a
   * group of 200, Baton reads that person's groups instead of the 200 members.
   */
  async function fetchMembers(
    group: string,
    limit: number,
    maxAgeMs?: number,
    only?: readonly PersonId[],
  ): Promise<readonly AccountId[] | undefined> {
    async function read(): Promise<Principals> {
      const users = await jira.fetchGroupMembers(group, limit);
      return { users: users ?? [], groups: [], isCut: users === undefined };
    }
    async function areStillMembers({ users }: Principals): Promise<boolean> {
      const membersToConfirm = users.filter((id) => only?.includes(id));
      const isGroupCheaperToRead = users.length <= TYPICAL_GROUPS_PER_PERSON * membersToConfirm.length;
      if (isGroupCheaperToRead) return false;
      const groupsOfMembers = await inSequence(membersToConfirm, (id) => fetchGroups(id, maxAgeMs));
      return groupsOfMembers.every((groups) => groups.includes(group));
    }
    const { users, isCut } = await fetchThroughCache(
      ['group', group, String(limit)],
      read,
      maxAgeMs,
      only === undefined ? undefined : areStillMembers,
    );
    return isCut ? undefined : users;
  }

  return {
    fetchMembers,
    fetchGroups,
    fetchRoleActors: (project: string, role: string, maxAgeMs?: number) =>
      fetchThroughCache(['role', project, role], () => jira.fetchRoleActors(project, role), maxAgeMs),
    fetchSpaceHolders,
  };
}

export type PeopleLists = ReturnType<typeof createPeopleLists>;
