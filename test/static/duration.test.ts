import { expect, it } from 'vitest';
import { formatDuration } from '../../static/app/src/ui/duration';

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
