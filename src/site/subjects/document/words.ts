import { type ChangeObject, diffArrays } from 'diff';
import { type Piece, type Run, textOfRuns } from '../core/document';
import { withoutTypedTokens } from './runs';

/** Counted in compared words, so that the same texts always give the same result. */
export type Work = { done: number };

/** After this much, the remaining blocks show whole, as removed and added. */
export const MAX_WORK = 2_000_000;
const WORK_PER_SPLIT_CHAR = 4;
/** Stands for the memory that each passage takes, however short it is. */
const WORK_PER_PASSAGE = 400;
const MAX_WORD_EDITS = 300;

export function affordsSplitting(work: Work, chars: number): boolean {
  work.done += chars * WORK_PER_SPLIT_CHAR;
  return work.done <= MAX_WORK;
}

const segmenter = new Intl.Segmenter('en', { granularity: 'word' });

const SEGMENTED_CHARS = 200;

/** The segmenter is the slowest part, so it gets no plain words. */
export const splitWords = (text: string): readonly string[] =>
  (text.match(/\s+|\S+/g) ?? []).flatMap((each) => (/^(?:\s+|\w+)$/.test(each) ? each : [...segmentsOf(each)]));

/** A long text is slow to segment at once. The last words of each piece may be cut, so they also start the next one. */
function* segmentsOf(text: string): Generator<string> {
  for (let start = 0; start < text.length; ) {
    const piece = text.slice(start, start + SEGMENTED_CHARS).replace(/(?<=.)[\ud800-\udbff]$/, '');
    const all = Array.from(segmenter.segment(piece), ({ segment }) => segment);
    const words = start + piece.length === text.length ? all : all.slice(0, Math.max(1, all.length - 3));
    start += words.join('').length;
    yield* words;
  }
}

export const isWord = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

export const marked = (runs: readonly Run[], mark: Piece['mark']): readonly Piece[] =>
  runs.map(({ text, is, href, target }) => ({ text, is, href, target, mark }));

const tokensOf = (runs: readonly Run[]): Run[] =>
  runs.flatMap((run) =>
    run.is ? run : splitWords(run.text).map((text): Run => ({ text, href: run.href, target: run.target })),
  );

const isSpace = ({ text }: Run): boolean => text.trim() === '';

const isSame = (one: Run, other: Run): boolean =>
  one.href === other.href && one.ref === other.ref && (one.text === other.text || (isSpace(one) && isSpace(other)));

/** Edits with almost nothing between them read better as one. */
const isBridge = (text: string): boolean => text.length < 6 && /^[^\p{L}\p{N}]*[a-z]{0,3}[^\p{L}\p{N}]*$/u.test(text);

/** The new text with its edits marked, in a piece for each word. */
export function compareWords(before: readonly Run[], after: readonly Run[], work: Work): readonly Piece[] {
  work.done += WORK_PER_PASSAGE;
  const comparator = (one: Run, other: Run) => ++work.done < MAX_WORK && isSame(one, other);
  const parts =
    affordsSplitting(work, textOfRuns(before).length + textOfRuns(after).length) &&
    diffArrays(tokensOf(before), tokensOf(after), { comparator, maxEditLength: MAX_WORD_EDITS });
  if (!parts) return describeEdit(before, after);
  alignWithSentences(parts);
  const [old, now]: [Run[][], Run[][]] = [[], []];
  const takeEdit = () => describeEdit(old.splice(0).flat(), now.splice(0).flat());
  const pieces = parts.flatMap(({ value, added, removed }, index) => {
    const isEdit = added || removed || (index > 0 && index < parts.length - 1 && isBridge(textOfRuns(value)));
    if (!isEdit) return [...takeEdit(), ...value];
    if (!added) old.push(value);
    if (!removed) now.push(value);
    return [];
  });
  return [...pieces, ...takeEdit()];
}

/** Where two sentences start alike, turns "Every [bill counts. Every ]trip" into "[Every bill counts. ]Every trip". */
function alignWithSentences(parts: readonly ChangeObject<Run[]>[]): void {
  const kept = parts.map(({ value, added, removed }) => (added || removed ? undefined : value));
  for (const [index, edit] of parts.entries()) {
    const [before, after, words] = [kept[index - 1], kept[index + 1], edit.value];
    const end = words.findLastIndex((each, n) => isSpace(each) && /^[.!?]$/.test(words[n - 1]?.text ?? '')) + 1;
    const start = words.slice(end);
    if (!before || !after || end === 0 || JSON.stringify(before.slice(-start.length)) !== JSON.stringify(start))
      continue;
    edit.value = [...before.splice(-start.length), ...words.slice(0, end)];
    after.unshift(...start);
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

function linkNote(old: readonly Run[], now: readonly Run[]): readonly Piece[] {
  const targetsOf = (runs: readonly Run[]) => [...new Set(runs.flatMap(({ href }) => href ?? []))].join(', ');
  const [from, to, was, is] = [targetsOf(old), targetsOf(now), textOfRuns(old), textOfRuns(now)];
  const isShownByWords = was !== is && (was === '' || is === '' || is.includes(to));
  if (from === to || isShownByWords) return [];
  const target = (text: string, mark: Piece['mark']) =>
    marked(withoutTypedTokens(text ? [{ text, is: 'file' }] : []), mark);
  return [{ text: ' (link: ' }, ...target(from, 'removed'), ...target(to, 'added'), { text: ')' }];
}

function replacementNote(old: readonly Run[], now: readonly Run[]): readonly Piece[] {
  const earlier = old.filter(({ ref }) => ref);
  const { is } =
    now
      .filter(({ ref }) => ref)
      .find(({ text, ref }, index) => text === earlier[index]?.text && ref !== earlier[index].ref) ?? {};
  return is ? [{ text: ' ' }, { text: is === 'file' ? '(replaced)' : '(changed)', is, mark: 'added' }] : [];
}
