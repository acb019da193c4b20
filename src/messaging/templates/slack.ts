import type { KnownBlock, RichTextBlock, RichTextSection, TextObject } from '@slack/types';
import { toPersonId } from '../../base/shared/brand';
import { inChunks } from '../../base/shared/parallel';
import { dayAndTime, formatUtc } from '../../base/time/instant';
import { oneLine } from '../../clients/mail/text';
import type { Message } from '../../clients/slack/client';
import type { People } from '../../site/people/core/model';
import { context, mrkdwn, nameOfSubject, personIn, plain, slackDate } from '../blocks/elements';
import { clip, escapeMrkdwn, LIMITS } from '../blocks/limits';
import { withLinks } from '../blocks/links';
import { type MessageDraft, renderMessage, shareOf } from '../blocks/render';
import { MAX_FILES_CHARS } from './attachments';
import { changeLines, changePhrases, MAX_CHANGE_CHARS } from './changes';
import { type ComposedMessage, compose, type MessageContent, type ReaderContext } from './content';
import { type Line, partsOf, quoteTypedLines } from './fill';
import { formatPhrase, joinPhrases, nameIn, type Phrase, phrase, plainFormat } from './phrase';
import { lengthOf, richTextOf, sectionOf } from './rich-text';

/** Slack refuses messages of more than about 12,000 characters. A message has a list or details, not both. */
const MAX_CHARS = {
  body: 3_000,
  excerpt: 1_000,
  review: 5_000,
  item: 100,
  note: 150,
  facts: 1_000,
  details: 5_000,
  field: 1_000,
};

/**
 * The longer excerpt for an outsider, an approver who can't open the subject. It is all that they see of the content,
 * and their message has no changes or review.
 */
export const MAX_QUOTE_CHARS = 2_500;

/** `controls` are the blocks with the engine's buttons. `textControls` come before the small print. */
export const renderSlackMessage = (
  content: MessageContent,
  reading: ReaderContext,
  controls: readonly KnownBlock[] = [],
  textControls: readonly KnownBlock[] = [],
): Message => renderMessage(draftSlackMessage(content, reading, controls, textControls));

export function draftSlackMessage(
  content: MessageContent,
  reading: ReaderContext,
  controls: readonly KnownBlock[] = [],
  textControls: readonly KnownBlock[] = [],
): MessageDraft {
  const { people } = reading;
  const composed = compose(content, reading, 'slack');
  const spoken = spokenLines(composed, people);
  const fields = fieldBlocks(composed, people);
  const list = withLinks(listElements(composed, people), content.addresses);
  // The list normally shares the body's rich text block. Fields come before it and need a block of their own, so with
  // fields the list moves into a further block below them.
  const isListBelowFields = fields.length > 0 && list.length > 0;
  const text = withLinks(bodyElements(composed, reading), content.addresses);
  const items = isListBelowFields ? [] : list;
  // `briefValues` drop from the body what the list repeats. If nothing is left of it, the list opens the message.
  const isListFirst = content.briefValues !== undefined && composed.body.length === 0;
  const body = isListFirst ? [...items, ...text] : [...text, ...items];
  const listBlocks: KnownBlock[] = isListBelowFields ? [{ type: 'rich_text', elements: list }] : [];
  // Slack formats no times in a header.
  const headerFormat = plainFormat(people, (at) => dayAndTime(at, reading.timeZone));
  const headline = oneLine(formatPhrase(composed.headline, headerFormat));
  return {
    title: clip(headline || (body.length === 0 ? content.template.name : ''), LIMITS.headerText),
    body,
    blocks: [
      ...fields,
      ...listBlocks,
      ...textControls,
      ...smallPrint(joinPhrases(composed.facts, ' · '), people),
      ...controls,
    ],
    spoken: spoken.length === 0 ? [content.template.name] : spoken,
  };
}

/** The whole message as lines of text, for screen readers and notification banners, which get no blocks. */
function spokenLines(
  { headline, leadingRemarks, changed, body, excerpt, files, review, fields, list, facts, details }: ComposedMessage,
  people: People,
): readonly string[] {
  const items = list.map(({ subject }) => [clip(`${subject.key} ${subject.title}`, MAX_CHARS.item)]);
  const values = fields.map(({ label, value }) => phrase`${label}: ${value}`);
  return [
    headline,
    ...orderChangesAndBody(
      changed,
      [...leadingRemarks.map(partsOf), ...changePhrases(changed.sections)],
      body.map(partsOf),
    ),
    ...review.map(partsOf),
    [excerpt],
    ...files.map(partsOf),
    ...values,
    ...items,
    ...facts,
    ...details,
  ]
    .map((parts) => oneLine(formatPhrase(parts, plainFormat(people, slackDate, escapeMrkdwn))))
    .filter((line) => line !== '');
}

const orderChangesAndBody = <T>(
  { isFirst }: ComposedMessage['changed'],
  changes: readonly T[],
  body: readonly T[],
): T[] => (isFirst ? [...changes, ...body] : [...body, ...changes]);

const unstyled = (parts: Phrase): Line => parts.map((part) => ({ part }));

function bodyElements(
  { leadingRemarks, changed, body, excerpt, files, review }: ComposedMessage,
  { people, row }: ReaderContext,
): RichTextBlock['elements'] {
  const all: RichTextBlock['elements'] = [
    ...orderChangesAndBody(
      changed,
      [
        ...richTextOf(leadingRemarks, people, MAX_CHARS.review),
        ...richTextOf(changeLines(changed.sections, people), people, MAX_CHANGE_CHARS),
      ],
      richTextOf(body, people, MAX_CHARS.body),
    ),
    ...richTextOf(review, people, MAX_CHARS.review),
    {
      ...sectionOf(unstyled([excerpt]), people, row.outside ? MAX_QUOTE_CHARS : MAX_CHARS.excerpt),
      type: 'rich_text_quote',
    },
    ...richTextOf(files, people, MAX_FILES_CHARS),
  ];
  return all.filter(({ elements }) => elements.length > 0);
}

function listElements({ list, details }: ComposedMessage, people: People): RichTextBlock['elements'] {
  const items = list.map(({ subject, note }) => {
    const link = { part: clip(nameOfSubject(subject), MAX_CHARS.item), url: subject.url };
    return sectionOf(
      [link, ...unstyled(note.length === 0 ? [] : [' · ', ...note])],
      people,
      MAX_CHARS.item + MAX_CHARS.note,
    );
  });
  const lengths = details.map((detail) => lengthOf(unstyled(detail), people));
  const maxCharsPerDetail = shareOf(lengths, MAX_CHARS.details);
  const elements: RichTextBlock['elements'] = [];
  function addBullet(section: RichTextSection): void {
    const last = elements.at(-1);
    if (last?.type === 'rich_text_list') last.elements.push(section);
    else elements.push({ type: 'rich_text_list', style: 'bullet', elements: [section] });
  }

  items.forEach(addBullet);
  for (const detail of details) {
    // A bullet can't hold a quote, so a quote interrupts the list.
    const [line = [], ...quote] = quoteTypedLines(unstyled(detail));
    addBullet(sectionOf(line, people, maxCharsPerDetail));
    const words = unstyled([quote.flatMap(partsOf).join('\n')]);
    const quoted = sectionOf(words, people, maxCharsPerDetail - lengthOf(line, people));
    if (quoted.elements.length > 0) elements.push({ ...quoted, type: 'rich_text_quote' });
  }
  return elements;
}

/** Slack shows a section's fields in two columns. */
const fieldBlocks = ({ fields }: ComposedMessage, people: People): KnownBlock[] =>
  inChunks(LIMITS.sectionFields, fields).map((chunk) => ({
    type: 'section',
    fields: chunk.map((field) => fieldText(field, people)),
  }));

/** Styles, emoji codes and quotes, for which mrkdwn has no escapes. */
export const MARKUP = /[*_~`>]|:[\w+-]+:/;

/** Doesn't bold the label if Slack would treat the field's text as markup. */
function fieldText({ label, value }: ComposedMessage['fields'][number], people: People): TextObject {
  const text = formatPhrase(phrase`${label}\n${value}`, plainFormat(people, formatUtc));
  if (MARKUP.test(text) || text.length > MAX_CHARS.field) return plain(text, MAX_CHARS.field);
  return mrkdwn(clip(`*${toMrkdwn(label, people).trim()}*\n${toMrkdwn(value, people)}`, LIMITS.fieldText));
}

const toMrkdwn = (parts: Phrase, people: People): string =>
  formatPhrase(parts, { text: escapeMrkdwn, person: (id) => personIn(people, id), time: slackDate });

/** Small print cannot be rich text, so it is plain text unless it contains a mention or a time. */
function smallPrint(facts: Phrase, people: People): KnownBlock[] {
  const parts = facts.map((part) =>
    typeof part === 'object' && 'person' in part && part.isByName ? nameIn(people, toPersonId(part.person)) : part,
  );
  const text = toMrkdwn(parts, people);
  if (text === '') return [];
  const isPlain = parts.every((part) => typeof part === 'string');
  return context([isPlain ? plain(parts.join(''), MAX_CHARS.facts) : mrkdwn(clip(text, MAX_CHARS.facts))]);
}
