import { SETTING_LABELS } from '../../../../src/base/shared/steps/setting-labels';

export const tellTexts = {
  label: SETTING_LABELS.terms.tell,
  path: 'others to tell',
  words: (others: string) => `When approved, tell ${others || 'nobody else'}`,
  people: 'People to tell',
  peopleHint: 'Up to 20. They hear only of what they can open.',
  channel: 'Channel to tell',
  channelHint:
    'It reads titles even from spaces that its members can’t open. Work items and pages with their own restrictions are never posted.',
  channelIn: (workspace: string) => `Channel to tell in ${workspace}`,
  noChannel: 'No channel',
  notConnected: 'Baton can tell a channel once the Slack workspace is connected.',
  removeChannel: (name: string) => `Remove #${name}`,
};
