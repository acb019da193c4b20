import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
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
    if (people.some(({ id, viaGroup }) => id === person && !viaGroup)) return true;
    const isListed = members.some(({ id }) => id === person);
    // A cached list is enough to admit a person, but refusing them requires a fresh list.
    for (const maxAgeMs of [HOUR_MS, 0]) {
      const found = await Promise.all(groups.map(({ id }) => fetchGroupMembers(id, maxAgeMs)));
      if (found.some((each) => each?.includes(person) ?? isListed)) return true;
    }
    if (isListed) await queue.push('commands', routingTask.of({ type: 'refresh-routing', scope: { pool } }));
    return false;
  }

  return { isMember: lazilyFor(isMember, ({ id }, person) => `${id} ${person}`) };
}

export type Membership = ReturnType<typeof createMembership>;
