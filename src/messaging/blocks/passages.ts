import type { RichTextLink, RichTextText } from '@slack/types';
import type { AccountId } from '../../base/shared/brand';
import { captionOf, isWebLink, type Passage, type Run } from '../../site/subjects/core/document';
import { withNames } from '../../site/subjects/core/person-token';
import { stripInvisible } from './limits';

/** Slack never parses rich text, so content can't mention anyone or imitate a mark. */

/** Only a change turns the other style off, which tells it apart from a template's emphasis. */
export const MARK_STYLES = {
  removed: { strike: true, bold: false },
  added: { bold: true, strike: false },
  caption: { italic: true },
  heading: { bold: true },
} as const;

export type Span = Pick<Run, 'text' | 'href'> & { readonly mark?: keyof typeof MARK_STYLES };
export type NameOf = (id: AccountId) => string;

/** A rich text element in words, for places without styles. */
export function unstyledText({ text = '', style }: Partial<Pick<RichTextText, 'text' | 'style'>>): string {
  if (style?.bold === undefined || style.strike !== !style.bold || text.trim() === '') return text;
  return `[${style.bold ? 'added' : 'removed'}: ${text}]`;
}

/** Joins neighbors that look alike, and leaves out empty texts, which Slack refuses. */
export function spanElements(spans: readonly Span[], nameOf: NameOf): (RichTextText | RichTextLink)[] {
  const all: { text: string; url?: string; style?: RichTextText['style'] }[] = [];
  for (const { text: given, href = '', mark } of spans) {
    const text = stripInvisible(withNames(given, nameOf));
    const [url, style, last] = [isWebLink(href) ? href : undefined, mark && MARK_STYLES[mark], all.at(-1)];
    if (last !== undefined && last.url === url && last.style === style) last.text += text;
    else if (text !== '') all.push({ text, url, style });
  }
  return all.map(({ url, ...rest }) =>
    url === undefined ? { type: 'text', ...rest } : { type: 'link', url, ...rest },
  );
}

export function passageSpans(passage: Passage): readonly Span[] {
  const caption = captionOf(passage);
  return caption === '' ? passage.pieces : [{ text: `${caption}\n`, mark: 'caption' }, ...passage.pieces];
}
