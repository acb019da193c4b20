import type { Log } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import { isPostingBan } from '../../clients/slack/core/codes';
import { changeWorkspace } from './changes';
import { type ChannelVerdict, checkAndJoinChannel, isUnconfirmed } from './channels';
import { currentChannelId, hasChannel } from './confirmed-channels';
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
      const usedChannels = await listChannelUses(connection);
      const chosenByAdmins = usedChannels.filter(({ isByLead }) => !isByLead);
      const findings = await checkAndJoinAll(connection, channelsInUse(connection, usedChannels));
      const isFirstCheck = connection.titleChannels === undefined;
      if (isAlreadyStored(findings, connection) && !isFirstCheck) return;
      await connections.change((secrets) => {
        const latest = secrets.connections.find((workspace) => workspace.team === team);
        // `titleChannels` are those whose members may read titles. The first check starts that list with the channels
        // that admins chose, and later checks leave it alone.
        const titleChannels = latest?.titleChannels ?? channelsInUse(connection, chosenByAdmins);
        const changed = changeWorkspace(secrets, team, { ...findings, titleChannels });
        return changed.ok ? changed : ok(secrets);
      });
    } catch (error) {
      log.warn('slack-channels-not-looked-at', { team, ...describeError(error) });
    }
  };

  async function checkAndJoinAll(connection: Connection, channels: readonly Channel[]): Promise<Findings> {
    const verdicts = await inParallel(channels, ({ id }) => checkOne(connection, id));
    const usable = verdicts.flatMap((verdict) => (verdict.ok ? [verdict.channel] : []));
    const shared = usable.filter(({ isShared }) => isShared === true).map(({ id, name }) => ({ id, name }));
    return {
      lostChannels: channels.flatMap((channel, index) => {
        const verdict = verdicts[index];
        const code = verdict?.ok === false ? verdict.code : postingBanOf(connection, channel);
        return code === undefined ? [] : [{ ...channel, code }];
      }),
      // Channels that are already shared at the first check count as confirmed. Those shared later need an admin.
      confirmedChannels: connection.confirmedChannels ?? shared,
      sharedChannels: shared.filter((channel) => isUnconfirmed(connection, { ...channel, isShared: true })),
    };
  }

  async function checkOne(connection: Connection, id: string): Promise<ChannelVerdict | { ok: false; code: string }> {
    try {
      return await checkAndJoinChannel(clientOf(connection), id);
    } catch (error) {
      if (error instanceof PermanentError) return { ok: false, code: error.code };
      throw error;
    }
  }
}

/** A check can't tell whether a ban has been lifted, so it stays until a post succeeds: see `channel-watch.ts`. */
const postingBanOf = (connection: Connection, channel: Channel): string | undefined =>
  connection.lostChannels?.find(({ id, code }) => isPostingBan(code) && hasChannel(connection, [channel], id))?.code;

/** The default channel and the given ones, without duplicates. */
export function channelsInUse(connection: Connection, usedChannels: readonly Channel[]): readonly Channel[] {
  const channels = connection.defaultChannel ? [connection.defaultChannel, ...usedChannels] : usedChannels;
  return [...new Map(channels.map(({ id, name }) => [currentChannelId(connection, id), { id, name }])).values()];
}

type Findings = Required<Pick<Connection, 'lostChannels' | 'confirmedChannels' | 'sharedChannels'>>;

const isAlreadyStored = (
  findings: Findings,
  { lostChannels = [], confirmedChannels, sharedChannels = [] }: Connection,
): boolean =>
  confirmedChannels !== undefined &&
  causesOf(findings.lostChannels) === causesOf(lostChannels) &&
  idsOf(findings.sharedChannels) === idsOf(sharedChannels);

const causesOf = (lost: Connection['lostChannels'] = []): string => lost.map(({ id, code }) => `${id} ${code}`).join();

const idsOf = (channels: readonly Channel[] = []): string => channels.map(({ id }) => id).join();
