const MAX_MARKS = 255;
/** The two half-width Japanese sound marks become combining marks in the forms NFKC and NFKD. */
const MARKS = '[\\p{M}\\uFF9E\\uFF9F]+';

/**
 * Use this instead of `String.normalize`, whose time grows with the square of the number of accents on one letter. A text
 * with hundreds of them is in no language. It is returned as it is, so that a check of its length comes first.
 */
export function normalizeUnicode(text: string, form: 'NFC' | 'NFD' | 'NFKC' | 'NFKD' = 'NFC'): string {
  const runs = text.length > MAX_MARKS ? text.match(new RegExp(MARKS, 'gu')) : null;
  return runs?.some((run) => run.length > MAX_MARKS) ? text : text.normalize(form);
}

/**
 * Normalizes text to what people see: composed characters, single spaces and no invisible characters. Spreadsheets, web
 * pages and macOS add non-breaking spaces, zero-width spaces and decomposed umlauts.
 */
export const normalizeText = (text: string): string =>
  normalizeUnicode(text)
    .replace(/\p{Cf}|(?!\s)\p{Cc}/gu, '')
    .replace(/\s+/g, ' ')
    .trim();

/** Normalizes a name for comparison. Stored IDs and email addresses depend on it, so it must never change. */
export const nameKey = (name: string): string => normalizeText(name).toLowerCase();

export const isSameName = (one: string, other: string): boolean => nameKey(one) === nameKey(other);

const BEYOND_ASCII = /[^\s -~]/;

/** Normalizes a text so that neither width nor capitalization matters: "ＶＰＮ" is "vpn", and "İptal" is "iptal". */
export function textKey(text: string): string {
  if (!BEYOND_ASCII.test(text)) return nameKey(text);
  const visible = nameKey(normalizeUnicode(text, 'NFKC').replace(/\p{Default_Ignorable_Code_Point}/gu, ''));
  // The way through capitals makes "ß" and "ss" equal. Lowercasing leaves a dot over İ, and a special Σ at a word's end.
  return normalizeUnicode(visible.toUpperCase().toLowerCase().replaceAll('i\u0307', 'i').replaceAll('ς', 'σ'));
}

/** All combining marks but the two Japanese sound marks, which make another word: "パス" is not "バス". */
const ACCENTS = /(?!\u3099|\u309a)\p{M}/gu;

/** Like `textKey`, but also ignores accents. For searches and people's names. */
export const searchKey = (text: string): string =>
  normalizeUnicode(normalizeUnicode(textKey(text), 'NFD').replace(ACCENTS, ''));

/** Whether the text has every word of the search, in any order. */
export function hasWords(text: string, search: string): boolean {
  const searched = searchKey(text);
  return searchKey(search)
    .split(' ')
    .every((word) => searched.includes(word));
}

/** The words of a person's name, without punctuation. */
export const nameWords = (name: string): readonly string[] => searchKey(name).match(/[\p{L}\p{N}]+/gu) ?? [];
