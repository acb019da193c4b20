import { asRecord } from '../../../base/shared/parse';
import { isAdf } from '../../../clients/atlassian/adf-text';
import { personToken } from '../core/person-token';
import type { Attributes, Tree } from './tree';
import { createTreeBuilder } from './tree-builder';

type Json = Readonly<Record<string, unknown>>;

/** Text, or an element whose children are created on demand, so that deep values need no recursion. */
type Draft = string | { name: string; attributes: Attributes; label?: string; children(): readonly Draft[] };

/** Builds a tree from any Jira field value: an ADF document, a reference, a list, or arbitrary app data. */
export function fieldTree(value: unknown): Tree {
  const builder = createTreeBuilder();
  // `null` marks the end of an element.
  const stack: (Draft | null)[] = fromValue(value).toReversed();
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (next === null) builder.close();
    else if (typeof next === 'string') builder.text(next);
    else {
      builder.open(next.name, next.attributes, next.label);
      stack.push(null);
      for (const child of next.children().toReversed()) stack.push(child);
    }
  }
  return builder.tree();
}

function fromValue(value: unknown): readonly Draft[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== 'object') return [inUtc(String(value))];
  if (isAdf(value)) return [fromAdf(value)];
  if (Array.isArray(value)) {
    return inStableOrder(value).map((entry) => ({ name: 'entry', attributes: {}, children: () => fromValue(entry) }));
  }
  const members = asRecord(value);
  // Jira Service Management wraps the request type in an object that also holds the customer-facing status.
  const reference = referenceOf(members) ?? referenceOf(asRecord(members.requestType));
  // Any other object, such as the data of an app, becomes an element named `@`.
  if (reference === undefined) return Object.keys(members).length === 0 ? [] : [fromMembers('@', members)];
  const { id, label } = reference;
  // `child` is the second option of a cascading select list.
  return [{ name: 'reference', attributes: { id }, label, children: () => fromValue(members.child) }];
}

const JIRA_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d\d:?\d\d$/;

/** Converts timestamps to UTC, because Jira returns them in the caller's time zone. */
const inUtc = (text: string) =>
  JIRA_TIME.test(text) && Number.isFinite(Date.parse(text)) ? new Date(text).toISOString() : text;

/** Sorts labels, people and options, which Jira returns in no fixed order. Other lists keep their order. */
function inStableOrder(values: readonly unknown[]): readonly unknown[] {
  const keyed = values.flatMap((value) => {
    const key = typeof value === 'string' ? value : referenceOf(asRecord(value))?.id;
    return key === undefined ? [] : [{ key, value }];
  });
  const isSortable = keyed.length === values.length;
  if (!isSortable) return values;
  return keyed.sort((one, other) => (one.key < other.key ? -1 : 1)).map(({ value }) => value);
}

/**
 * Fields that identify a built-in Jira object. Most such objects have a URL; people, sprints and teams have one of the
 * other fields instead.
 */
const REFERENCE_MARKERS = ['self', '_links', 'accountType', 'boardId', 'avatarUrl'];
/** Workflow rules receive references that have none of those marker fields. */
const BARE_REFERENCE = ['accountId', 'groupId', 'id', 'name', 'displayName'];

/**
 * Recognizes a reference to an object such as a person or a priority. References are compared by ID, because their
 * names can be translated.
 */
function referenceOf(members: Json): { id: string; label: string } | undefined {
  const { accountId, groupId, value, name, key, filename, inwardIssue, outwardIssue } = members;
  const id = accountId ?? groupId ?? members.id;
  if (typeof id !== 'string' && typeof id !== 'number') return undefined;
  const names = Object.keys(members);
  const isReference =
    names.some((member) => REFERENCE_MARKERS.includes(member)) ||
    names.every((member) => BARE_REFERENCE.includes(member));
  if (!isReference) return undefined;
  if (typeof accountId === 'string') return { id: accountId, label: personToken(accountId) };
  const label = [value, name, key, filename, asRecord(inwardIssue ?? outwardIssue).key].find(
    (member) => typeof member === 'string',
  );
  return { id: String(id), label: label ?? String(id) };
}

/** Marks become elements around their node, as in the storage format. */
function fromAdf(node: unknown): Draft {
  const { type, attrs, content, marks, text, ...unknown } = asRecord(node);
  if (typeof type !== 'string') return fromMembers('@', { node });
  const { text: mentionName } = asRecord(attrs);
  const children = () => [...(typeof text === 'string' ? [text] : []), ...listOf(content).map(fromAdf)];
  const label = type === 'mention' && typeof mentionName === 'string' && mentionName !== '' ? mentionName : undefined;
  return listOf(marks)
    .map(asRecord)
    .sort((one, other) => (String(one.type) < String(other.type) ? -1 : 1))
    .reduceRight(withMark, { ...fromMembers(type, { ...unknown, ...asRecord(attrs) }, children), label });
}

const withMark = (inner: Draft, { type, attrs, ...unknown }: Json): Draft =>
  fromMembers(`mark:${type}`, { ...unknown, ...asRecord(attrs) }, () => [inner]);

const listOf = (value: unknown): readonly unknown[] => [value ?? []].flat();

/** Members with primitive values become attributes; all other members become children. */
function fromMembers(name: string, members: object, inner = (): readonly Draft[] => []): Exclude<Draft, string> {
  const entries = Object.entries(members)
    .filter(([, value]) => value !== null && value !== undefined)
    .sort(([one], [other]) => (one < other ? -1 : 1));
  const plain = entries.flatMap(([key, value]) => (typeof value === 'object' ? [] : [[key, String(value)]]));
  const nested = () =>
    entries.flatMap(([key, value]) => (typeof value === 'object' ? [fromMembers(`@${key}`, value)] : []));
  return { name, attributes: Object.fromEntries(plain), children: () => [...nested(), ...inner()] };
}
