import { RANKS } from '../core/comparison/changed-lines';
import { cutText, firstDifference } from '../core/cut-text';
import { type Document, type Passage, type Piece, textOfBlock, textOfRuns } from '../core/document';
import { type ContentChange, EXCERPT_CHARS } from '../core/model';
import type { PieceRange } from './lines';
import type { Pair } from './match';
import { excerptOfBlocks } from './plain-text';
import { VISIBLE_SPACE } from './words';

export type ChangeQuote = Pick<ContentChange, 'before' | 'after' | 'extent'>;

/** `row` is set if the passage is a cell, and `isReplacement` if it was added in place of the one before. */
export type Change = Passage & {
  readonly edits: readonly PieceRange[];
  readonly row?: Pair;
  readonly isReplacement?: boolean;
};

/** Quotes the sentence or row of the most important edit, as it was and as it is. */
export function quoteOf(all: readonly Change[], old: Document, now: Document): ChangeQuote {
  const changes = withReplacements(all).filter(({ edits }) => edits.some(({ rank }) => rank < RANKS.formatting));
  const edits = changes.flatMap((change) => change.edits.map((edit) => ({ change, edit })));
  const [top] = edits.sort((one, other) => one.edit.rank - other.edit.rank);
  if (top === undefined) return { before: excerptOfBlocks(old), after: excerptOfBlocks(now), extent: 'structure' };

  const { row, pieces } = top.change;
  const isRow = row !== undefined && textOfBlock(row.old) !== textOfBlock(row.now);
  const [start, end] = sentenceAround(pieces, top.edit);
  const sentence = pieces.slice(start, end);
  const [was, is] = isRow
    ? [textOfBlock(row.old), textOfBlock(row.now)]
    : [without('added', sentence), without('removed', sentence)];
  const before = cutText(was, EXCERPT_CHARS, firstDifference(was, is));
  const after = cutText(is, EXCERPT_CHARS, firstDifference(is, was));
  if (isWhole(before, old) && isWhole(after, now)) return { before, after };

  const holdsAll = edits.every(({ change, edit }) => {
    const isInside = isRow ? change.row === row : change === top.change && edit.start >= start && edit.end <= end;
    const words = change.pieces.slice(edit.start, edit.end);
    return isInside && before.includes(without('added', words)) && after.includes(without('removed', words));
  });
  return { before, after, extent: holdsAll ? 'passage' : 'passages' };
}

const withReplacements = (all: readonly Change[]): readonly Change[] =>
  all.flatMap((change, index) => {
    const next = all[index + 1];
    if (!next?.isReplacement) return change.isReplacement ? [] : change;
    const pieces = [...change.pieces, ...next.pieces];
    return { ...change, pieces, edits: [{ start: 0, end: pieces.length, rank: RANKS.removal }] };
  });

const isWhole = (text: string, document: Document): boolean =>
  document.length <= text.length && document.map(textOfBlock).join('\n') === text;

const without = (mark: Piece['mark'], pieces: readonly Piece[]): string =>
  textOfRuns(pieces.filter((piece) => piece.mark !== mark))
    .replaceAll(VISIBLE_SPACE, ' ')
    .trim();

/** A sentence starts on either side of the space after a period, because an added one can include either space. */
function sentenceAround(pieces: readonly Piece[], edit: PieceRange): readonly [number, number] {
  const isBoundary = (index: number) => {
    const behind = textOfRuns(pieces.slice(Math.max(0, index - 2), index));
    return /(?:[.!?]\s|[。！？\n])$/.test(behind) || (/[.!?]$/.test(behind) && /^\s/.test(pieces[index]?.text ?? ''));
  };
  let { start, end } = edit;
  while (start > 0 && (pieces[start - 1]?.mark || !isBoundary(start))) start -= 1;
  while (end < pieces.length && (pieces[end]?.mark || !isBoundary(end))) end += 1;
  return [start, end];
}
