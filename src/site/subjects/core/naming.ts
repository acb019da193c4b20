import { nameKey } from '../../../base/shared/names';
import { type Condition, spacesNamedBy } from './condition';
import { fieldOf } from './fact-fields';
import type { Effect, SubjectFacts } from './model';
import type { NamedSpaces, SPACE_FACT } from './spaces';
import {
  hasValueNamed,
  type ListValue,
  listValuesIn,
  mayHaveList,
  type NamedListValues,
  namesWithoutId,
  savedValuesOf,
  uniqueById,
  withFoundIds,
} from './values/list-values';

/**
 * Admins refer to statuses, options, and the like by name, but names get translated and changed. So conditions and
 * actions store the matching IDs next to them. Each stored shape has one `MapIds` function that visits all such places,
 * and the functions here use it to list the names, and to fill in or remove the IDs.
 */

/** Jira translates the values of these fields, so they can be identified only by ID. */
export const TRANSLATED_FIELDS = ['issuetype', 'status', 'priority', 'resolution'] as const;
export type TranslatedField = (typeof TRANSLATED_FIELDS)[number];

export const isTranslated = (field: string | undefined): field is TranslatedField =>
  TRANSLATED_FIELDS.some((each) => each === field);

/** A space and a parent go by ID too, because their text is a key, which changes when the space's key does. */
export const isComparedById = (field: string): boolean =>
  isTranslated(field) || field === 'project' || field === 'parent';

/** The values of a translated field that a definition or a rule refers to by name. */
export type NamedValues = {
  readonly field: TranslatedField;
  readonly names: readonly string[];
  readonly ids: readonly string[];
};

export type IdResolver = (naming: NamedValues) => readonly string[];

export type SpaceMapper = (named: NamedSpaces) => NamedSpaces;

export type ListMapper = (named: NamedListValues) => NamedListValues;

/**
 * Copies a value, and replaces the IDs in each of its `NamedValues`. Its spaces stay unless `toSpaces` is given, and its
 * list values unless `toList` is.
 */
export type MapIds<T> = (value: T, toIds: IdResolver, toSpaces?: SpaceMapper, toList?: ListMapper) => T;

export const mapConditionIds: MapIds<Condition> = (condition, toIds, toSpaces, toList) => {
  switch (condition.op) {
    case 'all':
    case 'any':
      return { ...condition, of: condition.of.map((part) => mapConditionIds(part, toIds, toSpaces, toList)) };
    case 'not':
      return { ...condition, of: mapConditionIds(condition.of, toIds, toSpaces, toList) };
    case 'is': {
      const named = spacesNamedBy(condition);
      const spaces = named && toSpaces?.(named);
      const setsOrClearsSpaceIds = spaces !== undefined && Boolean(spaces.ids ?? condition.spaceIds);
      const next = setsOrClearsSpaceIds ? { ...condition, values: spaces.keys, spaceIds: spaces.ids } : condition;
      const field = fieldOf(condition.fact);
      const list = mapList(next, field, next.values, toList);
      const mapped = list
        ? { ...next, values: list.names, valueIds: list.valueIds, unconfirmed: list.unconfirmed }
        : next;
      return withIds(mapped, field, condition.values, toIds);
    }
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'above':
    case 'below':
      return condition;
  }
};

export const mapEffectIds: MapIds<Effect> = (effect, toIds, _toSpaces, toList) => {
  switch (effect.type) {
    case 'transition':
      return withIds(effect, 'status', [effect.to], toIds);
    case 'set-field': {
      // A blank value clears the field.
      const names = effect.value.trim() === '' ? [] : [effect.value];
      const list = mapList(effect, effect.field, names, toList);
      // The action writes one value, so it stays as it is if its name has come to stand for two.
      const isSingle = list !== undefined && list.names.length <= 1;
      const mapped = isSingle ? { ...effect, value: list.names[0] ?? effect.value, valueIds: list.valueIds } : effect;
      return withIds(mapped, effect.field, names, toIds);
    }
    case 'add-label':
    case 'comment':
      return effect;
  }
};

type StoredList = { readonly valueIds?: readonly ListValue[]; readonly unconfirmed?: readonly string[] };

/** Undefined if there is nothing to change. */
function mapList(
  { valueIds, unconfirmed }: StoredList,
  field: string | undefined,
  names: readonly string[],
  toList: ListMapper | undefined,
): (StoredList & { readonly names: readonly string[] }) | undefined {
  if (toList === undefined) return undefined;
  const hasList = field !== undefined && mayHaveList(field) && names.length > 0;
  const next: Omit<NamedListValues, 'field'> = hasList
    ? toList({ field, names, saved: savedValuesOf(names, valueIds), unconfirmed })
    : { names, saved: [] };
  // An ID confirms its name.
  const inDoubt = namesWithoutId(next.unconfirmed ?? [], next.saved);
  const stillUnconfirmed = inDoubt.length === 0 ? undefined : inDoubt;
  if (next.saved.length > 0) return { names: next.names, valueIds: next.saved, unconfirmed: stillUnconfirmed };
  return (valueIds ?? unconfirmed ?? stillUnconfirmed) && { names, unconfirmed: stillUnconfirmed };
}

function withIds<T extends { readonly ids?: readonly string[] }>(
  conditionOrAction: T,
  field: string | undefined,
  names: readonly string[],
  toIds: IdResolver,
): T {
  const ids = isTranslated(field) ? [...new Set(toIds({ field, names, ids: conditionOrAction.ids ?? [] }))] : [];
  if (ids.length > 0) return { ...conditionOrAction, ids };
  return conditionOrAction.ids === undefined ? conditionOrAction : { ...conditionOrAction, ids: undefined };
}

export function namedValuesIn<T>(value: T, mapIds: MapIds<T>): readonly NamedValues[] {
  const namings: NamedValues[] = [];
  mapIds(value, (naming) => {
    namings.push(naming);
    return [];
  });
  return namings;
}

export const fieldsIn = <T>(value: T, mapIds: MapIds<T>): readonly TranslatedField[] => [
  ...new Set(namedValuesIn(value, mapIds).map(({ field }) => field)),
];

/** Replaces the spaces, and leaves all other IDs as they are. */
export const mapSpaces = <T>(value: T, mapIds: MapIds<T>, toSpaces: SpaceMapper): T =>
  mapIds(value, ({ ids }) => ids, toSpaces);

export function namedSpacesIn<T>(value: T, mapIds: MapIds<T>): readonly NamedSpaces[] {
  const all: NamedSpaces[] = [];
  mapSpaces(value, mapIds, (named) => {
    all.push(named);
    return named;
  });
  return all;
}

/** Replaces the list values, and leaves all other IDs as they are. */
export const mapListValues = <T>(value: T, mapIds: MapIds<T>, toList: ListMapper): T =>
  mapIds(value, ({ ids }) => ids, undefined, toList);

export function namedListValuesIn<T>(value: T, mapIds: MapIds<T>): readonly NamedListValues[] {
  const all: NamedListValues[] = [];
  mapListValues(value, mapIds, (named) => {
    all.push(named);
    return named;
  });
  return all;
}

/**
 * Adds the IDs that these work items show for the names. That is the only source for a value that Baton can't look up,
 * and the first for one that was created after the last lookup. Returns undefined if none is new.
 */
export function withShownIds<T>(value: T, mapIds: MapIds<T>, items: readonly SubjectFacts[]): T | undefined {
  const shownByField = new Map<string, readonly ListValue[]>();
  let hasNews = false;
  const next = mapListValues(value, mapIds, (named) => {
    const { field } = named;
    const shown = shownByField.get(field) ?? uniqueById(items.flatMap((facts) => listValuesIn(facts, field)));
    shownByField.set(field, shown);
    const completed = withFoundIds(named, shown);
    // A value can match without showing an ID.
    const unconfirmed = named.unconfirmed?.filter((name) => !items.some((facts) => hasValueNamed(facts, field, name)));
    hasNews ||= completed !== named || unconfirmed?.length !== named.unconfirmed?.length;
    return { ...completed, unconfirmed };
  });
  return hasNews ? next : undefined;
}

/** Removes the IDs for an export, because the same ID means something else on another site. */
export const withoutIds = <T>(value: T, mapIds: MapIds<T>): T =>
  mapIds(
    value,
    () => [],
    ({ kind, keys }) => ({ kind, keys }),
    ({ field, names }) => ({ field, names, saved: [] }),
  );

/** A site's values, each listed once per language. `name` is normalized with `nameKey`. */
export type Dictionary = readonly { readonly field: TranslatedField; readonly id: string; readonly name: string }[];

/** One name can match several IDs: for example, each team-managed project has its own "Task". */
export function idsNamed(dictionary: Dictionary, { field, names }: Omit<NamedValues, 'ids'>): readonly string[] {
  const wanted = new Set(names.map(nameKey));
  return dictionary.filter((entry) => entry.field === field && wanted.has(entry.name)).map(({ id }) => id);
}

const unlistedNames = (dictionary: Dictionary, { field, names }: NamedValues): readonly string[] =>
  names.filter((name) => idsNamed(dictionary, { field, names: [name] }).length === 0);

/**
 * Returns the IDs that match the names. The previously saved IDs are kept only if a name is missing from the
 * dictionary, which happens when the value was renamed in Jira or the name is in another editor's language.
 */
export const idsToSave = (dictionary: Dictionary, naming: NamedValues): readonly string[] => [
  ...(unlistedNames(dictionary, naming).length > 0 ? naming.ids : []),
  ...idsNamed(dictionary, naming),
];

/** `value` stands for a list value of the field `fieldName`. */
export type UnmatchedName = {
  readonly field: TranslatedField | (typeof SPACE_FACT)[NamedSpaces['kind']] | 'value';
  readonly name: string;
  readonly fieldName?: string;
};

/** Returns the names that match neither Jira's list nor a saved ID. Returns none if Jira withholds the list. */
export function unmatchedNames(dictionary: Dictionary, naming: NamedValues): readonly string[] {
  const existingIds = new Set(dictionary.filter(({ field }) => field === naming.field).map(({ id }) => id));
  const matchedIds = idsNamed(dictionary, naming);
  // A saved ID that still exists but matches no name accounts for one unlisted name, such as that of a renamed status.
  const spareIds = naming.ids.filter((id) => existingIds.has(id) && !matchedIds.includes(id));
  const unlisted = unlistedNames(dictionary, naming);
  return existingIds.size > 0 && unlisted.length > spareIds.length ? unlisted : [];
}
