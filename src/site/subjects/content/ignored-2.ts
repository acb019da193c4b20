/**
 * What the scheme `tree-2` ignores on top of ignored.ts: mostly the same things, as the other format spells them. To
 * change this list, add a scheme.
 */

import { parseJson } from '../../../base/shared/http-answer';
import { normalizeUnicode } from '../../../base/shared/names';
import { isAdf } from '../../../clients/atlassian/adf-text';
import type { PageIdentity, SubjectContent } from '../core/model';
import { fieldTree } from './field-tree';
import { byName, isIgnored, isUnwrapped, PARAMETERS, withoutIgnored } from './ignored';
import { type Attributes, type Element, elementsIn, ownText, type Tree, walk } from './tree';
import { createTreeBuilder } from './tree-builder';

const ATTRIBUTES = byName({
  'ac:image': 'ac:border ac:hspace ac:vspace',
  // The type sets the widths of the columns. Their number still counts, because each is an element.
  'ac:layout-section': 'ac:type',
  'h1 h2 h3 h4 h5 h6': 'align',
});

const TABLE_PARTS = ['table', 'td', 'th'];
const TABLE_CLASS = /^(?:wrapped|(?:relative|fixed)-table|fixed-width|highlight-\S+)$/;
const STYLE = /^(?:border-(?:color|width)|line-height|letter-spacing):/i;
const MORE_PARAMETERS = byName({ code: 'theme wrap=false hideLineNumbers=false', viewxls: 'width height' });

const MACROS = ['extension', 'inlineExtension', 'bodiedExtension'];
/** What the editor notes about a macro's app, such as its version and license, and about who saved the page. */
const MACRO_CONTEXT = ['@embeddedMacroContext', '@extensionProperties'];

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

/** An attachment of another page contains a reference to that page. */
export const isOwnFile = (element: Element, page: PageIdentity): boolean =>
  element.name === 'ri:attachment' && elementsIn(element).every((each) => namesPage(each, page));

const namesPage = ({ name, attributes }: Element, { id, title, spaceKey }: PageIdentity): boolean =>
  name === 'ri:page'
    ? attributes['ri:content-title'] === title && (attributes['ri:space-key'] ?? spaceKey) === spaceKey
    : attributes['ri:content-id'] === id;

/** `path` leads from the root to `parent`, and includes it. */
function keptChildren(parent: Element, path: readonly Element[], { page, files }: SubjectContent): Tree {
  const without = (isDropped: (child: Element) => boolean) =>
    parent.children.filter((each) => typeof each === 'string' || !isDropped(each));
  const changed = (change: (child: Element) => Element) =>
    parent.children.map((each) => (typeof each === 'string' ? each : change(each)));
  switch (parent.name) {
    case 'ac:image':
      return changed((each) => (page && isOwnFile(each, page) ? withoutFileName(each, files) : each));
    case 'extension':
      return parent.attributes.extensionKey === 'nested-table' ? changed(withParsedTable) : parent.children;
    case 'ri:attachment':
    case 'ac:link':
      // Confluence adds and removes a page's references to itself, even without an edit.
      return without((each) => page !== undefined && namesPage(each, page) && each.children.length === 0);
    case 'ac:adf-extension': {
      // The fallback is Confluence's rendering of the node beside it.
      const hasNode = elementsIn(parent).some((each) => each.name === 'ac:adf-node' && each.children.length > 0);
      return without(({ name }) => hasNode && name === 'ac:adf-fallback');
    }
    case 'ac:structured-macro':
      return without(
        (each) =>
          each.name === 'ac:parameter' &&
          isIgnoredParameter(parent.attributes['ac:name'], each.attributes['ac:name'], ownText(each)),
      );
  }
  if (!/^(?:@|ac:adf-)/.test(parent.name)) return parent.children;
  return without((each) => isIgnoredMember(each, parent, path));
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

/** Judges an attribute of an ADF node, or a value inside one, in either format. */
function isIgnoredMember(member: Element, parent: Element, path: readonly Element[]): boolean {
  const [name, owner] = [adfNameOf(member), adfNameOf(parent)];
  if (!name.startsWith('@')) return false;
  if (owner === '@parameters') return isMacro(path.at(-2)) && MACRO_CONTEXT.includes(name);
  if (owner === '@macroParams') {
    const macro = path.at(-3);
    return isMacro(macro) && isIgnoredParameter(macro?.attributes.extensionKey, name.slice(1), member.attributes.value);
  }
  if (isIgnored(emptyElement(name), emptyElement(owner))) return true;
  if (parent.name !== 'ac:adf-node' || elementsIn(member).length > 0) return false;
  return Object.keys(withoutIgnored(owner, { [name.slice(1)]: ownText(member) })).length === 0;
}

const isMacro = (element: Element | undefined) => element !== undefined && MACROS.includes(adfNameOf(element));

/** The name that ADF has for an element in which the storage format embeds ADF. */
function adfNameOf({ name, attributes: { type = '', key = '' } }: Element): string {
  if (name === 'ac:adf-node') return camelCase(type);
  if (name === 'ac:adf-mark') return `mark:${camelCase(key)}`;
  if (name === 'ac:adf-fragment-mark' || name === 'ac:adf-fragment-mark-detail') return 'mark:fragment';
  return name === 'ac:adf-attribute' || name === 'ac:adf-parameter' ? `@${camelCase(key)}` : name;
}

/** Respells an embedded mark that ADF's list ignores, so that the builder replaces it with its content. */
function asIgnoredMark(element: Element): Element | undefined {
  const name = adfNameOf(element);
  if (name === element.name || !name.startsWith('mark:')) return undefined;
  const { key: _, ...rest } = element.attributes;
  const attributes = Object.fromEntries(Object.entries(rest).map(([key, value]) => [camelCase(key), value]));
  const mark = emptyElement(name, withoutIgnored(name, attributes));
  return isUnwrapped(mark) ? mark : undefined;
}

function keptAttributes(element: string, attributes: Attributes): Attributes {
  const kept = Object.entries(attributes).flatMap(([name, value]) => {
    const without = (ignored: RegExp, separator: string) => {
      const rest = value.split(separator).filter((each) => !ignored.test(each));
      return rest.length === 0 ? [] : [[name, rest.join(separator)]];
    };
    if (name === 'style' && !element.startsWith('@')) return without(STYLE, ';');
    if (name === 'class' && TABLE_PARTS.includes(element)) return without(TABLE_CLASS, ' ');
    return ATTRIBUTES.has(element, name) ? [] : [[name, value]];
  });
  return Object.fromEntries(kept);
}

const emptyElement = (name: string, attributes: Attributes = {}): Element => ({ name, attributes, children: [] });

const camelCase = (name: string) => name.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
