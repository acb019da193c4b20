import { parseJson } from '../../../base/shared/http-answer';
import { normalizeUnicode } from '../../../base/shared/names';
import { isAdf } from '../../../clients/atlassian/adf-text';
import type { PageIdentity, SubjectContent } from '../core/model';
import { fieldTree } from './field-tree';
import { byName, isIgnored, isUnwrapped, PARAMETERS, withoutIgnored } from './ignored';
import { type Attributes, type Element, elementsIn, ownText, type Tree, walk } from './tree';
import { createTreeBuilder } from './tree-builder';

/**
 * The markup that the hashing scheme `tree-2` ignores on top of `ignored.ts`. Much of it is what that file ignores in
 * only one of the two formats, ADF and Confluence's storage format. The storage format also embeds ADF, in elements
 * named `ac:adf-…`. Running approvals rely on this list, so to change it, add a scheme (see `fingerprint.ts`).
 */

const ATTRIBUTES = byName({
  'ac:image': 'ac:border ac:hspace ac:vspace',
  // The type sets the widths of the columns. Their number still counts, because each is an element.
  'ac:layout-section': 'ac:type',
  'h1 h2 h3 h4 h5 h6': 'align',
});

const TABLE_PARTS = ['table', 'td', 'th'];
const TABLE_CLASS = /^(?:wrapped|(?:relative|fixed)-table|fixed-width|highlight-\S+)$/;
const IGNORED_CSS = /^(?:border-(?:color|width)|line-height|letter-spacing):/i;
const MORE_PARAMETERS = byName({ code: 'theme wrap=false hideLineNumbers=false', viewxls: 'width height' });

const MACROS = ['extension', 'inlineExtension', 'bodiedExtension'];
/** What the editor notes about a macro's app, such as its version and license, and about who saved the page. */
const MACRO_CONTEXT = ['@embeddedMacroContext', '@extensionProperties'];

/** Copies a tree without the markup that this file ignores. */
export function toTree2(tree: Tree, content: SubjectContent): Tree {
  const builder = createTreeBuilder();
  const path: Element[] = [];
  for (const visit of walk(tree, (parent) => keptChildren(parent, path, content))) {
    if (typeof visit === 'string') builder.text(visit);
    else if (visit.isEnd) {
      path.pop();
      builder.close();
    } else {
      path.push(visit.element);
      const { name, attributes, label } = asIgnoredMark(visit.element) ?? visit.element;
      builder.open(name, keptAttributes(name, attributes), label);
    }
  }
  return builder.tree();
}

/** Whether the element refers to an attachment of this page. That of another page has a child that names its page. */
export const isOwnFile = (element: Element, page: PageIdentity): boolean =>
  element.name === 'ri:attachment' && elementsIn(element).every((child) => namesPage(child, page));

const namesPage = ({ name, attributes }: Element, { id, title, spaceKey }: PageIdentity): boolean =>
  name === 'ri:page'
    ? attributes['ri:content-title'] === title && (attributes['ri:space-key'] ?? spaceKey) === spaceKey
    : attributes['ri:content-id'] === id;

/** `path` leads from the root to `parent`, and includes it. */
function keptChildren(parent: Element, path: readonly Element[], { page, files }: SubjectContent): Tree {
  const childrenWithout = (isDropped: (child: Element) => boolean) =>
    parent.children.filter((child) => typeof child === 'string' || !isDropped(child));
  const mapChildren = (change: (child: Element) => Element) =>
    parent.children.map((child) => (typeof child === 'string' ? child : change(child)));
  switch (parent.name) {
    case 'ac:image':
      return mapChildren((child) => (page && isOwnFile(child, page) ? withoutFileName(child, files) : child));
    case 'extension':
      return parent.attributes.extensionKey === 'nested-table' ? mapChildren(withParsedTable) : parent.children;
    case 'ri:attachment':
    case 'ac:link':
      // Confluence adds and removes a page's references to itself, even without an edit.
      return childrenWithout((child) => page !== undefined && namesPage(child, page) && child.children.length === 0);
    case 'ac:adf-extension': {
      // The fallback is Confluence's rendering of the node beside it.
      const hasNode = elementsIn(parent).some((child) => child.name === 'ac:adf-node' && child.children.length > 0);
      return childrenWithout(({ name }) => hasNode && name === 'ac:adf-fallback');
    }
    case 'ac:structured-macro':
      return childrenWithout(
        (child) =>
          child.name === 'ac:parameter' &&
          isIgnoredParameter(parent.attributes['ac:name'], child.attributes['ac:name'], ownText(child)),
      );
  }
  const mayHaveAdfMembers = /^(?:@|ac:adf-)/.test(parent.name);
  if (!mayHaveAdfMembers) return parent.children;
  return childrenWithout((child) => isIgnoredMember(child, parent, path));
}

/** Renaming a file rewrites the page. A picture doesn't show its name, so the file's ID and version identify it. */
function withoutFileName(picture: Element, files: SubjectContent['files']): Element {
  const { 'ri:filename': label = '', ...attributes } = picture.attributes;
  const isFound = files?.[normalizeUnicode(label)] === `${attributes.id}:${attributes.version}`;
  return isFound ? { ...picture, attributes, label } : picture;
}

/** ADF keeps a table inside a table as a string of JSON, with its IDs and widths. */
function withParsedTable(parameters: Element): Element {
  const { adf = '', ...attributes } = parameters.attributes;
  const table = parseJson(adf);
  if (!isAdf(table)) return parameters;
  return { ...parameters, attributes, children: [...parameters.children, ...fieldTree(table)] };
}

const isIgnoredParameter = (macro = '', name = '', value = ''): boolean =>
  PARAMETERS.has(macro, name) || MORE_PARAMETERS.has(macro, name) || MORE_PARAMETERS.has(macro, `${name}=${value}`);

/** Whether a member is ignored: an attribute of an ADF node, or a value inside one. Its ADF name starts with `@`. */
function isIgnoredMember(member: Element, parent: Element, path: readonly Element[]): boolean {
  const name = adfNameOf(member);
  const parentName = adfNameOf(parent);
  if (!name.startsWith('@')) return false;
  const key = name.slice(1);

  // ADF nests a macro's settings like this: extension › @parameters › @macroParams › @width.
  if (parentName === '@parameters') return isMacro(path.at(-2)) && MACRO_CONTEXT.includes(name);
  if (parentName === '@macroParams') {
    const macro = path.at(-3);
    return isMacro(macro) && isIgnoredParameter(macro?.attributes.extensionKey, key, member.attributes.value);
  }

  // Anything else is ignored if `ignored.ts` lists its ADF name, as a child or as an attribute.
  if (isIgnored(emptyElement(name), emptyElement(parentName))) return true;
  const isEmbeddedAttribute = parent.name === 'ac:adf-node' && elementsIn(member).length === 0;
  if (!isEmbeddedAttribute) return false;
  return Object.keys(withoutIgnored(parentName, { [key]: ownText(member) })).length === 0;
}

const isMacro = (element: Element | undefined) => element !== undefined && MACROS.includes(adfNameOf(element));

/** The name that ADF has for an element in which the storage format embeds ADF. */
function adfNameOf({ name, attributes: { type = '', key = '' } }: Element): string {
  if (name === 'ac:adf-node') return camelCase(type);
  if (name === 'ac:adf-mark') return `mark:${camelCase(key)}`;
  if (name === 'ac:adf-fragment-mark' || name === 'ac:adf-fragment-mark-detail') return 'mark:fragment';
  return name === 'ac:adf-attribute' || name === 'ac:adf-parameter' ? `@${camelCase(key)}` : name;
}

/** Gives an embedded mark its ADF name if `ignored.ts` ignores it. The builder then keeps only its content. */
function asIgnoredMark(element: Element): Element | undefined {
  const name = adfNameOf(element);
  const isEmbeddedMark = name !== element.name && name.startsWith('mark:');
  if (!isEmbeddedMark) return undefined;
  const { key: _, ...rest } = element.attributes;
  const attributes = Object.fromEntries(Object.entries(rest).map(([key, value]) => [camelCase(key), value]));
  const mark = emptyElement(name, withoutIgnored(name, attributes));
  return isUnwrapped(mark) ? mark : undefined;
}

function keptAttributes(element: string, attributes: Attributes): Attributes {
  const kept = Object.entries(attributes).flatMap(([name, value]) => {
    const withoutEntries = (ignored: RegExp, separator: string) => {
      const rest = value.split(separator).filter((entry) => !ignored.test(entry));
      return rest.length === 0 ? [] : [[name, rest.join(separator)]];
    };
    if (name === 'style' && !element.startsWith('@')) return withoutEntries(IGNORED_CSS, ';');
    if (name === 'class' && TABLE_PARTS.includes(element)) return withoutEntries(TABLE_CLASS, ' ');
    return ATTRIBUTES.has(element, name) ? [] : [[name, value]];
  });
  return Object.fromEntries(kept);
}

const emptyElement = (name: string, attributes: Attributes = {}): Element => ({ name, attributes, children: [] });

const camelCase = (name: string) => name.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
