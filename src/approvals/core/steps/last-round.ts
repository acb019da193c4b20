import type { ContentChange } from '../../../site/subjects/core/model';
import { fieldChanges } from '../fields/field-changes';
import { currentFields } from '../fields/fields';
import type { Approval } from '../model';

/** Records the field values with which a new round starts, and how they differ from the previous round's. */
export function withRoundFields<A extends Pick<Approval, 'fields'>>(approval: A): A {
  const { fields } = approval;
  if (fields === undefined) return approval;
  const values = currentFields(approval);
  const changes = fieldChanges(fields.round?.values ?? fields.atStart, values);
  return { ...approval, fields: { ...fields, round: { values, changes } } };
}

/**
 * What changed in the fields that requests show, and in the watched content whose edit caused this round
 * (`askedAgain`). Shown fields come first, because they are short. A field that is both is listed once.
 */
export function changesSinceLastRound({ fields, askedAgain }: Approval): readonly ContentChange[] {
  const shown = fields?.round?.changes ?? [];
  const watched = (askedAgain?.changes ?? []).filter(({ part }) => !shown.some((each) => each.part === part));
  return [...shown, ...watched];
}
