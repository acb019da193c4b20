import { expect, it } from 'vitest';
import { countClicks } from '../../../bench/clicks';

/** These figures exceed their budgets, as the benchmark table in docs/engineers/benchmark.md says. They must not grow. */
const MISSES = [
  ['a deadline: KVS reads', 3],
  ['a deadline that approves: KVS reads', 5],
  ['a deadline that approves: REST points', 5],
  ['a deadline that approves: REST points on a page', 10],
];

it('keeps clicks and deadlines within their budgets, except for the documented misses', async () => {
  const lines = (await countClicks()).flatMap((section) => section.lines);

  expect(lines.filter(({ verdict }) => verdict === 'OVER').map(({ what, measured }) => [what, measured])).toEqual(
    MISSES,
  );
});
