import { type Condition, factsOf } from '../../../site/subjects/core/condition';
import { isNeeded, isNeededAsEntered, type KnownFieldNames } from '../../../site/subjects/core/doubts';
import { fieldChanges } from '../fields/field-changes';
import { fieldValues } from '../fields/field-values';
import { currentFields, type FieldSource, partOf } from '../fields/fields';
import type { Approval } from '../model';

export type LeftOutStep = { readonly when: Condition; readonly index: number };

/** Whether the subject's present values call for a step that was left out. `approval` hasn't noted them yet. */
export function isNowNeeded(approval: Approval, step: LeftOutStep, source: FieldSource): boolean {
  if (isNeededAsEntered(step.when, source.facts)) return true;
  if (approval.subject.kind === 'page') return false;
  return (
    isNeeded(step.when, source.facts, fieldNamesOf(approval, source)) && !staysOutUntilEdited(approval, step, source)
  );
}

/** A read lacks the names of other spaces' fields, which the approval has from its start. */
export const fieldNamesOf = ({ fields }: Approval, { content }: FieldSource): KnownFieldNames => ({
  ...Object.fromEntries((fields?.atStart ?? []).map(({ part, name }) => [part, name])),
  ...content.names,
});

/**
 * A step that is left out although a tested number or date is empty stays out until a tested field is edited, because
 * the approval was requested on those terms. Only in format 2 and earlier, `leftOut` can be missing, and then any
 * tested field may have been empty.
 */
function staysOutUntilEdited(approval: Approval, { when, index }: LeftOutStep, source: FieldSource): boolean {
  const { fields } = approval;
  if (fields === undefined) return true;
  const wasLeftOutForValues = fields.leftOut?.find(({ step }) => step === index)?.emptyParts.length === 0;
  if (wasLeftOutForValues) return false;

  const testedParts = factsOf(when).map(partOf);
  const present = fieldValues(approval, source).filter(({ part }) => testedParts.includes(part));
  return fieldChanges(fields.atClose ?? currentFields(approval), present).length === 0;
}
