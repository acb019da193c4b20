import { expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { isWarningDue } from '../../../src/features/web-api/expiry';
import { RITA } from '../../support/builders';

const TOKEN = { id: 'tok-1', name: 'CI', scopes: [], createdAt: 0, createdBy: RITA };

it.each([
  { days: 365, onDay: 350, isDue: false },
  { days: 365, onDay: 351, isDue: true },
  { days: 365, onDay: 364.9, isDue: true },
  { days: 365, onDay: 365, isDue: false },
  { days: 10, onDay: 4, isDue: false },
  { days: 10, onDay: 5, isDue: true },
  { days: 1, onDay: 0, isDue: true },
])('returns $isDue on day $onDay of $days', ({ days, onDay, isDue }) => {
  expect(isWarningDue({ ...TOKEN, expiresAt: days * DAY_MS }, onDay * DAY_MS)).toBe(isDue);
});

it('returns false after a warning', () => {
  expect(isWarningDue({ ...TOKEN, expiresAt: DAY_MS, warnedAt: 0 }, 1)).toBe(false);
});
