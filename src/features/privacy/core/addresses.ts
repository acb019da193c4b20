import { emailOf, isExternal, toPersonId } from '../../../base/shared/brand';

/** Unlike an account ID, an address can be part of a longer one, and people type it in any case. */

const ERASED = '[Erased address]';

export const addressOf = (person: string): string | undefined => {
  const id = toPersonId(person);
  return isExternal(id) ? emailOf(id) : undefined;
};

export const patternOf = (address: string): RegExp =>
  new RegExp(
    `(?<![\\p{L}\\d._%+'-])${address.replace(/[$*+.?^{|}/]/g, '\\$&')}(?![\\p{L}\\d_-]|\\.[\\p{L}\\d])`,
    'giu',
  );

/** A step lists its external approvers by their bare addresses. */
export const withListedCodes = (emails: readonly unknown[], codes: Readonly<Record<string, string>>): unknown =>
  emails.map((each) => codes[`mailto:${String(each).toLowerCase()}`] ?? each);

/** Erases the addresses from texts. Use it only on rows that Baton never compares with Jira or a condition. */
export function withoutTypedAddresses<T>(stored: T, people: readonly string[]): T {
  const patterns = people.flatMap((each) => addressOf(each) ?? []).map((each) => patternOf(each));
  return JSON.parse(JSON.stringify(stored), (_name, value: unknown) =>
    typeof value === 'string' ? patterns.reduce((text, pattern) => text.replace(pattern, ERASED), value) : value,
  );
}
