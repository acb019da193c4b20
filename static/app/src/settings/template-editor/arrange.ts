import type { TemplateView } from '../../../../../src/app/contract';
import { searchKey } from '../../../../../src/base/shared/names';

type All = readonly TemplateView[];

export const isEdited = ({ custom, confluence }: TemplateView): boolean => (custom ?? confluence?.custom) !== undefined;

/** The special cases of a message, under their short names. */
export const casesOf = ({ cases = [] }: TemplateView, all: All): readonly (TemplateView & { isEndState: boolean })[] =>
  cases.flatMap((special) => all.flatMap((each) => (each.id === special.id ? [{ ...each, ...special }] : [])));

/** Returns the message that a special case stands under, or the template itself otherwise. */
export const parentOf = (template: TemplateView, all: All): TemplateView =>
  all.find(({ cases }) => cases?.some(({ id }) => id === template.id)) ?? template;

/** Returns the main messages and the groups of other messages. Special cases and retired texts are in neither. */
export function arrange(all: All): { main: All; groups: readonly { name: string; templates: All }[] } {
  const groups = [...new Set(all.map(({ group }) => group))].map((name) => ({
    name,
    templates: all.filter((each) => each.group === name && !each.isRetired && parentOf(each, all) === each),
  }));
  return {
    main: groups.flatMap(({ templates }) =>
      templates.filter(({ main }) => main).sort((one, other) => (one.main?.rank ?? 0) - (other.main?.rank ?? 0)),
    ),
    groups: groups
      .map(({ name, templates }) => ({ name, templates: templates.filter(({ main }) => !main) }))
      .filter(({ templates }) => templates.length > 0),
  };
}

const searchable = (text: string): string => searchKey(text).replaceAll('’', "'");

/** Whether every word of the search is in one of the template's names or texts. A retired text never matches. */
export function matches(template: TemplateView, search: string, all: All): boolean {
  if (template.isRetired) return false;
  const { id, group, name, reader, title, example, custom, standard, confluence } = template;
  const parent = parentOf(template, all);
  const shortName = parent.cases?.find((each) => each.id === id)?.name;
  const sources = [custom ?? standard, custom?.email, confluence?.custom, confluence?.custom?.email].flatMap((text) =>
    text === undefined ? [] : [text.label, text.body],
  );
  const words = searchable([group, parent.name, shortName, name, reader, title, example, ...sources].join(' '));
  return searchable(search)
    .split(/\s+/)
    .every((word) => words.includes(word));
}

/** The template whose edited text this one uses in the product, if it has none of its own. */
export function followedBy(template: TemplateView, all: All, isConfluence: boolean): TemplateView | undefined {
  const hasText = (each: TemplateView): boolean => (isConfluence ? isEdited(each) : each.custom !== undefined);
  return hasText(template) ? undefined : all.find((each) => each.id === template.follows && hasText(each));
}
