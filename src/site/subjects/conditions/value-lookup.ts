import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { isTimeUp } from '../../../base/runtime/time-left';
import { unlessRefusedOrUnreadable } from '../../../base/shared/errors';
import { fieldTypeOf, LIST_KINDS, type ListKind } from '../../../base/shared/fields';
import { lazily, lazilyFor, lazilyForEach } from '../../../base/shared/lazily';
import { nameKey } from '../../../base/shared/names';
import { inChunks, inParallel, inParallelUpTo } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { isCustomField } from '../core/changelog';
import { jqlNameOf, quote, quoteUnlessId } from '../core/jql';
import { isTranslated } from '../core/naming';
import { type GoneValues, type ListValue, namesWithoutId, savedValuesOf, uniqueById } from '../core/values/list-values';
import { createDailyCache } from '../daily-cache';
import { listValuesOf } from '../reading/field-value';
import { confirmDeletedFields } from './deleted-fields';
import { createGroupLookup } from './group-lookup';

/**
 * Asks Jira about the values of a field's list. Listing a field's options takes a scope that would let Baton change the
 * site's settings, so this uses three reads that don't. An edit screen has the values that one space offers, a search
 * has those in use, and the validation of a query says whether a value exists anywhere.
 */

export type ValueLookupDeps = Parameters<typeof createDailyCache>[0] & {
  jira: Pick<Jira, 'fetchFieldsAsApp' | 'fetchQueryErrors' | 'searchWorkItems' | 'fetchEditableFields' | 'findGroups'>;
};

export type ListField = { readonly id: string; readonly name: string; readonly list: ListKind };

/** What to look for in one field. */
export type WantedValues = {
  readonly field: string;
  readonly names: readonly string[];
  readonly ids: readonly string[];
};

/** The IDs or keys of the spaces whose values matter. Empty means the whole site. */
export type ValueScope = readonly string[];

export type FoundValues = {
  /** Has the wanted values that Baton could find, under their present names, and may have others. */
  readonly current: readonly ListValue[];
  /** Undefined if Jira can't say. */
  readonly gone: GoneValues | undefined;
};

/** One condition can name 2,500 values of a field. */
const MAX_CONCURRENT_CHECKS = 8;
const VALUES_PER_CALL = 50;
/** One more, for the control value. */
const QUERIES_PER_CALL = VALUES_PER_CALL + 1;
const MAX_EDIT_SCREENS = 5;
/** Each search finds at least one more value. Those beyond get their IDs when a work item shows them. */
const MAX_SEARCHES = 10;
const ITEMS_PER_SEARCH = 3;
/** Jira refuses a search without any restriction. */
const ANY_ITEM = 'project is not EMPTY';
/** No field has this value. If Jira accepts it, its acceptance of other values proves nothing. */
const CONTROL_VALUE = 'baton-3f9c1e7a-no-such-value';

const cachedField = z.nullable(z.object({ id: z.string(), name: z.string(), list: z.enum(LIST_KINDS) }));

export type ValueLookup = ReturnType<typeof createValueLookup>;

export function createValueLookup({ jira, ...ports }: ValueLookupDeps) {
  const cached = createDailyCache(ports);
  const groups = createGroupLookup({ jira, clock: ports.clock });
  const fetchSiteFields = lazily(() => unlessRefusedOrUnreadable(jira.fetchFieldsAsApp()));

  /** Undefined for a field whose values don't come from a list. */
  const fetchListField = lazilyFor(async (id: string): Promise<ListField | undefined> => {
    const found = await cached(`list-field:${id}`, cachedField, async () => {
      const field = (await fetchSiteFields())?.find((each) => each.id === id);
      if (field === undefined && isCustomField(id)) return describeUnlisted(id);
      const list = fieldTypeOf(id, field?.schema)?.list;
      return list === undefined ? null : { id, name: field?.name ?? id, list };
    });
    return found ?? undefined;
  });

  /**
   * Jira's list of fields can lack one that works, so a work item's edit screen has to describe it. If none does, it is
   * assumed to have a list. `fetchGone` then finds out whether Jira checks its values.
   */
  async function describeUnlisted(id: string): Promise<ListField | null> {
    const item = (await findItem(`${jqlNameOf(id)} is not EMPTY`)) ?? (await findItem(ANY_ITEM));
    const shown = item === undefined ? undefined : (await fetchEditScreen(item))?.[id];
    const list = shown === undefined ? 'searchable' : fieldTypeOf(id, shown.schema)?.list;
    return list === undefined ? null : { id, name: shown?.name ?? id, list };
  }

  /** Undefined if Jira can't say, or doesn't answer for every value. */
  const fetchGone = lazilyFor(async (wanted: WantedValues): Promise<GoneValues | undefined> => {
    const { field, names, ids } = wanted;
    const list = await fetchListKind(field);
    if (list === 'groups') return groups.fetchGone(names);
    if (list === 'searchable' && names.length + ids.length === 0) return { names, ids };
    const [controlErrors, ...errors] = await fetchErrors(checkingQueries(wanted, list));
    // An error that doesn't name the value is about something else, such as a field that can't be searched.
    const checksValues = controlErrors?.some((error) => error.includes(CONTROL_VALUE));
    if (!checksValues || errors.includes(undefined)) return undefined;
    // What Jira also says of the control value, such as a warning about the field, is no objection to another.
    const isRefused = (index: number) => errors[index]?.some((error) => !controlErrors?.includes(error));
    return {
      names: names.filter((_, index) => isRefused(index)),
      ids: ids.filter((_, index) => isRefused(names.length + index)),
    };
  });

  /** Lets several fields share their calls to Jira, as far as those can be made at once. `fetchGone` asks for the rest. */
  async function prefetchGone(all: readonly WantedValues[]): Promise<void> {
    const queries = await inParallel(all, async (wanted) =>
      isTimeUp(ports.clock) ? [] : checkingQueries(wanted, await fetchListKind(wanted.field)),
    );
    await fetchErrors(queries.flat().slice(0, MAX_CONCURRENT_CHECKS * QUERIES_PER_CALL));
  }

  const fetchListKind = async (field: string): Promise<ListKind | undefined> =>
    isTranslated(field) ? 'searchable' : (await fetchListField(field))?.list;

  /** Jira's objections to each query, or undefined if it can't say. Asks about each once. */
  const fetchErrors = lazilyForEach(async (queries: readonly string[]) => {
    const answers = await inParallelUpTo(MAX_CONCURRENT_CHECKS, inChunks(QUERIES_PER_CALL, queries), async (some) => {
      const errors = await unlessRefusedOrUnreadable(jira.fetchQueryErrors(some));
      return some.map((_, index) => (errors?.length === some.length ? errors[index] : undefined));
    });
    return answers.flat();
  });

  const findItem = lazilyFor(async (filter: string): Promise<string | undefined> => {
    const search = { jql: `${filter} ORDER BY updated DESC`, fields: ['updated'], limit: 1 };
    return (await unlessRefusedOrUnreadable(jira.searchWorkItems(search)))?.items[0]?.id;
  });
  const fetchEditScreen = lazilyFor((item: string) => unlessRefusedOrUnreadable(jira.fetchEditableFields(item)));

  /** The values on the edit screen of the latest work item that matches the filter. */
  async function fetchOfferedBy(field: string, filter: string): Promise<readonly ListValue[]> {
    const item = await findItem(filter);
    const screen = item === undefined ? undefined : await fetchEditScreen(item);
    return listValuesOf(screen?.[field]?.choices);
  }

  /** Values that people can choose in these spaces. The list can lack some, so it never shows that one is gone. */
  async function fetchOffered(field: string, scope: ValueScope): Promise<readonly ListValue[]> {
    const jqlName = searchNameOf(field);
    const places = scope.length === 0 ? [ANY_ITEM] : scope.slice(0, MAX_EDIT_SCREENS).map((space) => inSpaces([space]));
    const lists = await inParallel(places, async (place) => {
      const offered = await fetchOfferedBy(field, place);
      // The latest work item may be of a type that lacks the field.
      return offered.length > 0 || !jqlName ? offered : fetchOfferedBy(field, `${place} AND ${jqlName} is not EMPTY`);
    });
    return uniqueById(lists.flat());
  }

  /** Searches again and again for work items that have none of the values found so far. */
  async function searchInUse(
    field: string,
    filter: string,
    known: readonly ListValue[],
    isComplete: (found: readonly ListValue[]) => boolean = () => false,
  ): Promise<readonly ListValue[]> {
    let found = known;
    for (let searches = 0; searches < MAX_SEARCHES && !isComplete(found); searches += 1) {
      const ids = found.map(({ id }) => quoteUnlessId(id));
      const jql = ids.length === 0 ? filter : `${filter} AND ${searchNameOf(field)} not in (${ids.join(', ')})`;
      const page = await unlessRefusedOrUnreadable(
        jira.searchWorkItems({ jql, fields: [field], limit: ITEMS_PER_SEARCH }),
      );
      const values = uniqueById([...found, ...listValuesOf(page?.items.map(({ fields }) => fields[field]))]);
      const hasMore = values.length > found.length && page?.cursor !== undefined;
      found = values;
      if (!hasMore || isTimeUp(ports.clock)) break;
    }
    return found;
  }

  /** Looks on work items for names that Jira can't confirm. */
  async function searchShown(
    { field, names }: WantedValues,
    list: ListKind,
    place: string,
    known: readonly ListValue[],
  ): Promise<readonly ListValue[]> {
    const jqlName = searchNameOf(field);
    const hasAll = (found: readonly ListValue[]): boolean => namesWithoutId(names, found).length === 0;
    const found = await searchInUse(field, `${place} AND ${jqlName} is not EMPTY`, known, hasAll);
    if (list !== 'shown' || hasAll(found) || isTimeUp(ports.clock)) return found;

    // That reaches only a few of the values in use. Jira searches some kinds by name too, and may refuse the others.
    const missing = namesWithoutId(names, found).slice(0, VALUES_PER_CALL).map(quote);
    return searchInUse(field, `${place} AND ${jqlName} in (${missing.join(', ')})`, found, hasAll);
  }

  /** Looks for the values by name and by ID. */
  const find = lazilyFor(async (wanted: WantedValues, scope: ValueScope): Promise<FoundValues> => {
    const { field, names, ids } = wanted;
    const jqlName = searchNameOf(field);
    const list = (await fetchListField(field))?.list;
    if (jqlName === undefined || list === undefined) return { current: [], gone: undefined };
    const place = scope.length === 0 ? ANY_ITEM : inSpaces(scope);
    const gone = await fetchGone(wanted);
    // A space without work items has no edit screen to read, but it often shares a field's options with other spaces.
    const offeredHere = list === 'groups' ? await groups.find(names) : await fetchOffered(field, scope);
    const offered = offeredHere.length > 0 ? offeredHere : savedValuesOf(names, await fetchOffered(field, []));
    const nameKeys = new Set(names.map(nameKey));
    const known = offered.filter(({ id, name }) => nameKeys.has(nameKey(name)) || ids.includes(id));
    if (gone === undefined || list === 'groups') {
      const shown = await searchShown(wanted, list, place, known.slice(0, MAX_KNOWN));
      return { current: uniqueById([...offered, ...shown]), gone };
    }

    const existing = [
      ...names.filter((name) => !gone.names.includes(name)).map(quote),
      ...ids.filter((id) => !gone.ids.includes(id)).map(quoteUnlessId),
    ];
    const inUse = await inParallel(inChunks(VALUES_PER_CALL, existing), (literals) =>
      searchInUse(field, `${place} AND ${jqlName} in (${literals.join(', ')})`, known.slice(0, MAX_KNOWN)),
    );
    return { current: uniqueById([...offered, ...inUse.flat()]), gone };
  });

  /** Empty if Jira doesn't list its fields. */
  async function fetchDeletedFields(ids: readonly string[]): Promise<readonly string[]> {
    const listed = ids.length === 0 ? undefined : await fetchSiteFields();
    if (listed === undefined) return [];
    const unlisted = ids.filter((id) => !listed.some((field) => field.id === id));
    return confirmDeletedFields(jira, unlisted, 'asApp');
  }

  return { fetchDeletedFields, fetchListField, fetchGone, prefetchGone, fetchOffered, find };
}

/** A query for the control value, then one for each name and each ID. None if Jira can't search the field's values. */
function checkingQueries({ field, names, ids }: WantedValues, list: ListKind | undefined): readonly string[] {
  const jqlName = jqlNameOf(field);
  if (jqlName === undefined || list !== 'searchable') return [];
  return [quote(CONTROL_VALUE), ...names.map(quote), ...ids.map(quoteUnlessId)].map((value) => `${jqlName} = ${value}`);
}

/** Keeps a query short enough for Jira. */
const MAX_KNOWN = 200;

/** Only this lookup searches by security level. A start condition's query leaves it out. */
const searchNameOf = (field: string): string | undefined => (field === 'security' ? 'level' : jqlNameOf(field));

const inSpaces = (spaces: ValueScope): string => `project in (${spaces.map(quoteUnlessId).join(', ')})`;

export const valueCacheKey = (...parts: readonly unknown[]): string =>
  `values:${createHash('sha256').update(JSON.stringify(parts)).digest('hex')}`;
