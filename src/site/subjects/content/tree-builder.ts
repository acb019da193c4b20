import { isIgnored, isUnwrapped, withoutIgnored } from './ignored';
import { type MutableElement, PackedElement } from './packed-element';
import { type Attributes, isMark, type Tree, tagOf } from './tree';

/** The blocks that make up the bulk of a large page. */
const PACKED = ['tr', 'li', 'p', 'ac:task'];
/** Packing is recursive, and repeats for each block around a block, so it is only for small ones. */
const MAX_PACKED_ELEMENTS = 300;

/**
 * Builds the canonical tree for any format. Applies the ignore list, and merges nodes that were separated only by
 * ignored content.
 */
export function createTreeBuilder() {
  const root: MutableElement = { name: '', attributes: {}, children: [] };
  const parents: { readonly parent: MutableElement; readonly openedBefore: number }[] = [];
  let opened = 0;
  let current = root;

  function place(element: MutableElement): MutableElement {
    if (isUnwrapped(element)) return current;
    const last = current.children.at(-1);
    if (typeof last === 'object' && isMark(element.name) && tagOf(last) === tagOf(element)) return last;
    current.children.push(element);
    return element;
  }

  return {
    open(name: string, attributes: Attributes, label?: string): void {
      parents.push({ parent: current, openedBefore: opened });
      opened += 1;
      current = place({ name, attributes: withoutIgnored(name, attributes), children: [], label });
    },

    text(text: string): void {
      const { children } = current;
      const last = children.at(-1);
      if (typeof last === 'string') children[children.length - 1] = last + text;
      else if (text !== '') children.push(text);
    },

    close(): void {
      const { parent = root, openedBefore = 0 } = parents.pop() ?? {};
      if (parent !== current && isIgnored(current, parent)) parent.children.pop();
      else if (parent !== current && PACKED.includes(current.name) && opened - openedBefore <= MAX_PACKED_ELEMENTS) {
        parent.children[parent.children.length - 1] = new PackedElement(current);
      }
      current = parent;
    },

    tree: (): Tree => root.children,
  };
}
