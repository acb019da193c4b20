import { expect, it } from 'vitest';
import { formatDuration, list, plural, shortListParts } from '../../../src/base/shared/format';

it.each([
  [1, '1 second'],
  [119_000, '119 seconds'],
  [121_000, '3 minutes'],
  [3 * 3_600_000, '3 hours'],
  [72 * 3_600_000, '3 days'],
  [-5, '0 seconds'],
])('formats %i ms as %s', (ms, text) => {
  expect(formatDuration(ms)).toBe(text);
});

it('formats a duration only in the given units', () => {
  const style = { units: ['hour', 'minute'] } as const;

  expect([1, 72 * 3_600_000].map((ms) => formatDuration(ms, style))).toEqual(['1 minute', '72 hours']);
});

it('uses the singular only for a count of one', () => {
  expect([0, 1, 2].map((count) => plural(count, '# day', '# days'))).toEqual(['0 days', '1 day', '2 days']);
});

it.each([
  [[], {}, ''],
  [['A'], {}, 'A'],
  [['A', 'B'], {}, 'A and B'],
  [['A', 'B', 'C'], {}, 'A, B, and C'],
  [['A', 'B', 'C'], { conjunction: 'or' }, 'A, B, or C'],
  [['A', 'B', 'C'], { serialComma: false }, 'A, B and C'],
] as const)('joins %j with the options %j as "%s"', (items, style, text) => {
  expect(list(items, style)).toBe(text);
});

it.each([
  ['ABCD', 'A, B, C, and D'],
  ['ABCDE', 'A, B, C, and 2 others'],
])('shortens the names %s to "%s"', (names, text) => {
  expect(shortListParts([...names]).join('')).toBe(text);
});
