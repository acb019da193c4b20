import type { RichTextLink, RichTextText } from '@slack/types';
import type { AccountId } from '../../base/shared/brand';
import { shownPieces } from '../../site/subjects/core/comparison/changed-lines';
import { captionOf, isWebLink, type Passage, type Run } from '../../site/subjects/core/document';
import { withNames } from '../../site/subjects/core/person-token';
import { stripInvisible } from './limits';

/**
 * Turns a subject's content into Slack's rich text. A span is a piece of text with one link and one mark, such as
 * "added". Slack never parses rich text, so content can't mention anyone or imitate a mark.
 */

/** The explicit `false` lets `unstyledText` tell a change from text that a template made bold or struck through. */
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
  if (text.trim() === '') return text;
  if (style?.bold === true && style.strike === false) return `[added: ${text}]`;
  if (style?.strike === true && style.bold === false) return `[removed: ${text}]`;
  return text;
}

/** Joins neighbors that look alike, and leaves out empty texts, which Slack refuses. */
export function spanElements(spans: readonly Span[], nameOf: NameOf): (RichTextText | RichTextLink)[] {
  const elements: { text: string; url?: string; style?: RichTextText['style'] }[] = [];
  for (const { text: rawText, href = '', mark } of spans) {
    const text = stripInvisible(withNames(rawText, nameOf));
    const url = isWebLink(href) ? href : undefined;
    const style = mark === undefined ? undefined : MARK_STYLES[mark];
    const last = elements.at(-1);
    if (last !== undefined && last.url === url && last.style === style) last.text += text;
    else if (text !== '') elements.push({ text, url, style });
  }
  return elements.map(({ url, ...rest }) =>
    url === undefined ? { type: 'text', ...rest } : { type: 'link', url, ...rest },
  );
}

export function passageSpans(passage: Passage): readonly Span[] {
  const caption = captionOf(passage);
  return caption === '' ? shownPieces(passage) : [{ text: `${caption}\n`, mark: 'caption' }, ...shownPieces(passage)];
}
