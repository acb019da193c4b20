import type { Sentence } from '../../delivery/core/inbox';
import type { People } from '../../people/core/model';
import { type AccountId, type Instant, toAccountId } from '../../shared/brand';
import type { Phrase } from '../api/panel-contract';

/** Writes a phrase like a template: phrase`${{ person }} accepted on ${{ at }}.` */
export const phrase = (literals: TemplateStringsArray, ...holes: readonly (Phrase | Phrase[number])[]): Phrase =>
  literals.flatMap((literal, index) => [literal, holes[index] ?? ''].flat()).filter((part) => part !== '');

/** How a surface writes the parts of a phrase. */
export type Format = {
  text(text: string): string;
  person(id: AccountId): string;
  time(at: Instant): string;
};

export const written = (parts: Phrase, format: Format): string =>
  parts
    .map((part) => {
      if (typeof part === 'string') return format.text(part);
      return 'person' in part ? format.person(toAccountId(part.person)) : format.time(part.at);
    })
    .join('');

export const accountsNamed = (parts: Phrase): readonly AccountId[] =>
  parts.flatMap((part) => (typeof part !== 'string' && 'person' in part ? [toAccountId(part.person)] : []));

export const toSentence =
  (parts: Phrase, time: Format['time']): Sentence =>
  (person, text) =>
    written(parts, { person, text, time });

/** Names instead of mentions, for email and screen readers. */
export const plainFormat = (people: People, time: Format['time'], text: Format['text'] = String): Format => ({
  text,
  person: (id) => text(people.get(id)?.name ?? 'a colleague'),
  time,
});
