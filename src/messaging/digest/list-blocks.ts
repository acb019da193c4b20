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
import { moreLinesNote } from './list-message';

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
const SPOKEN_TITLE_CHARS = 100;
const BACKTICK = '`';
const SHORTENED = 'Slack limits the length of a message, so some lines are shortened. Follow a link to see everything.';

/** Each line is a section, because no other block has room for a button. */
export function renderList({ key, opening, lines, more, home }: ListDrawing, reading: ReaderContext): Message {
  const draft = draftSlackMessage(opening, reading);
  const charsForLines =
    LIMITS.messageText - draft.spoken.join('').length - RESERVED.perMessage - lines.length * RESERVED.perLine;
  const fullTexts = lines.map((line) => lineText(line, reading.people));
  const fits =
    fullTexts.join('').length <= charsForLines && fullTexts.every(({ length }) => length <= LIMITS.sectionText);
  const texts = fits ? fullTexts : shortenLines(lines, reading.people, charsForLines);
  const smallPrint = [...moreLinesNote(more), ...(fits ? [] : [SHORTENED])];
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
      ...context(smallPrint.map((note) => plain(note, RESERVED.perMessage))),
      ...(home ? [homeButton(home)] : []),
    ],
    spoken: [...draft.spoken, ...lines.map((line) => spokenOf(line, reading.people)), ...moreLinesNote(more)],
  });
}

/** Shortens the titles first, so that every line keeps its link and its state. Then cuts the longest lines. */
function shortenLines(lines: readonly DrawnLine[], people: People, charsForLines: number): readonly string[] {
  const texts = lines.map((line) => lineText(line, people, SHORT_TITLE_CHARS));
  const maxLineChars = Math.min(
    shareOf(
      texts.map(({ length }) => length),
      charsForLines,
    ),
    LIMITS.sectionText,
  );
  return texts.map((text) => withCodeClosed(clipMrkdwn(text, maxLineChars - BACKTICK.length)));
}

/** Without its closing backtick, Slack would style a person's text that was cut. */
function withCodeClosed(text: string): string {
  const withoutLinks = text.replace(/<.*?>/g, '');
  const backticks = withoutLinks.split(BACKTICK).length - 1;
  return backticks % 2 === 0 ? text : `${text}${BACKTICK}`;
}

/**
 * The link to the subject, followed by a closed line's state or an open line's note. `titleChars` shortens the link.
 */
function lineText({ subject, state, note = [], isChanged }: DrawnLine, people: People, titleChars?: number): string {
  const toMrkdwn = (parts: Phrase): string =>
    formatPhrase(parts, { text: asText, person: (id) => personIn(people, id), time: slackDate });
  const name = escapeMrkdwn(oneLine(nameOfSubject(subject)) || 'Untitled', titleChars).replaceAll('|', '¦');
  // A page's address ends with its title, which Confluence doesn't need.
  const url = titleChars === undefined ? subject.url : subject.url.replace(/(\/pages\/\d+)\/.*$/, '$1');
  const status = state?.title.length ? `*${toMrkdwn(state.title)}*` : toMrkdwn(note);
  const heading = [`<${escapeUrl(url)}|${name}>`, isChanged && `*${CHANGED}*`, status].filter(Boolean).join(' · ');
  return [heading, ...(state?.lines ?? []).map(toMrkdwn)].filter(Boolean).join('\n');
}

/** Keeps Slack from styling a text. mrkdwn can't escape `*` or `_`, so a text with such markup is shown as code. */
function asText(text: string): string {
  const hasStyleMarkup = MARKUP.test(text.replaceAll('>', ''));
  if (!hasStyleMarkup) return escapeMrkdwn(text);
  // A backtick would end the code early, so it becomes a look-alike.
  const code = escapeMrkdwn(oneLine(text)).replaceAll(BACKTICK, 'ˋ');
  return `${BACKTICK}${code}${BACKTICK}`;
}

/** The line as screen readers get it. */
function spokenOf({ subject, state, note = [], isChanged }: DrawnLine, people: People): string {
  const status = formatPhrase(state?.title ?? note, plainFormat(people, slackDate, escapeMrkdwn));
  return [escapeMrkdwn(oneLine(`${subject.key} ${subject.title}`), SPOKEN_TITLE_CHARS), isChanged && CHANGED, status]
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
