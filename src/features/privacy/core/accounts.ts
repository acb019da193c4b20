import { toFormerId } from '../../../base/shared/brand';
import { addressOf, hasAddress, withAddressCodes } from './addresses';
import { authorOf, textsIn, withoutTexts } from './texts';

/** The random code that replaces each closed account, and each approver without an account whom an admin erases. */
export type Codes = Readonly<Record<string, string>>;

export function mentionsErasedPerson(stored: unknown, codes: Codes): boolean {
  const json = JSON.stringify(stored ?? null);
  return Object.keys(codes).some((person) => {
    const address = addressOf(person);
    // In JSON, a line break ends in a letter.
    return address === undefined ? json.includes(person) : hasAddress(json.replace(/\\[nrt]/g, ' '), address);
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

/**
 * Removes the Slack user or name stored next to a closed account's code, because it would identify the person. Slack
 * users are stored in connections and in audit entries about links, and a reporter's name in assignments.
 */
function withoutIdentity(value: unknown, codes: Codes): unknown {
  const { type, account, installedBy, displayName, addressOwner } = Object(value);
  // The address stays closed to whoever reads its mailbox, but its hash must not lead to the person's code.
  if (Object.hasOwn(codes, addressOwner)) return { ...Object(value), addressOwner: toFormerId('owner') };
  if (Object.hasOwn(codes, installedBy)) return { ...Object(value), authorizedBy: undefined };
  if (displayName !== undefined && Object.hasOwn(codes, account)) return { account };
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
 * `answerTo` and in the click's ID.
 */
function withoutAuthoredTexts(value: unknown, codes: Codes): unknown {
  if (!isByClosedAccount(value, codes)) return value;
  const members = Object(value);
  const id = members.answerTo ? String(members.id).replaceAll(members.answerTo.user, 'former') : members.id;
  return withoutTexts({ ...members, id, command: withoutTexts(members.command), answerTo: undefined });
}
