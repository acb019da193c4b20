import { cutText, firstDifference } from '../cut-text';
import { type ChangedLine, type Piece, textOfRuns } from '../document';
import { ARROW, checksumOfLine, joinPieces, MAX_EDITS_PER_LINE, RANKS, withoutLinks } from './changed-lines';

/** The room that the lines of a baseline, or of a message, share as JSON. */
const MAX_BYTES = 1_990;
const MAX_WHERE_CHARS = 170;
const MAX_CONTEXT_CHARS = 80;
const PIECE_CHARS = { least: 8, readable: 24 };
/** An address is longer than its stored target, and counts toward Slack's limits. */
const MAX_LINKS_PER_LINE = 4;

const bytesOf = (value: unknown): number => new TextEncoder().encode(JSON.stringify(value)).length;

/** The lines as a record keeps them. Words come first, and links into Confluence get the room that is left. */
export function linesToStore(lines: readonly ChangedLine[]): readonly ChangedLine[] {
  const whole = lines.map(toStored);
  const stored = [...shareRoom(whole)];
  for (const [index, line] of whole.entries()) {
    const links = line.pieces.filter(({ target }) => target).length;
    const mayLink = links > 0 && links <= MAX_LINKS_PER_LINE && !stored[index]?.isCut;
    if (mayLink && bytesOf(stored.with(index, line)) <= MAX_BYTES) stored[index] = line;
  }
  return stored;
}

/** Stored lines of two baselines get no more room than those of one. */
export const linesToShow = (lines: readonly ChangedLine[]): readonly ChangedLine[] =>
  bytesOf(lines) <= MAX_BYTES ? lines : shareRoom(lines);

const toStored = (line: ChangedLine): ChangedLine => ({
  where: line.where,
  label: line.label,
  rank: line.rank,
  isReplacement: line.isReplacement || undefined,
  sum: checksumOfLine(line),
  pieces: joinPieces(
    line.pieces.map(({ text, mark, target }) => ({ text: text.replaceAll('\n', ' / '), mark, target })),
  ),
});

/** Each line gets an equal share, and the longer ones also what the shorter ones leave. */
function shareRoom(lines: readonly ChangedLine[]): readonly ChangedLine[] {
  const shortestFirst = lines
    .map(shortenerOf)
    .map((shorten, index) => ({ shorten, index, bytes: bytesOf(shorten(MAX_BYTES, MAX_EDITS_PER_LINE)) }))
    .sort((one, other) => one.bytes - other.bytes);
  const fitted = [...lines];
  const commasAndBrackets = lines.length + 1;
  let room = MAX_BYTES - commasAndBrackets;
  for (const [done, { shorten, index }] of shortestFirst.entries()) {
    fitted[index] = longestWithin(room / (lines.length - done), shorten);
    room -= bytesOf(fitted[index]);
  }
  return fitted;
}

type Shorten = (maxChars: number, maxEdits: number) => ChangedLine;

/** Leaves out some of a line's edits only if even a few words of each don't fit. */
function longestWithin(maxBytes: number, shorten: Shorten): ChangedLine {
  const fits = (chars: number, edits: number) => bytesOf(shorten(chars, edits)) <= maxBytes;
  const edits = largestBetween(1, MAX_EDITS_PER_LINE, (count) => fits(PIECE_CHARS.readable, count));
  const chars = largestBetween(PIECE_CHARS.least, MAX_BYTES, (count) => fits(count, edits));
  return shorten(chars, edits);
}

function largestBetween(min: number, max: number, fits: (count: number) => boolean): number {
  if (min >= max || fits(max)) return max;
  const middle = Math.floor((min + max) / 2);
  return fits(middle) ? largestBetween(middle, max - 1, fits) : largestBetween(min, middle, fits);
}

function shortenerOf(line: ChangedLine): Shorten {
  const all = withoutLinks(line.pieces);
  const focuses = new Map(all.map((piece, index) => [piece, focusOf(piece, index, all)]));
  const isChange = ({ mark }: Piece) => mark !== undefined || all.length === 1;
  return (maxChars, maxEdits) => {
    const kept = aroundMainEdit(all, line.rank, maxEdits);
    const contextChars = Math.min(Math.floor(maxChars / 2), MAX_CONTEXT_CHARS);
    const pieces = kept.map((piece, index) => ({
      text: isChange(piece)
        ? cutText(piece.text, maxChars, focuses.get(piece))
        : shortContext(piece.text, contextChars, { isFirst: index === 0, isLast: index === kept.length - 1 }),
      mark: piece.mark,
    }));
    const losesWords = kept.some((piece, index) => isChange(piece) && piece.text !== pieces[index]?.text);
    const where = cutText(line.where, Math.min(2 * maxChars, MAX_WHERE_CHARS), line.where.length);
    return { ...line, where, pieces, isCut: losesWords || kept.length < all.length || line.isCut };
  };
}

/** Keeps whole edits, because half of a replacement would read as a removal. */
function aroundMainEdit(pieces: readonly Piece[], rank: number, maxEdits: number): readonly Piece[] {
  const starts = pieces.flatMap(({ mark }, index) => (mark && pieces[index - 1]?.text !== ARROW ? index : []));
  if (starts.length <= maxEdits) return pieces;
  const scores = starts.map((start, index) => scoreOf(pieces.slice(start, starts[index + 1]), rank));
  const first = Math.min(scores.indexOf(Math.max(...scores)), starts.length - maxEdits);
  return pieces.slice(Math.max(0, (starts[first] ?? 0) - 1), starts[first + maxEdits]);
}

/** Highest for the edit that most likely gave the line its rank. Words such as "not" are short. */
function scoreOf(edit: readonly Piece[], rank: number): number {
  const text = textOfRuns(edit.filter(({ mark }) => mark));
  if (rank === RANKS.number || rank === RANKS.date) return Number(/\p{N}/u.test(text));
  return rank === RANKS.reversal ? -text.length : text.length;
}

/** A replacement is cut around the place where its two sides differ. */
function focusOf({ text, mark }: Piece, index: number, all: readonly Piece[]): number {
  const step = mark === 'removed' ? 1 : -1;
  const counterpart = all[index + step]?.text === ARROW ? all[index + 2 * step] : undefined;
  return counterpart ? firstDifference(text, counterpart.text) : 0;
}

function shortContext(
  text: string,
  maxChars: number,
  { isFirst, isLast }: Record<'isFirst' | 'isLast', boolean>,
): string {
  const [start, end] = [cutText(text, maxChars), cutText(text, maxChars, text.length)];
  if (isFirst) return end;
  if (isLast) return start;
  return text.length <= start.length + end.length ? text : start + end.slice(1);
}
