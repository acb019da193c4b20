import { expect, it } from 'vitest';
import { playBusiestHour } from '../../bench/site/hour';
import { linesOf } from '../../bench/site/report';
import { sum } from '../../bench/usage';

/** This figure exceeds its budget, as docs/development.md says. It must not grow. */
const MISSES = [['an assignment from creation to closed: points', 19]];

it('keeps the busiest hour of a 500-person site within its budgets, and estimates its points', async () => {
  const hour = await playBusiestHour();

  const over = linesOf(hour).filter(({ verdict }) => verdict === 'OVER');
  expect(over.map(({ what, measured }) => [what, measured])).toEqual(MISSES);
  const { points } = sum(hour.charges.map(({ invocation }) => invocation));
  // This is about three standard deviations of the sampling.
  expect(Math.abs(hour.estimate.points / points - 1)).toBeLessThan(0.35);
}, 900_000);
