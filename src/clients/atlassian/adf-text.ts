import { asRecord } from '../../base/shared/parse';
import { CELL, ITEM, type MeaningfulFormatting, withFormatting } from './formatting';

/** Inline nodes. All other nodes are blocks, and each block gets its own line. */
const INLINE = new Set([
  'text',
  'hardBreak',
  'mention',
  'emoji',
  'inlineCard',
  'date',
  'status',
  'placeholder',
  'mediaInline',
]);

export const isAdf = (value: unknown): boolean => {
  const { type, content } = asRecord(value);
  return type === 'doc' && Array.isArray(content);
};

/**
 * Returns the text of an Atlassian Document Format (ADF) document, one line per block, with link targets, mentions and
 * file names. `formatted` adds formatting that changes the meaning. The output must never change: approvals store
 * hashes of it to detect edits, and saved conditions test it.
 */
export function adfText(document: unknown, { formatted = false } = {}): string {
  const root = toNode(document, 0);
  // Children come after their parents in this list, so processing it in reverse avoids recursion.
  const nodes = [root];
  for (const { value, depth, children } of nodes) {
    const childDepth = value.type === 'listItem' ? depth + 1 : depth;
    for (const childValue of Array.isArray(value.content) ? value.content : []) {
      const child = toNode(childValue, childDepth);
      children.push(child);
      nodes.push(child);
    }
  }
  for (const node of nodes.toReversed()) node.text = textOf(node, formatted);
  return root.text.trim();
}

/** `depth` is the number of lists that enclose the node. */
type Node = { value: Readonly<Record<string, unknown>>; depth: number; children: Node[]; text: string };

const toNode = (value: unknown, depth: number): Node => ({
  value: asRecord(value),
  depth,
  children: [],
  text: '',
});

function textOf({ value: { type, text, content, marks, attrs }, depth, children }: Node, formatted: boolean): string {
  if (type === 'hardBreak') return '\n';
  if (typeof text === 'string') return `${formatted ? formattedText(text, marks) : text}${linkOf(marks)}`;
  if (Array.isArray(content))
    return formatted ? withBlockPrefix(type, joinNodes(children), depth) : joinNodes(children);
  return type === 'paragraph' ? '' : describeAttributes(asRecord(attrs));
}

function withBlockPrefix(type: unknown, text: string, depth: number): string {
  if (type === 'listItem') return `${ITEM.repeat(depth + 1)}${text}`.trimEnd();
  return type === 'tableCell' || type === 'tableHeader' ? `${CELL}${text}`.trimEnd() : text;
}

const formattedText = (text: string, marks: unknown) =>
  (Array.isArray(marks) ? marks : [])
    .map(asRecord)
    .flatMap(({ type, attrs }) => FORMATTING.get(`${type}${asRecord(attrs).type ?? ''}`) ?? [])
    .reduce(withFormatting, text);

/** Keyed by a mark's type followed by its `attrs.type`. For example, superscript is `subsup` with `sup`. */
const FORMATTING = new Map<string, MeaningfulFormatting>([
  ['strike', 'struck-out'],
  ['subsupsup', 'raised'],
  ['subsupsub', 'lowered'],
]);

const joinNodes = (nodes: readonly Node[]): string =>
  nodes.reduce(
    (before, { value, text }) =>
      before === '' || INLINE.has(String(value.type)) ? `${before}${text}` : `${before}\n${text}`,
    '',
  );

function linkOf(marks: unknown): string {
  const linkMark = (Array.isArray(marks) ? marks : []).map(asRecord).find(({ type }) => type === 'link');
  const { href } = asRecord(linkMark?.attrs);
  return typeof href === 'string' ? ` [${href}]` : '';
}

/**
 * Describes a node that has no text. Uses the first of the attributes below that is set, or all of the node's
 * attributes if none is.
 */
function describeAttributes(attrs: Readonly<Record<string, unknown>>): string {
  const label = ['text', 'url', 'shortName', 'timestamp', 'id']
    .map((name) => attrs[name])
    .find((value) => value !== undefined);
  if (typeof label === 'string' && label !== '') return label;
  const { localId: _, ...rest } = attrs;
  return Object.keys(rest).length === 0 ? '' : JSON.stringify(rest);
}
