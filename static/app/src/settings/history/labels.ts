import type { NotificationDetail, NotificationRow, NotificationView } from '../../../../../src/app/contract';
import type { ShownPerson } from '../../people/person';
import { historyTexts } from '../../texts/history';

const texts = historyTexts.row;

/** Returns an empty string if no delivery was attempted. */
export function surfaceLabel({ status, surface, isMention }: NotificationView): string {
  if (isMention) return texts.mention;
  return status === 'suppressed' && surface !== 'slack-channel' ? '' : texts.surfaces[surface];
}

/** Like `surfaceLabel`, but names the route that failed, because the status says which one took its place. */
export const firstRouteOf = (row: NotificationView): string =>
  row.status === 'fallen-back' && row.surface === 'email' ? texts.surfaces['slack-message'] : surfaceLabel(row);

export const wasAskedInChannel = ({ kind, status, surface }: NotificationView): boolean =>
  kind === 'request' && status === 'suppressed' && surface === 'slack-channel';

export const subjectOf = ({ subject }: NotificationView): string => subject || texts.noSubject;

export const typeOf = ({ kind, label = texts.kinds[kind], topic, definitionName }: NotificationView): string =>
  [topic === undefined ? label : `${label}: ${topic}`, definitionName].filter(Boolean).join(' · ');

export const shortTypeOf = ({ kind, label = texts.kinds[kind], topic }: NotificationView): string =>
  topic?.replace(/^./, (first) => first.toUpperCase()) ?? label;

export function recipientLabel(
  { recipient, surface, channel, webhook, product = 'unknown' }: NotificationRow,
  nameOf: (id: string) => string,
): string {
  if (recipient !== undefined) return nameOf(recipient);
  if (webhook !== undefined) return webhook;
  if (surface === 'slack-channel') return channel === undefined ? texts.noChannel : `#${channel}`;
  return product === 'unknown' ? texts.surfaces[surface] : texts.products[product];
}

/** Describes a message's outcome. A message that may have arrived is never reported as missing. */
export function headingOf(row: NotificationDetail, name: string | undefined): string {
  const { headings } = historyTexts.detail;
  if (row.shadow !== undefined) return headings.shadow;
  if (wasAskedInChannel(row)) return texts.askedIn(row.askedIn);
  const delivered = name === undefined ? headings.delivered : headings.sent(name);
  const instead = row.isMention ? headings.mentioned : headings.emailed;
  switch (row.status) {
    case 'dead':
      return name !== undefined && row.canResend ? headings.missed(name) : headings.failed;
    case 'suppressed':
      return headings.leftOut(name);
    case 'pending':
    case 'sending':
      return headings.waiting;
    case 'fallen-back':
      return name !== undefined && row.surface === 'email' ? instead(name) : texts.instead.direct;
    case 'sent':
    case 'updated':
      return delivered;
  }
}

/**
 * Says where a message went, or was to go. Baton stores no address of an account, so this is the present one, as far as
 * Jira shows it to the viewer.
 */
export function destinationOf(row: NotificationDetail, account: ShownPerson | undefined): string {
  if (row.status === 'suppressed') return '';
  const { inSlack, address, hiddenAddress } = historyTexts.detail;
  const isByAddress = row.surface === 'email' || row.needsLink;
  const sentences = [
    row.slack && inSlack(row.slack, row.channel),
    isByAddress && account && (account.email === undefined ? hiddenAddress : address(account.email)),
  ];
  return sentences.filter(Boolean).join(' ');
}

export function resultOf({ status, isBypassed }: NotificationView): keyof typeof texts.results {
  if (isBypassed) return 'suppressed';
  if (status === 'sending') return 'pending';
  return status === 'dead' || status === 'fallen-back' ? 'failed' : status;
}

/** Says how a message that fell back has reached its readers. */
export function fallbackOf({ kind, status, surface, isMention }: NotificationView): string | undefined {
  if (status !== 'fallen-back') return undefined;
  if (surface === 'slack-channel' || kind === 'list') return texts.instead.direct;
  return isMention ? texts.instead.mention : texts.instead.email;
}

/** Says in one line what became of a message, and why. */
export function resultLineOf(row: NotificationView & Pick<NotificationRow, 'askedIn'>): string {
  if (wasAskedInChannel(row)) return texts.askedIn(row.askedIn);
  return [texts.results[resultOf(row)], fallbackOf(row), row.reason].filter(Boolean).join(' · ');
}

export function csvResultOf(row: NotificationRow): string {
  if (wasAskedInChannel(row)) return texts.askedIn(row.askedIn);
  const isPlainEmail = row.surface === 'email' && !row.isMention;
  return (isPlainEmail ? undefined : fallbackOf(row)) ?? historyTexts.csv.results[row.status];
}
