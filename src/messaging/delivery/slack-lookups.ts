import type { Ports } from '../../base/ports';
import type { SlackUserId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { lazilyFor, onDemand } from '../../base/shared/lazily';
import type { SlackClient } from '../../clients/slack/client';
import type { Pacing } from '../../clients/slack/rate-pacing';
import { TIMEOUT_MS } from '../../clients/slack/timeouts';
import { linkMismatchOf, mismatchOf, slackUserKey } from '../../site/people/core/identity';
import type { SlackPair } from '../../site/people/core/model';
import type { SearchedWorkspace } from '../../site/people/slack-members';
import type { Connection, Connections } from '../workspaces/connections';
import { isUsable } from '../workspaces/model';

export type SlackLookupDeps = {
  connections: Connections;
  /** The watched client, so that lookups also detect a revoked token. */
  clientOf: (connection: Connection) => SlackClient;
  pacing: Pacing;
};

/** Looks up people in the connected Slack workspaces. */
export function createSlackLookups(ports: Ports, { connections, clientOf, pacing }: SlackLookupDeps) {
  const outages = onDemand(async () => {
    const { noteFailure, noteRefusal } = (await import('./failures/outages')).createOutages(ports, 'slack');
    return { noteFailure, noteRefusal };
  });

  /** The usable workspaces, with the default one first. */
  async function workspaces() {
    const { connections: all } = await connections.all();
    const usable = all.filter(isUsable).sort((one, other) => Number(other.isDefault) - Number(one.isDefault));
    return usable.map((connection) => {
      const { team, enterprise } = connection;
      const { listUsers, fetchUser, fetchUserByEmail } = clientOf(connection);
      // Baton never posts to a person it can't look up, so a failed lookup may be the only sign of an outage.
      const noteAndRethrow = async (error: unknown): Promise<never> => {
        await outages.noteFailure(error, team);
        await outages.noteRefusal({ team, surface: 'direct' }, error);
        throw error;
      };
      return {
        team,
        enterprise,
        listUsers,
        fetchUser: (user: SlackUserId) => fetchUser(user).catch(noteAndRethrow),
        fetchUserQuickly: (user: SlackUserId) => fetchUser(user, TIMEOUT_MS.modal),
        fetchUserByEmail: (email: string) => fetchUserByEmail(email).catch(noteAndRethrow),
        waitMs: () => pacing.waitMs({ method: 'users.lookupByEmail', team }),
      };
    });
  }

  /** Asks once in an invocation, with the short timeout of a modal, because a person is waiting for the answer. */
  const fetchMember = lazilyFor(
    async ({ team, user }: SlackPair) =>
      (await workspaces()).find((workspace) => workspace.team === team)?.fetchUserQuickly(user),
    slackUserKey,
  );

  /** The workspaces for identifying the person behind a click, with the quick lookup of `fetchMember`. */
  const workspacesAtClick = async () =>
    (await workspaces()).map(({ team, enterprise }) => ({
      team,
      enterprise,
      fetchUser: (user: SlackUserId) => fetchMember({ team, user }),
    }));

  /** If Slack doesn't answer, this returns undefined, because the person can still be asked by email. Or it throws. */
  async function fetchNameInSlack(email: string, ifUnanswered: 'skip' | 'throw' = 'skip'): Promise<string | undefined> {
    let unanswered: TransientError | undefined;
    const askIn = async ({ team, fetchUserByEmail }: Pick<SearchedWorkspace, 'team' | 'fetchUserByEmail'>) => {
      try {
        return (await fetchUserByEmail(email))?.fullName;
      } catch (error) {
        if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
        if (error instanceof TransientError) unanswered = error;
        ports.log.warn('slack-name-not-found', { team, ...describeError(error) });
        return undefined;
      }
    };
    const name = (await Promise.all((await workspaces()).map(askIn))).find((each) => each !== undefined);
    if (name === undefined && unanswered !== undefined && ifUnanswered === 'throw')
      throw new TransientError(`slack ${unanswered.message}`, { retryAfterMs: unanswered.retryAfterMs });
    return name;
  }

  /** The first active Slack user who has confirmed this address. Guests count too, unless `isMemberNeeded` is set. */
  async function findConfirmedUser(email: string, isMemberNeeded: boolean): Promise<SlackPair | undefined> {
    for (const { team, fetchUserByEmail } of await workspaces()) {
      const member = await fetchUserByEmail(email);
      if (!member?.emailConfirmed) continue;
      const mismatch = isMemberNeeded ? mismatchOf(member, team) : linkMismatchOf(member, team);
      if (mismatch === undefined) return { team, user: member.id };
    }
    return undefined;
  }

  return { workspaces, workspacesAtClick, fetchMember, fetchNameInSlack, findConfirmedUser };
}
