import * as z from 'zod/mini';
import type { ChangeDescriber } from '../../base/runtime/change-log';
import type { Mechanism } from '../../messaging/core/mechanism';
import { type Setting, SLACK_SETTINGS } from '../../messaging/workspaces/settings';
import type { ConnectionChange } from '../../messaging/workspaces/trail';

const value = z.optional(z.union([z.string(), z.boolean()]));
const changed = z.object({
  type: z.literal('slack-settings.changed'),
  what: z.string(),
  about: z.optional(z.string()),
  before: value,
  after: value,
});

type SettingLabels = Pick<Setting, 'label' | 'choices'>;

const MECHANISMS: Record<Mechanism, string> = { slack: 'Slack', email: 'Email', both: 'Slack and email' };

const CONNECTION_CHANGES: Record<ConnectionChange, SettingLabels> = {
  mechanism: { label: 'Notification mechanism', choices: MECHANISMS },
  'allowed-mechanisms': { label: 'What people can choose for their messages', choices: MECHANISMS },
  workspace: { label: 'Slack workspace' },
  access: { label: 'New access' },
  name: { label: 'Name of a Slack workspace' },
  'default-channel': { label: 'Default channel' },
  'shared-channel': { label: 'Channel with people from other companies' },
  'confirmed-channel': { label: 'Confirmed channel' },
  'shadow-channel': { label: 'Channel in shadow mode' },
  contacts: { label: 'Contacts' },
  'default-workspace': { label: 'Default workspace' },
  'app-name': { label: 'Name of the Slack app' },
  command: { label: 'Command in Slack' },
  'client-id': { label: 'Client ID of the Slack app' },
  'client-secret': { label: 'New client secret of the Slack app' },
  'signing-secret': { label: 'New signing secret of the Slack app' },
  'former-signing-secret': { label: 'Old signing secret expired' },
};

const WORDINGS: Readonly<Record<string, SettingLabels>> = { ...SLACK_SETTINGS, ...CONNECTION_CHANGES };

export const slackChangeWords: ChangeDescriber = (event) => {
  const { data } = changed.safeParse(event);
  const wording = data && WORDINGS[data.what];
  if (data === undefined || wording === undefined) return [];
  const contact = data.what === 'contacts' ? (data.after ?? data.before) : undefined;
  if (typeof contact === 'string')
    return [{ what: data.after === undefined ? 'Contact removed' : 'Contact added', after: contact, arePeople: true }];
  const what = data.about === undefined ? wording.label : `${wording.label} of ${data.about}`;
  return [{ what, before: valueText(wording, data.before), after: valueText(wording, data.after) }];
};

/** Formats a stored value. Multiple choices are stored as a comma-separated list. */
function valueText({ choices }: SettingLabels, stored: string | boolean | undefined): string | undefined {
  if (typeof stored === 'boolean') return stored ? 'on' : 'off';
  if (stored === undefined || choices === undefined) return stored;
  return stored
    .split(',')
    .map((each) => choices[each])
    .join(', ');
}
