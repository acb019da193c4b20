import { type Attributes, type Element, elementsIn, ownText } from './tree';

/**
 * The markup whose changes don't outdate an approval. `ignored-in-both-formats.ts` adds to it, and anything else counts as content.
 * Running approvals rely on this list to compare content, so to change it, add a scheme (see `fingerprint.ts`).
 *
 * The names are those of Jira's ADF and of Confluence's storage format. In the tables, `'td th': 'width height'` means
 * both attributes of both elements. `mark:x` is an ADF mark, and `@x` a member of a JSON object.
 */

/** Generated IDs and schema versions, on any element. */
const EVERYWHERE = [
  'localId',
  'local-id',
  'ac:local-id',
  'ri:local-id',
  'data-local-id',
  'ac:macro-id',
  'ac:schema-version',
];

/** For each element, the attributes whose changes are ignored. */
const ATTRIBUTES = byName({
  // Generated IDs, schema versions and editor metadata
  doc: 'version',
  codeBlock: 'uniqueId',
  hardBreak: 'text',
  'media mediaInline mark:link': 'occurrenceKey',
  'ac:task-list': 'ac:task-list-id',
  'ri:page ri:blog-post ri:content-entity': 'ri:version-at-save',
  // Inline comment markers
  'mark:annotation': 'id annotationType',
  'ac:inline-comment-marker': 'ac:ref',
  // How a mentioned person is displayed
  mention: 'text accessLevel userType',
  // Colors
  'mark:textColor mark:backgroundColor mark:border status font': 'color',
  panel: 'panelColor',
  'tableCell tableHeader td th': 'background data-highlight-colour data-cell-background',
  // Sizes and alignment
  'mark:fontSize': 'fontSize',
  'mark:border font': 'size',
  'mark:alignment p div': 'align',
  'mark:breakout': 'mode width',
  'media mediaInline mediaSingle blockCard embedCard': 'width height widthType originalWidth originalHeight layout',
  'extension bodiedExtension table': 'layout',
  'table layoutColumn tableCell tableHeader col td th img': 'width height align valign data-colwidth',
  table: 'displayMode data-table-width data-table-display-mode',
  'table a ac:structured-macro ac:layout-cell': 'data-layout data-width',
  'ac:layout-section': 'ac:breakout-mode ac:breakout-width',
  'ac:image': 'ac:width ac:height ac:original-width ac:original-height ac:custom-width ac:thumbnail ac:align ac:layout',
});

/** Default values, which an editor writes explicitly when it saves. */
const DEFAULTS = byName({
  'tableCell tableHeader td th': 'colspan=1 rowspan=1',
  'orderedList ol': 'order=1 start=1',
  table: 'isNumberColumnEnabled=false class=wrapped',
  codeBlock: 'wrap=false hideLineNumbers=false',
  status: 'style=',
  p: 'class=auto-cursor-target',
  span: 'class=placeholder-inline-tasks',
});

const IGNORED_CSS = /^(?:color|background-color|font-(?:size|style|weight)|(?:text|vertical)-align|width|height):/i;

/** These elements are replaced by their content, unless they have an attribute that is not ignored. */
const WRAPPERS = new Set([
  ...['doc', 'text', 'span', 'mark:fragment', 'mark:annotation', 'ac:inline-comment-marker'],
  ...['mark:strong', 'mark:em', 'strong', 'b', 'em', 'i'],
  ...['mark:textColor', 'mark:backgroundColor', 'mark:border', 'font'],
  ...['mark:fontSize', 'mark:breakout', 'mark:alignment', 'big', 'small', 'colgroup', 'col'],
]);

/** For each element, the children that are ignored because they hold the same kind of data as the attributes above. */
const CHILDREN = byName({
  'ac:task': 'ac:task-id ac:task-uuid',
  'tableCell tableHeader': '@colwidth',
  '@macroMetadata': '@macroId @schemaVersion',
  'ac:adf-node': 'ac:adf-attribute=local-id ac:adf-attribute=layout ac:adf-attribute=panel-color',
  'ac:adf-attribute=parameters': 'ac:adf-parameter=local-id ac:adf-parameter=embedded-macro-context',
});

/** Color and size parameters of Confluence's built-in macros. In other macros, these names could mean anything. */
export const PARAMETERS = byName({
  status: 'colour',
  panel: 'bgColor borderColor borderWidth titleColor titleBGColor',
  'code expand': 'breakoutMode breakoutWidth',
  'column multimedia view-file viewdoc viewpdf viewppt widget': 'width height',
});

const OWN_MACRO = /^(?:.*\/static\/)?sign-offs$/;

export function withoutIgnored(element: string, attributes: Attributes): Attributes {
  const kept = Object.entries(attributes).flatMap(([name, value]) => {
    if (isIgnoredAttribute(element, name, value)) return [];
    const isCss = name === 'style' && value.includes(':') && !element.startsWith('@');
    if (!isCss) return [[name, value]];
    const style = withoutIgnoredCss(value);
    return style === '' ? [] : [[name, style]];
  });
  return Object.fromEntries(kept);
}

const isIgnoredAttribute = (element: string, name: string, value: string): boolean =>
  EVERYWHERE.includes(name) || ATTRIBUTES.has(element, name) || DEFAULTS.has(element, `${name}=${value}`);

function withoutIgnoredCss(style: string): string {
  const declarations = style.split(';').map((declaration) =>
    declaration
      .split(':')
      .map((side) => side.trim())
      .join(':'),
  );
  return declarations.filter((declaration) => declaration !== '' && !IGNORED_CSS.test(declaration)).join(';');
}

export const isUnwrapped = ({ name, attributes }: Element): boolean =>
  WRAPPERS.has(name) && Object.keys(attributes).length === 0;

/** Whether an element is ignored together with all of its content. */
export function isIgnored(element: Element, parent: Element): boolean {
  if (element.name === 'ac:parameter') {
    return PARAMETERS.has(parent.attributes['ac:name'] ?? '', element.attributes['ac:name'] ?? '');
  }
  return CHILDREN.has(keyOf(parent), keyOf(element)) || isNameOfMention(element, parent) || isOwnMacro(element);
}

const keyOf = ({ name, attributes: { key } }: Element) => (key === undefined ? name : `${name}=${key}`);

const isNameOfMention = ({ name }: Element, { children: [first] }: Element) =>
  name === 'ac:plain-text-link-body' && typeof first === 'object' && first.name === 'ri:user';

/** Baton's macro never has a body. A macro with the same name and a body doesn't match, so it can't hide text. */
function isOwnMacro(element: Element): boolean {
  const { name, attributes } = element;
  if (name === 'extension' || name === 'inlineExtension') return OWN_MACRO.test(attributes.extensionKey ?? '');
  if (name === 'ac:structured-macro')
    return OWN_MACRO.test(attributes['ac:name'] ?? '') && hasOnly(element, 'ac:parameter');
  if (name !== 'ac:adf-extension') return false;
  const [node, ...others] = elementsIn(element).filter((child) => child.name !== 'ac:adf-fallback');
  if (node === undefined || others.length > 0 || !hasOnly(node, 'ac:adf-attribute')) return false;
  return elementsIn(node).some((child) => child.attributes.key === 'extension-key' && OWN_MACRO.test(ownText(child)));
}

const hasOnly = ({ children }: Element, name: string) =>
  children.every((child) => (typeof child === 'string' ? child.trim() === '' : child.name === name));

/** Parses a table whose keys and values are space-separated lists of names. */
export function byName(table: Readonly<Record<string, string>>) {
  const pairs = new Set(
    Object.entries(table).flatMap(([owners, members]) =>
      owners.split(' ').flatMap((owner) => members.split(' ').map((member) => `${owner} ${member}`)),
    ),
  );
  return { has: (owner: string, member: string) => pairs.has(`${owner} ${member}`) };
}
