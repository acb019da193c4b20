import { toFormerId } from '../../../base/shared/brand';
import { addressOf, hasAddress, withAddressCodes } from './addresses';
import { authorOf, textsIn, withoutTexts } from './texts';

/**
 * Erases people from stored values of any shape. Their ID becomes a random code, so that records stay consistent, and
 * whatever else identifies them is removed. Shapes are recognized by the names of their members.
 */

/** Maps each person to erase to their code. A key is a closed account's ID, or `mailto:` and an approver's address. */
export type Codes = Readonly<Record<string, string>>;

export function mentionsErasedPerson(stored: unknown, codes: Codes): boolean {
  const json = JSON.stringify(stored ?? null);
  return Object.keys(codes).some((person) => {
    const address = addressOf(person);
    if (address === undefined) return json.includes(person);
    // JSON writes a line break as `\n`, whose `n` would look like the first letter of an address that follows it.
    return hasAddress(json.replace(/\\[nrt]/g, ' '), address);
  });
}

/** Returns a copy with closed accounts replaced by their codes, including inside texts. */
export function withCodes<T>(stored: T, codes: Codes): T {
  const accounts = Object.entries(codes).filter(([person]) => addressOf(person) === undefined);
  const json = JSON.stringify(stored, (_name, value: unknown) =>
    withoutAuthoredTexts(withoutIdentity(value, codes), codes),
  );
  const coded = JSON.parse(accounts.reduce((text, [account, code]) => text.replaceAll(account, code), json));
  return withAddressCodes(coded, codes) as T;
}

/** Removes what is stored next to a closed account and would reveal who is behind its code. */
function withoutIdentity(value: unknown, codes: Codes): unknown {
  const { type, account, installedBy, displayName, addressOwner } = Object(value);
  // The owner of an email address, stored under the address's hash. Without an owner, anyone who reads that mailbox
  // could decide as an external approver. A fixed placeholder keeps the hash from leading to the person's code.
  if (Object.hasOwn(codes, addressOwner)) return { ...Object(value), addressOwner: toFormerId('owner') };
  // A Slack connection, with the Slack user who authorized it.
  if (Object.hasOwn(codes, installedBy)) return { ...Object(value), authorizedBy: undefined };
  // An assignment's reporter, with their name.
  if (displayName !== undefined && Object.hasOwn(codes, account)) return { account };
  // An audit event about a link, with the Slack user.
  const isLinkChange = type === 'person.linked' || type === 'person.unlinked';
  return isLinkChange && Object.hasOwn(codes, account) ? { type, account } : value;
}

function isByClosedAccount(value: unknown, codes: Codes): boolean {
  const author = authorOf(value);
  return typeof author === 'string' && Object.hasOwn(codes, author);
}

/** Returns the texts in this event that a closed account wrote. */
export const textsByClosedAccounts = (event: unknown, codes: Codes): readonly string[] =>
  isByClosedAccount(event, codes) ? textsIn(event) : [];

/**
 * Erases what a closed account wrote. A stored click has its text in `command`, and the author's Slack user in
 * `answerTo`. Only in format 3 and earlier of its record, its ID has the Slack user too. `erasedRow` hashes the
 * rest of that ID.
 */
function withoutAuthoredTexts(value: unknown, codes: Codes): unknown {
  if (!isByClosedAccount(value, codes)) return value;
  const members = Object(value);
  const id = members.answerTo ? String(members.id).replaceAll(members.answerTo.user, 'former') : members.id;
  return withoutTexts({ ...members, id, command: withoutTexts(members.command), answerTo: undefined });
}
