import type { Attributes, Element, Tree } from './tree';

export type MutableElement = Omit<Element, 'children'> & { readonly children: (MutableElement | string)[] };

type Packed = string | readonly [name: string, attributes: Attributes, children: readonly Packed[], label?: string];

const pack = (node: Tree[number]): Packed => {
  if (typeof node === 'string') return node;
  const packed = [node.name, node.attributes, node.children.map(pack)] as const;
  return node.label === undefined ? packed : [...packed, node.label];
};

const unpack = (node: Packed): Tree[number] =>
  typeof node === 'string'
    ? node
    : { name: node[0], attributes: node[1], children: node[2].map(unpack), label: node[3] };

/** Keeps its content as one string, which takes a fraction of the memory that the objects would. */
export class PackedElement implements Element {
  readonly name: string;
  readonly attributes: Attributes;
  readonly label: string | undefined;
  readonly #content: string;

  constructor({ name, attributes, label, children }: Element) {
    this.name = name;
    this.attributes = attributes;
    this.label = label;
    this.#content = JSON.stringify(children.map(pack));
  }

  get children(): MutableElement['children'] {
    return JSON.parse(this.#content).map(unpack);
  }
}
