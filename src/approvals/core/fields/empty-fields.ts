import { isSameName } from '../../../base/shared/names';
import { isSameJson } from '../../../base/shared/same-json';
import { type Condition, factsOf, outcomeOf } from '../../../site/subjects/core/condition';
import { evaluateCondition } from '../../../site/subjects/core/edit';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { Approval, FieldValue } from '../model';
import { nameOf } from './field-text';
import { currentFields, partOf } from './fields';

/**
 * An empty field can leave out a step, unless the step compares it as a number or a date. This file finds such fields, so
 * that the requester and the approvers can read about them.
 */

/** Notes each left-out step with the empty fields that it is left out for. Returns `approval` if nothing is new. */
export function withLeftOutSteps(approval: Approval, facts: SubjectFacts): Approval {
  const { fields, steps } = approval;
  const leftOut = steps.flatMap(({ status, when }, step) => {
    if (status !== 'left-out' || when === undefined) return [];
    return [{ step, emptyParts: decisiveEmptyFields(when, currentFields(approval), facts).map(({ part }) => part) }];
  });
  const isSame = isSameJson(leftOut, fields?.leftOut ?? []);
  return fields === undefined || isSame ? approval : { ...approval, fields: { ...fields, leftOut } };
}

/** The empty fields among `values` that could make this false condition true if someone filled them in. */
export function decisiveEmptyFields(
  when: Condition,
  values: readonly FieldValue[],
  facts: SubjectFacts,
): readonly FieldValue[] {
  const tested = values.filter(({ part }) => factsOf(when).some((fact) => partOf(fact) === part));
  // A condition can test each space's own Amount. Those of other spaces are always empty, so namesakes count as one.
  const namesakesOf = (field: FieldValue) => tested.filter((other) => isSameName(nameOf(other), nameOf(field)));
  const empty = tested.filter((field) => namesakesOf(field).every(({ text }) => text === ''));
  const isEmpty = (fact: string): boolean => empty.some(({ part }) => part === partOf(fact));

  function partsThatFail(condition: Condition, wanted: boolean): readonly string[] {
    const onceFilled = evaluateCondition(condition, (each) =>
      isEmpty(each.fact) ? undefined : outcomeOf(each, facts),
    );
    if (onceFilled !== undefined || outcomeOf(condition, facts) !== !wanted) return [];
    if (condition.op === 'not') return partsThatFail(condition.of, !wanted);
    return 'of' in condition ? condition.of.flatMap((each) => partsThatFail(each, wanted)) : [partOf(condition.fact)];
  }

  const parts = partsThatFail(when, true);
  const decisive = empty.filter(({ part }) => parts.includes(part));
  return decisive.filter((field) => decisive.find((other) => namesakesOf(field).includes(other)) === field);
}
