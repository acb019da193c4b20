import type { KnownBlock, RichTextBlock, RichTextElement } from '@slack/types';
import { splitAtAddresses } from '../../base/shared/text/addresses';
import { clip, escapeMrkdwn, LIMITS } from './limits';

type Paragraphs = RichTextBlock['elements'];

/**
 * Slack doesn't link addresses in rich text by itself. This links the given ones, each with itself as its words. Call it
 * after texts were cut to length, so that a shortened address stays text.
 */
export function withLinks(paragraphs: Paragraphs, addresses: readonly string[] = []): Paragraphs {
  if (addresses.length === 0) return paragraphs;
  const linked = <P extends { elements: RichTextElement[] }>(paragraph: P): P => ({
    ...paragraph,
    elements: paragraph.elements.flatMap((element) => linkElement(element, addresses)),
  });
  return paragraphs.map((paragraph) => {
    if (paragraph.type === 'rich_text_preformatted') return paragraph;
    return paragraph.type === 'rich_text_list'
      ? { ...paragraph, elements: paragraph.elements.map(linked) }
      : linked(paragraph);
  });
}

function linkElement(element: RichTextElement, addresses: readonly string[]): readonly RichTextElement[] {
  if (element.type !== 'text') return [element];
  return splitAtAddresses(element.text, addresses).map(({ text, isAddress }) =>
    isAddress ? { type: 'link', url: text, text, style: element.style } : { ...element, text },
  );
}

/** The same for a text that is already escaped for mrkdwn. */
export const withMrkdwnLinks = (escaped: string, addresses: readonly string[]): string =>
  splitAtAddresses(
    escaped,
    addresses.map((address) => escapeMrkdwn(address)),
  )
    .map(({ text, isAddress }) => (isAddress ? `<${text}>` : text))
    .join('');

/** A person's words as a block of a view. */
export const linkedBlock = (words: string, addresses?: readonly string[]): KnownBlock => ({
  type: 'rich_text',
  elements: withLinks(
    [{ type: 'rich_text_section', elements: [{ type: 'text', text: clip(words, LIMITS.sectionText) }] }],
    addresses,
  ),
});
