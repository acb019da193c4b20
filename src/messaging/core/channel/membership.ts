import { type AccountId, type Instant, isExternal, type PersonId, type SlackUserId } from '../../../base/shared/brand';
import type { Person } from '../../../site/people/core/model';
import type { MessageDestination } from '../delivery';
import type { Audience, ChannelMessage, Notification, PlannedNotification, Reason } from '../model';
import type { Snapshot } from '../notifier';
import { reachesChannel } from './requests';

/**
 * Decides whom a channel request reaches. A direct message is skipped only if the step is channel-only and the post
 * mentions the person, who is a channel member.
 *
 * The channel request's row stores in `audience` which of the people asked are members. Each person has a row too. It
 * is suppressed with `TOLD_IN_CHANNEL` if the post is enough, or says in `directly` why it isn't.
 */

export const TOLD_IN_CHANNEL: Reason = 'told-in-channel';
export const NOT_IN_CHANNEL: Reason = 'not-in-channel';
export const NOT_MENTIONED: Reason = 'not-mentioned';
const ASKED_LATER: Reason = 'asked-later';
/**
 * Rows created within this time count as one batch: a single invocation writes the rows of people who are asked
 * together.
 */
export const SAME_BATCH_MS = 10_000;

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
