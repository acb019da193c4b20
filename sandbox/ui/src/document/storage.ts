import { decodeHTML } from 'entities';
import { DomUtils, parseDocument } from 'htmlparser2';
import { toEntities } from '../../../confluence/conversion';
import {
  cell,
  date,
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

type Node = ReturnType<typeof parseDocument>['children'][number];
type Element = Extract<Node, { attribs: unknown }>;

/** These are drawn as they are, but without their attributes. */
const KEPT = /^(p|h[1-6]|ul|ol|li|table|thead|tbody|tr|blockquote|pre|code|strong|b|em|i|u|s|sub|sup|br|hr)$/;
const HIDDEN = /^(ac:(parameter|placeholder|adf-attribute|adf-fallback|task-(id|uuid|status))|script|style)$/;
const PANELS: Readonly<Record<string, string>> = {
  info: 'info',
  tip: 'success',
  note: 'warning',
  warning: 'error',
  panel: 'note',
};

/** Reads Confluence's storage format. Unknown markup shows its text. */
export function parseStorage(source: string): Parsed {
  const { children } = parseDocument(source, { xmlMode: true, decodeEntities: false, withStartIndices: true });
  return {
    tree: children.flatMap(convert),
    write: (edits) =>
      Object.entries(edits).reduceRight((all, [at, text]) => {
        const rest = all.slice(Number(at)).replace(/^[^<]*/, '');
        return all.slice(0, Number(at)) + toEntities(text).replaceAll('\n', '<br />') + rest;
      }, source),
  };
}

const find = ({ children }: Element, name: string): Element | undefined =>
  DomUtils.getElementsByTagName(name, children, true, 1)[0];
const attribute = (element: Element | undefined, name: string): string => decodeHTML(element?.attribs[name] ?? '');
const textIn = (node: Node | undefined): string => decodeHTML(DomUtils.textContent(node ?? []));
const targetOf = (element: Element): string =>
  attribute(find(element, 'ri:attachment'), 'ri:filename') || attribute(find(element, 'ri:page'), 'ri:content-title');

function convert(node: Node): Tree | Part {
  if (node.nodeType === 4) return [{ text: DomUtils.textContent(node) }];
  if (node.nodeType === 3) {
    const text = textIn(node).replace(/\s*\n\s*/g, ' ');
    return [{ text, at: text.trim() === '' ? undefined : (node.startIndex ?? undefined) }];
  }
  return 'attribs' in node && !HIDDEN.test(node.name) ? convertElement(node, node.children.flatMap(convert)) : [];
}

function convertElement(node: Element, body: Tree): Tree | Part {
  switch (node.name) {
    case 'a':
      return part('a', body, { href: attribute(node, 'href') });
    case 'del':
      return part('s', body);
    case 'th':
    case 'td':
      return cell(node.name, body, node.attribs);
    case 'time':
      return date(attribute(node, 'datetime'));
    case 'ri:user':
      return mention(attribute(node, 'ri:account-id'));
    case 'ac:link':
      return part('span', body.length > 0 ? body : [{ text: targetOf(node) }], { className: 'mention' });
    case 'ac:image':
      return [label('picture', targetOf(node) || 'Picture'), ...body];
    case 'ac:emoticon':
      return [{ text: attribute(node, 'ac:emoji-fallback') }];
    case 'ac:task-list':
      return part('ul', body);
    case 'ac:task':
      return task(textIn(find(node, 'ac:task-status')) === 'complete', body);
    case 'ac:adf-extension':
      return textIn(node).includes('/static/sign-offs') ? part('macro') : panel('note', body);
    case 'ac:structured-macro':
      return convertMacro(node, body);
    default:
      return KEPT.test(node.name) ? part(node.name, body) : body;
  }
}

function convertMacro(macro: Element, body: Tree): Tree | Part {
  const name = attribute(macro, 'ac:name');
  const parameter = (key: string): string =>
    textIn(macro.children.find((child) => 'attribs' in child && child.attribs['ac:name'] === key));
  const title = parameter('title');
  const kind = PANELS[name];
  if (typeof kind === 'string') return panel(kind, title ? [part('strong', [{ text: title }]), ...body] : body);
  switch (name) {
    case 'toc':
      return part('toc');
    case 'anchor':
      return [];
    case 'status':
      return status(parameter('colour'), title);
    case 'expand':
      return expand(title, body);
    case 'code':
    case 'noformat':
      return part('pre', body);
    case 'include':
      return panel('note', [{ text: `Included page: ${targetOf(macro)}` }]);
    default:
      return body.length > 0 ? body : label('chip', targetOf(macro) || parameter('key') || `Macro: ${name}`);
  }
}
