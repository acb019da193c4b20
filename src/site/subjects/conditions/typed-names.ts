import * as z from 'zod/mini';
import { createCache } from '../../../base/runtime/cache';
import { isTimeUp } from '../../../base/runtime/time-left';
import { DAY_MS } from '../../../base/shared/durations';
import { isSameName, textKey } from '../../../base/shared/names';
import { inParallel } from '../../../base/shared/parallel';
import { type Condition, comparisonsIn, type FactCondition } from '../core/condition';
import { fieldOf } from '../core/fact-fields';
import type { SubjectFacts } from '../core/model';
import { type Dictionary, isTranslated, type TranslatedField, unmatchedNames } from '../core/naming';
import { hasValueNamed, mayHaveList, namesWithoutId } from '../core/values/list-values';
import { type ValueLookup, type ValueLookupDeps, type ValueScope, valueCacheKey } from './value-lookup';
import { offerText, quoted } from './value-warnings';

/**
 * Judges the names that an admin has newly typed into a definition. A name that the saved version has too isn't new, so
 * that a value which was deleted since keeps no one from saving another change.
 */

export type NameComparison = Extract<Condition, { op: 'is' }>;

export type NameVerdict = {
  /** Set if Jira says that it lacks one of the new names. It continues a sentence about the comparison's values. */
  readonly problem?: string;
  /** The names that Jira can't confirm, and that have yet to match. */
  readonly unconfirmed: readonly string[];
};

type Context = {
  /** The comparisons of the saved version. */
  readonly former: readonly FactCondition[];
  readonly scope: ValueScope;
  readonly fetchDictionary: (field: TranslatedField) => Promise<Dictionary>;
};

export type TypedNames = {
  /** Returns a verdict for each comparison, in their order. The comparisons must have their IDs. */
  judgeNames(comparisons: readonly NameComparison[], context: Context): Promise<readonly NameVerdict[]>;
  /** Remembers for a day which names a work item has matched in a test, because the draft may be saved only later. */
  noteMatches(conditions: readonly Condition[], facts: SubjectFacts): Promise<void>;
};

const NO_OBJECTION: NameVerdict = { unconfirmed: [] };
const matchKey = (field: string, name: string): string => valueCacheKey('matched', field, textKey(name));

export function createTypedNames({ store, clock }: ValueLookupDeps, lookup: ValueLookup): TypedNames {
  const matches = createCache({ store, clock }, z.object({ hasMatched: z.boolean() }), DAY_MS);

  async function judgeListValues(
    field: string,
    { values: names, valueIds: saved = [] }: NameComparison,
    all: readonly NameComparison[],
    { former, scope }: Context,
  ): Promise<NameVerdict> {
    const isNew = (name: string): boolean => isNewName(name, field, former);
    const wasUnconfirmed = (name: string): boolean =>
      onField(field, former).some(({ unconfirmed = [] }) => includesName(unconfirmed, name));
    const inDoubt = namesWithoutId(names, saved).filter((name) => isNew(name) || wasUnconfirmed(name));
    if (inDoubt.length === 0 || !(await lookup.fetchListField(field))) return NO_OBJECTION;

    // The comparisons of one field share one question to Jira.
    const wanted = { field, names: [...new Set(onField(field, all).flatMap(({ values }) => values))], ids: [] };
    const gone = isTimeUp(clock) ? undefined : await lookup.fetchGone(wanted);
    if (gone === undefined) return { unconfirmed: await findUnmatched(field, inDoubt) };

    const unknown = inDoubt.filter((name) => gone.names.includes(name));
    if (!unknown.some(isNew)) return NO_OBJECTION;
    const offered = isTimeUp(clock) ? [] : await lookup.fetchOffered(field, scope);
    return { ...NO_OBJECTION, problem: problemWith(unknown.filter(isNew), offerText(unknown, offered)) };
  }

  async function findUnmatched(field: string, names: readonly string[]): Promise<readonly string[]> {
    const found = await matches.get(names.map((name) => matchKey(field, name)));
    return names.filter((_, index) => found[index] === undefined);
  }

  return {
    judgeNames: (comparisons, context) =>
      inParallel(comparisons, async (comparison) => {
        const field = fieldOf(comparison.fact) ?? '';
        if (isTranslated(field)) return judgeTranslatedValues(field, comparison, context);
        return mayHaveList(field) ? judgeListValues(field, comparison, comparisons, context) : NO_OBJECTION;
      }),
    async noteMatches(conditions, facts) {
      const keys = conditions.flatMap(comparisonsIn).flatMap((comparison) => {
        const field = fieldOf(comparison.fact) ?? '';
        const names = comparison.op === 'is' ? (comparison.unconfirmed ?? []) : [];
        return names.filter((name) => hasValueNamed(facts, field, name)).map((name) => matchKey(field, name));
      });
      if (keys.length > 0) await matches.put([...new Set(keys)].map((key) => [key, { hasMatched: true }]));
    },
  };
}

async function judgeTranslatedValues(
  field: TranslatedField,
  { values: names, ids = [] }: NameComparison,
  { former, fetchDictionary }: Context,
): Promise<NameVerdict> {
  const isNew = (name: string): boolean => isNewName(name, field, former);
  if (!names.some(isNew)) return NO_OBJECTION;
  const unknown = unmatchedNames(await fetchDictionary(field), { field, names, ids }).filter(isNew);
  return unknown.length === 0 ? NO_OBJECTION : { ...NO_OBJECTION, problem: problemWith(unknown) };
}

const isNewName = (name: string, field: string, former: readonly FactCondition[]): boolean =>
  !onField(field, former).some(({ values }) => includesName(values, name));

const onField = (field: string, comparisons: readonly FactCondition[]): readonly NameComparison[] =>
  comparisons.flatMap((each) => (each.op === 'is' && fieldOf(each.fact) === field ? [each] : []));

const includesName = (names: readonly string[], name: string): boolean => names.some((each) => isSameName(each, name));

/** A fault's text gets its last period when it is shown. */
const problemWith = (unknown: readonly string[], offer = ''): string =>
  `must exist in Jira, which has no ${quoted(unknown)}.${offer}`.slice(0, -1);
