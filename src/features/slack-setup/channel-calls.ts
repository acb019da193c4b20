import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import * as changes from '../../messaging/workspaces/changes';
import {
  type ChannelVerdict,
  checkAndJoinChannel,
  checkChannel,
  isUnconfirmed,
  searchChannels,
  sharedText,
} from '../../messaging/workspaces/channels';
import { isInShadow } from '../../messaging/workspaces/confirmed-channels';
import type { Connection } from '../../messaging/workspaces/connections';
import type { ChannelUseView, SlackChannelView, SlackView } from './contract';
import { matching, teamId, textUpTo } from './inputs';
import { connectRefusal, slackCall } from './refusals';
import { createSlackSettings, type SlackCallDeps } from './settings';
import { toChannelViews } from './settings-view';

const channel = matching(/^[CG][A-Z0-9]{1,30}$/, 'must be the id of a channel, such as C0123456789');

/** Creates the calls that find, confirm and stop channels. */
export function createChannelCalls(deps: SlackCallDeps) {
  const { store, clock, connections, clientOf, checkChannels, listChannelUses } = deps;
  const { view, change, withConnection } = createSlackSettings(deps);

  async function setChannel(connection: Connection, id: string | null, by: AccountId): Promise<Answer<SlackView>> {
    const entered = id === null ? undefined : await checkAndJoinChannel(clientOf(connection), id);
    if (entered?.ok === false) return channelRefused(entered);
    if (entered !== undefined && isUnconfirmed(await ensureChannelsChecked(connection), entered.channel)) {
      return refused(`${sharedText(entered.channel.name)} Choose it again to confirm.`, 'channel');
    }
    const chosen = entered && { id: entered.channel.id, name: entered.channel.name };
    const changed = await connections.change(
      (present) => changes.setDefaultChannel(present, connection.team, chosen),
      by,
    );
    if (!changed.ok) return connectRefusal(changed.error);
    await checkChannels(connection.team);
    return view();
  }

  /**
   * The first check confirms the channels that are already in use, so it must run before an admin's choice is saved.
   */
  async function ensureChannelsChecked(connection: Connection): Promise<Connection> {
    if (connection.titleChannels !== undefined) return connection;
    await checkChannels(connection.team);
    return (await connections.findByTeam(connection.team)) ?? connection;
  }

  async function confirmChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    const verdict = await checkChannel(clientOf(connection), id);
    if (!verdict.ok) return channelRefused(verdict);
    await ensureChannelsChecked(connection);
    const { id: present, name, isShared } = verdict.channel;
    return change(by, (secrets) => changes.confirmChannel(secrets, connection.team, { id: present, name }, isShared));
  }

  async function shadowChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    const verdict = await checkChannel(clientOf(connection), id);
    if (!verdict.ok) return channelRefused(verdict);
    if ((await ensureChannelsChecked(connection)).titleChannels === undefined) return connectRefusal('slack-busy');
    const { id: present, name } = verdict.channel;
    return change(by, (secrets) => changes.shadowChannel(secrets, connection.team, { id: present, name }));
  }

  async function stopChannel(connection: Connection, id: string, by: AccountId): Promise<Answer<SlackView>> {
    if ((await ensureChannelsChecked(connection)).titleChannels === undefined) return connectRefusal('slack-busy');
    return change(by, (secrets) => changes.stopChannel(secrets, connection.team, id));
  }

  return {
    /** `complete` is false if there are more channels than can be shown. */
    'slack/channels': slackCall({
      access: 'admin',
      input: z.object({ teamId, query: textUpTo(300) }),
      run: ({ teamId: team, query }): Promise<Answer<{ channels: readonly SlackChannelView[]; complete: boolean }>> =>
        withConnection(team, async (found) => {
          const { channels, complete } = await searchChannels({ store, clock, client: clientOf(found), team }, query);
          const marked = channels.map((each) => ({ ...each, isShadow: isInShadow(found, each.id) || undefined }));
          return answered({ channels: marked, complete });
        }),
    }),

    'slack/check-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }): Promise<Answer<SlackChannelView & { joins: boolean }>> =>
        withConnection(team, async (found) => {
          const verdict = await checkChannel(clientOf(found), id);
          return verdict.ok ? answered({ ...verdict.channel, joins: verdict.joins }) : channelRefused(verdict);
        }),
    }),

    /** Confirms that the members of this channel may read titles, including members from other companies. */
    'slack/confirm-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (found) => confirmChannel(found, id, by)),
    }),

    /**
     * Sets the default channel, which must belong to this company. Also confirms the channel and joins it if necessary.
     * Passing null removes the default channel.
     */
    'slack/set-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel: z.nullable(channel) }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (found) => setChannel(found, id, by)),
    }),

    /**
     * Removes a channel's confirmation, and records what would be posted there until the channel is confirmed or
     * stopped.
     */
    'slack/shadow-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (found) => shadowChannel(found, id, by)),
    }),

    /** Removes a channel's confirmation. */
    'slack/stop-channel': slackCall({
      access: 'admin',
      input: z.object({ teamId, channel }),
      run: ({ teamId: team, channel: id }, { accountId: by }) =>
        withConnection(team, (found) => stopChannel(found, id, by)),
    }),

    /** Lists the channels that are in use or confirmed. */
    'slack/channels-in-use': slackCall({
      access: 'admin',
      async run(): Promise<Answer<readonly ChannelUseView[]>> {
        const { connections: all } = await connections.all();
        const views = await Promise.all(all.map(async (each) => toChannelViews(each, await listChannelUses(each))));
        return answered(views.flat());
      },
    }),
  };
}

const channelRefused = ({ problem, remedy }: Extract<ChannelVerdict, { ok: false }>): RefusedAnswer =>
  refused(`${problem} ${remedy}`, 'channel');
