import { type AccountId, type SlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import { isSameName } from '../../base/shared/names';
import { inParallel } from '../../base/shared/parallel';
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
/** `account` is set if the manager's Slack user is linked to one. */
type Found = Result<
  { readonly address: string; readonly account?: AccountId },
  'no-manager' | 'manager-editable' | 'manager-unknown'
>;
export type Managers = ReturnType<typeof createManagers>;

const ONE_USER = /^[UW][A-Z0-9]+$/;

function ignoreFailure(error: unknown): undefined {
  if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
}

/** Reads managers from Slack profiles, which needs the optional scope `users.profile:read`. */
export function createManagers({ connections, clientOf, directory, people }: Deps) {
  const usable = async (): Promise<readonly Connection[]> => (await connections.all()).connections.filter(isUsable);

  async function fetchManager(account: AccountId, label: string): Promise<Found> {
    const slack = (await directory.find([account])).get(account)?.slack;
    if (slack?.type === 'none' && MISSES.some((each) => each === slack.reason)) return err('no-manager');
    return slack?.type === 'user' ? fetchFromProfile(slack, label) : err('manager-unknown');
  }

  async function fetchFromProfile(slack: SlackPair, label: string): Promise<Found> {
    const connection = (await usable()).find(({ team }) => team === slack.team);
    if (connection === undefined) return err('manager-unknown');
    const client = clientOf(connection);
    const field = (await client.fetchPersonFields()).find(({ name }) => isSameName(name, label));
    if (field === undefined) return err('no-manager');
    if (!field.isLocked) return err('manager-editable');
    const user = (await client.fetchProfileValues(slack.user))[field.id]?.value ?? '';
    return identify(ONE_USER.test(user) ? await client.fetchUser(toSlackUserId(user)) : undefined, slack.team);
  }

  async function identify(member: SlackPerson | undefined, team: SlackTeamId): Promise<Found> {
    if (member?.email === undefined || linkMismatchOf(member, team) !== undefined) return err('no-manager');
    const [link] = (await people.links.loadByUsers([{ team, user: member.id }])).values();
    return link || member.emailConfirmed ? ok({ address: member.email, account: link?.account }) : err('no-manager');
  }

  return {
    fetchManager: async (account: AccountId, label: string): Promise<Found> =>
      (await fetchManager(account, label).catch(ignoreFailure)) ?? err('manager-unknown'),

    /** The profile fields that hold a person, in the workspaces that answer. */
    async fields(): Promise<readonly SlackProfileField[]> {
      const lists = await inParallel(1, await usable(), (each) =>
        clientOf(each).fetchPersonFields().catch(ignoreFailure),
      );
      return lists.flatMap((each) => each ?? []);
    },
  };
}
