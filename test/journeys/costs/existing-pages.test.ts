import { expect, it } from 'vitest';
import { countExistingPages } from '../../../bench/existing';

it('starts existing pages within their budgets', async () => {
  const lines = (await countExistingPages()).flatMap((each) => each.lines);

  expect(lines.filter(({ verdict }) => verdict === 'OVER')).toEqual([]);
}, 60_000);
