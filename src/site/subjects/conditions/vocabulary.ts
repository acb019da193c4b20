import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { isIncompleteList } from '../../../base/outside-lists';
import { createCache } from '../../../base/runtime/cache';
import type { AccountId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { lazily, lazilyFor, lazilyForEach } from '../../../base/shared/lazily';
import { nameKey } from '../../../base/shared/names';
import { alongside, inParallel } from '../../../base/shared/parallel';
import { isCustomField } from '../core/changelog';
import type { Condition } from '../core/condition';
import { fieldsReadBy } from '../core/edit';
import {
  type Dictionary,
  fieldsIn,
  idsNamed,
  idsToSave,
  type MapIds,
  mapSpaces,
  namedSpacesIn,
  namedValuesIn,
  type TranslatedField,
  type UnmatchedName,
  unmatchedNames,
} from '../core/naming';
import { type FoundSpace, idOfKey, type NamedSpaces, SPACE_FACT, withFoundSpaces } from '../core/spaces';
import { createDailyCache } from '../daily-cache';
import { type BulkSpaceClients, findSpaces, type SpaceQuery } from '../reading/find-spaces';
import type { PinnedJira } from '../reading/language';
import { createGoneValueCheck, type GoneValueCheck } from './gone-values';
import { createTypedNames, type TypedNames } from './typed-names';
import { createValueIds, type ValueIds } from './value-ids';
import { createValueLookup, type ValueLookupDeps } from './value-lookup';
import { type CheckValues, createCheckValues } from './value-warnings';

/**
 * Admins write names in definitions and routing rules, such as the status "Done" or the space key SHOP. Jira translates
 * types, statuses, priorities, and resolutions, and names and keys can change, so Baton keeps IDs next to them. This
 * file finds those IDs, by searching Jira's lists in every language that the author may have used. Options, components,
 * and other list values can't be listed like that, and have their parts in the files beside this one.
 */

type Deps = BulkSpaceClients &
  ValueLookupDeps & {
    jira: Pick<
      PinnedJira,
      'pinnedLanguage' | 'fetchOwnLanguage' | 'fetchSiteLanguage' | 'fetchUserLanguage' | 'fetchFieldValues'
    >;
  };

/**
 * `T` is anything that contains names, such as a definition, and `mapIds` visits the names in it. `owner` is the
 * account that saved the names.
 */
export type Vocabulary = Omit<ValueIds, 'findUnmatchedValues' | 'prefetchGoneValues'> &
  GoneValueCheck &
  TypedNames & {
    checkValues: CheckValues;
    /** The IDs of the custom fields that a condition tests, but that Jira no longer has. */
    findDeletedFields(condition: Condition | undefined): Promise<readonly string[]>;
    /** Looks up the names in lists that are at most a day old, and adds the IDs it finds to the saved IDs. */
    resolve<T>(saved: T, mapIds: MapIds<T>, owner: AccountId): Promise<T>;
    /** Sets the IDs in a draft, using Jira's current lists. The current person is editing a value that `owner` saved. */
    resolveDraft<T>(draft: T, mapIds: MapIds<T>, owner?: AccountId): Promise<T>;
    /** The part of `resolveDraft` that concerns spaces. */
    resolveDraftSpaces<T>(draft: T, mapIds: MapIds<T>): Promise<T>;
    /** The part of `resolve` that concerns spaces. It looks up only keys without an ID. */
    resolveSpaces<T>(saved: T, mapIds: MapIds<T>): Promise<T>;
    /** Looks up the ID for each key, and the current key for each ID. */
    refreshSpaces<T>(saved: T, mapIds: MapIds<T>): Promise<T>;
    /** Reads in a few calls what `refreshSpaces` will need for each of these. */
    prefetchSpaces<T>(all: readonly T[], mapIds: MapIds<T>): Promise<void>;
    /** Reads in a few calls the spaces and list values that `findUnmatched` will need for each of these. */
    prefetchNames<T>(all: readonly T[], mapIds: MapIds<T>): Promise<void>;
    /** Returns the up-to-date lists that apply to the current person's edits. */
    fetchDraftDictionary(fields: readonly TranslatedField[], owner?: AccountId): Promise<Dictionary>;
    /**
     * Returns the names that match nothing on the site. The daily check, which sends messages, leaves out spaces and
     * groups: a space may only be hidden from Baton, and a group may have been mistyped from the start.
     */
    findUnmatched<T>(
      saved: T,
      mapIds: MapIds<T>,
      owner: AccountId,
      options?: { isDailyCheck: boolean },
    ): Promise<readonly UnmatchedName[]>;
  };

const ENGLISH = 'en-US';

const languageList = z.array(z.string());
const valueList = z.array(z.tuple([z.string(), z.string()]));
type ValueListReader = (field: TranslatedField, language: string) => Promise<Readonly<z.output<typeof valueList>>>;

const cachedSpace = z.object({ list: z.nullable(z.object({ id: z.string(), key: z.string() })) });
/** Returns a result for each query. */
type SpaceReader = (queries: readonly SpaceQuery[]) => Promise<readonly (FoundSpace | undefined)[]>;
/** A key that a scope or a condition names, and the ID that is saved for it. */
type SpaceKey = { readonly kind: NamedSpaces['kind']; readonly key: string; readonly id?: string };

export function createVocabulary({ store, clock, jira, confluence }: Deps): Vocabulary {
  const cached = createDailyCache({ store, clock });
  const cachedForADay: typeof cached = (cacheKey, schema, read) => cached(cacheKeyOf(cacheKey), schema, read);

  const lookup = createValueLookup({ store, clock, jira });
  const { findUnmatchedValues, prefetchGoneValues, ...valueIds } = createValueIds({ store, clock, jira }, lookup);

  const siteLanguages = lazily(() =>
    Promise.all([jira.pinnedLanguage(), jira.fetchOwnLanguage('asApp'), jira.fetchSiteLanguage()]),
  );
  const editorLanguage = lazily(() => jira.fetchOwnLanguage('asUser'));
  const fetchLanguages = lazilyFor(async (owner: AccountId | undefined) =>
    distinct([ENGLISH, ...(await siteLanguages()), owner && (await jira.fetchUserLanguage(owner))]),
  );
  const fetchCurrentList: ValueListReader = lazilyFor(async (field, language) =>
    (await jira.fetchFieldValues(field, language).catch(noneIfIncomplete)).map(({ id, name }): [string, string] => [
      id,
      nameKey(name),
    ]),
  );

  const fetchCachedLanguages = lazilyFor((owner: AccountId) =>
    cachedForADay(owner, languageList, () => fetchLanguages(owner)),
  );
  const fetchCachedList: ValueListReader = lazilyFor((field, language) =>
    cachedForADay(`${field} ${language}`, valueList, () => fetchCurrentList(field, language)),
  );

  const fetchDraftDictionary: Vocabulary['fetchDraftDictionary'] = (fields, owner) =>
    buildDictionary(fields, fetchCurrentList, async () =>
      distinct([...(await fetchLanguages(owner)), await editorLanguage()]),
    );

  const spaceCache = createCache({ store, clock }, cachedSpace, DAY_MS);
  const fetchCurrentSpaces: SpaceReader = lazilyForEach((queries) => findSpaces({ jira, confluence }, queries));
  const fetchCachedSpaces: SpaceReader = lazilyForEach(async (queries) => {
    const entries = await spaceCache.get(queries.map(spaceCacheKey));
    const missing = queries.filter((_, index) => entries[index] === undefined);
    const found = await fetchCurrentSpaces(missing);
    // A missing space is cached too, as null.
    await spaceCache.put(
      missing.map((query, index) => [spaceCacheKey(query), cachedSpace.parse({ list: found[index] ?? null })]),
    );
    return queries.map((query, index) => entries[index]?.list ?? found[missing.indexOf(query)]);
  });

  const resolveSpaces: Vocabulary['resolveSpaces'] = async (saved, mapIds) => {
    const named = spaceKeysIn(saved, mapIds);
    const withoutId = named.filter(({ id }) => id === undefined);
    const found = await fetchCachedSpaces(withoutId.map(byKey));
    const spaces = named.map((space) => {
      const id = space.id ?? found[withoutId.indexOf(space)]?.id;
      return id === undefined ? undefined : { id, key: space.key };
    });
    return withSpaces(saved, mapIds, spaces);
  };

  /** If a space is gone and another has taken its key, the key switches to the new space only when a person saves. */
  const resolveDraftSpaces: Vocabulary['resolveDraftSpaces'] = async (draft, mapIds) => {
    const named = spaceKeysIn(draft, mapIds);
    const found = await fetchCurrentSpaces(named.map(byIdOrKey));
    const gone = named.filter((_, index) => found[index] === undefined);
    const successors = await fetchCurrentSpaces(gone.map(byKey));
    const spaces = named.map((space, index) => found[index] ?? successors[gone.indexOf(space)]);
    return withSpaces(draft, mapIds, spaces);
  };

  async function findUnmatchedSpaces<T>(saved: T, mapIds: MapIds<T>): Promise<readonly UnmatchedName[]> {
    const named = spaceKeysIn(saved, mapIds);
    const found = await fetchCachedSpaces(named.map(byIdOrKey));
    return named.flatMap(({ kind, key }, index) => (found[index] ? [] : [{ field: SPACE_FACT[kind], name: key }]));
  }

  return {
    ...valueIds,
    ...createGoneValueCheck({ store, clock, jira }, lookup),
    ...createTypedNames({ store, clock, jira }, lookup),
    checkValues: createCheckValues({ clock }, lookup),
    findDeletedFields: (condition) =>
      lookup.fetchDeletedFields(condition ? fieldsReadBy(condition).filter(isCustomField) : []),
    fetchDraftDictionary,
    resolveSpaces,
    resolveDraftSpaces,
    refreshSpaces: async (saved, mapIds) =>
      withSpaces(saved, mapIds, await fetchCurrentSpaces(spaceQueriesIn([saved], mapIds))),
    async prefetchSpaces(all, mapIds) {
      await fetchCurrentSpaces(spaceQueriesIn(all, mapIds));
    },
    async prefetchNames(all, mapIds) {
      const values = prefetchGoneValues(all, mapIds);
      await alongside(fetchCachedSpaces(spaceQueriesIn(all, mapIds)), values);
      await values;
    },
    async resolve(saved, mapIds, owner) {
      const dictionary = await buildDictionary(fieldsIn(saved, mapIds), fetchCachedList, () =>
        fetchCachedLanguages(owner),
      );
      return mapIds(await resolveSpaces(saved, mapIds), (namedValues) => [
        ...namedValues.ids,
        ...idsNamed(dictionary, namedValues),
      ]);
    },
    async resolveDraft(draft, mapIds, owner) {
      // Pins the language now, because other translated values, such as status categories, are matched only by their
      // current names.
      await jira.pinnedLanguage();
      const dictionary = await fetchDraftDictionary(fieldsIn(draft, mapIds), owner);
      return mapIds(await resolveDraftSpaces(draft, mapIds), (namedValues) => idsToSave(dictionary, namedValues));
    },
    async findUnmatched(saved, mapIds, owner, options) {
      const dictionary = await buildDictionary(fieldsIn(saved, mapIds), fetchCurrentList, () =>
        fetchCachedLanguages(owner),
      );
      const values = namedValuesIn(saved, mapIds).flatMap((namedValues) =>
        unmatchedNames(dictionary, namedValues).map((name) => ({ field: namedValues.field, name })),
      );
      const spaces = options?.isDailyCheck ? [] : await findUnmatchedSpaces(saved, mapIds);
      const listValues = await findUnmatchedValues(saved, mapIds, { skipsGroups: options?.isDailyCheck });
      const unmatched = [...values, ...listValues, ...spaces];
      const keyOf = ({ field, fieldName = field, name }: UnmatchedName) => `${fieldName} ${nameKey(name)}`;
      return [...new Map(unmatched.map((entry) => [keyOf(entry), entry])).values()];
    },
  };
}

const cacheKeyOf = (text: string): string => `vocabulary:${createHash('sha256').update(text).digest('hex')}`;
const spaceCacheKey = ({ kind, by, value }: SpaceQuery): string => cacheKeyOf(`space ${kind} ${by} ${value}`);

const spaceKeysIn = <T>(value: T, mapIds: MapIds<T>): readonly SpaceKey[] =>
  namedSpacesIn(value, mapIds).flatMap((spaces) =>
    spaces.keys.map((key) => ({ kind: spaces.kind, key, id: idOfKey(spaces, key) ?? undefined })),
  );

const byKey = ({ kind, key }: SpaceKey): SpaceQuery => ({ kind, by: 'key', value: key });
const byIdOrKey = (space: SpaceKey): SpaceQuery =>
  space.id ? { kind: space.kind, by: 'id', value: space.id } : byKey(space);

const spaceQueriesIn = <T>(values: readonly T[], mapIds: MapIds<T>): readonly SpaceQuery[] =>
  values.flatMap((value) => spaceKeysIn(value, mapIds).map(byIdOrKey));

/** Returns a copy with the IDs and keys that were found. `found` is in the order of `spaceKeysIn`. */
function withSpaces<T>(value: T, mapIds: MapIds<T>, found: readonly (FoundSpace | undefined)[]): T {
  // `mapIds` visits the keys in the same order each time, so each list of keys takes its results off the front.
  const rest = [...found];
  return mapSpaces(value, mapIds, (spaces) => withFoundSpaces(spaces, rest.splice(0, spaces.keys.length)));
}

/** Makes no requests if `fields` is empty. */
async function buildDictionary(
  fields: readonly TranslatedField[],
  readList: ValueListReader,
  readLanguages: () => Promise<readonly string[]>,
): Promise<Dictionary> {
  if (fields.length === 0) return [];
  const wanted = (await readLanguages()).flatMap((language) => fields.map((field) => ({ field, language })));
  const lists = await inParallel(wanted, async ({ field, language }) =>
    (await readList(field, language)).map(([id, name]) => ({ field, id, name })),
  );
  return lists.flat();
}

/** A list with an odd entry counts as withheld: names still match, and none of them is called unknown. */
function noneIfIncomplete(error: unknown): readonly never[] {
  if (isIncompleteList(error)) return [];
  throw error;
}

const distinct = <T>(values: readonly (T | undefined)[]): readonly T[] =>
  [...new Set(values)].filter((value) => value !== undefined);
