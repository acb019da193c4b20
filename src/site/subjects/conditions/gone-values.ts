import * as z from 'zod/mini';
import { createCache } from '../../../base/runtime/cache';
import { DAY_MS, SKIP_CACHE } from '../../../base/shared/durations';
import { unlessTransient } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { type Condition, comparisonsIn, idsNamedBy, outcomeOf } from '../core/condition';
import { isNeededAsEntered } from '../core/doubts';
import { fieldOf, goneFact } from '../core/fact-fields';
import type { SubjectFacts, SubjectState } from '../core/model';
import { isTranslated } from '../core/naming';
import { type GoneValues, mayHaveList } from '../core/values/list-values';
import { type ValueLookup, type ValueLookupDeps, valueCacheKey, type WantedValues } from './value-lookup';

/**
 * A step with the condition "Department is Engineering" is left out if the department is Marketing. It must not be left
 * out just because Jira has no value "Engineering", as after a typo. This part of the vocabulary tells the two apart.
 */
export type GoneValueCheck = {
  /**
   * Returns the facts that note such values, for the conditions that would leave their step out. Empty if there are
   * none. `SKIP_CACHE` asks Jira anew.
   */
  findGoneFacts(
    state: Pick<SubjectState, 'subject' | 'facts'>,
    conditions: readonly Condition[],
    maxAgeMs?: number,
  ): Promise<SubjectFacts>;
  /** Whether Jira says that the field has none of these values any more. */
  areDeleted(field: string, ids: readonly string[]): Promise<boolean>;
};

const NONE: GoneValues = { names: [], ids: [] };
const goneValues = z.object({ names: z.readonly(z.array(z.string())), ids: z.readonly(z.array(z.string())) });

export function createGoneValueCheck(deps: ValueLookupDeps, lookup: Pick<ValueLookup, 'fetchGone'>): GoneValueCheck {
  const cache = createCache(deps, goneValues, DAY_MS);

  /** Without an answer from Jira, the last one counts. Without any, nothing counts as gone. */
  async function loadGone(all: readonly WantedValues[], maxAgeMs?: number): Promise<readonly GoneValues[]> {
    const keys = all.map((wanted) => valueCacheKey('gone', wanted));
    const cached = await cache.get(keys);
    const answers = await inParallel([...all.entries()], async ([index, wanted]) =>
      cached[index] === undefined || maxAgeMs === SKIP_CACHE ? fetchUnlessDown(wanted) : undefined,
    );
    await cache.put(keys.flatMap((key, index) => (answers[index] ? [[key, answers[index]] as const] : [])));
    return all.map((_, index) => answers[index] ?? cached[index] ?? NONE);
  }

  const fetchUnlessDown = (wanted: WantedValues): Promise<GoneValues | undefined> =>
    unlessTransient(lookup.fetchGone(wanted).then((gone) => gone ?? NONE));

  return {
    async findGoneFacts({ subject, facts }, conditions, maxAgeMs) {
      if (subject.kind !== 'work-item') return {};
      const mismatches = conditions
        .filter((condition) => !isNeededAsEntered(condition, facts))
        .flatMap(comparisonsIn)
        .flatMap((comparison) => {
          const field = fieldOf(comparison.fact) ?? '';
          const namesValues = comparison.op === 'is' && (isTranslated(field) || mayHaveList(field));
          if (!namesValues || outcomeOf(comparison, facts) !== false) return [];
          return [{ fact: comparison.fact, wanted: { field, names: comparison.values, ids: idsNamedBy(comparison) } }];
        });
      if (mismatches.length === 0) return {};

      const answers = await loadGone(
        mismatches.map(({ wanted }) => wanted),
        maxAgeMs,
      );
      const found: Record<string, readonly string[]> = {};
      const add = (fact: string, values: readonly string[]): void => {
        found[goneFact(fact)] = [...(found[goneFact(fact)] ?? []), ...values];
      };
      for (const [index, { fact }] of mismatches.entries()) {
        const { names, ids } = answers[index] ?? NONE;
        if (names.length === 0) continue;
        add(fact, names);
        add(`id:${fact}`, ids);
      }
      return found;
    },
    async areDeleted(field, ids) {
      const [gone = NONE] = await loadGone([{ field, names: [], ids }]);
      return ids.every((id) => gone.ids.includes(id));
    },
  };
}
