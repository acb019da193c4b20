import type { Element, Tree } from '../content/tree';
import { cutText } from '../core/cut-text';
import { type Block, CELL_GAP, type Run, textOfBlock, textOfRuns } from '../core/document';
import { EXCERPT_CHARS } from '../core/model';
import { blocksOf, isRichText } from './document';
import { shownIn } from './markup';
import { withoutTypedTokens } from './runs';

/** Plain text goes to places that look up no names, so a mention keeps the name that Jira sends with it. */
const withNames = (element: Element): Tree =>
  element.name === 'mention' && element.label ? [element.label] : shownIn(element);

const withTarget = (run: Run): readonly Run[] =>
  run.href === undefined || run.href === run.text ? [run] : [run, { text: ` [${run.href}]` }];

/** The whole content, with a line for each block, and the target after each link. */
export function plainTextOf(tree: Tree): string {
  const hasMarkers = isRichText(tree);
  const lines = Array.from(blocksOf(tree, withNames), ({ cells, marker, level = 1 }) => {
    const texts = cells.map(({ runs }) => textOfRuns(withoutTypedTokens(runs.flatMap(withTarget))));
    const start = hasMarkers && marker ? `${'– '.repeat(level - 1)}${marker.replace('•', '–')} ` : '';
    return start + texts.join(CELL_GAP);
  });
  return lines.join('\n');
}

export const excerptOfTree = (tree: Tree): string => excerptOfBlocks(blocksOf(tree, withNames));

const MAX_SEARCHED_BLOCKS = 200;

const isPlaceholder = ({ is }: Run): boolean => is === 'macro' || is === 'file';

const wordsOf = ({ cells }: Block): string =>
  textOfRuns(cells.flatMap(({ runs }) => runs.filter((run) => !isPlaceholder(run) && run.text !== run.href))).trim();

const isProse = ({ kind }: Block): boolean => kind === 'text' || kind === 'item';

const isSentence = (block: Block): boolean => isProse(block) && /[.!?。！？](?:\s|$)|.{40}/.test(wordsOf(block));

/** The first prose that has a sentence, up to the next heading, table, or code. Without any, the first words. */
export function excerptOfBlocks(blocks: Iterable<Block>): string {
  const all: Block[] = [];
  for (const block of blocks) if (all.push(block) === MAX_SEARCHED_BLOCKS) break;
  const worded = all.filter(({ cells }) =>
    cells.some(({ runs }) => runs.some((run) => !isPlaceholder(run) && run.text.trim())),
  );
  const start = worded.findIndex(isSentence);
  const end = worded.findIndex((block, index) => index > start && !isProse(block));
  const shown = start === -1 ? worded : worded.slice(start, end === -1 ? undefined : end);
  const lines = (shown.length === 0 ? all : shown).map((block) =>
    [block.marker?.replace('•', '–'), textOfBlock(block)].filter(Boolean).join(' '),
  );
  return cutText(lines.join('\n'), EXCERPT_CHARS);
}
