import type { KnownBlock } from '@slack/types';
import { type Block, type Document, isWebLink, textOfRuns } from '../../site/subjects/core/document';
import { peopleIn, personToken, splitAtPeople } from '../../site/subjects/core/person-token';
import { header } from './elements';
import { clip, LIMITS } from './limits';
import { type NameOf, type Span, spanElements } from './passages';

/**
 * Shows a long document in a modal, one part at a time. `documentParagraphs` turns the document into paragraphs,
 * `partAt` packs those into parts that fit Slack's limits and picks one, and `paragraphBlocks` renders it. A span is a
 * piece of text with one style and link.
 */

export type ModalParagraph = {
  readonly type: 'header' | 'section' | 'quote' | 'preformatted' | 'divider';
  readonly spans: readonly Span[];
  /** Set for a line that continues the block before it. */
  readonly isTight?: boolean;
};

/** `index` counts from 0. */
export type Part = { readonly paragraphs: readonly ModalParagraph[]; readonly index: number; readonly count: number };

/** A modal holds 100 blocks and 250 KB, and Slack sends all of it back with each click. */
const PART_LIMITS = { blocks: 80, chars: 8_000, spans: 400 };
const NAME_CHARS = 80;
const ONE_LINE_ROW_CHARS = 60;
const MAX_INDENT = 6;
/** A paragraph up to this size moves to the next part as a whole, instead of being split. */
const KEEP_TOGETHER = { chars: 1_000, spans: 40 };
/** The room that a heading or a divider needs, so that it never ends a part. */
const AFTER_HEADING = { blocks: 2, chars: KEEP_TOGETHER.chars + LIMITS.headerText, spans: 2 * KEEP_TOGETHER.spans };
const LINE_BREAK: Span = { text: '\n' };
/** Up to 1,000 characters, ending at a space if there is one. A part can end only between such slices. */
const SLICE = /.{1,1000}(?:\s|$)|.{1,1000}/gsu;

export function* documentParagraphs(document: Document): Generator<ModalParagraph> {
  // If one row is long, every cell of its table gets a line of its own. A row's `level` is the number of its table.
  const multilineTables = new Set(document.filter(isLongRow).map(({ level }) => level));
  for (const [index, block] of document.entries()) {
    if (block.kind !== 'row') yield toParagraph(block, document[index - 1]);
    else if (!onlyNamesColumns(block, document[index + 1]))
      yield { type: 'quote', spans: rowSpans(block, multilineTables.has(block.level) ? '\n' : ' · ') };
  }
}

function toParagraph({ kind, cells, level = 1, marker, box }: Block, before: Block | undefined): ModalParagraph {
  const runs = cells.flatMap((cell) => cell.runs);
  if (kind === 'heading') {
    const fits = sizeOf(runs) <= LIMITS.headerText && runs.every(({ href }) => href === undefined);
    return fits
      ? { type: 'header', spans: runs }
      : { type: 'section', spans: runs.map((run) => ({ ...run, mark: 'heading' })) };
  }
  const isTight = kind !== 'text' && kind === before?.kind && box === before.box;
  if (kind === 'code') return { type: 'preformatted', spans: runs, isTight };
  const indent = ''.padEnd(Math.min(level - 1, MAX_INDENT), '\u2003');
  return {
    // A box is a quote or a panel, and a marker is a list item's bullet or number.
    type: box ? 'quote' : 'section',
    spans: marker ? [{ text: `${indent}${marker} ` }, ...runs] : runs,
    isTight,
  };
}

/** Whether this is a header row that adds nothing, because it has no links and the row below repeats its names. */
const onlyNamesColumns = ({ cells }: Block, below: Block | undefined): boolean =>
  cells.every(
    ({ runs, isHeader }, index) =>
      isHeader && (below?.cells[index]?.column ?? '') === textOfRuns(runs) && runs.every(({ href }) => !href),
  );

function isLongRow({ kind, cells }: Block): boolean {
  const text = kind === 'row' ? textOfRuns(cells.flatMap(({ runs }) => runs)) : '';
  return text.length > ONE_LINE_ROW_CHARS || text.includes('\n');
}

/** Modals have no tables, and phones no room for them. So each cell follows the name of its column. */
function rowSpans({ cells }: Block, gap: string): readonly Span[] {
  return cells.flatMap(({ column, runs }, index): Span[] => {
    const separator = index === 0 ? [] : [{ text: gap }];
    const content = runs.length === 0 ? [{ text: '–' }] : runs;
    if (!column) return [...separator, ...content];
    const startsWithBullet = runs[0]?.text === '•';
    const caption = `${column.replace(/:$/, '')}:${startsWithBullet ? '\n' : ' '}`;
    return [...separator, { text: caption, mark: 'caption' }, ...content];
  });
}

/** Leaves room for the longest names, so that the parts are the same whatever people are called. */
const sizeOf = (spans: readonly Span[]): number =>
  spans.reduce(
    (sum, { text, href = '' }) =>
      sum + text.length + peopleIn(text).length * NAME_CHARS + (isWebLink(href) ? href.length : 0),
    0,
  );

/** Never cuts the token that stands for a mentioned person. */
const slicesOf = (span: Span): readonly Span[] =>
  splitAtPeople(span.text)
    .flatMap((piece) => (typeof piece === 'string' ? (piece.match(SLICE) ?? []) : personToken(piece.person)))
    .map((text) => ({ ...span, text }));

type Size = typeof PART_LIMITS;
/** `needs` is the room that must be left in the current part. Otherwise the slice begins a new one. */
type Slice = Pick<ModalParagraph, 'type'> & { readonly span: Span; readonly opensBlock: boolean; readonly needs: Size };

/** A paragraph's first slice asks for the room of the others too, so that only long paragraphs are split. */
function* sliceParagraphs(paragraphs: Iterable<ModalParagraph>): Generator<Slice> {
  for (const { type, spans, isTight } of paragraphs) {
    const slices = spans.flatMap(slicesOf);
    const [first = { text: '' }, ...rest] = isTight ? [LINE_BREAK, ...slices] : slices;
    const roomToKeepTogether = {
      blocks: isTight ? 0 : 1,
      chars: Math.max(sizeOf([first]), Math.min(sizeOf(spans) + 1, KEEP_TOGETHER.chars)),
      spans: Math.min(rest.length + 1, KEEP_TOGETHER.spans),
    };
    yield {
      type,
      span: first,
      opensBlock: !isTight,
      needs: type === 'header' || type === 'divider' ? AFTER_HEADING : roomToKeepTogether,
    };
    for (const span of rest)
      yield { type, span, opensBlock: false, needs: { blocks: 0, chars: sizeOf([span]), spans: 1 } };
  }
}

function* partsOf(paragraphs: Iterable<ModalParagraph>): Generator<readonly ModalParagraph[]> {
  let part: { type: ModalParagraph['type']; spans: Span[] }[] = [];
  let charCount = 0;
  let spanCount = 0;
  for (const { type, span, opensBlock, needs } of sliceParagraphs(paragraphs)) {
    const isFull =
      part.length + needs.blocks > PART_LIMITS.blocks ||
      charCount + needs.chars > PART_LIMITS.chars ||
      spanCount + needs.spans > PART_LIMITS.spans;
    if (isFull) {
      yield part;
      part = [];
      charCount = 0;
      spanCount = 0;
    }
    if (opensBlock || part.length === 0) part.push({ type, spans: [] });
    const isLeadingLineBreak = span === LINE_BREAK && spanCount === 0;
    if (!isLeadingLineBreak) part.at(-1)?.spans.push(span);
    charCount += sizeOf([span]);
    spanCount += 1;
  }
  yield part;
}

/** Returns the part with the wanted index or, if there is none, the nearest one. The others are only counted. */
export function partAt(allParagraphs: Iterable<ModalParagraph>, wantedIndex: number): Part {
  let nearest: Omit<Part, 'count'> = { paragraphs: [], index: 0 };
  let count = 0;
  for (const paragraphs of partsOf(allParagraphs)) {
    if (count <= Math.max(0, wantedIndex)) nearest = { paragraphs, index: count };
    count += 1;
  }
  return { ...nearest, count };
}

export const paragraphBlocks = (paragraphs: readonly ModalParagraph[], nameOf: NameOf): KnownBlock[] =>
  paragraphs.flatMap(({ type, spans }): KnownBlock[] => {
    if (type === 'divider') return [{ type }];
    const elements = spanElements(spans, (id) => clip(nameOf(id), NAME_CHARS));
    const text = elements.map((piece) => piece.text).join('');
    if (text.trim() === '') return [];
    return [
      type === 'header' ? header(text) : { type: 'rich_text', elements: [{ type: `rich_text_${type}`, elements }] },
    ];
  });
