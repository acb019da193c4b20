import type { Instant } from '../../../base/shared/brand';
import { EXCERPT_CHARS, isTreeScheme } from '../../../site/subjects/core/model';
import { peopleIn, withoutNames } from '../../../site/subjects/core/person-token';
import type { FieldNames } from '../../../site/subjects/reading/field-names';
import type { Approval } from '../../core/model';
import type { CardChanges } from '../card';

const TEXT_PARTS = ['description', 'body'];
const TITLE_PARTS = ['summary', 'title'];
/** Names of common fields. The names of other fields are fetched from Jira. */
const FIELD_NAMES: FieldNames = {
  priority: 'Priority',
  duedate: 'Due date',
  labels: 'Labels',
  environment: 'Environment',
};
const MAX_LINES = 3;
const MAX_FIELDS = 6;
/** If the policy ignores changes, the stored text is trusted only for this long after the approval starts. */
const FRESH_MS = 60_000;

const fieldsIn = ({ parts }: Approval['basis']): readonly string[] =>
  Object.keys(parts).filter(
    (part) => !TEXT_PARTS.includes(part) && !TITLE_PARTS.includes(part) && part !== 'attachment',
  );

/**
 * The field names that the basis stores. Its `scheme` is the format in which it was taken. Only the tree schemes store
 * readable values for all fields. The others store people and groups by ID, so their names aren't used, and Jira is
 * asked which fields are readable.
 */
const storedFieldNames = ({ scheme, parts }: Approval['basis']): FieldNames =>
  Object.fromEntries(
    Object.entries(parts).flatMap(([part, { name }]) => (isTreeScheme(scheme) && name ? [[part, name]] : [])),
  );

export const needsFieldNames = ({ status, basis }: Approval): boolean =>
  status === 'pending' &&
  fieldsIn(basis).some((part) => !Object.hasOwn({ ...storedFieldNames(basis), ...FIELD_NAMES }, part));

/**
 * The first lines of the text under approval, followed by its short fields, such as "Priority: High". Leaves out
 * parts that may have changed since Baton read them. If the card quotes changed passages, they replace the text.
 */
export function excerptOf(
  { basis, changed, terms, startedAt, fields: requestFields }: Approval,
  askedAt: Instant = startedAt,
  names: FieldNames = {},
  { change, sections = [], ownFields = [] }: CardChanges = {},
): string {
  if (terms.changes.onChange === 'ignore' && askedAt - startedAt > FRESH_MS) return '';
  const changedParts = [...(changed?.changes ?? []), ...(change?.changes ?? [])].map(({ part }) => part);
  const linesOf = (part: string): readonly string[] =>
    changedParts.includes(part) ? [] : firstLines(basis.parts[part]?.excerpt ?? '');

  const fieldLines = Object.entries({ ...names, ...storedFieldNames(basis), ...FIELD_NAMES }).flatMap(
    ([part, name]) => {
      const isShownSeparately = requestFields?.atStart.some((field) => field.part === part);
      if (!fieldsIn(basis).includes(part) || isShownSeparately) return [];
      const value = linesOf(part).join(', ');
      const namesPeople = ownFields.includes(part) || peopleIn(value).length > 0;
      return value === '' || namesPeople ? [] : [`${name}: ${value}`];
    },
  );
  const quotesChanges = sections.some(({ passages }) => passages.length > 0);
  const textLines = quotesChanges ? [] : TEXT_PARTS.flatMap(linesOf).map(withoutNames);
  return [...textLines, ...fieldLines.slice(0, MAX_FIELDS)].join('\n');
}

const LAST_WORD_OR_ELLIPSIS = /\s+\S{0,30}$|…$/;

function firstLines(excerpt: string): readonly string[] {
  const mayEndMidWord = [...excerpt].length >= EXCERPT_CHARS;
  const text = mayEndMidWord ? `${excerpt.replace(LAST_WORD_OR_ELLIPSIS, '')}…` : excerpt;
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), `${lines[MAX_LINES - 1]} …`] : lines;
}
