import type { KnownBlock } from '@slack/types';
import type { SlackTeamId } from '../../base/shared/brand';
import { oneLine } from '../../clients/mail/text';
import type { Message } from '../../clients/slack/client';
import type { People } from '../../site/people/core/model';
import {
  actions,
  context,
  escapeUrl,
  label,
  mrkdwn,
  nameOfSubject,
  personIn,
  plain,
  slackDate,
} from '../blocks/elements';
import { escapeMrkdwn, LIMITS } from '../blocks/limits';
import { clipMrkdwn, renderMessage, shareOf } from '../blocks/render';
import { lineBlockId } from '../core/list';
import type { ListLine } from '../core/notifier';
import type { MessageContent, ReaderContext } from '../templates/content';
import { formatPhrase, type Phrase, plainFormat } from '../templates/phrase';
import { draftSlackMessage, MARKUP } from '../templates/slack';
import { CHANGED } from './list-facts';
import { restOf } from './list-message';

/** `note` follows the link of an open line. */
export type DrawnLine = ListLine & { readonly note?: Phrase; readonly isChanged?: boolean };

type ListDrawing = {
  /** The key of the list's row. */
  readonly key: string;
  readonly opening: MessageContent;
  readonly lines: readonly DrawnLine[];
  /** How many lines didn't fit. */
  readonly more: number;
  /** Set if the list leads to App Home. */
  readonly home?: { readonly team: SlackTeamId; readonly appId: string };
};

/** What the buttons and the small print take of a message's characters. */
const RESERVED = { perLine: 15, perMessage: 200 };
const SHORT_TITLE_CHARS = 60;
const SHORTENED = 'Slack limits the length of a message, so some lines are shortened. Follow a link to see everything.';

/** Each line is a section, because no other block has room for a button. */
export function renderList({ key, opening, lines, more, home }: ListDrawing, reading: ReaderContext): Message {
  const draft = draftSlackMessage(opening, reading);
  const room =
    LIMITS.messageText - draft.spoken.join('').length - RESERVED.perMessage - lines.length * RESERVED.perLine;
  const whole = lines.map((each) => textOf(each, reading.people));
  const fits = whole.join('').length <= room && whole.every(({ length }) => length <= LIMITS.sectionText);
  const texts = fits ? whole : shortened(lines, reading.people, room);
  const facts = [...restOf(more), ...(fits ? [] : [SHORTENED])];
  const sections = texts.map(
    (text, index): KnownBlock => ({
      type: 'section',
      block_id: lineBlockId(key, index),
      text: mrkdwn(text),
      accessory: lines[index]?.button,
    }),
  );
  return renderMessage({
    ...draft,
    blocks: [
      ...sections,
      ...context(facts.map((each) => plain(each, RESERVED.perMessage))),
      ...(home ? [homeButton(home)] : []),
    ],
    spoken: [...draft.spoken, ...lines.map((each) => spokenOf(each, reading.people)), ...restOf(more)],
  });
}

/** Titles give way first, so that every line keeps its link and its state. */
function shortened(lines: readonly DrawnLine[], people: People, room: number): readonly string[] {
  const texts = lines.map((each) => textOf(each, people, SHORT_TITLE_CHARS));
  const share = Math.min(
    shareOf(
      texts.map(({ length }) => length),
      room,
    ),
    LIMITS.sectionText,
  );
  return texts.map((each) => withCodeClosed(clipMrkdwn(each, share - 1)));
}

/** Without its closing backtick, Slack would style a person's text that was cut. */
const withCodeClosed = (text: string): string =>
  text.replace(/<.*?>/g, '').split('`').length % 2 === 1 ? text : `${text}\``;

function textOf({ subject, state, note = [], isChanged }: DrawnLine, people: People, titleChars?: number): string {
  const write = (parts: Phrase): string =>
    formatPhrase(parts, { text: asText, person: (id) => personIn(people, id), time: slackDate });
  const name = escapeMrkdwn(oneLine(nameOfSubject(subject)) || 'Untitled', titleChars).replaceAll('|', '¦');
  // A page's address ends with its title, which Confluence doesn't need.
  const url = titleChars === undefined ? subject.url : subject.url.replace(/(\/pages\/\d+)\/.*$/, '$1');
  const status = state?.title.length ? `*${write(state.title)}*` : write(note);
  const first = [`<${escapeUrl(url)}|${name}>`, isChanged && `*${CHANGED}*`, status].filter(Boolean).join(' · ');
  return [first, ...(state?.lines ?? []).map(write)].filter(Boolean).join('\n');
}

/** mrkdwn has no escapes for styles, but shows code as it is. */
const asText = (text: string): string =>
  MARKUP.test(text.replaceAll('>', ''))
    ? `\`${escapeMrkdwn(oneLine(text)).replaceAll('`', 'ˋ')}\``
    : escapeMrkdwn(text);

function spokenOf({ subject, state, note = [], isChanged }: DrawnLine, people: People): string {
  const status = formatPhrase(state?.title ?? note, plainFormat(people, slackDate, escapeMrkdwn));
  return [escapeMrkdwn(oneLine(`${subject.key} ${subject.title}`), 100), isChanged && CHANGED, status]
    .filter(Boolean)
    .join(': ');
}

/** https://docs.slack.dev/interactivity/deep-linking */
const homeButton = ({ team, appId }: NonNullable<ListDrawing['home']>): KnownBlock =>
  actions([
    {
      type: 'button',
      action_id: 'open',
      text: label('Open in Home'),
      url: `slack://app?team=${team}&id=${appId}&tab=home`,
    },
  ]);
