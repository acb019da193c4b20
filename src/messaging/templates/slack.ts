import type { KnownBlock, RichTextBlock } from '@slack/types';
import { formatUtc } from '../../base/time/instant';
import { oneLine } from '../../clients/mail/text';
import type { Message } from '../../clients/slack/client';
import type { People } from '../../site/people/core/model';
import { context, mrkdwn, nameOfSubject, personIn, plain, when } from '../blocks/elements';
import { clip, escapeMrkdwn, LIMITS } from '../blocks/limits';
import { type Draft, renderMessage, shareOf } from '../blocks/render';
import { type Composed, type Content, compose, type ReaderContext } from './content';
import { type Line, partsOf } from './fill';
import { formatPhrase, joined, type Phrase, plainFormat } from './phrase';
import { lengthOf, richTextOf, sectionOf } from './rich-text';

/** Slack refuses messages of more than about 12,000 characters. A message has a list or details, not both. */
const MAX_CHARS = { body: 3_000, excerpt: 1_000, review: 5_000, item: 100, note: 150, facts: 1_000, details: 5_000 };

/** `controls` are the blocks with the engine's buttons. */
export const drawSlack = (content: Content, reading: ReaderContext, controls: readonly KnownBlock[] = []): Message =>
  renderMessage(draftSlack(content, reading, controls));

export function draftSlack(content: Content, reading: ReaderContext, controls: readonly KnownBlock[] = []): Draft {
  const { people } = reading;
  const composed = compose(content, reading, 'slack');
  const spoken = spokenLines(composed, people);
  const body = bodyElements(composed, people);
  const headline = oneLine(formatPhrase(composed.headline, plainFormat(people, formatUtc)));
  return {
    title: clip(headline || (body.length === 0 ? content.template.name : ''), LIMITS.headerText),
    body,
    blocks: [...smallPrint(joined(composed.facts, ' · '), people), ...controls],
    spoken: spoken.length === 0 ? [content.template.name] : spoken,
  };
}

function spokenLines(
  { headline, body, excerpt, review, list, facts, details }: Composed,
  people: People,
): readonly string[] {
  const items = list.map(({ subject }) => [clip(`${subject.key} ${subject.title}`, MAX_CHARS.item)]);
  return [headline, ...body.map(partsOf), [excerpt], ...review.map(partsOf), ...items, ...facts, ...details]
    .map((each) => oneLine(formatPhrase(each, plainFormat(people, when, escapeMrkdwn))))
    .filter((each) => each !== '');
}

const unstyled = (parts: Phrase): Line => parts.map((part) => ({ part }));

function bodyElements({ body, excerpt, review, list, details }: Composed, people: People): RichTextBlock['elements'] {
  const items = list.map(({ subject, note }) => {
    const link = { part: clip(nameOfSubject(subject), MAX_CHARS.item), url: subject.url };
    return sectionOf(
      [link, ...unstyled(note.length === 0 ? [] : [' · ', ...note])],
      people,
      MAX_CHARS.item + MAX_CHARS.note,
    );
  });
  const lengths = details.map((each) => lengthOf(unstyled(each), people));
  const detailChars = shareOf(lengths, MAX_CHARS.details);
  const all: RichTextBlock['elements'] = [
    ...richTextOf(body, people, MAX_CHARS.body),
    { ...sectionOf(unstyled([excerpt]), people, MAX_CHARS.excerpt), type: 'rich_text_quote' },
    ...richTextOf(review, people, MAX_CHARS.review),
    {
      type: 'rich_text_list',
      style: 'bullet',
      elements: [...items, ...details.map((each) => sectionOf(unstyled(each), people, detailChars))],
    },
  ];
  return all.filter(({ elements }) => elements.length > 0);
}

/** Small print cannot be rich text, so it is plain text unless it contains a person or a time. */
function smallPrint(parts: Phrase, people: People): KnownBlock[] {
  const text = formatPhrase(parts, { text: escapeMrkdwn, person: (id) => personIn(people, id), time: when });
  if (text === '') return [];
  const isPlain = parts.every((part) => typeof part === 'string');
  return context([isPlain ? plain(parts.join(''), MAX_CHARS.facts) : mrkdwn(clip(text, MAX_CHARS.facts))]);
}
