import { type ListStyle, shortListParts } from '../format';

/** Text that has account IDs in place of names. Each surface looks up the names and formats them in its own way. */
export type TextWithPeople = readonly (string | { readonly person: string })[];

export const peopleText = <Id extends string>(
  people: readonly Id[],
  style?: ListStyle,
): readonly (string | { readonly person: Id })[] =>
  shortListParts(
    people.map((person) => ({ person })),
    style,
  );
