import type { PeopleNames } from '../people/people';
import { listTexts as texts } from '../texts/lists';

const MAX_NAMED = 3;

/** Shortens a long list of people, so that it fits in a cell. */
export function namesOf(ids: readonly string[], { nameOf }: Pick<PeopleNames, 'nameOf'>): string {
  const named = ids.length > MAX_NAMED ? ids.slice(0, MAX_NAMED - 1) : ids;
  const names = named.map(nameOf).join(', ');
  return named === ids ? names : texts.andMore(names, ids.length - named.length);
}

export const joined = (...parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');
