import type { AccountId } from '../../../base/shared/brand';
import { normalizeUnicode } from '../../../base/shared/names';

export type KnownMember = { readonly id: AccountId; readonly name: string; readonly email?: string };

const wordsOf = (text: string): readonly string[] =>
  normalizeUnicode(text, 'NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * Finds the member for a name in a calendar, by email address or by a full name contained in it. Returns undefined if
 * several match.
 */
export function memberNamed(name: string, members: readonly KnownMember[]): AccountId | undefined {
  const words = wordsOf(name);
  const byEmail = members.filter(({ email }) => email?.toLowerCase() === name.toLowerCase());
  const byName = members.filter((member) => {
    const nameWords = wordsOf(member.name);
    return nameWords.length > 0 && nameWords.every((word) => words.includes(word));
  });
  const matches = byEmail.length > 0 ? byEmail : byName;
  return matches.length === 1 ? matches[0]?.id : undefined;
}
