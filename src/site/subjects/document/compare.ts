import { joinPieces } from '../core/comparison/changed-lines';
import { cutText } from '../core/cut-text';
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
import { editsIn, linesOf } from './lines';
import { type BlockMatch, blockKey, cellKey, MAX_MATCHING_WORK, matchBlocks, type Pair } from './match';
import { numberedIn, numberLengthOf } from './numbering';
import { type ChangeQuote, quoteOf } from './quote';
import { compareWords, MAX_WORK, marked, type Work } from './words';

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
  readonly row?: Pair;
  readonly isReplacement?: boolean;
  /** Set if the passage starts where its edited block does. */
  readonly startOf?: Pair;
};

/** Call this only if the hashes differ, because it always reports a change. `field` starts every `where`. */
export function compare(before: Document, after: Document, field?: string): TextComparison {
  const work: Work = { done: 0 };
  const [wasNumbered, isNumbered] = [numberedIn(before), numberedIn(after)];
  const matches = matchBlocks(before.filter(hasText), after.filter(hasText), [wasNumbered, isNumbered], work);
  const numberLength = ({ old, now }: Pair) => (wasNumbered.has(old) && isNumbered.has(now) ? numberLengthOf(now) : 0);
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

const isMostOf = (part: Document, all: Document): boolean => part.length > 5 && sizeOf(part) > 0.7 * sizeOf(all);

const PLACE_GAP = ' › ';
const MAX_NAME_CHARS = 40;

const placeOf = (...names: readonly (string | undefined)[]): string =>
  names.flatMap((name) => (name ? cutText(name, MAX_NAME_CHARS).replaceAll('\n', ' ') : [])).join(PLACE_GAP);

function runsOf(block: Block): readonly Run[] {
  const all = block.cells.flatMap(({ runs }, index) => (index === 0 ? runs : [{ text: CELL_GAP }, ...runs]));
  // One run for a plain row saves much memory in a large table.
  return all.some(({ is, href }) => is || href) ? all : [{ text: textOfBlock(block) }];
}

const shapeOf = ({ kind, level, box, marker }: Block): string =>
  [kind, kind !== 'row' && level, box, marker === '•'].join();

const hasNewBorders = ({ old, now }: Pair): boolean => Boolean(old.isPart || now.isPart);

type WholeChange = { readonly block: Block; readonly label: string; readonly mark?: Piece['mark'] };

/** What happened to a block in which no word was edited. */
function wholeChangeOf(match: BlockMatch): WholeChange | undefined {
  if (match.now === undefined) return { block: match.old, label: 'Removed', mark: 'removed' };
  if (match.old === undefined) return { block: match.now, label: 'Added', mark: 'added' };
  if (match.isMoved) return { block: match.now, label: 'Moved here' };
  const isSame =
    (hasNewBorders(match) || shapeOf(match.old) === shapeOf(match.now)) && blockKey(match.old) === blockKey(match.now);
  return isSame ? undefined : { block: match.now, label: 'Formatting changed' };
}

function draftsOf(matches: readonly BlockMatch[], work: Work): readonly Draft[] {
  /** Takes in the following blocks with the same label, up to the next heading. */
  let open: (Draft & { readonly pieces: Piece[] }) | undefined;
  function addWhole({ block, label, mark }: WholeChange): readonly Draft[] {
    const pieces = [...marked(runsOf(block), mark)];
    if (open?.label === label && block.kind !== 'heading') {
      for (const piece of [{ text: '\n', mark }, ...pieces]) append(open.pieces, piece);
      return [];
    }
    open = {
      where: placeOf(block.under),
      label,
      pieces,
      isReplacement: label === 'Added' && open?.label === 'Removed',
    };
    return [open];
  }
  return matches.flatMap((match) => {
    const edited = match.old && match.now ? editsOf(match, work) : [];
    const whole = edited.length === 0 ? wholeChangeOf(match) : undefined;
    if (whole) return addWhole(whole);
    open = undefined;
    return edited;
  });
}

/** Joins plain text at once, because a piece for each of many short blocks takes much memory. */
function append(pieces: Piece[], piece: Piece): void {
  const last = pieces.at(-1);
  if (last === undefined || last.is || last.href || piece.is || piece.href) pieces.push(piece);
  else pieces[pieces.length - 1] = { text: last.text + piece.text, mark: last.mark };
}

function editsOf(pair: Pair, work: Work): readonly Draft[] {
  const { old, now, isMoved } = pair;
  if (blockKey(old) === blockKey(now)) return [];
  const label = isMoved ? 'Moved here' : undefined;
  const matched = work.done < MAX_WORK ? matchCells(pair) : undefined;
  const cells = matched?.flatMap(([was, is], index): readonly Draft[] => {
    if (cellKey(was) === cellKey(is)) return [];
    const pieces = compareWords(was?.runs ?? [], is?.runs ?? [], work);
    return [
      { where: placeOfCell(now, is ?? was, index), label, pieces, row: pair, startOf: index === 0 ? pair : undefined },
    ];
  });
  const drafts = cells ?? [
    { where: placeOf(now.under), label, pieces: compareWords(runsOf(old), runsOf(now), work), startOf: pair },
  ];
  return drafts.filter(({ pieces }) => pieces.some(({ mark }) => mark));
}

function placeOfCell({ under, cells }: Block, cell: Cell | undefined, index: number): string {
  // A first column of numbers or quantities doesn't say what a row is about.
  const name = cells.slice(0, 2).find(({ runs }) => /\p{L}/u.test(textOfRuns(runs))) ?? cells[0];
  const row = textOfRuns([name, cells[0]].find((each) => each !== cell)?.runs ?? []);
  return placeOf(under, row, cell?.column ?? (cells.length > 2 ? `column ${index + 1}` : undefined));
}

/** If a column was added or removed, cells are matched by its name. Undefined if they can't be matched. */
function matchCells({ old, now }: Pair): readonly (readonly [Cell?, Cell?])[] | undefined {
  if (now.kind !== 'row') return undefined;
  if (old.cells.length === now.cells.length) return now.cells.map((cell, index) => [old.cells[index], cell]);
  const byColumn = ({ cells }: Block) => new Map(cells.map((cell) => [cell.column, cell]));
  const [was, is] = [byColumn(old), byColumn(now)];
  if (was.size < old.cells.length || is.size < now.cells.length) return undefined;
  return [...new Set([...is.keys(), ...was.keys()])].map((column) => [was.get(column), is.get(column)]);
}

function withFormattingNote(drafts: readonly Draft[], matches: readonly BlockMatch[]): readonly Draft[] {
  const note = (text: string): Draft => ({ where: '', pieces: [{ text }] });
  if (drafts.length === 0) return [note('The layout or formatting changed, but no words.')];
  const isNeeded = matches.some((match) => match.old && match.now && !match.isMoved && isReformatted(match));
  return isNeeded ? [...drafts, note('The layout or formatting also changed.')] : drafts;
}

/** Whether a block's formatting changed in a way that its passage, if it has one, doesn't show. */
function isReformatted({ old, now }: Pair): boolean {
  if (blockKey(old) === blockKey(now) && !hasNewBorders({ old, now }))
    return JSON.stringify(old.formats) !== JSON.stringify(now.formats);
  // Formatting that came or went together with its words is part of that edit.
  const hasMore = (one: Block, other: Block) =>
    Object.entries(one.formats ?? {}).some(
      ([name, text]) => !other.formats?.[name] && textOfBlock(other).includes(text),
    );
  return shapeOf(old) !== shapeOf(now) || hasMore(old, now) || hasMore(now, old);
}
