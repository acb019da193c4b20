export type AdfMark =
  | { readonly type: 'strong' | 'em' | 'strike' | 'code' }
  | { readonly type: 'link'; readonly attrs: { readonly href: string } };

/** The subset of the Atlassian Document Format that Baton writes. https://go.atlassian.com/adf-json-schema */
export type AdfInline =
  | { readonly type: 'text'; readonly text: string; readonly marks?: readonly AdfMark[] }
  | { readonly type: 'hardBreak' }
  | { readonly type: 'mention'; readonly attrs: { readonly id: string } };

export type AdfBlock =
  | { readonly type: 'paragraph'; readonly content: readonly AdfInline[] }
  | { readonly type: 'blockquote'; readonly content: readonly AdfBlock[] }
  | { readonly type: 'codeBlock'; readonly content: readonly AdfInline[] }
  | { readonly type: 'bulletList'; readonly content: readonly AdfListItem[] };

type AdfListItem = { readonly type: 'listItem'; readonly content: readonly AdfBlock[] };

export type AdfDocument = { readonly type: 'doc'; readonly version: 1; readonly content: readonly AdfBlock[] };

/** Drops empty text and control characters, which are not valid in ADF. */
export function text(value: string, strong = false): readonly AdfInline[] {
  const clean = value.replace(/\p{Cc}/gu, ' ');
  if (clean === '') return [];
  return [{ type: 'text', text: clean, ...(strong ? { marks: [{ type: 'strong' as const }] } : {}) }];
}

export const link = (label: string, href: string): AdfInline => ({
  type: 'text',
  text: label,
  marks: [{ type: 'link', attrs: { href } }],
});
export const mention = (accountId: string): AdfInline => ({ type: 'mention', attrs: { id: accountId } });
export const paragraph = (...content: readonly AdfInline[]): AdfBlock => ({ type: 'paragraph', content });
export const codeBlock = (code: readonly string[]): AdfBlock => ({
  type: 'codeBlock',
  content: [{ type: 'text', text: code.map((line) => line.replace(/[^\P{Cc}\t]/gu, ' ')).join('\n') }],
});
export const document = (...content: readonly AdfBlock[]): AdfDocument => ({ type: 'doc', version: 1, content });

/** One paragraph per line of plain text, without blank lines. */
export const lines = (value: string): readonly AdfBlock[] =>
  value
    .split(/\r\n|\r|\n/)
    .filter((line) => line.trim() !== '')
    .map((line) => paragraph(...text(line)));

export function bulletList(items: readonly (readonly AdfInline[])[]): readonly AdfBlock[] {
  if (items.length === 0) return [];
  return [{ type: 'bulletList', content: items.map((item) => ({ type: 'listItem', content: [paragraph(...item)] })) }];
}
