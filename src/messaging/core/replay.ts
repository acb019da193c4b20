import { POST_FAILED } from '../../base/runtime/judge';
import { type AccountId, type Instant, isExternal } from '../../base/shared/brand';
import { isSlackCode } from './explanation';
import { isShownInSlack, type Kind, type Notification, type Reason, WITHHELD } from './model';
import { NOT_SEEN, startsWithEmail } from './next-action';
import type { Snapshot } from './notifier';
import { MAX_REPLACED } from './progress';
import { STALLED } from './stall';
import { hasWaitedInVain } from './waiting';

/**
 * An admin can have a notification sent again in two ways. A failed one starts over (`findReplayObstacle`,
 * `markReplayed`). An open request that fell back to email is posted in Slack too (`missingPostOf`,
 * `markForSlackReplay`).
 */

export type ReplayObstacle =
  | 'not-failed'
  | 'not-a-message'
  | 'digest'
  | 'arrived'
  | 'may-have-arrived'
  | 'outdated'
  | 'action-ended'
  | 'webhook-deleted';

/**
 * Kinds that are never replayed. A failed channel request already falls back to a separate row for each person, and a
 * late effect could undo someone's work.
 */
const NEVER_REPLAYED: Partial<Record<Kind, ReplayObstacle>> = {
  'channel-request': 'not-a-message',
  'state-property': 'not-a-message',
  effect: 'not-a-message',
  digest: 'digest',
  list: 'not-a-message',
};

/** Why a row must not be sent again. Undefined only if its reader is known to have missed it, and still needs it. */
export function findReplayObstacle(
  row: Notification,
  snapshot: Pick<Snapshot, 'obsoleteReason' | 'isStale'> | undefined,
): ReplayObstacle | undefined {
  const { progress } = row;
  if (isWithheld(row)) return undefined;
  if (progress.status !== 'dead') return 'not-failed';
  // A webhook event never becomes outdated, and the receiver can detect duplicates by ID.
  if (row.kind === 'webhook') return undefined;
  // The message was posted, and only an update failed. `lost` has the messages that Slack refused to update.
  if (isShownInSlack(row) || row.lost !== undefined) return 'arrived';
  if (row.kind === 'effect' && snapshot?.isStale?.(row)) return 'action-ended';
  if (row.kind in NEVER_REPLAYED) return NEVER_REPLAYED[row.kind];
  if (mayHaveArrived(row, progress)) return 'may-have-arrived';
  return isStillNeeded(row, snapshot) ? undefined : 'outdated';
}

/** Whether the record still calls for the message. There is no snapshot once the record has been deleted. */
export const isStillNeeded = (
  row: Notification,
  snapshot: Pick<Snapshot, 'obsoleteReason' | 'isStale'> | undefined,
): boolean => snapshot !== undefined && snapshot.obsoleteReason(row) === undefined && !snapshot.isStale?.(row);

/** Whether this is a webhook event that was held back because the webhook's owner couldn't open the subject. */
const isWithheld = ({ progress }: Notification): boolean =>
  progress.status === 'suppressed' && progress.reason === WITHHELD;

function mayHaveArrived(row: Notification, { reason, fallback }: { reason: Reason; fallback?: Reason }): boolean {
  const isUnconfirmed = row.unanswered || reason === NOT_SEEN || fallback === NOT_SEEN;
  if (isUnconfirmed) return true;
  // A person's row that began in Slack normally says in `fallback` how its post ended.
  const lacksPostResult = fallback === undefined && !startsWithEmail(row) && !hasWaitedInVain(reason);
  return lacksPostResult && mayHideAnAttempt(row);
}

/** Whether an earlier attempt may have gone unrecorded. Only in format 1 and earlier, a row forgets such a post. */
const mayHideAnAttempt = ({ recipient, slack, attempts }: Notification): boolean =>
  recipient !== undefined && !isExternal(recipient) && (slack !== undefined || attempts > 1);

const MAY_JOIN_LIST = { goesAlone: undefined, listTries: undefined };

/** Starts over on the first route. */
export const markReplayed = (row: Notification, by: AccountId, at: Instant): Notification => ({
  ...row,
  progress: { status: 'pending' },
  attempts: 0,
  retryAt: at,
  mailRefused: undefined,
  isDismissed: undefined,
  ...MAY_JOIN_LIST,
  replayed: { at, by },
});

/** Reasons that mean Slack was down or disconnected and no attempt got through. */
const OUTAGE_REASONS: readonly Reason[] = [POST_FAILED, STALLED, 'not-connected'];

/** Whether Slack was down, refused the post, or never confirmed it. */
export const isSlackFailure = (reason: Reason): boolean =>
  OUTAGE_REASONS.includes(reason) || isSlackCode(reason) || reason === NOT_SEEN;

/** Whether this is an open request or offer that went by email because it couldn't be posted. */
export function isMissingInSlack(row: Notification): boolean {
  const { kind, asks, progress, slack, lost = [], former, mailRefused, isOwedInSlack, claim } = row;
  const isOpenEmailedRequest = kind === 'request' && asks && progress.status === 'fallen-back';
  // `former` has the messages that went to the wrong Slack user, and were retracted.
  const wasPosted = Boolean(slack?.posted || row.list?.posted || former);
  const prefersEmail = Boolean(mailRefused);
  const isBeingSent = Boolean(isOwedInSlack || claim);
  const wasReplacedTooOften = lost.length > MAX_REPLACED;
  return isOpenEmailedRequest && !wasPosted && !prefersEmail && !isBeingSent && !wasReplacedTooOften;
}

/** Whether the email was sent because Slack failed, and not because Baton couldn't find the reader there. */
export const isAfterSlackFailure = ({ progress }: Notification): boolean =>
  progress.status === 'fallen-back' && isSlackFailure(progress.reason);

/** An `unconfirmed` post may have arrived, so it is repeated only if an admin asks for exactly that. */
export type MissingPost = 'refused' | 'unconfirmed';

/**
 * Undefined unless the row can be sent to Slack. `asks` on the row can lag behind the record, so the snapshot decides
 * whether the request is still open.
 */
export function missingPostOf(
  row: Notification,
  snapshot: Pick<Snapshot, 'isAwaited'> | undefined,
): MissingPost | undefined {
  if (!isMissingInSlack(row) || !snapshot?.isAwaited(row)) return undefined;
  return 'reason' in row.progress && row.progress.reason === NOT_SEEN ? 'unconfirmed' : 'refused';
}

export const markForSlackReplay = (row: Notification, by: AccountId, at: Instant): Notification => ({
  ...row,
  isOwedInSlack: true,
  ...MAY_JOIN_LIST,
  attempts: 0,
  retryAt: at,
  replayed: { at, by },
});
