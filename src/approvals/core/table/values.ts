import { textKey } from '../../../base/shared/names';
import { compile, createFactReader } from '../../../site/subjects/core/condition';
import { aliasFact, fieldOf, unknownFact } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { ApproverSource, ApproverTable } from '../definition';
import type { RowValue } from '../model';
import { rowCondition } from './row-condition';

/** Reads the values of a table's field from a subject, and finds whom the table asks for each of them. */

/** Stands for an empty field, and for what Baton can't read. No row lists it, so it always asks `otherwise`. */
const NO_VALUE: RowValue = { name: '' };

/** Never empty, so that no subject skips the step. */
export function valuesIn(facts: SubjectFacts, fact: string): readonly RowValue[] {
  const aliases = facts[aliasFact(`field:${fieldOf(fact)}`)] ?? [];
  const names = (facts[fact] ?? []).filter((name) => name !== '' && !aliases.includes(name));
  const ids = facts[`id:${fact}`] ?? [];
  // The two lists are in the same order, unless a value lacks its name or its ID.
  const values = names.map((name, index) => ({ name, id: names.length === ids.length ? ids[index] : undefined }));
  return values.length === 0 || isUnreadable(facts, fact) ? [...values, NO_VALUE] : values;
}

export const isUnreadable = (facts: SubjectFacts, fact: string): boolean =>
  facts[unknownFact(fact)]?.includes('value') === true;

/** A renamed option keeps its ID, and two spaces can each have a component of one name. */
const isSameValue = (one: RowValue, other: RowValue): boolean =>
  one.id !== undefined && other.id !== undefined ? one.id === other.id : textKey(one.name) === textKey(other.name);

export const findValue = (values: readonly RowValue[], wanted: RowValue): RowValue | undefined =>
  values.find((value) => isSameValue(value, wanted));

export const hasValue = (values: readonly RowValue[], wanted: RowValue): boolean =>
  findValue(values, wanted) !== undefined;

/** The approvers of one step, and the values that they are asked for. */
export type RowMatch = { readonly asks: ApproverSource; readonly values: readonly RowValue[] };

/** One match for each set of approvers, in the table's order. */
export function matchRows(table: ApproverTable, values: readonly RowValue[]): readonly RowMatch[] {
  const { fact, rows, otherwise } = table;
  const readers = values.map(({ name, id }) => createFactReader({ [fact]: [name], [`id:${fact}`]: id ? [id] : [] }));
  const listed = rows.map((row) => {
    const matches = compile(rowCondition(table, row));
    return { asks: row.asks, values: values.filter((_, index) => readers[index] && matches(readers[index])) };
  });
  const unlisted = values
    .filter((value) => !listed.some((match) => match.values.includes(value)))
    .map((value): RowValue => ({ ...value, isUnlisted: true }));

  const byApprovers = new Map<string, RowMatch>();
  for (const match of [...listed, { asks: otherwise, values: unlisted }]) {
    if (match.values.length === 0) continue;
    const key = approversKey(match.asks);
    const known = byApprovers.get(key) ?? match;
    byApprovers.set(key, { asks: known.asks, values: [...new Set([...known.values, ...match.values])] });
  }
  return [...byApprovers.values()];
}

export const haveSameApprovers = (one: ApproverSource, other: ApproverSource): boolean =>
  approversKey(one) === approversKey(other);

/** Ignores the order of people and groups, and the names of groups and roles. */
function approversKey(asks: ApproverSource): string {
  if (asks.type === 'role') return `role:${asks.role.id}`;
  if (asks.type === 'group') return `group:${asks.groups.map(({ id }) => id).toSorted()}`;
  return asks.type === 'user' ? `user:${asks.people.toSorted()}` : JSON.stringify(asks);
}
