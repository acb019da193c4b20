import type {
  ActionsBlock,
  Button,
  ContextBlock,
  HeaderBlock,
  KnownBlock,
  MrkdwnElement,
  Overflow,
  PlainTextElement,
  RichTextDate,
  SectionBlock,
} from '@slack/types';
import { emailOf, type Instant, isExternal, type PersonId, type SlackTeamId } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import type { Subject } from '../../site/subjects/core/model';
import type { OpenItem, Sentence } from '../core/inbox';
import { MORE } from './actions';
import { clip, escapeMrkdwn, LIMITS } from './limits';
import { A_COLLEAGUE, capitalizeUnnamedIn } from './unnamed';

/** The building blocks of Baton's messages. Text written by users is either sent as plain text or escaped. */
export const header = (text: string): HeaderBlock => ({ type: 'header', text: plain(text, LIMITS.headerText) });
export const label = (text: string): PlainTextElement => ({ type: 'plain_text', text });
export const mrkdwn = (text: string): MrkdwnElement => ({ type: 'mrkdwn', text, verbatim: true });
export const plain = (text: string, maxChars: number): PlainTextElement => ({
  type: 'plain_text',
  text: clip(text, maxChars),
  emoji: false,
});
export const section = (text: string): SectionBlock => ({ type: 'section', text: plain(text, LIMITS.sectionText) });
export const mrkdwnSection = (text: string): SectionBlock => ({
  type: 'section',
  text: mrkdwn(clip(text, LIMITS.sectionText)),
});

export const actions = (elements: ActionsBlock['elements']): ActionsBlock => ({ type: 'actions', elements });

/** A menu option has only one value, so that value holds both the button's action ID and its token. */
export const menuOf = (buttons: readonly Button[]): Overflow => ({
  type: 'overflow',
  action_id: MORE,
  options: buttons
    .slice(0, LIMITS.menuOptions)
    .map(({ text, action_id, value }) => ({ text, value: `${action_id} ${value}` })),
});

/** At most ten elements fit into one context block. */
export const context = (elements: ContextBlock['elements']): KnownBlock[] =>
  elements.length === 0 ? [] : [{ type: 'context', elements: elements.slice(0, LIMITS.contextElements) }];

/** Pages and hidden subjects have no key, only a title. */
export const nameOfSubject = ({ key, title }: Subject) => (key === '' ? title : `${key} · ${title}`);
/** The subject's name for use within a sentence. */
export const shortNameOf = ({ kind, key, title }: Subject) =>
  key === '' && kind === 'page' ? `“${clip(title, 80)}”` : key || title;
export const productOf = ({ kind }: Subject) => (kind === 'page' ? 'Confluence' : 'Jira');

/** Escapes characters that would end the link or start another. */
export const escapeUrl = (url: string): string => url.replace(/[<>|\s]/g, encodeURIComponent).replaceAll('&', '&amp;');

export function linkToSubject({ subject, title }: Pick<OpenItem, 'subject' | 'title'>): string {
  const name = escapeMrkdwn(nameOfSubject(subject) || title, 100).replaceAll('|', '¦');
  return `<${escapeUrl(subject.url)}|${name}>`;
}

/** A mention if the person has a Slack user, otherwise the name. */
export function personIn(people: People, id: PersonId): string {
  if (isExternal(id)) return escapeMrkdwn(emailOf(id), 80);
  const person = people.get(id);
  if (person?.slack.type === 'user') return `<@${person.slack.user}>`;
  return person?.name === undefined ? A_COLLEAGUE : escapeMrkdwn(person.name, 80);
}

export const sentenceIn = (people: People, sentence: Sentence, quoteChars = 500): string =>
  capitalizeUnnamedIn(
    sentence(
      (id) => personIn(people, id),
      (text) => escapeMrkdwn(text, quoteChars),
    ),
  );

/** Removes the Slack users of other workspaces, because mentioning them wouldn't work in this one. */
export const peopleInWorkspace = (team: SlackTeamId | undefined, people: People): People =>
  new Map(
    [...people].map(([id, person]) => {
      const { slack } = person;
      const isHere = slack.type !== 'user' || slack.team === team;
      return [id, isHere ? person : { ...person, slack: { type: 'none', reason: 'slack-elsewhere' } }];
    }),
  );

/** A plain name for screen readers and notifications, where a mention would be read out as an ID. */
export function spokenName(people: People, id: PersonId): string | undefined {
  return isExternal(id) ? emailOf(id) : people.get(id)?.name;
}

export const slackDate = (at: Instant, pattern?: string): string => dateMarkup(at, pattern);

/**
 * Formats a day using noon, because Slack shows dates in the device's time zone, where midnight may fall on a different
 * day.
 */
export const dayStartingAt = (midnight: Instant): string =>
  dateMarkup(midnight + 12 * 3_600_000, '{date_short_pretty}');

/** Formats the last day of a period. Subtracts a second, because midnight would show as the next day. */
export const untilDayOf = (at: Instant): string => `until the end of ${dateMarkup(at - 1_000, '{date_short_pretty}')}`;

export function dateElement(at: Instant, format = '{date_short_pretty} at {time}'): RichTextDate {
  const utc = new Date(at).toISOString().slice(0, 16).replace('T', ' ');
  return { type: 'date', timestamp: Math.floor(at / 1_000), format, fallback: `${utc} UTC` };
}

function dateMarkup(at: Instant, pattern?: string): string {
  const { timestamp, format, fallback } = dateElement(at, pattern);
  return `<!date^${timestamp}^${format}|${fallback}>`;
}
