import { isHeld } from '../../base/ledger/claim';
import { type Instant, isExternal } from '../../base/shared/brand';
import { HOUR_MS } from '../../base/shared/durations';
import { CLOSING_EMAIL, isShownInSlack, type Notification, type Operation, type Reason, SLACK_COPY } from './model';

/** The next action for a notification, based only on its row. */
export type NextAction =
  | { readonly type: 'nothing' }
  /** Another invocation has claimed the row. */
  | { readonly type: 'busy' }
  | { readonly type: 'act'; readonly doing: Operation };

const FIRST_ROUTE: Record<Notification['kind'], Operation | undefined> = {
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

/** A row for a person without an account has a single route: email, or Slack if it is the Slack copy. */
export const isToExternal = ({ recipient }: Notification): boolean => recipient !== undefined && isExternal(recipient);
export const isEmailOnly = ({ isCopy, topic }: Notification): boolean => isCopy || topic === CLOSING_EMAIL;
export const startsWithEmail = (row: Notification): boolean =>
  isToExternal(row)
    ? row.topic !== SLACK_COPY
    : isEmailOnly(row) || row.route === 'email' || row.route === 'email-first';

/** The reason stored when Slack or the email service never confirmed a message. */
export const NOT_SEEN: Reason = 'answer-not-seen';
export const JIRA_FORBIDS: Reason = 'jira-403';
export const TOO_MANY: Reason = 'too-many-attempts';
/** An update can hit a revoked token before Slack's revocation event arrives. */
const DISCONNECTED: readonly Reason[] = ['not-connected', 'token_revoked', 'account_inactive'];
/** With these reasons, updates can't succeed until an administrator reconnects the workspace or a long outage ends. */
export const UNREACHABLE: readonly Reason[] = [...DISCONNECTED, TOO_MANY];
/**
 * Products don't report when Baton regains access to a subject, so writing its property is retried for about a month.
 */
export const PROPERTY_RETRY = { firstMs: 60_000, longestMs: 86_400_000, attempts: 40 };

export function nextAction(row: Notification, at: Instant): NextAction {
  if (isHeld(row.claim, at)) return { type: 'busy' };

  const doing = pendingOperation(row);
  return doing === undefined || row.retryAt > at ? { type: 'nothing' } : { type: 'act', doing };
}

/** When the sweep must look at this row again, or undefined if nothing is left to do. */
export function nextDueAt(row: Notification): Instant | undefined {
  if (row.claim !== undefined) return row.claim.until;
  if (pendingOperation(row) !== undefined) return row.retryAt;
  // The run that ends the click may die before it has the message redrawn.
  return row.redraw === 'after-click' && canBeRedrawn(row) ? (row.updatedAt ?? row.createdAt) : undefined;
}

export const isPropertyLate = ({ kind, progress }: Notification): boolean =>
  kind === 'state-property' && progress.status === 'dead';

/** Whether the message was posted, but Slack was unreachable when it needed an update. */
export const isUpdateLate = (row: Notification): boolean =>
  row.progress.status === 'dead' && UNREACHABLE.includes(row.progress.reason) && isShownInSlack(row);

/** A list whose post wasn't confirmed may have arrived, so its rows report to it too. */
const hasCopyToUpdate = (row: Notification): boolean =>
  isKeptUpToDate(row) && (row.slack?.posted ?? row.listedIn) !== undefined;

export const canBeRedrawn = (row: Notification): boolean =>
  hasCopyToUpdate(row) && (row.progress.status !== 'dead' || isUpdateLate(row));

export const needsRedraw = ({ redraw }: Notification): boolean => redraw === 'owed' || redraw === 'begun';

function pendingOperation(row: Notification): Operation | undefined {
  if (row.misdelivered) return 'retract';
  return row.isOwedInSlack ? 'post' : operationFor(row);
}

function operationFor(row: Notification): Operation | undefined {
  const { progress } = row;
  switch (progress.status) {
    case 'pending':
      if (progress.fallback === undefined && !startsWithEmail(row)) return FIRST_ROUTE[row.kind];
      return standsForOthers(row) ? 'direct' : 'email';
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

/** If Slack doesn't take such a message, the rows that it stands for are sent instead. */
const standsForOthers = ({ kind }: Notification): boolean => kind === 'channel-request' || kind === 'list';

const isStillRetried = (row: Notification): boolean =>
  isUpdateLate(row) || (isPropertyLate(row) && row.attempts < PROPERTY_RETRY.attempts && !isRefusedForGood(row));

/** Jira is asked once for each state, unless what it still shows wrongly says "approved". */
const isRefusedForGood = ({ progress, shown, wanted, reported }: Notification): boolean =>
  'reason' in progress && progress.reason === JIRA_FORBIDS && shown >= wanted && reported?.mark === undefined;

/** A message that asks for something is updated when the request ends. Other messages don't change once sent. */
const isKeptUpToDate = ({ kind, isKept }: Pick<Notification, 'kind' | 'isKept'>): boolean =>
  kind === 'request' || kind === 'channel-request' || kind === 'reminder' || kind === 'list' || isKept === true;

/** A comment for customers is dropped while it would mislead them, and posted if that changes. */
export const isCommentHeldBack = ({ kind, topic, progress }: Notification): boolean =>
  kind === 'outcome-comment' && topic !== undefined && progress.status === 'suppressed';

/** Whether the notification is in the reader's inbox or in Slack, or may still be posted. */
export const mayNeedUpdate = (row: Notification): boolean =>
  row.asks ||
  isCommentHeldBack(row) ||
  row.lost !== undefined ||
  (hasCopyToUpdate(row) && row.progress.status === 'fallen-back') ||
  (row.slack !== undefined && isKeptUpToDate(row) && ['pending', 'sent', 'updated'].includes(row.progress.status));

function updateOperation(row: Notification): Operation | undefined {
  if (row.kind === 'state-property') return 'property';
  if (hasCopyToUpdate(row)) return 'update';
  // People who were added to the step later need a direct message too, and so does a line that opens again.
  return standsForOthers(row) && row.progress.status === 'fallen-back' ? 'direct' : undefined;
}

/** Resend recognizes a repeated email for 24 hours. */
const SAFE_TO_REPEAT_MS = 23 * HOUR_MS;

/** Whether an email that may have been sent could arrive twice if it were sent again now. */
export const isTooLateToRepeat = ({ unanswered, claim, createdAt }: Notification, at: Instant): boolean =>
  unanswered === true && claim?.doing === 'email' && at - createdAt > SAFE_TO_REPEAT_MS;
