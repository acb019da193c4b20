import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import { requiredSettings, settingsWithDefaults } from '../../messaging/workspaces/settings';
import { channelNote } from '../site-file/references';
import { type Section, unwrapAnswer } from '../site-file/section';
import type { SlackCalls } from './calls';

// These three settings are required: every exported file has them, and defaulting a missing one could turn the buttons
// on.
const { actionButtons, actWithoutLogin, delivery } = requiredSettings();

const messageSettings = z.object({
  ...settingsWithDefaults(),
  actionButtons,
  actWithoutLogin,
  delivery,
  channel: z.optional(z.object({ id: z.string(), name: z.string() })),
});
type MessageSettings = z.output<typeof messageSettings>;

export function slackSection(calls: SlackCalls): Section {
  async function read(caller: Administrator): Promise<MessageSettings> {
    const { settings, connections } = unwrapAnswer(await calls['slack/get'](caller, {}));
    return messageSettings.parse({
      ...settings,
      channel: connections.find(({ isDefault }) => isDefault)?.defaultChannel,
    });
  }

  return {
    kind: 'slack',
    items: async (caller) => [{ name: 'Message settings', value: await read(caller) }],
    async plan({ value }, { caller, references }) {
      const given = parseOrThrow(messageSettings, value, 'message settings');
      const present = await read(caller);
      const byDefault = given.channel && (await references.delivery({ mode: 'channel', channel: given.channel }));
      const { channel, workspace: teamId } = byDefault ?? {};
      const wanted = { ...given, delivery: channel ? given.delivery : 'direct', channel: channel ?? present.channel };
      async function save(): Promise<Answer<unknown>> {
        const set = channel && (await calls['slack/set-channel'](caller, { teamId, channel: channel.id }));
        return set?.ok === false ? set : calls['slack/save-settings'](caller, wanted);
      }
      const buttons =
        given.actionButtons && given.actWithoutLogin
          ? 'People can decide in Slack.'
          : 'People decide only in Jira and Confluence.';
      const comments = given.commentsInChannels ? ['Everyone in a channel can read approvers’ comments.'] : [];
      return answered({
        present,
        wanted,
        notes: [buttons, ...comments, ...(channel ? [channelNote(channel)] : [])],
        alsoTurnsOn: await references.listChannelsTurnedOn([byDefault]),
        save,
      });
    },
  };
}
