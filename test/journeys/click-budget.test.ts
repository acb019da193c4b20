import { expect, it } from 'vitest';
import { countClicks } from '../../bench/clicks';

it('a decision by click stays within its store reads, writes and REST points', async () => {
  const lines = (await countClicks()).flatMap((section) => section.lines);

  expect(lines.filter(({ verdict }) => verdict === 'OVER')).toEqual([]);
});
