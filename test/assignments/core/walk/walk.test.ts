import * as fc from 'fast-check';
import { it } from 'vitest';
import { play } from './play';
import { anyOrdinaryStory, anyStory } from './steps';

/** `RUNS=10000 PROPERTY_SEED=2` plays more stories, and other ones. */
const RUNS = Number(process.env.RUNS ?? 300);

it('pages urgent work until someone says yes, and pages for nothing else', {
  timeout: 30_000 + RUNS * 50,
}, async () => {
  await fc.assert(fc.property(anyStory, play), { numRuns: RUNS });
});

it('gives work to those who are in a pool now, and lets none wait while one of them has room', {
  timeout: 30_000 + RUNS * 50,
}, async () => {
  await fc.assert(fc.property(anyOrdinaryStory, play), { numRuns: RUNS });
});
