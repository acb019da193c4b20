import type { Instant } from '../../base/shared/brand';
import { SAME_BATCH_MS } from './channel';
import { LINKED_SINCE } from './misdelivered';
import { isShownInSlack, type Notification } from './model';

/** When Slack, a product or the email service accepted the message with its subject visible. Undefined if none has. */
export function arrivalOf(row: Notification): Instant | undefined {
  // Older rows have no send time, and neither does a post that was confirmed only by a click.
  const sentAt = row.sent?.at ?? row.createdAt;
  return !row.hidden && isAccepted(row) ? Math.max(sentAt, row.revealedAt ?? 0) : undefined;
}

function isAccepted(row: Notification): boolean {
  const { kind, progress, misdelivered } = row;
  // A channel request falls back to direct messages, which have their own rows.
  if (progress.status === 'fallen-back' && kind !== 'channel-request') return true;
  // A posted message has arrived, even if its last update failed.
  return !misdelivered && (progress.status === 'sent' || isShownInSlack(row));
}

/** Whether the post in a channel notified the reader of this request. A later edit notifies no one. */
export function mentionsRecipientOf({ audience, sent, createdAt }: Notification, request: Notification): boolean {
  const { recipient, hidden, misdelivered, former = [], directly } = request;
  const isWrongUser = misdelivered || former.length > 0 || directly === LINKED_SINCE;
  if (hidden || isWrongUser || request.createdAt - (sent?.at ?? createdAt) > SAME_BATCH_MS) return false;

  const members = audience?.members ?? [];
  // Older rows store only the text, so treat every member named in the text as mentioned.
  const mentioned = sent?.mentioned ?? sent?.text.flatMap((part) => (typeof part === 'string' ? [] : [part.person]));
  return [members, mentioned ?? []].every((people) => people.some((each) => each === recipient));
}

/** The row's `revealedAt` after a successful attempt. */
export const revealedAt = (before: Notification, hidden: true | undefined, at: Instant): Instant | undefined =>
  before.hidden && !hidden ? at : before.revealedAt;
