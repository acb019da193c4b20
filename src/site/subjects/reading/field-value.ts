import { type AccountId, toAccountId, toFormerId } from '../../../base/shared/brand';
import { asRecord } from '../../../base/shared/parse';
import { adfText, isAdf } from '../../../clients/atlassian/adf-text';
import type { PeopleField } from '../core/model';
import type { ListValue } from '../core/values/list-values';

type Members = Readonly<Record<string, unknown>>;

/** Jira's account id for a person whose record is damaged, or can't be loaded right now. */
export const UNKNOWN_ACCOUNT = 'unknown';

/** Members that can represent a value, in order of preference. */
const LABEL_MEMBERS = ['accountId', 'value', 'name', 'key', 'filename', 'rating', 'title', 'id'] as const;

/** Converts a field value to strings. People are represented by their account id, and documents by their text. */
export function textsOf(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(textsOf);
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    return value === '' ? [] : [String(value)];
  }
  if (typeof value !== 'object' || value === null) return [];
  if (isAdf(value)) return [adfText(value)].filter((text) => text !== '');

  const members = unwrapped(value);
  // Return both, because conditions use a group's name and lookups use its id.
  if (typeof members.groupId === 'string') return [...textsOf(members.name), members.groupId];
  const label = labelMemberOf(members);
  // `child` is the second level of a cascading select.
  return [...textsOf(label && members[label]), ...textsOf(members.child)];
}

/** False if the value has an object that `textsOf` can't name, or can name only by its ID. */
export function isUnderstood(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isUnderstood);
  if (typeof value !== 'object' || value === null || isAdf(value)) return true;
  const members = unwrapped(value);
  if (Object.keys(members).length === 0) return true;
  const label = labelMemberOf(members);
  return label !== undefined && label !== 'id';
}

/** A request type comes inside an object with the customer-facing status, and a linked work item inside its link. */
function unwrapped(value: object): Members {
  const { requestType, inwardIssue, outwardIssue } = asRecord(value);
  return asRecord(requestType ?? inwardIssue ?? outwardIssue ?? value);
}

const labelMemberOf = (members: Members) =>
  LABEL_MEMBERS.find((member) => typeof members[member] === 'string' || typeof members[member] === 'number');

/** The options, components, or the like in a field's value or on its edit screen, in the order of `textsOf`. */
export function listValuesOf(value: unknown): readonly ListValue[] {
  if (Array.isArray(value)) return value.flatMap(listValuesOf);
  if (typeof value !== 'object' || value === null) return [];
  const members = unwrapped(value);
  const id = typeof members.groupId === 'string' ? members.groupId : idOf(members);
  const [name] = textsOf(members.value ?? members.name ?? members.title);
  if (id === undefined || name === undefined || 'accountId' in members) return [];
  return [{ id, name }, ...listValuesOf(members.child ?? members.children)];
}

/**
 * Returns undefined if the field contains neither people nor groups. Beside those, an entry that Jira doesn't identify
 * gets a placeholder, so that a step keeps an empty seat for it, as for a deactivated person.
 */
export function peopleOf(value: unknown): PeopleField | undefined {
  const values = (Array.isArray(value) ? value : [value]).map(asRecord);
  const users = values.flatMap(({ accountId }) => accountOf(accountId) ?? []);
  const groups = values.flatMap(({ groupId }) => (typeof groupId === 'string' ? [groupId] : []));
  if (users.length + groups.length === 0) return undefined;

  const length = values.length - users.length - groups.length;
  const placeholders = Array.from({ length }, (_, index) => toFormerId(`unnamed-${index}`));
  return { users: [...users, ...placeholders], groups };
}

/** Reads a field that holds a single person, such as the assignee. */
export const personOf = (value: unknown): AccountId | undefined => accountOf(asRecord(value).accountId);

const accountOf = (id: unknown): AccountId | undefined =>
  typeof id === 'string' && id !== UNKNOWN_ACCOUNT ? toAccountId(id) : undefined;

/** Reads a field that holds a single object, such as the status or the parent. */
export function idOf(value: unknown): string | undefined {
  const { id } = asRecord(value);
  return typeof id === 'string' || typeof id === 'number' ? String(id) : undefined;
}
