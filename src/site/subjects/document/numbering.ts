import { type Block, type Document, textOfRuns } from '../core/document';

/** "3", "(3)", or "2.3". In a heading, also "Section 3" or "第3条". The groups are the last number and all before it. */
const NUMBER = /^([(§#]? ?(?:\d+\.)*)(\d{1,3})(?![.,]?\d)/;
const HEADING_NUMBER = /^(\D{0,12}(?:\d+\.)*)(\d{1,3})(?![.,]?\d)/;

/** "2 days" or "2%", which may count up by chance. */
const AMOUNT_WITH_UNIT = /^\d+\s?[\p{L}\p{Sc}%]/u;

function numberOf({ kind, cells }: Block): RegExpExecArray | null {
  const start = textOfRuns(cells[0]?.runs.slice(0, 2) ?? []);
  if (kind === 'heading') return HEADING_NUMBER.exec(start);
  return AMOUNT_WITH_UNIT.test(start) ? null : NUMBER.exec(start);
}

/** How many characters the number at a block's start takes. */
export const numberLengthOf = (block: Block): number => numberOf(block)?.[0].length ?? 0;

/** The headings, paragraphs, and rows whose typed numbers count up. That tells them from amounts in any language. */
export function numberedIn(document: Document): ReadonlySet<Block> {
  const numbered = new Set<Block>();
  const latest = new Map<string, { readonly block: Block; readonly number: number }>();
  for (const block of document) {
    const [, prefix, digits] = numberOf(block) ?? [];
    if (prefix === undefined) continue;
    const [series, number, isHeading] = [
      [block.kind, block.level, prefix].join(),
      Number(digits),
      block.kind === 'heading',
    ];
    const before = latest.get(series);
    if (before?.number === number - 1) numbered.add(before.block).add(block);
    // A section may have only one subsection.
    if (isHeading && number === 1 && /^[\d.]+$/.test(prefix)) numbered.add(block);
    if (isHeading || number === 1 || numbered.has(block)) latest.set(series, { block, number });
  }
  return numbered;
}
