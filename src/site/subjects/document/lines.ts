import { joinPieces, MAX_EDITS_PER_LINE, RANKS } from '../core/comparison/changed-lines';
import { type ChangedLine, type Passage, type Piece, textOfRuns } from '../core/document';
import { rankOf } from './rank';
import { STRIKE_END } from './runs';
import { isWord } from './split-words';

/**
 * Cuts a changed passage into short lines for a message, such as "…up to 150 → 450 euros a night…". The passage comes
 * as *pieces*, usually one for each word, space, or punctuation mark. An *edit* is a stretch of pieces that are marked
 * as removed or added, and the unmarked ones around it are its *context*.
 */

/** An edit, as indexes into its passage's pieces. `end` is exclusive. The lower the rank, the more it matters. */
export type PieceRange = { readonly start: number; readonly end: number; readonly rank: number };

/** Words and the spaces between them. */
const CONTEXT_PIECES = 10;
/** Enough for the rest of a date. */
const SURROUNDING_CHARS = 24;

/**
 * Finds and ranks the edits. A passage without marks was moved or reformatted, and is one edit. `numberLength` is the
 * length of the running number that starts the block, such as "2.3". A change of that number only ranks as a move.
 */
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

/** Edits that are close share a line, which takes the most important of their ranks. */
export function linesOf(
  { where, label, pieces, isReplacement }: Omit<ChangedLine, 'rank'>,
  edits: readonly PieceRange[],
): readonly ChangedLine[] {
  const groups = groupCloseEdits(pieces, edits);
  return groups.map(({ start, end, rank }, index) => {
    const before = contextBefore(pieces, start, groups[index - 1]?.end ?? 0);
    const after = contextAfter(pieces, end, groups[index + 1]?.start ?? pieces.length);
    return {
      where,
      label,
      rank,
      pieces: joinPieces([...before, ...pieces.slice(start, end), ...after]),
      isReplacement,
    };
  });
}

function groupCloseEdits(pieces: readonly Piece[], edits: readonly PieceRange[]): readonly PieceRange[] {
  const groups: (PieceRange & { readonly count: number })[] = [];
  for (const { start, end, rank } of edits) {
    const last = groups.at(-1);
    // Striking out text makes two edits, "[struck out: " and "]". They belong together, however far apart they are.
    const endsStrike = pieces[start]?.is === 'strike' && pieces[start].text === STRIKE_END.text;
    if (last && last.count < MAX_EDITS_PER_LINE && (start - last.end <= CONTEXT_PIECES || endsStrike)) {
      groups[groups.length - 1] = { start: last.start, end, rank: Math.min(rank, last.rank), count: last.count + 1 };
    } else groups.push({ start, end, rank, count: 1 });
  }
  return groups;
}

const ELLIPSIS: Piece = { text: '…' };

/** Starts with the edit's sentence if that is near and leaves some context, and otherwise with "…" and a word. */
function contextBefore(pieces: readonly Piece[], editStart: number, previousEditEnd: number): readonly Piece[] {
  let from = Math.max(editStart - CONTEXT_PIECES, previousEditEnd);
  while (from > 0 && from < editStart && !isWord(pieces[from]?.text ?? '')) from += 1;
  const gap = sentenceGapsIn(pieces, from, editStart - 1).at(-1);
  // The first piece is never the space between two sentences, so it is kept.
  if (gap === 0) return pieces.slice(0, editStart);
  if (gap !== undefined) return pieces.slice(gap + 1, editStart);
  const context = pieces.slice(from, editStart);
  return from > 0 ? [ELLIPSIS, ...context] : context;
}

/** Ends with the edit's sentence if that is near and leaves some context, and otherwise with a word and "…". */
function contextAfter(pieces: readonly Piece[], editEnd: number, nextEditStart: number): readonly Piece[] {
  let to = Math.min(editEnd + CONTEXT_PIECES, nextEditStart);
  while (to < pieces.length && to > editEnd && !isWord(pieces[to - 1]?.text ?? '')) to -= 1;
  const [gap] = sentenceGapsIn(pieces, editEnd + 1, to);
  if (gap !== undefined) return pieces.slice(editEnd, gap);
  const context = pieces.slice(editEnd, to);
  return to < pieces.length ? [...context, ELLIPSIS] : context;
}

/** Four pieces, such as "night", ".", " ", and "The". A shorter word before the period may be an abbreviation. */
const SENTENCE_BREAK = /^\p{Ll}{4,}[.!?] \p{Lu}/u;

/** The indexes of the spaces between sentences. */
function sentenceGapsIn(pieces: readonly Piece[], from: number, to: number): readonly number[] {
  const indexes = Array.from({ length: to - from }, (_, offset) => from + offset);
  return indexes.filter((index) => SENTENCE_BREAK.test(textOfRuns(pieces.slice(Math.max(0, index - 2), index + 2))));
}
