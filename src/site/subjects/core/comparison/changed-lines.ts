import { ARROW, arrowFor } from '../../../../base/shared/text/arrow';
import { checksum } from '../checksum';
import { type ChangedLine, captionOf, type Passage, type Piece, textOfRuns } from '../document';

/**
 * The kinds of change, the most important first. A `reversal` changes a word such as "not" or "must". Records store
 * these values, so a new kind takes a fraction between them. Ranks only sort changes: no text calls one a typo, because
 * one letter can turn a rule around.
 */
export const RANKS = {
  number: 0,
  reversal: 0.3,
  date: 0.6,
  removal: 1,
  words: 2,
  move: 3,
  spelling: 4,
  formatting: 5,
} as const;

export const MAX_EDITS_PER_LINE = 3;

/**
 * Joins neighboring pieces with the same mark and link. Puts an arrow between removed and added words, because a line
 * through one digit is easy to miss.
 */
export function joinPieces(pieces: readonly Piece[]): readonly Piece[] {
  const joined: Piece[] = [];
  for (const { text, mark, href, target } of pieces) {
    const last = joined.at(-1);
    if (last?.mark === 'removed' && mark === 'added') joined.push({ text: ARROW });
    const continuesLast = last !== undefined && last.mark === mark && last.href === href && last.target === target;
    if (continuesLast) joined[joined.length - 1] = { text: last.text + text, mark, href, target };
    else joined.push({ text, mark, href, target });
  }
  // An array that grew keeps spare room, which adds up over thousands of changes.
  return joined.slice();
}

export const withoutLinks = (pieces: readonly Piece[]): readonly Piece[] =>
  joinPieces(pieces.map(({ text, mark }) => ({ text, mark })));

/** The pieces to show. Stored lines always have `ARROW`, which would point backward in right-to-left text. */
export function shownPieces(passage: Passage): readonly Piece[] {
  const { pieces } = passage;
  const arrow = arrowFor(captionOf(passage) + textOfRuns(pieces));
  return pieces.map((piece, index) =>
    piece.text === ARROW && !piece.mark && pieces[index - 1]?.mark === 'removed' ? { text: arrow } : piece,
  );
}

/** For places without styles: "Hotels: …up to [removed: 150] → [added: 450] euros". */
export const plainPassage = (passage: Passage): string => toPlainText({ ...passage, pieces: shownPieces(passage) });

function toPlainText(passage: Passage): string {
  // Under the label "Added" or "Removed", that mark needs no brackets.
  const texts = withoutLinks(passage.pieces).map(({ text, mark }) =>
    mark === undefined || mark === passage.label?.toLowerCase() ? text : bracketed(text, mark),
  );
  return [captionOf(passage), texts.join('')].filter(Boolean).join(': ');
}

/** Identifies a change by its full text. A stored line may be shortened, so it brings that checksum along. */
export const checksumOfLine = (line: ChangedLine): string => line.sum ?? checksum([toPlainText(line)]);

const bracketed = (text: string, mark: string): string => text.replace(/\S(?:.*\S)?/s, `[${mark}: $&]`);
