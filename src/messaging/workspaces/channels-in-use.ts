import type { Log } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { changeWorkspace } from './changes';
import { type ChannelVerdict, checkAndJoinChannel, isUnconfirmed } from './channels';
import { currentChannelId } from './confirmed-channels';
import type { Connection, Connections } from './connections';
import { type Channel, isUsable } from './model';

/** A channel that a setting refers to. It can be treated as confirmed only if an admin chose it, not if a lead did. */
export type ChannelUse = Channel & { readonly usedBy: string; readonly isByLead?: boolean };

type Deps = {
  log: Log;
  connections: Pick<Connections, 'findByTeam' | 'change'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'fetchChannel' | 'joinChannel'>;
  listChannelUses: (connection: Connection) => Promise<readonly Omit<ChannelUse, 'usedBy'>[]>;
};

const MAX_CONCURRENT = 4;

/**
 * Finds channels in use that need an administrator's attention. A bot whose token was revoked leaves its channels: it
 * rejoins public ones, but has to be invited to private ones. A channel may also have been shared with other companies
 * since it was chosen.
 */
export function createChannelCheck({ log, connections, clientOf, listChannelUses }: Deps) {
  /** Must not throw, since the workspace is connected whether or not Slack answers. */
  return async function checkChannels(team: SlackTeamId): Promise<void> {
    try {
      const connection = await connections.findByTeam(team);
      if (connection === undefined || !isUsable(connection)) return;
      const named = await listChannelUses(connection);
      const byAdmins = named.filter(({ isByLead }) => !isByLead);
      const found = await checkAndJoinAll(connection, channelsInUse(connection, named));
      if (isSame(found, connection) && connection.titleChannels !== undefined) return;
      await connections.change((present) => {
        const { titleChannels = channelsInUse(connection, byAdmins) } =
          present.connections.find((each) => each.team === team) ?? {};
        const changed = changeWorkspace(present, team, { ...found, titleChannels });
        return changed.ok ? changed : ok(present);
      });
    } catch (error) {
      log.warn('slack-channels-not-looked-at', { team, ...describeError(error) });
    }
  };

  async function checkAndJoinAll(connection: Connection, channels: readonly Channel[]): Promise<Findings> {
    const verdicts = await inParallel(MAX_CONCURRENT, channels, ({ id }) => checkOne(connection, id));
    const found = verdicts.flatMap((each) => (each?.ok ? [each.channel] : []));
    const shared = found.filter(({ isShared }) => isShared === true).map(({ id, name }) => ({ id, name }));
    return {
      lostChannels: channels.filter((_, index) => verdicts[index]?.ok !== true),
      // Channels that were already in use before confirmation was required count as confirmed.
      confirmedChannels: connection.confirmedChannels ?? shared,
      sharedChannels: shared.filter((each) => isUnconfirmed(connection, { ...each, isShared: true })),
    };
  }

  async function checkOne(connection: Connection, id: string): Promise<ChannelVerdict | undefined> {
    try {
      return await checkAndJoinChannel(clientOf(connection), id);
    } catch (error) {
      if (error instanceof PermanentError) return undefined;
      throw error;
    }
  }
}

/** The default channel and the given ones, without duplicates. */
export function channelsInUse(connection: Connection, named: readonly Channel[]): readonly Channel[] {
  const all = [connection.defaultChannel ?? [], named].flat();
  return [...new Map(all.map(({ id, name }) => [currentChannelId(connection, id), { id, name }])).values()];
}

type Findings = Required<Pick<Connection, 'lostChannels' | 'confirmedChannels' | 'sharedChannels'>>;

const isSame = (found: Findings, { lostChannels = [], confirmedChannels, sharedChannels = [] }: Connection): boolean =>
  confirmedChannels !== undefined &&
  idsOf(found.lostChannels) === idsOf(lostChannels) &&
  idsOf(found.sharedChannels) === idsOf(sharedChannels);

const idsOf = (channels: readonly Channel[] = []): string => channels.map(({ id }) => id).join();
