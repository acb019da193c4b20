import { type Instant, isExternal } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { fetchReaderAccess } from '../../../site/subjects/access/reader-access';
import type { Access } from '../../../site/subjects/core/access';
import { isChannelNotice, type Notification, type Reason } from '../../core/model';
import type { Snapshot } from '../../core/notifier';

/**
 * Whether the readers of a message may see its subject. This is checked before each new message. An update reuses an
 * earlier positive result, unless the engine requires a new check.
 */
export async function checkReadersAccess(
  access: SubjectAccess,
  row: Pick<Notification, 'kind' | 'topic' | 'step' | 'claim' | 'recipient' | 'hidden' | 'shown' | 'outside'>,
  {
    subject,
    isMoved,
    isAccessInDoubt,
    principalsOf,
    findRestriction,
  }: Pick<Snapshot, 'findRestriction' | 'subject' | 'isMoved' | 'isAccessInDoubt' | 'principalsOf'>,
): Promise<Access> {
  if (subject === undefined) return 'yes';
  const { kind, claim, recipient } = row;
  const isNewMessage = claim?.doing === 'post' || claim?.doing === 'email';
  // The row has the result of the last check: `hidden` if access wasn't confirmed, and `outside` for an outsider.
  const hadAccess = row.hidden === undefined && !row.outside;
  if (!isNewMessage && hadAccess && !isAccessInDoubt?.(row)) return 'yes';

  if (kind === 'channel-request' || kind === 'channel-outcome' || isChannelNotice(row)) {
    // A channel sees only an unrestricted subject that is still in the space for which the channel was chosen.
    const isOpen = !isMoved && (await access.isOpen(subject)) && (await findRestriction?.(row)) === undefined;
    return accessOfChannel(isOpen, isNewMessage && kind === 'channel-request');
  }
  // A row without a recipient is written on the subject itself, such as a comment.
  if (recipient === undefined) return 'yes';

  const restriction = isExternal(recipient) ? await findRestriction?.(row) : undefined;
  if (restriction) return accessWhenRestricted(restriction, isNewMessage);
  // A reader who acts for others, their principals, sees the subject only if one of those may see it too.
  return fetchReaderAccess(access, subject, recipient, principalsOf?.(row));
}

/** A new message fails, so that the requester is notified. An existing message hides its subject instead. */
function accessWhenRestricted(restriction: Reason, isNewMessage: boolean): Access {
  if (isNewMessage) throw new PermanentError(restriction);
  return 'unknown';
}

/**
 * A new request about a restricted subject fails as if the channel were unusable, so each person gets a direct message.
 */
function accessOfChannel(isOpen: boolean, isNewRequest: boolean): Access {
  if (isOpen) return 'yes';
  if (isNewRequest) throw new PermanentError('subject-restricted');
  // Some channel members may still have access.
  return 'unknown';
}

const ACCESS_FRESH_MS = 120_000;

/** Whether the engine's own access check is recent enough to reuse. */
export const isAccessFresh = (seenAt: Instant | undefined, at: Instant): boolean =>
  seenAt !== undefined && at - seenAt <= ACCESS_FRESH_MS;
