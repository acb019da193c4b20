import { checksum } from '../checksum';
import { cutText, firstDifference } from '../cut-text';
import { type ChangedLine, captionOf, type Passage, type Piece } from '../document';

/** Stored with each line. A rank only orders: nothing is called a typo, because one letter can turn a rule around. */
export const RANKS = { number: 0, removal: 1, words: 2, move: 3, spelling: 4, formatting: 5 } as const;

/** The most important lines first. However many numbers changed, the last line is kept for a removal. */
export function topLines<T extends ChangedLine>(lines: readonly T[], max = 5): readonly T[] {
  const sorted = lines.toSorted((one, other) => one.rank - other.rank);
  const removal = sorted.findIndex(({ rank }) => rank === RANKS.removal);
  const last = max > 1 && removal >= max ? removal : max - 1;
  return sorted.filter((_, index) => index < max - 1 || index === last);
}

const ARROW = ' → ';

/** Joins neighbors that look the same. A replacement gets an arrow, because a line through one digit is easy to miss. */
export function joinPieces(pieces: readonly Piece[]): readonly Piece[] {
  const joined: Piece[] = [];
  for (const { text, mark, href } of pieces) {
    const last = joined.at(-1);
    if (last?.mark === 'removed' && mark === 'added') joined.push({ text: ARROW });
    const start = last && last.mark === mark && last.href === href ? joined.pop()?.text : '';
    joined.push({ text: start + text, mark, href });
  }
  // An array that grew keeps spare room, which adds up over thousands of changes.
  return joined.slice();
}

const withoutLinks = (pieces: readonly Piece[]): readonly Piece[] =>
  joinPieces(pieces.map(({ text, mark }) => ({ text, mark })));

const LINE_JSON_CHARS = 390;
const MAX_WHERE_CHARS = 170;
/** More than the three edits of a line need. */
const MAX_PIECES = 16;

/** Shortens a line for storing. The words around a change get half as much room as the change. */
export function shortLine({ where, label, rank, pieces }: ChangedLine): ChangedLine {
  const all = withoutLinks(pieces)
    .slice(0, MAX_PIECES)
    .map(({ text, mark }) => ({ text: text.replaceAll('\n', ' / '), mark }));
  const within = (maxChars: number): ChangedLine => ({
    where: cutText(where, MAX_WHERE_CHARS),
    label,
    rank,
    pieces: all.map((piece, index) => ({ text: shortText(piece, index, all, maxChars), mark: piece.mark })),
  });
  return [160, 120, 80, 60].map(within).find((line) => JSON.stringify(line).length <= LINE_JSON_CHARS) ?? within(40);
}

function shortText({ text, mark }: Piece, index: number, all: readonly Piece[], maxChars: number): string {
  if (mark !== undefined || all.length === 1) {
    const step = mark === 'removed' ? 1 : -1;
    const counterpart = all[index + step]?.text === ARROW ? all[index + 2 * step] : undefined;
    return cutText(text, maxChars, firstDifference(text, counterpart?.text ?? ''));
  }
  const [start, end] = [cutText(text, maxChars / 2), cutText(text, maxChars / 2, text.length)];
  if (index === 0) return end;
  if (index === all.length - 1) return start;
  return text.length <= start.length + end.length ? text : start + end.slice(1);
}

/** For places without styles: "Hotels: …up to [removed: 150] → [added: 450] euros". */
export function plainPassage(passage: Passage): string {
  const texts = withoutLinks(passage.pieces).map(({ text, mark }) =>
    mark === undefined || mark === passage.label?.toLowerCase() ? text : bracketed(text, mark),
  );
  return [captionOf(passage), texts.join('')].filter(Boolean).join(': ');
}

export const checksumOfLine = (line: Passage): string => checksum([plainPassage(line)]);

const bracketed = (text: string, mark: string): string => text.replace(/\S(?:.*\S)?/s, `[${mark}: $&]`);
