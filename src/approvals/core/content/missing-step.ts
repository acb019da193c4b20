import { nameKey } from '../../../base/shared/names';
import { type Condition, factsOf, outcomeOf } from '../../../site/subjects/core/condition';
import { doubtsAbout } from '../../../site/subjects/core/doubts';
import { fieldChanges } from '../fields/field-changes';
import { fieldValues } from '../fields/field-values';
import { currentFields, type FieldSource, partOf } from '../fields/fields';
import type { Approval, FieldValue } from '../model';
import { isNowNeeded, type LeftOutStep } from './left-out';
import { approvedFields } from './outcome-changes';

/** Whether an approved approval would now need a step that it left out. */
export function isNowMissing(approval: Approval, step: LeftOutStep, source: FieldSource): boolean {
  const { when } = step;
  if (hasLostItsNumber(approval, when, source)) return true;
  // A condition that can't be checked keeps its last result.
  if (outcomeOf(when, source.facts) === undefined) return wasMissing(approval, step);
  return isNowNeeded(approval, step, source) && !wasApprovedAsMismatch(approval, step, source);
}

const wasMissing = ({ missingSteps = [] }: Approval, { index }: LeftOutStep): boolean => missingSteps.includes(index);

/**
 * Only in format 2 and earlier: an approval without `fields.leftOut` tested its conditions with `formerKey`, by which
 * "ＶＰＮ" doesn't match "VPN". It stays approved until a tested field is edited.
 */
function wasApprovedAsMismatch(approval: Approval, step: LeftOutStep, source: FieldSource): boolean {
  const { fields } = approval;
  const isNewMatch = outcomeOf(step.when, source.facts) && !outcomeOf(step.when, source.facts, formerKey);
  if (fields?.leftOut !== undefined || !isNewMatch) return false;
  if (fields === undefined) return true;

  const testedParts = factsOf(step.when).map(partOf);
  const present = fieldValues(approval, source).filter(({ part }) => testedParts.includes(part));
  const isSameAs = (values: readonly FieldValue[]): boolean => fieldChanges(values, present).length === 0;
  if (fields.atClose !== undefined && isSameAs(fields.atClose)) return true;
  return !wasMissing(approval, step) && isSameAs(currentFields(approval));
}

const formerKey = (text: string): string => nameKey(text).replaceAll('ς', 'σ');

/**
 * Whether an edit since the approval has put text where the condition needs a number, such as "50,000 EUR" in place of
 * "50". Other values that Baton can't check don't count, because those of an SLA or an app change without an edit.
 */
function hasLostItsNumber(approval: Approval, when: Condition, source: FieldSource): boolean {
  // Without `fields`, the approved values are unknown.
  if (approval.fields === undefined) return false;
  const withoutNumber = doubtsAbout(when, source.facts).filter(({ because }) => because === 'not-a-number');
  if (withoutNumber.length === 0) return false;

  const edits = fieldChanges(approvedFields(approval), fieldValues(approval, source));
  return withoutNumber.some(({ fact }) => edits.some(({ part }) => part === partOf(fact)));
}
