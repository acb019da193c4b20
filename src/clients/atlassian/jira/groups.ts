import * as z from 'zod/mini';
import { outsideList, readableEntries, wholeOrThrow } from '../../../base/outside-lists';
import type { ProductRequest } from '../../../base/ports';
import { type AccountId, isFormer, toAccountId } from '../../../base/shared/brand';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';

const memberPage = z.object({
  values: outsideList(z.object({ accountId: z.string() })),
  total: z._default(z.number(), 0),
  isLast: z._default(z.boolean(), true),
});
const actor = z.union([
  z.object({ actorUser: z.object({ accountId: z.string() }) }),
  z.object({ actorGroup: z.object({ groupId: z.string() }) }),
]);
const role = z.object({ actors: z.prefault(outsideList(actor), []) });

/** Jira's maximum. */
const PAGE_SIZE = 50;

export const memberRequest = (groupId: string, startAt: number, maxResults: number): ProductRequest =>
  getJira(['group', 'member'], { groupId, includeInactiveUsers: 'true', startAt, maxResults });

export function jiraGroups(calls: ProductCalls) {
  async function fetchMemberPage(groupId: string, startAt: number, size = PAGE_SIZE) {
    const body = await calls.asAppIfFound(memberRequest(groupId, startAt, size));
    return readOrThrow(memberPage, body ?? { values: [] }, 'jira group members');
  }

  return {
    /** Includes deactivated members. Undefined if there are more than `limit`. A missing group has no members. */
    async fetchGroupMembers(groupId: string, limit: number): Promise<readonly AccountId[] | undefined> {
      const members: AccountId[] = [];
      for (;;) {
        const { values, total, isLast } = await fetchMemberPage(groupId, members.length);
        members.push(...wholeOrThrow(values).map(({ accountId }) => toAccountId(accountId)));
        if (Math.max(total, members.length) > limit) return undefined;
        if (isLast || values.size === 0) return members;
      }
    },

    /** Counts like `fetchGroupMembers`, for the price of one member. */
    countGroupMembers: async (groupId: string): Promise<number> => (await fetchMemberPage(groupId, 0, 1)).total,

    /** Tells a deleted group from an empty one. */
    hasGroup: async (groupId: string): Promise<boolean> =>
      (await calls.asAppIfFound(getJira(['group', 'member'], { groupId, maxResults: 1 }))) !== undefined,

    /** Returns the ids of a person's groups. Confluence uses the same ids. */
    async fetchUserGroups(accountId: AccountId, timeoutMs?: number): Promise<readonly string[]> {
      if (isFormer(accountId)) return [];
      const body = await calls.asApp({ ...getJira(['user', 'groups'], { accountId }), timeoutMs });
      return readOrThrow(readableEntries(z.object({ groupId: z.string() })), body, 'jira groups of a user').map(
        ({ groupId }) => groupId,
      );
    },

    /** Throws on a 404, which Jira returns both for a missing role and for one that Baton may not see. */
    async fetchRoleActors(
      project: string,
      roleId: string,
    ): Promise<{ readonly users: readonly AccountId[]; readonly groups: readonly string[] }> {
      const body = await calls.asApp(getJira(['project', project, 'role', roleId]));
      const actors = wholeOrThrow(readOrThrow(role, body, 'jira role').actors);
      return {
        users: actors.flatMap((each) => ('actorUser' in each ? [toAccountId(each.actorUser.accountId)] : [])),
        groups: actors.flatMap((each) => ('actorGroup' in each ? [each.actorGroup.groupId] : [])),
      };
    },
  };
}
