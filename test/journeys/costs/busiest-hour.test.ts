import { expect, it } from 'vitest';
import { playBusiestHour } from '../../../bench/site/hour';
import { linesOf } from '../../../bench/site/report';
import { sum } from '../../../bench/usage';

/** The budget leaves a margin, which the hour must not use up unnoticed. */
const MAX_POINTS = 2_686;

it('limits what the busiest hour of a 500-person site costs, and estimates its points', async () => {
  const hour = await playBusiestHour();

  const lines = linesOf(hour);
  expect(lines.filter(({ verdict }) => verdict === 'OVER')).toEqual([]);
  expect(lines.find(({ what }) => what === 'REST points with space roles')?.measured).toBeLessThanOrEqual(MAX_POINTS);
  const { points } = sum(hour.charges.map(({ invocation }) => invocation));
  // This is about three standard deviations of the sampling.
  expect(Math.abs(hour.estimate.points / points - 1)).toBeLessThan(0.35);
}, 900_000);
