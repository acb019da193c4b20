import { fieldTypeOf } from '../../../../base/shared/fields';
import { isSameName, nameKey, textKey } from '../../../../base/shared/names';
import { isCustomField } from '../changelog';
import { aliasFact } from '../fact-fields';
import type { SubjectFacts } from '../model';

/**
 * A *list value* is an option, a component, a version, a request type, or the like. Conditions and actions name it as
 * the admin typed it. Because it can be renamed, they keep its ID beside the name, in `valueIds`.
 */

export type ListValue = { readonly name: string; readonly id: string };

/** One name can have several IDs, because each space has its own components, for example. */
export type NamedListValues = {
  readonly field: string;
  readonly names: readonly string[];
  readonly saved: readonly ListValue[];
  /** The names that may be mistyped. Only a step's condition has any. */
  readonly unconfirmed?: readonly string[];
};

/** Whether a custom field has a list depends on its type, which its ID doesn't tell. */
export const mayHaveList = (field: string): boolean => isCustomField(field) || fieldTypeOf(field)?.list !== undefined;

/** Ignores the IDs of names that were taken out of the condition or action after they were saved. */
export function savedValuesOf(names: readonly string[], valueIds: readonly ListValue[] = []): readonly ListValue[] {
  if (valueIds.length === 0) return valueIds;
  const keys = new Set(names.map(nameKey));
  return valueIds.filter(({ name }) => keys.has(nameKey(name)));
}

/** The values that a work item has in a field. */
export function listValuesIn(facts: SubjectFacts, field: string): readonly ListValue[] {
  const fact = `field:${field}`;
  const ids = facts[`id:${fact}`] ?? [];
  const names = (facts[fact] ?? []).filter((text) => !facts[aliasFact(fact)]?.includes(text));
  // The two lists are in the same order, unless a value lacks its name or its ID.
  return names.length === ids.length ? ids.map((id, index) => ({ id, name: names[index] ?? '' })) : [];
}

/** Those of the names that have no saved ID. */
export const namesWithoutId = (names: readonly string[], saved: readonly ListValue[] | undefined): readonly string[] =>
  names.filter((name) => savedValuesOf([name], saved).length === 0);

/** Whether a work item's field has a value of this name. */
export const hasValueNamed = (facts: SubjectFacts, field: string, name: string): boolean =>
  facts[`field:${field}`]?.some((text) => textKey(text) === textKey(name)) ?? false;

/** Keeps a stored condition small, even if hundreds of spaces have a value of the same name. */
const MAX_SAVED = 500;

/** Adds the IDs of those `found` values that have one of the names. Returns `named` itself if none is new. */
export function withFoundIds(named: NamedListValues, found: readonly ListValue[]): NamedListValues {
  const savedIds = new Set(named.saved.map(({ id }) => id));
  const added = uniqueById(savedValuesOf(named.names, found)).filter(({ id }) => !savedIds.has(id));
  if (added.length === 0 || named.saved.length >= MAX_SAVED) return named;
  return { ...named, saved: [...named.saved, ...added].slice(0, MAX_SAVED) };
}

export const uniqueById = (values: readonly ListValue[]): readonly ListValue[] => [
  ...new Map(values.map((value) => [value.id, value])).values(),
];

/** The saved values that Jira now has under another name, with that name. */
export const renamedAmong = ({ saved }: NamedListValues, current: readonly ListValue[]): readonly ListValue[] =>
  current.filter((value) => saved.some(({ id, name }) => id === value.id && !isSameName(name, value.name)));

/**
 * Puts the present names in place of the old ones, as far as that changes nothing about what matches. If SHOP's
 * "Payments" becomes "Billing", and another space has a "Billing" of its own, the old name stays, and its ID matches.
 * `isUnused` says whether a name is certain to stand for no other value.
 */
export function withCurrentNames(
  named: NamedListValues,
  current: readonly ListValue[],
  isUnused: (name: string) => boolean,
): NamedListValues {
  const savedIds = new Set(named.saved.map(({ id }) => id));
  const isNameOfOther = (name: string) => current.some((each) => isSameName(each.name, name) && !savedIds.has(each.id));
  const renamed = renamedAmong(named, current).filter(({ name }) => !isNameOfOther(name));
  if (renamed.length === 0) return named;

  const presentOf = (value: ListValue): ListValue => renamed.find(({ id }) => id === value.id) ?? value;
  const saved = named.saved.map(presentOf);
  const names = named.names.flatMap((name) => {
    const presentNames = savedValuesOf([name], named.saved).map((value) => presentOf(value).name);
    const wasReplaced = presentNames.length > 0 && isUnused(name);
    return wasReplaced ? presentNames : [name, ...presentNames];
  });
  const distinctNames = names.filter((name, index) => names.findIndex((each) => isSameName(each, name)) === index);
  return { ...named, names: distinctNames, saved };
}

/** Names and IDs of which Jira says that no space has them. */
export type GoneValues = { readonly names: readonly string[]; readonly ids: readonly string[] };

/** The names that stand for nothing, because they were mistyped, or their values were deleted. */
export const goneNamesIn = ({ names, saved }: NamedListValues, gone: GoneValues): readonly string[] =>
  names.filter(
    (name) => gone.names.includes(name) && savedValuesOf([name], saved).every(({ id }) => gone.ids.includes(id)),
  );
