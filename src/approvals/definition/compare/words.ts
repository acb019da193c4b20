import { isFormer, toPersonId } from '../../../base/shared/brand';
import { type ListStyle, listParts } from '../../../base/shared/format';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import { accountsIn } from '../../../site/people/core/erasure';
import type { Condition, FactCondition } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';

/**
 * The words for a setting. They keep the IDs of people, fields, and groups, so that two settings have the same words
 * only if they are the same. Unlike the editor's sentences, they never shorten a list.
 */

type Part = TextWithPeople[number] | { readonly field: string } | { readonly id: string; readonly name: string };
export type Words = readonly Part[];

export type NamesByField = ReadonlyMap<string, string>;

/** These need no call to Jira, which the admin of a Confluence space may not have. */
const BUILT_IN_FIELDS: NamesByField = new Map([
  ['summary', 'Summary'],
  ['description', 'Description'],
  ['title', 'Page title'],
  ['body', 'Page body'],
  ['labels', 'Labels'],
  ['issuetype', 'Work type'],
  ['status', 'Status'],
  ['priority', 'Priority'],
]);
const SPACE_FACTS: ReadonlyMap<string, string> = new Map([
  ['project', 'Jira space'],
  ['space', 'Confluence space'],
]);

export const listWords = (items: readonly Words[], style?: ListStyle): Words => listParts(items, style).flat();

export const peopleWords = (people: readonly string[]): Words => listWords(people.map((person) => [{ person }]));

export const quoted = (text: string): Words => ['“', text, '”'];

export function factWords(fact: string): Words {
  const field = fieldOf(fact);
  return [field === undefined ? (SPACE_FACTS.get(fact) ?? fact) : { field }];
}

/** The values of a user field are account IDs. */
export function valueWords(value: string): Words {
  const isPerson = accountsIn(value)[0] === value || isFormer(toPersonId(value));
  return isPerson ? [{ person: value }] : quoted(value);
}

export function conditionWords(condition: Condition, isNested = false): Words {
  if ('fact' in condition) return comparisonWords(condition, false);
  if (condition.op === 'not')
    return 'fact' in condition.of
      ? comparisonWords(condition.of, true)
      : ['not (', ...conditionWords(condition.of), ')'];
  const [only, ...others] = condition.of;
  if (only === undefined) return [condition.op === 'all' ? 'always' : 'never'];
  if (others.length === 0) return conditionWords(only, isNested);
  const conjunction = condition.op === 'all' ? ' and ' : ' or ';
  const joined = [
    ...conditionWords(only, true),
    ...others.flatMap((part) => [conjunction, ...conditionWords(part, true)]),
  ];
  return isNested ? ['(', ...joined, ')'] : joined;
}

function comparisonWords(comparison: FactCondition, isNegated: boolean): Words {
  const fact = factWords(comparison.fact);
  const is = isNegated ? ' is not ' : ' is ';
  const either = (values: readonly string[]): Words => listWords(values.map(valueWords), { conjunction: 'or' });
  switch (comparison.op) {
    case 'is':
      return [...fact, is, ...either(comparison.values)];
    case 'contains':
      return [...fact, isNegated ? ' doesn’t contain ' : ' contains ', ...either(comparison.values)];
    case 'exists':
      return [...fact, isNegated ? ' has no value' : ' has a value'];
    case 'at-least':
      return [...fact, is, `at least ${numberText(comparison.value)}`];
    case 'above':
      return [...fact, is, `above ${numberText(comparison.value)}`];
    case 'below':
      return [...fact, is, `below ${numberText(comparison.value)}`];
  }
}

const numberText = (value: number): string => value.toLocaleString('en-US', { maximumFractionDigits: 20 });

export const needsFieldNames = (words: Words): boolean =>
  words.some((part) => typeof part !== 'string' && 'field' in part && !BUILT_IN_FIELDS.has(part.field));

/** A field that Jira doesn't list reads as its ID. `withIds` tells apart fields or groups that share a name. */
export function toText(words: Words, fields: NamesByField, { withIds = false } = {}): string | TextWithPeople {
  const parts = words.map((part) => {
    if (typeof part === 'string' || 'person' in part) return part;
    const id = 'field' in part ? part.field : part.id;
    const name = 'field' in part ? (BUILT_IN_FIELDS.get(id) ?? fields.get(id) ?? id) : part.name;
    return withIds ? `${name} (${id})` : name;
  });
  return parts.every((part) => typeof part === 'string') ? parts.join('') : parts;
}
