import { expect, it } from 'vitest';
import { type Condition, holds } from '../../../../src/site/subjects/core/condition';
import { isSatisfiable, toFormula } from '../../../../src/site/subjects/core/satisfiable';

const fact = 'field:customfield_1';
const BOUNDS = (['at-least', 'above', 'below'] as const)
  .flatMap((op) => [5, 6].map((value): Condition => ({ op, fact, value })))
  .flatMap((bound): readonly Condition[] => [bound, { op: 'not', of: bound }]);
const AMOUNTS = [[], ['4'], ['5'], ['5.5'], ['6'], ['7']];

it('finds two bounds satisfiable exactly if some amount meets both', () => {
  const pairs = BOUNDS.flatMap((one) => BOUNDS.map((other): Condition => ({ op: 'all', of: [one, other] })));
  const isMet = (pair: Condition): boolean => AMOUNTS.some((amount) => holds(pair, { [fact]: amount }));

  expect(pairs.filter((pair) => isSatisfiable([toFormula(pair)], { steps: 100 }) !== isMet(pair))).toEqual([]);
});
