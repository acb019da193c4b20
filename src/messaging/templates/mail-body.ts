import { type Html, html } from '../../base/shared/html';
import { oneLine } from '../../clients/mail/text';
import { type Line, type Paragraph, paragraphsOf, partsOf } from './fill';
import { QUOTE_STYLE } from './mail-frame';
import { INDENT, isBareLink, type Style } from './markup';
import { type Format, formatParts, formatPhrase } from './phrase';

const TAGS: Record<Style, string> = { bold: 'strong', italic: 'em', strike: 's', code: 'code' };

/** Inline, because email clients drop style sheets. */
const CODE_STYLE = 'padding:12px;border:1px solid #dcdfe4;white-space:pre-wrap;overflow-wrap:anywhere';
const HIDDEN_STYLE = 'display:inline-block;width:1px;height:1px;overflow:hidden';

/** The lines of a plain-text email. Quotes start with `>`, and code is indented. */
export const bodyAsText = (body: readonly Line[], format: Format): string[] =>
  paragraphsOf(body).flatMap(({ block, lines }, index) => [
    ...(index === 0 ? [] : ['']),
    ...lines.map((line) => lineAsText(line, block, format)),
  ]);

const CONTROL_CHARACTERS_EXCEPT_TAB = /[^\P{Cc}\t]/gu;

function lineAsText(line: Line, block: Paragraph['block'], format: Format): string {
  if (block === 'code') {
    const code = formatPhrase(partsOf(line), format).replace(CONTROL_CHARACTERS_EXCEPT_TAB, ' ');
    return `    ${code}`.trimEnd();
  }
  const quoteMark = block === 'quote' ? '> ' : '';
  return `${quoteMark}${indentOf(line)}${toText(line, format)}`;
}

/** The indentation of a nested list item, as ordinary spaces. */
function indentOf([first]: Line): string {
  if (typeof first?.part !== 'string' || !first.part.startsWith(INDENT)) return '';
  return ' '.repeat(first.part.search(/\S|$/));
}

export const bodyAsHtml = (body: readonly Line[], format: Format): Html[] =>
  paragraphsOf(body).map(({ block, lines }) => {
    // A caption and the quoted line below it can run in different directions.
    if (block === 'quote')
      return html`<blockquote style="${QUOTE_STYLE}">${lines.map((line) => html`<div dir="auto">${toHtml(line, format)}</div>`)}</blockquote>`;
    const lineBreak = block === 'code' ? html`\n` : html`<br>`;
    const inner = lines.flatMap((line, index) => [...(index === 0 ? [] : [lineBreak]), ...toHtml(line, format)]);
    return block === 'code' ? html`<pre style="${CODE_STYLE}">${inner}</pre>` : html`<p>${inner}</p>`;
  });

/** Renders a line as plain text, with each link's address after its label, unless the label is the address. */
export function toText(line: Line, format: Format): string {
  const texts = formatParts(partsOf(line), format).map((text, index) => {
    const url = line[index]?.url;
    const endsLink = url !== undefined && !isBareLink(text, url) && url !== line[index + 1]?.url;
    return endsLink ? `${text} (${url.replace(/^(?:mailto|tel):/, '')})` : text;
  });
  return oneLine(texts.join(''));
}

const toHtml = (line: Line, format: Format): readonly Html[] =>
  formatParts(partsOf(line), format).map((words, index) => {
    const { styles = [], url, mark } = line[index] ?? {};
    const text = html`${words}`;
    const styled = styles.reduce((inner, style) => html`<${TAGS[style]}>${inner}</${TAGS[style]}>`, text);
    const linked = url === undefined ? styled : html`<a href="${url}">${styled}</a>`;
    if (mark === undefined || words.trim() === '') return linked;
    return html`${forScreenReaders(`[${mark}: `)}${linked}${forScreenReaders(']')}`;
  });

/** With a direction of their own, these words don't decide that of the line. */
const forScreenReaders = (words: string): Html => html`<span dir="ltr" style="${HIDDEN_STYLE}">${words}</span>`;
