import type { SubjectContent } from '../../../site/subjects/core/model';
import { formatValue } from '../../../site/subjects/core/values/format-value';
import type { Approval } from '../model';
import type { FieldChange } from './app-writes';

/**
 * The "other number fields" are those that the definition doesn't name. Only a person's change of a value is an edit.
 * A first value, such as an order number, and an app's write, such as a score, become part of the basis instead.
 */

export const otherNumbersOf = ({ terms }: Pick<Approval, 'terms'>): readonly string[] =>
  terms.changes.implied?.numbers ?? [];

/** Later approvers see these values, so they are watched from then on. No one relies on one that follows the outcome. */
export function firstValuesIn(approval: Approval, { parts }: SubjectContent): readonly string[] {
  if (approval.status !== 'pending') return [];
  const { numbers = {} } = approval.basis;
  return otherNumbersOf(approval).filter((field) => Object.hasOwn(parts, field) && !Object.hasOwn(numbers, field));
}

/** The watched numbers that differ from the basis, and aren't on record as an edit yet. */
export function newNumberChangesIn({ basis, changed }: Approval, { parts }: SubjectContent): readonly FieldChange[] {
  return Object.keys(basis.numbers ?? {}).flatMap((field) => {
    const before = basis.parts[field]?.excerpt ?? '';
    const recorded = (changed?.content ?? basis).parts[field]?.excerpt ?? '';
    const after = parts[field] ?? '';
    return after === before || after === recorded ? [] : [{ field, before, after, fromLog: shownNumber }];
  });
}

const shownNumber = (logged: string): string => (logged === '' ? '' : formatValue(Number(logged)));
