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
  if (kind === 'channel-request' && isNew) await requireOpen(access, subject);
  // It may have been restricted since the channel was asked.
  if (kind === 'channel-outcome' && isNew) return !(await access.isOpen(subject)) || undefined;
  if (recipient === undefined || isExternal(recipient)) return undefined;
  if (!isNew && row.hidden === undefined && !isAccessInDoubt?.(recipient, row.shown)) return undefined;
  return (await access.accessOf(subject, recipient)) === 'yes' ? undefined : true;
}

/** Refused like a channel that cannot be used, so each person gets a direct message. */
async function requireOpen(access: SubjectAccess, subject: Subject): Promise<void> {
  if (!(await access.isOpen(subject))) throw new PermanentError('subject-restricted');
}

const JUST_SEEN_MS = 120_000;

/** Whether an answer that the engine got from the product is recent enough not to ask again. */
export const isJustSeen = (seenAt: Instant | undefined, at: Instant): boolean =>
  seenAt !== undefined && at - seenAt <= JUST_SEEN_MS;
