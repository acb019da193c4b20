import type { NotificationDetail, NotificationView } from '../../../../../src/app/contract';
import { historyTexts } from '../../texts/history';

const texts = historyTexts.row;

/** Returns an empty string if no delivery was attempted. */
export const surfaceLabel = ({ status, surface }: NotificationView): string =>
  status === 'suppressed' && surface !== 'slack-channel' ? '' : texts.surfaces[surface];

export const subjectOf = ({ subject }: NotificationView): string => subject || texts.noSubject;

export const typeOf = ({ kind, label = texts.kinds[kind], topic, definitionName }: NotificationView): string =>
  [topic === undefined ? label : `${label}: ${topic}`, definitionName].filter(Boolean).join(' · ');

export function recipientLabel(
  { recipient, surface, channel, webhook }: NotificationView,
  nameOf: (id: string) => string,
): string {
  if (recipient !== undefined) return nameOf(recipient);
  if (webhook !== undefined) return webhook;
  if (surface !== 'slack-channel') return texts.onSubject;
  return channel === undefined ? texts.noChannel : `#${channel}`;
}

/** Describes a message's outcome. A message that may have arrived is never reported as missing. */
export function headingOf(row: NotificationDetail, name: string | undefined): string {
  const { headings } = historyTexts.detail;
  if (row.shadow !== undefined) return headings.shadow;
  const delivered = row.sent === undefined ? headings.delivered : headings.sent;
  switch (row.status) {
    case 'dead':
      return name !== undefined && row.canResend ? headings.missed(name) : headings.failed;
    case 'suppressed':
      return headings.leftOut(name);
    case 'pending':
    case 'sending':
      return headings.waiting;
    case 'fallen-back':
      return name !== undefined && row.surface === 'email' ? headings.emailed(name) : delivered;
    case 'sent':
    case 'updated':
      return delivered;
  }
}

export function resultOf({ surface, status }: NotificationView): string {
  if (status === 'sending') return texts.sending;
  return surface === 'slack-channel' && status === 'fallen-back' ? texts.sentDirectly : texts.results[status];
}
