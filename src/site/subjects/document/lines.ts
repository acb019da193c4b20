import { joinPieces, MAX_EDITS_PER_LINE, RANKS } from '../core/comparison/changed-lines';
import { type ChangedLine, type Passage, type Piece, textOfRuns } from '../core/document';
import { rankOf } from './rank';
import { STRIKE_END } from './runs';
import { isWord } from './words';

/** A range of a passage's pieces. */
export type PieceRange = { readonly start: number; readonly end: number; readonly rank: number };

/** Words and the spaces between them. */
const CONTEXT_PIECES = 10;
/** Enough for the rest of a date. */
const SURROUNDING_CHARS = 24;

/** Each stretch of marked pieces. A passage without any is one edit. `numberLength` is set for a numbered block. */
export function editsIn({ pieces, label }: Passage, numberLength = 0): readonly PieceRange[] {
  const edits = pieces.flatMap(({ mark }, start) => {
    if (!mark || pieces[start - 1]?.mark) return [];
    let end = start;
    while (pieces[end]?.mark) end += 1;
    if (isRenumbering(pieces, end, numberLength)) return [{ start, end, rank: RANKS.move }];
    const before = newTextOf(pieces.slice(Math.max(0, start - CONTEXT_PIECES), start)).slice(-SURROUNDING_CHARS);
    const after = newTextOf(pieces.slice(end, end + CONTEXT_PIECES)).slice(0, SURROUNDING_CHARS);
    return [{ start, end, rank: rankOf(pieces.slice(start, end), { before, after }) }];
  });
  const rank = label === 'Moved here' ? RANKS.move : RANKS.formatting;
  return edits.length > 0 ? edits : [{ start: 0, end: pieces.length, rank }];
}

const newTextOf = (pieces: readonly Piece[]): string => textOfRuns(pieces.filter(({ mark }) => mark !== 'removed'));

/** Whether the edit that ends here changes only the number at the block's start. */
function isRenumbering(pieces: readonly Piece[], end: number, numberLength: number): boolean {
  if (numberLength === 0 || end > CONTEXT_PIECES) return false;
  const start = pieces.slice(0, end);
  return newTextOf(start).length <= numberLength && start.every(({ text, mark }) => !mark || /^[\d.]+$/.test(text));
}

/** Edits that are close share a line, which takes the best of their ranks. */
export function linesOf(
  { where, label, pieces, isReplacement }: Omit<ChangedLine, 'rank'>,
  edits: readonly PieceRange[],
): readonly ChangedLine[] {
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
    return { where, label, rank, pieces: joinPieces(shown), isReplacement };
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
