import type { KnownBlock } from '@slack/types';
import { type Block, type Document, isWebLink, textOfRuns } from '../../site/subjects/core/document';
import { peopleIn, personToken, splitAtPeople } from '../../site/subjects/core/person-token';
import { header } from './elements';
import { clip, LIMITS } from './limits';
import { type NameOf, type Span, spanElements } from './passages';

/** Splits a long text into parts that each fit into a modal. */

export type ModalParagraph = {
  readonly type: 'header' | 'section' | 'quote' | 'preformatted' | 'divider';
  readonly spans: readonly Span[];
  /** Set for a line that continues the block before it. */
  readonly isTight?: boolean;
};

/** `index` counts from 0. */
export type Part = { readonly paragraphs: readonly ModalParagraph[]; readonly index: number; readonly count: number };

/** A modal holds 100 blocks and 250 KB, and Slack sends all of it back with each click. */
const PART = { blocks: 80, chars: 8_000, spans: 400 };
const NAME_CHARS = 80;
const ONE_LINE_ROW_CHARS = 60;
const MAX_INDENT = 6;
const UNSPLIT = { chars: 1_000, spans: 40 };
/** The room that a heading or a divider needs, so that it never ends a part. */
const AFTER_HEADING = { blocks: 2, chars: UNSPLIT.chars + LIMITS.headerText, spans: 2 * UNSPLIT.spans };
const LINE_BREAK: Span = { text: '\n' };
/** Ends at a space if there is one. */
const SLICE = /.{1,1000}(?:\s|$)|.{1,1000}/gsu;

export function* documentParagraphs(document: Document): Generator<ModalParagraph> {
  // All rows of a table look alike.
  const stacked = new Set(document.filter(needsLines).map(({ level }) => level));
  for (const [index, block] of document.entries()) {
    if (block.kind !== 'row') yield toParagraph(block, document[index - 1]);
    else if (!onlyNamesColumns(block, document[index + 1]))
      yield { type: 'quote', spans: rowSpans(block, stacked.has(block.level) ? '\n' : ' · ') };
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
    type: box ? 'quote' : 'section',
    spans: marker ? [{ text: `${indent}${marker} ` }, ...runs] : runs,
    isTight,
  };
}

const onlyNamesColumns = ({ cells }: Block, below: Block | undefined): boolean =>
  cells.every(
    ({ runs, isHeader }, index) =>
      isHeader && (below?.cells[index]?.column ?? '') === textOfRuns(runs) && runs.every(({ href }) => !href),
  );

function needsLines({ kind, cells }: Block): boolean {
  const text = kind === 'row' ? textOfRuns(cells.flatMap(({ runs }) => runs)) : '';
  return text.length > ONE_LINE_ROW_CHARS || text.includes('\n');
}

/** Modals have no tables, and phones no room for them. So each cell follows the name of its column. */
function rowSpans({ cells }: Block, gap: string): readonly Span[] {
  return cells.flatMap(({ column, runs }, index): Span[] => [
    ...(index === 0 ? [] : [{ text: gap }]),
    ...(column
      ? [{ text: `${column.replace(/:$/, '')}:${runs[0]?.text === '•' ? '\n' : ' '}`, mark: 'caption' } as const]
      : []),
    ...(runs.length === 0 ? [{ text: '–' }] : runs),
  ]);
}

/** Leaves room for the longest names, so that the parts are the same whatever people are called. */
const sizeOf = (spans: readonly Span[]): number =>
  spans.reduce(
    (sum, { text, href = '' }) =>
      sum + text.length + peopleIn(text).length * NAME_CHARS + (isWebLink(href) ? href.length : 0),
    0,
  );

const slicesOf = (span: Span): readonly Span[] =>
  splitAtPeople(span.text)
    .flatMap((each) => (typeof each === 'string' ? (each.match(SLICE) ?? []) : personToken(each.person)))
    .map((text) => ({ ...span, text }));

type Size = typeof PART;
type Slice = Pick<ModalParagraph, 'type'> & { readonly span: Span; readonly opensBlock: boolean; readonly needs: Size };

/** A paragraph's first slice asks for the room of the others too, so that only long paragraphs are split. */
function* sliced(paragraphs: Iterable<ModalParagraph>): Generator<Slice> {
  for (const { type, spans, isTight } of paragraphs) {
    const [first = { text: '' }, ...rest] = isTight
      ? [LINE_BREAK, ...spans.flatMap(slicesOf)]
      : spans.flatMap(slicesOf);
    const whole = {
      blocks: isTight ? 0 : 1,
      chars: Math.max(sizeOf([first]), Math.min(sizeOf(spans) + 1, UNSPLIT.chars)),
      spans: Math.min(rest.length + 1, UNSPLIT.spans),
    };
    yield {
      type,
      span: first,
      opensBlock: !isTight,
      needs: type === 'header' || type === 'divider' ? AFTER_HEADING : whole,
    };
    for (const span of rest)
      yield { type, span, opensBlock: false, needs: { blocks: 0, chars: sizeOf([span]), spans: 1 } };
  }
}

function* partsOf(paragraphs: Iterable<ModalParagraph>): Generator<readonly ModalParagraph[]> {
  let part: { type: ModalParagraph['type']; spans: Span[] }[] = [];
  let [chars, spans] = [0, 0];
  for (const { type, span, opensBlock, needs } of sliced(paragraphs)) {
    if (
      part.length + needs.blocks > PART.blocks ||
      chars + needs.chars > PART.chars ||
      spans + needs.spans > PART.spans
    ) {
      yield part;
      [part, chars, spans] = [[], 0, 0];
    }
    if (opensBlock || part.length === 0) part.push({ type, spans: [] });
    if (span !== LINE_BREAK || spans > 0) part.at(-1)?.spans.push(span);
    [chars, spans] = [chars + sizeOf([span]), spans + 1];
  }
  yield part;
}

/** Keeps only the part that is nearest to the wanted one, and counts the others. */
export function partAt(all: Iterable<ModalParagraph>, wanted: number): Part {
  let found: Part = { paragraphs: [], index: 0, count: 0 };
  for (const paragraphs of partsOf(all)) {
    const index = found.count;
    found = { ...(index <= Math.max(0, wanted) ? { paragraphs, index } : found), count: index + 1 };
  }
  return found;
}

export const paragraphBlocks = (paragraphs: readonly ModalParagraph[], nameOf: NameOf): KnownBlock[] =>
  paragraphs.flatMap(({ type, spans }): KnownBlock[] => {
    if (type === 'divider') return [{ type }];
    const elements = spanElements(spans, (id) => clip(nameOf(id), NAME_CHARS));
    const text = elements.map((each) => each.text).join('');
    if (text.trim() === '') return [];
    return [
      type === 'header' ? header(text) : { type: 'rich_text', elements: [{ type: `rich_text_${type}`, elements }] },
    ];
  });
