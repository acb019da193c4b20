import { type AccountId, type Instant, isExternal, type PersonId, type SlackUserId } from '../../base/shared/brand';
import type { Person } from '../../site/people/core/model';
import { deliveryFor, IN_SHADOW, type MessageDestination, type Site } from './delivery';
import { channelRequestKey } from './keys';
import type { Audience, ChannelMessage, Notification, PlannedNotification, Reason } from './model';
import type { Snapshot } from './notifier';

/**
 * People can be asked in a channel, directly, or both. There is one row for the channel request and one for each person
 * asked. A direct message is skipped only if the step is channel-only and the post mentions the person, who is a
 * channel member.
 *
 * Replies in the request's thread have the kind `channel-outcome`. One with a topic reports progress, such as a
 * decision, and one without reports the outcome. A reply's parent is the channel request of its step and round.
 */

export const TOLD_IN_CHANNEL: Reason = 'told-in-channel';
export const NOT_IN_CHANNEL: Reason = 'not-in-channel';
export const NOT_MENTIONED: Reason = 'not-mentioned';
const ASKED_LATER: Reason = 'asked-later';
const NOT_ASKED_IN_CHANNEL: Reason = 'not-asked-in-channel';
/**
 * Rows created within this time count as one batch: a single invocation writes the rows of people who are asked
 * together.
 */
export const SAME_BATCH_MS = 10_000;
/** Delays the fallback to direct messages, to allow time for each person's row to be written. */
const DIRECT_AFTER_MS = 2_000;

/** Returns the stored row of a planned notification, if there is one. */
export type FindRow = (planned: PlannedNotification) => Notification | undefined;

export const isInChannel = ({ kind }: PlannedNotification): boolean =>
  kind === 'channel-request' || kind === 'channel-outcome';

export function destinationOf({ groupOf }: Snapshot, { step }: PlannedNotification, site: Site): MessageDestination {
  const group = groupOf(step);
  return group === undefined ? { mode: 'direct' } : deliveryFor(group.delivery, site);
}

/** The channel requests on which these rows depend. */
export function channelRequestsFor(
  { groupOf }: Snapshot,
  all: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const askedSteps = new Set(all.flatMap(({ kind, step }) => (kind === 'request' ? [step] : [])));
  return [...askedSteps].flatMap((step) => {
    const group = groupOf(step);
    return group === undefined ? [] : [channelRequestKey({ step, round: group.round })];
  });
}

/**
 * The channel requests that exist or have to be created. A step that started with direct messages keeps using them, so
 * that changing the setting does not ask people twice.
 */
export function openChannelRequests(
  snapshot: Snapshot,
  all: readonly PlannedNotification[],
  { site, existing }: { site: Site; existing: FindRow },
): readonly PlannedNotification[] {
  // The channel row is written first. If only a person's row exists, the step started with direct messages.
  const isAskedDirectly = ({ step, round }: PlannedNotification) =>
    all.some((row) => row.kind === 'request' && row.step === step && row.round === round && existing(row));
  return all.filter((planned) => {
    if (planned.kind !== 'channel-request') return false;
    if (existing(planned) !== undefined) return true;
    return destinationOf(snapshot, planned, site).mode !== 'direct' && !isAskedDirectly(planned);
  });
}

const reportsOutcome = (reply: PlannedNotification): boolean => reply.topic === undefined;

const parentOf = (reply: PlannedNotification, existing: FindRow): Notification | undefined =>
  existing(channelRequestKey(reply));

const channelOfReply = (reply: PlannedNotification, existing: FindRow): string | undefined =>
  postedChannelOf(parentOf(reply, existing));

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

/** The requests that `openChannelOutcomes` and `threadRequestOf` look up for these rows. */
export const parentRequestsOf = (all: readonly PlannedNotification[]): readonly PlannedNotification[] =>
  all.filter(({ kind }) => kind === 'channel-outcome').flatMap(possibleParentsOf);

/**
 * The channel replies that exist or have to be created. Each channel hears the outcome once: either in the closing
 * reply, which reports the last decision along with the outcome, or in a reply of its own.
 */
export function openChannelOutcomes(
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

/** Whether Slack never confirmed this post, a click has revealed where it is, and it hasn't been redrawn since. */
export const isJustRevealed = (request: Notification | undefined): boolean =>
  request?.slack?.posted !== undefined && request.sent === undefined && request.shown === 0;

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

/** Whether the message is in the channel or may still be posted there. */
function reachesChannel({ progress }: Notification): boolean {
  switch (progress.status) {
    case 'pending':
      return progress.fallback === undefined;
    case 'sent':
    case 'updated':
      return true;
    case 'fallen-back':
    case 'dead':
    case 'suppressed':
      return false;
  }
}

/** Sets the channel before the first post. The row keeps that channel even if the settings change later. */
export function withChannel(row: Notification, destination: MessageDestination | undefined, at: Instant): Notification {
  const isNew = row.progress.status === 'pending' && row.progress.fallback === undefined && row.slack === undefined;
  if (!isNew || destination === undefined || destination.mode === 'direct') return row;
  // In shadow mode, Baton only records what it would have posted. That is due at once, before anyone decides.
  if (destination.shadow !== undefined)
    return { ...fallBackToDirect(row, IN_SHADOW, at), slack: destination.shadow, retryAt: at };
  return destination.place.ok
    ? { ...row, slack: destination.place.value }
    : fallBackToDirect(row, destination.place.error, at);
}

/** Marks the channel as unusable, so that each person gets a direct message instead. */
export const fallBackToDirect = (row: Notification, reason: Reason, at: Instant): Notification => ({
  ...row,
  attempts: 0,
  retryAt: at + DIRECT_AFTER_MS,
  progress: { status: 'pending', fallback: reason },
});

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

/** A channel request. `isEnough` is true if the step asks only in the channel, without direct messages. */
export type ChannelRequestState = { readonly row: Notification; readonly isEnough: boolean };

/**
 * In a channel-only step, decides whether the post is enough for this person, or why they need a direct message. Slack
 * doesn't notify anyone of an edit, so people who are asked later need one, as do people who are not in the channel.
 * Returns undefined if there is nothing to choose, and the row is sent as usual.
 */
export function chooseChannelOrDirect(
  row: Notification,
  channelRequest: ChannelRequestState | undefined,
): { readonly inChannel: true } | { readonly directly: Reason } | undefined {
  if (channelRequest === undefined || !channelRequest.isEnough || row.recipient === undefined) return undefined;
  if (row.kind !== 'request' || row.directly !== undefined) return undefined;
  if (!reachesChannel(channelRequest.row) || channelRequest.row.slack?.team !== row.slack?.team) return undefined;
  if (row.createdAt - channelRequest.row.createdAt > SAME_BATCH_MS) return { directly: ASKED_LATER };
  const isMember = channelRequest.row.audience?.members.some((account) => account === row.recipient) === true;
  if (!isMember) return { directly: NOT_IN_CHANNEL };
  const isLeftOut = unmentionedMembers(channelRequest.row).some((account) => account === row.recipient);
  return isLeftOut ? { directly: NOT_MENTIONED } : { inChannel: true };
}

/**
 * The channel members that a posted request didn't mention, for example because the site's template names no approvers.
 */
export function unmentionedMembers({ audience, sent }: Notification): readonly AccountId[] {
  const mentioned = sent?.mentioned;
  return mentioned === undefined ? [] : (audience?.members ?? []).filter((account) => !mentioned.includes(account));
}

/**
 * Gives this person a direct message because the channel didn't reach them. Returns the same row if nothing changes.
 */
export function requireDirectMessage(row: Notification, reason: Reason, at: Instant): Notification {
  const { progress, recipient } = row;
  if (row.directly !== undefined || recipient === undefined || isExternal(recipient)) return row;
  if (progress.status === 'suppressed' && progress.reason === TOLD_IN_CHANNEL) {
    return { ...row, directly: reason, attempts: 0, retryAt: at, progress: { status: 'pending' } };
  }
  // A row that has no route yet is marked, so that it isn't left to the channel later.
  const isUndelivered = progress.status === 'pending' || progress.status === 'suppressed';
  const isUnrouted = isUndelivered && progress.fallback === undefined && row.slack === undefined;
  return isUnrouted ? { ...row, directly: reason } : row;
}

/** A person who is asked in a channel, with their Slack user in that workspace. */
export type ChannelReader = { readonly account: AccountId; readonly user: SlackUserId };

/** The request's channel, and the people whose membership still has to be checked with Slack. */
export function unknownMembers(
  snapshot: Snapshot,
  request: PlannedNotification,
  {
    row,
    destination,
    personOf,
    isUnrouted,
  }: {
    row: Notification | undefined;
    destination: MessageDestination;
    personOf: (id: AccountId) => Person | undefined;
    /** Whether it is still undecided how this person will be notified. */
    isUnrouted: (id: PersonId) => boolean;
  },
): { readonly place: ChannelMessage; readonly people: readonly ChannelReader[] } | undefined {
  const group = snapshot.groupOf(request.step);
  const place = placeOf(row, destination);
  if (group === undefined || place === undefined || snapshot.obsoleteReason(request) !== undefined) return undefined;

  const isPosted = row?.slack?.posted !== undefined;
  const people = [...group.readers.keys()].flatMap((account) => {
    if (isExternal(account) || isMembershipKnown(row?.audience, account)) return [];
    // After the post, it is too late for a mention. Membership then matters only for choosing a person's route.
    if (isPosted && !isUnrouted(account)) return [];
    const slack = personOf(account)?.slack;
    return slack?.type === 'user' && slack.team === place.team ? [{ account, user: slack.user }] : [];
  });
  return people.length === 0 ? undefined : { place, people };
}

/** The channel that the request is in or will go to. Undefined if Baton can't use it. */
function placeOf(row: Notification | undefined, destination: MessageDestination): ChannelMessage | undefined {
  if (row !== undefined && row.progress.status !== 'suppressed' && !reachesChannel(row)) return undefined;
  if (row?.slack?.channel !== undefined) return row.slack;
  return destination.mode !== 'direct' && destination.place.ok ? destination.place.value : undefined;
}

/**
 * Adds newly checked people to the audience. Earlier results are kept, because they determined how people were
 * notified. Returns the same row if nothing is new.
 */
export function withAudience(row: Notification, found: Audience | undefined): Notification {
  const { members, others } = row.audience ?? { members: [], others: [] };
  const isNew = (account: AccountId) => !isMembershipKnown(row.audience, account);
  const added = { members: found?.members.filter(isNew) ?? [], others: found?.others.filter(isNew) ?? [] };
  if (added.members.length + added.others.length === 0) return row;
  return { ...row, audience: { members: [...members, ...added.members], others: [...others, ...added.others] } };
}

const isMembershipKnown = (audience: Audience | undefined, account: AccountId): boolean =>
  audience !== undefined && (audience.members.includes(account) || audience.others.includes(account));
