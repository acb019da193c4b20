import { type Condition, compileDoubt, createFactReader, type Doubt, namesUnknownSpace, outcomeOf } from './condition';
import { evaluateCondition } from './edit';
import type { SubjectFacts } from './model';

/** Handles conditions whose result may stay unknown even after the subject's facts were read. */

/** Whether an approval step with this condition is needed. It is skipped only if the condition is certainly false. */
export const isNeeded = (condition: Condition, facts: SubjectFacts): boolean =>
  evaluateCondition(condition, (comparison) => {
    const outcome = outcomeOf(comparison, facts);
    if (outcome !== false) return outcome;
    // A space key that Baton couldn't find may still refer to the subject's space.
    const mayMeanThisSpace = namesUnknownSpace(comparison) && Object.hasOwn(facts, comparison.fact);
    return mayMeanThisSpace ? undefined : false;
  }) !== false;

/** The facts that leave a condition's result unknown. Empty if the result is known. */
export function doubtsAbout(condition: Condition, facts: SubjectFacts): readonly { fact: string; because: Doubt }[] {
  if (outcomeOf(condition, facts) !== undefined) return [];
  if ('of' in condition) return [condition.of].flat().flatMap((part) => doubtsAbout(part, facts));
  const because = compileDoubt(condition)(createFactReader(facts));
  return because === undefined ? [] : [{ fact: condition.fact, because }];
}
