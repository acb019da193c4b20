import type { ReactNode } from 'react';
import type { Phrase, QuotedReason } from '../../../../src/assignments/panel/contract';
import type { PeopleNames } from '../people/people';
import { formatInstant } from '../ui/dates';

export const phraseText = (phrase: Phrase, people: PeopleNames, format = formatInstant): string =>
  phrase
    .map((part) => {
      if (typeof part === 'string') return part;
      return 'person' in part ? people.nameOf(part.person) : format(part.at);
    })
    .join('');

export const PhraseText = ({ phrase, people }: { phrase: Phrase; people: PeopleNames }): ReactNode =>
  phraseText(phrase, people);

export const peopleInDetails = (details: readonly Phrase[], reasons: readonly QuotedReason[] = []): readonly string[] =>
  [...details, ...reasons.map(({ label }) => label)]
    .flat()
    .flatMap((part) => (typeof part === 'object' && 'person' in part ? part.person : []));

type QuotesProps = { reasons: readonly QuotedReason[] | undefined; people: PeopleNames };

export const ReasonQuotes = ({ reasons, people }: QuotesProps): ReactNode =>
  reasons?.map((reason) => (
    <blockquote key={JSON.stringify(reason)}>
      <p className="subtle">{phraseText(reason.label, people)}</p>
      <p dir="auto">{reason.text}</p>
    </blockquote>
  ));

export const DetailLines = ({ details, people }: { details: readonly Phrase[]; people: PeopleNames }): ReactNode =>
  details.map((phrase) => (
    <p key={JSON.stringify(phrase)} className="secondary">
      <PhraseText phrase={phrase} people={people} />
    </p>
  ));
