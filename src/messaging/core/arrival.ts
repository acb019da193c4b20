import type { Instant } from '../../base/shared/brand';
import type { SlackPair } from '../../site/people/core/model';
import { SAME_BATCH_MS, TOLD_IN_CHANNEL } from './channel/membership';
import { LINKED_SINCE } from './misdelivered';
import { isShownInSlack, type Notification } from './model';

/**
 * Works out from the stored notifications when a request reached its reader. For silence, a message that hides its
 * subject counts only from the update that reveals it.
 */

/** When Slack, a product or the email service accepted the message with its subject visible. Undefined if none has. */
export function arrivalOf(row: Notification): Instant | undefined {
  if (row.hidden || !isAccepted(row)) return undefined;
  return Math.max(sendTimeOf(row), row.revealedAt ?? 0);
}

/**
 * When a request first went out to its reader, even with its subject hidden. `others` are the other messages of its
 * step: copies, reminders, and posts in a channel. Infinity if none did.
 */
export function firstSentAt(request: Notification, others: readonly Notification[]): Instant {
  const isForReader = (row: Notification): boolean =>
    row.kind === 'channel-request'
      ? isLeftToChannel(request) || mentionsRecipientOf(row, request)
      : row.recipient === request.recipient;
  return Math.min(...[request, ...others.filter(isForReader)].filter(isAccepted).map(sendTimeOf));
}

export const isLeftToChannel = ({ progress }: Notification): boolean =>
  progress.status === 'suppressed' && progress.reason === TOLD_IN_CHANNEL;

/** A post that was confirmed only by a click has no send time. */
const sendTimeOf = ({ sent, createdAt }: Notification): Instant => sent?.at ?? createdAt;

function isAccepted(row: Notification): boolean {
  const { kind, progress, misdelivered } = row;
  // A fallback email counts. A channel request falls back to direct messages instead, which have their own rows.
  if (progress.status === 'fallen-back' && kind !== 'channel-request') return true;
  // A posted message has arrived, even if its last update failed.
  return !misdelivered && (progress.status === 'sent' || isShownInSlack(row));
}

/** The Slack user whom the row asked, directly, in a list, or in a channel. Undefined if it went by email. */
export function slackReaderOf({ slack, progress }: Notification): SlackPair | undefined {
  if (slack?.user === undefined || progress.status === 'fallen-back') return undefined;
  return { team: slack.team, user: slack.user };
}

/** Whether the post in a channel notified the reader of this request. A later edit notifies no one. */
export function mentionsRecipientOf(channelPost: Notification, request: Notification): boolean {
  const wasAskedAfterPost = request.createdAt - sendTimeOf(channelPost) > SAME_BATCH_MS;
  if (request.hidden || hadWrongSlackUser(request) || wasAskedAfterPost) return false;

  const isRecipient = (person: string): boolean => person === request.recipient;
  const channelMembers = channelPost.audience?.members ?? [];
  return channelMembers.some(isRecipient) && peopleMentionedIn(channelPost).some(isRecipient);
}

/** Whether Baton first took another Slack user for the reader. `former` has the messages retracted from such users. */
const hadWrongSlackUser = ({ misdelivered, former = [], directly }: Notification): boolean =>
  misdelivered || former.length > 0 || directly === LINKED_SINCE;

function peopleMentionedIn({ sent }: Notification): readonly string[] {
  if (sent === undefined) return [];
  // Only in format 1 and earlier, a channel request lacks `mentioned`. Everyone named in its text then counts.
  return sent.mentioned ?? sent.text.flatMap((part) => (typeof part === 'string' ? [] : [part.person]));
}

/** The row's `revealedAt` after a successful attempt. */
export const revealedAt = (before: Notification, hidden: true | undefined, at: Instant): Instant | undefined =>
  before.hidden && !hidden ? at : before.revealedAt;
