import { isHeld, takeClaim } from '../../base/ledger/claim';
import type { RetryDecision } from '../../base/ledger/judge';
import type { Instant } from '../../base/shared/brand';
import type { Person } from '../../site/people/core/model';
import { CLOSED_SINCE } from '../../site/subjects/core/closure';
import { type ChannelRequestState, chooseChannelOrDirect, fallBackToDirect, TOLD_IN_CHANNEL } from './channel';
import type { DeliveryRoute } from './mechanism';
import { markRetracted, restoreRetracted } from './misdelivered';
import { CLOSING_EMAIL, type DeliveryProgress, type Notification, type Operation, type Reason } from './model';
import {
  isEmailOnly,
  isPropertyLate,
  isToExternal,
  isUpdateLate,
  JIRA_FORBIDS,
  NOT_SEEN,
  PROPERTY_RETRY,
  startsWithEmail,
  TOO_MANY,
  UNREACHABLE,
} from './next-action';

const UPDATE_RETRY_MS = 5_000;
const LONGEST_RETRY_MS = 900_000;
/** About two and a half hours. */
const MAX_REPEATS = 18;
const DELETED: readonly Reason[] = ['message_not_found', 'cannot_find_message'];
/**
 * The due time of updates that wait for Slack to be reachable again. It is later than any real date, and before
 * `NEVER`.
 */
export const WHEN_CONNECTED: Instant = 8e15;
/** After a message has been replaced this many times, fall back to email, which is less annoying. */
export const MAX_REPLACED = 3;

/**
 * Resolves a claim that expired without an outcome. A post or an email may have been sent, so neither is repeated. All
 * other operations are safe to retry.
 */
export function settleExpiredClaim(row: Notification, at: Instant): Notification {
  if (row.claim === undefined || isHeld(row.claim, at)) return row;
  return markFailed(row, { type: 'unknown' }, at);
}

/**
 * Applies the reader's preferred route, unless something may already have been sent. Returns the same row if nothing
 * changes.
 */
export function withRoute(row: Notification, route: DeliveryRoute | undefined): Notification {
  const isEmailReader = route === 'email' || route === 'email-first';
  if (row.isOwedInSlack && isEmailReader) return { ...row, isOwedInSlack: undefined };
  const { progress, attempts, unanswered, mailRefused } = row;
  const isOpen = progress.status === 'pending' && progress.fallback === undefined && !isEmailOnly(row);
  const isTried = attempts > 0 || unanswered || mailRefused !== undefined || wasPosted(row);
  return isOpen && !isTried && row.route !== route ? { ...row, route } : row;
}

/**
 * Stores the reader's Slack user before the post, so that a click can be checked against it even if Slack never
 * confirms the post. A person without a Slack user gets an email right away, and a person who was asked in a channel
 * may need no message at all.
 */
export function withSlackUser(
  row: Notification,
  person: Person | undefined,
  asked?: ChannelRequestState,
): Notification {
  if (row.isOwedInSlack) return withSlackUserAfterEmail(row, person);
  return withFirstSlackUser(row, person, asked);
}

function withSlackUserAfterEmail(row: Notification, person: Person | undefined): Notification {
  const slack = person?.slack;
  if (slack === undefined || slack.type === 'unresolved') return row;
  if (slack.type === 'none') return keepEmail(row, slack.reason);
  const { team, user } = slack;
  return row.slack?.user === user && row.slack.team === team ? row : { ...row, slack: { team, user } };
}

/** Gives up on a failed Slack post when the reader already has the request by email. */
function keepEmail(row: Notification, reason: Reason): Notification {
  const { claim: _, isOwedInSlack: __, ...rest } = row;
  return { ...rest, attempts: 0, retryAt: 0, progress: { status: 'fallen-back', reason } };
}

function withFirstSlackUser(row: Notification, person: Person | undefined, asked?: ChannelRequestState): Notification {
  const isOpen = row.progress.status === 'pending' && row.progress.fallback === undefined;
  if (row.recipient === undefined || !isOpen || person === undefined || startsWithEmail(row)) return row;

  const { slack } = person;
  if (slack.type === 'unresolved') return row;
  if (slack.type === 'none') return { ...row, progress: fallBackToEmail(row, slack.reason) };
  if (row.slack?.user === slack.user && row.slack.team === slack.team) return row;
  const reader = { team: slack.team, user: slack.user };
  const before = restoreRetracted(row, reader);
  if (before !== undefined) return before;
  const known = { ...row, slack: reader };
  const choice = chooseChannelOrDirect(known, asked);
  if (choice === undefined) return known;
  if ('directly' in choice) return { ...known, directly: choice.directly };
  // For "both", the channel message counts as the Slack part, so only the email is left to send.
  return row.route === 'both' ? { ...row, route: 'email-first' } : suppress(known, TOLD_IN_CHANNEL);
}

/** Delays the row without counting an attempt, because none could succeed before `until`. */
export const postpone = (row: Notification, until: Instant): Notification => ({ ...row, retryAt: until });

export const markClaimed = (row: Notification, doing: Operation, at: Instant): Notification => ({
  ...row,
  claim: takeClaim(doing, at),
  redraw: row.redraw && 'begun',
  waitsFor: undefined,
  explanation: undefined,
  // A failed property write is retried for weeks, but reported and dismissed only once for each state.
  reported: isPropertyLate(row) ? row.reported : undefined,
  isDismissed: isPropertyLate(row) ? row.isDismissed : undefined,
  attempts: row.attempts + 1,
});

/**
 * Records a successful delivery. The reader now sees the record as of `shown`, and `asks` says whether they can still
 * respond.
 */
export function markDelivered(
  row: Notification,
  { shown, asks, slack, hidden, digest }: Pick<Notification, 'shown' | 'asks' | 'slack' | 'hidden' | 'digest'>,
): Notification {
  if (row.claim?.doing === 'retract') return markRetracted(row);
  const { claim: _, isOwedInSlack: __, ...rest } = row;
  const progress =
    isUpdateLate(row) || isPropertyLate(row) ? ({ status: 'updated' } as const) : deliveredProgress(row.progress);
  return { ...rest, shown, asks, attempts: 0, retryAt: 0, progress, slack: slack ?? row.slack, hidden, digest };
}

/**
 * Applies the verdict from `ledger/judge` after a failed attempt. `isAwaited` is whether the reader can still respond.
 */
export function markFailed(
  row: Notification,
  verdict: Exclude<RetryDecision, { type: 'again' }>,
  at: Instant,
  isAwaited = row.asks,
): Notification {
  const { claim, ...rest } = row;
  switch (verdict.type) {
    case 'later':
      return { ...rest, retryAt: verdict.dueAt, attempts: verdict.failed ? rest.attempts : rest.attempts - 1 };
    case 'give-up':
      if (isMoot(row, verdict.reason)) return suppress(row, verdict.reason);
      // An update is safe to repeat, so it is retried for longer than a post.
      return claim?.doing === 'update' && verdict.reason === TOO_MANY
        ? scheduleRepeat(row, at)
        : giveUpRoute(row, verdict.reason, at, isAwaited);
    case 'unknown':
      return claim?.doing === 'post' || claim?.doing === 'email'
        ? giveUpRoute(row, NOT_SEEN, at, isAwaited)
        : scheduleRepeat(row, at);
  }
}

/** Jira can email about a list of work items only if the reader can open one of them. */
const NOTHING_VISIBLE: readonly Reason[] = ['reader-without-access', 'needs-mail-api'];

/** The reason stored when an action is skipped because another decision overruled its outcome. */
export const OVERRULED = 'overruled';

/** Whether the refusal leaves nothing to repair. A reader who has lost access needs no closing email. */
const isMoot = ({ topic }: Notification, reason: Reason): boolean =>
  reason === CLOSED_SINCE || reason === OVERRULED || (topic === CLOSING_EMAIL && NOTHING_VISIBLE.includes(reason));

/** Repeats an idempotent action with growing delays, up to `MAX_REPEATS` times. */
function scheduleRepeat(row: Notification, at: Instant): Notification {
  if (row.attempts >= MAX_REPEATS) return giveUpRoute(row, TOO_MANY, at);
  const { claim: _, ...rest } = row;
  return { ...rest, retryAt: at + Math.min(UPDATE_RETRY_MS * 2 ** (row.attempts - 1), LONGEST_RETRY_MS) };
}

/**
 * Moves on to the next route: from Slack to email, or from a channel to direct messages. Marks the row dead if no route
 * is left.
 */
export function giveUpRoute(row: Notification, reason: Reason, at: Instant, isAwaited = row.asks): Notification {
  if (row.claim?.doing === 'retract') return markRetracted(row);
  if (row.isOwedInSlack) return keepEmail(row, reason);
  return leaveRoute(row, reason, at, isAwaited);
}

function leaveRoute(row: Notification, reason: Reason, at: Instant, isAwaited: boolean): Notification {
  const { claim, ...rest } = row;
  if (claim?.doing === 'update') return afterUpdateFailure(rest, reason, at, isAwaited);
  if (claim?.doing === 'property') return afterPropertyFailure(rest, reason, at);
  if (row.progress.status !== 'pending')
    return { ...rest, shown: row.wanted, redraw: undefined, attempts: 0, retryAt: 0 };
  const isDeadEnd = row.progress.fallback !== undefined || (row.lost !== undefined && !isAwaited);
  if (isDeadEnd) return { ...rest, progress: { ...row.progress, status: 'dead', reason } };
  if (row.kind === 'channel-request') return fallBackToDirect(rest, reason, at);
  if (startsWithEmail(row)) return afterEmailFailure(rest, reason, at);
  return row.recipient === undefined || isToExternal(row)
    ? { ...rest, progress: { status: 'dead', reason } }
    : { ...rest, attempts: 0, retryAt: at, progress: fallBackToEmail(row, reason) };
}

/** Falls back to email, unless an earlier email may already have arrived. */
const fallBackToEmail = ({ mailRefused, unanswered }: Notification, reason: Reason): DeliveryProgress =>
  mailRefused !== undefined && unanswered ? { status: 'dead', reason } : { status: 'pending', fallback: reason };

/** Falls back to Slack if the site allows it, even if the email may have arrived. */
function afterEmailFailure(row: Notification, reason: Reason, at: Instant): Notification {
  if (row.route !== 'email-first') return { ...row, progress: { status: 'dead', reason } };
  const unanswered = reason === NOT_SEEN || row.unanswered;
  return { ...row, route: undefined, mailRefused: reason, unanswered, attempts: 0, retryAt: at };
}

/** Replaces a message that Slack refuses to update, unless it was deleted and no longer needs a response. */
function afterUpdateFailure(row: Notification, reason: Reason, at: Instant, isAwaited: boolean): Notification {
  const dead: Notification = { ...row, attempts: 0, retryAt: 0, progress: { status: 'dead', reason } };
  if (row.slack?.posted === undefined || (DELETED.includes(reason) && !isAwaited)) return dead;
  if (UNREACHABLE.includes(reason)) return { ...dead, retryAt: WHEN_CONNECTED };

  const { posted, ...place } = row.slack;
  const lost = [...(row.lost ?? []), posted];
  const reposted: Notification = { ...dead, slack: place, lost, retryAt: at, progress: { status: 'pending' } };
  return lost.length > MAX_REPLACED ? giveUpRoute(reposted, reason, at, isAwaited) : reposted;
}

/**
 * Shows the failure to admins but keeps retrying, because searches return stale data until the write succeeds. After
 * Jira's 403, nothing is left to show, so only a newer state or a wrong mark leads to another write.
 */
function afterPropertyFailure(row: Notification, reason: Reason, at: Instant): Notification {
  const delayMs = Math.min(PROPERTY_RETRY.firstMs * 2 ** (row.attempts - 1), PROPERTY_RETRY.longestMs);
  const shown = reason === JIRA_FORBIDS ? row.wanted : row.shown;
  return { ...row, shown, retryAt: at + delayMs, progress: { status: 'dead', reason } };
}

/**
 * Notes that the record has a newer state to show. A failed property write is retried immediately. Another failure is
 * reported as new, because the old value may have been correct until now.
 */
export const withWantedSequence = (row: Notification, wanted: number): Notification =>
  isPropertyLate(row)
    ? { ...row, wanted, attempts: 0, retryAt: 0, reported: undefined, isDismissed: undefined }
    : { ...row, wanted };

/**
 * Whether the pending post replaces a message that can't be updated. It is needed even once the row is obsolete,
 * because the old message still shows its buttons.
 */
export const replacesLost = ({ progress, lost }: Notification): boolean =>
  lost !== undefined && progress.status === 'pending' && progress.fallback === undefined;

/**
 * For a reader who is asked again. Restarts delivery if their earlier message could be neither updated nor replaced. A
 * request that never arrived is reported again, because its notice may have been dropped in the meantime.
 */
export function reopenDeadRequest(row: Notification): Notification {
  if (row.progress.status === 'dead' && wasPosted(row) && !isUpdateLate(row))
    return { ...row, attempts: 0, retryAt: 0, progress: { status: 'pending' } };
  return row.reported?.asks ? { ...row, reported: { ...row.reported, asks: false } } : row;
}

const wasPosted = ({ slack, lost }: Notification): boolean => slack?.posted !== undefined || lost !== undefined;

export function suppress(row: Notification, reason: Reason): Notification {
  const { claim: _, ...rest } = row;
  const fallback = row.progress.status === 'pending' ? row.progress.fallback : undefined;
  return { ...rest, progress: { status: 'suppressed', reason, fallback } };
}

/** Resumes a suppressed row on the route where it left off, so that nothing is posted twice. */
export function revive(row: Notification): Notification {
  if (row.progress.status !== 'suppressed') return row;
  return { ...row, attempts: 0, progress: { status: 'pending', fallback: row.progress.fallback } };
}

function deliveredProgress(progress: DeliveryProgress): DeliveryProgress {
  switch (progress.status) {
    case 'pending':
      return progress.fallback === undefined
        ? { status: 'sent' }
        : { status: 'fallen-back', reason: progress.fallback };
    case 'sent':
    case 'updated':
      return { status: 'updated' };
    case 'fallen-back':
    case 'suppressed':
    case 'dead':
      return progress;
  }
}
