/** Jira sends a name with each mention, and quotes show it. Erasure needs the account to find that name again. */
export type NamedMention = { readonly account: string; readonly displayName?: string };

export const FORMER_USER = 'Former user';

/** The members that hold text copied from a subject. */
const QUOTES = ['excerpt', 'before', 'after', 'text'];
/** Conditions and actions are compared with Jira's values, so another text could change an outcome. */
const RULES = ['terms', 'when', 'kept'];

export const namesOf = (mentions: readonly NamedMention[] = [], accounts: readonly string[] = []): readonly string[] =>
  mentions.flatMap(({ account, displayName }) => (displayName && accounts.includes(account) ? [displayName] : []));

/** Returns a copy in whose quotes these names read "Former user". */
export function withoutMentioned<T>(stored: T, names: readonly string[]): T {
  return names.length === 0 ? stored : (replaceInQuotes(stored, patternOf(names)) as T);
}

export const hasMentioned = (text: string, name: string): boolean => patternOf([name]).test(text);

function replaceInQuotes(value: unknown, pattern: RegExp, member = ''): unknown {
  if (typeof value === 'string') return QUOTES.includes(member) ? value.replace(pattern, FORMER_USER) : value;
  if (typeof value !== 'object' || value === null || RULES.includes(member)) return value;
  if (Array.isArray(value)) return value.map((each) => replaceInQuotes(each, pattern, member));
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, replaceInQuotes(each, pattern, key)]));
}

/** Matches a whole name, or its start where a quote was cut. */
function patternOf(names: readonly string[]): RegExp {
  const patterns = names.flatMap((name) => {
    const letters = [...name].map((letter) => letter.replace(/[\\^$.*+?()[\]{}|]/, '\\$&'));
    const starts = letters.slice(2).map((_, index) => `${letters.slice(0, index + 2).join('')}(?=…)`);
    return [`${letters.join('')}(?![a-z])`, ...starts];
  });
  return new RegExp(patterns.join('|'), 'g');
}
