import type { Instant, PersonId } from '../../base/shared/brand';
import { listParts } from '../../base/shared/format';
import { oneLine } from '../../clients/mail/text';
import type { Subject } from '../../site/subjects/core/model';
import { clip, stripInvisible } from '../blocks/limits';
import { type Phrase, phrase } from './phrase';

/** Undefined or empty if there is nothing to say; then a section such as `{{#due}}…{{/due}}` is left out. */
export type VariableValue = Phrase | undefined;

/** A variable that a template can use. The engine supplies its value as a `T`. */
export type Variable<T = never> = {
  /** Shown in the editor's list of variables. */
  readonly description: string;
  readonly example: Phrase | 'time' | 'past-time' | 'flag';
  /**
   * `content` is hidden from readers who may not see the subject. `comment` is also hidden in comments on the
   * subject, and in channels unless the site allows it.
   */
  readonly reveals?: 'content' | 'comment';
  /** The value is a person's words, which a message's body shows whole, with their lines. */
  readonly isTyped?: boolean;
  /** The value contains Baton's own wording, which stays in English even if the text is in another language. */
  readonly isEnglish?: boolean;
  /** The value lists people or quoted names, joined in the text's language. */
  readonly isList?: boolean;
  /** The value is a person, or an English phrase that refers to a person. */
  readonly isPerson?: boolean;
  readonly toPhrase: (value: T) => Phrase;
};

const MAX_LISTED = 3;
const COMMENT_CHARS = 300;

export const shortComment = (comment: string): string => clip(oneLine(comment), COMMENT_CHARS);

/** A person's words as one string, without blank lines. */
export const wholeWords = (typed: string): string =>
  stripInvisible(typed).split('\n').map(oneLine).filter(Boolean).join('\n');

/** A person, or a phrase such as "you" that replaces their name. */
type PersonOrPhrase = PersonId | Phrase;

const personPhrase = (who: PersonOrPhrase): Phrase => (typeof who === 'string' ? [{ person: who }] : who);

/** "A, B and C", or "A, B, C and 4 others". */
function formatList(all: readonly Phrase[], rest: string, conjunction?: 'and' | 'or'): Phrase {
  const shown =
    all.length > MAX_LISTED + 1 ? [...all.slice(0, MAX_LISTED), [`${all.length - MAX_LISTED} ${rest}`]] : all;
  return listParts(shown, { conjunction, serialComma: false }).flat();
}

const exampleList = (example: string): Phrase => example.split(/( and | or )/);

const text = (description: string, example: string): Variable<string | Phrase> => ({
  description,
  example: [example],
  toPhrase: (value) => phrase`${value}`,
});

const words = (description: string, example: string): Variable<string> => ({
  description,
  example: [example],
  reveals: 'content',
  isTyped: true,
  toPhrase: (value) => phrase`${wholeWords(value)}`,
});

export const variable = {
  text,
  /** Words or sentences that Baton writes. */
  english: (description: string, example: string): Variable<string | Phrase> => ({
    ...text(description, example),
    isEnglish: true,
  }),
  /** A list of people that the engine has already joined and shortened. */
  names: (description: string, example: string): Variable<string | Phrase> => ({
    ...text(description, example),
    example: exampleList(example),
    isList: true,
  }),
  count: (description: string, example: number): Variable<number> => ({
    description,
    example: [`${example}`],
    toPhrase: (count) => [`${count}`],
  }),
  /** Text from or about the subject. */
  content: (description: string, example: string): Variable<string | Phrase> => ({
    ...text(description, example),
    reveals: 'content',
  }),
  /** What a person typed about the subject, such as a question. */
  words,
  /** The comment that a person added to a decision. */
  comment: (description: string, example: string): Variable<string> => ({
    ...words(description, example),
    reveals: 'comment',
  }),
  person: (description: string, example: string): Variable<PersonOrPhrase> => ({
    description,
    example: [example],
    isPerson: true,
    toPhrase: personPhrase,
  }),
  people: (description: string, example: string): Variable<readonly PersonOrPhrase[]> => ({
    description,
    example: exampleList(example),
    isList: true,
    toPhrase: (all) => formatList(all.map(personPhrase), 'others'),
  }),
  /** A list of names, each in quotes. */
  list: (description: string, example: string, conjunction: 'and' | 'or' = 'and'): Variable<readonly string[]> => ({
    description,
    example: exampleList(example),
    isList: true,
    toPhrase: (all) =>
      formatList(
        all.map((each) => [`“${each}”`]),
        'more',
        conjunction,
      ),
  }),
  time: (description: string, example: 'time' | 'past-time' = 'time'): Variable<Instant | Phrase> => ({
    description,
    example,
    toPhrase: (at) => (typeof at === 'number' ? [{ at }] : at),
  }),
  /** Turns an optional section on or off. It is off in previews. */
  flag: (description: string): Variable<boolean> => ({
    description,
    example: 'flag',
    toPhrase: (isOn) => (isOn ? [''] : []),
  }),
};

export const fullNameOf = ({ key, title }: Pick<Subject, 'key' | 'title'>): string => `${key} ${title}`.trim();
