/** Jira sends a name with each mention, and quotes show it. Erasure needs the account to find that name again. */
export type NamedMention = { readonly account: string; readonly displayName?: string };

export const FORMER_USER = 'Former user';

/** The members that hold text copied from a subject. */
const QUOTES = ['excerpt', 'before', 'after', 'text'];
/** Conditions and actions are compared with Jira's values, so another text could change an outcome. */
const RULES = ['terms', 'when', 'kept'];

/** `longerNames` start with `name`, as "@Jos Lee" starts with "@Jos", and must not be taken for it. */
export type NameToErase = { readonly name: string; readonly longerNames: readonly string[] };

export function namesToErase(
  mentions: readonly NamedMention[] = [],
  accounts: readonly string[] = [],
): readonly NameToErase[] {
  const all = mentions.flatMap(({ displayName }) => displayName ?? []);
  return mentions.flatMap(({ account, displayName: name }) =>
    name && accounts.includes(account)
      ? [{ name, longerNames: all.filter((each) => each !== name && each.startsWith(name)) }]
      : [],
  );
}

/** Returns a copy in whose quotes these names read "Former user". */
export function withoutMentioned<T>(stored: T, names: readonly NameToErase[]): T {
  if (names.length === 0) return stored;
  const pattern = patternOf(names);
  return mapQuotes(stored, (quote) => quote.replace(pattern, FORMER_USER)) as T;
}

/** All the text in which `withoutMentioned` looks for names. */
export function quotedTextOf(stored: unknown): string {
  const quotes: string[] = [];
  mapQuotes(stored, (quote) => quotes.push(quote));
  return quotes.join('\n');
}

export const hasName = (text: string, name: NameToErase): boolean =>
  text.replace(patternOf([name]), FORMER_USER) !== text;

function mapQuotes(value: unknown, change: (quote: string) => unknown, member = ''): unknown {
  if (typeof value === 'string') return QUOTES.includes(member) ? change(value) : value;
  if (typeof value !== 'object' || value === null || RULES.includes(member)) return value;
  if (Array.isArray(value)) return value.map((each) => mapQuotes(each, change, member));
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, mapQuotes(each, change, key)]));
}

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Matches a whole name, or its start where a quote was cut. "Former user" matches too, so that no name is found in it. */
function patternOf(names: readonly NameToErase[]): RegExp {
  const patterns = names.flatMap(({ name, longerNames }) => {
    const letters = [...name].map(escaped);
    const starts = letters.slice(2).map((_, index) => `${letters.slice(0, index + 2).join('')}(?=…)`);
    const unlessLonger = longerNames.map((each) => `(?!${escaped(each)})`).join('');
    return [`${unlessLonger}${escaped(name)}(?!\\p{Ll})`, ...starts];
  });
  return new RegExp([FORMER_USER, ...patterns].join('|'), 'gu');
}
