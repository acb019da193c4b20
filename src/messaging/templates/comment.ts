import { type AccountId, isExternal } from '../../base/shared/brand';
import { isSameJson } from '../../base/shared/same-json';
import { dayAndTime } from '../../base/time/instant';
import {
  type AdfBlock,
  type AdfDocument,
  type AdfInline,
  type AdfMark,
  bulletList,
  codeBlock,
  document,
  mention,
  paragraph,
  text,
} from '../../clients/atlassian/adf';
import { compose, type MessageContent, type ReaderContext } from './content';
import { type Paragraph, paragraphsOf, partsOf, type TextSpan } from './fill';
import { toText } from './mail-body';
import { type Format, formatPart, formatPhrase, nameIn, plainFormat } from './phrase';

const MARKS = { bold: 'strong', italic: 'em', strike: 'strike', code: 'code' } as const;
const LINE_BREAK: AdfInline = { type: 'hardBreak' };

const timeFor =
  ({ timeZone = 'UTC' }: ReaderContext): Format['time'] =>
  (at) =>
    dayAndTime(at, timeZone);

/**
 * Renders a comment. Jira and Confluence email everyone who is mentioned, so people appear as plain names. Only people
 * in `notified` and people whose name is unknown are mentioned.
 */
export function renderComment(
  content: MessageContent,
  reading: ReaderContext,
  notified: readonly AccountId[] = [],
): AdfDocument {
  const { people } = reading;
  const { body, facts, details } = compose(content, reading, 'comment');

  function inlineOf({ part, styles = [], url }: TextSpan): readonly AdfInline[] {
    const marks: AdfMark[] = styles.map((style) => ({ type: MARKS[style] }));
    if (url !== undefined) marks.push({ type: 'link', attrs: { href: url } });
    const withMarks = (words: string): readonly AdfInline[] =>
      text(words).map((node) => (marks.length === 0 ? node : { ...node, marks }));
    return formatPart(part, {
      text: withMarks,
      time: (at) => withMarks(timeFor(reading)(at)),
      person(id) {
        const isMentioned = !isExternal(id) && (notified.includes(id) || !people.get(id)?.name);
        return isMentioned ? [mention(id)] : withMarks(nameIn(people, id));
      },
    });
  }

  function blockOf({ block, lines }: Paragraph): AdfBlock {
    if (block === 'code')
      return codeBlock(lines.map((line) => formatPhrase(partsOf(line), plainFormat(people, timeFor(reading)))));
    const nodes = lines.flatMap((line, index) => [...(index === 0 ? [] : [LINE_BREAK]), ...line.flatMap(inlineOf)]);
    const content = paragraph(...mergeTextNodes(nodes));
    return block ? { type: 'blockquote', content: [content] } : content;
  }

  return document(
    ...paragraphsOf(body).map(blockOf),
    ...bulletList([...facts, ...details].map((parts) => mergeTextNodes(parts.flatMap((part) => inlineOf({ part }))))),
  );
}

/** Merges adjacent text nodes with the same marks, as the products' editors do. */
function mergeTextNodes(nodes: readonly AdfInline[]): readonly AdfInline[] {
  const merged: AdfInline[] = [];
  for (const node of nodes) {
    const last = merged.at(-1);
    const isAlike = last?.type === 'text' && node.type === 'text' && isSameJson(last.marks, node.marks);
    if (isAlike) merged[merged.length - 1] = { ...last, text: `${last.text}${node.text}` };
    else merged.push(node);
  }
  return merged;
}

/** The body in one line, for a comment that stands in for an email. */
export const renderMention = (content: MessageContent, reading: ReaderContext): string =>
  [
    ...compose(content, reading, 'comment').changed.sections.map(({ heading }) => `${heading}.`),
    ...compose(content, reading, 'comment', { isCompact: true })
      .body.filter((line) => line.length > 0)
      .map((line) => toText(line, plainFormat(reading.people, timeFor(reading)))),
  ].join(' ');
