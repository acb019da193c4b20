import { isFormer, toAccountId } from '../../../base/shared/brand';
import { nameKey } from '../../../base/shared/names';
import type { SubjectFacts } from './model';
import { idOfKey, kindOfSpaceFact, type NamedSpaces, namesSpace, SPACE_FACT, type SpaceIds } from './spaces';

export type Condition =
  | { readonly op: 'all' | 'any'; readonly of: readonly Condition[] }
  | { readonly op: 'not'; readonly of: Condition }
  /** True if any value of the fact is in `values`, ignoring case, or its ID is in `ids`. Spaces go by `spaceIds`. */
  | {
      readonly op: 'is';
      readonly fact: string;
      readonly values: readonly string[];
      readonly ids?: readonly string[];
      readonly spaceIds?: SpaceIds;
    }
  /** True if any value of the fact has one of `values` in it, ignoring case. */
  | { readonly op: 'contains'; readonly fact: string; readonly values: readonly string[] }
  | { readonly op: 'exists'; readonly fact: string }
  | { readonly op: 'at-least' | 'below'; readonly fact: string; readonly value: number };

/** Returns the values of a fact, normalized with `nameKey` and without blank ones. */
type FactReader = (fact: string) => readonly string[];

export const holds = (condition: Condition, facts: SubjectFacts): boolean => compile(condition)(readerOf(facts));

/** Undefined unless the condition tests which space a subject is in. */
export function spacesNamedBy(condition: Condition): NamedSpaces | undefined {
  if (condition.op !== 'is') return undefined;
  const kind = kindOfSpaceFact(condition.fact);
  return kind && { kind, keys: condition.values, ids: condition.spaceIds };
}

/** Whether the condition compares a fact with this value, such as an account ID. */
export function mentions(condition: Condition, value: string): boolean {
  if ('values' in condition) return condition.values.some((each) => nameKey(each) === nameKey(value));
  return 'of' in condition && [condition.of].flat().some((part) => mentions(part, value));
}

/** Normalizes each fact only once, even if many conditions use it. */
export function readerOf(facts: SubjectFacts): FactReader {
  const prepared = new Map<string, readonly string[]>();
  return (fact) => {
    const known = prepared.get(fact);
    if (known !== undefined) return known;
    const values = Object.hasOwn(facts, fact) ? (facts[fact] ?? []).map(nameKey).filter((value) => value !== '') : [];
    prepared.set(fact, values);
    return values;
  };
}

/** Compiles a condition once, so that it can be tested on many subjects. */
export function compile(condition: Condition): (read: FactReader) => boolean {
  switch (condition.op) {
    case 'all': {
      const parts = condition.of.map(compile);
      return (read) => parts.every((part) => part(read));
    }
    case 'any': {
      const parts = condition.of.map(compile);
      return (read) => parts.some((part) => part(read));
    }
    case 'not': {
      const part = compile(condition.of);
      return (read) => !part(read);
    }
    case 'is': {
      const spaces = spacesNamedBy(condition);
      if (spaces !== undefined) return inSpaces(spaces);
      const wanted = new Set(condition.values.map(nameKey));
      const [ids, idFact] = [new Set(condition.ids), `id:${condition.fact}`];
      // An erased person appears as a code in the condition, but as a number in the facts.
      const namesErased = condition.values.some(isErased);
      return (read) =>
        read(condition.fact).some((value) => wanted.has(value) || (namesErased && isErased(value))) ||
        (ids.size > 0 && read(idFact).some((id) => ids.has(id)));
    }
    case 'contains': {
      const wanted = condition.values.map((value) => withPlainSigma(nameKey(value))).filter((value) => value !== '');
      return (read) =>
        read(condition.fact)
          .map(withPlainSigma)
          .some((text) => wanted.some((value) => text.includes(value)));
    }
    case 'exists':
      return (read) => read(condition.fact).length > 0;
    case 'at-least':
      return (read) => numberIn(read(condition.fact)) >= condition.value;
    case 'below':
      return (read) => numberIn(read(condition.fact)) < condition.value;
  }
}

const isErased = (value: string): boolean => isFormer(toAccountId(value));

const inSpaces = (named: NamedSpaces) => (read: FactReader) => {
  const { kind } = named;
  const [containerId] = read(`id:${SPACE_FACT[kind]}`);
  return read(SPACE_FACT[kind]).some((container) => namesSpace(named, { kind, container, containerId }));
};

/** Lowercasing turns Σ into ς at the end of a word, so part of a word wouldn't match the whole word. */
const withPlainSigma = (text: string): string => text.replaceAll('ς', 'σ');

/** The facts that a condition depends on. */
export const factsOf = (condition: Condition): readonly string[] => [...new Set(factNames(condition))];

function factNames(condition: Condition): readonly string[] {
  switch (condition.op) {
    case 'all':
    case 'any':
      return condition.of.flatMap(factNames);
    case 'not':
      return factNames(condition.of);
    case 'is':
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'below':
      return [condition.fact];
  }
}

/** Returns NaN, which fails every comparison, if there is no number. */
const numberIn = (values: readonly string[]): number => values.map(Number).find(Number.isFinite) ?? Number.NaN;

export function namesUnknownSpace(condition: FactCondition): boolean {
  const named = spacesNamedBy(condition);
  return named?.keys.some((key) => idOfKey(named, key) === null) ?? false;
}

export type FactCondition = Extract<Condition, { readonly fact: string }>;
