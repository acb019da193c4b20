import { allows, fieldTypeOf } from '../fields';

/** The facts with a short name that a table can go by. `project` is a Jira space, and `space` a Confluence space. */
const SHORT_NAMES = ['type', 'priority', 'project', 'space'];
const FIELD_PREFIX = 'field:';

export const NO_TABLE_FACT =
  'must be a field with values from a list, such as a select list, the components, the work type, the request type, or the space. Labels, numbers, and cascading selects can’t choose a row';

/**
 * Whether a table of approvers can go by this fact. The ID of a custom field doesn't tell, so it passes here, and its
 * type must allow the use `table`.
 */
export function mayCarryTable(fact: string): boolean {
  if (!fact.startsWith(FIELD_PREFIX)) return SHORT_NAMES.includes(fact);
  const field = fact.slice(FIELD_PREFIX.length);
  const type = fieldTypeOf(field);
  return type === undefined ? /^customfield_\d+$/.test(field) : allows(type, 'table');
}
