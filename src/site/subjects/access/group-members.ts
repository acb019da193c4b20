import { inChunks, inParallelUpTo } from '../../../base/shared/parallel';

const GROUPS_AT_ONCE = 5;

/**
 * Returns the named people and the groups' members, each once, or undefined if they are more than `limit`. Each member
 * costs two REST points, so no further group is read once that is clear. `fetchMembers` returns undefined for a group
 * that is too large by itself.
 */
export async function expandGroups<Person>(
  { users, groups }: { readonly users: readonly Person[]; readonly groups: readonly string[] },
  limit: number,
  fetchMembers: (group: string) => Promise<readonly Person[] | undefined>,
): Promise<readonly Person[] | undefined> {
  const people = new Set(users);
  for (const chunk of inChunks(GROUPS_AT_ONCE, [...new Set(groups)])) {
    if (people.size > limit) break;
    for (const members of await inParallelUpTo(GROUPS_AT_ONCE, chunk, fetchMembers)) {
      if (members === undefined) return undefined;
      for (const member of members) people.add(member);
    }
  }
  return people.size > limit ? undefined : [...people];
}
