import { type AccountId, type Instant, isExternal } from '../../../base/shared/brand';
import type { People, SlackPair } from '../../../site/people/core/model';
import { withAudience } from '../../core/channel/membership';
import { withNoticeChannel } from '../../core/channel/notices';
import { dropIfThreadRemoved, threadRequestOf, withThread } from '../../core/channel/replies';
import { destinationOf, type FindRow, withChannel } from '../../core/channel/requests';
import type { Site } from '../../core/delivery';
import { withDisconnectedReason } from '../../core/failures/failure';
import { channelRequestKey } from '../../core/keys';
import { type Mechanism, routeFor } from '../../core/mechanism';
import { type Audience, isChannelNotice, type Notification, type PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { isUnaddressed, withRoute, withSlackUser } from '../../core/progress';
import { notificationKey } from '../store';

/** What a batch knows about where its notifications can go. */
export type AddressingFacts = {
  readonly snapshot: Snapshot;
  readonly site: Site;
  /** The notification's reader and the people that it names, with their Slack users. */
  readonly peopleFor: (planned: PlannedNotification) => People;
  readonly existing: FindRow;
  /** Which of the people asked are members of the channel, by the key of the channel request. */
  readonly audiences: ReadonlyMap<string, Audience>;
  /** The Slack users of the readers without an account, by the key of their new message. */
  readonly externalsInSlack: ReadonlyMap<string, SlackPair>;
};

/**
 * Returns a function that adds the destination to a row: a channel, a thread, or the reader's route and Slack user.
 * `readerChoice` is the reader's own choice between Slack and email.
 */
export function createAddresser(
  planned: PlannedNotification,
  facts: AddressingFacts,
  readerChoice: Mechanism | undefined,
): (row: Notification, at: Instant) => Notification {
  const { snapshot, site, peopleFor, existing } = facts;
  const destination = destinationOf(snapshot, planned, site);
  if (planned.kind === 'channel-request')
    return (row, at) => withAudience(withChannel(row, destination, at), audienceOf(planned, facts));
  if (planned.kind === 'channel-outcome')
    return (row) => dropIfThreadRemoved(withThread(row, threadRequestOf(planned, existing)), site);
  if (isChannelNotice(planned)) return (row) => withNoticeChannel(row, snapshot.noticeChannel ?? {}, site);

  const slack = facts.externalsInSlack.get(notificationKey(snapshot.record, planned));
  if (slack !== undefined) return (row) => (isUnaddressed(row) ? { ...row, slack } : row);

  const account = readerAccountOf(planned);
  const person =
    account === undefined ? undefined : withDisconnectedReason(peopleFor(planned).get(account), site.disconnected);
  const channelRow = findChannelRequest(planned.step, facts);
  const channelRequest = channelRow && {
    row: channelRow,
    // In a channel-only step, the post can replace the direct message, unless the reader may be an outsider.
    isEnough: destination.mode === 'channel' && !snapshot.outsiderCheckOf?.(planned),
  };
  const route = account === undefined ? undefined : routeFor(readerChoice, site.mechanism);
  return (row) => withSlackUser(withRoute(row, route), person, channelRequest);
}

/** Undefined for a channel message, a write on the subject, and a person without an Atlassian account. */
export const readerAccountOf = ({ recipient }: PlannedNotification): AccountId | undefined =>
  recipient === undefined || isExternal(recipient) ? undefined : recipient;

/** The channel request of the step's current round, with the members that this batch has found. */
function findChannelRequest(step: number, facts: AddressingFacts): Notification | undefined {
  const group = facts.snapshot.groupOf(step);
  if (group === undefined) return undefined;
  const request = channelRequestKey({ step, round: group.round });
  const row = facts.existing(request);
  return row === undefined ? undefined : withAudience(row, audienceOf(request, facts));
}

const audienceOf = (request: PlannedNotification, { snapshot, audiences }: AddressingFacts): Audience | undefined =>
  audiences.get(notificationKey(snapshot.record, request));
