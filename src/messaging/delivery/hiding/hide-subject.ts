import { type Instant, isExternal } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { fetchReaderAccess } from '../../../site/subjects/access/reader-access';
import type { Access } from '../../../site/subjects/core/access';
import { isInChannel } from '../../core/channel/requests';
import { isInDefaultChannel } from '../../core/channel/space-check';
import { isChannelNotice, type Notification, type Reason } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import type { ChannelReaders } from '../default-channel/channel-readers';

export type ReadersAccessDeps = { access: SubjectAccess; channelReaders: Pick<ChannelReaders, 'findObstacle'> };

type CheckedRow = Pick<
  Notification,
  'kind' | 'topic' | 'step' | 'claim' | 'recipient' | 'hidden' | 'shown' | 'outside' | 'slack'
>;
type ChannelFacts = Pick<Snapshot, 'findRestriction' | 'subject' | 'isMoved' | 'groupOf' | 'setting'>;

/**
 * Whether the readers of a message may see its subject. This is checked before each new message. An update reuses an
 * earlier positive result, unless the engine requires a new check.
 */
export async function checkReadersAccess(
  deps: ReadersAccessDeps,
  row: CheckedRow,
  snapshot: ChannelFacts & Pick<Snapshot, 'isAccessInDoubt' | 'principalsOf'>,
): Promise<Access> {
  const { subject, isAccessInDoubt, principalsOf, findRestriction } = snapshot;
  if (subject === undefined) return 'yes';
  const { kind, claim, recipient } = row;
  const isNewMessage = claim?.doing === 'post' || claim?.doing === 'email';
  // The row has the result of the last check: `hidden` if access wasn't confirmed, and `outside` for an outsider.
  const hadAccess = row.hidden === undefined && !row.outside;
  if (!isNewMessage && hadAccess && !isAccessInDoubt?.(row)) return 'yes';

  if (isInChannel(row) || isChannelNotice(row))
    return accessOfChannel(await findChannelObstacle(deps, row, snapshot), isNewMessage && kind === 'channel-request');
  // A row without a recipient is written on the subject itself, such as a comment.
  if (recipient === undefined) return 'yes';

  const restriction = isExternal(recipient) ? await findRestriction?.(row) : undefined;
  if (restriction) return accessWhenRestricted(restriction, isNewMessage);
  // A reader who acts for others, their principals, sees the subject only if one of those may see it too.
  return fetchReaderAccess(deps.access, subject, recipient, principalsOf?.(row));
}

/** A new message fails, so that the requester is notified. An existing message hides its subject instead. */
function accessWhenRestricted(restriction: Reason, isNewMessage: boolean): Access {
  if (isNewMessage) throw new PermanentError(restriction);
  return 'unknown';
}

/**
 * Why a channel may not see the subject. It sees only an unrestricted one that is still in the space for which the
 * channel was chosen. If no one chose it, its members must be able to open that space.
 */
export async function findChannelObstacle(
  { access, channelReaders }: ReadersAccessDeps,
  row: CheckedRow,
  snapshot: ChannelFacts,
): Promise<Reason | undefined> {
  const { subject, isMoved, findRestriction } = snapshot;
  if (subject === undefined) return undefined;
  const isOpen = !isMoved && (await access.isOpen(subject)) && (await findRestriction?.(row)) === undefined;
  if (!isOpen) return 'subject-restricted';
  if (!isInDefaultChannel(row, snapshot)) return undefined;
  // A reply doesn't know its channel until the request is posted, and isn't sent before that.
  return row.slack?.channel === undefined
    ? 'channel-access-unknown'
    : channelReaders.findObstacle(row.slack, subject, snapshot.setting);
}

/** A new request fails as if the channel were unusable, so each person gets a direct message. */
function accessOfChannel(obstacle: Reason | undefined, isNewRequest: boolean): Access {
  if (obstacle === undefined) return 'yes';
  if (isNewRequest) throw new PermanentError(obstacle);
  // Some channel members may still have access.
  return 'unknown';
}

const ACCESS_FRESH_MS = 120_000;

/** Whether the engine's own access check is recent enough to reuse. */
export const isAccessFresh = (seenAt: Instant | undefined, at: Instant): boolean =>
  seenAt !== undefined && at - seenAt <= ACCESS_FRESH_MS;
