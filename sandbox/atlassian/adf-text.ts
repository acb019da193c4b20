import type { Adf, AdfNode } from './adf';

/** Converts text to ADF, with one paragraph per line. */
export function textToAdf(text: string): Adf {
  const paragraphs = text.split('\n').map((line): AdfNode => {
    return line === '' ? { type: 'paragraph' } : { type: 'paragraph', content: [{ type: 'text', text: line }] };
  });
  return { version: 1, type: 'doc', content: paragraphs };
}

type NameOf = (accountId: string) => string | undefined;

/** The visible text, one line per block. `nameOf` supplies the names of mentions that have no text. */
export function adfToText(document: Adf | null, nameOf: NameOf = () => undefined): string {
  return (document?.content ?? []).map((node) => toText(node, nameOf)).join('\n');
}

function toText(node: AdfNode, nameOf: NameOf): string {
  if (node.type === 'hardBreak') return '\n';
  if (node.text !== undefined) return node.text;
  const label = node.attrs?.text ?? node.attrs?.shortName ?? node.attrs?.url;
  if (typeof label === 'string') return label;
  const name = node.type === 'mention' ? nameOf(String(node.attrs?.id)) : undefined;
  if (name !== undefined) return `@${name}`;
  const separator = /^(.*List|panel|blockquote|table|tableRow)$/.test(node.type) ? '\n' : '';
  return (node.content ?? []).map((each) => toText(each, nameOf)).join(separator);
}
