import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { createCache } from '../../base/runtime/cache';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { inChunks, inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { AccountKinds } from '../../clients/atlassian/jira/people';

export type Profile = {
  readonly accountId: AccountId;
  readonly name: string;
  readonly active: boolean;
  /** A customer uses only the Jira Service Management portal, and so doesn't count as `active`. */
  readonly isCustomer?: boolean;
  readonly timeZone?: string;
};

const storedProfile = z.object({
  accountId: z.pipe(z.string(), z.transform(toAccountId)),
  name: z.string(),
  active: z.boolean(),
  isCustomer: z.optional(z.boolean()),
  timeZone: z.optional(z.string()),
});

const BATCH_SIZE = 50;

const keyOf = (id: AccountId) => `profile:${id}`;

/** Names and account status from Jira, fetched in bulk and cached for a day. */
export function createProfiles({
  store,
  clock,
  jira,
}: {
  store: Store;
  clock: Clock;
  jira: Pick<Jira, 'fetchProfiles'>;
}) {
  const cache = createCache<Profile>({ store, clock }, storedProfile, DAY_MS);

  /** Omits unknown accounts. Throws if Jira does not respond. `maxAgeMs` limits the age of cached profiles. */
  async function fetchByIds(ids: readonly AccountId[], maxAgeMs?: number): Promise<ReadonlyMap<AccountId, Profile>> {
    const wanted = [...new Set(ids)];
    const cached = await loadCached(wanted, maxAgeMs);
    const cachedIds = new Set(cached.map(({ accountId }) => accountId));
    const fetched = await fetchAndCache(wanted.filter((id) => !cachedIds.has(id)));
    return new Map([...cached, ...fetched].map((profile) => [profile.accountId, profile]));
  }

  /** Returns only the cached profiles, and never calls Jira. */
  async function loadCached(ids: readonly AccountId[], maxAgeMs?: number): Promise<readonly Profile[]> {
    return (await cache.get(ids.map(keyOf), maxAgeMs)).filter((profile) => profile !== undefined);
  }

  async function fetchAndCache(ids: readonly AccountId[]): Promise<readonly Profile[]> {
    if (ids.length === 0) return [];
    const profiles = (await inParallelUpTo(MANY_AT_ONCE, inChunks(BATCH_SIZE, ids), jira.fetchProfiles)).flat();
    await cache.put(profiles.map((profile) => [keyOf(profile.accountId), profile]));
    return profiles;
  }

  async function fetchActiveStatus(
    ids: readonly AccountId[],
    maxAgeMs?: number,
    { withCustomers = false }: AccountKinds = {},
  ): Promise<ReadonlyMap<AccountId, boolean>> {
    const countsAsActive = ({ active, isCustomer = false }: Profile): boolean =>
      active || (withCustomers && isCustomer);
    return new Map([...(await fetchByIds(ids, maxAgeMs))].map(([id, profile]) => [id, countsAsActive(profile)]));
  }

  async function findCustomers(ids: readonly AccountId[]): Promise<readonly AccountId[]> {
    return [...(await fetchByIds(ids)).values()].flatMap(({ accountId, isCustomer }) =>
      isCustomer ? [accountId] : [],
    );
  }

  return { fetchByIds, loadCached, fetchActiveStatus, findCustomers };
}

export type Profiles = ReturnType<typeof createProfiles>;
