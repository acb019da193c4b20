import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { createCache } from '../../../base/ledger/cache';
import type { Clock, Store } from '../../../base/ports';
import { type AccountId, toAccountId } from '../../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../../base/shared/durations';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Principals } from '../../../clients/atlassian/confluence/spaces';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { withoutErased } from '../../people/core/erasure';
import { ERASED, erasedIn } from '../../people/erased';

type Deps = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<Jira, 'membersOf' | 'groupsOf' | 'actorsOf'>;
  confluence: Pick<Confluence, 'allowedIn' | 'readersOf'>;
};

const cached = z.object({
  list: z.object({
    users: z.array(z.pipe(z.string(), z.transform(toAccountId))),
    groups: z.array(z.string()),
    others: z.optional(z.array(z.string())),
    isCut: z.optional(z.boolean()),
  }),
});

/** Kept short, because a person's groups determine whether a message to them may name the subject. */
const GROUPS_OF_PERSON_MS = 600_000;

/** Hashed, because personal space keys contain characters that aren't allowed in store keys. */
const keyOf = (about: readonly string[]): string =>
  `people-list:${createHash('sha256').update(JSON.stringify(about)).digest('hex')}`;

/**
 * Caches groups, group members, roles and space permissions. The lists are shared by all callers and are at most an
 * hour old, unless the caller sets a different limit.
 */
export function createPeopleLists({ store, clock, jira, confluence }: Deps) {
  const cache = createCache<{ list: Principals }>({ store, clock }, cached, DAY_MS);

  async function listOf(
    about: readonly string[],
    read: () => Promise<Principals>,
    maxAgeMs = HOUR_MS,
  ): Promise<Principals> {
    const key = keyOf(about);
    const stored = await store.getMany([{ key }, ERASED.ref]);
    const masked = (list: Principals) => withoutErased(list, erasedIn(list, stored));
    const known = cache.valueIn(stored.get(key), maxAgeMs);
    if (known !== undefined) return masked(known.list);

    const list = masked(await read());
    await cache.put([[key, { list }]]);
    return list;
  }

  return {
    /** Undefined if the group has more than `limit` members. */
    async membersOf(group: string, limit: number, maxAgeMs?: number): Promise<readonly AccountId[] | undefined> {
      async function read(): Promise<Principals> {
        const users = await jira.membersOf(group, limit);
        return { users: users ?? [], groups: [], isCut: users === undefined };
      }
      const { users, isCut } = await listOf(['group', group, String(limit)], read, maxAgeMs);
      return isCut ? undefined : users;
    },
    readersOf: (spaceId: string, maxAgeMs?: number) =>
      listOf(['readers', spaceId], () => confluence.readersOf(spaceId), maxAgeMs),
    async groupsOf(account: AccountId, maxAgeMs = GROUPS_OF_PERSON_MS): Promise<readonly string[]> {
      const read = async () => ({ users: [], groups: await jira.groupsOf(account) });
      return (await listOf(['groups', account], read, maxAgeMs)).groups;
    },
    actorsOf: (project: string, role: string, maxAgeMs?: number) =>
      listOf(['role', project, role], () => jira.actorsOf(project, role), maxAgeMs),
    allowedIn: (space: string, permission: Parameters<Confluence['allowedIn']>[1], maxAgeMs?: number, id?: string) =>
      listOf(
        ['space', space, permission, ...(id ? [id] : [])],
        () => confluence.allowedIn(space, permission, id),
        maxAgeMs,
      ),
  };
}

export type PeopleLists = ReturnType<typeof createPeopleLists>;
