import type { Ports } from '../../../base/ports';
import { isTimeUp } from '../../../base/runtime/time-left';
import { list } from '../../../base/shared/format';
import { textKey } from '../../../base/shared/names';
import { inParallel } from '../../../base/shared/parallel';
import { type FactCondition, holds, idsNamedBy } from '../core/condition';
import { fieldOf } from '../core/fact-fields';
import { goneNamesIn, type ListValue, mayHaveList, namesWithoutId } from '../core/values/list-values';
import type { ListField, ValueLookup, ValueScope } from './value-lookup';

/** What an editor says about the list values that a draft names. */

export type ValueWarning = { readonly field: string; readonly text: string };

/** Returns a warning or undefined for each comparison, in their order. The comparisons must have their IDs. */
export type CheckValues = (
  comparisons: readonly FactCondition[],
  scope: ValueScope,
) => Promise<readonly (ValueWarning | undefined)[]>;

type Comparison<Op> = Extract<FactCondition, { readonly op: Op }>;

const MAX_OFFERED = 5;

export function createCheckValues({ clock }: Pick<Ports, 'clock'>, lookup: ValueLookup): CheckValues {
  const fetchOfferedInTime: ValueLookup['fetchOffered'] = async (field, scope) =>
    isTimeUp(clock) ? [] : lookup.fetchOffered(field, scope);

  /** `all` are the draft's comparisons. Those of one field share one question to Jira. */
  async function checkNames(
    field: ListField,
    { fact, values: names, valueIds: saved = [] }: Comparison<'is'>,
    all: readonly FactCondition[],
    scope: ValueScope,
  ): Promise<string | undefined> {
    const ofField = all.flatMap((each) => (each.op === 'is' && each.fact === fact ? [each] : []));
    const wanted = {
      field: field.id,
      names: [...new Set(ofField.flatMap(({ values }) => values))],
      ids: [...new Set(ofField.flatMap(idsNamedBy))],
    };
    const gone = isTimeUp(clock) ? undefined : await lookup.fetchGone(wanted);
    if (gone === undefined) {
      const unseen = namesWithoutId(names, saved);
      if (unseen.length === 0) return undefined;
      return `Baton can’t check whether “${field.name}” has the value ${quoted(unseen)}. Make sure that it is spelled as in Jira.`;
    }
    const unknown = goneNamesIn({ field: field.id, names, saved }, gone);
    if (unknown.length === 0) return undefined;
    const offer = offerText(unknown, await fetchOfferedInTime(field.id, scope));
    return `“${field.name}” has no value ${quoted(unknown)} in Jira.${offer}`;
  }

  async function checkTexts(
    field: ListField,
    comparison: Comparison<'contains'>,
    scope: ValueScope,
  ): Promise<string | undefined> {
    const offered = await fetchOfferedInTime(field.id, scope);
    const offeredFacts = { [comparison.fact]: offered.map(({ name }) => name) };
    const unused = comparison.values.filter((text) => !holds({ ...comparison, values: [text] }, offeredFacts));
    if (offered.length === 0 || unused.length === 0) return undefined;
    return `Baton found no value of “${field.name}” that contains ${quoted(unused)}.${offerText(unused, offered)}`;
  }

  async function check(
    comparison: FactCondition,
    all: readonly FactCondition[],
    scope: ValueScope,
  ): Promise<string | undefined> {
    const id = fieldOf(comparison.fact) ?? '';
    const field = 'values' in comparison && mayHaveList(id) ? await lookup.fetchListField(id) : undefined;
    if (field === undefined) return undefined;
    if (comparison.op === 'contains') return checkTexts(field, comparison, scope);
    return comparison.op === 'is' ? checkNames(field, comparison, all, scope) : undefined;
  }

  return (comparisons, scope) =>
    inParallel(comparisons, async (comparison) => {
      const text = await check(comparison, comparisons, scope);
      return text === undefined ? undefined : { field: fieldOf(comparison.fact) ?? '', text };
    });
}

export const quoted = (names: readonly string[]): string =>
  list(
    names.map((name) => `“${name}”`),
    { conjunction: 'or' },
  );

/** Offers real values, first those that begin like the first unknown one. */
export function offerText([typed = '']: readonly string[], offered: readonly ListValue[]): string {
  const typedKey = textKey(typed);
  const ranked = [...new Set(offered.map(({ name }) => name))]
    .map((name) => ({ name, likeness: commonPrefixLength(typedKey, textKey(name)) }))
    .sort((one, other) => other.likeness - one.likeness);
  if (ranked.length === 0) return '';
  return ` Choose one that exists, such as ${quoted(ranked.slice(0, MAX_OFFERED).map(({ name }) => name))}.`;
}

function commonPrefixLength(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length += 1;
  return length;
}
