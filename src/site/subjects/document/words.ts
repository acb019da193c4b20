import { type ChangeObject, diffArrays } from 'diff';
import { isSameJson } from '../../../base/shared/same-json';
import { type Piece, type Run, textOfRuns } from '../core/document';
import { withoutTypedTokens } from './runs';
import { splitWords } from './split-words';

/**
 * Compares two versions of a paragraph or cell word by word, and marks what was removed and added. A run with `is` is a
 * special item, such as a person or a file. It counts as one word, and its `ref` stands for what its text doesn't show.
 */

/** The effort that a comparison has spent. It counts compared words, not time, so the result is always the same. */
export type Work = { done: number };

/** After this much, the remaining blocks show whole, as removed and added. */
export const MAX_WORK = 2_000_000;
const WORK_PER_SPLIT_CHAR = 4;
/** Stands for the memory that each passage takes, however short it is. */
const WORK_PER_PASSAGE = 400;
const MAX_WORD_EDITS = 300;

/** Charges for splitting a text into words, and says whether the budget covers that. */
export function affordsSplitting(work: Work, chars: number): boolean {
  work.done += chars * WORK_PER_SPLIT_CHAR;
  return work.done <= MAX_WORK;
}

export const marked = (runs: readonly Run[], mark: Piece['mark']): readonly Piece[] =>
  runs.map(({ text, is, href, target }) => ({ text, is, href, target, mark }));

const tokensOf = (runs: readonly Run[]): Run[] =>
  runs.flatMap((run) =>
    run.is ? run : splitWords(run.text).map((text): Run => ({ text, href: run.href, target: run.target })),
  );

const isSpace = ({ text }: Run): boolean => text.trim() === '';

const isSame = (one: Run, other: Run): boolean =>
  one.href === other.href && one.ref === other.ref && (one.text === other.text || (isSpace(one) && isSpace(other)));

/** Unchanged text so short, such as " of ", that the edits on both sides of it read better as one. */
const isBridge = (text: string): boolean => text.length < 6 && /^[^\p{L}\p{N}]*[a-z]{0,3}[^\p{L}\p{N}]*$/u.test(text);

/** The new text with its edits marked, in a piece for each word. */
export function compareWords(before: readonly Run[], after: readonly Run[], work: Work): readonly Piece[] {
  work.done += WORK_PER_PASSAGE;
  const parts = diffWords(before, after, work);
  if (parts === undefined) return describeEdit(before, after);
  alignWithSentences(parts);

  // Both sides of an edit are collected up to the next unchanged text. A bridge goes on both sides.
  const oldSide: Run[][] = [];
  const newSide: Run[][] = [];
  const flushEdit = () => describeEdit(oldSide.splice(0).flat(), newSide.splice(0).flat());
  const pieces = parts.flatMap(({ value, added, removed }, index) => {
    const isInner = index > 0 && index < parts.length - 1;
    const isEdit = added || removed || (isInner && isBridge(textOfRuns(value)));
    if (!isEdit) return [...flushEdit(), ...value];
    if (!added) oldSide.push(value);
    if (!removed) newSide.push(value);
    return [];
  });
  return [...pieces, ...flushEdit()];
}

/** Undefined if the budget is spent, or the texts differ in too many words. */
function diffWords(before: readonly Run[], after: readonly Run[], work: Work): ChangeObject<Run[]>[] | undefined {
  if (!affordsSplitting(work, textOfRuns(before).length + textOfRuns(after).length)) return undefined;
  const comparator = (oldWord: Run, newWord: Run): boolean => ++work.done < MAX_WORK && isSame(oldWord, newWord);
  return diffArrays(tokensOf(before), tokensOf(after), { comparator, maxEditLength: MAX_WORD_EDITS });
}

/** Where two sentences start alike, turns "Every [bill counts. Every ]trip" into "[Every bill counts. ]Every trip". */
function alignWithSentences(parts: readonly ChangeObject<Run[]>[]): void {
  const kept = parts.map(({ value, added, removed }) => (added || removed ? undefined : value));
  for (const [index, edit] of parts.entries()) {
    const before = kept[index - 1];
    const after = kept[index + 1];
    const words = edit.value;
    const lastSentenceGap = words.findLastIndex(
      (word, at) => isSpace(word) && /^[.!?]$/.test(words[at - 1]?.text ?? ''),
    );
    if (!before || !after || lastSentenceGap === -1) continue;

    // In the example, this is "Every ".
    const opening = words.slice(lastSentenceGap + 1);
    const alsoPrecedesEdit = isSameJson(before.slice(-opening.length), opening);
    if (!alsoPrecedesEdit) continue;
    edit.value = [...before.splice(-opening.length), ...words.slice(0, lastSentenceGap + 1)];
    after.unshift(...opening);
  }
}

export const VISIBLE_SPACE = '␣';

/** Marks the words, and says what they don't show: a link's new target, a replaced file, or other settings. */
function describeEdit(old: readonly Run[], now: readonly Run[]): readonly Piece[] {
  const readsSame = textOfRuns(old) === textOfRuns(now);
  const words: readonly Piece[] = readsSame ? now : [...marked(old, 'removed'), ...marked(now, 'added')];
  if (!readsSame && words.every(isSpace)) return words.map(({ mark }) => ({ text: VISIBLE_SPACE, mark }));
  return [...words, ...linkNote(old, now), ...replacementNote(old, now)];
}

/** " (link: old → new)", unless the link came or went with its words, or the new words show the address. */
function linkNote(old: readonly Run[], now: readonly Run[]): readonly Piece[] {
  const targetsOf = (runs: readonly Run[]) => [...new Set(runs.flatMap(({ href }) => href ?? []))].join(', ');
  const from = targetsOf(old);
  const to = targetsOf(now);
  const oldText = textOfRuns(old);
  const newText = textOfRuns(now);
  const isShownByWords = oldText !== newText && (oldText === '' || newText === '' || newText.includes(to));
  if (from === to || isShownByWords) return [];
  const target = (text: string, mark: Piece['mark']) =>
    marked(withoutTypedTokens(text ? [{ text, is: 'file' }] : []), mark);
  return [{ text: ' (link: ' }, ...target(from, 'removed'), ...target(to, 'added'), { text: ')' }];
}

/** Notes an item that reads the same but isn't, such as a new version of a file, or a macro with other settings. */
function replacementNote(old: readonly Run[], now: readonly Run[]): readonly Piece[] {
  const oldItems = old.filter(({ ref }) => ref);
  const newItems = now.filter(({ ref }) => ref);
  const item = newItems.find(({ text, ref }, index) => text === oldItems[index]?.text && ref !== oldItems[index].ref);
  if (!item?.is) return [];
  return [{ text: ' ' }, { text: item.is === 'file' ? '(replaced)' : '(changed)', is: item.is, mark: 'added' }];
}
