import { fieldTypeOf } from '../../../base/shared/fields';
import { list } from '../../../base/shared/format';
import { type Condition, type FactCondition, factsOf } from '../../../site/subjects/core/condition';
import { doubtsAbout } from '../../../site/subjects/core/doubts';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { SubjectState } from '../../../site/subjects/core/model';
import { formatSeconds, formatValue } from '../../../site/subjects/core/values/format-value';
import { uncheckedText } from '../../core/content/unchecked';
import { decisiveEmptyFields } from '../../core/fields/empty-fields';
import { nameOf, toSingleLine } from '../../core/fields/field-text';
import { readValues } from '../../core/fields/field-values';
import type { FieldValue, Step } from '../../core/model';
import { isFactOf } from '../../core/scope';
import { notAskedClause } from './conditions';

/** "Only if Amount is at least 5,000. Skipped for now: Amount is 4,800." The values can contain a `personToken`. */
export function stepConditionText(
  when: Condition,
  state: SubjectState,
  { name, status }: Pick<Step, 'name' | 'status'>,
): string {
  const nameOfFact = (fact: string): string => readValues([fact], state).map(singularNameOf).join();
  const rule = `Only if ${conditionText(when, nameOfFact)}.`;
  const [doubt] = doubtsAbout(when, state.facts, state.content.names);
  if (doubt) return `${rule} Asked anyway, because ${uncheckedText({ ...doubt, name: nameOfFact(doubt.fact) })}.`;
  if (status !== 'left-out') return rule;
  const facts = factsOf(when).filter((fact) => isFactOf(state.subject.kind, fact));
  const fields = readValues(facts, state);
  const empty = decisiveEmptyFields(when, fields, state.facts);
  if (empty.length > 0) return `${rule} ${list(empty.map(nameOf))}: empty${notAskedClause([name])}.`;
  const values = fields.map((field) => `${singularNameOf(field)} is ${toSingleLine(field.text)}`);
  return values.length === 0 ? `${rule} Skipped.` : `${rule} Skipped for now: ${list([...new Set(values)])}.`;
}

/** "Depends on Amount. Skipped for now." The rule's own values are left out too: with the result, they tell the field's. */
export function stepConditionWithoutValues(
  when: Condition,
  state: SubjectState,
  { status }: Pick<Step, 'status'>,
): string {
  const names = new Set(readValues(factsOf(when), state).map(singularNameOf));
  const rule = `Depends on ${list([...names])}.`;
  if (doubtsAbout(when, state.facts, state.content.names).length > 0)
    return `${rule} Asked anyway, because Baton can’t check that.`;
  return status === 'left-out' ? `${rule} Skipped for now.` : rule;
}

export const singularNameOf = (field: FieldValue): string => (field.part === 'labels' ? 'Label' : nameOf(field));

export function conditionText(condition: Condition, nameOfFact: (fact: string) => string, isNegated = false): string {
  if (condition.op === 'not') return conditionText(condition.of, nameOfFact, !isNegated);
  if ('fact' in condition) return `${nameOfFact(condition.fact)} ${testText(condition, isNegated)}`;
  const parts = condition.of.map((operand) => {
    const text = conditionText(operand, nameOfFact, isNegated);
    return isCompound(operand) && condition.of.length > 1 ? `(${text})` : text;
  });
  // Negation swaps the conjunction: "not (A and B)" reads "not A or not B".
  const needsAll = isNegated ? condition.op !== 'all' : condition.op === 'all';
  return parts.join(needsAll ? ' and ' : ' or ');
}

function isCompound(condition: Condition): boolean {
  if (condition.op === 'not') return isCompound(condition.of);
  return 'of' in condition && (condition.of.length > 1 || condition.of.some(isCompound));
}

function testText(condition: FactCondition, isNegated: boolean): string {
  const is = isNegated ? 'isn’t' : 'is';
  const format = fieldTypeOf(fieldOf(condition.fact) ?? '')?.format === 'seconds' ? formatSeconds : formatValue;
  switch (condition.op) {
    case 'is':
      return `${is} ${condition.values.join(' or ')}`;
    case 'contains':
      return `${isNegated ? 'doesn’t contain' : 'contains'} ${condition.values.map((each) => `“${each}”`).join(' or ')}`;
    case 'exists':
      return isNegated ? 'is empty' : 'isn’t empty';
    case 'at-least':
      return `${is} at least ${format(condition.value)}`;
    case 'above':
      return `${is} above ${format(condition.value)}`;
    case 'below':
      return `${is} below ${format(condition.value)}`;
  }
}
