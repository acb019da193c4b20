import { list } from '../../../base/shared/format';
import type { SubjectState } from '../../../site/subjects/core/model';
import { nameOf } from '../../core/fields/field-text';
import { readValues } from '../../core/fields/field-values';
import type { AppliedRow } from '../../core/model';
import { LAST_ROW } from '../../core/table/labels';
import { isUnreadable } from '../../core/table/values';

/** Why this row of a table applies: "Department is Sales." Only for readers who can open the subject. */
export function stepRowText({ fact, values }: AppliedRow, state: SubjectState): string {
  const field = fact === 'field:components' ? 'Component' : readValues([fact], state).map(nameOf).join();
  const named = values.filter(({ name }) => name !== '');
  const listed = named.filter(({ isUnlisted }) => !isUnlisted).map(({ name }) => name);
  const unlisted = named.filter(({ isUnlisted }) => isUnlisted).map(({ name }) => `“${name}”`);
  const withoutValue = isUnreadable(state.facts, fact) ? `Baton can’t read the value of ${field}` : `${field} is empty`;
  const causes = [
    ...(unlisted.length > 0 ? [`No row has ${list(unlisted, { conjunction: 'or' })}`] : []),
    ...(named.length < values.length ? [withoutValue] : []),
  ];
  return [
    ...(listed.length > 0 ? [`${field} is ${list(listed)}.`] : []),
    ...causes.map((cause) => `${cause}, so ${LAST_ROW} applies.`),
  ].join(' ');
}
