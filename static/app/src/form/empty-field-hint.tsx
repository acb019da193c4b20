import type { ReactNode } from 'react';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import { formTexts } from '../texts/form';
import { useFields } from './choice-fields';
import { factOfField, nameOfFact } from './condition';
import { factsAskingWhenEmpty } from './empty-fields';
import type { FormPart } from './part';

/** Says that an empty amount or date doesn't skip the step. */
export function EmptyFieldHint({ part }: { part: FormPart<Condition> }): ReactNode {
  const fields = useFields().list;
  const quantities = fields.filter(({ isNumberOrDate }) => isNumberOrDate).map(({ id }) => factOfField(id));
  const names = factsAskingWhenEmpty(part.value, quantities).flatMap((fact) => nameOfFact(fact, fields) || []);
  return names.length === 0 ? null : <p className="secondary">{formTexts.condition.askedIfEmpty(names)}</p>;
}
