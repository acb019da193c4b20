import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Store } from '../../../base/ports';
import type { AccountId } from '../../../base/shared/brand';
import { lazily, lazilyFor } from '../../../base/shared/lazily';
import { nameKey } from '../../../base/shared/names';
import { inParallel } from '../../../base/shared/parallel';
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
import { findSpace, type SpaceClients } from '../reading/find-space';
import type { PinnedJira } from '../reading/language';

type Deps = SpaceClients & {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  jira: Pick<
    PinnedJira,
    'pinnedLanguage' | 'fetchOwnLanguage' | 'fetchSiteLanguage' | 'fetchUserLanguage' | 'fetchFieldValues'
  >;
};

/**
 * Finds the IDs for names of types, statuses, priorities and resolutions, and for keys of spaces. `owner` is the account that saved the names.
 */
export type Vocabulary = {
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
  /** Returns the up-to-date lists that apply to the current person's edits. */
  fetchDraftDictionary(fields: readonly TranslatedField[], owner?: AccountId): Promise<Dictionary>;
  findUnmatched<T>(saved: T, mapIds: MapIds<T>, owner: AccountId): Promise<readonly UnmatchedName[]>;
};

const ENGLISH = 'en-US';
const MAX_CONCURRENT = 4;

const languageList = z.array(z.string());
const valueList = z.array(z.tuple([z.string(), z.string()]));
type ValueListReader = (field: TranslatedField, language: string) => Promise<Readonly<z.output<typeof valueList>>>;

const foundSpace = z.nullable(z.object({ id: z.string(), key: z.string() }));
type SpaceReader = (kind: NamedSpaces['kind'], by: 'id' | 'key', value: string) => Promise<FoundSpace | undefined>;
type NamedSpaceFinder = (named: NamedSpaces, key: string) => Promise<FoundSpace | undefined>;

export function createVocabulary({ store, clock, jira, confluence }: Deps): Vocabulary {
  const cached = createDailyCache({ store, clock });
  const cachedForADay: typeof cached = (about, schema, read) =>
    cached(`vocabulary:${createHash('sha256').update(about).digest('hex')}`, schema, read);

  const siteLanguages = lazily(() =>
    Promise.all([jira.pinnedLanguage(), jira.fetchOwnLanguage('asApp'), jira.fetchSiteLanguage()]),
  );
  const editorLanguage = lazily(() => jira.fetchOwnLanguage('asUser'));
  const fetchLanguages = lazilyFor(async (owner: AccountId | undefined) =>
    distinct([ENGLISH, ...(await siteLanguages()), owner && (await jira.fetchUserLanguage(owner))]),
  );
  const fetchCurrentList: ValueListReader = lazilyFor(async (field, language) =>
    (await jira.fetchFieldValues(field, language)).map(({ id, name }): [string, string] => [id, nameKey(name)]),
  );

  const cachedLanguages = lazilyFor((owner: AccountId) =>
    cachedForADay(owner, languageList, () => fetchLanguages(owner)),
  );
  const cachedList: ValueListReader = lazilyFor((field, language) =>
    cachedForADay(`${field} ${language}`, valueList, () => fetchCurrentList(field, language)),
  );

  const fetchDraftDictionary: Vocabulary['fetchDraftDictionary'] = (fields, owner) =>
    buildDictionary(fields, fetchCurrentList, async () =>
      distinct([...(await fetchLanguages(owner)), await editorLanguage()]),
    );

  const fetchCurrentSpace: SpaceReader = lazilyFor((...about) => findSpace({ jira, confluence }, ...about));
  const cachedSpace: SpaceReader = lazilyFor(async (...about) => {
    const read = async () => foundSpace.parse((await fetchCurrentSpace(...about)) ?? null);
    return (await cachedForADay(`space ${about.join(' ')}`, foundSpace, read)) ?? undefined;
  });

  const resolveSpaces: Vocabulary['resolveSpaces'] = (saved, mapIds) =>
    withSpaces(saved, mapIds, async (named, key) => {
      const id = idOfKey(named, key) ?? (await cachedSpace(named.kind, 'key', key))?.id;
      return id === undefined ? undefined : { id, key };
    });

  /** If a space is gone and another has taken its key, the key switches to the new space only when a person saves. */
  const resolveDraftSpaces: Vocabulary['resolveDraftSpaces'] = (draft, mapIds) =>
    withSpaces(
      draft,
      mapIds,
      async (named, key) =>
        (await byIdOrKey(fetchCurrentSpace)(named, key)) ?? fetchCurrentSpace(named.kind, 'key', key),
    );

  async function findUnmatchedSpaces<T>(saved: T, mapIds: MapIds<T>): Promise<readonly UnmatchedName[]> {
    const all = keysIn(saved, mapIds);
    const found = await inParallel(MAX_CONCURRENT, all, ({ named, key }) => byIdOrKey(cachedSpace)(named, key));
    return all.flatMap(({ named, key }, n) => (found[n] ? [] : [{ field: SPACE_FACT[named.kind], name: key }]));
  }

  return {
    fetchDraftDictionary,
    resolveSpaces,
    resolveDraftSpaces,
    refreshSpaces: (saved, mapIds) => withSpaces(saved, mapIds, byIdOrKey(fetchCurrentSpace)),
    async resolve(saved, mapIds, owner) {
      const dictionary = await buildDictionary(fieldsIn(saved, mapIds), cachedList, () => cachedLanguages(owner));
      return mapIds(await resolveSpaces(saved, mapIds), (naming) => [...naming.ids, ...idsNamed(dictionary, naming)]);
    },
    async resolveDraft(draft, mapIds, owner) {
      // Pins the language now, because other translated values, such as status categories, are matched only by their
      // current names.
      await jira.pinnedLanguage();
      const dictionary = await fetchDraftDictionary(fieldsIn(draft, mapIds), owner);
      return mapIds(await resolveDraftSpaces(draft, mapIds), (naming) => idsToSave(dictionary, naming));
    },
    async findUnmatched(saved, mapIds, owner) {
      const dictionary = await buildDictionary(fieldsIn(saved, mapIds), fetchCurrentList, () => cachedLanguages(owner));
      const values = namedValuesIn(saved, mapIds).flatMap((naming) =>
        unmatchedNames(dictionary, naming).map((name) => ({ field: naming.field, name })),
      );
      const all = [...values, ...(await findUnmatchedSpaces(saved, mapIds))];
      return [...new Map(all.map((each) => [`${each.field} ${nameKey(each.name)}`, each])).values()];
    },
  };
}

const keysIn = <T>(value: T, mapIds: MapIds<T>) =>
  namedSpacesIn(value, mapIds).flatMap((named) => named.keys.map((key) => ({ named, key })));

const byIdOrKey =
  (read: SpaceReader): NamedSpaceFinder =>
  (named, key) => {
    const id = idOfKey(named, key);
    return id ? read(named.kind, 'id', id) : read(named.kind, 'key', key);
  };

async function withSpaces<T>(value: T, mapIds: MapIds<T>, find: NamedSpaceFinder): Promise<T> {
  // `mapIds` visits the keys in the same order each time.
  const found = [...(await inParallel(MAX_CONCURRENT, keysIn(value, mapIds), ({ named, key }) => find(named, key)))];
  return mapSpaces(value, mapIds, (named) => withFoundSpaces(named, found.splice(0, named.keys.length)));
}

/** Makes no requests if `fields` is empty. */
async function buildDictionary(
  fields: readonly TranslatedField[],
  readList: ValueListReader,
  readLanguages: () => Promise<readonly string[]>,
): Promise<Dictionary> {
  if (fields.length === 0) return [];
  const wanted = (await readLanguages()).flatMap((language) => fields.map((field) => ({ field, language })));
  const lists = await inParallel(MAX_CONCURRENT, wanted, async ({ field, language }) =>
    (await readList(field, language)).map(([id, name]) => ({ field, id, name })),
  );
  return lists.flat();
}

const distinct = <T>(all: readonly (T | undefined)[]): readonly T[] =>
  [...new Set(all)].filter((each) => each !== undefined);
