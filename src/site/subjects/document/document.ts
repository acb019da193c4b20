import { type Element, type Tree, walk, withSingleSpaces } from '../content/tree';
import { type Block, CELL_GAP, type Cell, type Document, type Run, textOfRuns } from '../core/document';
import { isBlock, type ShownElement, shownIn } from './markup';
import { createRuns } from './runs';
import { createTable } from './table';

/**
 * Flattens a tree of markup into blocks: headings, paragraphs, list items, lines of code, and table rows. `markup.ts`
 * rewrites every format into a few HTML elements on the way, so this file knows only those. A block's text is a list of
 * *runs*, each a stretch of words or a special item such as a person.
 */

/** Turns a page, a rich text, or any other field value into a flat list of blocks. */
export const documentOf = (tree: Tree): Document => [...blocksOf(tree)];

/** False for the values of other fields: texts, references, lists, and the data of apps. */
export const isRichText = (tree: Tree): boolean =>
  tree.some((each) => typeof each !== 'string' && !['entry', 'reference', '@'].includes(each.name));

/** Yields each block when it is complete, because all the blocks of a large page take a lot of memory. */
export function* blocksOf(tree: Tree, childrenOf = shownIn): Generator<Block> {
  const collector = createCollector(!isRichText(tree));
  for (const visit of walk([{ name: 'div', attributes: {}, children: tree }], childrenOf)) {
    if (typeof visit === 'string') collector.write(visit);
    else if (visit.isEnd) collector.leave(visit.element);
    else collector.enter(visit.element);
    if (collector.done.length > 0) yield* collector.done.splice(0);
  }
}

/** What the open elements say about the text inside them. */
type Scope = Pick<ShownElement, 'href' | 'target' | 'box' | 'format' | 'isStruck'> & {
  readonly heading?: number;
  readonly isCode?: boolean;
  /** `next` is the number of the next item, if the list is numbered. */
  readonly list?: { readonly level: number; next?: number };
  /** The outermost cell. Lists and tables inside it become its lines. */
  readonly cell?: Element;
};

/** Caps the indentation, so that the text of a deeply nested list grows only linearly. */
const MAX_LEVELS = 8;

const isCell = ({ name }: Element): boolean => name === 'td' || name === 'th';

function scopeIn(element: ShownElement, outer: Scope): Scope {
  const { name, href, target, box, format, isStruck } = element;
  if (href) return { ...outer, href, target };
  if (box) return { ...outer, box };
  if (format) return { ...outer, format };
  if (isStruck) return { ...outer, isStruck };
  if (name === 'pre') return { ...outer, isCode: true };
  if (isCell(element)) return { ...outer, cell: outer.cell ?? element };
  if (/^h[1-6]$/.test(name)) return { ...outer, heading: Number(name[1]) };
  return name === 'ul' || name === 'ol' ? { ...outer, list: listOf(element, outer) } : outer;
}

function listOf({ name, attributes }: Element, outer: Scope): Scope['list'] {
  const next = name === 'ol' ? Number(attributes.start ?? attributes.order ?? 1) || 0 : undefined;
  return { level: Math.min((outer.list?.level ?? 0) + 1, MAX_LEVELS), next };
}

type Shape = Pick<Block, 'kind' | 'level' | 'marker'>;

/**
 * Gathers text until a block element starts or ends, and then adds a block to `done`. Inside a table cell, such an
 * element only starts a new line, because the whole row is one block.
 */
function createCollector(keepsSpaces: boolean) {
  const done: Block[] = [];
  const runs = createRuns();
  const outerScopes: Scope[] = [];
  let scope: Scope = {};
  let table = createTable(0);
  /** The list item whose marker waits for its first words. */
  let pendingItem: Required<Shape> | undefined;
  /** The text of the latest heading. */
  let under: string | undefined;
  let formats: Block['formats'];

  function addRun(run: Run): void {
    const { href, target, format, cell, isStruck = false } = scope;
    if (cell && pendingItem) {
      // In a cell, a list item's indentation and marker become text. As a `status` run, they count as one word.
      runs.add({ text: '\u2003'.repeat(pendingItem.level - 1) + pendingItem.marker, is: 'status' }, isStruck);
      runs.separate(' ');
      pendingItem = undefined;
    }
    runs.add(href ? { ...run, href, target: target ?? run.target } : run, isStruck);
    if (format) formats = { ...formats, [format]: (formats?.[format] ?? '') + run.text };
  }

  function write(text: string): void {
    const isExact = keepsSpaces || scope.isCode;
    const words = scope.isCode && !scope.cell ? text : text.trim();
    const start = text.indexOf(words);
    const separate = (space: string): void => {
      if (space !== '') runs.separate(isExact ? space : ' ');
    };
    separate(text.slice(0, start));
    if (words !== '') addRun({ text: isExact ? words : withSingleSpaces(words) });
    separate(text.slice(start + words.length));
  }

  function pushBlock({ kind, level, marker }: Shape, cells: readonly Cell[]): void {
    done.push({ kind, level, marker, cells, box: scope.box, under: kind === 'heading' ? undefined : under, formats });
    pendingItem = undefined;
    formats = undefined;
  }

  function flushText(): void {
    const taken = runs.take();
    if (taken.length === 0) return;
    if (scope.isCode) {
      const lines = textOfRuns(taken).split(/\r?\n/);
      for (const text of lines.filter((line) => line.trim() !== ''))
        pushBlock({ kind: 'code' }, [{ runs: [{ text }] }]);
    } else if (scope.heading) {
      pushBlock({ kind: 'heading', level: scope.heading }, [{ runs: taken }]);
      under = textOfRuns(taken);
    } else pushBlock(pendingItem ?? { kind: 'text' }, [{ runs: taken }]);
  }

  function flushRow(): void {
    const cells = table.takeRow();
    if (cells.length > 0) pushBlock({ kind: 'row', level: table.number }, cells);
  }

  function enterBlock({ name }: Element): void {
    const { cell, list } = scope;
    if (cell) runs.separate('\n');
    else flushText();
    if (name === 'table' && !cell) {
      flushRow();
      table = createTable(table.number + 1);
    }
    if (name !== 'li') return;
    pendingItem = { kind: 'item', level: list?.level ?? 1, marker: list?.next === undefined ? '•' : `${list.next++}.` };
  }

  function leaveBlock(element: Element): void {
    const { name } = element;
    if (element === scope.cell) table.addCell(element, runs.take());
    // The cells of a nested table are joined into one line for each row.
    else if (isCell(element)) runs.separate(CELL_GAP, { isForced: true });
    else if (scope.cell) runs.separate('\n', { isForced: name === 'tr' });
    else {
      flushText();
      const isRoot = outerScopes.length === 1;
      // Broken markup can have cells outside a row, so the end of the table or document ends a row too.
      if (name === 'tr' || name === 'table' || isRoot) flushRow();
    }
    if (name === 'li') pendingItem = undefined;
  }

  return {
    done,
    write,
    enter(element: ShownElement): void {
      if (element.run) addRun(element.run);
      if (isBlock(element)) enterBlock(element);
      outerScopes.push(scope);
      scope = scopeIn(element, scope);
    },
    leave(element: Element): void {
      if (isBlock(element)) leaveBlock(element);
      scope = outerScopes.pop() ?? {};
    },
  };
}
