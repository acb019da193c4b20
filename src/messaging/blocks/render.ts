import type { KnownBlock, RichTextBlock, SectionBlock } from '@slack/types';
import type { Message, OneOffMessage } from '../../clients/slack/client';
import { context, header, mrkdwn, plain } from './elements';
import { clip, escapeMrkdwn, LIMITS } from './limits';

/**
 * Builds every message that Baton sends to Slack. Each one fits Slack's limits, and has a `text` for screen readers and
 * notification banners. The Slack client accepts only the branded types that this file casts to, so no message can skip
 * these steps.
 */

export type MessageDraft = {
  readonly title?: string;
  readonly body?: RichTextBlock['elements'];
  /** Shown below the body, such as small print and buttons. */
  readonly blocks?: readonly KnownBlock[];
  /** The whole message as lines of mrkdwn, because screen readers and notification banners get no blocks. */
  readonly spoken: readonly string[];
};

const BUTTON_HINT = ' Use the buttons in this message.';

/**
 * Slack can refuse to replace rich text with other blocks (`block_mismatch`), so the message always has rich text.
 * Without a body, the title takes its place. https://docs.slack.dev/reference/methods/chat.update
 */
export function renderMessage(draft: MessageDraft): Message {
  const { title, body = [] } = draft;
  if (body.length > 0) return renderOneOff(draft) as Message;
  const titleAsBody = [paragraph(title || 'Baton', { bold: true })];
  return renderOneOff({ ...draft, title: '', body: titleAsBody }) as Message;
}

/** Renders a message that is never updated. */
export function renderOneOff({ title = '', body = [], blocks = [], spoken }: MessageDraft): OneOffMessage {
  const all: KnownBlock[] = [
    ...(title === '' ? [] : [header(title)]),
    ...(body.length === 0 ? [] : [{ type: 'rich_text', elements: body } as const]),
    ...blocks,
  ];
  const hint = blocks.some(hasActionButton) ? BUTTON_HINT : '';
  const text = `${spokenText(spoken, LIMITS.textBytes - hint.length)}${hint}`;
  return { text, blocks: fitTexts(fitCount(withCutNote(all))) } as unknown as OneOffMessage;
}

/** Renders a fixed message in plain text. */
export const renderNote = (text: string, { title, blocks }: Pick<MessageDraft, 'title' | 'blocks'> = {}): Message =>
  renderMessage({
    title,
    body: [paragraph(text)],
    blocks,
    spoken: [title ?? '', text].map((line) => escapeMrkdwn(line)),
  });

/** Renders paragraphs of mrkdwn as blocks, because Slack's automatic links can be turned off only in blocks. */
export const renderAnswer = (
  paragraphs: readonly string[],
  spoken = paragraphs,
  button?: AnswerButton,
): OneOffMessage =>
  renderOneOff({
    blocks: paragraphs.map((text, index) => ({ type: 'section', text: mrkdwn(text), ...(index === 0 && button) })),
    spoken,
  });

/** Stands beside an answer's first paragraph. */
export type AnswerButton = Pick<SectionBlock, 'accessory'>;

/** Gives a rendered message other blocks. Screen readers read `status` in place of `BUTTON_HINT`. */
export const withStatus = (text: string, blocks: readonly KnownBlock[], status: string): Message =>
  ({
    text: spokenText([text.replace(BUTTON_HINT, ''), status], LIMITS.textBytes),
    blocks: fitTexts(fitCount(blocks)),
  }) as unknown as Message;

const paragraph = (text: string, style?: { bold: true }): RichTextBlock['elements'][number] => ({
  type: 'rich_text_section',
  elements: [{ type: 'text', text: clip(text, LIMITS.sectionText), style }],
});

const hasActionButton = (block: KnownBlock): boolean =>
  block.type === 'actions' && block.elements.some((element) => !('url' in element) || element.url === undefined);

/** Shortens the longest lines first, so that the last item of a list is still read out. */
function spokenText(lines: readonly string[], maxBytes: number): string {
  const sentences = lines.filter((line) => line !== '').map((line) => (SENTENCE_END.test(line) ? line : `${line}.`));
  const bytesForSpaces = sentences.length;
  const maxSentenceBytes = shareOf(sentences.map(bytesOf), maxBytes - bytesForSpaces);
  const clipped = sentences.map((sentence) => clipMrkdwn(sentence, maxSentenceBytes, bytesOf));
  return clipMrkdwn(clipped.join(' '), maxBytes, bytesOf);
}

const SENTENCE_END = /[.!?:…。！？`]”?$/;

const bytesOf = (text: string): number => Buffer.byteLength(text);

/**
 * Returns the size to which the largest parts must be cut so that all fit into the budget. For sizes of 10, 50, and 90
 * and a budget of 100, that is 45. If they fit already, returns the budget.
 */
export function shareOf(sizes: readonly number[], budget: number): number {
  let left = budget;
  for (const [index, size] of sizes.toSorted((a, b) => a - b).entries()) {
    const share = Math.floor(left / (sizes.length - index));
    if (size > share) return share;
    left -= size;
  }
  return budget;
}

/** A link, mention, date, entity or character; none is ever cut in half. */
const MRKDWN_UNIT = /<[^<>]*>|&(?:amp|lt|gt);|./gsu;

export function clipMrkdwn(text: string, max: number, sizeOf = (part: string): number => part.length): string {
  if (sizeOf(text) <= max) return text;
  let left = max - sizeOf('…');
  let end = 0;
  for (const [unit] of text.matchAll(MRKDWN_UNIT)) {
    left -= sizeOf(unit);
    if (left < 0) break;
    end += unit.length;
  }
  return `${text.slice(0, end)}…`;
}

/** Leaves out the last blocks, but never the buttons. */
function fitCount(blocks: readonly KnownBlock[]): readonly KnownBlock[] {
  const contentBlocks = blocks.filter(({ type }) => type !== 'actions');
  const buttonRowCount = blocks.length - contentBlocks.length;
  const dropped = contentBlocks.slice(LIMITS.blocks - buttonRowCount);
  return blocks.filter((block) => !dropped.includes(block));
}

type TextNode = { readonly type: string; readonly text: string; readonly url?: string };

/** Copies the blocks, with `change` applied to each text at any depth. */
const mapTexts = (blocks: readonly KnownBlock[], change: (node: TextNode) => string): KnownBlock[] =>
  JSON.parse(
    JSON.stringify(blocks, (_, node) => (typeof node?.text === 'string' ? withText(node, change(node)) : node)),
  );

/** A link that shows its address stops being one if that is cut. */
const withText = (node: TextNode, text: string): TextNode =>
  node.text === node.url && text !== node.text ? { type: 'text', text } : { ...node, text };

function sizesOfTexts(blocks: readonly KnownBlock[]): {
  readonly sizes: readonly number[];
  readonly copy: KnownBlock[];
} {
  const sizes: number[] = [];
  const copy = mapTexts(blocks, ({ text }) => {
    sizes.push(text.length);
    return text;
  });
  return { sizes, copy };
}

const CUT_NOTE = 'Too long for Slack, so the texts that end in “…” are cut.';

/** Adds a note if the message as a whole is too long. It stands above the buttons, if the message ends with them. */
function withCutNote(blocks: readonly KnownBlock[]): readonly KnownBlock[] {
  const totalChars = sizesOfTexts(blocks).sizes.reduce((sum, size) => sum + size, 0);
  if (totalChars <= LIMITS.messageText) return blocks;
  const position = blocks.findLastIndex(({ type }) => type !== 'actions') + 1;
  return blocks.toSpliced(position, 0, ...context([plain(CUT_NOTE, LIMITS.sectionText)]));
}

/** Shortens the longest texts until both the individual and total limits are met. */
function fitTexts(blocks: readonly KnownBlock[]): readonly KnownBlock[] {
  const { sizes, copy } = sizesOfTexts(blocks);
  const share = Math.min(shareOf(sizes, LIMITS.messageText), LIMITS.sectionText);
  if (sizes.every((size) => size <= share)) return copy;
  return mapTexts(blocks, ({ type, text }) => (type === 'mrkdwn' ? clipMrkdwn : clip)(text, share));
}
