import { isSameJson } from '../../../base/shared/same-json';
import { joinPieces } from '../core/comparison/changed-lines';
import {
  type Block,
  CELL_GAP,
  type Cell,
  type ChangedLine,
  type Document,
  type Passage,
  type Piece,
  type Run,
  textOfBlock,
  textOfRuns,
} from '../core/document';
import { cutText } from '../core/values/cut-text';
import { editsIn, linesOf } from './lines';
import { type BlockMatch, blockKey, cellKey, MAX_MATCHING_WORK, matchBlocks, type Pair } from './match';
import { numberedIn, numberLengthOf } from './numbering';
import { type ChangeQuote, quoteOf } from './quote';
import { compareWords, MAX_WORK, marked, type Work } from './words';

/**
 * Says what changed between two versions of a text. `match.ts` pairs their blocks (paragraphs, rows, and so on), and
 * `words.ts` marks the words that differ in each pair. This file makes a *passage* of each change: its pieces of text,
 * marked as removed or added, and where it is, such as "Daily rates › Japan › Meals". `work` limits the effort.
 */

export type TextComparison = {
  /** Every change in its whole paragraph or cell, in the order of the page, even if `isTooMuch`. */
  readonly passages: readonly Passage[];
  /** Every change with a few words around it, in the order of the page. */
  readonly lines: readonly ChangedLine[];
  /** Nearly everything changed, or more than Baton can match, so a few lines would mislead. */
  readonly isTooMuch: boolean;
  readonly quote?: ChangeQuote;
};

/** A passage whose pieces aren't joined yet. */
type Draft = Passage & {
  /** Set if the passage is a cell of this row. */
  readonly row?: Pair;
  /** Set if the passage was added in place of the one before it. */
  readonly isReplacement?: boolean;
  /** Set if the passage starts where its edited block does, and so may begin with a number such as "2.3". */
  readonly startOf?: Pair;
};

/** Call this only if the hashes differ, because it always reports a change. `field` starts every `where`. */
export function compare(before: Document, after: Document, field?: string): TextComparison {
  const work: Work = { done: 0 };
  const oldNumbered = numberedIn(before);
  const newNumbered = numberedIn(after);
  const matches = matchBlocks(before.filter(hasText), after.filter(hasText), [oldNumbered, newNumbered], work);
  const numberLength = ({ old, now }: Pair) => (oldNumbered.has(old) && newNumbered.has(now) ? numberLengthOf(now) : 0);
  const changes = withFormattingNote(draftsOf(matches, work), matches).map((draft) => ({
    ...draft,
    where: [placeOf(field), draft.where].filter(Boolean).join(PLACE_GAP),
    edits: editsIn(draft, draft.startOf && numberLength(draft.startOf)),
  }));
  const removed = matches.flatMap(({ old, now }) => (now ? [] : [old]));
  const added = matches.flatMap(({ old, now }) => (old ? [] : [now]));
  return {
    passages: changes.map(({ where, label, pieces }) => ({ where, label, pieces: joinPieces(pieces) })),
    lines: changes.flatMap((change) => linesOf(change, change.edits)),
    isTooMuch: work.done >= MAX_MATCHING_WORK || (isMostOf(removed, before) && isMostOf(added, after)),
    quote: quoteOf(changes, before, after),
  };
}

const hasText = ({ cells }: Block): boolean => cells.some(({ runs }) => runs.length > 0);

const sizeOf = (blocks: Document): number => blocks.reduce((sum, block) => sum + textOfBlock(block).length, 0);

/** A text counts as rewritten if more blocks than this, and more than this share of it, were replaced. */
const REWRITE = { blocks: 5, share: 0.7 };

const isMostOf = (part: Document, all: Document): boolean =>
  part.length > REWRITE.blocks && sizeOf(part) > REWRITE.share * sizeOf(all);

const PLACE_GAP = ' › ';
const MAX_NAME_CHARS = 40;

const placeOf = (...names: readonly (string | undefined)[]): string =>
  names.flatMap((name) => (name ? cutText(name, MAX_NAME_CHARS).replaceAll('\n', ' ') : [])).join(PLACE_GAP);

function runsOf(block: Block): readonly Run[] {
  const all = block.cells.flatMap(({ runs }, index) => (index === 0 ? runs : [{ text: CELL_GAP }, ...runs]));
  // One run for a plain row saves much memory in a large table.
  return all.some(({ is, href }) => is || href) ? all : [{ text: textOfBlock(block) }];
}

/** What a block looks like, apart from its words. A row's `level` is only the number of its table. */
const shapeOf = ({ kind, level, box, marker }: Block): string =>
  [kind, kind !== 'row' && level, box, marker === '•'].join();

const isSplitOrMerged = ({ old, now }: Pair): boolean => Boolean(old.isPart || now.isPart);

type WholeChange = { readonly block: Block; readonly label: string; readonly mark?: Piece['mark'] };

/** What happened to a block in which no word was edited. */
function wholeChangeOf(match: BlockMatch): WholeChange | undefined {
  if (match.now === undefined) return { block: match.old, label: 'Removed', mark: 'removed' };
  if (match.old === undefined) return { block: match.now, label: 'Added', mark: 'added' };
  if (match.isMoved) return { block: match.now, label: 'Moved here' };
  const isSame =
    (isSplitOrMerged(match) || shapeOf(match.old) === shapeOf(match.now)) &&
    blockKey(match.old) === blockKey(match.now);
  return isSame ? undefined : { block: match.now, label: 'Formatting changed' };
}

function draftsOf(matches: readonly BlockMatch[], work: Work): readonly Draft[] {
  /** Neighboring blocks with the same label, such as "Added", share this passage, up to the next heading. */
  let openPassage: (Draft & { readonly pieces: Piece[] }) | undefined;
  function addWhole({ block, label, mark }: WholeChange): readonly Draft[] {
    const pieces = [...marked(runsOf(block), mark)];
    if (openPassage?.label === label && block.kind !== 'heading') {
      for (const piece of [{ text: '\n', mark }, ...pieces]) append(openPassage.pieces, piece);
      return [];
    }
    openPassage = {
      where: placeOf(block.under),
      label,
      pieces,
      isReplacement: label === 'Added' && openPassage?.label === 'Removed',
    };
    return [openPassage];
  }
  return matches.flatMap((match) => {
    const edited = match.old && match.now ? compareBlocks(match, work) : [];
    const whole = edited.length === 0 ? wholeChangeOf(match) : undefined;
    if (whole) return addWhole(whole);
    openPassage = undefined;
    return edited;
  });
}

/** Joins plain text at once, because a piece for each of many short blocks takes much memory. */
function append(pieces: Piece[], piece: Piece): void {
  const last = pieces.at(-1);
  if (last === undefined || last.is || last.href || piece.is || piece.href) pieces.push(piece);
  else pieces[pieces.length - 1] = { text: last.text + piece.text, mark: last.mark };
}

/** A passage for each edited cell of a row, or else one for the whole block. */
function compareBlocks(pair: Pair, work: Work): readonly Draft[] {
  const { old, now, isMoved } = pair;
  if (blockKey(old) === blockKey(now)) return [];
  const label = isMoved ? 'Moved here' : undefined;
  const cellPairs = work.done < MAX_WORK ? matchCells(pair) : undefined;
  if (cellPairs === undefined) {
    const pieces = compareWords(runsOf(old), runsOf(now), work);
    return hasMarks(pieces) ? [{ where: placeOf(now.under), label, pieces, startOf: pair }] : [];
  }
  return cellPairs.flatMap(([oldCell, newCell], index): readonly Draft[] => {
    if (cellKey(oldCell) === cellKey(newCell)) return [];
    const pieces = compareWords(oldCell?.runs ?? [], newCell?.runs ?? [], work);
    if (!hasMarks(pieces)) return [];
    const where = placeOfCell(now, newCell ?? oldCell, index);
    return [{ where, label, pieces, row: pair, startOf: index === 0 ? pair : undefined }];
  });
}

const hasMarks = (pieces: readonly Piece[]): boolean => pieces.some(({ mark }) => mark);

/** "Heading › row › column". A row is named by its first cell, or by its second if only that one has letters. */
function placeOfCell({ under: heading, cells }: Block, editedCell: Cell | undefined, index: number): string {
  const preferredCell = cells.slice(0, 2).find(({ runs }) => /\p{L}/u.test(textOfRuns(runs))) ?? cells[0];
  const namingCell = [preferredCell, cells[0]].find((cell) => cell !== editedCell);
  const columnNumber = cells.length > 2 ? `column ${index + 1}` : undefined;
  return placeOf(heading, textOfRuns(namingCell?.runs ?? []), editedCell?.column ?? columnNumber);
}

/** Pairs a row's cells by position or, if their number changed, by column name. Undefined if they can't be paired. */
function matchCells({ old, now }: Pair): readonly (readonly [Cell?, Cell?])[] | undefined {
  if (now.kind !== 'row') return undefined;
  if (old.cells.length === now.cells.length) return now.cells.map((cell, index) => [old.cells[index], cell]);
  const byColumn = ({ cells }: Block) => new Map(cells.map((cell) => [cell.column, cell]));
  const oldCells = byColumn(old);
  const newCells = byColumn(now);
  const hasAmbiguousColumns = oldCells.size < old.cells.length || newCells.size < now.cells.length;
  if (hasAmbiguousColumns) return undefined;
  return [...new Set([...newCells.keys(), ...oldCells.keys()])].map((column) => [
    oldCells.get(column),
    newCells.get(column),
  ]);
}

function withFormattingNote(drafts: readonly Draft[], matches: readonly BlockMatch[]): readonly Draft[] {
  const note = (text: string): Draft => ({ where: '', pieces: [{ text }] });
  if (drafts.length === 0) return [note('The layout or formatting changed, but no words.')];
  const isNeeded = matches.some((match) => match.old && match.now && !match.isMoved && isReformatted(match));
  return isNeeded ? [...drafts, note('The layout or formatting also changed.')] : drafts;
}

/** Whether a block's formatting changed in a way that its passage, if it has one, doesn't show. */
function isReformatted({ old, now }: Pair): boolean {
  if (blockKey(old) === blockKey(now) && !isSplitOrMerged({ old, now })) return !isSameJson(old.formats, now.formats);
  // A format counts only if the other version has the same words without it. Otherwise it is part of their edit.
  const hasExtraFormat = (block: Block, other: Block) =>
    Object.entries(block.formats ?? {}).some(
      ([name, text]) => !other.formats?.[name] && textOfBlock(other).includes(text),
    );
  return shapeOf(old) !== shapeOf(now) || hasExtraFormat(old, now) || hasExtraFormat(now, old);
}
