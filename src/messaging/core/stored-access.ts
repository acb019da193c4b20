import { isExternal } from '../../base/shared/brand';
import type { Access, ReaderAccess } from '../../site/subjects/core/access';
import type { Notification } from './model';

/**
 * How a row stores its last access check. `hidden`: the message shows nothing of the subject. `isAccessUnknown`: it is
 * hidden because the product gave no answer. `outside`: the reader can't open the subject, but is asked on purpose.
 */
export type StoredAccess = Pick<Notification, 'hidden' | 'isAccessUnknown' | 'outside'>;

export const toStoredAccess = (access: ReaderAccess): StoredAccess => ({
  hidden: access === 'no' || access === 'unknown' || undefined,
  outside: access === 'outside' || undefined,
  isAccessUnknown: access === 'unknown' || undefined,
});

export function accessIn({ hidden, isAccessUnknown }: StoredAccess): Access {
  if (!hidden) return 'yes';
  return isAccessUnknown ? 'unknown' : 'no';
}

/** Whether the reader of a request isn't known to have access, by its own check or by a later one. */
export const mayLackAccess = ({ hidden, isAccessLost }: Pick<Notification, 'hidden' | 'isAccessLost'>): boolean =>
  hidden === true || isAccessLost === true;

/** Whether the reader is an external approver or an outsider. Both are shown the same. */
export const readsFromOutside = ({ recipient, outside }: Pick<Notification, 'recipient' | 'outside'>): boolean =>
  outside === true || (recipient !== undefined && isExternal(recipient));
