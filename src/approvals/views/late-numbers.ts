import { partName } from '../../site/subjects/core/change-text';
import type { SubjectContent } from '../../site/subjects/core/model';
import { otherNumbersOf } from '../core/content/other-numbers';
import { currentFields } from '../core/fields/fields';
import type { Approval } from '../core/model';

/** Names the other number fields that were empty when the approval passed. Their values outdate nothing. */
export function lateNumbersText(approval: Approval, { parts, names }: SubjectContent): string | undefined {
  if (approval.status !== 'approved') return undefined;
  const covered = [...Object.keys(approval.basis.numbers ?? {}), ...currentFields(approval).map(({ part }) => part)];
  const values = otherNumbersOf(approval)
    .filter((part) => Object.hasOwn(parts, part) && !covered.includes(part))
    .map((part) => `${partName({ part, name: names?.[part] })} ${parts[part]}`);
  // A number can have commas of its own.
  return values.length === 0 ? undefined : `Entered after the approval: ${values.join('; ')}`;
}
