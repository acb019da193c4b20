import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { HOUR_MS, SKIP_CACHE } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import type { PeopleLists } from '../../site/subjects/access/people-lists';
import { MAX_MEMBERS } from '../schema/limits';
import type { Pool } from '../schema/pool-schema';
import { routingTask } from '../store/tasks';

type Deps = Pick<Ports, 'queue'> & { lists: Pick<PeopleLists, 'fetchMembers'> };

/** Checks whether a person is in a pool now. The pool's stored list of members can be a day old. */
export function createMembership({ lists, queue }: Deps) {
  /** Undefined if Jira doesn't return the whole group. */
  async function fetchGroupMembers(group: string, maxAgeMs: number): Promise<readonly AccountId[] | undefined> {
    try {
      return await lists.fetchMembers(group, MAX_MEMBERS, maxAgeMs);
    } catch (error) {
      if (error instanceof PermanentError) return undefined;
      throw error;
    }
  }

  async function isMember({ id: pool, people, groups, members }: Pool, person: AccountId): Promise<boolean> {
    const isAddedByName = people.some(({ id, viaGroup }) => id === person && !viaGroup);
    if (isAddedByName) return true;
    const isInStoredList = members.some(({ id }) => id === person);
    // A cached list is enough to admit a person, but refusing them requires a fresh list.
    for (const maxAgeMs of [HOUR_MS, SKIP_CACHE]) {
      const groupLists = await Promise.all(groups.map(({ id }) => fetchGroupMembers(id, maxAgeMs)));
      // If a group can't be read, the stored list decides.
      if (groupLists.some((groupMembers) => groupMembers?.includes(person) ?? isInStoredList)) return true;
    }
    // The person is in none of the groups, so a stored list that has them is out of date.
    if (isInStoredList) await queue.push('commands', routingTask.of({ type: 'refresh-routing', scope: { pool } }));
    return false;
  }

  return { isMember: lazilyFor(isMember, ({ id }, person) => `${id} ${person}`) };
}

export type Membership = ReturnType<typeof createMembership>;
