import { isHeld } from '../../base/runtime/claim';
import { type Instant, isExternal } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { NEVER } from '../../base/time/instant';
import { isAboutWorkspace } from '../../clients/slack/core/codes';
import {
  CLOSING_EMAIL,
  isChannelNotice,
  isShownInSlack,
  type Notification,
  type Operation,
  type Reason,
  SLACK_COPY,
} from './model';
import { hasWaitedInVain } from './waiting';

/**
 * Reads from a notification's row what to do next, and when. A pending row needs its first delivery, and a delivered
 * one needs an update while `shown` lags behind `wanted`. A dead row needs nothing, unless it is only "late": an update
 * or a property that Baton still retries (`failures/failed-writes.ts`). `progress.ts` changes the row after each attempt.
 *
 * `shown` numbers the state of the record that the reader sees, and `wanted` the latest one. `redraw` asks for an
 * update although they are equal, because a click has put "Saving your decision…" into the message.
 */

/** The next action for a notification, based only on its row. */
export type NextAction =
  | { readonly type: 'nothing' }
  /** Another invocation has claimed the row. */
  | { readonly type: 'busy' }
  | { readonly type: 'act'; readonly doing: Operation };

/** Webhook events and digests have none, because their own modules send them. */
const FIRST_OPERATION: Record<Notification['kind'], Operation | undefined> = {
  request: 'post',
  'channel-request': 'post',
  'channel-outcome': 'post',
  reminder: 'post',
  notice: 'post',
  'outcome-comment': 'comment',
  'state-property': 'property',
  effect: 'effect',
  webhook: undefined,
  digest: undefined,
  list: 'post',
};

const isToExternal = ({ recipient }: Notification): boolean => recipient !== undefined && isExternal(recipient);
export const isEmailOnly = ({ isCopy, topic }: Notification): boolean => isCopy || topic === CLOSING_EMAIL;

export function startsWithEmail(row: Notification): boolean {
  // A person without an account chooses no route. Their row has `slack` if Baton has found their address there.
  if (isToExternal(row)) return row.slack === undefined && row.topic !== SLACK_COPY;
  return isEmailOnly(row) || row.route === 'email' || row.route === 'email-first';
}

/** The reason stored when Slack or the email service never confirmed a message. */
export const NOT_SEEN: Reason = 'answer-not-seen';
export const TOO_MANY: Reason = 'too-many-attempts';
/** With these reasons, updates can't succeed until an administrator repairs the connection or a long outage ends. */
export const isUnreachable = (reason: Reason): boolean =>
  reason === 'not-connected' || isAboutWorkspace(reason) || reason === TOO_MANY || hasWaitedInVain(reason);

export function nextAction(row: Notification, at: Instant): NextAction {
  if (isHeld(row.claim, at)) return { type: 'busy' };

  const doing = pendingOperation(row);
  return doing === undefined || row.retryAt > at ? { type: 'nothing' } : { type: 'act', doing };
}

/** When the sweep must look at this row again, or undefined if nothing is left to do. */
export function nextDueAt(row: Notification): Instant | undefined {
  if (row.claim !== undefined) return row.claim.until;
  if (pendingOperation(row) !== undefined) return row.retryAt;
  // A message that shows a waiting click stays due, because the run that ends the click may die before the redraw.
  const showsWaitingClick = row.redraw === 'after-click' && canBeRedrawn(row);
  return showsWaitingClick ? (row.updatedAt ?? row.createdAt) : row.redrawAt;
}

/** Whether the row's next operation is an update that isn't due yet, and that no invocation has claimed. */
export const isUpdateWaiting = (row: Notification, at: Instant): boolean =>
  row.claim === undefined && row.retryAt > at && pendingOperation(row) === 'update';

export const isPropertyLate = ({ kind, progress }: Notification): boolean =>
  kind === 'state-property' && progress.status === 'dead';

/** Whether the message was posted, but a service was unreachable when it needed an update. */
export const isUpdateLate = (row: Notification): boolean =>
  row.progress.status === 'dead' && isUnreachable(row.progress.reason) && isShownInSlack(row);

/** Whether the row has a message or a line to keep current. An unconfirmed list counts, since it may have arrived. */
const hasMessageToUpdate = (row: Notification): boolean =>
  isKeptUpToDate(row) && (row.slack?.posted ?? row.listedIn) !== undefined;

export const canBeRedrawn = (row: Notification): boolean =>
  hasMessageToUpdate(row) && (row.progress.status !== 'dead' || isUpdateLate(row));

export const needsRedraw = ({ redraw }: Notification): boolean => redraw === 'owed' || redraw === 'begun';

function pendingOperation(row: Notification): Operation | undefined {
  if (row.misdelivered) return 'retract';
  // An admin has asked for an emailed request to be posted in Slack too.
  if (row.isOwedInSlack) return 'post';
  return operationForStatus(row) ?? (row.isRewordOwed ? 'reword' : undefined);
}

function operationForStatus(row: Notification): Operation | undefined {
  const { progress } = row;
  switch (progress.status) {
    case 'pending':
      if (progress.fallback === undefined && !startsWithEmail(row)) return FIRST_OPERATION[row.kind];
      // A notice to a channel gets here only in shadow mode, where `direct` records its text.
      return standsForOthers(row) || isChannelNotice(row) ? 'direct' : 'email';
    case 'sent':
    case 'updated':
    case 'fallen-back':
      return row.shown < row.wanted || needsRedraw(row) ? updateOperation(row) : undefined;
    case 'suppressed':
      return undefined;
    case 'dead':
      return isStillRetried(row) ? updateOperation(row) : undefined;
  }
}

/** If Slack doesn't take such a message, the operation `direct` sends the rows that it stands for instead. */
const standsForOthers = ({ kind }: Notification): boolean => kind === 'channel-request' || kind === 'list';

function isStillRetried(row: Notification): boolean {
  if (isUpdateLate(row)) return true;
  return isPropertyLate(row) && row.retryAt !== NEVER;
}

/** A message that asks for something is updated when the request ends. Other messages don't change once sent. */
const isKeptUpToDate = ({ kind, isKept }: Pick<Notification, 'kind' | 'isKept'>): boolean =>
  kind === 'request' || kind === 'channel-request' || kind === 'reminder' || kind === 'list' || isKept === true;

/** A comment with a topic is for customers. It is held back while it would mislead them, and posted if that ends. */
export const isCommentHeldBack = ({ kind, topic, progress }: Notification): boolean =>
  kind === 'outcome-comment' && topic !== undefined && progress.status === 'suppressed';

/** Whether a reminder's step closed while it waited for its reader. An undo brings it back. */
export const isReminderCalledOff = ({ kind, deferredUntil, progress }: Notification): boolean =>
  kind === 'reminder' &&
  deferredUntil !== undefined &&
  progress.status === 'suppressed' &&
  progress.reason === 'settled-before-sent';

/** The reason of a notice that is held back while the outcome that it announces doesn't count. */
export const NOT_IN_FORCE: Reason = 'not-in-force';

export const isNoticeHeldBack = ({ progress }: Notification): boolean =>
  progress.status === 'suppressed' && progress.reason === NOT_IN_FORCE;

/**
 * Whether a change of the record can affect the row: its reader can respond (`asks`), or it has a message to keep
 * current, or may still get one, such as the replacement for a `lost` message that Slack refuses to update.
 */
export function mayNeedUpdate(row: Notification): boolean {
  if (row.asks || isCommentHeldBack(row) || isNoticeHeldBack(row) || row.lost !== undefined) return true;
  if (row.sent?.isMention || isReminderCalledOff(row)) return true;
  const { status } = row.progress;
  if (status === 'fallen-back') return hasMessageToUpdate(row);
  return row.slack !== undefined && isKeptUpToDate(row) && ['pending', 'sent', 'updated'].includes(status);
}

function updateOperation(row: Notification): Operation | undefined {
  if (row.kind === 'state-property') return 'property';
  if (hasMessageToUpdate(row)) return 'update';
  // Once a channel request or list has become direct messages, a new approver or a reopened line needs one too.
  return standsForOthers(row) && row.progress.status === 'fallen-back' ? 'direct' : undefined;
}

/** Resend, an email service, recognizes a repeated email for 24 hours. */
const SAFE_TO_REPEAT_MS = 23 * HOUR_MS;

/** Whether an email that may have been sent could arrive twice if it were sent again now. */
export function isTooLateToRepeat(row: Notification, at: Instant): boolean {
  const { unanswered, claim, createdAt, replayed, deferredUntil = 0 } = row;
  const firstTriedAt = Math.max(replayed?.at ?? createdAt, deferredUntil);
  return unanswered === true && claim?.doing === 'email' && at - firstTriedAt > SAFE_TO_REPEAT_MS;
}
