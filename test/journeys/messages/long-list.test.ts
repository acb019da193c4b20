import { expect, it } from 'vitest';
import { openHandbook } from '../../support/handbook';

it('sends the checked part of a long list first if a late access check fails', async () => {
  const book = await openHandbook(50);
  await book.begin(50);
  while (book.startedPages().length < 50) await book.sandbox.travel(5_000);
  await book.sandbox.travel(40_000);
  book.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/user/bulk', kind: 'rate-limited', skip: 46 }]);

  await book.settle(10);

  const sizes = book.headlines('ben').map((each) => Number(/^(\d+) approvals/.exec(each ?? '')?.[1] ?? 1));
  expect(sizes[0]).toBeGreaterThanOrEqual(40);
  expect(sizes[0]).toBeLessThan(50);
  expect(sizes.reduce((sum, size) => sum + size)).toBe(50);
});
