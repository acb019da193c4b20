import { decodeHTMLStrict } from 'entities/decode';
import { Tokenizer } from 'htmlparser2';
import { type Attributes, isInline, type Tree } from './tree';
import { createTreeBuilder } from './tree-builder';

type Token =
  | { readonly type: 'start'; readonly name: string; readonly attributes: Attributes }
  | { readonly type: 'end'; readonly name: string }
  | { readonly type: 'text' | 'cdata'; readonly text: string };

/** Parses a page in Confluence's storage format into a tree. No text is lost, even if the markup is broken. */
export function storageTree(storage: string): Tree {
  const builder = createTreeBuilder();
  const openTags: string[] = [];
  function add(token: Token, before: Token | undefined, after: Token | undefined): void {
    if (token.type === 'start') {
      openTags.push(token.name);
      builder.open(token.name, token.attributes);
    } else if ('text' in token) {
      if (!isIndentation(token, before, after)) builder.text(token.text);
    } else if (openTags.at(-1) === token.name) {
      openTags.pop();
      builder.close();
    } else {
      // Keep a stray end tag as an empty element, because it has no matching start tag.
      builder.open(`/${token.name}`, {});
      builder.close();
    }
  }

  // Only a token's two neighbors are kept, because a list of all tokens would take more memory than the tree.
  let previous: Token | undefined;
  let waiting: Token | undefined;
  function advance(next?: Token): void {
    if (waiting !== undefined) add(waiting, previous, next);
    previous = waiting;
    waiting = next;
  }
  tokenize(storage, advance);
  advance();
  return builder.tree();
}

/** Whether the token is whitespace between tags, which readers don't see. */
function isIndentation(token: Token, before: Token | undefined, after: Token | undefined): boolean {
  if (token.type !== 'text' || /[^ \t\r\n]/.test(token.text)) return false;
  if (before?.type === 'start' && after?.type === 'end') return false;
  return (isBlockEdge(before) && isBlockEdge(after)) || isResource(before) || isResource(after);
}

const isBlockEdge = (token: Token | undefined) => token === undefined || ('name' in token && !isInline(token.name));

const isResource = (token: Token | undefined) => token !== undefined && 'name' in token && token.name.startsWith('ri:');

/** Uses the package's tokenizer directly, because its `Parser` takes quadratic time on deeply nested documents. */
function tokenize(storage: string, emit: (token: Token) => void): void {
  let name = '';
  let attribute = '';
  let value = '';
  let attributes: (readonly [string, string])[] = [];
  const addStart = () => emit({ type: 'start', name, attributes: Object.fromEntries(attributes) });
  const addText = (start: number, end: number) =>
    emit({ type: 'text', text: decodeHTMLStrict(storage.slice(start, end)) });
  const skip = () => undefined;

  // Entities are decoded separately: Confluence uses HTML entities, but in XML mode the tokenizer decodes only the five
  // XML ones.
  const tokenizer = new Tokenizer(
    { xmlMode: true, decodeEntities: false },
    {
      onopentagname(start, end) {
        name = storage.slice(start, end);
        attributes = [];
      },
      onattribname(start, end) {
        attribute = storage.slice(start, end);
        value = '';
      },
      onattribdata(start, end) {
        value += storage.slice(start, end);
      },
      onattribend: () => attributes.push([attribute, decodeHTMLStrict(value)]),
      onopentagend: addStart,
      onselfclosingtag() {
        addStart();
        emit({ type: 'end', name });
      },
      onclosetag: (start, end) => emit({ type: 'end', name: storage.slice(start, end) }),
      oncdata: (start, end, offset) => emit({ type: 'cdata', text: storage.slice(start, end - offset) }),
      ontext: addText,
      ondeclaration: addText,
      onprocessinginstruction: addText,
      oncomment: skip,
      onattribentity: skip,
      ontextentity: skip,
      onend: skip,
    },
  );
  tokenizer.write(storage);
  tokenizer.end();
}
