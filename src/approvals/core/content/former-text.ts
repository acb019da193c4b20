/** Older records spell the tables, tasks, statuses, and files of a rich text in another way, which is not an edit. */

const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  // A macro was followed by its settings, so the rest can't be compared.
  [/\[(?:macro|synced block|Embedded)\b.*|\[[^\]]*…$/s, '…'],
  [/\[(?:file|File|Picture)\b[^\]]*\]/g, 'file'],
  [/\[to do\]/g, '☐'],
  [/\[done\]/g, '☑'],
  [/(?<=struck out:.*)struck out:|\[status:|[\s|·•–[\]]/g, ''],
];

const respelled = (text: string): string =>
  SPELLINGS.reduce((result, [pattern, spelling]) => result.replace(pattern, spelling), text);

/** The two spellings differ in length, so a long text is cut at different words. */
export const isStartOf = (cut: string, text: string): boolean => cut.endsWith('…') && text.startsWith(cut.slice(0, -1));

export function isSameInEitherSpelling(before: string, after: string): boolean {
  const [old, now] = [respelled(before), respelled(after)];
  return old === now || isStartOf(old, now) || isStartOf(now, old);
}
