import { type Instant, isExternal } from '../shared/brand';
import { PermanentError } from '../shared/errors';
import type { SubjectAccess } from '../subjects/access';
import type { Subject } from '../subjects/core/model';
import type { Notification } from './core/model';
import type { Snapshot } from './engine';

/**
 * Whether a message must not name its subject, because its reader may not see it. Asked before each new message; an
 * update keeps the answer, unless it was that they may not or the engine doubts it.
 */
export async function isSubjectHidden(
  access: SubjectAccess,
  row: Pick<Notification, 'kind' | 'claim' | 'recipient' | 'hidden' | 'shown'>,
  { subject, isAccessInDoubt }: Pick<Snapshot, 'subject' | 'isAccessInDoubt'>,
): Promise<true | undefined> {
  if (subject === undefined) return undefined;
  const { kind, claim, recipient } = row;
  const isNew = claim?.doing === 'post' || claim?.doing === 'email';
  if (!isNew && row.hidden === undefined && !isAccessInDoubt?.(row)) return undefined;
  if (kind === 'channel-request' || kind === 'channel-outcome') {
    return isHiddenFromChannel(access, subject, { isNewRequest: isNew && kind === 'channel-request' });
  }
  if (recipient === undefined || isExternal(recipient)) return undefined;
  return (await access.accessOf(subject, recipient)) === 'yes' ? undefined : true;
}

/** A new request is refused like a channel that cannot be used, so each person gets a direct message. */
async function isHiddenFromChannel(
  access: SubjectAccess,
  subject: Subject,
  { isNewRequest }: { isNewRequest: boolean },
): Promise<true | undefined> {
  if (await access.isOpen(subject)) return undefined;
  if (isNewRequest) throw new PermanentError('subject-restricted');
  return true;
}

const JUST_SEEN_MS = 120_000;

/** Whether an answer that the engine got from the product is recent enough not to ask again. */
export const isJustSeen = (seenAt: Instant | undefined, at: Instant): boolean =>
  seenAt !== undefined && at - seenAt <= JUST_SEEN_MS;
