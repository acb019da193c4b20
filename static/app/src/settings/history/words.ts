import type { NotificationFilter, NotificationView } from '../../../../../src/app/contract';

type Labels<Name extends 'status' | 'type' | 'product' | 'order'> = Record<
  NonNullable<NotificationFilter[Name]>,
  string
>;

/** In the order of the filter: problems come first. */
export const RESULTS: Labels<'status'> = {
  dead: 'Failed',
  'fallen-back': 'Fell back to email',
  suppressed: 'Not sent',
  pending: 'Waiting',
  sent: 'Sent',
  updated: 'Updated',
};
export const TYPES: Labels<'type'> = {
  request: 'Requests and offers',
  reminder: 'Reminders',
  notice: 'Notices and outcomes',
  comment: 'Comments',
  change: 'Changes by Baton',
  webhook: 'Webhook events',
};
export const PRODUCTS: Labels<'product'> = { jira: 'Jira', confluence: 'Confluence' };
export const ORDERS: Labels<'order'> = { newest: 'Newest first', oldest: 'Oldest first' };

const KINDS: Record<NotificationView['kind'], string> = {
  request: 'Approval request',
  'channel-request': 'Approval request',
  'channel-outcome': 'Reply in the thread',
  reminder: 'Reminder',
  notice: 'Notice',
  'outcome-comment': 'Comment with the outcome',
  'state-property': 'State for searches',
  effect: 'Action after the outcome',
  webhook: 'Event',
};

const SURFACES: Record<NotificationView['surface'], string> = {
  'slack-message': 'Slack message',
  'slack-channel': 'Slack channel',
  email: 'Email',
  comment: 'Comment',
  property: 'Property',
  change: 'Change',
  webhook: 'Webhook',
};

/** Empty if no way was tried. */
export const wayOf = ({ status, surface }: NotificationView): string =>
  status === 'suppressed' && surface !== 'slack-channel' ? '' : SURFACES[surface];

export const subjectOf = ({ subject }: NotificationView): string => subject || 'No longer stored';

export const typeOf = ({ kind, label = KINDS[kind], topic, definitionName }: NotificationView): string =>
  [topic === undefined ? label : `${label}: ${topic}`, definitionName].filter(Boolean).join(' · ');

export function readerOf(
  { recipient, surface, channel, webhook }: NotificationView,
  nameOf: (id: string) => string,
): string {
  if (recipient !== undefined) return nameOf(recipient);
  if (webhook !== undefined) return webhook;
  if (surface !== 'slack-channel') return 'The work item or page';
  return channel === undefined ? 'No channel' : `#${channel}`;
}

export function resultOf({ surface, status }: NotificationView): string {
  if (status === 'sending') return 'Sending';
  return surface === 'slack-channel' && status === 'fallen-back' ? 'Sent directly instead' : RESULTS[status];
}

export const messages = (count: number): string => (count === 1 ? '1 message' : `${count} messages`);
