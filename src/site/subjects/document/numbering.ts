import { type Block, type Document, textOfRuns } from '../core/document';

/**
 * Recognizes the running numbers that authors type before headings, clauses, and rows. Inserting a clause shifts all
 * the later numbers, and a comparison must not report those as changed amounts.
 */

/** "3", "(3)", or "2.3". In a heading, also "Section 3" or "第3条". The groups of "2.3" are "2." and "3". */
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
  const lastInSequence = new Map<string, { readonly block: Block; readonly number: number }>();
  for (const block of document) {
    const [, prefix, digits] = numberOf(block) ?? [];
    if (prefix === undefined) continue;
    const number = Number(digits);
    const isHeading = block.kind === 'heading';
    // "2.1" and "2.2" are in one sequence, and "3.1" starts another.
    const sequence = [block.kind, block.level, prefix].join();
    const previous = lastInSequence.get(sequence);
    if (previous?.number === number - 1) numbered.add(previous.block).add(block);

    // The heading "2.1" needs no "2.2", because a section may have only one subsection.
    const isFirstSubsection = isHeading && number === 1 && /^[\d.]+$/.test(prefix);
    if (isFirstSubsection) numbered.add(block);

    // Headings can start counting anywhere, and other blocks only at 1.
    const canBeContinued = isHeading || number === 1 || numbered.has(block);
    if (canBeContinued) lastInSequence.set(sequence, { block, number });
  }
  return numbered;
}
