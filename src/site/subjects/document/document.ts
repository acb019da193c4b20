import { type Element, type Tree, walk, withSingleSpaces } from '../content/tree';
import { type Block, CELL_GAP, type Cell, type Document, type Run, textOfRuns } from '../core/document';
import { isBlock, type ShownElement, shownIn } from './markup';
import { createRuns } from './runs';
import { createTable } from './table';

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
  /** Only a numbered list has `next`. */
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
  if (isCell(element)) return { cell: element, ...outer };
  if (/^h[1-6]$/.test(name)) return { ...outer, heading: Number(name[1]) };
  return name === 'ul' || name === 'ol' ? { ...outer, list: listOf(element, outer) } : outer;
}

function listOf({ name, attributes }: Element, outer: Scope): Scope['list'] {
  const next = name === 'ol' ? Number(attributes.start ?? attributes.order ?? 1) || 0 : undefined;
  return { level: Math.min((outer.list?.level ?? 0) + 1, MAX_LEVELS), next };
}

type Shape = Pick<Block, 'kind' | 'level' | 'marker'>;

function createCollector(keepsSpaces: boolean) {
  const done: Block[] = [];
  const runs = createRuns();
  const outerScopes: Scope[] = [];
  let scope: Scope = {};
  let table = createTable(0);
  /** The list item whose marker waits for its first words. */
  let item: Required<Shape> | undefined;
  let under: string | undefined;
  let formats: Block['formats'];

  function add(run: Run): void {
    const { href, target, format, cell, isStruck = false } = scope;
    if (cell && item) {
      runs.add({ text: '\u2003'.repeat(item.level - 1) + item.marker, is: 'status' }, isStruck);
      runs.separate(' ');
      item = undefined;
    }
    runs.add(href ? { ...run, href, target: target ?? run.target } : run, isStruck);
    if (format) formats = { ...formats, [format]: (formats?.[format] ?? '') + run.text };
  }

  function write(text: string): void {
    const isExact = keepsSpaces || scope.isCode;
    const words = scope.isCode && !scope.cell ? text : text.trim();
    const start = text.indexOf(words);
    const separate = (space: string) => space && runs.separate(isExact ? space : ' ');
    separate(text.slice(0, start));
    if (words !== '') add({ text: isExact ? words : withSingleSpaces(words) });
    separate(text.slice(start + words.length));
  }

  function push({ kind, level, marker }: Shape, cells: readonly Cell[]): void {
    done.push({ kind, level, marker, cells, box: scope.box, under: kind === 'heading' ? undefined : under, formats });
    [item, formats] = [undefined, undefined];
  }

  function endBlock(): void {
    const taken = runs.take();
    if (taken.length === 0) return;
    if (scope.isCode) {
      const lines = textOfRuns(taken).split(/\r?\n/);
      for (const text of lines.filter((line) => line.trim() !== '')) push({ kind: 'code' }, [{ runs: [{ text }] }]);
    } else if (scope.heading) {
      push({ kind: 'heading', level: scope.heading }, [{ runs: taken }]);
      under = textOfRuns(taken);
    } else push(item ?? { kind: 'text' }, [{ runs: taken }]);
  }

  function endRow(): void {
    const cells = table.takeRow();
    if (cells.length > 0) push({ kind: 'row', level: table.number }, cells);
  }

  function startBlock({ name }: Element): void {
    const { cell, list } = scope;
    if (cell) runs.separate('\n');
    else endBlock();
    if (name === 'table' && !cell) {
      endRow();
      table = createTable(table.number + 1);
    }
    if (name !== 'li') return;
    item = { kind: 'item', level: list?.level ?? 1, marker: list?.next === undefined ? '•' : `${list.next++}.` };
  }

  function finishBlock(element: Element): void {
    const { name } = element;
    if (element === scope.cell) table.addCell(element, runs.take());
    else if (isCell(element)) runs.separate(CELL_GAP, true);
    else if (scope.cell) runs.separate('\n', name === 'tr');
    else {
      endBlock();
      // Broken markup can have cells outside a row.
      if (name === 'tr' || name === 'table' || outerScopes.length === 1) endRow();
    }
    if (name === 'li') item = undefined;
  }

  return {
    done,
    write,
    enter(element: ShownElement): void {
      if (element.run) add(element.run);
      if (isBlock(element)) startBlock(element);
      outerScopes.push(scope);
      scope = scopeIn(element, scope);
    },
    leave(element: Element): void {
      if (isBlock(element)) finishBlock(element);
      scope = outerScopes.pop() ?? {};
    },
  };
}
