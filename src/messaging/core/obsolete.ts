import type { Instant } from '../../base/shared/brand';
import { TOLD_IN_CHANNEL } from './channel/membership';
import { restoreOldMessage } from './cut-off';
import { DEACTIVATED } from './digest/digest';
import {
  NO_EMAIL_COPY,
  type Notification,
  type PlannedNotification,
  REMINDED_AGAIN,
  REMINDED_IN_COMMENT,
  type Reason,
} from './model';
import { isCommentHeldBack, isNoticeHeldBack, isReminderCalledOff } from './next-action';
import type { Snapshot } from './notifier';
import { replacesLost, revive, suppress } from './progress';

/**
 * A notification is obsolete if it is no longer needed before it is sent, such as a request in a step that has closed.
 * Its row is then suppressed, and an undo can revive it. In the stored reasons, "settled" means obsolete.
 */

/** Creates a row. It starts out suppressed if the notification is no longer needed. */
export function newNotification(
  {
    kind,
    step,
    recipient,
    round,
    topic,
    isKept,
    isCopy,
    isOneOfMany,
    isDaily,
    isHandover,
    failure,
  }: PlannedNotification,
  { key, snapshot, at }: { key: string; snapshot: Snapshot; at: Instant },
): Notification {
  const planned = { kind, step, recipient, round, topic, isKept, isCopy, isOneOfMany, isDaily, isHandover, failure };
  const row: Notification = {
    ...planned,
    key,
    version: 1,
    asking: kind === 'reminder' && recipient !== undefined ? snapshot.groupOf(step)?.readers.get(recipient) : undefined,
    asks: belongsInInbox(planned, snapshot),
    record: snapshot.record,
    subjectKey: snapshot.subject?.key ?? '',
    createdAt: at,
    cause: snapshot.cause,
    progress: { status: 'pending' },
    attempts: 0,
    retryAt: at,
    shown: 0,
    wanted: snapshot.sequence,
  };
  return suppressIfObsolete(row, snapshot);
}

/** Only people have an inbox, and email copies are left out so that each request is listed once. */
export const belongsInInbox = (planned: PlannedNotification, snapshot: Snapshot): boolean =>
  planned.recipient !== undefined && !planned.isCopy && snapshot.isAwaited(planned);

/** Suppresses a pending notification that is no longer needed, and revives it if it is needed again. */
export function suppressIfObsolete(row: Notification, snapshot: Snapshot): Notification {
  if (hasEndedWhileCutOff(row, snapshot)) return restoreOldMessage(row, 'sent');
  // A row that is being sent is left alone, and so is the repost of a message that Slack refuses to update.
  if (row.claim !== undefined || replacesLost(row)) return row;
  // An admin has asked to post an emailed request in Slack too. If it has ended, only that post is canceled.
  if (row.isOwedInSlack) return snapshot.isAwaited(row) ? row : { ...row, isOwedInSlack: undefined };

  const { progress } = row;
  if (progress.status === 'suppressed') return shouldRevive(row, progress.reason, snapshot) ? revive(row) : row;
  if (progress.status !== 'pending') return row;

  const reason = snapshot.obsoleteReason(row);
  if (reason === undefined) return row;
  // The email service may have accepted an earlier attempt without confirming it.
  const mayHaveArrived = row.attempts > 0;
  return suppress(row, mayHaveArrived ? 'settled-while-sending' : reason);
}

/** Whether the reader was about to be asked again, but no longer needs to be. */
function hasEndedWhileCutOff(row: Notification, snapshot: Snapshot): boolean {
  const isUnsent = row.stranded !== undefined && row.claim === undefined && row.progress.status === 'pending';
  return isUnsent && snapshot.obsoleteReason(row) !== undefined;
}

/** A row comes back if its reader can respond again. So does a notice, reminder, or comment that applies again. */
function shouldRevive(row: Notification, suppressedFor: Reason, snapshot: Snapshot): boolean {
  if (isNoticeHeldBack(row)) return snapshot.sequence >= row.wanted && snapshot.obsoleteReason(row) === undefined;
  const mustBeSentOnce = row.failure !== undefined || isCommentHeldBack(row) || isReminderCalledOff(row);
  const isNeeded = snapshot.isAwaited(row) || (mustBeSentOnce && isDueAgain(row, snapshot));
  const staysSuppressed =
    [TOLD_IN_CHANNEL, NO_EMAIL_COPY, REMINDED_IN_COMMENT, REMINDED_AGAIN, ONLY_LISTED].includes(suppressedFor) ||
    isReaderDropped(suppressedFor);
  return isNeeded && !staysSuppressed;
}

/** Whether the row was dropped as obsolete, but is needed again after an undo. */
export function isDueAgain(row: Notification, snapshot: Snapshot): boolean {
  const { progress } = row;
  const wasDropped = progress.status === 'suppressed' && progress.reason === 'settled-before-sent';
  return wasDropped && snapshot.obsoleteReason(row) === undefined;
}

/** The reason of a request that is on its reader's lists, but gets no message. */
export const ONLY_LISTED: Reason = 'only-listed';

export const ONLY_PORTAL: Reason = 'only-portal';
export const NO_ACCESS: Reason = 'access-not-confirmed';

/** Whether a row was suppressed because of its reader, so that a stand-in may need it. */
export const isReaderDropped = (reason: Reason): boolean => [DEACTIVATED, ONLY_PORTAL, NO_ACCESS].includes(reason);
