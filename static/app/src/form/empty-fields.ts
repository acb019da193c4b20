import type { Condition } from '../../../../src/site/subjects/core/condition';

/**
 * Finds the comparisons of a number or a date that ask their step while the field is empty. `quantities` are the facts
 * of number and date fields.
 */

/** Omits a fact if the condition already asks whether it has a value. */
export function factsAskingWhenEmpty(condition: Condition, quantities: readonly string[]): readonly string[] {
  const handled = factsTestedForValue(condition);
  return [...new Set(comparedFacts(condition, quantities))].filter((fact) => !handled.includes(fact));
}

function comparedFacts(condition: Condition, quantities: readonly string[]): readonly string[] {
  if ('of' in condition) return [condition.of].flat().flatMap((each) => comparedFacts(each, quantities));
  return 'value' in condition || quantities.includes(condition.fact) ? [condition.fact] : [];
}

function factsTestedForValue(condition: Condition): readonly string[] {
  if ('of' in condition) return [condition.of].flat().flatMap(factsTestedForValue);
  return condition.op === 'exists' ? [condition.fact] : [];
}
