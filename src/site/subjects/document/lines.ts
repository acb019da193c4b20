import { diffArrays } from 'diff';
import { joinPieces, RANKS } from '../core/comparison/changed-lines';
import { type ChangedLine, type Passage, type Piece, textOfRuns } from '../core/document';
import { STRIKE_END } from './runs';
import { isWord } from './words';

/** A range of a passage's pieces. */
export type PieceRange = { readonly start: number; readonly end: number; readonly rank: number };

/** Words and the spaces between them. */
const CONTEXT_PIECES = 10;
const MAX_EDITS_PER_LINE = 3;

/** Each stretch of marked pieces. A passage without any is one edit. */
export function editsIn({ pieces, label }: Passage): readonly PieceRange[] {
  const edits = pieces.flatMap(({ mark }, start) => {
    if (!mark || pieces[start - 1]?.mark) return [];
    let end = start;
    while (pieces[end]?.mark) end += 1;
    return [{ start, end, rank: rankOf(pieces.slice(start, end)) }];
  });
  const rank = label === 'Moved here' ? RANKS.move : RANKS.formatting;
  return edits.length > 0 ? edits : [{ start: 0, end: pieces.length, rank }];
}

/** Edits that are close share a line, which takes the best of their ranks. */
export function linesOf({ where, label, pieces }: Passage, edits: readonly PieceRange[]): readonly ChangedLine[] {
  const groups: (PieceRange & { readonly count: number })[] = [];
  for (const { start, end, rank } of edits) {
    const last = groups.at(-1);
    const endsStrike = pieces[start]?.is === 'strike' && pieces[start].text === STRIKE_END.text;
    if (last && last.count < MAX_EDITS_PER_LINE && (start - last.end <= CONTEXT_PIECES || endsStrike)) {
      groups[groups.length - 1] = { start: last.start, end, rank: Math.min(rank, last.rank), count: last.count + 1 };
    } else groups.push({ start, end, rank, count: 1 });
  }
  const isWordAt = (index: number) => isWord(pieces[index]?.text ?? '');
  const dots = (isCut: boolean) => (isCut ? [{ text: '…' }] : []);
  return groups.map(({ start, end, rank }, index) => {
    let from = Math.max(start - CONTEXT_PIECES, groups[index - 1]?.end ?? 0);
    let to = Math.min(end + CONTEXT_PIECES, groups[index + 1]?.start ?? pieces.length);
    while (from > 0 && from < start && !isWordAt(from)) from += 1;
    while (to < pieces.length && to > end && !isWordAt(to - 1)) to -= 1;
    const [first, last] = ownSentence(pieces, { from, start, end, to });
    const words = pieces.slice(first ?? from, last ?? to);
    const shown = [
      ...dots(from > 0 && first === undefined),
      ...words,
      ...dots(to < pieces.length && last === undefined),
    ];
    return { where, label, rank, pieces: joinPieces(shown) };
  });
}

/** Where the edit's sentence starts and ends, if that is within its context and leaves it some words. */
function ownSentence(
  pieces: readonly Piece[],
  { from, start, end, to }: Record<'from' | 'start' | 'end' | 'to', number>,
): readonly [number | undefined, number | undefined] {
  // A short word before a period may be an abbreviation.
  const gapsIn = (first: number, last: number) =>
    Array.from({ length: last - first }, (_, n) => first + n).filter((at) =>
      /^\p{Ll}{4,}[.!?] \p{Lu}/u.test(textOfRuns(pieces.slice(Math.max(0, at - 2), at + 2))),
    );
  const before = gapsIn(from, start - 1).at(-1);
  return [before && before + 1, gapsIn(end + 1, to)[0]];
}

/** An edit that shortens the text by more than this ranks as a removal. */
const REMOVAL_CHARS = 20;
const MAX_SPELLING_CHARS = 400;

const numbersIn = (pieces: readonly Piece[]): string =>
  pieces
    .flatMap(({ text, is }) => (is === 'date' ? text : (!is && text.match(/[\p{N}\p{Sc}%](?:[.,]?\p{N})*/gu)) || []))
    .join();

const lettersIn = (pieces: readonly Piece[]): string =>
  textOfRuns(pieces)
    .toLowerCase()
    .replace(/[\s␣.,;:!?'"‘’“”]+/g, '');

function rankOf(edit: readonly Piece[]): number {
  const [old, now] = [edit.filter(({ mark }) => mark === 'removed'), edit.filter(({ mark }) => mark === 'added')];
  const [was, is] = [lettersIn(old), lettersIn(now)];
  const isReplacedOrBare = (was !== '' && is !== '') || !/\p{L}/u.test(was + is);
  if (isReplacedOrBare && numbersIn(old) !== numbersIn(now)) return RANKS.number;
  const isShortened = was.length - is.length > (is === '' ? 0 : REMOVAL_CHARS);
  if (isShortened || edit.some((piece) => piece.is === 'strike')) return RANKS.removal;
  if (edit.some((piece) => piece.is)) return RANKS.words;
  return was === is || isRespelled(textOfRuns(old), textOfRuns(now)) ? RANKS.spelling : RANKS.words;
}

function isRespelled(before: string, after: string): boolean {
  if (before.length + after.length > MAX_SPELLING_CHARS) return false;
  const [old, now] = [before.split(/\s+/), after.split(/\s+/)];
  return old.length === now.length && old.every((word, index) => isNear(word, now[index] ?? ''));
}

/** Short English words that differ at all, such as "not" and "now", are different words. */
function isNear(one: string, other: string): boolean {
  const maxEditLength = one.length > 3 ? 2 : Number(/[^ -~]/.test(one));
  return one[0] === other[0] && diffArrays([...one], [...other], { maxEditLength }) !== undefined;
}
