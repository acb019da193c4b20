import { fieldChanges } from '../fields/field-changes';
import { readValues } from '../fields/field-values';
import { type FieldSource, partOf } from '../fields/fields';
import type { Approval, FieldValue } from '../model';

/** The facts that message templates can use in every approval of a work item. */
const FACTS = ['priority', 'type', 'status', 'field:assignee'];

export const DISPLAY_FIELDS: readonly string[] = FACTS.map(partOf);

const valuesIn = (source: FieldSource): readonly FieldValue[] =>
  readValues(FACTS, source).flatMap(({ part, text, ids }) => (text === '' ? [] : [{ part, text, ids }]));

export function readDisplay(source: FieldSource): Approval['display'] {
  const values = valuesIn(source);
  return values.length === 0 ? undefined : { values };
}

/** Updates the display values of a pending approval. No decision depends on them, so a change causes no event. */
export function withDisplay(approval: Approval, source: FieldSource, sequence: number): Approval {
  const before = approval.display?.values ?? [];
  const values = valuesIn(source);
  // `fieldChanges` goes through the new values, which leave out an emptied field. Only the lengths reveal that.
  const isSame = before.length === values.length && fieldChanges(before, values).length === 0;
  return isSame || approval.status !== 'pending' ? approval : { ...approval, display: { values, shownFrom: sequence } };
}
