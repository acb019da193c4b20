import type { Subject } from '../../../site/subjects/core/model';
import type { Decision } from '../../core/model';
import { itemOf } from './status';

/** Follows "Ben approved" or "Dev approved for Ben". Empty unless the approver consented after editing the subject. */
export function hadEditedText(
  { kind, asEditor, by }: Pick<Decision, 'kind' | 'asEditor' | 'by'>,
  subject: Subject,
): string {
  if (!asEditor || (kind !== 'approve' && kind !== 'vote')) return '';
  return `, ${by === undefined ? 'and' : 'who'} had edited the ${itemOf(subject)}`;
}
