import { expect, it } from 'vitest';
import { playBusiestHour } from '../../../bench/site/hour';
import { linesOf } from '../../../bench/site/report';
import { sum } from '../../../bench/usage';

/** The hour misses its budget of 1,700, and must not grow. */
const MAX_POINTS = 3_411;

it('limits what the busiest hour of a 500-person site costs, and estimates its points', async () => {
  const hour = await playBusiestHour();

  const over = linesOf(hour).filter(({ verdict }) => verdict === 'OVER');
  expect(over.map(({ what }) => what)).toEqual(['the busiest hour: REST points']);
  expect(over[0]?.measured).toBeLessThanOrEqual(MAX_POINTS);
  const { points } = sum(hour.charges.map(({ invocation }) => invocation));
  // This is about three standard deviations of the sampling.
  expect(Math.abs(hour.estimate.points / points - 1)).toBeLessThan(0.35);
}, 900_000);
