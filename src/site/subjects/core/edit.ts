import { FLAG, isLogged } from './changelog';
import { type Condition, combine, type FactCondition, factsOf, holds, type Outcome, outcomeOf } from './condition';
import { fieldOf, unknownFact } from './fact-fields';
import type { Edit } from './model';
import { isTranslated } from './naming';

/**
 * Tests conditions when not all facts are known. Above all, it tells from an event's `Edit` alone whether the event can
 * be dropped without reading the subject. When in doubt, the `may…` functions return true.
 */

/** Returns undefined for a fact whose values aren't known. */
export type KnownFacts = (fact: string) => readonly string[] | undefined;

/** A change to these fields concerns every approval and assignment. The summary is the title shown in messages. */
export const RECORD_FIELDS: readonly string[] = ['summary', 'assignee', 'status', FLAG];

/** The part that covers a page's text and embedded files. */
export const PAGE_BODY = 'body';

/** The filter for product events. It returns false only if the event proves that none of the fields has changed. */
export function mayChange({ fields: changed }: Edit, fields: readonly string[]): boolean {
  if (changed === undefined) return true;
  const isReportedByEvents = (field: string): boolean => isLogged(field) || field === PAGE_BODY;
  return fields.some((field) => !isReportedByEvents(field) || changed.includes(field));
}

export const fieldsReadBy = (condition: Condition): readonly string[] => [
  ...new Set(factsOf(condition).map((fact) => fieldOf(fact) ?? fact)),
];

/** Whether the edit may have changed the result of any part of the condition. */
export function mayAffect(edit: Edit, condition: Condition): boolean {
  switch (condition.op) {
    case 'all':
    case 'any':
      return edit.fields === undefined || condition.of.some((part) => mayAffect(edit, part));
    case 'not':
      return mayAffect(edit, condition.of);
    case 'is':
      // Only the added and removed values matter: adding the label "draft" can't affect "label is legal".
      return mayChange(edit, fieldsReadBy(condition)) && mayHold(condition, (fact) => edit.toggled?.[fact]);
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'above':
    case 'below':
      return mayChange(edit, fieldsReadBy(condition));
  }
}

/** False only if the known facts make the condition false, whatever the other facts are. */
export const mayHold = (condition: Condition, valuesOf: KnownFacts): boolean =>
  evaluateCondition(condition, (comparison) => evaluateWithKnownFacts(comparison, valuesOf)) !== false;

export const evaluateCondition = (condition: Condition, test: (condition: FactCondition) => Outcome): Outcome =>
  combine<void>(condition, (comparison) => () => test(comparison))();

function evaluateWithKnownFacts(condition: FactCondition, valuesOf: KnownFacts): boolean | undefined {
  const { fact } = condition;
  const values = valuesOf(fact);
  if (values === undefined) return undefined;
  const ids = valuesOf(`id:${fact}`) ?? [];
  const doubts = { [unknownFact(fact)]: valuesOf(unknownFact(fact)) ?? [] };
  if (!isTranslated(fieldOf(fact))) return outcomeOf(condition, { [fact]: values, [`id:${fact}`]: ids, ...doubts });
  const matchesByName = holds(condition, { [fact]: values });
  if (condition.op !== 'is' || values.length === 0) return matchesByName;

  // Events name a status or priority in the author's language. So only an ID proves a match, and a mismatch needs both
  // other names and other IDs.
  const { ids: wantedIds = [] } = condition;
  if (ids.some((id) => wantedIds.includes(id))) return true;
  const canCompareIds = wantedIds.length > 0 && ids.length > 0;
  return canCompareIds && !matchesByName ? false : undefined;
}
