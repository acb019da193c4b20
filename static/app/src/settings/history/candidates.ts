import type { AccountView, PeopleMatches, SubjectMatch } from '../../../../../src/app/contract';
import { isSameName } from '../../../../../src/base/shared/names';
import { fullNameOf } from '../../people/account';
import { toExternal } from '../../people/person';
import type { HistorySearch } from './address';

type FoundPerson = { id: string; name: string; kind: AccountView['status'] | 'external' };

/** A possible match, with a search that identifies it uniquely. It has a `subject`, or else says its `kind`. */
export type SearchSuggestion = {
  name: string;
  kind?: FoundPerson['kind'] | 'channel';
  subject?: SubjectMatch;
  search: HistorySearch;
};

export const isCorrelation = (text: string): boolean => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);

/** A link, a work item's key, or a page's ID, none of which can be a person's name. */
export const isReference = (text: string): boolean => /^(https?:\S+|[a-z]\w*-\d+|\d+)$/i.test(text);

export const peopleIn = ({ accounts, addresses }: PeopleMatches): readonly FoundPerson[] => [
  ...accounts.map((each) => ({ id: each.accountId, name: fullNameOf(each), kind: each.status })),
  ...addresses.map((name) => ({ id: toExternal(name).accountId, name, kind: 'external' as const })),
];

export const toCandidates = (subjects: readonly SubjectMatch[], people: readonly FoundPerson[]): SearchSuggestion[] => [
  ...people.map(({ id, name, kind }) => ({ name, kind, search: { q: undefined, page: undefined, person: id } })),
  ...subjects.map((subject) => ({
    name: subject.name,
    subject,
    search: subject.kind === 'page' ? { q: subject.name, page: subject.query } : { q: subject.query, page: undefined },
  })),
];

/** Finds a channel whose name was typed without its `#`. */
export const channelsNamed = (text: string, channels: readonly { name: string }[]): SearchSuggestion[] =>
  channels
    .filter(({ name }) => isSameName(name, text))
    .slice(0, 1)
    .map(({ name }) => ({ name: `#${name}`, kind: 'channel', search: { q: `#${name}`, page: undefined } }));

/** The only candidate, or else the only one whose whole name or title was typed. An address never wins over its account. */
export function soleMatch(candidates: readonly SearchSuggestion[], text: string): SearchSuggestion | undefined {
  const exact = candidates.filter(
    ({ name, kind, subject }) =>
      kind !== 'external' &&
      (kind === 'channel' || isSameName(name, text) || (subject && isSameName(name, `${subject.query} ${text}`))),
  );
  return [candidates, exact].find(({ length }) => length === 1)?.[0];
}

/**
 * Moves a name to the person field, and replaces a page ID or link with the page's title. Other text stays as typed.
 */
export function correctionOf(
  { q = '', page }: HistorySearch,
  { subject, search }: SearchSuggestion,
): HistorySearch | undefined {
  const isReplaced = subject === undefined || isReference(q || (page ?? ''));
  return isReplaced && search.q !== q ? search : undefined;
}
