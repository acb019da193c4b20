import { type MeaningfulFormatting, withFormatting } from '../../../clients/atlassian/formatting';
import { formatValue } from '../core/format-value';
import { personToken } from '../core/person-token';
import { type Element, elementsIn, isInline, ownText, type Tree, walk } from './tree';

const LISTS = ['bulletList', 'orderedList', 'ul', 'ol'];
const ITEMS = ['listItem', 'li'];
/** All content of these elements goes on one line. */
const ONE_LINE = ['tableRow', 'tr', 'reference'];
/** Caps the indentation, so that the text of a deeply nested list grows only linearly. */
const MAX_LEVELS = 8;

/**
 * Renders the content as readable text, one line per block or table row. Anything that isn't text is described in
 * brackets.
 */
export function treeText(tree: Tree): string {
  const lines = createLines();
  for (const visit of walk(tree, renderElement)) {
    if (typeof visit === 'string') lines.write(visit);
    else if (visit.isEnd) lines.leave(visit.element);
    else lines.enter(visit.element);
  }
  return lines.text();
}

function createLines() {
  const done: string[] = [];
  /** The next item number for each open list; undefined for a bulleted list. */
  const lists: (number | undefined)[] = [];
  let [prefix, line, openRows] = ['', '', 0];

  function endLine(): void {
    if (openRows > 0) {
      line += ' ';
      return;
    }
    // The first block of a list item goes on the same line as its bullet.
    if (line.trim() !== '') {
      done.push(prefix + line.trim());
      prefix = '';
    }
    line = '';
  }

  function nextBullet(): string {
    const number = lists.at(-1);
    if (number !== undefined) lists[lists.length - 1] = number + 1;
    const levels = Math.min(Math.max(lists.length - 1, 0), MAX_LEVELS);
    return `${'– '.repeat(levels)}${number === undefined ? '–' : `${number}.`} `;
  }

  return {
    write(text: string): void {
      line += text;
    },
    enter(element: Element): void {
      const { name } = element;
      if (!isInline(name)) endLine();
      if (ONE_LINE.includes(name)) openRows += 1;
      if (LISTS.includes(name)) lists.push(firstNumberOf(element));
      const start = ITEMS.includes(name) ? nextBullet() : checkboxOf(element);
      if (openRows > 0) line += start;
      else if (start !== '') prefix = start;
    },
    leave(element: Element): void {
      const { name } = element;
      if (LISTS.includes(name)) lists.pop();
      if (ONE_LINE.includes(name)) {
        openRows -= 1;
        if (openRows === 0) line = line.replace(/ +/g, ' ');
      }
      if (!isInline(name)) endLine();
      if (ITEMS.includes(name) || checkboxOf(element) !== '') prefix = '';
    },
    text(): string {
      endLine();
      return done.join('\n');
    },
  };
}

const firstNumberOf = ({ name, attributes: { order, start } }: Element) =>
  name === 'orderedList' || name === 'ol' ? Number(order ?? start ?? 1) || 0 : undefined;

function checkboxOf(element: Element): string {
  const { name, attributes } = element;
  if (!['taskItem', 'blockTaskItem', 'ac:task'].includes(name)) return '';
  const isComplete = (each: Element) => each.name === 'ac:task-status' && ownText(each).trim() === 'complete';
  return attributes.state === 'DONE' || elementsIn(element).some(isComplete) ? '[done] ' : '[to do] ';
}

type Renderer = (element: Element) => Tree;

/** Returns what to show for an element in the text. The default is its content. */
function renderElement(element: Element): Tree {
  const { name, attributes, children } = element;
  if (name.startsWith('@')) return members(element);
  const shown = RENDERERS.get(name)?.(element) ?? children;
  return attributes.style?.includes('line-through') ? struckOut({ ...element, children: shown }) : shown;
}

function members({ name, attributes, children }: Element): Tree {
  const values = Object.entries(attributes).map(([key, value]) => `${key}: ${value}`);
  return [name === '@' ? '' : `${name.slice(1)}: `, values.join(', '), ...children];
}

const struckOut: Renderer = ({ children }) => ['[struck out: ', ...children, ']'];

function renderSuperOrSubscript(element: Element, formatting: Exclude<MeaningfulFormatting, 'struck-out'>): Tree {
  if (elementsIn(element).length === 0) return [withFormatting(ownText(element), formatting)];
  return [formatting === 'raised' ? '^(' : '_(', ...element.children, ')'];
}

const firstOf = ({ attributes }: Element, names: readonly string[]) =>
  names.map((name) => attributes[name]).find(Boolean);

/** Shows the first of these attributes that the element has, followed by its content. */
const attribute =
  (...names: readonly string[]): Renderer =>
  (element) => [firstOf(element, names) ?? '', ...element.children];

/** Like `attribute`, but in brackets with a label, as in "[macro: toc]". */
const labeledAttribute =
  (kind: string, ...names: readonly string[]): Renderer =>
  (element) => {
    const value = firstOf(element, names);
    return [value === undefined ? `[${kind}]` : `[${kind}: ${value}]`, ...element.children];
  };

function link(element: Element): Tree {
  const { href } = element.attributes;
  return href === undefined || href === ownText(element) ? element.children : [...element.children, ` [${href}]`];
}

function file({ attributes, children, label = '' }: Element): Tree {
  const { 'ri:filename': name = label, version } = attributes;
  return [version === undefined ? `[file: ${name}]` : `[file: ${name}, version ${version}]`, ...children];
}

function date({ attributes: { timestamp = '' } }: Element): Tree {
  const day = new Date(Number(timestamp));
  return [Number.isNaN(day.getTime()) ? timestamp : formatValue(day.toISOString().slice(0, 10))];
}

function parameter(element: Element): Tree {
  const name = firstOf(element, ['ac:name', 'key']);
  return name === undefined ? element.children : [`${name}: `, ...element.children];
}

/** Each key is a list of element names, separated by spaces. */
const RULES: Readonly<Record<string, Renderer>> = {
  reference: ({ label = '', children }) => (children.length === 0 ? [label] : [label, ' –', ...children]),
  'mention ri:user': (element) => [
    element.label ?? personToken(firstOf(element, ['id', 'ri:account-id']) ?? 'unknown'),
  ],
  'mark:strike del s strike': struckOut,
  'mark:subsup': (element) => renderSuperOrSubscript(element, element.attributes.type === 'sup' ? 'raised' : 'lowered'),
  sup: (element) => renderSuperOrSubscript(element, 'raised'),
  sub: (element) => renderSuperOrSubscript(element, 'lowered'),
  'mark:link a': link,
  'ac:link-body ac:plain-text-link-body': ({ children }) => [' ', ...children],
  'tableRow tr': ({ children }) => [...children, '|'],
  'tableCell tableHeader td th': ({ children }) => ['| ', ...children],
  date,
  time: ({ attributes, children }) => [formatValue(attributes.datetime ?? ''), ...children],
  'emoji placeholder': attribute('text', 'shortName'),
  'ac:emoticon': attribute('ac:emoji-fallback', 'ac:emoji-shortname', 'ac:name'),
  'expand nestedExpand': attribute('title'),
  'inlineCard blockCard embedCard ri:url': attribute('url', 'ri:value'),
  status: labeledAttribute('status', 'text'),
  'ri:attachment': file,
  'media mediaInline img': labeledAttribute('file', 'alt', 'url', 'src', 'id'),
  'ri:page ri:blog-post ri:content-entity': labeledAttribute('page', 'ri:content-title', 'ri:content-id'),
  'ri:space': labeledAttribute('space', 'ri:space-key'),
  syncBlock: labeledAttribute('synced block'),
  'extension inlineExtension bodiedExtension ac:structured-macro': labeledAttribute('macro', 'extensionKey', 'ac:name'),
  'ac:parameter ac:adf-attribute ac:adf-parameter': parameter,
  // The text already includes this content.
  'ac:task-status ac:adf-fallback': () => [],
};

const RENDERERS = new Map(
  Object.entries(RULES).flatMap(([names, show]) => names.split(' ').map((name) => [name, show] as const)),
);
