import type { Log } from '../../../base/ports';
import type { AccountId, SlackTeamId, SlackUserId } from '../../../base/shared/brand';
import { describeError, InvalidInputError, PermanentError, TransientError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import { type Connection, type Connections, createClientLoader } from '../../../messaging/workspaces/connections';
import { isUsable } from '../../../messaging/workspaces/model';
import type { Directory } from '../../../site/people/directory';
import { DELAYED, userGroupNoticesIn } from '../../core/on-call/user-group';
import type { Pools } from '../../definition/pools';
import type { Pool } from '../../schema/pool-schema';
import type { UserGroup } from '../../schema/schedule-schema';
import { userGroupProblem } from '../notify/refusals';
import type { ScheduleChanges } from '../schedule-changes';

type Deps = {
  log: Log;
  connections: Pick<Connections, 'loadDefault' | 'findByTeam'>;
  clientOf: (connection: Connection) => SlackClient;
  directory: Pick<Directory, 'find'>;
  pools: Pick<Pools, 'load'>;
  changes: Pick<ScheduleChanges, 'load' | 'apply'>;
};

export type UserGroups = {
  /** Finds, enables or creates the group in the default workspace. Throws `InvalidInputError` if Slack refuses. */
  ensureGroup(pool: Pool, handle: string): Promise<UserGroup>;
  /** Makes the person on call the group's only member, and stores any problem. Safe to repeat. */
  update(poolId: string): Promise<void>;
};

export function createUserGroups(deps: Deps): UserGroups {
  const { log, connections, clientOf, directory, pools, changes } = deps;
  const clientFor = createClientLoader(deps);

  /** Never takes over an unrelated group, because a lead could then empty any group in the workspace. */
  async function findOrCreate(pool: Pool, handle: string): Promise<UserGroup> {
    const connection = await connections.loadDefault();
    if (connection === undefined || !isUsable(connection)) throw new PermanentError('not-connected');
    const client = clientOf(connection);
    const description = `The person on call. Updated by Baton (${pool.id}).`;
    const existing = (await client.listUserGroups()).find((each) => each.handle === handle);
    if (existing !== undefined && existing.description !== description)
      throw new PermanentError('handle_already_exists');
    if (existing?.date_delete) await client.enableUserGroup(existing.id);
    const { id } = existing ?? (await client.createUserGroup({ name: handle, handle, description }));
    return { workspace: connection.team, id, handle };
  }

  /** A double click's other half may have created the group since the lookup. */
  function findAfterCreation(pool: Pool, handle: string, error: unknown): Promise<UserGroup> {
    if (error instanceof PermanentError && error.code === 'name_already_exists') return findOrCreate(pool, handle);
    throw error;
  }

  async function findSlackUser(account: AccountId, team: SlackTeamId): Promise<SlackUserId | undefined> {
    const slack = (await directory.find([account], team)).get(account)?.slack;
    if (slack === undefined || slack.type === 'unresolved') throw new TransientError('person-not-resolved');
    return slack.type === 'user' && slack.team === team ? slack.user : undefined;
  }

  /**
   * Slack doesn't allow empty groups, so the lead is the fallback member. Returns an error code if there is a problem.
   */
  async function setSoleMember(
    { workspace, id }: UserGroup,
    lead: AccountId,
    person = lead,
  ): Promise<string | undefined> {
    const client = await clientFor(workspace);
    const wanted = await findSlackUser(person, workspace);
    const user = wanted ?? (await findSlackUser(lead, workspace));
    if (user !== undefined) await client.setUserGroupMembers(id, [user]);
    return wanted === undefined ? 'no-slack-user' : undefined;
  }

  function problemOf(error: unknown): string {
    if (!(error instanceof PermanentError || error instanceof TransientError)) throw error;
    log.warn('user-group-not-updated', describeError(error));
    return error instanceof PermanentError ? error.code : DELAYED;
  }

  return {
    ensureGroup: (pool, handle) =>
      findOrCreate(pool, handle)
        .catch((error: unknown) => findAfterCreation(pool, handle, error))
        .catch((error: unknown) => {
          if (!(error instanceof PermanentError)) throw error;
          throw new InvalidInputError('user group', [
            { field: 'handle', problem: `can’t be used. ${userGroupProblem(error.code)}` },
          ]);
        }),

    async update(poolId) {
      const [pool, schedule] = await Promise.all([pools.load(poolId), changes.load(poolId)]);
      const { userGroup, onCall } = schedule;
      if (pool === undefined || userGroup === undefined) return;
      const problem = await setSoleMember(userGroup, pool.lead, onCall?.person).catch(problemOf);
      const isDueAgain = problem === DELAYED;
      // Saving the group clears its problem, but only a successful update ends the notice.
      const endsNotice = problem === undefined && userGroupNoticesIn(schedule).length > 0;
      if (isDueAgain || endsNotice || problem !== userGroup.problem)
        await changes.apply(poolId, { type: 'note-user-group', problem, isDueAgain });
    },
  };
}
