import type { AdfMark, AdfNode } from '../../../atlassian/adf';
import {
  cell,
  date,
  type Edits,
  expand,
  label,
  mention,
  type Parsed,
  type Part,
  panel,
  part,
  status,
  type Tree,
  task,
} from './tree';

/** The elements for nodes and marks. */
const TAGS: Readonly<Record<string, string>> = {
  paragraph: 'p',
  bulletList: 'ul',
  taskList: 'ul',
  decisionList: 'ul',
  orderedList: 'ol',
  listItem: 'li',
  decisionItem: 'li',
  blockquote: 'blockquote',
  codeBlock: 'pre',
  tableRow: 'tr',
  hardBreak: 'br',
  rule: 'hr',
  strong: 'strong',
  em: 'em',
  code: 'code',
  strike: 's',
  underline: 'u',
};

/** Reads ADF that the sandbox has validated. An unknown node shows its content. */
export function parseAdf(source: string): Parsed {
  const root: AdfNode = JSON.parse(source);
  const runs: AdfNode[] = [];

  function convert(node: AdfNode): Tree | Part {
    const { text, marks = [], content = [] } = node;
    if (text === undefined) return convertNode(node, content.flatMap(convert));
    return marks.reduce<Tree>(applyMark, [{ text, at: runs.push(node) - 1 }]);
  }

  function edited(node: AdfNode, edits: Edits): AdfNode {
    // ADF allows no empty text.
    const content = node.content?.map((child) => edited(child, edits)).filter(({ text }) => text !== '');
    return { ...node, text: edits[runs.indexOf(node)] ?? node.text, content };
  }

  return { tree: [root].flatMap(convert), write: (edits) => JSON.stringify(edited(root, edits)) };
}

function applyMark(body: Tree, { type, attrs }: AdfMark): Tree {
  if (type === 'link') return [part('a', body, { href: String(attrs?.href) })];
  if (type === 'subsup') return [part(attrs?.type === 'sub' ? 'sub' : 'sup', body)];
  return [part(TAGS[type] ?? 'span', body)];
}

function convertNode({ type, attrs = {} }: AdfNode, body: Tree): Tree | Part {
  const attribute = (name: string): string => String(attrs[name] ?? '');
  switch (type) {
    case 'heading':
      return part(`h${Number(attrs.level)}`, body);
    case 'table':
      return part('table', [part('tbody', body)]);
    case 'tableHeader':
    case 'tableCell':
      return cell(type === 'tableCell' ? 'td' : 'th', body, attrs);
    case 'panel':
      return panel(attribute('panelType'), body);
    case 'expand':
    case 'nestedExpand':
      return expand(attribute('title'), body);
    case 'taskItem':
      return task(attrs.state === 'DONE', body);
    case 'mention':
      return mention(attribute('id'));
    case 'status':
      return status(attribute('color'), attribute('text'));
    case 'date':
      return date(Number(attrs.timestamp));
    case 'emoji':
      return [{ text: attribute('text') || attribute('shortName') }];
    case 'media':
    case 'mediaInline':
      return label(type === 'media' ? 'picture' : 'chip', attribute('alt') || 'File');
    case 'inlineCard':
    case 'blockCard':
    case 'embedCard':
      return part('a', [{ text: attribute('url') }], { href: attribute('url') });
    case 'extension':
    case 'inlineExtension':
      return attrs.extensionKey === 'toc' ? part('toc') : label('chip', `Macro: ${attribute('extensionKey')}`);
    default:
      return TAGS[type] === undefined ? body : part(TAGS[type], body);
  }
}
