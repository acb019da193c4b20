import { type AccountId, type SlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { unlessRefusedOrTransient } from '../../base/shared/errors';
import { isSameName } from '../../base/shared/names';
import { inSequence } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import type { SlackPerson, SlackProfileField } from '../../clients/slack/shapes';
import { linkMismatchOf } from '../../site/people/core/identity';
import type { SlackPair } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import type { Links } from '../../site/people/links';
import { MISSES } from '../../site/people/person-cache';
import type { Connections } from './connections';
import { type Connection, isUsable } from './model';

type Deps = {
  connections: Pick<Connections, 'all'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'fetchPersonFields' | 'fetchProfileValues' | 'fetchUser'>;
  directory: Pick<Directory, 'find'>;
  people: { links: Pick<Links, 'loadByUsers'> };
};
/**
 * `address` is the manager's email address, and `account` is set if their Slack user is linked to one. `no-manager` is
 * a definite answer, while `manager-unknown` means that Baton couldn't find out. `manager-editable` means that members
 * can edit the profile field, and so could choose their own approver.
 */
type ManagerResult = Result<
  { readonly address: string; readonly account?: AccountId },
  'no-manager' | 'manager-editable' | 'manager-unknown'
>;
export type Managers = ReturnType<typeof createManagers>;

const SINGLE_USER_ID = /^[UW][A-Z0-9]+$/;

/** Reads managers from Slack profiles, which needs the optional scope `users.profile:read`. */
export function createManagers({ connections, clientOf, directory, people }: Deps) {
  const loadUsableConnections = async (): Promise<readonly Connection[]> =>
    (await connections.all()).connections.filter(isUsable);

  async function fetchManager(account: AccountId, fieldName: string): Promise<ManagerResult> {
    const slack = (await directory.find([account])).get(account)?.slack;
    const hasNoSlackUser = slack?.type === 'none' && MISSES.some((reason) => reason === slack.reason);
    if (hasNoSlackUser) return err('no-manager');
    return slack?.type === 'user' ? fetchFromProfile(slack, fieldName) : err('manager-unknown');
  }

  async function fetchFromProfile(slack: SlackPair, fieldName: string): Promise<ManagerResult> {
    const connection = (await loadUsableConnections()).find(({ team }) => team === slack.team);
    if (connection === undefined) return err('manager-unknown');
    const client = clientOf(connection);
    const field = (await client.fetchPersonFields()).find(({ name }) => isSameName(name, fieldName));
    if (field === undefined) return err('no-manager');
    if (!field.isLocked) return err('manager-editable');
    const user = (await client.fetchProfileValues(slack.user))[field.id]?.value ?? '';
    const manager = SINGLE_USER_ID.test(user) ? await client.fetchUser(toSlackUserId(user)) : undefined;
    return identify(manager, slack.team);
  }

  async function identify(member: SlackPerson | undefined, team: SlackTeamId): Promise<ManagerResult> {
    if (member?.email === undefined || linkMismatchOf(member, team) !== undefined) return err('no-manager');
    const [link] = (await people.links.loadByUsers([{ team, user: member.id }])).values();
    const isVerified = link !== undefined || member.emailConfirmed;
    return isVerified ? ok({ address: member.email, account: link?.account }) : err('no-manager');
  }

  return {
    fetchManager: async (account: AccountId, fieldName: string): Promise<ManagerResult> =>
      (await unlessRefusedOrTransient(fetchManager(account, fieldName))) ?? err('manager-unknown'),

    /** The profile fields that hold a person, in the workspaces that answer. */
    async fields(): Promise<readonly SlackProfileField[]> {
      const lists = await inSequence(await loadUsableConnections(), (connection) =>
        unlessRefusedOrTransient(clientOf(connection).fetchPersonFields()),
      );
      return lists.flatMap((fields) => fields ?? []);
    },
  };
}
