/**
 * Records quote text from work items, and a quote shows a mention as a name, such as "@Jos". When that person's account
 * is erased, these functions find the name in the quotes and replace it.
 */

/** A mention as Jira sends it. It tells erasure which name belongs to an account. */
export type NamedMention = { readonly account: string; readonly displayName?: string };

export const FORMER_USER = 'Former user';

/** The members that hold text copied from a subject. */
const QUOTE_MEMBERS = ['excerpt', 'before', 'after', 'text'];
/** The members that hold conditions and actions. They are never edited, because that could change an outcome. */
const RULE_MEMBERS = ['terms', 'when', 'kept'];

/** `longerNames` start with `name`, as "@Jos Lee" starts with "@Jos", and must not be taken for it. */
export type NameToErase = { readonly name: string; readonly longerNames: readonly string[] };

export function namesToErase(
  mentions: readonly NamedMention[] = [],
  accounts: readonly string[] = [],
): readonly NameToErase[] {
  const allNames = mentions.flatMap(({ displayName }) => displayName ?? []);
  return mentions.flatMap(({ account, displayName: name }) => {
    if (!name || !accounts.includes(account)) return [];
    const longerNames = allNames.filter((otherName) => otherName !== name && otherName.startsWith(name));
    return [{ name, longerNames }];
  });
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

/** Copies a value, and applies `change` to every quote in it. `member` is the key under which the value is stored. */
function mapQuotes(value: unknown, change: (quote: string) => unknown, member = ''): unknown {
  if (typeof value === 'string') return QUOTE_MEMBERS.includes(member) ? change(value) : value;
  if (typeof value !== 'object' || value === null || RULE_MEMBERS.includes(member)) return value;
  if (Array.isArray(value)) return value.map((child) => mapQuotes(child, change, member));
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, mapQuotes(child, change, key)]));
}

const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** "Former user" is matched first and replaced by itself, so that a second erasure finds no name inside it. */
function patternOf(names: readonly NameToErase[]): RegExp {
  const patterns = names.flatMap((name) => [wholeNamePattern(name), ...cutOffNamePatterns(name)]);
  return new RegExp([FORMER_USER, ...patterns].join('|'), 'gu');
}

/** Matches "@Jos", but not within one of the longer names, or before a lowercase letter as in "@Joseph". */
function wholeNamePattern({ name, longerNames }: NameToErase): string {
  const unlessLonger = longerNames.map((longerName) => `(?!${escapeRegExp(longerName)})`).join('');
  return `${unlessLonger}${escapeRegExp(name)}(?!\\p{Ll})`;
}

const MIN_CUT_OFF_CHARS = 2;

/** Matches the start of a name where a quote was shortened, as in "@J…" and "@Jo…". */
function cutOffNamePatterns({ name }: NameToErase): readonly string[] {
  const letters = [...name].map(escapeRegExp);
  const starts = letters.map((_, length) => letters.slice(0, length).join(''));
  return starts.slice(MIN_CUT_OFF_CHARS).map((start) => `${start}(?=…)`);
}
