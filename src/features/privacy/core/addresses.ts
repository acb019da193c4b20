import { emailOf, isExternal, toPersonId } from '../../../base/shared/brand';
import { withoutAddresses } from '../../../site/people/core/erased-addresses';
import { checksum } from '../../../site/subjects/core/checksum';

/**
 * Erases the email addresses of external approvers from stored values of any shape. Where an address is the approver's
 * ID (`mailto:pat@example.com`), a random code replaces it. Where it is part of a text, it is erased from that text.
 */

/** Maps the ID of each person to erase to their code. */
type Codes = Readonly<Record<string, string>>;

/** Returns the email address in an external approver's ID, or undefined for an account. */
export const addressOf = (person: string): string | undefined => {
  const id = toPersonId(person);
  return isExternal(id) ? emailOf(id) : undefined;
};

export const hasAddress = (text: string, address: string): boolean =>
  withoutAddresses(text, (found) => found === address) !== text;

/** The members that hold free text, which is never an ID, even if someone typed `mailto:pat@example.com`. */
const FREE_TEXT_MEMBERS = ['text', 'excerpt', 'before', 'after', 'title', 'requestedTitle', 'comment', 'reason'];

/** Replaces each value or key that is an erased approver's ID. `memberName` is the member that holds `value`. */
export function withAddressCodes(value: unknown, codes: Codes, memberName = ''): unknown {
  if (typeof value === 'string') {
    if (FREE_TEXT_MEMBERS.includes(memberName)) return value;
    // A step lists its external approvers in `emails`, without the prefix.
    const id = memberName === 'emails' ? `mailto:${value.toLowerCase()}` : value;
    return addressCodeOf(id, codes) ?? value;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (affectsOutcome(memberName, value)) return value;
  if (Array.isArray(value)) return value.map((item) => withAddressCodes(item, codes, memberName));
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [
      addressCodeOf(key, codes) ?? key,
      withAddressCodes(member, codes, key),
    ]),
  );
}

const addressCodeOf = (id: string, codes: Codes): string | undefined =>
  addressOf(id) === undefined ? undefined : codes[id];

/** Erases the addresses from texts. `isLive` is for an approval or assignment, which Baton still compares with Jira. */
export function withoutTypedAddresses(value: unknown, codes: Codes, isLive: boolean, memberName = ''): unknown {
  if (typeof value === 'string') return withoutAddresses(value, (address) => Object.hasOwn(codes, `mailto:${address}`));
  if (typeof value !== 'object' || value === null) return value;
  if (isLive && affectsOutcome(memberName, value)) return value;
  if (Array.isArray(value)) return value.map((item) => withoutTypedAddresses(item, codes, isLive));
  const members = Object.entries(value).map(([key, member]) => [
    key,
    withoutTypedAddresses(member, codes, isLive, key),
  ]);
  return { ...Object.fromEntries(members), ...(isLive && checksumsFor(value, codes)) };
}

/** Whether Baton compares this value with Jira's. An address in it must stay, or an outcome could change. */
function affectsOutcome(memberName: string, value: unknown): boolean {
  const { op, type } = Object(value);
  const isCondition = op !== undefined;
  const isAction = type === 'set-field' || type === 'add-label';
  const areFrozenFacts = memberName === 'kept';
  return isCondition || isAction || areFrozenFacts || memberName === 'labels';
}

/**
 * The stored value of a Jira field keeps a checksum of each address that was erased from it. Jira still has the
 * address, so the next read would otherwise look like an edit.
 */
function checksumsFor(value: object, codes: Codes): { erased: readonly string[] } | undefined {
  const { part, text, erased = [] } = Object(value);
  const isFieldValue = part !== undefined && typeof text === 'string';
  if (!isFieldValue) return undefined;
  const addresses = Object.keys(codes)
    .flatMap((person) => addressOf(person) ?? [])
    .filter((address) => hasAddress(text, address));
  if (addresses.length === 0) return undefined;
  return { erased: [...erased, ...addresses.map((address) => checksum([address]))] };
}
