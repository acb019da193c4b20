import { FLAG, isLogged } from './changelog';
import {
  type Condition,
  combine,
  compileDoubt,
  createFactReader,
  type Doubt,
  type FactCondition,
  factsOf,
  holds,
  namesUnknownSpace,
  type Outcome,
  outcomeOf,
  spacesNamedBy,
} from './condition';
import { fieldOf } from './fact-fields';
import type { Edit, SubjectFacts } from './model';
import { isTranslated } from './naming';

/** Returns undefined for a fact whose values aren't known. */
export type KnownFacts = (fact: string) => readonly string[] | undefined;

/** A change to these fields concerns every approval and assignment. The summary is the title shown in messages. */
export const RECORD_FIELDS: readonly string[] = ['summary', 'assignee', 'status', FLAG];

/** The part that covers a page's text and embedded files. */
export const PAGE_BODY = 'body';

/** The filter for product events. It returns false only if the event proves that none of the fields has changed. */
export function mayChange({ fields: changed }: Edit, fields: readonly string[]): boolean {
  const isRuledOut = (field: string) => (isLogged(field) || field === PAGE_BODY) && changed?.includes(field) === false;
  return changed === undefined || !fields.every(isRuledOut);
}

export const fieldsReadBy = (condition: Condition): readonly string[] => [
  ...new Set(factsOf(condition).map((fact) => fieldOf(fact) ?? fact)),
];

/** Whether the edit may have changed the result of any part of the condition. */
export function mayAffect(edit: Edit, condition: Condition): boolean {
  switch (condition.op) {
    case 'all':
    case 'any':
      return edit.fields === undefined || condition.of.some((each) => mayAffect(edit, each));
    case 'not':
      return mayAffect(edit, condition.of);
    case 'is':
      return mayChange(edit, fieldsReadBy(condition)) && mayHold(condition, (fact) => edit.toggled?.[fact]);
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'below':
      return mayChange(edit, fieldsReadBy(condition));
  }
}

/** False only if the known facts make the condition false, whatever the other facts are. */
export const mayHold = (condition: Condition, known: KnownFacts): boolean =>
  resultOf(condition, (each) => resultOfFact(each, known)) !== false;

/**
 * Whether a step with this condition is needed. An unmatched key could refer to the subject's space, and a value that
 * Baton can't understand could be any value, so neither causes a step to be skipped.
 */
export const isNeeded = (condition: Condition, facts: SubjectFacts): boolean =>
  resultOf(condition, (each) => {
    const outcome = outcomeOf(each, facts);
    return outcome || (namesUnknownSpace(each) && Object.hasOwn(facts, each.fact) ? undefined : outcome);
  }) !== false;

/** The facts that leave a condition's result unknown. Empty if the result is known. */
export function doubtsAbout(condition: Condition, facts: SubjectFacts): readonly { fact: string; because: Doubt }[] {
  if (outcomeOf(condition, facts) !== undefined) return [];
  if ('of' in condition) return [condition.of].flat().flatMap((each) => doubtsAbout(each, facts));
  const because = compileDoubt(condition)(createFactReader(facts));
  return because === undefined ? [] : [{ fact: condition.fact, because }];
}

const resultOf = (condition: Condition, test: (condition: FactCondition) => Outcome): Outcome =>
  combine<void>(condition, (each) => () => test(each))();

function resultOfFact(condition: FactCondition, known: KnownFacts): boolean | undefined {
  const { fact } = condition;
  const values = known(fact);
  if (values === undefined) return undefined;
  const ids = known(`id:${fact}`) ?? [];
  if (spacesNamedBy(condition) !== undefined) return holds(condition, { [fact]: values, [`id:${fact}`]: ids });
  const isMatch = holds(condition, { [fact]: values });
  if (condition.op !== 'is' || !isTranslated(fieldOf(fact)) || values.length === 0) return isMatch;

  // Events give these values in the author's language, so a name alone is inconclusive.
  const { ids: wanted = [] } = condition;
  if (ids.some((id) => wanted.includes(id))) return true;
  return isMatch || wanted.length === 0 || ids.length === 0 ? undefined : false;
}
