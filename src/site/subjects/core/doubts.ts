import { isSameName } from '../../../base/shared/names';
import {
  type Condition,
  compileDoubt,
  createFactReader,
  type Doubt,
  type FactCondition,
  factsOf,
  idsNamedBy,
  namesUnknownSpace,
  type Outcome,
  outcomeOf,
} from './condition';
import { evaluateCondition } from './edit';
import { emptyFact, fieldOf, goneFact } from './fact-fields';
import type { SubjectFacts } from './model';
import { SPACE_FACT } from './spaces';

/**
 * Handles conditions whose result may stay unknown even after the subject's facts were read. Steps have more doubts
 * than starts and routing rules, because leaving out a step leads toward "approved".
 */

/**
 * - `empty`: no one has entered the number or date that is compared.
 * - `no-such-value`: Jira has none of the values that the comparison names.
 * - `unconfirmed`: one of them may be mistyped, because Baton can't look it up, and it has never matched.
 */
export type StepDoubt = Doubt | 'empty' | 'no-such-value' | 'unconfirmed';

/** Jira's names of fields, by their IDs. Without them, an empty field is a doubt even beside a filled namesake. */
export type KnownFieldNames = Readonly<Record<string, string | undefined>>;

/** Whether an approval step with this condition is needed. It is skipped only if the condition is certainly false. */
export const isNeeded = (condition: Condition, facts: SubjectFacts, names?: KnownFieldNames): boolean =>
  outcomeForStep(condition, facts, unfilledFacts(condition, facts, names)) !== false;

/** Like `isNeeded`, but an empty number or date meets no comparison, as in a start condition. */
export const isNeededAsEntered = (condition: Condition, facts: SubjectFacts): boolean =>
  outcomeForStep(condition, facts, []) !== false;

/** The facts that leave a step's condition unknown. Empty if its result is known. */
export function doubtsAbout(
  whole: Condition,
  facts: SubjectFacts,
  names?: KnownFieldNames,
): readonly { fact: string; because: StepDoubt }[] {
  const unfilled = unfilledFacts(whole, facts, names);

  function doubtsIn(condition: Condition): ReturnType<typeof doubtsAbout> {
    if (outcomeForStep(condition, facts, unfilled) !== undefined) return [];
    if ('of' in condition) return [condition.of].flat().flatMap(doubtsIn);
    const because = compileDoubt(condition)(createFactReader(facts)) ?? doubtOfMismatch(condition, facts, unfilled);
    return because === undefined ? [] : [{ fact: condition.fact, because }];
  }

  return doubtsIn(whole);
}

const outcomeForStep = (condition: Condition, facts: SubjectFacts, unfilled: readonly string[]): Outcome =>
  evaluateCondition(condition, (comparison) => {
    const outcome = outcomeOf(comparison, facts);
    if (outcome !== false) return outcome;
    // A space key that Baton couldn't find may still refer to the subject's space.
    const mayMeanThisSpace = namesUnknownSpace(comparison) && Object.hasOwn(facts, comparison.fact);
    return mayMeanThisSpace || doubtOfMismatch(comparison, facts, unfilled) ? undefined : false;
  });

/** Why it proves nothing that this comparison doesn't match. */
function doubtOfMismatch(
  comparison: FactCondition,
  facts: SubjectFacts,
  unfilled: readonly string[],
): StepDoubt | undefined {
  if (unfilled.includes(comparison.fact) && comparesQuantity(comparison, facts)) return 'empty';
  if (namesOnlyGoneValues(comparison, facts)) return 'no-such-value';
  // A field without a value matches no name, however that is spelled.
  const mayBeMistyped = comparison.op === 'is' && comparison.unconfirmed !== undefined;
  return mayBeMistyped && createFactReader(facts)(comparison.fact).length > 0 ? 'unconfirmed' : undefined;
}

/** The condition's Jira fields that have no value. A page has no such fields, so no one could fill them in. */
function unfilledFacts(condition: Condition, facts: SubjectFacts, names: KnownFieldNames = {}): readonly string[] {
  if (Object.hasOwn(facts, SPACE_FACT.page)) return [];
  const read = createFactReader(facts);
  const tested = factsOf(condition).filter((fact) => fact.startsWith('field:'));
  const filled = tested.filter((fact) => read(fact).length > 0);
  const nameOf = (fact: string): string => names[fieldOf(fact) ?? ''] ?? fact;
  // A condition can test each space's own Amount. Those of other spaces are always empty, so namesakes count as one.
  return tested.filter((fact) => !filled.some((other) => isSameName(nameOf(other), nameOf(fact))));
}

function comparesQuantity({ op, fact }: FactCondition, facts: SubjectFacts): boolean {
  switch (op) {
    case 'at-least':
    case 'above':
    case 'below':
      return true;
    case 'is':
    case 'contains':
      return Object.hasOwn(facts, emptyFact(fact));
    case 'exists':
      return false;
  }
}

function namesOnlyGoneValues(comparison: FactCondition, facts: SubjectFacts): boolean {
  const goneNames = facts[goneFact(comparison.fact)];
  if (comparison.op !== 'is' || goneNames === undefined) return false;
  const goneIds = facts[goneFact(`id:${comparison.fact}`)] ?? [];
  return (
    comparison.values.every((name) => goneNames.includes(name)) &&
    idsNamedBy(comparison).every((id) => goneIds.includes(id))
  );
}
