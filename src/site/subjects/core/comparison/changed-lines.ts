import { checksum } from '../checksum';
import { type ChangedLine, captionOf, type Passage, type Piece } from '../document';

/**
 * The kinds of change. Records store these values, so a new kind goes between them. A rank only orders: nothing is called
 * a typo, because one letter can turn a rule around.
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

export const ARROW = ' → ';

/** Joins neighbors that look the same. A replacement gets an arrow, because a line through one digit is easy to miss. */
export function joinPieces(pieces: readonly Piece[]): readonly Piece[] {
  const joined: Piece[] = [];
  for (const { text, mark, href, target } of pieces) {
    const last = joined.at(-1);
    if (last?.mark === 'removed' && mark === 'added') joined.push({ text: ARROW });
    const start = last && last.mark === mark && last.href === href && last.target === target ? joined.pop()?.text : '';
    joined.push({ text: start + text, mark, href, target });
  }
  // An array that grew keeps spare room, which adds up over thousands of changes.
  return joined.slice();
}

export const withoutLinks = (pieces: readonly Piece[]): readonly Piece[] =>
  joinPieces(pieces.map(({ text, mark }) => ({ text, mark })));

/** For places without styles: "Hotels: …up to [removed: 150] → [added: 450] euros". */
export function plainPassage(passage: Passage): string {
  const texts = withoutLinks(passage.pieces).map(({ text, mark }) =>
    mark === undefined || mark === passage.label?.toLowerCase() ? text : bracketed(text, mark),
  );
  return [captionOf(passage), texts.join('')].filter(Boolean).join(': ');
}

/** Identifies a change, however much of it a baseline had room for. */
export const checksumOfLine = (line: ChangedLine): string => line.sum ?? checksum([plainPassage(line)]);

const bracketed = (text: string, mark: string): string => text.replace(/\S(?:.*\S)?/s, `[${mark}: $&]`);
