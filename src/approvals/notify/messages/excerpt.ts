import type { Instant } from '../../../base/shared/brand';
import { EXCERPT_CHARS, isTreeScheme } from '../../../site/subjects/core/model';
import { peopleIn, withoutNames } from '../../../site/subjects/core/person-token';
import type { FieldNames } from '../../../site/subjects/reading/field-names';
import type { Approval } from '../../core/model';
import type { CardChanges } from '../card';

const TEXTS = ['description', 'body'];
const TITLES = ['summary', 'title'];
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
  Object.keys(parts).filter((part) => !TEXTS.includes(part) && !TITLES.includes(part) && part !== 'attachment');

/**
 * Uses stored field names only for the tree schemes. The text schemes store people and groups by ID, so Jira must be
 * asked which fields have readable values.
 */
const namesIn = ({ scheme, parts }: Approval['basis']): FieldNames =>
  Object.fromEntries(
    Object.entries(parts).flatMap(([part, { name }]) => (isTreeScheme(scheme) && name ? [[part, name]] : [])),
  );

export const needsFieldNames = ({ status, basis }: Approval): boolean =>
  status === 'pending' && fieldsIn(basis).some((part) => !Object.hasOwn({ ...namesIn(basis), ...FIELD_NAMES }, part));

/**
 * The first lines of the content under approval, without parts that may have changed since Baton read them.
 * A card's changes take the place of the text.
 */
export function excerptOf(
  { basis, changed, terms, startedAt, fields: shown }: Approval,
  askedAt: Instant = startedAt,
  names: FieldNames = {},
  { change, sections = [], ownFields = [] }: CardChanges = {},
): string {
  if (terms.changes.onChange === 'ignore' && askedAt - startedAt > FRESH_MS) return '';
  const linesOf = (part: string): readonly string[] => {
    const text = [...(changed?.changes ?? []), ...(change?.changes ?? [])].some((each) => each.part === part)
      ? ''
      : (basis.parts[part]?.excerpt ?? '');
    const whole = [...text].length < EXCERPT_CHARS ? text : `${text.replace(/\s+\S{0,30}$|…$/, '')}…`;
    const lines = whole.split('\n').filter((line) => line.trim() !== '');
    return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), `${lines[MAX_LINES - 1]} …`] : lines;
  };
  // Leaves out the fields that requests show separately.
  const named = Object.entries({ ...names, ...namesIn(basis), ...FIELD_NAMES }).filter(
    ([part]) => fieldsIn(basis).includes(part) && !shown?.atStart.some((each) => each.part === part),
  );
  const fields = named.flatMap(([part, name]) => {
    const value = linesOf(part).join(', ');
    return value === '' || ownFields.includes(part) || peopleIn(value).length > 0 ? [] : [`${name}: ${value}`];
  });
  const texts = sections.some(({ passages }) => passages.length > 0) ? [] : TEXTS;
  return [...texts.flatMap(linesOf).map(withoutNames), ...fields.slice(0, MAX_FIELDS)].join('\n');
}
