import { textKey } from '../../../base/shared/names';
import type { Condition } from './condition';

/**
 * Finds out whether any work item could meet a set of conditions, so that the editor can warn of a routing rule that
 * never runs. For example, none meets both "type is Bug" and "type is Task".
 */

type Comparison = Exclude<Condition, { of: unknown }>;
/** A comparison and its required result. `names` are the comparison's values, normalized with `textKey`. */
type Literal = Comparison & { readonly isTrue: boolean; readonly names: ReadonlySet<string> };

/** A condition whose negations have been pushed down to its comparisons. */
export type Formula = Literal | { readonly op: 'all' | 'any'; readonly of: readonly Formula[] };

/** Limits the number of steps in the search, which can take exponential time. */
export type Budget = { steps: number };

const SINGLE_VALUED = new Set(['project', 'type', 'status', 'priority', 'space']);

export function toFormula(condition: Condition, isTrue = true): Formula {
  if (!('of' in condition)) {
    return { ...condition, isTrue, names: new Set(condition.op === 'is' ? condition.values.map(textKey) : []) };
  }
  if (condition.op === 'not') return toFormula(condition.of, !isTrue);
  // De Morgan's laws: a negation turns `all` into `any`, and `any` into `all`.
  const op = (condition.op === 'all') === isTrue ? 'all' : 'any';
  return { op, of: condition.of.map((part) => toFormula(part, isTrue)) };
}

/** Returns false only if no set of facts satisfies all formulas. Returns true if the budget runs out. */
export function isSatisfiable(formulas: readonly Formula[], budget: Budget): boolean {
  if (budget.steps <= 0) return true;
  const parts = formulas.flatMap(conjunctsOf);
  const literals = parts.filter((part) => 'fact' in part);
  const valueCount = literals.reduce((sum, literal) => sum + ('values' in literal ? literal.values.length : 0), 0);
  budget.steps -= parts.length + valueCount;
  if (!areLiteralsSatisfiable(literals)) return false;

  // Every other part is an `any`. Try each option of the first one.
  const [choice, ...laterChoices] = parts.filter((part) => 'of' in part);
  if (choice === undefined) return true;
  return choice.of.some((option) => isSatisfiable([...literals, option, ...laterChoices], budget));
}

/** Checks each fact on its own. */
function areLiteralsSatisfiable(literals: readonly Literal[]): boolean {
  const byFact = Map.groupBy(literals, ({ fact }) => fact);
  return [...byFact].every(
    ([fact, group]) => areNamesSatisfiable(fact, group) && areTextsSatisfiable(group) && areNumbersSatisfiable(group),
  );
}

const conjunctsOf = (formula: Formula): readonly Formula[] =>
  formula.op === 'all' ? formula.of.flatMap(conjunctsOf) : [formula];

/**
 * Each required "is" needs a name that isn't refused. A fact with a single value needs one name that is in them all.
 */
function areNamesSatisfiable(fact: string, literals: readonly Literal[]): boolean {
  const wanted = literals.filter(({ isTrue }) => isTrue);
  const refused = literals.filter(({ isTrue }) => !isTrue);
  const mustBeEmpty = refused.some(({ op }) => op === 'exists');
  if (mustBeEmpty) return wanted.length === 0;
  const lists = wanted.filter(({ op }) => op === 'is');
  const fits = (name: string): boolean =>
    !refused.some(({ names }) => names.has(name)) &&
    (!SINGLE_VALUED.has(fact) || lists.every(({ names }) => names.has(name)));
  return lists.every(({ names }) => [...names].some(fits));
}

/** A text that contains "VPN is down" also contains "VPN". */
function areTextsSatisfiable(literals: readonly Literal[]): boolean {
  const searches = literals.filter((literal) => literal.op === 'contains');
  const refused = searches.flatMap(({ isTrue, values }) => (isTrue ? [] : values.map(textKey)));
  const fits = (value: string): boolean => !refused.some((text) => textKey(value).includes(text));
  return searches.every(({ isTrue, values }) => !isTrue || values.some(fits));
}

function areNumbersSatisfiable(literals: readonly Literal[]): boolean {
  const bounds = literals.filter((literal) => 'value' in literal);
  // A fact without a number fails every comparison.
  if (!bounds.some(({ isTrue }) => isTrue)) return true;
  // "Not below 5" is a lower bound too, and "not at least 5" an upper one.
  const lower = bounds.filter(({ op, isTrue }) => (op === 'below') !== isTrue);
  const upper = bounds.filter(({ op, isTrue }) => (op === 'below') === isTrue);
  // A number can meet two equal bounds only if both include it: "at least 5" and "not above 5".
  return lower.every((from) =>
    upper.every((to) => from.value < to.value || (from.value === to.value && from.op !== 'above' && to.op === 'above')),
  );
}
