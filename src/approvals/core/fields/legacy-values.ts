/**
 * Only in format 2 and earlier: a rich text without `isRichText` spells its tables, tasks, statuses, and files in
 * another way. That is not an edit.
 */

/** Replacements that reduce both spellings to the same text. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  // A macro was followed by its settings, so the rest can't be compared.
  [/\[(?:macro|synced block|Embedded)\b.*|\[[^\]]*…$/s, '…'],
  [/\[(?:file|File|Picture)\b[^\]]*\]/g, 'file'],
  [/\[to do\]/g, '☐'],
  [/\[done\]/g, '☑'],
  // Drops every "struck out:" but the first, the prefix of a status, whitespace, separators, and brackets.
  [/(?<=struck out:.*)struck out:|\[status:|[\s|·•–[\]]/g, ''],
];

const normalizeSpelling = (text: string): string =>
  SPELLINGS.reduce((result, [pattern, spelling]) => result.replace(pattern, spelling), text);

/** Whether `cut` is a shortened form of `text`, such as "The quick…" of "The quick fox". */
export const isStartOf = (cut: string, text: string): boolean => cut.endsWith('…') && text.startsWith(cut.slice(0, -1));

export function isSameInEitherSpelling(before: string, after: string): boolean {
  const oldText = normalizeSpelling(before);
  const newText = normalizeSpelling(after);
  // The two spellings differ in length, so a long text is cut at different words.
  return oldText === newText || isStartOf(oldText, newText) || isStartOf(newText, oldText);
}
