import { emailOf, isExternal, toPersonId } from '../../../base/shared/brand';
import { withoutAddresses } from '../../../site/people/core/erased-addresses';
import { checksum } from '../../../site/subjects/core/checksum';

type Codes = Readonly<Record<string, string>>;

export const addressOf = (person: string): string | undefined => {
  const id = toPersonId(person);
  return isExternal(id) ? emailOf(id) : undefined;
};

export const hasAddress = (text: string, address: string): boolean =>
  withoutAddresses(text, (each) => each === address) !== text;

/** Conditions, and the values of actions and labels, are compared with Jira's. Another text would change an outcome. */
function decides(name: string, value: unknown): boolean {
  const { op, type } = Object(value);
  return op !== undefined || type === 'set-field' || type === 'add-label' || name === 'kept' || name === 'labels';
}

/** What people typed is no ID, even if it reads `mailto:` and an address. */
const TYPED = ['text', 'excerpt', 'before', 'after', 'title', 'requestedTitle', 'comment', 'reason'];

/** An address counts as an ID only if it is a whole value or key. A step lists its external approvers bare. */
export function withAddressCodes(value: unknown, codes: Codes, name = ''): unknown {
  const codeOf = (id: string) => (addressOf(id) === undefined ? undefined : codes[id]);
  if (typeof value === 'string')
    return TYPED.includes(name)
      ? value
      : (codeOf(name === 'emails' ? `mailto:${value.toLowerCase()}` : value) ?? value);
  if (typeof value !== 'object' || value === null || decides(name, value)) return value;
  if (Array.isArray(value)) return value.map((each) => withAddressCodes(each, codes, name));
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [codeOf(key) ?? key, withAddressCodes(each, codes, key)]),
  );
}

/** Erases the addresses from texts. `isLive` is for a record that Baton still compares with Jira. */
export function withoutTypedAddresses(value: unknown, codes: Codes, isLive: boolean, name = ''): unknown {
  if (typeof value === 'string') return withoutAddresses(value, (each) => Object.hasOwn(codes, `mailto:${each}`));
  if (typeof value !== 'object' || value === null || (isLive && decides(name, value))) return value;
  if (Array.isArray(value)) return value.map((each) => withoutTypedAddresses(each, codes, isLive));
  const members = Object.entries(value).map(([key, each]) => [key, withoutTypedAddresses(each, codes, isLive, key)]);
  return { ...Object.fromEntries(members), ...(isLive && checksumsFor(value, codes)) };
}

/** A field's value keeps a checksum of each erased address, so that the next read doesn't count as an edit. */
function checksumsFor(value: object, codes: Codes): { erased: readonly string[] } | undefined {
  const { part, text, erased = [] } = Object(value);
  if (part === undefined || typeof text !== 'string') return undefined;
  const found = Object.keys(codes)
    .flatMap((each) => addressOf(each) ?? [])
    .filter((each) => hasAddress(text, each));
  return found.length === 0 ? undefined : { erased: [...erased, ...found.map((each) => checksum([each]))] };
}
