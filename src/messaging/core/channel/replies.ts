import type { Site } from '../delivery';
import { channelRequestKey } from '../keys';
import type { ChannelMessage, Notification, PlannedNotification, Reason } from '../model';
import type { Snapshot } from '../notifier';
import { type FindRow, reachesChannel } from './requests';

/**
 * Replies in a request's thread have the kind `channel-outcome`. One with a topic reports progress, such as a decision,
 * and one without reports the outcome. A reply's parent is the channel request of its step and round.
 *
 * If Legal and then Finance were asked in the same channel, an outcome is planned under both requests, and this file
 * keeps one. `existing` returns a notification's stored row. On a request's row, `claim` means that an invocation is
 * sending it right now, and `slack.posted` that its thread exists.
 */

const NOT_ASKED_IN_CHANNEL: Reason = 'not-asked-in-channel';

const reportsOutcome = (reply: PlannedNotification): boolean => reply.topic === undefined;

const parentOf = (reply: PlannedNotification, existing: FindRow): Notification | undefined =>
  existing(channelRequestKey(reply));

/** A stored outcome counts for the thread that it falls back to, or that thread would get a second one. */
const channelOfReply = (reply: PlannedNotification, existing: FindRow): string | undefined =>
  postedChannelOf(existing(reply) === undefined ? parentOf(reply, existing) : threadRequestOf(reply, existing));

/** A reply goes under its parent. If that never arrives, an outcome can go under the request of the round before. */
function possibleParentsOf(reply: PlannedNotification): readonly PlannedNotification[] {
  const parent = channelRequestKey(reply);
  const canFallBack = reportsOutcome(reply) && reply.round > 0;
  return canFallBack ? [parent, channelRequestKey({ ...reply, round: reply.round - 1 })] : [parent];
}

/** The request in whose thread the reply belongs. */
export const threadRequestOf = (reply: PlannedNotification, existing: FindRow): Notification | undefined =>
  possibleParentsOf(reply)
    .map((parent) => existing(parent))
    .find((request) => request !== undefined && (isPostedOrPosting(request) || reachesChannel(request)));

/** The requests that `selectChannelReplies` and `threadRequestOf` look up for these rows. */
export const parentRequestsOf = (all: readonly PlannedNotification[]): readonly PlannedNotification[] =>
  all.filter(({ kind }) => kind === 'channel-outcome').flatMap(possibleParentsOf);

/**
 * The channel replies that exist or have to be created. Each channel hears the outcome once: either in the closing
 * reply, which reports the last decision along with the outcome, or in a reply of its own.
 */
export function selectChannelReplies(
  all: readonly PlannedNotification[],
  existing: FindRow,
  isClosingReply: Snapshot['isClosingReply'] = () => false,
): readonly PlannedNotification[] {
  const replies = withoutRepeatedReplies(all, existing);
  const closing = replies.find((reply) => isClosingReply(reply) && existing(reply)?.progress.status !== 'suppressed');
  if (closing === undefined) return replies;
  const channel = channelOfReply(closing, existing);
  const outcome = replies.find((reply) => reportsOutcome(reply) && channelOfReply(reply, existing) === channel);
  if (outcome === undefined) return replies;

  // The closing reply is enough once its thread exists. Until then, keep the outcome, which can use an earlier thread.
  const isClosingEnough = existing(outcome) === undefined && parentOf(closing, existing)?.slack?.posted !== undefined;
  const redundant = isClosingEnough ? outcome : closing;
  return replies.filter((reply) => reply !== redundant || existing(reply) !== undefined);
}

/** The same reply may be planned under several requests. Keeps the one that is already stored, or else chooses one. */
function withoutRepeatedReplies(
  all: readonly PlannedNotification[],
  existing: FindRow,
): readonly PlannedNotification[] {
  const replies = all.filter(({ kind }) => kind === 'channel-outcome');
  return replies.filter((reply) => {
    if (existing(reply) !== undefined) return true;
    const channel = channelOfReply(reply, existing);
    if (channel === undefined) return false;
    if (reportsOutcome(reply)) return reply === chooseOutcomeReply(channel, replies, existing);

    // Progress is posted once, under the last request of its own step.
    const sameProgress = replies.filter(({ step, topic }) => step === reply.step && topic === reply.topic);
    return sameProgress.every((candidate) => candidate.round <= reply.round && !existing(candidate));
  });
}

/** The outcome goes under the channel's last request. Returns undefined if the channel already has its reply. */
function chooseOutcomeReply(
  channel: string,
  replies: readonly PlannedNotification[],
  existing: FindRow,
): PlannedNotification | undefined {
  const candidates = replies.filter((reply) => reportsOutcome(reply) && channelOfReply(reply, existing) === channel);
  if (candidates.some((reply) => existing(reply) !== undefined)) return undefined;

  // A request that hasn't been posted yet will be suppressed along with its reply, so prefer one that was posted.
  const withStartedPost = candidates.filter((reply) => isPostedOrPosting(parentOf(reply, existing)));
  // A post that is under way may still fail, so prefer a reply that is sure to have a thread.
  const withSureThread = withStartedPost.filter((reply) =>
    possibleParentsOf(reply).some((parent) => existing(parent)?.slack?.posted),
  );
  return withSureThread.at(-1) ?? withStartedPost.at(-1) ?? candidates.at(-1);
}

/** Whether the request has been posted or is being posted. */
const isPostedOrPosting = (request: Notification | undefined): boolean =>
  request?.slack?.posted !== undefined || request?.claim !== undefined;

/** The request's workspace and channel, or undefined if it was not posted and never will be. */
function postedChannelOf(request: Notification | undefined): string | undefined {
  const slack = request?.slack;
  if (request === undefined || slack?.channel === undefined) return undefined;
  const isPosted = isPostedOrPosting(request) || reachesChannel(request);
  return isPosted ? `${slack.team}:${slack.channel.id}` : undefined;
}

/**
 * Attaches a reply to the request's thread once the request has been posted. Suppresses the reply if the request will
 * never be posted, or wasn't confirmed. An outcome is still posted if a click then reveals the request.
 */
export function withThread(row: Notification, request: Notification | undefined): Notification {
  const { progress } = row;
  const isDropped = progress.status === 'suppressed' && progress.reason === NOT_ASKED_IN_CHANNEL;
  if (isDropped && reportsOutcome(row) && request?.slack?.posted !== undefined)
    return withThread({ ...row, attempts: 0, retryAt: 0, progress: { status: 'pending' } }, request);
  if (progress.status !== 'pending' || row.slack !== undefined) return row;
  const parent: ChannelMessage | undefined = request?.slack?.channel === undefined ? undefined : request.slack;
  if (parent?.posted !== undefined) {
    const { posted, ...place } = parent;
    return { ...row, slack: { ...place, thread: posted.ts } };
  }
  const mayBePosted = request !== undefined && (request.claim !== undefined || reachesChannel(request));
  return mayBePosted ? row : { ...row, progress: { status: 'suppressed', reason: NOT_ASKED_IN_CHANNEL } };
}

/** A reply belongs to its thread. Once an admin has removed that workspace, it isn't a failure that they could fix. */
export function dropIfThreadRemoved(row: Notification, { listed }: Site): Notification {
  const isRemoved = row.slack !== undefined && listed?.includes(row.slack.team) === false;
  if (!isRemoved || row.progress.status !== 'pending') return row;
  return { ...row, progress: { status: 'suppressed', reason: 'thread-removed' } };
}
