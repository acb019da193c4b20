import { type Answer, answered, refused } from '../../base/shared/answer';
import { call, parsedLater } from '../../features/call';
import type { SlackChannelView } from '../../features/slack-setup/contract';
import { isUsable } from '../../messaging/workspaces/model';
import type { SettingsCaller, SettingsDeps } from './deps';

const NOT_LEAD = refused('Only a pool’s lead or a Jira admin can choose a channel.');
const NOT_ADMIN = refused(
  'Only a Jira admin can confirm a channel. Save the pool, then ask one to confirm it under Site settings, in Switches.',
  'channel',
);

/**
 * The calls for a pool's channel picker, open to leads and admins. Only admins can find private channels or confirm a
 * channel.
 */
export function createPoolChannelCalls({ routingRights, pools, connections, slack }: SettingsDeps) {
  async function mayChoose({ accountId }: SettingsCaller): Promise<boolean> {
    if (await routingRights.isAdmin()) return true;
    const allPools = await pools.loadAll();
    const mayEdit = await Promise.all(allPools.map((pool) => routingRights.mayEditPool(accountId, pool)));
    return mayEdit.includes(true);
  }

  return {
    /** Lists the default workspace first. */
    'pools/workspaces': call({
      access: 'shared',
      async run(_input, caller) {
        if (!(await mayChoose(caller))) return NOT_LEAD;
        const usable = (await connections.all()).connections.filter(isUsable);
        return answered(
          usable
            .sort((a, b) => Number(b.isDefault) - Number(a.isDefault))
            .map(({ team, name }) => ({ teamId: team, name })),
        );
      },
    }),

    'pools/channels': call({
      access: 'shared',
      input: parsedLater<{ teamId: string; query: string }>(),
      async run(input, caller): Promise<Answer<{ channels: readonly SlackChannelView[]; complete: boolean }>> {
        if (!(await mayChoose(caller))) return NOT_LEAD;
        const found = await slack['slack/channels'](caller, input);
        if (!found.ok || (await routingRights.isAdmin())) return found;
        // List only public channels, because Baton may be in private channels that the lead is not in.
        return answered({ ...found.value, channels: found.value.channels.filter(({ kind }) => kind === 'public') });
      },
    }),

    /**
     * Everyone in a channel can read the titles of offered work, so members get direct messages until it is confirmed.
     */
    'pools/confirm-channel': call({
      access: 'shared',
      input: parsedLater<{ teamId: string; channel: string }>(),
      async run(input, caller) {
        if (!(await routingRights.isAdmin())) return NOT_ADMIN;
        const confirmed = await slack['slack/confirm-channel'](caller, input);
        return confirmed.ok ? answered(null) : confirmed;
      },
    }),
  };
}
