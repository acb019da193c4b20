import { isIgnored, isUnwrapped, withoutIgnored } from './ignored';
import { type MutableElement, PackedElement } from './packed-element';
import { type Attributes, isMark, type Tree, tagOf } from './tree';

/** The blocks that make up the bulk of a large page. They are packed into strings, to save memory. */
const PACKED = ['tr', 'li', 'p', 'ac:task'];
/** Only small blocks are packed, because packing is recursive, and a nested block is packed again with its parent. */
const MAX_PACKED_ELEMENTS = 300;

/**
 * Builds the canonical tree for any format. Applies the ignore list, and merges nodes that were separated only by
 * ignored content.
 */
export function createTreeBuilder() {
  const root: MutableElement = { name: '', attributes: {}, children: [] };
  const parents: { readonly parent: MutableElement; readonly openedBefore: number }[] = [];
  let openedCount = 0;
  let current = root;

  /** Adds an element to the current one, and returns the element that its content goes into. */
  function attach(element: MutableElement): MutableElement {
    if (isUnwrapped(element)) return current;
    const last = current.children.at(-1);
    const continuesMark = typeof last === 'object' && isMark(element.name) && tagOf(last) === tagOf(element);
    if (continuesMark) return last;
    current.children.push(element);
    return element;
  }

  return {
    open(name: string, attributes: Attributes, label?: string): void {
      parents.push({ parent: current, openedBefore: openedCount });
      openedCount += 1;
      current = attach({ name, attributes: withoutIgnored(name, attributes), children: [], label });
    },

    text(text: string): void {
      const { children } = current;
      const last = children.at(-1);
      if (typeof last === 'string') children[children.length - 1] = last + text;
      else if (text !== '') children.push(text);
    },

    close(): void {
      const { parent = root, openedBefore = 0 } = parents.pop() ?? {};
      const closed = current;
      current = parent;
      const wasUnwrapped = closed === parent;
      if (wasUnwrapped) return;

      const isPackable = PACKED.includes(closed.name) && openedCount - openedBefore <= MAX_PACKED_ELEMENTS;
      if (isIgnored(closed, parent)) parent.children.pop();
      else if (isPackable) parent.children[parent.children.length - 1] = new PackedElement(closed);
    },

    tree: (): Tree => root.children,
  };
}
