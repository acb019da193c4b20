import { type AccountId, accountsAmong, type Instant, type PersonId, toPersonId } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import { spokenName } from '../blocks/elements';
import { A_COLLEAGUE, capitalizeUnnamed } from '../blocks/unnamed';
import type { Sentence } from '../core/inbox';
import type { Phrase, PhrasePart } from '../core/phrase';

/**
 * A phrase is a list of texts, people, and times, such as `[{ person }, ' accepted']`. People and times stay
 * unformatted, so that Slack can show a mention where an email shows a name.
 */

export type { Phrase, PhrasePart };

/** Builds a phrase from a template literal: phrase`${{ person }} accepted on ${{ at }}.` */
export const phrase = (literals: TemplateStringsArray, ...values: readonly (Phrase | PhrasePart)[]): Phrase =>
  literals.flatMap((literal, index) => [literal, values[index] ?? ''].flat()).filter((part) => part !== '');

export const joinPhrases = (phrases: readonly Phrase[], separator: string): Phrase =>
  phrases.flatMap((parts, index) => (index === 0 ? parts : [separator, ...parts]));

/** How a surface formats the parts of a phrase. */
export type Format<T = string> = {
  text(text: string): T;
  person(id: PersonId): T;
  time(at: Instant, slackFormat?: string): T;
};

export function formatPart<T>(part: PhrasePart, format: Format<T>): T {
  if (typeof part === 'string') return format.text(part);
  if ('person' in part) return format.person(toPersonId(part.person));
  return format.time(part.at, part.slackFormat);
}

export const formatParts = (parts: Phrase, format: Format): readonly string[] =>
  capitalizeUnnamed(parts.map((part) => formatPart(part, format)));

export const formatPhrase = (parts: Phrase, format: Format): string => formatParts(parts, format).join('');

export const accountsNamed = (parts: Phrase): readonly AccountId[] => [
  ...new Set(
    parts.flatMap((part) =>
      formatPart<AccountId[]>(part, { text: () => [], time: () => [], person: (id) => accountsAmong([id]) }),
    ),
  ),
];

export const toSentence =
  (parts: Phrase, time: Format['time']): Sentence =>
  (person, text) =>
    formatPhrase(parts, { person, text, time });

export const nameIn = (people: People, id: PersonId): string => spokenName(people, id) || A_COLLEAGUE;

/** Uses names instead of mentions, for email and screen readers. */
export const plainFormat = (people: People, time: Format['time'], text: Format['text'] = String): Format => ({
  text,
  person: (id) => text(nameIn(people, id)),
  time,
});
