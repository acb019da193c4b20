import * as z from 'zod/mini';
import { isTimeUp } from '../../../base/runtime/time-left';
import { inParallel } from '../../../base/shared/parallel';
import { type MapIds, mapListValues, namedListValuesIn, type UnmatchedName } from '../core/naming';
import {
  goneNamesIn,
  type ListValue,
  mayHaveList,
  type NamedListValues,
  renamedAmong,
  savedValuesOf,
  withCurrentNames,
  withFoundIds,
} from '../core/values/list-values';
import { createDailyCache } from '../daily-cache';
import { listValue } from './condition-schema';
import {
  type FoundValues,
  type ValueLookup,
  type ValueLookupDeps,
  type ValueScope,
  valueCacheKey,
  type WantedValues,
} from './value-lookup';

/**
 * The part of the vocabulary that concerns list values, such as options and components. `T` is anything that names
 * them, such as a definition, and `mapIds` visits those names.
 */
export type ValueIds = {
  /** Adds the IDs that are missing, from answers that are at most a day old. */
  resolveValues<T>(saved: T, mapIds: MapIds<T>, scope: ValueScope): Promise<T>;
  /** Adds the IDs that are missing, and follows renames. A field for which no time is left stays as it is. */
  refreshValues<T>(saved: T, mapIds: MapIds<T>, scope: ValueScope): Promise<T>;
  /**
   * Like `refreshValues`, for a draft that replaces `former`. A name keeps the IDs that it has there. The draft's own are
   * dropped, or a space's admin could learn the names of hidden values by trying out IDs.
   */
  resolveDraftValues<T>(draft: T, mapIds: MapIds<T>, scope: ValueScope, former?: T): Promise<T>;
  /** The names of which Jira now says that they stand for nothing. */
  findUnmatchedValues<T>(
    saved: T,
    mapIds: MapIds<T>,
    options: { skipsGroups?: boolean },
  ): Promise<readonly UnmatchedName[]>;
  isGroupField(field: string): Promise<boolean>;
  /** Asks once for each field what `findUnmatchedValues` will need for all of these. */
  prefetchGoneValues<T>(all: readonly T[], mapIds: MapIds<T>): Promise<void>;
};

const listValues = z.array(listValue);

export function createValueIds(deps: ValueLookupDeps, lookup: ValueLookup): ValueIds {
  const cached = createDailyCache(deps);

  /** Runs one lookup for each field, however many conditions test it. */
  async function lookUpByField<Answer>(
    all: readonly NamedListValues[],
    lookUp: (wanted: WantedValues, own: readonly NamedListValues[]) => Promise<Answer>,
  ): Promise<ReadonlyMap<string, Answer>> {
    const fields = [...new Set(all.map(({ field }) => field))];
    const answers = await inParallel(fields, async (field) => {
      const own = all.filter((named) => named.field === field);
      const names = [...new Set(own.flatMap((named) => named.names))];
      const ids = [...new Set(own.flatMap(({ saved }) => saved.map(({ id }) => id)))];
      return [field, await lookUp({ field, names, ids }, own)] as const;
    });
    return new Map(answers);
  }

  /** Also looks for the new names of renamed values, because other values may have the same. */
  async function findWithNamesakes(
    wanted: WantedValues,
    own: readonly NamedListValues[],
    scope: ValueScope,
  ): Promise<FoundValues> {
    const found = await lookup.find(wanted, scope);
    const newNames = own.flatMap((named) => renamedAmong(named, found.current)).map(({ name }) => name);
    if (newNames.length === 0) return found;
    const namesakes = await lookup.find({ field: wanted.field, names: [...new Set(newNames)], ids: [] }, scope);
    return { ...found, current: [...found.current, ...namesakes.current] };
  }

  const refreshValues: ValueIds['refreshValues'] = async (saved, mapIds, scope) => {
    const found = await lookUpByField(namedListValuesIn(saved, mapIds), async (wanted, own) => {
      const values = isTimeUp(deps.clock) ? undefined : await findWithNamesakes(wanted, own, scope);
      // A search that was cut short may have missed a namesake, so it must rename nothing.
      return isTimeUp(deps.clock) ? undefined : values;
    });
    return mapListValues(saved, mapIds, (named) => {
      const { current = [], gone } = found.get(named.field) ?? {};
      // Within one space, Baton sees whether another value has the name. Across spaces, it takes Jira's word.
      const isUnused = (name: string): boolean =>
        scope.length === 1 ? savedValuesOf([name], current).length === 0 : gone?.names.includes(name) === true;
      return withCurrentNames(withFoundIds(named, current), current, isUnused);
    });
  };

  const isGroupField: ValueIds['isGroupField'] = async (field) =>
    mayHaveList(field) && (await lookup.fetchListField(field))?.list === 'groups';

  return {
    refreshValues,
    isGroupField,
    async resolveValues(saved, mapIds, scope) {
      const found = await lookUpByField(namedListValuesIn(saved, mapIds), ({ field, names }) =>
        cached(valueCacheKey(field, names, scope), listValues, async () => [
          ...savedValuesOf(names, (await lookup.find({ field, names, ids: [] }, scope)).current),
        ]),
      );
      return mapListValues(saved, mapIds, (named) => withFoundIds(named, found.get(named.field) ?? []));
    },
    resolveDraftValues(draft, mapIds, scope, former) {
      const formerValues = former === undefined ? [] : namedListValuesIn(former, mapIds);
      const formerIn = (field: string): readonly ListValue[] =>
        formerValues.flatMap((named) => (named.field === field ? named.saved : []));
      const inherited = mapListValues(draft, mapIds, (named) =>
        withFoundIds({ ...named, saved: [] }, formerIn(named.field)),
      );
      return refreshValues(inherited, mapIds, scope);
    },
    async prefetchGoneValues(all, mapIds) {
      const named = all.flatMap((saved) => namedListValuesIn(saved, mapIds));
      const wantedByField = await lookUpByField(named, async (wanted) => wanted);
      await lookup.prefetchGone([...wantedByField.values()]);
      await lookUpByField(named, async (wanted) => (isTimeUp(deps.clock) ? undefined : lookup.fetchGone(wanted)));
    },
    async findUnmatchedValues(saved, mapIds, { skipsGroups }) {
      const unmatched = await lookUpByField(namedListValuesIn(saved, mapIds), async (wanted, own) => {
        if (skipsGroups && (await isGroupField(wanted.field))) return [];
        const [field, gone] = [await lookup.fetchListField(wanted.field), await lookup.fetchGone(wanted)];
        if (field === undefined || gone === undefined) return [];
        const names = own.flatMap((named) => goneNamesIn(named, gone));
        return names.map((name): UnmatchedName => ({ field: 'value', name, fieldName: field.name }));
      });
      return [...unmatched.values()].flat();
    },
  };
}
