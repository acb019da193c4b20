import { isFormer, toAccountId } from '../../../base/shared/brand';
import { fieldTypeOf } from '../../../base/shared/fields';
import { nameKey, textKey } from '../../../base/shared/names';
import { fieldOf, missingFact, unknownFact } from './fact-fields';
import type { SubjectFacts } from './model';
import { idOfKey, kindOfSpaceFact, type NamedSpaces, namesSpace, SPACE_FACT, type SpaceIds } from './spaces';
import { type ListValue, savedValuesOf } from './values/list-values';

/**
 * Tests the conditions of definitions and routing rules against a subject's *facts*, which are lists of values under
 * names such as `status` or `field:customfield_10010`. A condition joins *comparisons* of single facts with all, any,
 * and not. Its result is true, false, or unknown, as when Baton can't read a field's value.
 */

export type Condition =
  | { readonly op: 'all' | 'any'; readonly of: readonly Condition[] }
  | { readonly op: 'not'; readonly of: Condition }
  /**
   * True if any value of the fact is in `values`, ignoring case and width, or has a saved ID. `ids` are those of statuses and other
   * translated values, and `valueIds` those of list values. Spaces go by `spaceIds`. `unconfirmed` are
   * newly typed `values` that Baton couldn't look up, and that no work item has matched yet.
   */
  | {
      readonly op: 'is';
      readonly fact: string;
      readonly values: readonly string[];
      readonly ids?: readonly string[];
      readonly valueIds?: readonly ListValue[];
      readonly spaceIds?: SpaceIds;
      readonly unconfirmed?: readonly string[];
    }
  /** True if any value of the fact has one of `values` in it, ignoring case and width. */
  | { readonly op: 'contains'; readonly fact: string; readonly values: readonly string[] }
  | { readonly op: 'exists'; readonly fact: string }
  | { readonly op: 'at-least' | 'above' | 'below'; readonly fact: string; readonly value: number };

type KeyOf = (text: string) => string;

/** Returns the values of a fact without blank ones, normalized with `keyOf`, or else with `nameKey`. */
type FactReader = (fact: string, keyOf?: KeyOf) => readonly string[];

/** Undefined if the result is unknown. */
export type Outcome = boolean | undefined;

export const outcomeOf = (condition: Condition, facts: SubjectFacts, keyOf?: KeyOf): Outcome =>
  compile(condition, keyOf)(createFactReader(facts));

/** A condition whose result is unknown doesn't hold, and neither does its opposite. */
export const holds = (condition: Condition, facts: SubjectFacts): boolean => outcomeOf(condition, facts) === true;

/** Undefined unless the condition tests which space a subject is in. */
export function spacesNamedBy(condition: Condition): NamedSpaces | undefined {
  if (condition.op !== 'is') return undefined;
  const kind = kindOfSpaceFact(condition.fact);
  return kind && { kind, keys: condition.values, ids: condition.spaceIds };
}

/** The saved IDs of the values that a comparison names. */
export const idsNamedBy = ({ values, ids = [], valueIds }: Extract<Condition, { op: 'is' }>): readonly string[] => [
  ...ids,
  ...savedValuesOf(values, valueIds).map(({ id }) => id),
];

/** Whether the condition compares a fact with this value, such as an account ID. */
export function mentions(condition: Condition, value: string): boolean {
  if ('values' in condition) return condition.values.some((each) => nameKey(each) === nameKey(value));
  return 'of' in condition && [condition.of].flat().some((part) => mentions(part, value));
}

/** Normalizes each fact only once, even if many conditions use it. */
export function createFactReader(facts: SubjectFacts): FactReader {
  const byKeyOf = new Map<KeyOf, Map<string, readonly string[]>>();
  return (fact, keyOf = nameKey) => {
    const prepared = byKeyOf.get(keyOf) ?? new Map<string, readonly string[]>();
    const cached = prepared.get(fact);
    if (cached !== undefined) return cached;
    const values = Object.hasOwn(facts, fact) ? (facts[fact] ?? []).map(keyOf).filter((value) => value !== '') : [];
    byKeyOf.set(keyOf, prepared.set(fact, values));
    return values;
  };
}

/** Compiles a condition once, so that it can be tested on many subjects. Texts are equal if `keyOf` makes them so. */
export const compile = (condition: Condition, keyOf?: KeyOf): ((read: FactReader) => Outcome) =>
  combine(condition, (comparison) => compileWithDoubt(comparison, keyOf));

/** If a value is in doubt, a match still counts, but a mismatch is unknown. */
function compileWithDoubt(comparison: FactCondition, keyOf?: KeyOf): (read: FactReader) => Outcome {
  const matches = compileComparison(comparison, keyOf);
  const doubtOf = compileDoubt(comparison);
  // A doubtful value's number may be only its ID, so there even a match proves nothing.
  if (isNumeric(comparison)) return (read) => (doubtOf(read) === undefined ? matches(read) : undefined);
  return (read) => {
    if (matches(read)) return true;
    return doubtOf(read) === undefined ? false : undefined;
  };
}

const isNumeric = (comparison: FactCondition): boolean => 'value' in comparison;

/** Joins the tests of a condition's comparisons. An unknown part matters only if the others don't decide. */
export function combine<Input>(
  condition: Condition,
  testOf: (comparison: FactCondition) => (input: Input) => Outcome,
): (input: Input) => Outcome {
  if (!('of' in condition)) return testOf(condition);
  if (condition.op === 'not') {
    const part = combine(condition.of, testOf);
    return (input) => {
      const outcome = part(input);
      return outcome === undefined ? undefined : !outcome;
    };
  }
  const parts = condition.of.map((part) => combine(part, testOf));
  // One true part decides `any`, and one false part decides `all`.
  const decisive = condition.op === 'any';
  return (input) => {
    let result: Outcome = !decisive;
    for (const part of parts) {
      const outcome = part(input);
      if (outcome === decisive) return decisive;
      if (outcome === undefined) result = undefined;
    }
    return result;
  };
}

/**
 * Why a comparison's result is unknown: the work item can't have the field, Baton can't understand its value, or the
 * comparison needs a number and the value isn't one.
 */
export type Doubt = 'missing' | 'unreadable' | 'not-a-number';

export function compileDoubt(comparison: FactCondition): (read: FactReader) => Doubt | undefined {
  const { fact } = comparison;
  if (!fact.startsWith('field:')) return () => undefined;
  // Reading a work item notes its problems with a field in these extra facts.
  const missing = missingFact(fact);
  const unknown = unknownFact(fact);
  // Comments and work logs get no such note, because they are never read.
  const isNeverRead = fieldTypeOf(fieldOf(fact) ?? '')?.tested === false;
  return (read) => {
    const [unknownPart] = read(unknown);
    if (unknownPart === 'value' || (isNeverRead && isWorkItem(read))) return 'unreadable';
    if (read(missing).length > 0) return 'missing';
    if (!isNumeric(comparison) || read(fact).length === 0) return undefined;
    return unknownPart === 'number' || lacksNumber(comparison, read) ? 'not-a-number' : undefined;
  };
}

const isWorkItem = (read: FactReader): boolean => read(SPACE_FACT['work-item']).length > 0;

function compileComparison(condition: FactCondition, keyOf: KeyOf = textKey): (read: FactReader) => boolean {
  switch (condition.op) {
    case 'is': {
      const spaces = spacesNamedBy(condition);
      if (spaces !== undefined) return inSpaces(spaces);
      const wanted = new Set(condition.values.map(keyOf));
      const ids = new Set(idsNamedBy(condition));
      const idFact = `id:${condition.fact}`;
      // Any erased person matches any other, because conditions and facts have different placeholders for them.
      const namesErased = condition.values.some(isErased);
      return (read) =>
        read(condition.fact, keyOf).some((value) => wanted.has(value) || (namesErased && isErased(value))) ||
        (ids.size > 0 && read(idFact).some((id) => ids.has(id)));
    }
    case 'contains': {
      const wanted = condition.values.map(keyOf).filter((value) => value !== '');
      return (read) => read(condition.fact, keyOf).some((text) => wanted.some((value) => text.includes(value)));
    }
    case 'exists':
      return (read) => read(condition.fact).length > 0;
    case 'at-least':
      return (read) => numbersIn(read(condition.fact)).some((number) => number >= condition.value);
    case 'above':
      return (read) => numbersIn(read(condition.fact)).some((number) => number > condition.value);
    case 'below':
      return (read) => numbersIn(read(condition.fact)).some((number) => number < condition.value);
  }
}

const isErased = (value: string): boolean => isFormer(toAccountId(value));

const inSpaces = (named: NamedSpaces) => (read: FactReader) => {
  const { kind } = named;
  const [containerId] = read(`id:${SPACE_FACT[kind]}`);
  return read(SPACE_FACT[kind]).some((container) => namesSpace(named, { kind, container, containerId }));
};

/** The facts that a condition depends on. */
export const factsOf = (condition: Condition): readonly string[] => [
  ...new Set(comparisonsIn(condition).map(({ fact }) => fact)),
];

export const comparisonsIn = (condition: Condition): readonly FactCondition[] =>
  'of' in condition ? [condition.of].flat().flatMap(comparisonsIn) : [condition];

/** A condition can hold through a mismatch, as with `not`. That proves nothing if the named value is gone. */
export const comparisonsIfHolds = (condition: Condition | undefined, facts: SubjectFacts): readonly FactCondition[] =>
  condition !== undefined && holds(condition, facts) ? comparisonsIn(condition) : [];

const numbersIn = (values: readonly string[]): readonly number[] => values.map(Number).filter(Number.isFinite);

/** Whether no value is a number, or one that isn't may be the one that matches, as in "50" and "5k". */
function lacksNumber(comparison: FactCondition, read: FactReader): boolean {
  const values = read(comparison.fact);
  if (numbersIn(values).length === 0) return true;
  const hasNumberInText = values.some((value) => /\d/.test(value) && !Number.isFinite(Number(value)));
  return hasNumberInText && !compileComparison(comparison)(read);
}

/** Whether the comparison has a space key that Baton looked up and didn't find. */
export function namesUnknownSpace(condition: FactCondition): boolean {
  const named = spacesNamedBy(condition);
  return named?.keys.some((key) => idOfKey(named, key) === null) ?? false;
}

export type FactCondition = Extract<Condition, { readonly fact: string }>;
