import type { Adf, AdfMark, AdfNode } from '../atlassian/adf';

export type Body = { representation: 'storage' | 'atlas_doc_format'; value: string };

/** Formatting in Confluence's storage format, by element. */
const MARKS: Readonly<Record<string, AdfMark>> = {
  strong: { type: 'strong' },
  em: { type: 'em' },
  u: { type: 'underline' },
  del: { type: 'strike' },
  code: { type: 'code' },
  sub: { type: 'subsup', attrs: { type: 'sub' } },
  sup: { type: 'subsup', attrs: { type: 'sup' } },
};

const PARAGRAPHS = /^(?:<p>(?:(?!<\/?p>).)*<\/p>)*$/s;
const PARAGRAPH = /<p>(.*?)<\/p>/gs;
const PART = /<(\/?)(\w+)>|([^<]+)|</g;

/** Converts paragraphs of formatted text. Returns undefined for any other content. */
export function storageToAdf(storage: string): Adf | undefined {
  if (!PARAGRAPHS.test(storage)) return undefined;
  const paragraphs = [...storage.matchAll(PARAGRAPH)].map(([, inner = '']) => toInline(inner));
  if (paragraphs.some((content) => content === undefined)) return undefined;
  const content = paragraphs.map((inline = []): AdfNode => {
    return inline.length === 0 ? { type: 'paragraph' } : { type: 'paragraph', content: inline };
  });
  return { version: 1, type: 'doc', content };
}

function toInline(storage: string): AdfNode[] | undefined {
  const nodes: AdfNode[] = [];
  const open: string[] = [];
  for (const [, slash, element, words] of storage.matchAll(PART)) {
    if (words !== undefined) nodes.push(toTextNode(fromEntities(words), open));
    else if (element === undefined || !Object.hasOwn(MARKS, element)) return undefined;
    else if (slash === '') open.push(element);
    else if (open.pop() !== element) return undefined;
  }
  return open.length === 0 ? nodes : undefined;
}

function toTextNode(text: string, elements: readonly string[]): AdfNode {
  const marks = elements.flatMap((element) => MARKS[element] ?? []);
  return marks.length === 0 ? { type: 'text', text } : { type: 'text', text, marks };
}

/** Converts paragraphs of formatted text. Returns undefined for any other content. */
export function adfToStorage({ content }: Adf): string | undefined {
  const paragraphs = content.map(({ type, content: inline = [] }) => {
    const parts = inline.map(fromTextNode);
    return type !== 'paragraph' || parts.includes(undefined) ? undefined : `<p>${parts.join('')}</p>`;
  });
  return paragraphs.includes(undefined) ? undefined : paragraphs.join('');
}

function fromTextNode({ text, marks = [] }: AdfNode): string | undefined {
  const elements = marks.map(elementOf);
  if (text === undefined || elements.includes(undefined)) return undefined;
  return elements.reduceRight<string>((inner, element) => `<${element}>${inner}</${element}>`, toEntities(text));
}

const elementOf = ({ type, attrs }: AdfMark): string | undefined =>
  Object.keys(MARKS).find((element) => MARKS[element]?.type === type && MARKS[element]?.attrs?.type === attrs?.type);

export const toEntities = (text: string): string =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');

export const fromEntities = (text: string): string =>
  text.replace(/&lt;/g, '<').replace(/&gt;/g, '>').replace(/&amp;/g, '&');
