import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import { canDecideInSlack } from '../../messaging/core/delivery';
import { requiredSettings, settingsWithDefaults } from '../../messaging/workspaces/settings';
import { channelNote } from '../site-file/references';
import { type Section, turnsOnIf, unwrapAnswer } from '../site-file/section';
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

/** What the imported settings allow. */
const settingNotes = (present: MessageSettings, imported: MessageSettings): readonly string[] => [
  canDecideInSlack(imported) ? 'People can decide in Slack.' : 'People decide only in Jira and Confluence.',
  ...titlesOnlyNotes(present, imported),
  ...(imported.commentsInChannels ? ['Everyone in a channel can read approvers’ comments.'] : []),
];

function titlesOnlyNotes(present: MessageSettings, imported: MessageSettings): readonly string[] {
  if (imported.titlesOnly) return ['Slack gets only the titles of approvals, and none of their content.'];
  return present.titlesOnly ? ['Titles only stays on. An import never turns it off.'] : [];
}

function listTurnedOn(present: MessageSettings, wanted: MessageSettings): readonly string[] {
  const { delivery, channel } = wanted;
  const asksInNewChannel =
    delivery !== 'direct' && (present.delivery === 'direct' || present.channel?.id !== channel?.id);
  return [
    ...turnsOnIf(canDecideInSlack(wanted) && !canDecideInSlack(present), 'deciding in Slack'),
    ...turnsOnIf(wanted.commentsInChannels && !present.commentsInChannels, 'approvers’ comments in channels'),
    ...turnsOnIf(asksInNewChannel, `requests in #${channel?.name}`),
  ];
}

/** Exports and imports the message settings and the default workspace's default channel, as part of the site file. */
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
      const imported = parseOrThrow(messageSettings, value, 'message settings');
      const present = await read(caller);
      // The file may come from another site, so its channel has to be found on this one.
      const defaultDelivery =
        imported.channel && (await references.delivery({ mode: 'channel', channel: imported.channel }));
      const { channel, workspace: teamId } = defaultDelivery ?? {};
      // Without such a channel, the site keeps its default channel, and people get direct messages.
      const wanted: MessageSettings = {
        ...imported,
        // A file from another site, or one without the setting, must not let content into Slack.
        titlesOnly: present.titlesOnly || imported.titlesOnly,
        delivery: channel ? imported.delivery : 'direct',
        channel: channel ?? present.channel,
      };
      async function save(): Promise<Answer<unknown>> {
        if (channel) {
          const channelAnswer = await calls['slack/set-channel'](caller, { teamId, channel: channel.id });
          if (!channelAnswer.ok) return channelAnswer;
        }
        return calls['slack/save-settings'](caller, wanted);
      }
      return answered({
        present,
        wanted,
        notes: [...settingNotes(present, imported), ...(channel ? [channelNote(channel)] : [])],
        turnsOn: listTurnedOn(present, wanted),
        alsoTurnsOn: await references.listChannelsTurnedOn([defaultDelivery]),
        save,
      });
    },
  };
}
