import { isExternal, type PersonId } from '../../../base/shared/brand';
import { isContentField, isRestrictedField } from '../../../base/shared/fields';
import { ATTACHMENT } from '../../../site/subjects/core/attachments';
import { isProse } from '../../../site/subjects/core/change-text';
import { factsOf } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { SubjectContent, SubjectState } from '../../../site/subjects/core/model';
import { allWatchedParts, watchedParts } from '../../../site/subjects/core/watched';
import type { Definition } from '../definition';
import type { Approval } from '../model';
import { factsTestedBy, type TestingStep } from '../table/rows';

/**
 * An approval watches what its approvers rely on. `parts` has what an admin listed, and `implied` the rest: the fields
 * that requests show, that steps test or take their approvers from, and the other number fields. Watching a field
 * doesn't share it with readers from outside.
 */

type WithPolicy = Definition & Pick<Approval, 'terms'>;
type Steps = readonly TestingStep[];

/** Every decision rewrites the whole record, and requests show these fields. */
const MAX_NUMBER_FIELDS = 50;

/** The definition with the terms that a new approval of this subject gets. */
export function withImpliedWatch(
  definition: Definition,
  { subject, content }: SubjectState,
  salt?: string,
): WithPolicy {
  const { terms } = definition;
  const withImplied = (parts: readonly string[], numbers: readonly string[]): WithPolicy => ({
    ...definition,
    terms: { ...terms, changes: { ...terms.changes, implied: { parts, numbers, salt } } },
  });
  // Readers from outside then read all that the digest covers, except the names of files, which need the salt.
  if (terms.changes.onChange === 'ignore')
    return terms.changes.parts.includes(ATTACHMENT) ? withImplied([], []) : definition;

  const parts = subject.kind === 'page' ? [] : reliedOnFields(definition, content);
  const numbers = terms.changes.ignoreNumbers ? [] : otherNumberFields(content, [...terms.changes.parts, ...parts]);
  return withImplied(parts, numbers);
}

function reliedOnFields({ terms, steps }: Definition, { unwatchable = [] }: SubjectContent): readonly string[] {
  const { changes, details = [] } = terms;
  const approverFields = steps.flatMap(({ asks }) => (asks.type === 'field' ? [asks.field.id] : []));
  // Work is handed on all the time, and `files` has its own rules for attachments.
  const leftOut = [...watchedParts(changes.parts), ...unwatchable, 'assignee', ...(changes.files ? [ATTACHMENT] : [])];
  const fields = new Set([...details, ...testedFields(steps, terms), ...approverFields]);
  return [...fields].filter((field) => isContentField(field) && !leftOut.includes(field));
}

const testedFields = (steps: Steps, { approveWhen }: Definition['terms']): readonly string[] =>
  [...steps.flatMap(factsTestedBy), ...(approveWhen ? factsOf(approveWhen) : [])].flatMap(
    (fact) => fieldOf(fact) ?? [],
  );

/** Includes the empty ones, which may get their first value later. Those with a value come first. */
function otherNumberFields(
  { numberFields = [], parts }: SubjectContent,
  watched: readonly string[],
): readonly string[] {
  const others = numberFields.filter((field) => !watched.includes(field)).sort();
  const filled = others.filter((field) => Object.hasOwn(parts, field));
  return [...new Set([...filled, ...others])].slice(0, MAX_NUMBER_FIELDS);
}

/** Every part in which a person's change is an edit, apart from a work item's files. */
export const partsWatchedIn = ({ terms, basis }: Pick<Approval, 'terms' | 'basis'>): readonly string[] => [
  ...allWatchedParts(terms.changes),
  ...Object.keys(basis.numbers ?? {}),
];

/**
 * Whether a reader who can't open the subject may read this part. An external approver reads what an admin listed,
 * except the fields that conditions test. An outsider is a colleague, and also reads the tested and shown fields.
 */
export function isShownOutside({ terms, steps }: Approval, reader: PersonId, part: string): boolean {
  // A file may belong to an internal comment.
  if (part === ATTACHMENT) return false;
  const { parts, implied } = terms.changes;
  const isListed = watchedParts(parts).includes(part);
  if (implied === undefined || isProse(part)) return isListed;

  const isTested = testedFields(steps, terms).includes(part);
  if (isExternalApprover(steps, reader)) return isListed && !isTested;
  const isInRequests = isTested || terms.details?.includes(part) === true;
  return isListed || (isInRequests && implied.parts.includes(part) && !isRestrictedField(part));
}

/** An outsider without an account is an address too. An address that has both kinds of seat reads the lesser share. */
function isExternalApprover(steps: Approval['steps'], reader: PersonId): boolean {
  const seats = steps.flatMap(({ approvers }) => approvers.filter(({ id }) => id === reader));
  const isOutsider = seats.length > 0 && seats.every(({ outside }) => outside);
  return isExternal(reader) && !isOutsider;
}
