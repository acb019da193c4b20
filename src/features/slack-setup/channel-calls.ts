import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import * as changes from '../../messaging/workspaces/changes';
import { searchChannels } from '../../messaging/workspaces/channel-search';
import {
  type ChannelVerdict,
  checkAndJoinChannel,
  checkChannel,
  isUnconfirmed,
  sharedText,
} from '../../messaging/workspaces/channels';
import { isInShadow } from '../../messaging/workspaces/confirmed-channels';
import type { Connection } from '../../messaging/workspaces/connections';
import type { ChannelUseView, SlackChannelView, SlackView } from './contract';
import { matching, teamId, textUpTo } from './inputs';
import { connectRefusal, slackCall } from './refusals';
import { createSlackSettings, type SlackCallDeps } from './settings';
import { toChannelViews } from './settings-view';

/**
 * A channel's members may lack access in Jira or Confluence, so Baton posts there only after an admin has confirmed
 * that they may read titles. A channel is confirmed, stopped, or in shadow mode, where Baton only records what it would
 * post.
 */

const channel = matching(/^[CG][A-Z0-9]{1,30}$/, 'must be the id of a channel, such as C0123456789');

/** Creates the calls that find, confirm and stop channels. */
export function createChannelCalls(deps: SlackCallDeps) {
  const { store, clock, connections, clientOf, checkChannels, listChannelUses } = deps;
  const { view, change, withConnection } = createSlackSettings(deps);

  async function setChannel(connection: Connection, id: string | null, by: AccountId): Promise<Answer<SlackView>> {
    const verdict = id === null ? undefined : await checkAndJoinChannel(clientOf(connection), id);
    if (verdict?.ok === false) return channelRefused(verdict);
    if (verdict !== undefined && isUnconfirmed(await ensureChannelsChecked(connection), verdict.channel)) {
      return refused(`${sharedText(verdict.channel.name)} Choose it again to confirm.`, 'channel');
    }
    const chosen = verdict && { id: verdict.channel.id, name: verdict.channel.name };
    const changed = await connections.change(
      (secrets) => changes.setDefaultChannel(secrets, connection.team, chosen),
      by,
    );
    if (!changed.ok) return connectRefusal(changed.error);
    await checkChannels(connection.team);
    return view();
  }

  /**
   * Runs the workspace's first channel check if it is still due, and returns the updated connection. That check
   * confirms the channels already in use, so it must precede an admin's choice. If Slack doesn't answer, the channels
   * stay unchecked.
   */
  async function ensureChannelsChecked(connection: Connection): Promise<Connection> {
    if (hasCheckedChannels(connection)) return connection;
    await checkChannels(connection.team);
    return (await connections.findByTeam(connection.team)) ?? connection;
  }

  async function confirmChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    const verdict = await checkChannel(clientOf(connection), id);
    if (!verdict.ok) return channelRefused(verdict);
    await ensureChannelsChecked(connection);
    const { id: currentId, name, isShared } = verdict.channel;
    return change(by, (secrets) => changes.confirmChannel(secrets, connection.team, { id: currentId, name }, isShared));
  }

  async function shadowChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    const verdict = await checkChannel(clientOf(connection), id);
    if (!verdict.ok) return channelRefused(verdict);
    const checked = await ensureChannelsChecked(connection);
    if (!hasCheckedChannels(checked)) return connectRefusal('slack-busy');
    const { id: currentId, name } = verdict.channel;
    return change(by, (secrets) => changes.shadowChannel(secrets, connection.team, { id: currentId, name }));
  }

  async function stopChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    const checked = await ensureChannelsChecked(connection);
    if (!hasCheckedChannels(checked)) return connectRefusal('slack-busy');
    return change(by, (secrets) => changes.stopChannel(secrets, connection.team, id));
  }

  return {
    /** `complete` is false if there are more channels than can be shown. */
    'slack/channels': slackCall({
      access: 'admin',
      input: z.object({ teamId, query: textUpTo(300) }),
      run: ({ teamId: team, query }): Promise<Answer<{ channels: readonly SlackChannelView[]; complete: boolean }>> =>
        withConnection(team, async (connection) => {
          const { channels, complete } = await searchChannels(
            { store, clock, client: clientOf(connection), team },
            query,
          );
          const marked = channels.map((match) => ({
            ...match,
            isShadow: isInShadow(connection, match.id) || undefined,
          }));
          return answered({ channels: marked, complete });
        }),
    }),

    'slack/check-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }): Promise<Answer<SlackChannelView & { joins: boolean }>> =>
        withConnection(team, async (connection) => {
          const verdict = await checkChannel(clientOf(connection), id);
          return verdict.ok ? answered({ ...verdict.channel, joins: verdict.joins }) : channelRefused(verdict);
        }),
    }),

    /** Confirms that the members of this channel may read titles, including members from other companies. */
    'slack/confirm-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (connection) => confirmChannel(connection, id, by)),
    }),

    /**
     * Sets the default channel, which must belong to this company. Also confirms the channel and joins it if necessary.
     * Passing null removes the default channel.
     */
    'slack/set-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel: z.nullable(channel) }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (connection) => setChannel(connection, id, by)),
    }),

    /**
     * Removes a channel's confirmation, and records what would be posted there until the channel is confirmed or
     * stopped.
     */
    'slack/shadow-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (connection) => shadowChannel(connection, id, by)),
    }),

    /** Removes a channel's confirmation. */
    'slack/stop-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (connection) => stopChannel(connection, id, by)),
    }),

    /** Lists the channels that are in use or confirmed. */
    'slack/channels-in-use': slackCall({
      access: 'admin',
      async run(): Promise<Answer<readonly ChannelUseView[]>> {
        const { connections: workspaces } = await connections.all();
        const views = await Promise.all(
          workspaces.map(async (connection) => toChannelViews(connection, await listChannelUses(connection))),
        );
        return answered(views.flat());
      },
    }),
  };
}

const hasCheckedChannels = ({ titleChannels }: Connection): boolean => titleChannels !== undefined;

const channelRefused = ({ problem, remedy }: Extract<ChannelVerdict, { ok: false }>): RefusedAnswer =>
  refused(`${problem} ${remedy}`, 'channel');
