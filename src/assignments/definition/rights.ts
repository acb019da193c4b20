import { refused } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { lazily, lazilyFor } from '../../base/shared/lazily';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Pool } from '../schema/pool-schema';
import type { Pools } from './pools';

/**
 * Who may see and edit pools and routing rules. A pool belongs to the site or, if it has a `space`, to that space. It
 * can be edited by Jira admins, its lead, and the admins of the space that owns it. Its members may see it.
 */

export type RoutingRights = {
  isAdmin(): Promise<boolean>;
  /** Also covers the pool's schedule and, in a pool of the site, the absences of its members. */
  mayEditPool(caller: AccountId, pool: Pool): Promise<boolean>;
  maySeePool(caller: AccountId, pool: Pool): Promise<boolean>;
  /** Whether the caller administers a space whose published rules use the pool, which lets them read it. */
  isUsedByOwnSpace(poolId: string): Promise<boolean>;
  /**
   * The members whose personal absences the caller may see. Admins see all members; the lead sees those added by an
   * admin to a pool of the site.
   */
  listMembersWithVisibleAbsences(caller: AccountId, pool: Pool): Promise<ReadonlySet<AccountId>>;
  /** Takes the ID or key of a project. */
  mayEditTable(space: string): Promise<boolean>;
};

export const NOT_SPACE_ADMIN = refused('Only an admin of the pool’s space, or a lead whom they named, can do this.');

/** Calls Jira as the current user, so it works only in a resolver. */
export function createRights(
  jira: Pick<Jira, 'isAdmin' | 'isProjectAdmin' | 'fetchAdministeredProjects'>,
  pools: Pick<Pools, 'list'>,
): RoutingRights {
  const isAdmin = lazily(jira.isAdmin);
  const mayEditTable = lazilyFor(async (space: string) => (await isAdmin()) || jira.isProjectAdmin(space));
  const findPoolsUsedByOwnSpaces = lazily(async (): Promise<ReadonlySet<string>> => {
    // Most people don't administer any space, and a single call confirms that.
    if (!(await jira.isProjectAdmin())) return new Set();
    const listed = await pools.list();
    const routedSpaces = [...new Set(listed.flatMap(({ spaces }) => spaces))];
    const administeredSpaces = (await isAdmin()) ? routedSpaces : await jira.fetchAdministeredProjects(routedSpaces);
    return new Set(
      listed.filter(({ spaces }) => spaces.some((id) => administeredSpaces.includes(id))).map(({ id }) => id),
    );
  });
  const fetchOwnSpacesWithPools = lazily(async () =>
    jira.fetchAdministeredProjects([...new Set((await pools.list()).flatMap(({ space }) => space ?? []))]),
  );

  async function mayEditPool(caller: AccountId, { lead, isLeadSelfNamed, space }: Pool): Promise<boolean> {
    // An admin who made themselves the lead must not keep the pool after losing their admin rights.
    const isAppointedLead = lead === caller && !isLeadSelfNamed;
    if (isAppointedLead || (await isAdmin())) return true;
    return space !== undefined && (await fetchOwnSpacesWithPools()).includes(space);
  }

  return {
    isAdmin,
    mayEditPool,
    maySeePool: async (caller, pool) =>
      pool.lead === caller || pool.members.some(({ id }) => id === caller) || mayEditPool(caller, pool),
    async listMembersWithVisibleAbsences(caller, pool) {
      if (!(await mayEditPool(caller, pool))) return new Set([caller]);
      // A lead can add anyone to a pool, which must not reveal that person's absences.
      const addedByAdmin = pool.members.filter(({ isAddedByLead }) => !isAddedByLead);
      const seesAll = addedByAdmin.length === pool.members.length || (await isAdmin());
      const visible = seesAll ? pool.members : addedByAdmin;
      return new Set([caller, ...visible.map(({ id }) => id)]);
    },
    mayEditTable,
    isUsedByOwnSpace: async (poolId) => (await findPoolsUsedByOwnSpaces()).has(poolId),
  };
}
