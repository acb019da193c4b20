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

/** Normalizes a name for comparison. */
export const nameKey = (name: string): string => normalizeText(name).toLowerCase();

export const isSameName = (one: string, other: string): boolean => nameKey(one) === nameKey(other);
