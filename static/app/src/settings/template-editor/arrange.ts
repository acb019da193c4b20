import type { TemplateView } from '../../../../../src/app/contract';

type All = readonly TemplateView[];

export const isEdited = ({ custom, confluence }: TemplateView): boolean => (custom ?? confluence?.custom) !== undefined;

/** The special cases of a main message, under their short names. */
export const casesOf = ({ main }: TemplateView, all: All): All =>
  (main?.cases ?? []).flatMap(({ id, name }) => all.flatMap((each) => (each.id === id ? [{ ...each, name }] : [])));

/** Returns the main message for a special case, or the template itself otherwise. */
export const mainOf = (template: TemplateView, all: All): TemplateView =>
  all.find(({ main }) => main?.cases.some(({ id }) => id === template.id)) ?? template;

/** Splits the templates into the main messages and groups of other messages. Special cases are in neither. */
export function arrange(all: All): { main: All; groups: readonly { name: string; templates: All }[] } {
  const groups = [...new Set(all.map(({ group }) => group))].map((name) => ({
    name,
    templates: all.filter(({ group }) => group === name),
  }));
  return {
    main: groups.flatMap(({ templates }) =>
      templates.filter(({ main }) => main).sort((one, other) => (one.main?.rank ?? 0) - (other.main?.rank ?? 0)),
    ),
    groups: groups
      .map(({ name, templates }) => ({ name, templates: templates.filter((each) => !mainOf(each, all).main) }))
      .filter(({ templates }) => templates.length > 0),
  };
}

const searchable = (text: string): string => text.normalize().replaceAll('’', "'").toLowerCase();

/** Whether every word of the search is in one of the template's names or texts. */
export function matches(template: TemplateView, search: string, all: All): boolean {
  const { id, group, name, reader, title, example, custom, standard, confluence } = template;
  const parent = mainOf(template, all);
  const shortName = parent.main?.cases.find((each) => each.id === id)?.name;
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
