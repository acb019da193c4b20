export type Attributes = Readonly<Record<string, string>>;

/**
 * An element keeps its name from the source format. ADF marks are named `mark:<type>`, and members of JSON objects
 * `@<name>`.
 */
export type Element = {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children: Tree;
  /** Shown but not hashed, because it can be translated or renamed. */
  readonly label?: string;
};

/** A document or field value in canonical form: the same content always produces the same tree. */
export type Tree = readonly (Element | string)[];

type Visit = string | { readonly element: Element; readonly isEnd: boolean };

/**
 * Yields each text, and the start and end of each element. Uses no recursion, because a document can be nested
 * arbitrarily deep.
 */
export function* walk(tree: Tree, childrenOf = (element: Element): Tree => element.children): Generator<Visit> {
  const stack: { readonly element?: Element; readonly rest: Iterator<Element | string, undefined> }[] = [
    { rest: tree.values() },
  ];
  for (let level = stack.at(-1); level !== undefined; level = stack.at(-1)) {
    const node = level.rest.next().value;
    if (typeof node === 'string') yield node;
    else if (node !== undefined) {
      yield { element: node, isEnd: false };
      stack.push({ element: node, rest: childrenOf(node).values() });
    } else {
      stack.pop();
      if (level.element !== undefined) yield { element: level.element, isEnd: true };
    }
  }
}

export const elementsIn = ({ children }: Element): readonly Element[] =>
  children.filter((child) => typeof child !== 'string');

export const ownText = ({ children }: Element): string =>
  children.filter((child) => typeof child === 'string').join('');

const MARK = /^(?:mark:.*|a|abbr|b|cite|code|del|em|font|i|ins|kbd|mark|q|s|small|span|strike|strong|sub|sup|u)$/;
const INLINE = new Set([
  ...['date', 'emoji', 'inlineCard', 'inlineExtension', 'mediaInline', 'mention', 'placeholder', 'status', 'text'],
  ...['ac:emoticon', 'ac:inline-comment-marker', 'ac:link', 'ac:link-body', 'ac:plain-text-link-body', 'time'],
]);

/** A mark formats a run of text, and an editor may split it anywhere. */
export const isMark = (name: string): boolean => MARK.test(name);

export const isInline = (name: string): boolean => isMark(name) || INLINE.has(name) || name.startsWith('ri:');

const LINE_BREAKS = ['paragraph', 'hardBreak', 'p', 'br'];

const isLineBreak = ({ name, attributes }: Element) =>
  LINE_BREAKS.includes(name) && Object.keys(attributes).length === 0;

export const tagOf = ({ name, attributes }: Pick<Element, 'name' | 'attributes'>): string =>
  JSON.stringify([name, Object.entries(attributes).sort(([one], [other]) => (one < other ? -1 : 1))]);

/**
 * Writes the string that is hashed, piece by piece. Texts and tags are encoded as JSON, so that a text can't be mistaken
 * for a tag.
 */
export function serialize(
  tree: Tree,
  ignoreWhitespace: boolean,
  write: (piece: string) => void,
  tag: (element: Element) => string = tagOf,
): void {
  // Text is collected up to the next tag, so that its whitespace can be collapsed, and trimmed at a block's edges.
  let text = '';
  let startsBlock = true;
  const flushText = (endsBlock: boolean) => {
    const kept = ignoreWhitespace ? collapse(text, startsBlock, endsBlock) : text;
    if (kept !== '') write(JSON.stringify(kept));
    text = '';
    startsBlock = endsBlock;
  };
  for (const visit of walk(tree)) {
    if (typeof visit === 'string') text += visit;
    else if (ignoreWhitespace && isLineBreak(visit.element)) text += ' ';
    else {
      flushText(!isInline(visit.element.name));
      write(visit.isEnd ? '/' : tag(visit.element));
    }
  }
  flushText(true);
}

/** Doesn't match single spaces, because replacing each one takes a lot of memory on a large page. */
export const withSingleSpaces = (text: string): string => text.replace(/\s{2,}|[^\S ]/g, ' ');

function collapse(text: string, startsBlock: boolean, endsBlock: boolean): string {
  const single = withSingleSpaces(startsBlock ? text.trimStart() : text);
  return endsBlock ? single.trimEnd() : single;
}
