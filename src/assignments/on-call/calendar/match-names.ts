import type { AccountId } from '../../../base/shared/brand';
import { nameWords } from '../../../base/shared/names';

export type KnownMember = { readonly id: AccountId; readonly name: string; readonly email?: string };

/**
 * Finds the member for a name in a calendar, by email address or by a full name contained in it. Returns undefined if
 * several match.
 */
export function memberNamed(name: string, members: readonly KnownMember[]): AccountId | undefined {
  const words = nameWords(name);
  const byEmail = members.filter(({ email }) => email?.toLowerCase() === name.toLowerCase());
  const byName = members.filter((member) => {
    const ownWords = nameWords(member.name);
    return ownWords.length > 0 && ownWords.every((word) => words.includes(word));
  });
  const matches = byEmail.length > 0 ? byEmail : byName;
  return matches.length === 1 ? matches[0]?.id : undefined;
}
