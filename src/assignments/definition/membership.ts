import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { HOUR_MS, SKIP_CACHE } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import type { PeopleLists } from '../../site/subjects/access/people-lists';
import { MAX_MEMBERS } from '../schema/limits';
import type { Pool } from '../schema/pool-schema';
import { routingTask } from '../store/tasks';
import { groupMembersOf, isLongList } from './group-lists';

type Deps = Pick<Ports, 'queue'> & { lists: Pick<PeopleLists, 'fetchMembers' | 'fetchGroups'> };

/** Checks whether a person is in a pool now. The pool's stored list of members can be a day old. */
export function createMembership({ lists, queue }: Deps) {
  /** If Jira doesn't return a whole group, the stored list decides. */
  async function isListed(pool: Pool, person: AccountId, maxAgeMs: number): Promise<boolean> {
    const groupLists = await Promise.all(
      pool.groups.map(({ id }) => unlessRefused(lists.fetchMembers(id, MAX_MEMBERS, maxAgeMs))),
    );
    return groupLists.some((groupMembers) => groupMembers?.includes(person) ?? isInStoredList(pool, person));
  }

  /** In a large pool, the person's own groups cost far less than the list. */
  async function wasMemberRecently(pool: Pool, person: AccountId): Promise<boolean> {
    if (!isLongList(groupMembersOf(pool))) return isListed(pool, person, HOUR_MS);
    const theirGroups = await unlessRefused(lists.fetchGroups(person, HOUR_MS));
    return pool.groups.some(({ id }) => theirGroups?.includes(id));
  }

  async function isMember(pool: Pool, person: AccountId): Promise<boolean> {
    const isAddedByName = pool.people.some(({ id, viaGroup }) => id === person && !viaGroup);
    if (isAddedByName) return true;
    // A cached answer is enough to admit a person, but refusing them requires a fresh list.
    if ((await wasMemberRecently(pool, person)) || (await isListed(pool, person, SKIP_CACHE))) return true;
    // The person is in none of the groups, so a stored list that has them is out of date.
    if (isInStoredList(pool, person))
      await queue.push('commands', routingTask.of({ type: 'refresh-routing', scope: { pool: pool.id } }));
    return false;
  }

  return { isMember: lazilyFor(isMember, ({ id }, person) => `${id} ${person}`) };
}

export type Membership = ReturnType<typeof createMembership>;

const isInStoredList = ({ members }: Pool, person: AccountId): boolean => members.some(({ id }) => id === person);
