import type { Condition } from '../../../../src/site/subjects/core/condition';

/**
 * Finds the comparisons of a number or a date that an empty field doesn't meet. `quantities` are the facts of number and
 * date fields. Negated comparisons are left alone, because an empty field meets those.
 */

/** Omits a fact if the condition already asks whether it has a value. */
export function factsFailingWhenEmpty(condition: Condition, quantities: readonly string[]): readonly string[] {
  const handled = factsTestedForValue(condition);
  return [...new Set(comparedFacts(condition, quantities))].filter((fact) => !handled.includes(fact));
}

function comparedFacts(condition: Condition, quantities: readonly string[]): readonly string[] {
  if (condition.op === 'not') return [];
  if ('of' in condition) return condition.of.flatMap((each) => comparedFacts(each, quantities));
  return 'value' in condition || quantities.includes(condition.fact) ? [condition.fact] : [];
}

function factsTestedForValue(condition: Condition): readonly string[] {
  if ('of' in condition) return [condition.of].flat().flatMap(factsTestedForValue);
  return condition.op === 'exists' ? [condition.fact] : [];
}

const hasNoValue = (fact: string): Condition => ({ op: 'not', of: { op: 'exists', fact } });

/** Adds "or has no value" to each of those comparisons. */
export function withEmptyAllowed(
  whole: Condition,
  quantities: readonly string[],
  nameOf: (fact: string) => string,
): Condition {
  const failing = factsFailingWhenEmpty(whole, quantities);

  function extend(condition: Condition): Condition {
    if (condition.op === 'not') return condition;
    if ('fact' in condition) return failing.includes(condition.fact) ? extendAny([condition]) : condition;
    if (condition.op === 'any' || condition.of.length === 1) return extendAny(condition.of);
    return { op: 'all', of: condition.of.map(extend) };
  }

  /** Of each space's own Amount, all but one are always empty. So fields of one name count only if all are empty. */
  function extendAny(alternatives: readonly Condition[]): Condition {
    const facts = failing.filter((fact) => alternatives.some((each) => 'fact' in each && each.fact === fact));
    const added = [...new Set(facts.map(nameOf))].flatMap((name): readonly Condition[] => {
      const tests = facts.filter((fact) => nameOf(fact) === name).map(hasNoValue);
      return tests.length > 1 ? [{ op: 'all', of: tests }] : tests;
    });
    return { op: 'any', of: [...alternatives.map((each) => ('of' in each ? extend(each) : each)), ...added] };
  }

  return extend(whole);
}
