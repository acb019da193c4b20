import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { Access } from '../core/access';
import type { Subject } from '../core/model';
import type { SubjectAccess } from './access';

/** A delegate is shown the subject only if both they and one of the `principals` they act for can open it. */
export async function fetchReaderAccess(
  access: Pick<SubjectAccess, 'fetchAccess'>,
  subject: Subject,
  reader: PersonId,
  principals: readonly PersonId[] = [],
): Promise<Access> {
  // An external approver has no account to check.
  const check = async (id: PersonId): Promise<Access> => (isExternal(id) ? 'yes' : access.fetchAccess(subject, id));
  const [readerAccess, principalsAccess] = await Promise.all([check(reader), Promise.all(principals.map(check))]);
  if (readerAccess !== 'yes') return readerAccess;
  if (principalsAccess.includes('yes')) return 'yes';
  // A reader who acts for no one needs only their own access.
  return principalsAccess[0] ?? 'yes';
}
