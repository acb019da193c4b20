import { expect, it } from 'vitest';
import { toDay, weekdaysAfter } from '../../static/app/src/ui/days';

it.each([
  ['2026-10-12', 4, '2026-10-16'],
  ['2026-10-16', 1, '2026-10-19'],
  ['2026-10-17', 1, '2026-10-19'],
  ['2026-10-12', 42, '2026-12-09'],
])('counts from %s, %i weekdays ahead', (from, weekdays, expected) => {
  expect(toDay(new Date(weekdaysAfter(Date.parse(`${from}T10:00`), weekdays)))).toBe(expected);
});
