import { type Instant, isExternal, type PersonId, toPersonId } from '../../base/shared/brand';
import { formatterFor, formatUtc } from '../../base/time/instant';
import type { People } from '../../site/people/core/model';
import { dateElement } from '../blocks/elements';
import type { Format, Phrase, PhrasePart } from './phrase';

// Keeps English words out of variable values when a site's text is in another language.

/** The placeholder for an unknown or withheld name. Unlike "a colleague", it works in every language. */
export const UNNAMED = '…';

const NUMERIC_SLACK_DATE = '{date_num} {time}';

export function isLanguage(tag: string): boolean {
  try {
    return Intl.DateTimeFormat.supportedLocalesOf(tag).length > 0;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

function conjunctionIn(language: string, type: 'conjunction' | 'disjunction'): string {
  const parts = new Intl.ListFormat(language, { type }).formatToParts(['a', 'b']);
  return parts.find((part) => part.type === 'literal')?.value ?? ', ';
}

/**
 * Translates the words that join a list, and shortens "4 others" to "+4". The items themselves are people or quoted
 * names, so they can't be mistaken for either.
 */
export const listIn = (language: string, list: Phrase): Phrase =>
  list.map((part) => {
    if (typeof part !== 'string') return part;
    if (part === ' and ') return conjunctionIn(language, 'conjunction');
    if (part === ' or ') return conjunctionIn(language, 'disjunction');
    return part.replace(/^(\d+) [a-z ]+$/, '+$1');
  });

/** The exact words that the engines supply in place of a person. */
const UNKNOWN_PEOPLE = ['An approver', 'the assignee'];

/** Replaces "you" with the reader's name, and words for an unknown person with `UNNAMED`. */
export const replacePersonPlaceholders = (person: Phrase, reader: PersonId | undefined): Phrase =>
  person.map((part) => {
    if (typeof part !== 'string') return part;
    if (/^you$/i.test(part)) return reader === undefined ? UNNAMED : { person: reader };
    return UNKNOWN_PEOPLE.includes(part) ? UNNAMED : part;
  });

type LanguageContext = {
  readonly language: string;
  readonly timeZone?: string;
  readonly people?: People;
  /** True in the body of a Slack message, where Slack shows mentions, and times in each reader's zone. */
  readonly isRichText: boolean;
};

const timeIn = ({ language, timeZone = 'UTC' }: LanguageContext, at: Instant): string =>
  `${formatterFor(language, { dateStyle: 'medium', timeStyle: 'short', timeZone }).format(at)} ${timeZone}`;

function canShowName({ people, isRichText }: LanguageContext, id: PersonId): boolean {
  if (isExternal(id)) return true;
  const person = people?.get(id);
  return Boolean(person?.name) || (isRichText && person?.slack.type === 'user');
}

/**
 * Adapts one part of a value to the language: dates and times lose their English words, and a person without a known
 * name becomes `UNNAMED`.
 */
export function partIn(context: LanguageContext, part: PhrasePart): PhrasePart {
  if (typeof part === 'string') return part;
  if ('person' in part) return canShowName(context, toPersonId(part.person)) ? part : UNNAMED;
  return context.isRichText ? { at: part.at, slackFormat: NUMERIC_SLACK_DATE } : timeIn(context, part.at);
}

/** A time in a Slack message where Slack can't format it, such as in the text of a link. */
export const plainTime: Format['time'] = (at, slackFormat) =>
  slackFormat === undefined ? formatUtc(at) : (dateElement(at).fallback ?? '');
