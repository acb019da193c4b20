import { POST_FAILED } from '../../base/runtime/judge';
import { asSentTo } from '../../clients/slack/remedies';
import { isLeftToChannel } from '../../messaging/core/arrival';
import { WORKSPACE_GONE } from '../../messaging/core/cut-off';
import { isSlackCode, quoteRefusal } from '../../messaging/core/explanation';
import { detailsOf } from '../../messaging/core/failures/failure';
import { arrivalStatusOf, isChannelNotice, isShownInSlack, type Notification } from '../../messaging/core/model';
import { startsWithEmail } from '../../messaging/core/next-action';
import { isSlackFailure } from '../../messaging/core/replay';
import { mayLackAccess } from '../../messaging/core/stored-access';
import { waitsForService } from '../../messaging/core/waiting';
import type { NotificationDetails } from '../../messaging/delivery/describe';
import type { NoticeView, NotificationView } from './contract';

/**
 * Puts a stored notification into words: where it went, its status, and why it didn't go the usual way. A row has
 * "fallen back" if another route replaced its first, such as an email instead of a Slack message.
 */

export type ReasonTexts = { reason(code: string): string };

/** The delivery state of a request to one person. */
export function toNoticeView(row: Notification, words: ReasonTexts): NoticeView {
  const surface = isLeftToChannel(row) ? 'slack-channel' : personalSurface(row);
  const reason = isEmailedInOutage(row) ? 'Slack was down.' : reasonOf(row, words);
  return { surface, status: statusOf(row), reason: joinSentences([reason, listNote(row), accessNote(row)]) };
}

/** Says why the reader of an open request may be unable to decide. */
function accessNote(row: Notification): string | undefined {
  if (!mayLackAccess(row) || !row.asks) return undefined;
  return row.isAccessUnknown ? 'Baton couldn’t confirm their access.' : 'They had no access when Baton last checked.';
}

const joinSentences = (sentences: readonly (string | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;

/** A row of the notification history. */
export function toNotificationView(
  row: Notification,
  words: ReasonTexts,
  details: NotificationDetails = {},
): NotificationView {
  const { subject = row.subjectKey, definitionName, topic, label } = details;
  const way = isMention(row) ? 'as a mention' : 'by email';
  const deliveryReason = isEmailedInOutage(row) ? `Sent ${way} because Slack was down.` : reasonOf(row, words);
  return {
    key: row.key,
    createdAt: row.createdAt,
    kind: row.kind,
    label: row.webhook?.type ?? label,
    topic,
    webhook: row.webhook?.name,
    surface: surfaceOf(row),
    status: statusOf(row),
    reason:
      details.reason === undefined
        ? joinSentences([withSlackNote(row, deliveryReason), listNote(row)])
        : words.reason(details.reason),
    isBypassed: isBypassed(row) || undefined,
    isMention: isMention(row) || undefined,
    isCopy: row.isCopy,
    isDismissed: row.isDismissed,
    wrongMark: row.progress.status === 'dead' ? row.reported?.mark : undefined,
    attempts: row.attempts,
    recipient: row.recipient,
    channel: row.slack?.channel?.name ?? details.channel,
    subject,
    definitionName,
    approvalId: row.record,
  };
}

/** Adds the service's own message to a reason, for a viewer who can open the subject. */
export function withExplanation(
  { progress, explanation, slackExplanation }: Notification,
  text: string | undefined,
): string | undefined {
  if (!text) return text;
  const lastError = progress.status === 'dead' ? quoteRefusal({ reason: progress.reason, explanation }) : undefined;
  const firstReason = firstRouteFailureOf(progress);
  const slackError =
    firstReason && isSlackCode(firstReason)
      ? quoteRefusal({ reason: firstReason, explanation: slackExplanation })
      : undefined;
  return joinSentences([text, lastError, slackError]);
}

function firstRouteFailureOf(progress: Notification['progress']): string | undefined {
  if (progress.status === 'fallen-back') return progress.reason;
  return 'fallback' in progress ? progress.fallback : undefined;
}

/** Whether a rule, and not a failure of Slack, kept a request out of its channel. */
export const isBypassed = ({ kind, progress }: Notification): boolean =>
  kind === 'channel-request' &&
  progress.status === 'fallen-back' &&
  !isSlackFailure(progress.reason) &&
  !OUTAGE_REASONS.includes(progress.reason);

/**
 * Whether a mention in a page comment took the place of an email. A failed message doesn't record that, but Confluence
 * sends no email for apps, so one that it refused was a mention.
 */
const isMention = ({ sent, recipient, progress }: Notification): boolean =>
  sent?.isMention ??
  (recipient !== undefined && progress.status === 'dead' && progress.reason.startsWith('confluence-'));

function surfaceOf(row: Notification): NotificationView['surface'] {
  switch (row.kind) {
    case 'channel-request':
    case 'channel-outcome':
      return 'slack-channel';
    case 'request':
      return isLeftToChannel(row) ? 'slack-channel' : personalSurface(row);
    case 'notice':
      return isChannelNotice(row) ? 'slack-channel' : personalSurface(row);
    case 'reminder':
    case 'digest':
      return personalSurface(row);
    case 'list':
      return 'slack-message';
    case 'outcome-comment':
      return 'comment';
    case 'state-property':
      return 'property';
    case 'effect':
      return 'change';
    case 'webhook':
      return 'webhook';
  }
}

const personalSurface = (row: Notification) => (isMailed(row) ? 'email' : 'slack-message');

const isMailed = (row: Notification): boolean =>
  startsWithEmail(row) ||
  row.progress.status === 'fallen-back' ||
  ((row.progress.status === 'pending' || row.progress.status === 'dead') && row.progress.fallback !== undefined);

const statusOf = (row: Notification) =>
  row.progress.status === 'pending' && row.claim !== undefined ? 'sending' : arrivalStatusOf(row);

const listNote = ({ list }: Notification): string | undefined => list && `Sent in a list of ${list.size}.`;

/** Adds the outcome of an emailed request that an admin resent to Slack. */
function withSlackNote(
  { progress, isOwedInSlack, replayed, slack, list }: Notification,
  reason?: string,
): string | undefined {
  if (progress.status !== 'fallen-back' || replayed === undefined || progress.reason === WORKSPACE_GONE) return reason;
  if (isOwedInSlack) return `${reason} Baton is now sending it to Slack.`;
  return (slack?.posted ?? list?.posted) === undefined ? reason : `${reason} It was sent to Slack later.`;
}

const UNCONFIRMED_EMAIL = 'The email may have arrived, but wasn’t confirmed, so Baton turned to Slack.';

/** A stored row names an outage of Slack with either of these reasons. */
const OUTAGE_REASONS = [POST_FAILED, 'too-many-attempts'];

const isEmailedInOutage = ({ progress, slack }: Notification): boolean =>
  progress.status === 'fallen-back' && OUTAGE_REASONS.includes(progress.reason) && slack?.channel === undefined;

function updateProblemOf(row: Notification, explain: (code: string) => string): string | undefined {
  const { progress, waitsFor } = row;
  if (progress.status === 'dead' && isShownInSlack(row)) {
    return `The message was sent, but couldn’t be updated. ${explain(progress.reason)}`;
  }
  const isDelivered = progress.status === 'sent' || progress.status === 'updated';
  return isDelivered && waitsFor && waitsForService(row) ? `An update is waiting. ${explain(waitsFor)}` : undefined;
}

/** The stored reason of an unconfirmed email names no service. */
const namingJira = (row: Notification, stored: string): string =>
  row.progress.status === 'dead' && row.isUnconfirmedByJira ? detailsOf(row).reason : stored;

/** If a request in a channel was later emailed, its stored reason describes only that second try. */
const describeCause = (row: Notification, stored: string, explain: (code: string) => string): string =>
  row.directly === WORKSPACE_GONE && row.progress.status === 'fallen-back'
    ? 'This person was asked in a channel whose workspace was then disconnected, so Baton asked again.'
    : explain(namingJira(row, stored));

function reasonOf(row: Notification, words: ReasonTexts): string | undefined {
  const { progress, directly, waitsFor, mailRefused, unanswered, recipient } = row;
  // Slack's error codes need other words for a direct message than for a channel.
  const explain = (code: string): string => words.reason(asSentTo(recipient, code));
  const updateProblem = updateProblemOf(row, explain);
  if (updateProblem !== undefined) return updateProblem;

  const finalReason = 'reason' in progress ? describeCause(row, progress.reason, explain) : '';
  const isEmailUnconfirmed = mailRefused !== undefined && unanswered;
  if (isEmailUnconfirmed) return `${UNCONFIRMED_EMAIL} ${finalReason}`.trim();
  if (finalReason !== '') return finalReason;

  // A pending row says why its first route failed, and what it waits for.
  const delays = progress.status === 'pending' ? [progress.fallback ?? [], waitsFor ?? []].flat() : [];
  if (delays.length > 0) return delays.map(explain).join(' ');

  // What remains are messages that took another route than usual.
  if (mailRefused !== undefined)
    return `This person usually gets email, which didn’t work. ${words.reason(mailRefused)}`;
  return directly === undefined ? undefined : `Told directly instead of in the channel. ${words.reason(directly)}`;
}
