/** Rewrites the elements of ADF, the storage format, and field values into a few HTML elements and finished runs. */

import { createHash } from 'node:crypto';
import { parseJson } from '../../../base/shared/http-answer';
import { withFormatting } from '../../../clients/atlassian/formatting';
import { fieldTree } from '../content/field-tree';
import { type Element, elementsIn, isInline, ownText, serialize, type Tree, walk } from '../content/tree';
import type { LinkTarget, Run } from '../core/document';
import { formatValue } from '../core/format-value';
import { peopleIn, personToken } from '../core/person-token';
import { pageIncludedBy } from './included-pages';
import { linkTargetIn } from './link-target';

/** What the rules add is kept out of the attributes, so that no page can imitate it. */
export type ShownElement = Element & {
  readonly run?: Run;
  readonly href?: string;
  readonly target?: LinkTarget;
  readonly box?: string;
  readonly format?: string;
  readonly isStruck?: boolean;
};

type Rule = (element: Element) => Tree;

/** An element without a rule shows its content, so unknown markup hides no text. */
export function shownIn(element: Element): Tree {
  const { name, attributes } = element;
  if (name.startsWith('@')) return members(element);
  const shown = (RULES.get(name) ?? contentOf)(element);
  return attributes.style?.includes('line-through') ? [node('span', shown, { isStruck: true })] : shown;
}

/** An element with a rule is no block itself, but may be replaced by one. */
export const isBlock = ({ name }: Element): boolean => !RULES.has(name) && !isInline(name);

const NO_ATTRIBUTES = {};

const node = (name: string, children: Tree, more?: Partial<ShownElement>): ShownElement => ({
  name,
  attributes: NO_ATTRIBUTES,
  children,
  ...more,
});

const run = (text: string, is: Run['is'], ref?: string, target?: LinkTarget): Element =>
  node('span', [], { run: { text, is, ref, target } });

const named = (kind: string, name?: string): string => (name ? `[${kind}: ${name}]` : `[${kind}]`);

const titled = (title: string | undefined, body: Tree): Tree => (title ? [node('p', [title]), ...body] : body);

const child = (parent: Element, name: string): Element | undefined =>
  elementsIn(parent).find((each) => each.name === name);

const SETTING = /^(?:@.|ac:(?:adf-)?(?:parameter|attribute)$)/;

function contentOf({ children, attributes: { text } }: Element): Tree {
  const content = children.filter((each) => typeof each === 'string' || !SETTING.test(each.name));
  return content.length === 0 && text ? [text] : content;
}

function members({ name, attributes, children }: Element): Tree {
  const values = Object.entries(attributes).map(([key, value]) => `${key}: ${value}`);
  return [name === '@' ? '' : `${name.slice(1)}: `, values.join(', '), ...children];
}

function hashOf(tree: Tree): string {
  const hash = createHash('sha256');
  serialize(tree, true, (piece) => hash.update(piece));
  return hash.digest('base64url').slice(0, 12);
}

function parameter(parent: Element, name: string): string | undefined {
  const found = elementsIn(parent).find(({ attributes }) => (attributes['ac:name'] ?? attributes.key) === name);
  return found && ownText(found);
}

/** The first file, page, or address that these elements name. */
function targetOf(tree: Tree): string | undefined {
  for (const visit of walk(tree)) {
    if (typeof visit === 'string') continue;
    const { attributes, label } = visit.element;
    const path = (attributes['ri:value'] ?? attributes.src ?? attributes.url)?.split(/[?#;]/)[0];
    const name = attributes['ri:filename'] ?? label ?? attributes['ri:content-title'] ?? path?.split('/').at(-1);
    if (name) return name;
  }
  return undefined;
}

/** Each key is a list of names, separated by spaces. */
const byNames = <T>(table: Readonly<Record<string, T>>): ReadonlyMap<string, T> =>
  new Map(Object.entries(table).flatMap(([names, value]) => names.split(' ').map((name) => [name, value] as const)));

const MACROS = byNames({
  toc: 'Table of contents',
  'children pagetree contentbylabel recently-updated blog-posts detailssummary': 'List of pages',
  'include excerpt-include': 'Included page',
  'jira jiraissues': 'Jira work items',
  attachments: 'List of files',
  'view-file viewpdf viewdoc viewppt viewxls multimedia': 'File',
  'drawio gliffy': 'Diagram',
});

function macro(element: Element, name = ''): Tree {
  const [title, content] = [parameter(element, 'title'), contentOf(element)];
  const body = content.length === 0 ? [] : [node('div', titled(title, content))];
  if (name === 'status') return [run(named(title || 'Status'), 'status'), ...content];
  if (/^(?:info|note|tip|warning|panel)$/.test(name)) return [node('div', titled(title, content), { box: name })];
  if (/^(?:expand|column)$/.test(name)) return [node('div', titled(title, content), { format: name })];
  if (/^(?:anchor|code|noformat|details|excerpt|section|div|center)$/.test(name)) return body;
  const settings = elementsIn(element).filter((each) => SETTING.test(each.name));
  const kind = MACROS.get(name);
  const target = targetOf(settings) ?? parameter(element, 'key') ?? parameter(element, 'diagramName');
  const text = kind === undefined ? named('Embedded', name) : named(kind, target);
  return [
    run(
      text,
      kind === 'File' ? 'file' : 'macro',
      hashOf([{ ...element, children: settings }]),
      sourceOf(element, kind),
    ),
    ...body,
  ];
}

/** The file or page that a macro shows. */
function sourceOf(element: Element, kind: string | undefined): LinkTarget | undefined {
  if (kind !== 'File') {
    const page = pageIncludedBy(element);
    return page?.title || page?.id ? page : undefined;
  }
  // A file of another page has that page in a second setting.
  const [first, second] = elementsIn(element).flatMap((setting) => linkTargetIn([setting]) ?? []);
  return first && { ...first, ...second };
}

function extension(element: Element): Tree {
  const { text, ...attributes } = element.attributes;
  const name = attributes.extensionKey?.split('/').at(-1) ?? text;
  const table = name === 'nested-table' ? child(element, '@parameters') : undefined;
  if (table === undefined) return macro({ ...element, attributes }, name);
  // A table inside a table is a string of JSON, unless `toTree2` has parsed it.
  return [...fieldTree(parseJson(table.attributes.adf ?? '')), ...contentOf(table)];
}

/** An ADF node inside the storage format. */
function adfNode(element: Element): Tree {
  const { type = '' } = element.attributes;
  const content = contentOf(element);
  if (type === 'panel') return [node('div', content, { box: parameter(element, 'panel-type') ?? type })];
  if (type === 'decision-item') return [node('li', content)];
  if (content.length > 0 && !type.includes('extension')) return titled(parameter(element, 'title'), content);
  return macro(element, parameter(element, 'extension-title') ?? parameter(element, 'text') ?? type);
}

/** The fallback is Confluence's rendering of the node beside it. */
const withoutFallback: Rule = (element) =>
  child(element, 'ac:adf-node')?.children.length
    ? element.children.filter((each) => typeof each === 'string' || each.name !== 'ac:adf-fallback')
    : element.children;

const isResource = (each: Tree[number]): each is Element => typeof each !== 'string' && each.name.startsWith('ri:');

function link({ children, attributes }: Element): Tree {
  const [target, body] = [children.find(isResource), children.filter((each) => !isResource(each))];
  if (target?.name === 'ri:user' || target?.name === 'ri:attachment')
    return body.length === 0 ? [target] : [...body, ' ', target];
  const { 'ri:space-key': space, 'ri:content-id': id, 'ri:value': url } = target?.attributes ?? {};
  const name = url ?? (target && targetOf([target]));
  const href = [space, name ?? id, attributes['ac:anchor']].filter(Boolean).join(' › ');
  const place = target ? linkTargetIn([target]) : {};
  return [
    node('span', body.length > 0 ? body : [name || href || '[This page]'], {
      href,
      target: place && { ...place, anchor: attributes['ac:anchor'] },
    }),
  ];
}

function file(element: Element, kind: string): Tree {
  const source = [{ ...element, children: element.children.filter(isResource) }];
  const name = element.attributes['ac:alt'] || element.attributes.alt || targetOf(source);
  const caption = contentOf(element).filter((each) => !isResource(each));
  return [run(named(kind, name), 'file', hashOf(source), linkTargetIn(source)), ...caption];
}

/** A stored copy has a checksum in place of the ID. */
const person = (id = ''): Element =>
  peopleIn(personToken(id))[0] === id ? run(personToken(id), 'person') : run('@someone', 'person', id || undefined);

function reference({ label = '', attributes: { id = '' }, children }: Element): Tree {
  const shown = label === personToken(id) ? person(id) : run(label.replace(/ +/g, ' ').trim(), 'file', id);
  return children.length === 0 ? [shown] : [shown, ' – ', ...children];
}

function emoji({ attributes }: Element): Tree {
  const id = attributes['ac:emoji-id'] ?? '';
  const codes = /^[\da-f]{2,5}(?:-[\da-f]{2,5}){0,12}$/.test(id) ? id.split('-') : [];
  const drawn = String.fromCodePoint(...codes.map((each) => Number.parseInt(each, 16)));
  const name = attributes.shortName ?? attributes['ac:emoji-shortname'] ?? `:${attributes['ac:name'] ?? 'emoji'}:`;
  return [attributes.text || (/^[\p{Emoji}\p{Emoji_Component}]+$/u.test(drawn) ? drawn : name)];
}

function date({ attributes: { timestamp = '' } }: Element): Tree {
  const day = new Date(Number(timestamp));
  return [run(Number.isNaN(day.getTime()) ? timestamp : formatValue(day.toISOString().slice(0, 10)), 'date')];
}

function raisedOrLowered(element: Element): Tree {
  const isRaised = (element.attributes.type ?? element.name) === 'sup';
  if (elementsIn(element).length === 0) return [withFormatting(ownText(element), isRaised ? 'raised' : 'lowered')];
  return [isRaised ? '^(' : '_(', ...element.children, ')'];
}

function card(element: Element): Tree {
  const { url } = element.attributes;
  return url ? [node('span', [url], { href: url })] : macro(element);
}

const task = (isDone: boolean, body: Tree): Tree => [node('li', [run(isDone ? '☑' : '☐', 'status'), ' ', ...body])];

const columns: Rule = ({ children }) =>
  children.map((each, index) => node('div', [each], { format: children.length > 1 ? `column ${index}` : undefined }));

const renamed =
  (name: string, more?: Partial<ShownElement>): Rule =>
  ({ children, attributes: { style: _, ...attributes } }) => [node(name, children, { attributes, ...more })];

const RULES = byNames<Rule>({
  'ac:structured-macro ac:macro': (each) => macro(each, each.attributes['ac:name']),
  'extension bodiedExtension multiBodiedExtension syncBlock': (each) => [node('div', extension(each))],
  inlineExtension: extension,
  'ac:adf-extension': withoutFallback,
  'ac:adf-node': adfNode,
  // Only the editor shows a placeholder.
  'ac:placeholder ac:task-status': () => [],
  'ac:link': link,
  'mark:link a': ({ attributes: { href }, children }) => [node('span', children, { href })],
  inlineCard: card,
  'blockCard embedCard': (each) => [node('div', card(each))],
  'ac:image img media': (each) => file(each, 'Picture'),
  'ri:attachment mediaInline': (each) => file(each, 'File'),
  'mention ri:user': ({ attributes }) => [person(attributes.id ?? attributes['ri:account-id'])],
  reference,
  date,
  time: ({ attributes, children }) => [run(formatValue(attributes.datetime ?? ''), 'date'), ...children],
  status: ({ attributes }) => [run(named(attributes.text || 'Status'), 'status')],
  'emoji ac:emoticon': emoji,
  'mark:subsup sup sub': raisedOrLowered,
  'mark:strike s del strike': renamed('span', { isStruck: true }),
  'mark:underline u ins': renamed('span', { format: 'underline' }),
  'mark:code code': renamed('span', { format: 'code' }),
  'layoutSection ac:layout-section': columns,
  'expand nestedExpand': (each) => [node('div', titled(each.attributes.title, each.children), { format: 'expand' })],
  'ac:task': (each) => task(`${child(each, 'ac:task-status')?.children}`.trim() === 'complete', each.children),
  'ac:task-body': contentOf,
  'taskItem blockTaskItem': ({ attributes, children }) => task(attributes.state === 'DONE', children),
  panel: ({ attributes, children }) => [node('div', children, { box: attributes.panelType ?? 'panel' })],
  blockquote: renamed('div', { box: 'quote' }),
  heading: ({ attributes, children }) => [node(`h${Number(attributes.level ?? 1)}`, children)],
  'bulletList taskList decisionList ac:task-list': renamed('ul'),
  'listItem decisionItem entry': renamed('li'),
  orderedList: renamed('ol'),
  'codeBlock ac:plain-text-body': renamed('pre'),
  tableRow: renamed('tr'),
  tableCell: renamed('td'),
  tableHeader: renamed('th'),
});
