import { isHeld, takeClaim } from '../../base/runtime/claim';
import type { RetryDecision } from '../../base/runtime/judge';
import type { Instant } from '../../base/shared/brand';
import { isAboutWorkspace } from '../../clients/slack/core/codes';
import type { Person } from '../../site/people/core/model';
import { CLOSED_SINCE } from '../../site/subjects/core/closure';
import { type ChannelRequestState, chooseChannelOrDirect, TOLD_IN_CHANNEL } from './channel/membership';
import { fallBackToDirect } from './channel/requests';
import { dropOldMessage, hasOldMessageTo, restoreOldMessage } from './cut-off';
import { IN_SHADOW } from './delivery';
import { withFailedWrite } from './failures/failed-writes';
import type { DeliveryRoute } from './mechanism';
import { markRetracted, restoreRetracted } from './misdelivered';
import {
  CLOSING_EMAIL,
  type DeliveryProgress,
  isChannelNotice,
  NO_EMAIL_COPY,
  type Notification,
  type Operation,
  type Reason,
  SLACK_COPY,
} from './model';
import {
  isEmailOnly,
  isPropertyLate,
  isUnreachable,
  isUpdateLate,
  NOT_SEEN,
  startsWithEmail,
  TOO_MANY,
} from './next-action';
import { hasWaitedInVain, waitsForService } from './waiting';

/**
 * How a notification's row changes during delivery. It gets a route (`withRoute`, `withSlackUser`), is claimed for one
 * attempt (`markClaimed`), and then records the result (`markDelivered`, `markFailed`). If a route fails for good,
 * `giveUpRoute` moves on to the next. The verdict `unknown` for a post or an email also ends its route.
 *
 * A row with `isOwedInSlack` is the exception throughout: it has arrived by email, and an admin has asked to post it in
 * Slack too. If that fails, the email stands.
 *
 * Four fields remember earlier trouble:
 * - `progress.fallback`: why Slack failed, so that email is next. For a channel, direct messages are next.
 * - `mailRefused`: why email failed for a reader who prefers it, so that Slack is next.
 * - `unanswered`: an email was never confirmed, and may have arrived.
 * - `lost`: the row's earlier messages, which Slack refused to update.
 */

const UPDATE_RETRY_MS = 5_000;
const LONGEST_RETRY_MS = 900_000;
/** About two and a half hours. */
const MAX_REPEATS = 18;
/** An update that the whole workspace refuses is tried every hour, so this is about three days. */
const MAX_REFUSED_UPDATES = 72;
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
  const canChooseRoute = isPendingOnFirstRoute(row) && !isEmailOnly(row) && !wasTried(row);
  return canChooseRoute && row.route !== route ? { ...row, route } : row;
}

/** Whether no route has been chosen or tried for the row yet. */
export const isUnaddressed = (row: Notification): boolean =>
  isPendingOnFirstRoute(row) && !wasTried(row) && row.slack === undefined && row.waitsFor === undefined;

const isPendingOnFirstRoute = ({ progress }: Notification): boolean =>
  progress.status === 'pending' && progress.fallback === undefined;

const wasTried = (row: Notification): boolean =>
  row.attempts > 0 || row.unanswered || row.mailRefused !== undefined || wasPosted(row);

/**
 * Stores the reader's Slack user before the post, so that a click can be checked against it even if Slack never
 * confirms the post. A person without a Slack user gets an email right away, and a person who was asked in a channel
 * may need no message at all.
 */
export function withSlackUser(
  row: Notification,
  person: Person | undefined,
  channelRequest?: ChannelRequestState,
): Notification {
  if (row.isOwedInSlack) return withSlackUserAfterEmail(row, person);
  return withFirstSlackUser(row, person, channelRequest);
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
  const { claim: _, isOwedInSlack: __, ...unclaimed } = row;
  return { ...unclaimed, attempts: 0, retryAt: 0, progress: { status: 'fallen-back', reason } };
}

function withFirstSlackUser(
  row: Notification,
  person: Person | undefined,
  channelRequest?: ChannelRequestState,
): Notification {
  const needsSlackUser = row.recipient !== undefined && isPendingOnFirstRoute(row) && !startsWithEmail(row);
  if (!needsSlackUser || person === undefined) return row;

  const { slack } = person;
  if (slack.type === 'unresolved') return row;
  if (slack.type === 'none') return { ...row, progress: fallBackToEmail(row, slack.reason) };
  if (row.slack?.user === slack.user && row.slack.team === slack.team) return row;
  const reader = { team: slack.team, user: slack.user };
  if (hasOldMessageTo(row, reader)) return restoreOldMessage(row, 'sent');
  const restored = restoreRetracted(row, reader);
  if (restored !== undefined) return restored;

  const addressed = { ...row, slack: reader };
  const choice = chooseChannelOrDirect(addressed, channelRequest);
  if (choice === undefined) return addressed;
  if ('directly' in choice) return { ...addressed, directly: choice.directly };
  // For "both", the channel message counts as the Slack part, so only the email is left to send.
  return row.route === 'both' ? { ...row, route: 'email-first' } : suppress(addressed, TOLD_IN_CHANNEL);
}

/** Delays the row without counting an attempt, because none could succeed before `until`. */
export const postpone = (row: Notification, until: Instant): Notification => ({ ...row, retryAt: until });

export const markClaimed = (row: Notification, doing: Operation, at: Instant): Notification => ({
  ...row,
  claim: takeClaim(doing, at),
  redraw: row.redraw === undefined ? undefined : 'begun',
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
  if (row.claim?.doing === 'reword') return endRewording(row);
  if (row.claim?.doing === 'direct' && isChannelNotice(row)) return suppress(row, IN_SHADOW);
  const { claim: _, isOwedInSlack: __, waitingSince: ___, ...unclaimed } = row;
  // A "late" row is dead, but its update or property was still being retried.
  const hasCaughtUp = isUpdateLate(row) || isPropertyLate(row);
  const progress: DeliveryProgress = hasCaughtUp ? { status: 'updated' } : deliveredProgress(row.progress);
  const delivered = { ...unclaimed, shown, asks, attempts: 0, retryAt: 0, progress, hidden, digest };
  const mayHaveNewPost = row.claim?.doing !== 'email' || ('reason' in progress && progress.reason === NOT_SEEN);
  return mayHaveNewPost
    ? dropOldMessage({ ...delivered, slack: slack ?? row.slack })
    : restoreOldMessage(delivered, 'fallen-back');
}

/** The mention has reached its reader, so the row keeps its status however the edit went. */
function endRewording({ claim: _, isRewordOwed: __, waitingSince: ___, ...row }: Notification): Notification {
  return { ...row, attempts: 0, retryAt: 0 };
}

/**
 * Applies the verdict from `runtime/judge` after a failed attempt. `isAwaited` is whether the reader can still respond.
 */
export function markFailed(
  { waitingSince, ...row }: Notification,
  verdict: Exclude<RetryDecision, { type: 'again' }>,
  at: Instant,
  isAwaited = row.asks,
): Notification {
  const { claim, ...unclaimed } = row;
  switch (verdict.type) {
    case 'later':
      return retryLater(unclaimed, verdict, waitingSince ?? at);
    case 'give-up':
      if (isHarmlessRefusal(row, verdict.reason)) return suppress(row, verdict.reason);
      // An update is safe to repeat, so it is retried for longer than a post.
      return (claim?.doing === 'update' || claim?.doing === 'reword') && verdict.reason === TOO_MANY
        ? scheduleRepeat(row, at)
        : giveUpRoute(row, verdict.reason, at, isAwaited);
    case 'unknown':
      return claim?.doing === 'post' || claim?.doing === 'email'
        ? giveUpRoute(row, NOT_SEEN, at, isAwaited)
        : scheduleRepeat(row, at);
  }
}

function retryLater(
  row: Notification,
  { dueAt, failed, waitsFor }: Extract<RetryDecision, { type: 'later' }>,
  waitingSince: Instant,
): Notification {
  // Waiting is no failure, so it takes back the attempt that the claim counted.
  const delayed = { ...row, retryAt: dueAt, attempts: failed ? row.attempts : row.attempts - 1 };
  return waitsFor === undefined ? delayed : { ...delayed, waitsFor, waitingSince, wasInterrupted: true };
}

/** Jira can email about a list of work items only if the reader can open one of them. */
const NOTHING_VISIBLE: readonly Reason[] = ['reader-without-access', 'needs-mail-api'];

/** The reason stored when an action is skipped because another decision overruled its outcome. */
export const OVERRULED = 'overruled';
/** The reason stored when an action has waited for so long that its outcome no longer counts. */
export const OUTCOME_ENDED = 'outcome-ended';

/** Whether the refusal leaves nothing to repair, so that the row is suppressed instead of reported as failed. */
function isHarmlessRefusal({ topic }: Notification, reason: Reason): boolean {
  const isActionOutdated = [CLOSED_SINCE, OVERRULED, OUTCOME_ENDED].includes(reason);
  const isClosingEmailWithoutAccess = topic === CLOSING_EMAIL && NOTHING_VISIBLE.includes(reason);
  return isActionOutdated || isClosingEmailWithoutAccess;
}

/** Repeats an idempotent action with growing delays, up to `MAX_REPEATS` times. */
function scheduleRepeat(row: Notification, at: Instant): Notification {
  if (row.attempts >= MAX_REPEATS) return giveUpRoute(row, TOO_MANY, at);
  const { claim: _, ...unclaimed } = row;
  return { ...unclaimed, retryAt: at + Math.min(UPDATE_RETRY_MS * 2 ** (row.attempts - 1), LONGEST_RETRY_MS) };
}

/**
 * Moves on to the next route: from Slack to email, or from a channel to direct messages. Marks the row dead if no route
 * is left.
 */
export function giveUpRoute(row: Notification, reason: Reason, at: Instant, isAwaited = row.asks): Notification {
  if (row.claim?.doing === 'retract') return markRetracted(row);
  if (row.claim?.doing === 'reword') return endRewording(row);
  if (row.isOwedInSlack) return keepEmail(row, reason);

  const { claim, ...unclaimed } = row;
  if (claim?.doing === 'update') return afterUpdateFailure(unclaimed, reason, at, isAwaited);
  if (claim?.doing === 'property' || claim?.doing === 'effect') return withFailedWrite(unclaimed, reason, at);
  // The row's delivery is already over, so it keeps its status and only stops being due.
  if (row.progress.status !== 'pending')
    return { ...unclaimed, shown: row.wanted, redraw: undefined, attempts: 0, retryAt: 0 };

  const hasFallbackFailed = row.progress.fallback !== undefined;
  const isRepostOfEndedRequest = row.lost !== undefined && !isAwaited;
  if (hasFallbackFailed || isRepostOfEndedRequest)
    return { ...unclaimed, progress: { ...row.progress, status: 'dead', reason } };
  return afterFirstRouteFailure(unclaimed, reason, at);
}

function afterFirstRouteFailure(row: Notification, reason: Reason, at: Instant): Notification {
  if (row.kind === 'channel-request') return fallBackToDirect(row, reason, at);
  // A person's other route needs the same answers. A list still has to hand its lines back to their rows.
  if (hasWaitedInVain(reason) && row.kind !== 'list') return { ...row, progress: { status: 'dead', reason } };
  if (startsWithEmail(row)) return afterEmailFailure(row, reason, at);
  const hasSingleRoute = row.recipient === undefined || row.topic === SLACK_COPY;
  if (hasSingleRoute) return { ...row, progress: { status: 'dead', reason } };
  return { ...row, attempts: 0, retryAt: at, progress: fallBackToEmail(row, reason) };
}

/** Falls back to email, unless an earlier email may already have arrived. */
const fallBackToEmail = ({ mailRefused, unanswered }: Notification, reason: Reason): DeliveryProgress =>
  mailRefused !== undefined && unanswered ? { status: 'dead', reason } : { status: 'pending', fallback: reason };

/** Falls back to Slack if the site allows it, even if the email may have arrived. */
function afterEmailFailure(row: Notification, reason: Reason, at: Instant): Notification {
  if (row.isCopy && reason === 'no-mail-api') return suppress(row, NO_EMAIL_COPY);
  if (row.route !== 'email-first') return { ...row, progress: { status: 'dead', reason } };
  const unanswered = reason === NOT_SEEN || row.unanswered;
  return { ...row, route: undefined, mailRefused: reason, unanswered, attempts: 0, retryAt: at };
}

/** Replaces a message that Slack refuses to update, unless it was deleted and no longer needs a response. */
function afterUpdateFailure(row: Notification, reason: Reason, at: Instant, isAwaited: boolean): Notification {
  // Only refusals add up. Without a connection nothing is tried, and an outage ends by itself.
  const refusals = isAboutWorkspace(reason) ? row.attempts : 0;
  const isLate = row.slack?.posted !== undefined && isUnreachable(reason) && refusals <= MAX_REFUSED_UPDATES;
  const untilConnected = { attempts: refusals, retryAt: WHEN_CONNECTED };
  // Only this status says that the reader has an email, so it stays.
  const wasEmailed = row.progress.status === 'fallen-back' && row.recipient !== undefined && row.kind !== 'list';
  if (wasEmailed) return isLate ? { ...row, ...untilConnected } : loseMessageBesideEmail(row, isAwaited);

  const dead: Notification = { ...row, attempts: 0, retryAt: 0, progress: { status: 'dead', reason } };
  if (isLate) return { ...dead, ...untilConnected };
  if (row.slack?.posted === undefined || (DELETED.includes(reason) && !isAwaited)) return dead;

  const { posted, ...place } = row.slack;
  const lost = [...(row.lost ?? []), posted];
  const reposted: Notification = { ...dead, slack: place, lost, retryAt: at, progress: { status: 'pending' } };
  return lost.length > MAX_REPLACED ? giveUpRoute(reposted, reason, at, isAwaited) : reposted;
}

/** Stops updating the message. An open request is posted again, as if an admin had sent it to Slack. */
function loseMessageBesideEmail(row: Notification, isAwaited: boolean): Notification {
  const atRest = { ...row, shown: row.wanted, redraw: undefined, attempts: 0, retryAt: 0 };
  if (row.slack?.posted === undefined) return atRest;
  const { posted, ...place } = row.slack;
  const lost = [...(row.lost ?? []), posted];
  return { ...atRest, slack: place, lost, isOwedInSlack: (isAwaited && lost.length <= MAX_REPLACED) || undefined };
}

/**
 * Notes that the record has a newer state to show. A failed property write is retried immediately. Another failure is
 * reported as new, because the old value may have been correct until now.
 */
export function withWantedSequence(row: Notification, wanted: number): Notification {
  if (isPropertyLate(row))
    return { ...row, wanted, attempts: 0, retryAt: 0, reported: undefined, isDismissed: undefined };
  // Perhaps only the state field has failed, which must not delay the property.
  const hasFailedWrite = row.kind === 'state-property' && (row.attempts > 0 || waitsForService(row));
  // A new event suggests that the outage is over.
  const hasWaitingUpdate = row.progress.status !== 'pending' && waitsForService(row);
  return hasFailedWrite || hasWaitingUpdate ? { ...row, wanted, retryAt: 0 } : { ...row, wanted };
}

/**
 * Whether the pending post replaces a message that can't be updated. It is needed even once the row is obsolete,
 * because the old message still shows its buttons.
 */
export const replacesLost = (row: Notification): boolean => row.lost !== undefined && isPendingOnFirstRoute(row);

/**
 * For a reader who is asked again. Restarts delivery if their earlier message could be neither updated nor replaced. A
 * request that never arrived is reported again, because its notice may have been dropped in the meantime.
 */
export function reopenDeadRequest(row: Notification): Notification {
  const hasLostItsMessage = row.progress.status === 'dead' && wasPosted(row) && !isUpdateLate(row);
  if (hasLostItsMessage) return { ...row, attempts: 0, retryAt: 0, progress: { status: 'pending' } };
  // Clearing `reported.asks` makes `awaitsReport` true again.
  return row.reported?.asks ? { ...row, reported: { ...row.reported, asks: false } } : row;
}

const wasPosted = ({ slack, lost }: Notification): boolean => slack?.posted !== undefined || lost !== undefined;

export function suppress(row: Notification, reason: Reason): Notification {
  const { claim: _, waitingSince: __, ...unclaimed } = row;
  const fallback = row.progress.status === 'pending' ? row.progress.fallback : undefined;
  return { ...unclaimed, progress: { status: 'suppressed', reason, fallback } };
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
