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
  const asked = new Set(all.flatMap(({ kind, step }) => (kind === 'request' ? [step] : [])));
  return [...asked].flatMap((step) => {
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
    all.some((each) => each.kind === 'request' && each.step === step && each.round === round && existing(each));
  return all.filter((each) => {
    if (each.kind !== 'channel-request') return false;
    if (existing(each) !== undefined) return true;
    return destinationOf(snapshot, each, site).mode !== 'direct' && !isAskedDirectly(each);
  });
}

/** An outcome falls back on the round before, if its own request was being posted but never arrived. */
const possibleParentsOf = (reply: PlannedNotification): readonly PlannedNotification[] =>
  (reply.topic === undefined && reply.round > 0 ? [reply, { ...reply, round: reply.round - 1 }] : [reply]).map(
    channelRequestKey,
  );

export const threadRequestOf = (reply: PlannedNotification, existing: FindRow): Notification | undefined =>
  possibleParentsOf(reply)
    .map((each) => existing(each))
    .find((request) => request !== undefined && (isPostedOrPosting(request) || reachesChannel(request)));

/** The requests that `openChannelOutcomes` and `threadRequestOf` look up for these rows. */
export const parentRequestsOf = (all: readonly PlannedNotification[]): readonly PlannedNotification[] =>
  all.filter(({ kind }) => kind === 'channel-outcome').flatMap(possibleParentsOf);

/** The channel replies that exist or have to be created. Each channel hears the outcome once. */
export function openChannelOutcomes(
  all: readonly PlannedNotification[],
  existing: FindRow,
  isClosingReply: Snapshot['isClosingReply'] = () => false,
): readonly PlannedNotification[] {
  const replies = placedReplies(all, existing);
  const closing = replies.find((each) => isClosingReply(each) && existing(each)?.progress.status !== 'suppressed');
  if (closing === undefined) return replies;
  const requestOf = (each: PlannedNotification) => existing(channelRequestKey(each));
  const channel = postedChannelOf(requestOf(closing));
  const outcome = replies.find((each) => each.topic === undefined && postedChannelOf(requestOf(each)) === channel);
  if (outcome === undefined) return replies;
  // Unlike the closing reply, the outcome can fall back on an earlier thread if the last request never arrives.
  const isClosingEnough = existing(outcome) === undefined && requestOf(closing)?.slack?.posted !== undefined;
  const needless = isClosingEnough ? outcome : closing;
  return replies.filter((each) => each !== needless || existing(each) !== undefined);
}

/**
 * Chooses the thread of each reply. If several steps asked in one channel, the outcome is posted
 * under the last request. Progress is posted once, under the last request of its own step.
 */
function placedReplies(all: readonly PlannedNotification[], existing: FindRow): readonly PlannedNotification[] {
  const outcomes = all.filter(({ kind }) => kind === 'channel-outcome');
  const requestOf = (each: PlannedNotification) => existing(channelRequestKey(each));
  const channelOf = (each: PlannedNotification) => postedChannelOf(requestOf(each));
  return outcomes.filter((each) => {
    if (existing(each) !== undefined) return true;
    const channel = channelOf(each);
    if (each.topic !== undefined) {
      const rounds = outcomes.filter(({ step, topic }) => step === each.step && topic === each.topic);
      return channel !== undefined && rounds.every((other) => other.round <= each.round && !existing(other));
    }
    const sameChannel = outcomes.filter((other) => other.topic === undefined && channelOf(other) === channel);
    if (channel === undefined || sameChannel.some((other) => existing(other) !== undefined)) return false;
    // A request that hasn't been posted yet will be suppressed along with its reply, so prefer one that was posted.
    const begun = sameChannel.filter((other) => isPostedOrPosting(requestOf(other)));
    // A post that is under way may still fail, which is safe only if there is a round to fall back on.
    const safe = begun.filter((other) => possibleParentsOf(other).some((parent) => existing(parent)?.slack?.posted));
    return each === (safe.at(-1) ?? begun.at(-1) ?? sameChannel.at(-1));
  });
}

/** Whether a click has revealed this unconfirmed post, and it hasn't been redrawn since. */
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
  // The row is due immediately, so that its text is recorded before anyone decides.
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
  if (isDropped && row.topic === undefined && request?.slack?.posted !== undefined)
    return withThread({ ...row, attempts: 0, retryAt: 0, progress: { status: 'pending' } }, request);
  if (progress.status !== 'pending' || row.slack !== undefined) return row;
  const asked: ChannelMessage | undefined = request?.slack?.channel === undefined ? undefined : request.slack;
  if (asked?.posted !== undefined) {
    const { posted, ...place } = asked;
    return { ...row, slack: { ...place, thread: posted.ts } };
  }
  const mayBePosted = request !== undefined && (request.claim !== undefined || reachesChannel(request));
  return mayBePosted ? row : { ...row, progress: { status: 'suppressed', reason: NOT_ASKED_IN_CHANNEL } };
}

/** A channel request. `isEnough` is true if the step asks only in the channel, without direct messages. */
export type ChannelRequestState = { readonly row: Notification; readonly isEnough: boolean };

/**
 * Decides whether a person needs a direct message in addition to the channel message, and why. Slack doesn't notify
 * anyone of an edit, so people who are asked later need one, as do people who are not in the channel.
 */
export function chooseChannelOrDirect(
  row: Notification,
  asked: ChannelRequestState | undefined,
): { readonly inChannel: true } | { readonly directly: Reason } | undefined {
  if (asked === undefined || !asked.isEnough || row.recipient === undefined) return undefined;
  if (row.kind !== 'request' || row.directly !== undefined) return undefined;
  if (!reachesChannel(asked.row) || asked.row.slack?.team !== row.slack?.team) return undefined;
  if (row.createdAt - asked.row.createdAt > SAME_BATCH_MS) return { directly: ASKED_LATER };
  const isMember = asked.row.audience?.members.some((each) => each === row.recipient) === true;
  if (!isMember) return { directly: NOT_IN_CHANNEL };
  const isLeftOut = unmentionedMembers(asked.row).some((each) => each === row.recipient);
  return isLeftOut ? { directly: NOT_MENTIONED } : { inChannel: true };
}

/**
 * The channel members that a posted request didn't mention, for example because the site's template names no approvers.
 */
export function unmentionedMembers({ audience, sent }: Notification): readonly AccountId[] {
  const mentioned = sent?.mentioned;
  return mentioned === undefined ? [] : (audience?.members ?? []).filter((each) => !mentioned.includes(each));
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
  const isOpen = progress.status === 'pending' || progress.status === 'suppressed';
  return isOpen && progress.fallback === undefined && row.slack === undefined ? { ...row, directly: reason } : row;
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

  // Only the first post notifies the people it mentions; an edit notifies no one.
  const isPosted = row?.slack?.posted !== undefined;
  const people = [...group.readers.keys()].flatMap((account) => {
    if (isExternal(account) || isKnown(row?.audience, account) || (isPosted && !isUnrouted(account))) return [];
    const slack = personOf(account)?.slack;
    return slack?.type === 'user' && slack.team === place.team ? [{ account, user: slack.user }] : [];
  });
  return people.length === 0 ? undefined : { place, people };
}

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
  const isNew = (each: AccountId) => !isKnown(row.audience, each);
  const more = { members: found?.members.filter(isNew) ?? [], others: found?.others.filter(isNew) ?? [] };
  if (more.members.length + more.others.length === 0) return row;
  return { ...row, audience: { members: [...members, ...more.members], others: [...others, ...more.others] } };
}

const isKnown = (audience: Audience | undefined, account: AccountId): boolean =>
  audience !== undefined && (audience.members.includes(account) || audience.others.includes(account));
