import { isSameJson } from '../../../base/shared/same-json';
import { mayHaveList } from '../../../site/subjects/core/values/list-values';
import { otherNumbersOf } from '../content/other-numbers';
import { approvedRevision, factsToKeep } from '../content/outcome-changes';
import type { Approval, FieldValue } from '../model';
import type { ApprovalTransition } from '../transition';
import { fieldChanges } from './field-changes';
import { fieldValues, readFields } from './field-values';
import { currentFields, type FieldSource } from './fields';

/**
 * Records the current values of the fields that messages show or conditions test. `atStart` keeps the first values,
 * `changed` has the current ones while they differ, and `atClose` preserves the approved ones after a later change.
 */
export function noteFields(approval: Approval, source: FieldSource, sequence: number): ApprovalTransition {
  const fields = trackedFieldsOf(approval);
  if (fields === undefined) {
    // The approval has no fields to track. Only in format 2 and earlier, it can have some that it never read.
    const firstRead = readFields(approval, source);
    if (firstRead === undefined) return { next: approval, events: [] };
    return { next: { ...approval, fields: { ...firstRead, shownFrom: sequence } }, events: [] };
  }

  const values = fieldValues(approval, source);
  const changes = fieldChanges(currentFields(approval), values);
  // `kept` holds the facts that the outcome itself may change, such as the status. They freeze at approval.
  const kept = factsToKeep(approval, approval.status === 'pending' ? source.facts : fields.kept);
  if (changes.length === 0) {
    const isSame = isSameJson(kept, factsToKeep(approval, fields.kept));
    const next = isSame ? approval : { ...approval, fields: { ...fields, kept } };
    return { next: withValueIds(next, values), events: [] };
  }
  const hasInitialValues = fieldChanges(fields.atStart, values).length === 0;
  const changed = hasInitialValues ? undefined : { sequence, values };
  const atClose = approval.status === 'pending' ? undefined : (fields.atClose ?? currentFields(approval));
  const revisionAtClose = atClose && approvedRevision(approval);
  return {
    next: { ...approval, fields: { ...fields, changed, atClose, revisionAtClose, kept }, changedFrom: sequence },
    events: [{ type: 'fields.changed', changes }],
  };
}

/** A number's first value is a change to show, even if no field was shown before. */
const trackedFieldsOf = (approval: Approval): Approval['fields'] =>
  approval.fields ?? (otherNumbersOf(approval).length > 0 ? { atStart: [], kept: {} } : undefined);

/**
 * Only in format 2 and earlier, values can have just the names of options and the like. This adds their IDs, so that a
 * later rename is no change. That concerns only fields whose values may come from a list.
 */
function withValueIds(approval: Approval, fresh: readonly FieldValue[]): Approval {
  const { fields } = approval;
  const freshIds = (part: string) => (mayHaveList(part) ? fresh.find((value) => value.part === part)?.ids : undefined);
  const stored = currentFields(approval);
  if (fields === undefined || !stored.some(({ part, ids }) => ids === undefined && freshIds(part))) return approval;
  const values = stored.map((value) => ({ ...value, ids: value.ids ?? freshIds(value.part) }));
  const current = fields.changed ? { changed: { ...fields.changed, values } } : { atStart: values };
  return { ...approval, fields: { ...fields, ...current } };
}
