import { isExternal } from '../../base/shared/brand';
import type { Access, ReaderAccess } from '../../site/subjects/core/access';
import type { Notification } from './model';

/** The fields in which a row stores whether its readers may see the subject. */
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

/** Whether the reader is an external approver or an outsider. Both are shown the same. */
export const readsFromOutside = ({ recipient, outside }: Pick<Notification, 'recipient' | 'outside'>): boolean =>
  outside === true || (recipient !== undefined && isExternal(recipient));
