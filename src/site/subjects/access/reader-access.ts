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
  const ask = async (id: PersonId): Promise<Access> => (isExternal(id) ? 'yes' : access.fetchAccess(subject, id));
  const [own, theirs] = await Promise.all([ask(reader), Promise.all(principals.map(ask))]);
  return own !== 'yes' || theirs.includes('yes') ? own : (theirs[0] ?? own);
}
